package health

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/drain"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the entry point of 'doctor --drain', which tells an operator before node maintenance whether etcd survives the drain.
// Package drain makes the decision.

// JudgeDrain decides from the reports of all clusters whether a node may be drained now. offline is true if the reports are from files.
// unread lists what could not be read.
func JudgeDrain(node string, reports []Report, offline bool, unread ...string) drain.Result {
	clusters := make([]drain.Cluster, len(reports))
	for i := range reports {
		clusters[i] = convertForDrain(&reports[i])
	}
	return drain.Evaluate(node, clusters, offline, unread...)
}

func convertForDrain(r *Report) drain.Cluster {
	c := drain.Cluster{Cluster: &r.Cluster, Quorum: r.Quorum, Route: r.route, Members: make([]tally.Member, len(r.Members))}
	for i := range r.Members {
		m := &r.Members[i]
		c.Members[i] = tally.Member{Member: &m.Member, Health: m.Health, Message: m.Message, Vote: m.vote, IsListed: m.isListed}
	}
	// The quorum already counts the desired members that are missing, and all entries of a known member list.
	isCounted := slices.ContainsFunc(c.Members, func(m tally.Member) bool { return m.IsListed || m.Health == tally.Missing })
	// Any other warning MembersMissing suggests a voter that has no row, such as a peer that only the logs name. That voter could raise the quorum.
	c.MayHaveUncountedVoters = !r.needsAnswer && !isCounted && slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Code == finding.MembersMissing && f.Severity == finding.Warning })
	if r.needsAnswer {
		c.Unproven = describeUnproven(r)
	}
	// An evicted pod can come back with the new template, so a failing rollout matters for a drain.
	if i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == finding.RolloutFails }); i >= 0 {
		c.IsRolloutFailing, c.RolloutAdvice = true, r.Findings[i].Advice
	}
	return c
}

// describeUnproven returns the reason why a drain cannot count on a cluster's voters. It returns nil if a serving member has just
// named the voters.
func describeUnproven(r *Report) *drain.Reason {
	unproven := &drain.Reason{
		Code: drain.CodeQuorum, Answer: drain.Unknown, Message: "no member has returned the member list, so a quorum may need more members",
		Advice: "give a client certificate with --cert and --key. If etcd needs a login, name the password's Secret in annotation " +
			v1alpha1.AnnotationPasswordSecret,
	}
	for _, f := range r.Findings {
		if r.IsUnanswered && f.Code == finding.MemberNotAsked && f.Subject == "" {
			unproven.Message, unproven.Advice = f.Message, f.Advice
		}
	}
	if slices.ContainsFunc(r.Members, func(m MemberReport) bool {
		return m.Live.Value.Serves && (m.Live.Value.List != nil || m.Voters.Source == model.SourceLive)
	}) {
		return nil
	}
	return unproven
}
