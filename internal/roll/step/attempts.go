package step

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A task takes a step again if the helper pod of that step is lost. The pod can disappear between two observations, so the losses are counted
// in the record of the steps.

// MaxLosses is how often a helper pod may be lost without progress, before the task's point of no return.
const MaxLosses = 5

// Deleted is the cause of a loss for which Kubernetes has given no reason.
const Deleted = "something deleted the pod"

// Attempts says how often each step was completed since the task last made progress.
type Attempts map[attempt]int

type attempt struct {
	name           Name
	member, object string
}

// CountAttempts reads the records of a task. A step that the task has never taken before is progress. progressAt is the time of any other
// progress, and may be zero.
func CountAttempts(records []v1alpha1.TaskStep, progressAt time.Time) Attempts {
	seen, counts := map[attempt]bool{}, Attempts{}
	for _, r := range records {
		if kind := (attempt{name: Name(r.Name), member: r.Member}); !seen[kind] || r.RecordedAt.Time.Before(progressAt) {
			seen[kind] = true
			clear(counts)
		}
		if r.DoneAt != nil {
			counts[attempt{Name(r.Name), r.Member, r.Object}]++
		}
	}
	return counts
}

// Of returns the count of one step.
func (a Attempts) Of(s Step) int { return a[attempt{s.Name, s.Member, cmp.Or(s.UID, s.Argument)}] }

// On returns how often a step was taken on an object, for any member.
func (a Attempts) On(name Name, object string) (sum int) {
	for s, count := range a {
		if s.name == name && s.object == object {
			sum += count
		}
	}
	return sum
}

// Most returns the highest count among the steps with these names.
func (a Attempts) Most(names ...Name) (most int) {
	for s, count := range a {
		if slices.Contains(names, s.name) {
			most = max(most, count)
		}
	}
	return most
}
