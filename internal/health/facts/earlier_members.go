package facts

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions say what a cluster had before a scale-down or a loss of volumes, so that advice can lead back to that state.

// LastMemberList returns the queried or saved member list, or else the voters that a desired member has published last. It returns nil if
// there is no such list.
func (fs *Facts) LastMemberList() []model.Listed {
	if list := fs.MemberList(); list != nil {
		return list
	}
	if list := fs.Cluster.SavedList; list != nil {
		return list
	}
	var last model.Fact[[]model.Listed]
	for _, m := range fs.Cluster.Members {
		if fs.Cluster.IsDesired(m.Pod) && len(m.Voters.Value) > 0 && !m.Voters.Time.Before(last.Time) {
			last = m.Voters
		}
	}
	return last.Value
}

// PodAt returns the name of the pod that a StatefulSet adds when it grows beyond this number of replicas.
func (fs *Facts) PodAt(replicas int) string {
	return fmt.Sprintf("%s-%d", fs.Cluster.Key.Name, fs.Cluster.FirstOrdinal+replicas)
}

// CountListedReplicas returns the desired replicas, plus the following ordinals that LastMemberList still has.
func (fs *Facts) CountListedReplicas() int {
	n := fs.Cluster.Wanted.Or(0)
	isNextPod := func(e model.Listed) bool { return model.MatchEntry(e, []*model.Member{{Pod: fs.PodAt(n)}}).Found() }
	for list := fs.LastMemberList(); slices.ContainsFunc(list, isNextPod); {
		n++
	}
	return n
}

// IsSurvivor reports whether a member has kept its data while too many other members for a quorum have lost their PVCs. The PVC of such a
// member is not empty, even if that PVC has recently replaced another.
func (fs *Facts) IsSurvivor(m model.Member) bool {
	hasPublished := m.Ready.Value.Reason == v1alpha1.ReadyReasonNoLeader && m.Published.Value.After(m.Claim.Value.Created)
	hasWrites := m.Revision.Value > 1 && (HasResponded(m) || hasPublished)
	lostLater := fs.SelectOthers(m, func(o model.Member) bool { return o.NoClaim || fs.HasNewerData(o, m) })
	return hasWrites && !fs.CanServe() && fs.Size()-len(lostLater) < model.Quorum(fs.Size())
}
