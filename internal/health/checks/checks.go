package checks

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
)

// MemberCheck examines one member.
type MemberCheck func(*Checker, tally.Member)

// ClusterCheck examines the whole cluster.
type ClusterCheck func(*Checker)

// The checks run in the order of these lists. Findings of equal importance keep that order in the report.
var (
	// OfMember run for each member, as soon as that member has been evaluated.
	OfMember = []MemberCheck{
		(*Checker).checkMountedVolume,
		(*Checker).checkOwnAlarms,
		(*Checker).checkCorruption,
		(*Checker).checkDatabase,
		(*Checker).checkStatusErrors,
		(*Checker).checkWriteLatency,
	}

	// OfCluster run when all members and the leader are known.
	OfCluster = []ClusterCheck{
		(*Checker).checkFreeSpace,
		(*Checker).checkMixedSettings,
		(*Checker).checkAlarmList,
		(*Checker).checkProbes,
		(*Checker).checkCertificates,
		(*Checker).checkRevisions,
		(*Checker).checkHashes,
		(*Checker).checkRecordedComparisons,
		(*Checker).checkPeerTLS,
		(*Checker).checkPeerService,
		(*Checker).checkNextPod,
		(*Checker).checkLogin,
		(*Checker).checkLeases,
		(*Checker).checkClaims,
		(*Checker).checkHibernatedClaims,
		(*Checker).checkNewClaims,
		(*Checker).checkRestorations,
		(*Checker).checkLostRevisions,
		(*Checker).checkPodReadiness,
		(*Checker).checkRestarts,
		(*Checker).checkDisruptionBudgets,
		(*Checker).checkStatefulSet,
		(*Checker).checkDruid,
		(*Checker).checkOperator,
		(*Checker).checkTasks,
		(*Checker).checkUnfinishedRestore,
		(*Checker).checkBackups,
		(*Checker).checkSnapshotSchedule,
		(*Checker).checkOwnVersions,
		(*Checker).checkUnreadable,
	}

	// AfterQuorum run last. Only these checks may read State.Quorum.
	AfterQuorum = []ClusterCheck{
		(*Checker).checkEtcdFiles,
		(*Checker).checkQuorumRisks,
		(*Checker).checkStartScript,
		(*Checker).checkDruidConditions,
	}
)

// Result is what one check has found.
type Result struct {
	Findings []finding.Finding
	Effects  tally.Effects
}

// Earlier tells a check what has been reported before, without giving access to the list of findings.
type Earlier interface {
	HasFinding(is func(finding.Finding) bool) bool
}

// Checker runs checks on one cluster, one at a time.
type Checker struct {
	*facts.Facts
	diagnoser *diagnosis.Diagnoser
	advisor   *remedy.Advisor
	earlier   Earlier
	// found and effects collect the result of the running check. Both are empty when a check starts.
	found   finding.List
	effects tally.Effects
}

// NewChecker returns a Checker for the cluster of the diagnoser.
func NewChecker(dg *diagnosis.Diagnoser, adv *remedy.Advisor, earlier Earlier) Checker {
	return Checker{Facts: dg.Facts, diagnoser: dg, advisor: adv, earlier: earlier, found: finding.NewList(adv.Filter)}
}

// RunOnMember runs one check of a member.
func (ck *Checker) RunOnMember(check MemberCheck, m tally.Member) Result {
	check(ck, m)
	return ck.takeResult()
}

// RunOnCluster runs one check of the cluster.
func (ck *Checker) RunOnCluster(check ClusterCheck) Result {
	check(ck)
	return ck.takeResult()
}

func (ck *Checker) takeResult() Result {
	result := Result{Findings: ck.found.Take(), Effects: ck.effects}
	ck.effects = tally.Effects{}
	return result
}

// markUnhealthy adds to the result that a member is unhealthy.
func (ck *Checker) markUnhealthy(m tally.Member, reason, message string) {
	ck.effects.Unhealthy = append(ck.effects.Unhealthy, tally.UnhealthyMember{Name: m.Name, Reason: reason, Message: message})
}
