// Package oracle checks single steps against the safety rules, for the tests of package roll. The oracle implements the rules a second time
// and imports none of the decision code, so that a mistake in that code is not repeated in its tests. docs/get-started/concepts.md lists the
// rules by number.
package oracle

import "fmt"

// Cluster is what is true of a cluster at the moment of a step.
type Cluster struct {
	// Clear says that nothing hides the cluster and nobody else works on it: the membership is known, is one, has no strangers,
	// no other operation is under way, and what was to be read was read.
	Clear bool
	// Leader is the name of the leader. Empty: nobody leads, or it is not known who.
	Leader string
	// Set says that there is a StatefulSet, which makes pods and claims again.
	Set bool
	// Stop says that the task is paused or aborted.
	Stop bool
	// Replaces says that the task replaces volumes.
	Replaces bool
	// Downtime says that a single member may be stopped.
	Downtime bool
	Members  []Member
}

// Member is what is true of a member.
type Member struct {
	Name string
	// Votes says that the membership has it as a voter, started or not; Learner that it has it as none; neither: it has not got it.
	Votes, Learner bool
	// Unstarted says that it has never been started.
	Unstarted bool
	// CaughtUp says that it has answered a linearizable read, and that its vote is known by its own word.
	CaughtUp bool
	// Data says that it has all data that it ever had, or has got it back.
	Data bool
	// Alarmed says that it raises an alarm that the task is not there to cure.
	Alarmed bool
	// Hidden says that its pod or its claims could not be read.
	Hidden bool
	// Runs says that its pod may run etcd. Ready is the pod's, PodUID its UID.
	Runs, Ready, Leaving bool
	PodUID               string
	// ClaimUID is that of its claim, OldClaimUID of the claim from before the task. Deleting says that somebody has deleted it, and
	// Safe that it has no volume, or one that is retained.
	ClaimUID, OldClaimUID string
	Deleting, Safe        bool
	// InTask says that the task names it, Begun that it is the member that the task is at, Past that it is past its point of
	// no return, Done that the task is done with it, and Due that it is not as wanted.
	InTask, Begun, Past, Done, Due bool
}

// Verb is what a step does.
type Verb int

const (
	// Nothing: it harms nobody.
	Nothing Verb = iota
	DeleteClaim
	Evict
	DeletePod
	Defragment
	Transfer
	// Begin: the member is the next one.
	Begin
	// End: the task is over, whether it succeeded or failed.
	End
)

// Step is a step on a member.
type Step struct {
	Verb       Verb
	Member, To string
	UID        string
}

// healthy is what counts for a quorum.
func healthy(m Member) bool {
	return m.Votes && !m.Learner && !m.Unstarted && m.CaughtUp && m.Runs && !m.Leaving && !m.Deleting && !m.Hidden
}

// Judge says which rule a step breaks. Nil: none.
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
