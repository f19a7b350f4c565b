// Package step defines the steps of a roll. A step is one change that the executor records in the task's status and then carries out.
//
// names.go lists the steps, and table.go gives each step its traits and its dangerous effects. Package plan simulates the steps, and
// internal/task/executor carries them out.
package step

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Step is one change to make. A step identifies its object by UID, so that no other object is changed.
type Step struct {
	Name Name
	// Member is the member's name. It is empty if the step concerns the whole cluster.
	Member string
	// UID identifies the pod, PVC, StatefulSet or etcd member that the step changes.
	UID string
	// Argument is the input of a step that has no object, such as a revision or a version.
	Argument string
	// Claim is the name of the PVC. To is the name of the new leader.
	Claim, To string
	// Message describes the step. Remark is the end of Message that says how the step deviates from the plan, and may be empty.
	Message, Remark string
	// Effects are the dangerous effects that the table of steps declares for this step.
	Effects safety.Effect
	// Takes is the estimated time for the step, including the wait that the step ends. TakesCold is that time if no database
	// is in the page cache. Only Plan sets these fields.
	Takes, TakesCold time.Duration
}

// String returns the name of the step and of its member.
func (s Step) String() string {
	if s.Member == "" {
		return string(s.Name)
	}
	return string(s.Name) + " " + s.Member
}

// CompareBefore returns the comparison that precedes a member giving up its data. Without a member, the comparison precedes the first stop.
func CompareBefore(member string) Step {
	return Step{Name: CompareHashes, Member: member, Argument: v1alpha1.ComparisonBeforeChange}
}

// DatabaseInUse is the argument of EndMeasurement if the helper pod has found etcd's lock on the database.
const DatabaseInUse = "database-in-use"

// IsFinalComparison reports whether a recorded step is the comparison at the end of a task.
func IsFinalComparison(s v1alpha1.TaskStep) bool {
	return Name(s.Name) == CompareHashes && s.Object == ""
}
