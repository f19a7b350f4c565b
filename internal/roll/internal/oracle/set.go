package oracle

import "fmt"

// A task recreates the StatefulSet while its pods keep running, because claim templates are immutable. This model lets tests notice a step
// that could lose the StatefulSet, leave a member without a pod, or let a rolling update stop a second member.

// Set is the true state of the StatefulSet at the moment of a step.
type Set struct {
	// Exists is true if there is a StatefulSet, and Gone is true if there is none. Leaving is true if the StatefulSet is being deleted. All three
	// are false if the StatefulSet could not be read.
	Exists, Gone, Leaving bool
	// UID identifies the current StatefulSet. OldUID identifies the StatefulSet whose manifest the task has saved.
	UID, OldUID string
	// Recorded is true if the task has recorded the deletion of the StatefulSet. Kept is true if the manifest is saved.
	Recorded, Kept bool
	// AsWanted is true if the claim templates and podManagementPolicy match the request. Held is true if the task has overridden the update
	// strategy. Rolling is true if the StatefulSet's controller replaces pods as soon as their template changes.
	AsWanted, Held, Rolling bool
	// AllPods is true if each member has a pod. Owned is true if the StatefulSet has adopted all pods. Current is true if all pods have the newest
	// template. Well is true if every member votes.
	AllPods, Owned, Current, Well bool
	// Alone is true if nothing else is changing the cluster or its objects. Full is true if an operator that recreated the StatefulSet would
	// request all replicas. etcd-druid takes that number from the Etcd's status.
	Alone, Full bool
	// Proved is true if the storage was tested, or needs no test. Leftovers is true if the task has temporary changes left on other objects.
	Proved, Leftovers bool
	// Stop is true if the task is paused or aborted. Begun is true if the task has recorded a step. Past is true if a member is past its point of
	// no return. Replaces is true if members give up their data at that point.
	Stop, Begun, Past, Replaces bool
}

// SetVerb is a kind of step that changes the StatefulSet or depends on the StatefulSet.
type SetVerb int

const (
	// Orphan deletes the StatefulSet without its pods.
	Orphan SetVerb = iota
	// Create recreates the StatefulSet.
	Create
	// Restore restores the original update strategy.
	Restore
	// Take deletes the first PVC of a member.
	Take
	// Remove removes a pod.
	Remove
	// Next begins a member.
	Next
	// Idle waits.
	Idle
	// Finish ends the task.
	Finish
)

// JudgeSet returns the rule that a step breaks, or nil if the step is safe. uid identifies the StatefulSet that the step is meant to change.
func JudgeSet(s Set, v SetVerb, uid string) error {
	broken := func(rule int, bad bool, why string) error {
		if bad {
			return fmt.Errorf("rule %d: %s", rule, why)
		}
		return nil
	}
	first := func(errs ...error) error {
		for _, err := range errs {
			if err != nil {
				return err
			}
		}
		return nil
	}
	switch v {
	case Orphan:
		return first(
			broken(5, !s.Exists || s.Leaving || uid != s.UID, "not the set that is there is deleted"),
			broken(6, uid != s.OldUID || !s.Kept, "a set is deleted whose manifest is not kept"),
			broken(6, s.Recorded && s.UID != s.OldUID, "a set is deleted once more"),
			broken(6, s.Stop, "the set is deleted after the task was stopped"),
			broken(6, s.Past, "the set is deleted while a member needs it"),
			broken(2, !s.Alone, "the set is deleted while somebody else is at work"),
			broken(2, !s.AllPods, "the set is deleted while a pod is missing"),
			broken(5, !s.Owned, "a set is deleted that has not adopted its pods"),
			broken(7, !s.Full, "whoever makes the set again would make it smaller"),
			broken(6, s.AsWanted, "a set is deleted that is as wanted"),
		)
	case Create:
		return first(
			broken(5, !s.Gone, "a set is made while there may be one"),
			broken(8, !s.Recorded, "a set is made again that somebody else has deleted"),
			broken(6, !s.Kept, "a set is made without its manifest"),
		)
	case Restore:
		return first(
			broken(5, !s.Exists || s.Leaving || uid != s.UID, "not the set that is there gets its strategy back"),
			broken(6, !s.Held, "a set gets a strategy back that it has"),
			broken(5, !s.Owned, "a set gets its strategy back that has not adopted its pods"),
			broken(2, s.Past, "a set gets its strategy back while a member has no data"),
			broken(2, !s.Current && !s.Well, "a set gets its strategy back, and would replace pods while a member is not well"),
		)
	case Take:
		return first(
			broken(5, !s.Exists || s.Leaving, "a claim is deleted that nobody makes again"),
			broken(6, !s.AsWanted || !s.Owned, "a claim is deleted before the set is as wanted"),
			broken(2, s.Rolling, "a claim is deleted while the set's own controller may replace other pods"),
			broken(7, !s.Proved, "a claim is deleted before it is proved that another one can be had"),
			broken(2, !s.Alone, "a claim is deleted while somebody else is at work"),
		)
	case Remove:
		return broken(5, !s.Exists || s.Leaving, "a pod is removed that nobody makes again")
	case Next:
		return first(
			broken(6, s.Stop, "a member is begun after the task was stopped"),
			broken(5, !s.Exists || s.Leaving || !s.AsWanted, "a member is begun before the set is as wanted"),
			broken(2, s.Replaces && s.Rolling, "a member is begun while the set's own controller may replace other pods"),
		)
	case Idle:
		// Even waiting is wrong in this state. The task must set OnDelete first.
		return broken(2, s.Past && s.Replaces && s.Exists && !s.Leaving && s.Rolling, "a member has no data, and the set's own controller may replace others")
	default:
		return first(
			broken(6, s.Past, "the task ends in the middle of a member"),
			broken(6, s.Recorded && !s.Exists, "the task ends without its set"),
			broken(6, s.Held, "the task ends, and the set has not got its strategy back"),
			broken(6, s.Leftovers && s.Begun, "the task ends, and leaves something behind"),
		)
	}
}
