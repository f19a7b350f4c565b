package roll

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// current is the member in progress. Two would mean that the task's status was edited.
func (v *View) current() (*Member, error) {
	var found *Member
	for i := range v.Members {
		m := &v.Members[i]
		if m.Record.Phase != v1alpha1.TaskMemberInProgress {
			continue
		}
		if found != nil {
			return nil, fmt.Errorf("the task's record has two members in progress, %s and %s, so it was edited: check both members, then delete the task", found.Name, m.Name)
		}
		found = m
	}
	return found, nil
}

// next begins the next member, or skips one that needs no change. Nil: none is left.
func (s *state) next() *Decision {
	for i := range s.Members {
		m := &s.Members[i]
		if !s.open(m) {
			continue
		}
		if d := observed(s, m); d != nil {
			return d
		}
		if s.due(m) || (s.proc.newTemplate && !m.healthy()) {
			continue
		}
		if s.proc.skips != nil {
			return act(Step{Name: SkipMember, Member: m.Name}, "%s", s.proc.skips(m))
		}
		return act(Step{Name: SkipMember, Member: m.Name}, "%s is as requested already", m.Name)
	}
	queue := s.queue()
	if s.proc.newTemplate && (len(queue) == 0 || s.fit(queue[0])) {
		if d := s.evaluate(beforeNewTemplate, nil); d != nil {
			return d
		}
	}
	if len(queue) == 0 {
		return nil
	}
	return s.begin(queue[0])
}

// begin makes m the member in progress, once the rules allow its disruption.
func (s *state) begin(m *Member) *Decision {
	begin := act(Step{Name: BeginMember, Member: m.Name, UID: m.Pod.UID}, "begin with %s", m.Name)
	if s.proc.disruptsNone && (m.Listed != NotListed || !s.Membership.Known) {
		return begin
	}
	if d := s.evaluate(beforeMember, m); d != nil {
		return d
	}
	return begin
}

// queue has the members that are not done, in order: unhealthy ones first, failed before starting ones, then followers, then the leader
// (rule 3).
func (s *state) queue() []*Member {
	var due []*Member
	for i := range s.Members {
		if m := &s.Members[i]; s.open(m) && s.due(m) {
			due = append(due, m)
		}
	}
	slices.SortStableFunc(due, func(a, b *Member) int { return cmp.Compare(s.order(a), s.order(b)) })
	return due
}

// open reports whether a member is not done yet. A done one is open again if its new claim is being deleted, if its image is taken back,
// or if it has failed with a pod template that was corrected since.
func (s *state) open(m *Member) bool {
	if !m.Task || m.Record.Phase == v1alpha1.TaskMemberInProgress {
		return false
	}
	hasFailed := s.proc.newTemplate && !s.proc.changesImage && m.Pod.Class == PodDead && m.Pod.Exists
	mayBeDueAgain := hasFailed || s.proc.undoes
	return m.pending() || s.doomed(m) || (mayBeDueAgain && s.due(m))
}

// first is the member in progress, or else the next one. Nil: none.
func (s *state) first() *Member {
	if m, _ := s.current(); m != nil {
		return m
	}
	if due := s.queue(); len(due) > 0 {
		return due[0]
	}
	return nil
}

// order is a member's place in the queue.
func (s *state) order(m *Member) int {
	switch {
	case m.Name == s.Membership.Leader && !s.doomed(m):
		return 9
	case s.proc.asksMember && !m.healthy() && !m.OutOfRoom:
		return 8 // it can't do its work now
	case m.well():
		return 7
	case m.healthy():
		return 6
	default:
		return int(m.Pod.Class)
	}
}

// doomed reports whether a member is about to lose its data because its claim is being deleted. It comes first, even if it is the
// leader, because no other member can be disrupted before it is repaired.
func (s *state) doomed(m *Member) bool { return s.proc.replacesData && m.dying() }

// leads reports whether a member has leadership to transfer.
func (s *state) leads(m *Member) bool {
	return s.Membership.Leader == m.Name && s.Membership.Voters > 1
}

// transferee is the next leader: a healthy voter that is done or not part of the task (rule 3).
func (s *state) transferee(m *Member) *Member {
	for i := range s.Members {
		o := &s.Members[i]
		leftAlone := !o.Task || o.Record.Phase == v1alpha1.TaskMemberDone || o.Record.Phase == v1alpha1.TaskMemberSkipped
		if o.Name != m.Name && s.fit(o) && (leftAlone || !s.due(o)) {
			return o
		}
	}
	return nil
}

// anyFit is any other member that can lead.
func (s *state) anyFit(m *Member) *Member {
	for i := range s.Members {
		if o := &s.Members[i]; o.Name != m.Name && s.fit(o) {
			return o
		}
	}
	return nil
}

// fit reports whether a member can lead: it is healthy and has no alarm that holds up the task.
func (s *state) fit(m *Member) bool { return m.Wanted && m.healthy() && len(s.otherAlarms(m)) == 0 }

// otherAlarms are the alarms that hold up the task. NOSPACE only keeps a member from giving up its data.
func (s *state) otherAlarms(m *Member) []string {
	return slices.DeleteFunc(slices.Clone(m.Alarms), func(a string) bool { return a == noSpace && !s.dataGoesNext() })
}

// dataGoesNext reports whether a member is still to lose its data. One that has left the member list is brought back first: nothing can
// free a full cluster while it has a learner.
func (s *state) dataGoesNext() bool {
	if !s.proc.replacesData {
		return false
	}
	if m, _ := s.current(); m != nil {
		return !s.Membership.Known || (m.Listed == Voter && m.ID == m.Record.OldID)
	}
	return s.find((*Member).pending) != nil
}

const noSpace = "NOSPACE"

// full reports whether the cluster refuses writes because a database has reached its quota.
func (v *View) full() bool {
	return v.find(func(m *Member) bool { return slices.Contains(m.Alarms, noSpace) }) != nil
}

// othersPending reports whether another member is not done.
func (s *state) othersPending(m *Member) bool {
	return slices.ContainsFunc(s.Members, func(o Member) bool {
		return o.Name != m.Name && o.pending() && s.due(&o)
	})
}

// beginsNext reports whether no member is in progress, and one is still to begin.
func (s *state) beginsNext() bool {
	m := s.first()
	return m != nil && m.pending()
}
