package statement

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A return brings back more than keys. etcd stores its users, roles and leases with the data, and clients outlive the short outage.

// warnOfLocks returns an empty string unless the task stops a cluster that serves.
func warnOfLocks(v *restore.View) string {
	if !v.StopsQuorum() {
		return ""
	}
	return "stop the programs that hold locks or leases before you confirm. Locks go back to their earlier holders, and the present holders do not notice"
}

// warnOfAuth says how a return changes authentication. It returns an empty string if nothing changes.
func warnOfAuth(v *restore.View) string {
	if !v.IsReturn() {
		return ""
	}
	const logIn = "Clients and the controller need the passwords from the time when the source was saved"
	source := datasource.Sender(v).Maker.Made.From
	var present *v1alpha1.RestoreData
	for i, d := range v.Data {
		if d.Auth != "" && (present == nil || d.Revision > present.Revision) {
			present = &v.Data[i]
		}
	}
	isEnabled := v.Access.LoginSecret != ""
	if present != nil {
		isEnabled = restore.IsTrue(present.AuthEnabled)
	}
	switch {
	case source.Auth == "":
		return ""
	case isEnabled && !source.AuthEnabled:
		return "authentication will be OFF, because it is off in the source. Every client can then read and write all keys"
	case present == nil && source.AuthEnabled:
		return "the users, roles and passwords could not be compared with the source. " + logIn
	case present == nil, present.Auth == source.Auth:
		return ""
	case !isEnabled && source.AuthEnabled:
		return "authentication will be on, because it is on in the source. " + logIn
	}
	return "the source has other users, roles or passwords than the cluster has now. " + logIn
}
