package decide

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The source is often obvious before the survey has ended. The Makers then start together with the Readers. The guess decides nothing. If the
// survey chooses another source, replaceUnfitMakers replaces the pods, and a refused restore deletes the new volumes.

// tryEarly returns the next step that starts a Maker during the first survey, or nil.
func tryEarly(v *restore.View) *decision.Decision {
	guessed := WithLikelySource(v)
	if guessed == v || restorecheck.BeforeTryingEarly.Check(guessed) != nil {
		return nil
	}
	switch sender := datasource.Sender(guessed); {
	case !sender.Maker.Exists && areVolumesProvisioned(v):
		return trySenderVolume(guessed)
	case sender.Maker.IsPlaced && lacksMaker(v):
		return restore.Act(restore.TryTransfer, "", "", "try new volumes for the other members")
	}
	return nil
}

// areVolumesProvisioned reports whether a refused restore can delete its new volumes. A volume that an administrator has created would be used up,
// and the next restore would lack that volume.
func areVolumesProvisioned(v *restore.View) bool {
	isStatic := func(c restore.Claim) bool {
		return c.New.Class.Provisioner == "" || c.New.Class.Provisioner == safety.NoProvisioner
	}
	return !slices.ContainsFunc(v.Members, func(m restore.Member) bool { return slices.ContainsFunc(m.Claims, isStatic) })
}

// WithLikelySource returns a View whose only data is the likely source. It returns v itself after the survey, and if no source is obvious.
func WithLikelySource(v *restore.View) *restore.View {
	if !mayTryEarly(v) {
		return v
	}
	source := findLikelySource(v)
	if source == nil {
		return v
	}
	guessed := *v
	guessed.Data = []v1alpha1.RestoreData{{Member: source.Name, State: v1alpha1.RestoreDataInUse, Node: cmp.Or(source.Reader.Node, source.Pod.Node)}}
	if !MayMountOldVolumes(&guessed) {
		return v
	}
	return &guessed
}

// mayTryEarly reports whether the survey is unlikely to change the members, their nodes or the kind of the source. Archives and a backup may
// also need the quota of the new volumes.
func mayTryEarly(v *restore.View) bool {
	hasRivals := v.Request.Source != v1alpha1.RestoreFromSurvivor || v.Store || len(v.Archives) > 0 || len(v.Surplus) > 0
	isUnsure := func(m restore.Member) bool {
		lacksNode := m.HasVolume() && m.Reader.Node == "" && m.Pod.Node == ""
		return !m.Declared.Certain || m.Pod.Lost || lacksNode
	}
	isSurveying := v.Begun && len(v.Data) == 0
	isWanted := len(v.Members) > 1 && !v.IsPlan && !v.HasReleasedOldVolumes
	return isSurveying && isWanted && !hasRivals && !slices.ContainsFunc(v.Members, isUnsure)
}

// findLikelySource returns the most advanced member that responds, or else the only member that has a volume. It returns nil if there is no such
// member, or if enough members respond for a quorum.
func findLikelySource(v *restore.View) *restore.Member {
	candidates := slices.DeleteFunc(slices.Clone(v.Members), func(m restore.Member) bool { return !v.Live[m.Name].Answers })
	if len(candidates) == 0 {
		if candidates = slices.DeleteFunc(slices.Clone(v.Members), func(m restore.Member) bool { return !m.HasVolume() }); len(candidates) != 1 {
			return nil
		}
	}
	if len(candidates) >= model.Quorum(len(v.Members)) {
		return nil
	}
	return new(slices.MaxFunc(candidates, func(a, b restore.Member) int {
		return cmp.Compare(v.Live[a.Name].AppliedIndex, v.Live[b.Name].AppliedIndex)
	}))
}

// lacksMaker reports whether the Maker of any member is missing.
func lacksMaker(v *restore.View) bool {
	return slices.ContainsFunc(v.Members, func(m restore.Member) bool { return !m.Maker.Exists })
}
