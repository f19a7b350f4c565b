package facts

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// While a member is down, its EtcdMember keeps the last facts about the data. If the member has lost its PVC since, these facts describe
// data that is gone, and advice that rests on them cannot work.

// forgetLostData removes the facts about data that members no longer have. Revisions stay, because they show what is lost.
func (fs *Facts) forgetLostData() {
	if !fs.HasMember(hasLostPublishedData) {
		return
	}
	fs.Cluster.Members = slices.Clone(fs.Cluster.Members)
	for i := range fs.Cluster.Members {
		m := &fs.Cluster.Members[i]
		if !hasLostPublishedData(*m) {
			continue
		}
		m.DBSize, m.DBSizeInUse = model.Fact[int64]{}, model.Fact[int64]{}
		created := m.Claim.Value.Created
		if m.Volume.Source != model.SourceAgent || m.Volume.Time.Before(created) {
			m.Volume.Value.Available, m.Volume.Value.AvailableKnown = 0, false
		}
		for _, c := range []*model.Fact[model.Condition]{&m.DataCorrupt, &m.VolumeReadOnly} {
			if c.Value.Since.Before(created) {
				*c = model.Fact[model.Condition]{}
			}
		}
		if v := m.Verification; v != nil && v.At.Before(created) {
			m.Verification = nil
		}
		for _, c := range []**model.Comparison{&m.PublishedComparison, &m.TaskComparison} {
			if *c != nil && (*c).At.Before(created) {
				*c = nil
			}
		}
	}
}

// hasLostPublishedData reports whether a member got an empty PVC after it had served, and has not responded from that PVC.
func hasLostPublishedData(m model.Member) bool {
	claim := m.Claim.Value
	isEmpty := m.HasServedBeforeClaim() && claim.FilledBy+claim.RestoredBy == "" && !claim.MayHaveBroughtData()
	hasResponded := m.DBSize.Source == model.SourceLive || m.PodState.Value.Etcd.Ready || slices.ContainsFunc(m.Transitions, func(t model.Transition) bool {
		return t.State == "Started" && t.Time.After(claim.Created)
	})
	return isEmpty && !hasResponded
}
