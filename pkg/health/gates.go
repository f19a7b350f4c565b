package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 19: advice is a step. Commands that start a task are worded here, with what must come first, or give way to steps by hand where the
// facts show that the task would be refused. space.go does so for defrag.

// versionOf is that of a member's etcd, by its answer or its image. Empty: unknown.
func versionOf(m model.Member) string {
	if tag := compiled(`etcd[\w-]*:v?(3\.\d+\.\d+)`).FindStringSubmatch(m.PodState.Value.Etcd.Image); tag != nil {
		return m.Version.Or(tag[1])
	}
	return m.Version.Value
}

// runsHook reports whether stopping a member's pod runs a hook that removes the member.
func runsHook(m model.Member) bool {
	p := m.PodState.Value
	return p.Etcd.LeavesOnStop && p.Node != "" && !podEnded(p) && p.Deleting.IsZero()
}

func offClaim(m model.Member) bool {
	return m.Unclaimed || fleeting(m.PodState.Value) || m.PodState.Value.LogOffClaim
}

func (fs *facts) anyMember(is func(model.Member) bool) bool {
	return slices.ContainsFunc(fs.report.Cluster.Members, is)
}

// hasWorkload reports whether the members are of a kind that tasks can stop.
func (fs *facts) hasWorkload() bool { return fs.report.Unmanaged == "" && len(fs.report.External) == 0 }

func butFirst(first []string) string {
	return advice.Prefixed(", but first ", strings.Join(first, ", and "))
}

// task is a command after what must come first, to follow a sentence.
func (fs *facts) task(first []string, verb, flags string) advice.Steps {
	return advice.Do(butFirst(first), fs.onCluster(verb, flags))
}

// afterTasks is what every task needs: there is one at a time.
func (fs *facts) afterTasks() (first []string) {
	for _, t := range fs.report.MemberTasks {
		first = append(first, letTaskEnd(t))
	}
	return first
}

// afterActiveTasks is afterTasks for replace and restore. A task that only waits makes way for these repairs.
func (fs *facts) afterActiveTasks() (first []string) {
	for _, t := range fs.report.MemberTasks {
		if !safety.MayGiveWay(t) {
			first = append(first, letTaskEnd(t))
		}
	}
	return first
}

// scaleToZero says how to stop all members.
func (fs *facts) scaleToZero() string {
	return "set replicas to 0 in " + cmp.Or(fs.report.Set.Value.Owner, fs.report.Key.Argument())
}

func letTaskEnd(t model.MemberTask) string { return "let task " + t.Name + " end, or abort it" }

// beforeReplace returns what must be done before a member can be replaced.
func (fs *facts) beforeReplace() []string {
	return append(fs.afterActiveTasks(), fs.beforeEviction()...)
}

// beforeEviction is what every task needs that evicts a member.
func (fs *facts) beforeEviction() (first []string) {
	if fs.report.NoSet {
		first = append(first, "bring the StatefulSet back")
	}
	blocked := func(m model.Member) bool { b := m.Budgets.Value; return len(b) > 1 || (len(b) == 1 && b[0].Never) }
	if fs.size() > 2 && fs.anyMember(blocked) {
		first = append(first, "leave one PodDisruptionBudget, which allows an eviction")
	}
	return first
}

// roll continues advice with a task that restarts each member.
func (fs *facts) roll(verb, flags string) advice.Steps {
	if !fs.hasWorkload() {
		return advice.Do(", with what runs the members")
	}
	first := append(fs.afterTasks(), fs.beforeEviction()...)
	switch fs.size() {
	case 1:
		flags = strings.TrimSpace(flags + " --allow-downtime")
	case 2:
		first = append(first, "add a third member")
	}
	if fs.anyMember(offClaim) {
		return advice.Do("; no task does that while etcd's database or WAL is on no claim, where a new pod may not find it: save a snapshot first")
	}
	if fs.anyMember(runsHook) {
		first = append(first, "take out the preStop hook that removes members, as 'plan "+verb+"' describes")
	}
	return fs.task(first, verb, flags)
}

// restore continues advice with that task, or its plan.
func (fs *facts) restore(verb, flags string) advice.Steps {
	if !fs.hasWorkload() || fs.anyMember(offClaim) {
		return advice.Do(": keep a copy of each member's data, and start a new cluster from a snapshot (etcdutl snapshot restore)").That(advice.StartsCluster)
	}
	first := fs.afterActiveTasks()
	if fs.report.NoSet {
		first = append(first, "create the StatefulSet again, with replicas: 0")
	}
	if strings.Contains(flags, "--from") && fs.servesWithout(model.Member{}) {
		first = append(first, fs.scaleToZero())
		flags += " --allow-data-loss"
	}
	return fs.task(first, verb, flags)
}

// restoreOnly continues advice for a single member whose data is unusable.
func (fs *facts) restoreOnly(m model.Member, verb string) advice.Steps {
	switch r := m.Restoration; {
	case fs.report.Key.Kind != model.KindEtcd:
		return advice.Lead("keep its claim, and restore a snapshot", fs.restore(verb, "--from file="+fs.report.Key.Name+".db"))
	case r != nil && r.Status == string(v1alpha1.OutcomeFailed):
		return advice.Lead("keep the volume and the bucket. Restoring the backup has failed"+because("", oneLine(r.Message))+", so find out how much of it is sound", fs.task(nil, "backup verify", ""))
	}
	return advice.Lead("restore the backup", fs.restore(verb, "--from backup"))
}

// hasKeeper reports whether something in the pod adds a member again that has no data.
func (fs *facts) hasKeeper(m model.Member) bool {
	return fs.report.Key.Kind == model.KindEtcd || (m.PodState.Value.Etcd.Name != "" && !m.PodState.Value.NoAgent)
}

// replaceRefused says why no task would replace a broken member, apart from its hook. Empty: no reason is known.
func (fs *facts) replaceRefused(m model.Member) string {
	switch last := fs.report.LastReplace; {
	case !fs.hasWorkload() || fs.report.NoSet:
		return "it has no StatefulSet"
	case m.Unclaimed || fleeting(m.PodState.Value):
		return "its database or its WAL is on no claim"
	case m.PodState.Value.LogOffClaim && !fs.hasKeeper(m):
		return "its WAL (--wal-dir) is on no claim"
	case last != nil && last.Reason == v1alpha1.TaskReasonJoinNotPrepared && advice.FailedAt(last, m.Name):
		return "task " + last.Name + " could not prepare its volumes, and another one won't until that is resolved ('rollout status task/" + last.Name + "' says why)"
	}
	minors := map[string]bool{}
	for _, o := range fs.others(m, fs.answers) {
		v := versionOf(o)
		if safety.KnownBad(v) != "" && !safety.HarmsOnlyUpgrades(v) {
			return "etcd " + v + " has a defect with learners, so upgrade it afterwards"
		}
		if minor := compiled(`^\d+\.\d+`).FindString(v); minor != "" {
			minors[minor] = true
		}
	}
	if len(minors) > 1 {
		return "the others run different minor versions"
	}
	return ""
}

// replace continues advice with how broken members get the data of the others. It may end with steps.
func (adv *advisor) replace(members ...model.Member) advice.Steps {
	m := members[0]
	why := adv.replaceRefused(m)
	if why == "" && runsHook(m) {
		why = "its preStop hook removes members"
	}
	if why != "" {
		return advice.Lead(". No task can: "+why+". Delete no other pod", adv.rejoinPod(m).That(advice.DiscardsData))
	}
	first, flags := adv.beforeReplace(), ""
	if adv.lostNode(m) != "" && !m.NoNode && !m.Node.Value.OutOfService {
		first, flags = append(first, "make sure that the machine is off"), " --fenced"
	}
	return adv.thenReplace(adv.task(first, "replace", advice.Quote(m.Name)+flags), members[1:])
}

// thenReplace adds commands to the last step.
func (adv *advisor) thenReplace(steps advice.Steps, members []model.Member) advice.Steps {
	last := &steps[len(steps)-1]
	for _, m := range members {
		last.Commands = append(last.Commands, adv.onCluster("replace", advice.Quote(m.Name)))
	}
	return steps.That(advice.DiscardsData)
}

// rejoinPod are the steps by hand for a member in a pod. It is told to join before it loses its data, or it could begin a cluster of its own.
func (adv *advisor) rejoinPod(m model.Member) (steps advice.Steps) {
	if save := adv.saveAny(); !save.IsZero() {
		steps = append(steps, manual.Do("Save the data:", save))
	}
	const flags = "--initial-cluster-state=existing, and all members in --initial-cluster"
	entry := "Through a member that serves, remove it from the member list (etcdctl member remove " + m.ID.Or("ID") + ")"
	if !m.PodState.Value.Etcd.Bitnami { // that script adds it
		entry += ", and add it with the same peer URL (etcdctl member add)"
	}
	if fleeting(m.PodState.Value) {
		return append(steps, manual.Do(entry+"."), manual.Do("Start only this one, without data, with "+flags+". A changed template must replace no other pod."))
	}
	if !adv.hasWorkload() || adv.report.NoSet {
		return append(steps, manual.Do("Stop it so that nothing restarts it, and move its data aside."), manual.Do(entry+"."), manual.Do("Start it with "+flags+"."))
	}
	if adv.report.Key.Kind != model.KindEtcd { // druid's sidecar does this itself
		if patch := adv.onDelete(); !patch.IsZero() {
			steps = append(steps, manual.Do("Keep a changed template from restarting the others"+advice.Prefixed(", and pause what manages it, ", adv.report.Set.Value.Owner)+":", patch))
		}
		steps = append(steps, manual.Do("Give etcd "+flags+". Leave its directories as they are:", adv.kubectl("edit statefulset", adv.report.Key.Name)), manual.Do(entry+"."))
	}
	var commands []advice.Command
	last := "Have it start without data:"
	if m.Unclaimed {
		last = "Move aside what it has on a claim or on its node, and have it start without data:"
	}
	for _, c := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
		if c.Volume != "" && c.Phase != "Lost" {
			commands = append(commands, retain(c.Volume))
		}
		if c.Name != "" {
			commands = append(commands, adv.kubectl("delete pvc", c.Name, "--wait=false"))
		}
	}
	commands = append(commands, adv.deletePods(m))
	if adv.lostNode(m) != "" && !m.NoNode {
		steps = append(steps, manual.Do("Only if its machine is certainly off:", outOfService(m.PodState.Value.Node)))
	}
	return append(steps, manual.Do(last, commands...))
}
