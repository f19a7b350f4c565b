package health

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/automatic"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Report is the result of evaluating a cluster.
type Report struct {
	model.Cluster

	Verdict verdict.Verdict
	// Reason is the code of the finding on which the verdict rests. It is empty if the verdict is Healthy or Hibernated.
	Reason finding.Code
	// Fault is like Reason, but passes over the warnings that a task causes on purpose. It is TaskInProgress if there are no others.
	Fault finding.Code
	// Message explains the verdict. Line returns a shorter explanation.
	Message string
	Quorum  tally.Quorum
	// Leader is the member that leads, according to the newest source. It is empty if the leader is unknown.
	Leader string
	// Members has all members of the cluster, including desired members that are missing.
	Members []MemberReport
	// Findings are sorted, worst first.
	Findings []Finding
	// HashesCompared is true if the members' hashes were requested, and all hashes are comparable.
	HashesCompared bool
	// IsUnanswered is true if Options.NeedsAnswer is set, and no member could be queried. A finding MemberNotAsked without a subject
	// then says why.
	IsUnanswered bool
	// StartsPods is true if the advice of a fault starts a pod, and so depends on Cluster.NextPod. StoppedByHand has the members that the user
	// then stops without a task.
	StartsPods    bool
	StoppedByHand []string
	// BlamesPassword is true if a finding says that the password is wrong.
	BlamesPassword bool
	// Replacement is what the cluster's standing order does about a member that is down.
	Replacement automatic.Replacement
	// At is the time against which ages were measured.
	At time.Time

	headline verdict.Headline
	route    advice.Route
	// needsAnswer is Options.NeedsAnswer, which also applies to a drain.
	needsAnswer bool
}

// Line explains the verdict in one line: how many voters serve, who leads, the worst cause, and how many more causes there are.
// The line has at most room bytes if names are of ordinary length.
func (r Report) Line(room int) string {
	if r.headline.Voters == "" && len(r.headline.Causes) == 0 {
		return r.Message // The cluster is hibernated, or has no members.
	}
	return r.headline.Line(room, r.Leader)
}

// Next returns the finding whose advice is the first to follow.
func (r Report) Next() (_ Finding, found bool) {
	if i := slices.IndexFunc(r.Findings, Finding.IsNext); i >= 0 {
		return r.Findings[i], true
	}
	return Finding{}, false
}

// NextTask returns the task that the next step starts. It returns the zero value if that step is no task that can be planned.
func (r Report) NextTask() advice.Task {
	if next, found := r.Next(); found && next.Steps != nil {
		return next.Steps.FirstTask()
	}
	return advice.Task{}
}

// MemberReport is the result of evaluating one member.
type MemberReport struct {
	model.Member

	Health tally.Health
	// Reason is a word in CamelCase that explains Health. It is empty if the member is healthy.
	Reason string
	// Message explains Health in a sentence.
	Message string
	// Role is Leader, Follower, Learner or empty. A role from etcd-druid's Lease is Leader or Member, and a Member can be a follower or a learner.
	Role string
	// Basis is the source on which Health is based. It is empty if there is no source.
	Basis model.Source
	// Lag is the number of raft entries by which the member is behind. It is known only if the members were queried.
	Lag model.Fact[int64]
	// Backup is the time of the newest snapshot from which the member can be restored. A known zero time means that there is no snapshot.
	Backup model.Fact[time.Time]

	// JudgeDrain needs these conclusions to count the remaining voters.
	vote     tally.Vote
	isListed bool
}

// buildReport converts the result of the pipeline to the public types.
func (p *pipeline) buildReport(s verdict.Summary) Report {
	r := Report{
		Cluster: p.facts.Cluster, At: p.facts.Now, route: p.facts.Route,
		Verdict: s.Verdict, Reason: s.Reason, Fault: cmp.Or(s.Fault, s.Reason), Message: s.Message, headline: s.Headline,
		Quorum: p.state.Quorum, Leader: p.state.Leader, HashesCompared: p.state.HashesCompared,
		IsUnanswered: p.facts.FailedQuery != nil, needsAnswer: p.facts.NeedsAnswer, Replacement: p.replacement,
	}
	r.Cluster.Members = nil // Report.Members has the same facts, and a second copy is expensive for 10,000 members.
	r.Members = slices.Grow(r.Members, len(p.state.Members))
	for _, m := range p.state.Members {
		r.Members = append(r.Members, MemberReport{
			Member: *m.Member, Health: m.Health, Reason: m.Reason, Message: m.Message, Role: m.Role,
			Basis: m.Basis, Lag: m.Lag, Backup: m.Backup, vote: m.Vote, isListed: m.IsListed,
		})
	}
	r.Findings = slices.Grow(r.Findings, len(p.findings))
	for _, f := range p.findings {
		r.Findings = append(r.Findings, renderFinding(f, r.route))
		r.StartsPods, r.StoppedByHand = r.StartsPods || f.StartsPods, append(r.StoppedByHand, f.StoppedByHand...)
		r.BlamesPassword = r.BlamesPassword || f.IsAboutPassword
	}
	return r
}

// restoreResponses shows the errors of a failed query, which the pipeline has not evaluated.
func (r *Report) restoreResponses(queried []model.Member) {
	for _, from := range queried {
		if i := slices.IndexFunc(r.Members, func(m MemberReport) bool { return m.Name == from.Name }); i >= 0 {
			r.Members[i].Live = from.Live
		}
	}
}
