package revise

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/quorum"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
)

// Each check sees only its own subject, so the collected findings can repeat or contradict each other. This file runs the revisions that
// turn the findings into one consistent report.

// reviser holds the findings of one cluster while they are revised.
type reviser struct {
	*facts.Facts
	state     *tally.Cluster
	diagnoser *diagnosis.Diagnoser
	advisor   *remedy.Advisor
	count     *quorum.Count
	findings  []finding.Finding
	// broken has the broken conditions, once the findings are sorted.
	broken []brokenCondition
}

// Findings returns the final findings, worst first. It reuses the slice that it is given.
func Findings(found []finding.Finding, s *tally.Cluster, count *quorum.Count, dg *diagnosis.Diagnoser, adv *remedy.Advisor) []finding.Finding {
	rv := reviser{Facts: dg.Facts, state: s, diagnoser: dg, advisor: adv, count: count, findings: found}
	rv.supersedeFindings()
	if rv.IsFullyHibernated() {
		rv.dropWhileHibernated()
	} else {
		rv.sortFindings()
	}
	rv.guardAdvice()
	rv.markConsequences()
	rv.silenceConsequences()
	rv.warnOfBadRemoval()
	rv.warnOfErasingStart()
	rv.warnOfAutomaticRecovery()
	rv.guardQuorum()
	rv.chooseNext()
	rv.applyRefusal()
	return rv.findings
}

// supersedeFindings removes or rewrites the findings for which there is a better explanation.
func (rv *reviser) supersedeFindings() {
	rv.dropSuperseded()
	rv.dropIfNeverFormed()
	rv.dropExplainedTrial()
	rv.dropCodes(rv.count.UnknownReason.Supersedes...)
	rv.attributeToScaleDown()
	rv.attributeToTask()
	rv.attributeToHolds()
	// The finding about the quorum comes last, because its advice depends on which members are down only because a task holds them.
	for _, f := range rv.count.Explain() {
		rv.addFinding(f)
	}
}

// guardAdvice replaces advice that would do harm in this cluster, and withholds the repairs that cannot run yet.
func (rv *reviser) guardAdvice() {
	rv.useGivenLogs()
	rv.suspendProbesFirst()
	rv.keepFirstUndo()
	rv.protectOriginalData()
	rv.endAlarmByHand()

	rv.broken = rv.findBroken()
	rv.withholdRepairs()

	// These guards know a way around a broken condition, or a cluster to which the repairs do not apply.
	rv.abortBlockingTask()
	rv.adviseOnUpgrade()
	rv.adviseOnHolds()
	rv.adviseOnHosts()
	rv.adviseOnUnseenPods()
}
