package oracle

import (
	"errors"
	"fmt"
)

// A copy switches a member's PVCs one by one, and can be interrupted at any point. This model tracks which volumes really have all writes, so
// that tests notice if a member could start on an empty or stale volume. The model has two PVCs to cover a partial switch.

// Volume is which volume a claim has.
type Volume int8

// The volumes of a claim that is copied.
const (
	Old Volume = iota
	New
	// None: the claim does not exist.
	None
)

// Copy is what is true of a member with two claims whose volumes are copied.
type Copy struct {
	Claims [2]Volume
	// Stale says, for each claim and its Old and New volume, that the volume lacks something that the member has written.
	Stale [2][2]bool
	// Runs says that a container of the member runs. Held says that its pod can't be replaced, and Guarded that no empty claim can be created.
	Runs, Held, Guarded bool
	// Retained says that all four volumes outlive their claims. Copier says that the copying pod or its claims exist.
	Retained, Copier bool
	// Released says that the task has recorded its point of no return.
	Released bool
}

// JudgeStart says which rule is broken if the member starts now. Nil: none.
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

// JudgeStop says which rule is broken if the task stops the member now.
func (c Copy) JudgeStop() error {
	if !c.Held || !c.Guarded || !c.Copier {
		return errors.New("rule 13: the member is stopped before the copy, the hold and the guard are in place")
	}
	return nil
}

// JudgeUnbind says which rule is broken if the task deletes claim i now, to bind it to another volume.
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

// JudgeEnd says which rule is broken if the task is done with the member now.
func (c Copy) JudgeEnd(succeeded bool) error {
	switch {
	case c.Held || c.Guarded || c.Copier:
		return errors.New("rule 14: the task ends, and leaves its hold, guard or copy behind")
	case succeeded && (!c.Runs || c.Claims != [2]Volume{New, New}):
		return errors.New("rule 12: the member is done, and does not run on its new volumes")
	}
	return c.JudgeStart()
}
