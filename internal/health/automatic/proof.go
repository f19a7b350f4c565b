package automatic

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Each proof needs an object or a log that was read. A fact that is unknown proves nothing.

// provingExits is how often etcd must have exited. etcd repairs some damage, such as a torn WAL, at its next start.
const provingExits = 3

// findProof returns why a member that is down cannot return. It returns an empty string if that is not proven.
func (d decider) findProof(m model.Member) v1alpha1.ReplacementCause {
	switch {
	case (m.Claim.Value.Phase == "Lost" || m.NoClaim) && d.HasNoData(m):
		return v1alpha1.CauseVolumeGone
	case isTiedToGoneNode(m):
		return v1alpha1.CauseNodeGone
	case d.keepsExitingOnDamage(m):
		return v1alpha1.CauseDataDamaged
	case d.isRecreatedEmpty(m):
		return v1alpha1.CauseVolumeEmpty
	}
	return ""
}

// isTiedToGoneNode is false for a zone without nodes, because a new node can attach the volume there.
func isTiedToGoneNode(m model.Member) bool {
	isOutOfService := func(n model.Node) bool { return n.OutOfService }
	claim := m.Claim.Value
	return claim.Node != "" && (claim.NoNode || slices.ContainsFunc(m.VolumeNodes, isOutOfService) || facts.IsNodeCertainlyOff(m))
}

// keepsExitingOnDamage counts the restarts of one pod, whose PVC cannot change.
func (d decider) keepsExitingOnDamage(m model.Member) bool {
	found, etcd := d.Diagnose(m), m.PodState.Value.Etcd
	isFatalDamage := found.Name == diagnosis.DataDamaged && found.Quote.Level == model.LogFatal && found.Container.Name == etcd.Name
	// A panic has no time. Only the logs of the last run and of the current run are read.
	isOfLastRun := found.Quote.Time.IsZero() || !found.Quote.Time.Before(etcd.Last.Started)
	hasGotPastStart := etcd.State == "Running" && d.Now.Sub(etcd.Since) > facts.StartGrace
	return etcd.Restarts >= provingExits && isFatalDamage && isOfLastRun && !hasGotPastStart
}

// isRecreatedEmpty needs a new PVC, and a failure that the missing data explains.
func (d decider) isRecreatedEmpty(m model.Member) bool {
	found := d.Diagnose(m)
	lacksData := found.Has(diagnosis.Unusable) && found.Name != diagnosis.DataDamaged && found.Name != diagnosis.MemberRemoved
	return lacksData && d.HasEmptyClaim(m) && d.WasMember(m) && !m.Claim.Value.MayHaveBroughtData()
}
