package oracle

import (
	"errors"
	"fmt"
)

// A copy switches a member's PVCs one by one, and can be interrupted at any point. This model tracks which volumes really have all writes, so
// that tests notice if a member could start on an empty or stale volume. The model has two PVCs to cover a partial switch.

// Volume identifies the volume to which a PVC is bound.
type Volume int8

// These are the possible volumes of a PVC during a copy.
const (
	Old Volume = iota
	New
	// None means that the PVC does not exist. The StatefulSet would create an empty PVC for the next pod.
	None
)

// Copy is the true state of a member with two PVCs whose volumes are copied.
type Copy struct {
	Claims [2]Volume
	// Stale is true for a volume that lacks some of the member's writes. The indexes are the PVC, and then Old or New.
	Stale [2][2]bool
	// Runs is true if a container of the member runs. Held is true if a finalizer prevents a replacement pod. Guarded is true if an admission
	// policy prevents the creation of an empty PVC.
	Runs, Held, Guarded bool
	// Retained is true if all four volumes outlive their PVCs. Copier is true if the copying pod or its PVCs exist.
	Retained, Copier bool
	// Early is true if the copy of another member has begun before that member's turn.
	Early bool
	// Released is true if the task has recorded the point of no return, after which the member may have written to the new volumes.
	Released bool
}

// JudgeStart returns the rule that is broken if the member starts now, or nil if the start is safe. A member that starts without some of its
// writes has forgotten entries that it has acknowledged to the leader.
func (c Copy) JudgeStart() error {
	for i, v := range c.Claims {
		switch {
		case v == None:
			return fmt.Errorf("rule 11: the member starts with an empty volume for claim %d", i)
		case c.Stale[i][v]:
			return fmt.Errorf("rule 11: the member starts with stale data on claim %d", i)
		case c.Released && v == Old:
			return fmt.Errorf("rule 11: the member starts on the old volume of claim %d after its release", i)
		}
	}
	return nil
}

// JudgeStop returns the rule that is broken if the task stops the member now. Without the hold and the guard, the member could restart in the
// middle of the switch.
func (c Copy) JudgeStop() error {
	if !c.Held || !c.Guarded || !c.Copier {
		return errors.New("rule 13: the member is stopped before the copy, the hold and the guard are in place")
	}
	return nil
}

// JudgeUnbind returns the rule that is broken if the task deletes PVC i now, to bind the PVC to another volume.
func (c Copy) JudgeUnbind(i int, to Volume) error {
	switch {
	case !c.Retained:
		return errors.New("rule 4: a claim is deleted whose volumes are not retained")
	case c.Runs || !c.Held || !c.Guarded:
		return errors.New("rule 11: a claim is deleted while the member runs or can start")
	case c.Stale[i][to], c.Released:
		return fmt.Errorf("rule 11: claim %d is to get a stale volume", i)
	}
	return nil
}

// JudgeEnd returns the rule that is broken if the task finishes the member now. Even a failed task must leave the member able to start.
func (c Copy) JudgeEnd(succeeded bool) error {
	switch {
	case c.Held || c.Guarded || c.Copier:
		return errors.New("rule 14: the task ends, and leaves its hold, guard or copy behind")
	case c.Early && !succeeded:
		return errors.New("rule 17: the task ends, and leaves the copy of another member behind")
	case succeeded && (!c.Runs || c.Claims != [2]Volume{New, New}):
		return errors.New("rule 12: the member is done, and does not run on its new volumes")
	}
	return c.JudgeStart()
}
