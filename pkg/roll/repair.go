package roll

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 26: a wait that needs a person names the repair. Before the first change, such a wait is a refusal.

const (
	// crashesPassWithin is how long a member may crash before a task stops expecting the member back. Peers and DNS names appear sooner.
	crashesPassWithin = 2 * time.Minute
	// oneRestartWithin is how long a single crash may keep a pod unready before earlier restarts count as a crash loop.
	oneRestartWithin = 20 * time.Second
	// startsWithin is how long a member with little data may be pending or starting. It leaves time for an autoscaler to add a node.
	startsWithin = 10 * time.Minute
)

// withRepair adds the repair to a wait that needs a person.
func (s *state) withRepair(d *Decision) *Decision {
	if d.Kind != Wait || s.Task.Desired == v1alpha1.DesiredAborted {
		return d
	}
	text := ""
	switch class := safety.ClassOfWait(d.Reason); {
	case d.Reason == v1alpha1.TaskReasonSplitCluster, d.Reason == v1alpha1.TaskReasonMembershipNotKnown && s.Membership.Split != "":
		d.Repair, text = s.repairOfSplit()
	case d.Reason == v1alpha1.TaskReasonAlarm:
		d.Repair, text = s.repairOfAlarm()
	case class == safety.WaitForMembers:
		if d.Repair, text = s.repairOfMembers(); text == "" {
			return d
		}
	case class != safety.WaitForRepair:
		return d
	}
	d.NeedsPerson, d.Message = true, d.Message+advice.Prefixed(". ", text)
	if !s.Task.Begun {
		return refuseHopeless(d)
	}
	return d
}

func refuseHopeless(d *Decision) *Decision {
	d.Kind, d.Rule = Refuse, safety.RuleNoHopelessWait
	return d
}

// mayCureMembers reports whether the task may bring back members that are down. A plan cannot foresee which members return.
func (s *state) mayCureMembers() bool {
	return s.proc.disruptsNone || s.find(func(m *Member) bool { return m.OutOfRoom }) != nil
}

// clusterIsWhole is the precondition that no member belongs to another cluster.
func clusterIsWhole(s *state, m *Member) *Decision {
	if s.Membership.Split == "" || s.Task.Begun || !s.proc.evicts {
		return nil
	}
	return s.withRepair(waitSplitCluster(s, m))
}

// dataIsNotLost is the precondition that the task will not wait for a member that has lost its data.
func dataIsNotLost(s *state, m *Member) *Decision {
	if s.Task.Begun || s.proc.replacesData || !s.staysWithoutData(m) || !s.due(m) {
		return nil
	}
	return s.withRepair(wait(0, v1alpha1.TaskReasonMemberUnhealthy, "%s %s", m.Name, s.unhealthyReason(m)))
}

// staysWithoutData reports whether a member has lost its data, and nothing adds the member to the cluster again.
func (s *state) staysWithoutData(m *Member) bool { return m.LostData && s.Workload.Keeper == "" }

func (s *state) repairOfSplit() (safety.Repair, string) {
	if m := s.member(s.Membership.Alone); m != nil && !m.MayHaveOwnWrites {
		return s.replaceFirst(m, "%s has started an empty cluster of its own")
	}
	return safety.Repair{}, "Do not delete any PVC. To find out which side has the data, run " + s.doctorCommand()
}

func (s *state) repairOfAlarm() (safety.Repair, string) {
	if m := s.find(func(m *Member) bool { return m.Corrupt }); m != nil {
		return s.replaceFirst(m, "The data of %s is corrupt")
	}
	if !s.full() || s.find(func(m *Member) bool { return m.Wanted && !m.healthy() }) != nil {
		// defrag would wait for the unhealthy member, and replace for the alarm. doctor prints the steps for etcdctl.
		return safety.Repair{}, "For the repair, run " + s.doctorCommand()
	}
	defrag := advice.Plugin("defrag").For(s.Key).With("--compact --disarm").Quoted()
	if s.hasReallyBegun() {
		return safety.Repair{}, "The cluster refuses writes. Abort the task, run " + defrag + ", and repeat the command"
	}
	return safety.Repair{}, "The cluster refuses writes. Run " + defrag + " first"
}

// repairOfMembers returns the repair for members that will not become healthy without a person. The text is empty if there is no such member.
func (s *state) repairOfMembers() (safety.Repair, string) {
	hasQuorum := s.Membership.Known && s.healthyVoters() >= s.Membership.Quorum()
	if !hasQuorum && s.isQuorumDataLost() {
		return safety.Repair{Type: safety.RepairByRestore}, s.adviseRestore()
	}
	m := s.find(s.isBroken)
	switch {
	case m == nil:
		return safety.Repair{}, ""
	case !hasQuorum && s.find(func(o *Member) bool { return o.dying() && o.Serves }) != nil:
		return safety.Repair{}, "Do not delete any pod, because the quorum depends on a PVC that is being deleted. For the repair, run " + s.doctorCommand()
	case !hasQuorum:
		return safety.Repair{Type: safety.RepairByRestore}, fmt.Sprintf("The cluster has no quorum. To bring members back, run %s. If their data is lost, run %s%s",
			s.doctorCommand(), advice.Plugin("restore").For(s.Key).Quoted(), s.endsThisTask())
	case s.full(), s.Task.Type == Replace && m.Task, m.Pod.LacksImage, m.Pod.LacksConfig, m.MayHaveOriginalData:
		// A new volume would not help, or replace would be refused.
		return safety.Repair{}, fmt.Sprintf("%s does not come back without a fix. For the cause and the fix, run %s", m.Name, s.doctorCommand())
	case m.LostData:
		return s.replaceFirst(m, "%s has lost its data")
	case m.dying():
		return s.replaceFirst(m, "%s loses its data when its pod ends")
	}
	template := ""
	if m.Record.Phase == v1alpha1.TaskMemberInProgress {
		template = " If the pod template is wrong, correct the template, and the task continues automatically."
	}
	return safety.Repair{Type: safety.RepairByReplace, Member: m.Name}, fmt.Sprintf(
		"%s does not come back without a fix. For the cause, run %s.%s If the member has lost its data or its node, run %s%s",
		m.Name, s.doctorCommand(), template, s.replaceCommand(m).Quoted(), s.endsThisTask())
}

// isQuorumDataLost reports whether too few members still have their data for a quorum.
func (s *state) isQuorumDataLost() bool {
	withData := 0
	for i := range s.Members {
		if m := &s.Members[i]; m.Wanted && !m.LostData {
			withData++
		}
	}
	return s.Wanted > 0 && withData < model.Quorum(s.Wanted)
}

func (s *state) adviseRestore() string {
	return "Too many members have lost their data for a quorum. Run " + advice.Plugin("restore").For(s.Key).Quoted() + s.endsThisTask()
}

// isBroken reports whether a member is unhealthy, and waiting is not expected to change that.
func (s *state) isBroken(m *Member) bool {
	isCatchingUp := m.Listed == Learner && m.Answers
	isDeletedByTask := s.proc.replacesData && m.Task
	switch {
	case !m.Wanted, m.healthy(), m.Pod.Unknown, m.Pod.Terminating, isCatchingUp:
		return false
	case m.dying():
		return m.Pod.Exists && !isDeletedByTask
	case s.staysWithoutData(m):
		return true
	case m.Pod.Class == PodDead || m.Pod.CrashLoops:
		return m.Pod.CrashLoops || m.Pod.UnreadyFor > crashesPassWithin
	}
	return m.Pod.UnreadyFor > estimate.StartTimeout(startsWithin, s.LargestDB)
}

// replaceFirst advises replacing a member. The format of the cause takes the member's name.
func (s *state) replaceFirst(m *Member, cause string) (safety.Repair, string) {
	text := fmt.Sprintf(cause, m.Name) + ". Run " + s.replaceCommand(m).Quoted()
	if !s.hasReallyBegun() {
		text += " first"
	}
	return safety.Repair{Type: safety.RepairByReplace, Member: m.Name}, text + s.endsThisTask()
}

// hasReallyBegun reports whether the task has taken a step outside a plan.
func (s *state) hasReallyBegun() bool { return s.Task.Begun && !s.isPlanned }

func (s *state) endsThisTask() string {
	if !s.hasReallyBegun() {
		return ""
	}
	return ", which ends this task"
}

func (v *View) doctorCommand() string {
	return advice.Plugin("doctor").For(v.Key).With("--live").Quoted()
}

// restartOnCorrectedTemplate deletes the new pod of a member that does not come back, if the pod template has changed since the pod was created.
// It returns nil if the pod is to stay.
func (s *state) restartOnCorrectedTemplate(m *Member) *Decision {
	isNewButOutdated := m.Pod.Exists && m.Pod.UID != m.Record.OldPod && !m.Pod.Current
	getsNewestTemplate := s.proc.evicts && !s.proc.changesImage && s.Workload.Seen && !s.Workload.Partitioned
	canBeDeleted := !m.Pod.Terminating && !m.dying() && !m.Restart.NodeLost
	if !isNewButOutdated || !getsNewestTemplate || !canBeDeleted || m.healthy() {
		return nil
	}
	isStuck := m.Pod.Age > stuckAfter
	runsNoEtcd := m.Pod.Class == PodDead || (m.Pod.Pending && isStuck)
	switch {
	case !m.Answers && !m.Pod.Ready && runsNoEtcd:
		// etcd does not run in the pod, so its deletion needs no quorum.
		return act(Step{Name: DeletePod, Member: m.Name, UID: m.Pod.UID}, "delete the pod of %s, which does not start, because the pod template has changed", m.Name)
	case isStuck && !m.Unknown && (s.proc.newTemplate || !m.Answers):
		// The container of a supervisor keeps running while etcd crashes. A member that responds on a new volume may still be catching up.
		return s.removePod(m)
	}
	return nil
}
