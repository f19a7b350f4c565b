package finding

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
)

// Finding is a finding on its way through the pipeline. health.Finding is the published form.
type Finding struct {
	Code     Code
	Severity Severity
	// Subject is the member's name. It is empty if the finding is about the cluster.
	Subject string
	// Message says what was observed. Put details after a colon, where the headline may cut the message.
	Message string
	// Steps say what to do. They can be nil.
	Steps advice.Steps

	// Brief replaces Message in the headline. It is empty if Message is short enough.
	Brief string
	// Cause is the diagnosed cause with which Message begins, if there is one.
	Cause string
	// Quotations are the parts of Message that quote other programs, in order.
	Quotations []diagnosis.Quotation
	// Task is the name of the task that the finding is about, if there is one.
	Task string
	// Rank orders findings of equal severity. If Rank is zero, package revise derives it from the code and the member.
	Rank Rank
	// IsConsequence is true if the finding only follows from another finding. Package revise sets the field.
	IsConsequence bool
	// IsNext is true for the one finding whose advice the user should follow first. Package revise sets the field.
	IsNext bool
	// IsLeftToTask is true if the finding describes a state that a task causes on purpose, and will end. Package revise sets the field.
	IsLeftToTask bool
	// StartsPods is true if the advice starts a pod. StoppedByHand has the members that the user then stops without a task. Package revise sets
	// the fields.
	StartsPods    bool
	StoppedByHand []string
	// Latency orders findings about slow members, so that the slowest member comes first.
	Latency time.Duration
	// IsAboutClock is true if the finding says that the clock of the member's node is wrong.
	IsAboutClock bool
	// IsAboutPassword is true if the finding says that etcd refuses the pods' password, with which a task logs in too.
	IsAboutPassword bool
	// IsUnplaced is true if the finding says why no node accepts the member's pod.
	IsUnplaced bool
	// Supersedes has the codes of earlier findings that this finding makes redundant. Package revise removes those findings.
	Supersedes []Code
}

// Append continues the message.
func (f *Finding) Append(more diagnosis.Description) {
	f.Message, f.Quotations = f.Message+more.Text, append(f.Quotations, more.Quotations...)
}

// Quote continues the message with a quotation.
func (f *Finding) Quote(q diagnosis.Quotation) { f.Append(diagnosis.Description{}.Quote(q)) }

// IsMemberFailure reports whether this is the finding which says that a member is down. The cause is added to such a finding when it becomes known.
func (f Finding) IsMemberFailure() bool {
	return f.Code == PodNotRunning || f.Code == MemberNotServing || f.Code == MemberNotJoined
}

// IsUnplacedByTemplate reports whether no node accepts a member's pod, and the pod template may be the cause.
func (f Finding) IsUnplacedByTemplate() bool {
	return f.IsUnplaced && f.Steps.Has(advice.ChangesTemplate)
}

// CompareSeverity returns a negative number if a is worse than b, a positive number if b is worse, and otherwise 0.
func CompareSeverity(a, b Severity) int {
	worstFirst := []Severity{Critical, Warning, Notice}
	return slices.Index(worstFirst, a) - slices.Index(worstFirst, b)
}

// Severity says how bad a finding is.
type Severity string

const (
	// Critical means that service or data is lost, or is about to be lost.
	Critical Severity = "Critical"
	// Warning means that something is wrong, but does not by itself cost the quorum.
	Warning Severity = "Warning"
	// Notice is information that does not change the verdict.
	Notice Severity = "Notice"
)

// Rank says how near a finding is to the root cause. A higher rank comes first.
type Rank int

const (
	// RankUnrelated is for a finding that is not about a member that is down.
	RankUnrelated Rank = iota
	// RankConsequence is for a member that runs but does not serve. Most such members only lack their peers.
	RankConsequence
	// RankUnexplained is for a member that does not run or vote, for an unknown reason.
	RankUnexplained
	// RankLogged is for a member whose own log says why the member is down.
	RankLogged
	// RankObserved is for a cause that a node, a PVC, a volume or a certificate shows.
	RankObserved
	// RankChanged is for a change that has brought about such a cause.
	RankChanged
	// RankStoppedByTask is for a member that a task has stopped.
	RankStoppedByTask
)
