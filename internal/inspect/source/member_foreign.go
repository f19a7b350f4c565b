package source

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// isForeign reports whether an EtcdMember has only the fields of DEP-04, as etcd-druid's own kind would. Such an object has no spec, no heartbeat and
// no conditions, so its status cannot show whether the member is healthy now.
func (o *memberObject) isForeign() bool {
	st := o.Status.Value
	hasOurStatus := st.PublishedAt.OK || st.State.OK || st.Conditions.OK
	return !o.Spec.Value.ClusterRef.OK && !o.Spec.Value.PodName.OK && !hasOurStatus
}

// completeForeign derives the state from the last transition, and lets the member be evaluated like a member without an EtcdMember.
func completeForeign(m *model.Member) {
	m.HasEtcdMember, m.UID = false, ""
	at := m.Created
	if n := len(m.Transitions); n > 0 {
		last := m.Transitions[n-1]
		at = last.Time
		m.State = knownUnlessEmpty(last.State, at)
		m.SubState = knownUnlessEmpty(last.SubState, at)
	}
	// Without a time, an outdated ID would always override the ID in the member's Lease.
	m.ID, m.ClusterID = knownUnlessEmpty(m.ID.Value, at), knownUnlessEmpty(m.ClusterID.Value, at)
}

func knownUnlessEmpty(value string, at time.Time) model.Fact[string] {
	if value == "" {
		return model.Fact[string]{}
	}
	return model.Known(value, model.SourceEtcdMember, at)
}
