package source

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Label values from etcd-druid's api/core/v1alpha1/constants.go.
const (
	managedByDruid         = "etcd-druid"
	componentMemberLease   = "etcd-member-lease"
	componentSnapshotLease = "etcd-snapshot-lease"
)

type leaseObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		HolderIdentity lax[string]  `json:"holderIdentity"`
		RenewTime      lax[instant] `json:"renewTime"`
	}] `json:"spec"`
}

func (o *leaseObject) subject() string { return "Lease " + o.Metadata.key() }

// isForeign reports whether the Lease is renewed by a node or a Kubernetes component instead of an etcd member. The namespace alone is not
// enough, because etcd can also run in kube-system.
func (o *leaseObject) isForeign() bool {
	switch o.Metadata.Labels.Value[v1alpha1.LabelComponent] {
	case v1alpha1.ComponentHeartbeat, componentMemberLease, componentSnapshotLease:
		return false
	}
	switch o.Metadata.Namespace.Value {
	case "kube-node-lease":
		return true
	case "kube-system":
		return !strings.HasPrefix(o.Metadata.Name.Value, v1alpha1.HeartbeatLeasePrefix)
	}
	return false
}

// renewed returns when the Lease was last renewed, or the zero time if the Lease was never renewed. An error is returned if the time cannot
// be parsed.
func (o *leaseObject) renewed() (time.Time, error) {
	if o.Spec.Bad != "" {
		return time.Time{}, fmt.Errorf("spec is %.80s, which can't be understood", o.Spec.Bad)
	}
	if bad := o.Spec.Value.RenewTime.Bad; bad != "" {
		return time.Time{}, fmt.Errorf("spec.renewTime is %.80s, which is not a time", bad)
	}
	return time.Time(o.Spec.Value.RenewTime.Value), nil
}

// memberLease takes the facts from the Lease that druid's sidecar renews for its member.
func memberLease(o *leaseObject) (model.Member, []model.Problem) {
	var m model.Member
	var problems []model.Problem
	addProblem := func(err error) { problems = append(problems, model.Problem{Subject: o.subject(), Err: err}) }
	renewed, err := o.renewed()
	if err != nil {
		addProblem(err)
	}
	m.Lease = model.Known(renewed, model.SourceMemberLease, renewed)
	switch tls := o.Metadata.Annotations.Value[annotationPeerTLS]; tls {
	case "true", "false":
		m.PeerTLSConfigured = model.Known(tls == "true", model.SourceMemberLease, renewed)
	case "":
		// The sidecar writes the annotation with the first renewal. Until then, the value is unknown.
	default:
		addProblem(fmt.Errorf("annotation %s is %.80q, which is neither true nor false", annotationPeerTLS, tls))
	}
	identity := o.Spec.Value.HolderIdentity
	if identity.Bad != "" {
		addProblem(fmt.Errorf("spec.holderIdentity is %.80s, which is not a string", identity.Bad))
	}
	if identity.Value == "" {
		// Without a holder, the renewal time says nothing about the member.
		m.Lease.Value = time.Time{}
		return m, problems
	}
	h, err := etcd.ParseLeaseHolder(identity.Value)
	if err != nil {
		addProblem(err)
		m.Lease.Value = time.Time{}
		return m, problems
	}
	m.ID = model.Known(h.ID, model.SourceMemberLease, renewed)
	if h.ClusterID != "" {
		m.ClusterID = model.Known(h.ClusterID, model.SourceMemberLease, renewed)
	}
	m.LeaseRole = model.Known(h.Role, model.SourceMemberLease, renewed)
	return m, problems
}

// snapshotLease reads the last snapshot from a Lease. The holder identity is the snapshot's last revision, in decimal.
func snapshotLease(o *leaseObject) model.Snapshot {
	renewed, err := o.renewed()
	if err != nil {
		return model.Snapshot{Unreadable: err.Error()}
	}
	s := model.Snapshot{Time: renewed}
	identity := o.Spec.Value.HolderIdentity
	switch n, err := strconv.ParseInt(identity.Value, 10, 64); {
	case identity.Bad == "" && identity.Value == "":
		s.Time = time.Time{} // there is no snapshot yet
	case err != nil || n < 0:
		return model.Snapshot{Unreadable: fmt.Sprintf("the Lease's holderIdentity is %.80q, which is not a revision", identity.Value+identity.Bad)}
	default:
		s.Revision = n
	}
	return s
}
