package document

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TaskPlan is the document that 'plan -o json' prints and --plan reads: a task, and the steps that it would take if the cluster did not
// change. Its schema is docs/schema/taskplan.v1.schema.json.
type TaskPlan struct {
	APIVersion string                   `json:"apiVersion"`
	Kind       string                   `json:"kind"`
	Metadata   Metadata                 `json:"metadata"` // The cluster's name and namespace.
	ClusterRef ClusterRef               `json:"clusterRef"`
	Type       string                   `json:"type"`
	PlannedAt  *time.Time               `json:"plannedAt,omitempty"`
	Task       *v1alpha1.EtcdMemberTask `json:"task"`
	Steps      []PlannedStep            `json:"steps"`
	End        PlanEnd                  `json:"end"`
	// Notes describe what the plan cannot check, and what to do before running the task.
	Notes []string `json:"notes,omitempty"`
	// FreeSpace and Quota are the values of --free-space and --quota, in bytes. Each is 0 if the flag was not given.
	FreeSpace int64 `json:"freeSpace,omitempty"`
	Quota     int64 `json:"quota,omitempty"`
	// Summary is shown instead of the steps on a terminal, and after the steps in a log. It is not part of the document, and may be nil.
	Summary *Summary `json:"-"`
	// IfNothingToDo has lines of advice for a user who has expected a change. It is not part of the document, and may be empty.
	IfNothingToDo string `json:"-"`
}

// Summary describes a plan in a few lines. Covered lists the notes that these lines make redundant.
type Summary struct {
	Lines   []SummaryLine
	Covered []string
	// Downtime is the estimated time for which the cluster does not serve. It is 0 if the other members keep the quorum.
	Downtime time.Duration
	// Afterwards says what the user has to change in the manifest. It is empty if the task does not affect the manifest.
	Afterwards string
}

// SummaryLine answers one question about a plan.
type SummaryLine struct{ Label, Text string }

// TaskPlanKind is the kind of a TaskPlan.
const TaskPlanKind = "TaskPlan"

// PlannedStep is one step of a TaskPlan.
type PlannedStep struct {
	Number  int    `json:"number"`
	Name    string `json:"name"`
	Member  string `json:"member,omitempty"`
	UID     string `json:"uid,omitempty"`
	Claim   string `json:"claim,omitempty"`
	To      string `json:"to,omitempty"`
	Message string `json:"message"`
	// Disrupts is true if the step takes the member out of service.
	Disrupts bool `json:"disrupts"`
	// Takes is the estimated time for the step. TakesCold is that time if no database is in the page cache. The document has neither.
	Takes     time.Duration `json:"-"`
	TakesCold time.Duration `json:"-"`
}

// PlanEnd is the result of a TaskPlan after its last step.
type PlanEnd struct {
	// Kind is Done, Wait or Refuse.
	Kind string `json:"kind"`
	// Rule is the number of the safety rule that makes the task wait or refuses it, or 0.
	Rule    int    `json:"rule,omitempty"`
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
	// OtherTask names the unfinished task for which the task is refused, and is empty for other results.
	OtherTask string `json:"otherTask,omitempty"`
}

// notCreatedYet is the UID in plan.Simulate for an object that an earlier step creates.
const notCreatedYet = "new"

// NewTaskPlan returns the document for a plan that was calculated at the given time.
func NewTaskPlan(t *v1alpha1.EtcdMemberTask, steps []step.Step, end decision.Decision, at time.Time) TaskPlan {
	typ, _ := task.TypeOf(t.Spec.Config)
	p := TaskPlan{
		APIVersion: APIVersion, Kind: TaskPlanKind, Metadata: Metadata{Name: t.Spec.ClusterRef.Name, Namespace: t.Namespace},
		ClusterRef: ClusterRef{Kind: string(t.Spec.ClusterRef.Kind), Name: t.Spec.ClusterRef.Name}, Type: string(typ), PlannedAt: Timestamp(at),
		Task: t, Steps: []PlannedStep{},
		End: PlanEnd{Kind: string(end.Kind), Rule: end.Rule, Reason: end.Reason, Message: end.Message},
	}
	for i, s := range steps {
		if s.UID == notCreatedYet {
			s.UID = ""
		}
		p.Steps = append(p.Steps, PlannedStep{
			Number: i + 1, Name: string(s.Name), Member: s.Member, UID: s.UID, Claim: s.Claim, To: s.To, Message: s.Message, Disrupts: s.Name.Disrupts(),
			Takes: s.Takes, TakesCold: s.TakesCold,
		})
	}
	return p
}

// Nothing reports whether the plan changes nothing.
func (p TaskPlan) Nothing() bool {
	for _, s := range p.Steps {
		if !step.Name(s.Name).Records() {
			return false
		}
	}
	return p.End.Kind == string(decision.KindDone)
}

// String returns the result as a sentence.
func (e PlanEnd) String() string { return LabelOf(e) + ": " + cmp.Or(e.Message, e.Reason) }

// LabelOf returns the words that precede the message of a plan's result.
func LabelOf(e PlanEnd) string {
	rule := ""
	if e.Rule != 0 {
		rule = fmt.Sprintf(" by safety rule %d", e.Rule)
	}
	switch decision.Kind(e.Kind) {
	case decision.KindRefuse:
		return "Refused" + rule
	case decision.KindWait:
		return "The task would wait here" + rule
	default:
		return "Expected result"
	}
}

// DescribeWork names the cluster of a plan, what the task does, and to which members.
func DescribeWork(p TaskPlan, does string) string {
	text := fmt.Sprintf("%s%s: %s", task.Key(p.Task).Argument(), InNamespace(p.Metadata.Namespace), does)
	if task.Type(p.Type).Has(task.NotByMember) {
		return text + " the cluster"
	}
	return strings.TrimSuffix(text, " a member of") + " " + strings.Join(p.Task.MemberNames(), ", ")
}

// InNamespace returns the words that follow the name of a cluster or a task in a message. The result is empty for a cluster that is given
// by --endpoints, which has no namespace.
func InNamespace(namespace string) string {
	if namespace == "" {
		return ""
	}
	return " in namespace " + namespace
}
