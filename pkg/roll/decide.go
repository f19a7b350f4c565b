package roll

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Decide returns the next step of a task, or why to wait, refuse or end. The executor observes the cluster, calls Decide, records the
// step, carries it out, and starts again. Decide has no memory, so a crash at any point leads back here.
func Decide(v View) Decision { return decideOn(v, false) }

// decideOn is Decide. isPlanned is true if the steps that the task has taken are only those of a plan.
func decideOn(v View, isPlanned bool) Decision {
	s := state{View: &v, proc: choose(&v), isPlanned: isPlanned}
	if s.proc == nil {
		return *refuse(7, v1alpha1.TaskReasonNotSupported, "this version cannot carry out tasks of type %q", v.Task.Type)
	}
	if s.yields = v.Task.Desired != v1alpha1.DesiredAborted && s.endsForHibernation(); s.yields {
		v.Task.Desired = v1alpha1.DesiredAborted
	}
	d := s.withImageTrial(s.withBudget(s.withGates(s.decide())))
	if !v.Local { // the plugin has tried its own access, and creates no pod
		d = s.orRejected(s.withPod(d))
	}
	if d = s.withRepair(d); d.Kind == Wait && d.Reason != v1alpha1.TaskReasonPaused {
		d.Message += s.stopsLater()
	}
	if d.Kind == Refuse && v.Task.Begun {
		// A task that fails gives back what it holds first.
		if c := s.cleanUp(); c != nil {
			return *c
		}
		d.Message += s.stays()
	}
	return *d
}

func (s *state) decide() *Decision {
	m, err := s.current()
	if err != nil {
		return wait(2, v1alpha1.TaskReasonRecordBroken, "%v", err)
	}
	if gone := s.Workload.Gone; gone != "" {
		// Rule 7: its owner removes what is left, and a new cluster of that name is not this task's.
		if s.Task.Desired == v1alpha1.DesiredAborted {
			return s.abort()
		}
		return refuse(7, v1alpha1.TaskReasonClusterGone, "%s", gone)
	}
	if s.External != "" {
		return refuse(7, v1alpha1.TaskReasonExternallyManaged, "%s", s.External)
	}
	if w := &s.Workload; w.Set == SetAbsent && w.Orphaned && w.Kept {
		// Rule 6: without the StatefulSet no pod comes back, so nothing else is checked first.
		return act(Step{Name: CreateSet}, "recreate the StatefulSet with the new claim templates; it adopts the running pods")
	}
	if d := s.regainDruid(); d != nil {
		return d
	}
	if m != nil && s.proc.settle != nil {
		if d := s.proc.settle(s, m); d != nil {
			return d
		}
	}
	if o := s.Task.GaveUp; o.Reason != "" {
		return refuse(13, o.Reason, "%s", o.Message)
	}
	if s.unguarded() {
		return s.setOnDelete()
	}
	if d := s.yieldBudget(); d != nil {
		return d
	}
	if s.Task.Desired != v1alpha1.DesiredRun && !s.proc.undoes && !s.between(m) {
		return s.stop(m)
	}
	started := m != nil && m.Wanted && s.pastPointOfNoReturn(m) // m must be finished first
	switch {
	case s.Unread != "" && started && s.rollingUpdateActive():
		return s.setOnDelete() // needs nothing that was not read, and can't wait
	case s.Unread != "":
		return wait(7, v1alpha1.TaskReasonNotObserved, "%s", s.Unread)
	case s.proc.once != nil:
		return s.proc.once(s)
	case started:
		if d := s.advance(m); d.Kind != Wait || !s.rollingUpdateActive() {
			return d
		}
		// The update strategy was changed back to RollingUpdate. First the steps that bring m back, then this, then waiting.
		return s.setOnDelete()
	}
	return s.fromMemberToMember(m)
}

// fromMemberToMember decides while no member is past its point of no return. m is the chosen next member, if any.
func (s *state) fromMemberToMember(m *Member) *Decision {
	if s.betweenSets() {
		// The StatefulSet comes back even if the rules hold up the members.
		if d := s.prepare(); d != nil {
			return d
		}
	}
	if d := s.evaluate(afterComparison, nil); d != nil {
		return d
	}
	if d := s.preflight(); d != nil {
		if s.Task.Begun {
			return asWait(d)
		}
		return d
	}
	if d := s.compareFirst(); d != nil {
		return d
	}
	var unprepared *Decision
	if s.proc.remakesSet && s.anythingToDo() {
		if unprepared = s.prepare(); unprepared != nil && !s.curedByGrowth(unprepared) {
			return unprepared
		}
	}
	if m != nil {
		return s.advance(m)
	}
	if s.proc.prepare != nil {
		if d := s.proc.prepare(s); d != nil {
			return d
		}
	}
	if d := s.next(); d != nil {
		return d
	}
	if unprepared != nil {
		return unprepared
	}
	return s.finish()
}

// preflight asks the rules of the procedure. It reports all problems together, because each repair may restart the pods.
func (s *state) preflight() *Decision {
	if s.Scaling {
		return waitOtherOperation(s, nil)
	}
	if d := s.checkMembers(); d != nil {
		return d
	}
	var first *Decision
	for _, r := range slices.Concat(s.proc.before, beforeAll) {
		switch d := r(s, nil); {
		case d == nil:
		case first == nil, first.Kind == Wait && d.Kind == Refuse:
			first = d
		case first.Kind == Refuse && d.Kind == Refuse && d.Reason != first.Reason:
			first.Message += "; and " + d.Message
		}
	}
	return first
}

// checkMembers checks that the workload requests the task's members (rule 7).
func (s *state) checkMembers() *Decision {
	if s.asleep() {
		return nil
	}
	if s.Wanted == 0 {
		if s.Workload.Set == SetAbsent && !s.Workload.Druid {
			return refuse(8, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet: restore it")
		}
		return refuse(7, v1alpha1.TaskReasonNotRunning, "the desired number of members is unknown or zero")
	}
	for _, m := range s.Members {
		if m.Task && !m.Wanted {
			d := refuse(7, v1alpha1.TaskReasonNotAMember, "the workload does not request member %s", m.Name)
			if s.Task.Begun {
				d.Message += " any more: abort the task, or scale out again"
			}
			return d
		}
	}
	return nil
}

// finish ends a task whose members are all done.
func (s *state) finish() *Decision {
	for i := range s.Members {
		if m := &s.Members[i]; m.pending() {
			return wait(0, v1alpha1.TaskReasonMemberPending, "%s %s", m.Name, s.unhealthyReason(m))
		}
	}
	for _, m := range s.Members {
		if s.proc.newTemplate && m.Task && m.Pod.Exists && !m.Pod.Current {
			return refuse(6, v1alpha1.TaskReasonWrongRevision, "the pod of %s is outdated again, because the StatefulSet was changed after the pod was replaced: roll the pods again", m.Name)
		}
	}
	if s.proc.compares && !s.Task.Compared && s.anyInPhase(v1alpha1.TaskMemberDone) {
		if d := s.evaluate(beforeHarmless, nil); d != nil {
			return d
		}
		return act(Step{Name: CompareHashes}, "compare the members' data hashes at one revision")
	}
	if d := dataEqual(s, nil); d != nil {
		return d
	}
	if s.proc.conclude != nil {
		if d := s.proc.conclude(s); d != nil {
			return d
		}
	}
	if d := s.recordIntent(); d != nil {
		return d
	}
	if d := s.cleanUp(); d != nil {
		return d
	}
	if s.asleep() {
		return &Decision{Kind: Done, Reason: v1alpha1.TaskReasonSucceeded, Message: "all volumes are as requested; the cluster is hibernated, so no member was asked" + s.stays()}
	}
	for i := range s.Members {
		// It may have failed after it was done, or after the hashes were compared.
		changesMembers := s.proc.replacesData || s.proc.copies || s.proc.newTemplate
		if m := &s.Members[i]; m.Task && changesMembers && !m.healthy() {
			return wait(0, v1alpha1.TaskReasonMemberUnhealthy, "all members are done, but %s %s: the task ends when the member is healthy again or when you abort the task", m.Name, s.unhealthyReason(m))
		}
	}
	done := &Decision{Kind: Done, Reason: v1alpha1.TaskReasonSucceeded, Message: "every member is as requested"}
	if w := &s.Workload; s.proc.newTemplate && w.RollingUpdate && !w.Druid {
		done.Message += "; set updateStrategy OnDelete before you change the template again, or the StatefulSet's controller replaces pods without checking etcd"
	}
	if s.full() && s.Task.Type != Defragment {
		done.Message += "; the alarm NOSPACE still refuses writes: run " + advice.Plugin("defrag").For(s.Key).With("--disarm").Quoted()
	}
	done.Message += advice.Prefixed("; ", s.defectNote()) + s.outvoted() + s.stays()
	return done
}

// list joins items after a prefix. No items: no prefix.
func list(prefix string, items []string) string {
	if len(items) == 0 {
		return ""
	}
	return prefix + strings.Join(items, "; ")
}

// anyInPhase reports whether the task has recorded that phase for a member.
func (v *View) anyInPhase(p v1alpha1.TaskMemberPhase) bool {
	return slices.ContainsFunc(v.Members, func(m Member) bool { return m.Record.Phase == p })
}
