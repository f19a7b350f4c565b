package statement

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// etcd stores its users with the data. A new installation has a new password, and has lost the annotations that named the credentials. The restored
// members then reject the controller, although the restore has worked.

// AdviseOnLogin says how the controller gets the credentials that the restored members accept. The result begins a sentence.
func AdviseOnLogin(v *restore.View) string {
	const lead = "Do not restore again. "
	needsPassword := slices.ContainsFunc(v.Members, func(m restore.Member) bool { return v.Live[m.Name].NeedsPassword })
	switch {
	case v.Access.LoginSecret != "":
		return lead + "The data has the passwords from the time when it was saved. Put the password of that time into Secret " + v.Access.LoginSecret +
			", and then delete any pod that stays unready"
	case needsPassword || !v.Access.TLS || v.Druid:
		return lead + "Name the Secret with root's password in annotation " + v1alpha1.AnnotationPasswordSecret + " of the StatefulSet or Etcd"
	}
	// The controller may not list Secrets, so only the plugin can find the certificate.
	return lead + "Name a client certificate that has etcd's role root with " +
		advice.AnnotateSet(v.Cluster, v1alpha1.AnnotationClientTLSSecret+"="+advice.AnyCertificate).Quoted() +
		". To find that certificate, run " + advice.Plugin("doctor").For(v.Cluster).With("--hash").Quoted()
}
