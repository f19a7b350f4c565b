package health

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/automatic"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/checks"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/memberhealth"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/membership"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/quorum"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/revise"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Options are the inputs of Judge besides the facts.
type Options = facts.Options

// Judge evaluates a cluster, and returns its members, quorum, findings and verdict.
func Judge(c model.Cluster, o Options) Report {
	p := newPipeline(c, o)
	r := p.buildReport(p.run())
	if r.IsUnanswered {
		r.restoreResponses(c.Members)
	}
	return r
}

// NeedsQuery reports whether a cluster has a running member without a current published status. Only a query can then show that the
// cluster is healthy. With Options.ChecksPublished, any running member needs a query.
func NeedsQuery(c model.Cluster, o Options) bool {
	return facts.New(c, o, tally.View{}).NeedsQuery()
}

// NeedsComparison reports whether only a comparison of the members' data can show that a ready cluster is healthy.
func NeedsComparison(c model.Cluster, o Options) bool {
	fs := facts.New(c, o, tally.View{})
	return len(fs.RecentEmptyMajority().Empty) > 0 && !fs.IsAnyEtcdUnready() && !c.HasEqualData()
}

// pipeline is one evaluation of one cluster. It owns the findings, which the stages return.
type pipeline struct {
	facts     *facts.Facts
	diagnoser *diagnosis.Diagnoser
	advisor   *remedy.Advisor
	evaluator memberhealth.Evaluator
	comparer  membership.Comparer
	checker   checks.Checker

	state       tally.Cluster
	findings    []finding.Finding
	replacement automatic.Replacement
}

func newPipeline(c model.Cluster, o Options) *pipeline {
	p := &pipeline{}
	p.state.Members = make([]tally.Member, 0, len(c.Members))
	p.facts = facts.New(c, o, p.state.View())
	p.diagnoser = diagnosis.New(p.facts)
	p.advisor = remedy.New(p.diagnoser)
	p.evaluator = memberhealth.NewEvaluator(&p.state, p.diagnoser, p.advisor)
	p.comparer = membership.NewComparer(&p.state, p.diagnoser, p.advisor)
	p.checker = checks.NewChecker(p.diagnoser, p.advisor, p)
	return p
}

// run calls the stages. Their order is also the order of equally important findings in the report.
func (p *pipeline) run() verdict.Summary {
	if message, found := p.comparer.FindExternalEtcd(); found != nil {
		p.add(found)
		return verdict.Summary{Verdict: verdict.Unknown, Reason: finding.MemberNotAsked, Message: message}
	}

	// Decide the state of each member. The last steps need the member list, or the other members.
	for i := range p.facts.Cluster.Members {
		p.evaluateMember(&p.facts.Cluster.Members[i])
	}
	p.add(p.comparer.CompleteMembers())
	p.evaluator.ExplainPendingPods(p.findings)
	p.evaluator.SetBackupTimes()
	p.add(p.evaluator.MeasureLag())
	p.add(p.comparer.CompareIdentities())

	p.runChecks(checks.OfCluster)

	// The last corrections of the votes must precede the count.
	p.add(p.comparer.InferMembership())
	count := quorum.Decide(&p.state, p.diagnoser, p.advisor)
	p.runChecks(checks.AfterQuorum)

	p.findings = revise.Findings(p.findings, &p.state, &count, p.diagnoser, p.advisor)
	p.findings = verdict.AddFailedQuery(p.facts, p.findings)
	summary := verdict.Summarize(p.facts, &count, p.findings)
	verdict.WithholdHealth(p.facts, &p.state, summary.Verdict)

	var notices []finding.Finding
	p.replacement, notices = automatic.Decide(p.diagnoser, p.findings)
	p.add(notices)
	return summary
}

// evaluateMember adds the state and the findings of one member.
func (p *pipeline) evaluateMember(observed *model.Member) {
	m, found := p.evaluator.Evaluate(observed)
	// There is nothing to check for a member of another cluster, or if only the member's node is known.
	if !m.SourceCluster && p.facts.Cluster.Unmanaged != model.NotInPods {
		for _, check := range checks.OfMember {
			result := p.checker.RunOnMember(check, m)
			found = append(found, result.Findings...)
			p.state.Apply(result.Effects)
			m.Apply(result.Effects)
		}
		// etcd-druid stops this member on purpose during a scale-in, so the stop is not reported as a failure.
		if m.Vote != tally.VoteUp && p.facts.IsLeaving(*observed) {
			m.MarkLeaving()
			found = revise.KeepDamage(found)
		}
	}
	p.state.Members = append(p.state.Members, m)
	p.add(found)
}

func (p *pipeline) runChecks(list []checks.ClusterCheck) {
	for _, check := range list {
		result := p.checker.RunOnCluster(check)
		p.add(result.Findings)
		p.state.Apply(result.Effects)
		for i := range p.state.Members {
			p.state.Members[i].Apply(result.Effects)
		}
	}
}

func (p *pipeline) add(found []finding.Finding) { p.findings = append(p.findings, found...) }

// HasFinding implements checks.Earlier.
func (p *pipeline) HasFinding(is func(finding.Finding) bool) bool {
	return slices.ContainsFunc(p.findings, is)
}
