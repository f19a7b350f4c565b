package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// held reports whether a task keeps the member's pod, so that no new one starts while it changes the volumes.
func held(m model.Member) bool { return m.PodState.Value.Finalizer == v1alpha1.FinalizerHold }

// heldDown reports whether the member is down until a task releases it.
func heldDown(m model.Member) bool {
	return held(m) && (podEnded(m.PodState.Value) || !m.PodState.Value.Deleting.IsZero())
}

// holder is the task that has started. A cluster has only one.
func (j *taskJudge) holder() (model.MemberTask, bool) {
	for _, t := range j.report.MemberTasks {
		if begun(t) {
			return t, true
		}
	}
	return model.MemberTask{}, false
}

// holds names the hold as the cause in the first warning about each member that it keeps down.
func (j *taskJudge) holds() {
	for i := range j.report.Members {
		m := &j.report.Members[i]
		if !heldDown(m.Member) {
			continue
		}
		brief, details := "its pod is held by a task", ": it has finalizer "+v1alpha1.FinalizerHold+", and no unfinished task was found"
		if t, ok := j.holder(); ok {
			brief, details = "its pod is held by task/"+t.Name, ": the task is "+t.Phase+advice.Prefixed(": ", cmp.Or(j.report.route.Message(t.Message), t.Step))
		}
		code := PodTerminating
		if lost := j.lostNode(m.Member); lost != "" {
			code, brief = NodeLost, lost+", and "+brief
		} else if podEnded(m.PodState.Value) {
			code = PodNotRunning
		}
		found := Finding{Code: code, Severity: Warning, Subject: m.Name, Message: brief + details, brief: brief, rank: byTask}
		at := slices.IndexFunc(j.report.Findings, func(f Finding) bool { return f.Subject == m.Name && f.Severity == Warning })
		if at < 0 || m.vote == voteUp {
			j.report.Findings = append(j.report.Findings, found)
			continue
		}
		j.report.Findings[at], m.Message, m.explained = found, found.Message, true
	}
}

// adviseOnHolds replaces the advice that can't work on a held pod: deleting it hangs, and without its finalizer the member may start on an
// incomplete volume.
func (j *taskJudge) adviseOnHolds() {
	for i := range j.report.Members {
		m := &j.report.Members[i].Member
		if !held(*m) {
			continue
		}
		for k := range j.report.Findings {
			f := &j.report.Findings[k]
			onlyVoter := j.size() == 1 && (f.Code == QuorumLost || f.Code == QuorumUnknown)
			if caused := heldDown(*m) && (f.Subject == m.Name || onlyVoter); caused || f.steps().ChangePod(m.Pod) {
				f.Steps = new(j.whileHeld(*m))
			}
		}
	}
}

func (j *taskJudge) whileHeld(m model.Member) advice.Steps {
	const leave = "delete no pod and no claim. "
	t, found := j.holder()
	switch {
	case !found:
		return advice.Do(leave+"A task that has ended says how to release the member", j.plugin("rollout status", j.report.Key.Argument()))
	case j.lostNode(m) != "" && !offForCertain(m):
		node := m.PodState.Value.Node
		return advice.Do(leave+"Repair node "+node+". If the machine is certainly off, declare that", outOfService(node))
	case j.controllerDown(t):
		return advice.Do(leave + "Only the controller releases the member; " + j.report.route.Message(j.ControllerCure))
	case j.unwatched(t):
		return advice.Do(leave + "Only the controller releases the member, and none attends to the task: check that it runs, and install it again if it was removed")
	}
	return advice.Do(leave+"The task releases the member, also after 'rollout abort'", j.plugin("rollout status", "task/"+t.Name))
}

// stops names the running task as the cause of what it has stopped: a restore stops all members, and other tasks the one that their step is about.
func (j *taskJudge) stops() {
	t, found := j.holder()
	if !found {
		return
	}
	for i := range j.report.Findings {
		f := &j.report.Findings[i]
		switch gone := f.Code == PodMissing || f.Code == PodTerminating; {
		case f.Code == TaskInProgress && j.restoring():
			f.Severity, f.rank, f.brief = Warning, byTask, "task/"+t.Name+" is restoring the cluster"
			return
		case gone && f.Subject != "" && slices.Contains(strings.Fields(t.Step), f.Subject):
			f.Message, f.brief = f.Message+"; task/"+t.Name+" has stopped it", "task/"+t.Name+" has stopped it"
			if t.Stalled == "" && j.report.Set.Value.Trouble.Reason == "" && f.Code == PodMissing {
				f.Steps = nil // the task's finding has them
			}
		}
	}
}

func (j *taskJudge) restoring() bool {
	t, _ := j.holder()
	return t.Type == "restore" && j.report.Quorum.State != QuorumHeld
}

// adviseOnRestore replaces the advice that would work against a running restore, or ask why it has stopped the members.
func (j *taskJudge) adviseOnRestore() {
	if !j.restoring() {
		return
	}
	t, _ := j.holder()
	for i, f := range j.report.Findings {
		stopped := slices.Contains([]Code{QuorumLost, QuorumUnknown, PodMissing, MembersMissing, ReplicasDiffer}, f.Code)
		interferes := f.Code != NodeLost && f.steps().Has(advice.DiscardsData|advice.StartsCluster)
		if stopped || interferes {
			j.report.Findings[i].Steps = new(advice.Do("change nothing: the restore stops the members, and starts them again", j.plugin("rollout status", "task/"+t.Name)))
		}
	}
}
