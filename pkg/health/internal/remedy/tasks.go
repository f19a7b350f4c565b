package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file advises tasks. If a task would fail a precondition (see task_check.go), the advice names the prerequisites that the user must meet
// first, or gives manual steps instead of the task.

func describePrerequisites(first []string) string {
	return advice.Prefixed(", but first ", strings.Join(first, ", and "))
}

// startTask continues a sentence with the prerequisites, and with the command that starts a task.
func (adv *Advisor) startTask(first []string, verb, flags string) advice.Steps {
	return advice.Do(describePrerequisites(first), adv.PluginOnCluster(verb, flags))
}

// listTaskPrerequisites returns what every task needs. Other tasks must end first, because only one task runs at a time.
func (adv *Advisor) listTaskPrerequisites() (first []string) {
	for _, t := range adv.Cluster.MemberTasks {
		first = append(first, letTaskEnd(t))
	}
	return first
}

// listRepairPrerequisites is like listTaskPrerequisites, for replace and restore. A task that only waits makes way for these repairs.
func (adv *Advisor) listRepairPrerequisites() (first []string) {
	for _, t := range adv.Cluster.MemberTasks {
		if !safety.MayGiveWay(t) {
			first = append(first, letTaskEnd(t))
		}
	}
	return first
}

// describeScaleToZero says how to stop all members. Stopping a member deletes its volume if the PVC is terminating, or if the
// StatefulSet's persistentVolumeClaimRetentionPolicy says so.
func (adv *Advisor) describeScaleToZero() string {
	scale := "set replicas to 0 in " + cmp.Or(adv.Cluster.Set.Value.Owner, adv.Cluster.Key.Argument())
	if adv.Cluster.Key.Kind == model.KindStatefulSet { // etcd-druid does not set that policy.
		scale = "check that the StatefulSet's whenScaled policy is not Delete, and " + scale
	}
	if adv.Cluster.Set.Value.Template.ErasesData {
		scale = "turn off the start script as finding StartErasesData says, " + scale
	}
	if volumes, _ := adv.ListEndangeredVolumes(); len(volumes) > 0 {
		return "keep the volumes as finding ClaimTerminating says, and only then " + scale
	}
	return scale
}

func letTaskEnd(t model.MemberTask) string {
	return "wait for task " + t.Name + " to end or abort that task"
}

// listReplacePrerequisites returns what must be done before a member can be replaced.
func (adv *Advisor) listReplacePrerequisites(m model.Member) []string {
	return append(adv.listRepairPrerequisites(), listEvictionPrerequisites(adv.checkReplacement(m))...)
}

// listEvictionPrerequisites returns what must be done before a task can evict a member.
func listEvictionPrerequisites(failed failedPreconditions) (first []string) {
	if failed.has(v1alpha1.TaskReasonNoStatefulSet) {
		first = append(first, "bring the StatefulSet back")
	}
	if failed.has(v1alpha1.TaskReasonTwoDisruptionBudgets, v1alpha1.TaskReasonDisruptionBudgetTooTight) {
		first = append(first, "make sure that only one PodDisruptionBudget selects the pods and that this PDB allows an eviction")
	}
	return first
}

// Roll continues a sentence with a task that restarts each member.
func (adv *Advisor) Roll(verb, flags string) advice.Steps {
	if !adv.HasWorkload() {
		return advice.Do(", using the tool that manages the members")
	}
	failed := adv.checkRestart()
	first := append(adv.listTaskPrerequisites(), listEvictionPrerequisites(failed)...)
	switch {
	case failed.has(v1alpha1.TaskReasonSingleMember):
		flags = strings.TrimSpace(flags + " --allow-downtime")
	case failed.has(v1alpha1.TaskReasonTwoMembers):
		first = append(first, "add a third member")
	}
	if failed.has(v1alpha1.TaskReasonNoClaims) {
		return advice.Do(". A task cannot do that, because etcd's database or WAL is not on a PVC, and a replacement pod may not find the data. Save a snapshot first")
	}
	if failed.has(v1alpha1.TaskReasonPreStopHook) {
		first = append(first, "remove the preStop hook that removes members, as 'plan "+verb+"' describes")
	}
	return adv.startTask(first, verb, flags)
}

// Restore continues a sentence with a restore, or with the plan of a restore. Archives that may be a better source are named too.
func (adv *Advisor) Restore(verb, flags string) advice.Steps {
	archives, sentence := adv.findArchives()
	if len(archives) == 0 {
		return adv.restoreFrom(verb, flags)
	}
	if (flags == "" && !adv.isLeftBehind(archives[0]) && !adv.CanServe()) || flags == "--from "+adv.SomeSnapshot() {
		flags = fromArchive + archives[0].Name
	}
	return advice.Lead(". "+sentence, adv.restoreFrom(verb, flags))
}

func (adv *Advisor) restoreFrom(verb, flags string) advice.Steps {
	if !adv.HasWorkload() || adv.HasMember(facts.HasDataOffClaim) {
		return advice.Do(". Keep a copy of each member's data, and start a new cluster from a snapshot (etcdutl snapshot restore)").That(advice.StartsCluster)
	}
	first := adv.listRepairPrerequisites()
	if adv.Cluster.NoSet {
		first = append(first, "create the StatefulSet again, with replicas: 0")
	}
	// A restore does not overwrite a serving cluster. The user must stop the members, and accept the loss of the writes that the source
	// lacks.
	if strings.Contains(flags, "--from") && adv.CanServe() {
		first = append(first, adv.describeScaleToZero())
		// A restore compares an archive with the members, and may find no loss.
		if !strings.HasPrefix(flags, fromArchive) && adv.HasMember(facts.MayHaveWrites) {
			flags += " --allow-data-loss"
		}
	}
	return adv.startTask(first, verb, flags)
}

// explainReplaceRefusal says why a task would refuse to replace a broken member. It ignores the preStop hook, and returns an empty string
// if no reason is known.
func (adv *Advisor) explainReplaceRefusal(m model.Member) string {
	switch last, failed := adv.Cluster.LastReplace, adv.checkReplacement(m); {
	case !adv.HasWorkload() || failed.has(v1alpha1.TaskReasonNoStatefulSet):
		return "the member has no StatefulSet"
	// The table has no rows for the next three cases, which a task discovers while it prepares the new volumes.
	case m.Unclaimed || facts.IsEphemeral(m.PodState.Value):
		return "the member's database or WAL is not on a PVC"
	case m.PodState.Value.LogOffClaim && !adv.CanRejoinAutomatically(m):
		return "the member's WAL (--wal-dir) is not on a PVC"
	case last != nil && last.Reason == v1alpha1.TaskReasonJoinNotPrepared && advice.FailedAt(last, m.Name):
		return "task " + last.Name + " could not prepare the member's volumes, and another task would fail until the cause is resolved ('rollout status task/" + last.Name + "' says why)"
	case failed.has(v1alpha1.TaskReasonKnownBadVersion):
		return "etcd " + adv.listVersionsOfOthers(m) + " has a defect with learners. Upgrade etcd afterwards"
	case failed.has(v1alpha1.TaskReasonVersionsMixed):
		return "the other members run different minor versions"
	}
	return ""
}

// listVersionsOfOthers names the known versions of the other members that respond.
func (adv *Advisor) listVersionsOfOthers(m model.Member) string {
	var versions []string
	for _, other := range adv.SelectOthers(m, adv.CanRespond) {
		if v := facts.VersionOf(other); v != "" && !slices.Contains(versions, v) {
			versions = append(versions, v)
		}
	}
	return strings.Join(versions, " or ")
}

// Replace continues a sentence with how broken members get the data of the others. The result may end with numbered steps.
func (adv *Advisor) Replace(members ...model.Member) advice.Steps {
	m := members[0]
	why, failed := adv.explainReplaceRefusal(m), adv.checkReplacement(m)
	if why == "" && failed.has(v1alpha1.TaskReasonPreStopHook) {
		why = "the pod's preStop hook removes members"
	}
	if why != "" {
		return advice.Lead(". The replace command cannot be used, because "+why+". Do not delete any other pod. Follow these steps instead", adv.rejoinPodByHand(m).That(advice.DiscardsData))
	}
	first, flags := adv.listReplacePrerequisites(m), ""
	// The member may still run on its unreachable node. With --fenced, the user confirms that it does not.
	if failed.has(v1alpha1.TaskReasonNotFenced) {
		first, flags = append(first, "make sure that the machine is off"), " --fenced"
	}
	return adv.appendReplacements(adv.startTask(first, "replace", advice.Quote(m.Name)+flags), members[1:])
}

// isUnmeasurable reports whether a volume's free space is unknown, and no second pod can mount the volume to measure it.
func isUnmeasurable(m model.Member) bool {
	return m.Claim.Value.SingleMount && !m.Volume.Value.AvailableKnown
}

// explainDefragRefusal says why the command defrag would refuse this cluster. It returns an empty string if no reason is known.
func (adv *Advisor) explainDefragRefusal(failed failedPreconditions) string {
	d := adv.Distribution()
	// A log or a single response in a file does not show which members currently respond.
	observed := adv.IsOnHosts() && (!adv.Offline || adv.Cluster.Unmanaged != model.ByEndpoints)
	switch {
	case !adv.IsOnHosts() && !adv.HasWorkload() && adv.Cluster.Unmanaged != model.OwnPods:
		return "the members have no StatefulSet"
	case failed.has(v1alpha1.TaskReasonTwoMembers):
		return "two members have no quorum while one defragments"
	case failed.has(v1alpha1.TaskReasonKnownBadVersion):
		return "this version of etcd can corrupt a member that is killed meanwhile (save a snapshot first, and upgrade afterwards)"
	// On some distributions, the plugin usually cannot reach all members. A member that has served a query shows that the user has found a
	// way.
	case d != nil && d.CA == "" && !adv.IsAnyServing:
		return d.Name + " does not expose the certificates"
	case d == distribution.K0s && !adv.IsAnyServing:
		return "each member listens only on its own machine"
	case observed && len(adv.SelectMembers(adv.CanRespond)) < max(adv.Size(), len(adv.MemberList())):
		return "not every member responds as a voter"
	}
	return ""
}

// Defragment continues a sentence with the command that frees space, or with manual steps if the command would be refused. It also takes
// the steps that follow, because these may have to be numbered.
func (adv *Advisor) Defragment(flags string, after advice.Steps) advice.Steps {
	failed := adv.checkDefragmentation()
	compacts, refused := flags != "--disarm", adv.explainDefragRefusal(failed)
	if failed.has(v1alpha1.TaskReasonSingleMember) {
		flags += " --allow-downtime"
	}
	var steps advice.Steps
	switch {
	case adv.IsOnHosts() && refused != "":
		steps = adv.defragByHand(compacts)
	case adv.IsOnHosts():
		room, dir := adv.estimateDefragSpace(), "DATA_DIR"
		if d := adv.Distribution(); d != nil {
			dir = d.DataDir
		}
		for _, m := range adv.Cluster.Members {
			dir = cmp.Or(m.PodState.Value.Host.DataDir, dir)
		}
		then := "Then"
		// Older versions of etcd do not report their quota, so the user must supply the value.
		if adv.HasMember(func(m model.Member) bool { return m.Live.Value.Serves && !m.DBSizeQuota.Known() }) {
			then, flags = "Then, with etcd's --quota-backend-bytes as QUOTA (by default 2Gi)", flags+" --quota QUOTA"
		}
		where, command := adv.BuildMemberCommand("defrag", flags+" --free-space "+room)
		steps = advice.Steps{
			manual.Do("Check that each member's disk has "+room+" free, because etcd does not report free space:", advice.Program("df -h", dir)),
			manual.Do(then+where+":", command),
		}
	case refused == "" && adv.Cluster.Unmanaged == model.OwnPods:
		room := adv.estimateDefragSpace()
		return advice.Lead(", but first check that each member's disk has "+room+" free", adv.RunOnMembers("defrag", flags+" --local --free-space "+room)).Then(after)
	case refused == "" && adv.HasMember(isUnmeasurable):
		room := adv.estimateDefragSpace()
		first := append(adv.listTaskPrerequisites(), "check that each volume has "+room+" free (a second pod cannot mount the volume to measure the free space)")
		return advice.Lead(describePrerequisites(first), adv.RunOnMembers("defrag", flags+" --local --free-space "+room)).Then(after)
	case refused == "":
		return advice.Lead(describePrerequisites(adv.listTaskPrerequisites()), adv.RunOnMembers("defrag", flags)).Then(after)
	// The remaining cases are pods for which the command would be refused, so the user runs etcdctl.
	case compacts:
		steps = advice.Steps{
			manual.Do("On one member, with the revision from 'etcdctl endpoint status -w fields'. "+manual.CompactedAlready, advice.Etcdctl("compact REVISION")),
			manual.Do("On one member at a time, if the disk has enough free space for a copy of the database:", advice.Etcdctl("defrag --command-timeout 10m")),
			manual.Do("Then:", advice.Etcdctl("alarm disarm")),
		}
	default:
		return advice.Do("", advice.Etcdctl("alarm disarm")).Then(after)
	}
	if after != nil {
		steps = append(steps, numberSteps(after)...)
	}
	return advice.Lead(advice.Prefixed(" by hand, since ", refused), steps)
}
