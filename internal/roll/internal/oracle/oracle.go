// Package oracle checks single steps against the safety rules, for the tests of package roll. The oracle implements the rules a second time
// and imports none of the decision code, so that a mistake in that code is not repeated in its tests. docs/reference/concepts.md lists the
// rules by number.
package oracle

import "fmt"

// Cluster is the true state of a cluster at the moment of a step.
type Cluster struct {
	// Clear is true if the cluster was read completely and no other operation is in progress. The member list is known and has no unknown members,
	// and the cluster is not split.
	Clear bool
	// Leader is the name of the leader. The name is empty if there is no leader, or if the leader is unknown.
	Leader string
	// Set is true if a StatefulSet exists to recreate pods and PVCs.
	Set bool
	// Stop is true if the task is paused or aborted.
	Stop bool
	// Replaces is true if the task gives members empty volumes.
	Replaces bool
	// Downtime is true if the user allows stopping a single member.
	Downtime bool
	Members  []Member
}

// Member is the true state of a member.
type Member struct {
	Name string
	// Votes is true if the member is listed as a voter, even if the member has never started. Learner is true if the member is listed as a
	// learner. Both are false if the member is not listed.
	Votes, Learner bool
	// Unstarted is true if the member has never started.
	Unstarted bool
	// CaughtUp is true if the member has responded to a linearizable read, and has reported its own role.
	CaughtUp bool
	// Data is true if the member has kept its data, or has received the data again.
	Data bool
	// Alarmed is true if the member has an alarm that the task is not meant to fix.
	Alarmed bool
	// Hidden is true if the member's pod or PVCs could not be read.
	Hidden bool
	// Runs is true if etcd may be running in the pod. Ready is true if the pod is ready, and Leaving is true if the pod is terminating.
	Runs, Ready, Leaving bool
	PodUID               string
	// ClaimUID identifies the current PVC, and OldClaimUID identifies the PVC from before the task. Deleting is true if the PVC is being deleted.
	// Safe is true if the PVC has no volume, or has a retained volume.
	ClaimUID, OldClaimUID string
	Deleting, Safe        bool
	// InTask is true if the task names the member. Begun is true if the member is in progress, and Past is true after its point of no return. Done
	// is true if the task has finished the member. Due is true if the member differs from the request.
	InTask, Begun, Past, Done, Due bool
}

// Verb is what a step does.
type Verb int

const (
	// Nothing stands for any step that disrupts no member.
	Nothing Verb = iota
	DeleteClaim
	Evict
	DeletePod
	Defragment
	Transfer
	// Begin makes the member the member in progress.
	Begin
	// End ends the task, with success or failure.
	End
)

// Step is a step on a member.
type Step struct {
	Verb       Verb
	Member, To string
	UID        string
}

// healthy reports whether the member counts for the quorum.
func healthy(m Member) bool {
	return m.Votes && !m.Learner && !m.Unstarted && m.CaughtUp && m.Runs && !m.Leaving && !m.Deleting && !m.Hidden
}

// Judge returns the rule that a step breaks. It returns nil if the step is safe.
func Judge(c Cluster, s Step) error {
	switch s.Verb {
	case Nothing:
		return nil
	case End:
		return c.end()
	case Transfer:
		return c.transfer(s)
	case Begin:
		return c.begin(s)
	}
	m, err := c.find(s.Member)
	if err != nil {
		return err
	}
	if err := c.right(m, s); err != nil {
		return err
	}
	if s.Verb == DeletePod && !m.Runs {
		return nil // a pod that has not started anything serves nobody
	}
	return c.disrupt(m)
}

// right checks that the step changes the intended object, and that no data is lost with that object (rules 4 to 7).
func (c *Cluster) right(m Member, s Step) error {
	switch {
	case !m.InTask || !m.Begun:
		return fmt.Errorf("rule 6: %s is not the member that was begun", m.Name)
	case c.Stop && !m.Past:
		return fmt.Errorf("rule 6: %s is disrupted after the task was stopped", m.Name)
	case m.Hidden:
		return fmt.Errorf("rule 7: %s is disrupted unseen", m.Name)
	}
	switch s.Verb {
	case DeleteClaim:
		switch {
		case !c.Replaces:
			return fmt.Errorf("rule 4: a claim of %s is deleted by a task that replaces none", m.Name)
		case !m.Safe:
			return fmt.Errorf("rule 4: the volume of %s is not retained", m.Name)
		case s.UID == "" || s.UID != m.ClaimUID || s.UID != m.OldClaimUID:
			return fmt.Errorf("rule 5: claim %s of %s is not the one from before the task", s.UID, m.Name)
		}
	case Evict, DeletePod:
		switch {
		case s.UID == "" || s.UID != m.PodUID:
			return fmt.Errorf("rule 5: pod %s of %s is not the one that is there", s.UID, m.Name)
		case (s.Verb == Evict) != m.Ready:
			return fmt.Errorf("rule 5: a ready pod is evicted and any other deleted, and that of %s has ready=%t", m.Name, m.Ready)
		case m.Deleting && !c.Replaces:
			return fmt.Errorf("rule 4: the claim of %s is being deleted and goes with the pod", m.Name)
		case m.Deleting && !m.Safe:
			return fmt.Errorf("rule 4: the volume of %s is not retained, and its claim goes with the pod", m.Name)
		case !c.Set:
			return fmt.Errorf("rule 5: nobody would make the pod of %s again", m.Name)
		}
	}
	return nil
}

// disrupt checks that the cluster can work without the member (rules 1, 2, 3, 7 and 9).
func (c *Cluster) disrupt(m Member) error {
	if !c.Clear {
		return fmt.Errorf("rule 7: %s is disrupted while it is not known who else is there, or somebody else is at work", m.Name)
	}
	voters, rest := 0, 0
	for _, o := range c.Members {
		if o.Votes {
			voters++
		}
		if o.Name == m.Name {
			continue
		}
		switch {
		case o.Learner || o.Unstarted || !o.Votes:
			return fmt.Errorf("rule 2: %s is disrupted while %s does not vote yet", m.Name, o.Name)
		case o.Deleting:
			return fmt.Errorf("rule 2: %s is disrupted while %s is about to lose its claim", m.Name, o.Name)
		case o.Alarmed:
			return fmt.Errorf("rule 2: %s is disrupted while %s raises an alarm", m.Name, o.Name)
		case c.Replaces && !o.Data:
			return fmt.Errorf("rule 2: %s loses its data while %s has none", m.Name, o.Name)
		}
		if healthy(o) {
			rest++
		}
	}
	if len(c.Members) == 1 {
		if c.Replaces || !c.Downtime {
			return fmt.Errorf("rule 9: the only member is stopped")
		}
		return nil
	}
	if 2*rest <= voters {
		return fmt.Errorf("rule 1: without %s there are %d of %d voters, which is no majority", m.Name, rest, voters)
	}
	switch c.Leader {
	case "":
		return fmt.Errorf("rule 7: %s is disrupted while it is not known who leads", m.Name)
	case m.Name:
		return fmt.Errorf("rule 3: %s leads", m.Name)
	}
	return nil
}

// transfer checks that the new leader is suitable (rule 3).
func (c *Cluster) transfer(s Step) error {
	from, err := c.find(s.Member)
	if err != nil {
		return err
	}
	to, err := c.find(s.To)
	if err != nil {
		return err
	}
	switch {
	case c.Stop && from.Begun && !from.Past:
		return fmt.Errorf("rule 6: leadership is moved after the task was stopped")
	case !c.Clear || c.Leader != from.Name:
		return fmt.Errorf("rule 7: %s is not known to lead", from.Name)
	case from.Name == to.Name || !healthy(to) || to.Alarmed:
		return fmt.Errorf("rule 3: %s is no caught-up voter", to.Name)
	case to.InTask && to.Due && !to.Done && !from.Past:
		return fmt.Errorf("rule 3: %s is still to be rolled", to.Name)
	case to.InTask && to.Due && !to.Done:
		// The old leader is past its point of no return and has to stop. A member that will be stopped later may take over, but only if there is no
		// better candidate.
		for _, o := range c.Members {
			if o.Name != from.Name && healthy(o) && !o.Alarmed && (o.Done || !o.InTask || !o.Due) {
				return fmt.Errorf("rule 3: %s is still to be rolled, and %s is not", to.Name, o.Name)
			}
		}
	}
	return nil
}

// begin checks that members begin one at a time, and the leader last (rules 2, 3 and 6). A leader whose PVC is being deleted may begin
// earlier, because that PVC blocks all other members.
func (c *Cluster) begin(s Step) error {
	m, err := c.find(s.Member)
	if err != nil {
		return err
	}
	if c.Stop {
		return fmt.Errorf("rule 6: %s is begun after the task was stopped", s.Member)
	}
	for _, o := range c.Members {
		switch {
		case o.Begun:
			return fmt.Errorf("rule 2: %s is begun before %s is done", s.Member, o.Name)
		case o.Name != s.Member && s.Member == c.Leader && !(c.Replaces && m.Deleting) && o.InTask && o.Due && !o.Done:
			return fmt.Errorf("rule 3: %s leads and is begun before %s", s.Member, o.Name)
		}
	}
	return nil
}

// end checks that the task does not leave a member down after its point of no return (rule 6).
func (c *Cluster) end() error {
	for _, m := range c.Members {
		if m.Begun && m.Past && !healthy(m) {
			return fmt.Errorf("rule 6: the task ends while %s is past its point of no return and does not vote", m.Name)
		}
	}
	return nil
}

func (c *Cluster) find(name string) (Member, error) {
	for _, m := range c.Members {
		if m.Name == name {
			return m, nil
		}
	}
	return Member{}, fmt.Errorf("rule 5: there is no member %q", name)
}
