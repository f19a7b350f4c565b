package oracle

import "fmt"

// A task recreates the StatefulSet while its pods keep running, because claim templates are immutable. This model lets tests notice a step
// that could lose the StatefulSet, leave a member without a pod, or let a rolling update stop a second member.

// Set is what is true of what runs the pods at the moment of a step, where the set is made anew under its pods.
type Set struct {
	// Exists says that there is a StatefulSet, Gone that there is none, Leaving that it is being deleted. None of them: it can't be read.
	Exists, Gone, Leaving bool
	// UID is its UID, OldUID the recorded one of the set whose manifest is kept.
	UID, OldUID string
	// Recorded says that its deletion is, and Kept that its manifest is kept.
	Recorded, Kept bool
	// AsWanted says that its claim templates and pod management are, Held that its update strategy is not its own for now, and Rolling
	// that its controller replaces pods as soon as somebody changes their template.
	AsWanted, Held, Rolling bool
	// AllPods says that each member has a pod, Owned that the set owns them all, Current that all are of its template, and Well that every
	// member votes.
	AllPods, Owned, Current, Well bool
	// Alone says that nobody else is at work on the cluster or its objects, Full that whoever would make the set again would make
	// it with all its pods.
	Alone, Full bool
	// Proved says that the storage is, or need not be. Leftovers says that something of the task's is left on other objects.
	Proved, Leftovers bool
	// Stop says that the task is paused or aborted, Begun that it has recorded a step, Past that a member is past its point of no return,
	// and Replaces that members lose their data then.
	Stop, Begun, Past, Replaces bool
}

// SetVerb is what a step does to the set, or needs of it.
type SetVerb int

const (
	// Orphan deletes the set without its pods.
	Orphan SetVerb = iota
	// Create makes it again.
	Create
	// Restore gives it its update strategy back.
	Restore
	// Take takes a member's first claim away.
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

// JudgeSet says which rule a step breaks. uid is that of the set that it is meant for.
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
