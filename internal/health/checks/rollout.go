package checks

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These checks report a StatefulSet's rolling update that is unfinished, stuck, or about to break the next member.

// checkRollout reports an update of the template that has not reached all pods.
func (ck *Checker) checkRollout(s model.StatefulSet) {
	next, failing := ck.locateRollout(s)
	if failing >= 0 && ck.failsWithOldTemplateToo(s, *ck.State.At(failing).Member) {
		failing = -1
	}
	// Only RollingUpdate spreads a broken template to the next member automatically.
	if next >= 0 && failing >= 0 && s.UpdateStrategy == "RollingUpdate" {
		ck.reportFailingRollout(s, ck.State.At(next), ck.State.At(failing))
		return
	}
	// A task replaces pods at its own pace, so a partition or OnDelete counts as a stopped rollout only if there is no task.
	atPartition := next < 0 && s.Partition > 0 && s.UpdateStrategy == "RollingUpdate"
	switch old, hangs := ck.ListOutdatedPods(); {
	case hangs != "" && (s.PodManagement == "OrderedReady" || s.UpdateStrategy == "OnDelete"):
		// See processReplica in pkg/controller/statefulset/stateful_set_control.go of Kubernetes, and "forced
		// rollback" in its documentation.
		ck.found.Add(finding.RolloutPending, finding.Warning, "", "pods of an older template: "+strings.Join(old, ", ")+". etcd is not running in "+hangs+", and Kubernetes does not replace such a pod automatically",
			ck.advisor.Pods.GuardRestart(advice.Do("if the template is correct now, delete the pod in which etcd is not running", ck.advisor.Commands.DeletePod(hangs))))
	case failing >= 0 && ck.isUnplacedByTemplate(ck.State.At(failing)):
		unplaced := ck.SelectMembers(func(m model.Member) bool { return m.PodState.Value.RevisionHash == s.UpdateRevision })
		ck.found.Add(finding.RolloutFails, finding.Warning, "", "the new template fails in "+phrase.JoinNames(unplaced)+": no node accepts a pod of that template",
			advice.Do("do not replace any other pod").Then(ck.undoRollout(s, unplaced...)))
		ck.found.Last().Rank = finding.RankChanged
		ck.found.SetBrief("no node accepts the new template")
	case len(old) > 0 && failing >= 0 && !ck.failsOnData(ck.State.At(failing)):
		bad := ck.State.At(failing)
		ck.found.Add(finding.RolloutPending, finding.Notice, "", "pods of an older template: "+strings.Join(old, ", ")+". The new template fails in "+bad.Name+describeImage(bad.PodState.Value.Etcd), advice.Do("do not replace any other pod").Then(ck.undoRollout(s, *bad.Member)))
	case len(old) > 0 && strings.Contains(s.UpdateTrouble.Message, "pod updates may not change"):
		// Kubernetes tries to add the volume of a new claim template to a running pod, and handles no other pod until that succeeds.
		ck.found.Add(finding.RolloutPending, finding.Warning, "", "pods of an older template: "+strings.Join(old, ", ")+
			". The rollout cannot continue (event FailedUpdate), because these pods lack the PVCs of the claim templates",
			advice.Do("do not delete any pod. Move the data onto the PVCs with a snapshot", advice.Plugin("explain DataWithoutClaim")))
	case len(old) > 0 && atPartition && len(ck.Cluster.MemberTasks) == 0:
		ck.reportPartition(s, old)
	case len(old) > 0 && s.UpdateStrategy == "OnDelete" && ck.Cluster.Key.Kind == model.KindStatefulSet && len(ck.Cluster.MemberTasks) == 0:
		ck.found.Add(finding.RolloutPending, finding.Notice, "", "pods of an older template: "+strings.Join(old, ", ")+". Update strategy OnDelete does not replace these pods"+ck.describeMixedImages(), ck.advisor.Pods.GuardRestart(advice.Lead("replace the pods one at a time", ck.advisor.Tasks.Roll("roll-pods", ""))))
	case len(old) > 0 && ck.HasMember(func(m model.Member) bool { return m.PodState.Known() && !m.PodState.Value.Etcd.Ready }):
		ck.found.Add(finding.RolloutPending, finding.Notice, "", "pods of an older template: "+strings.Join(old, ", "),
			advice.Do("first follow the findings about the unready members, because an unready member can block the rollout. "+
				"Then wait for the rollout, and do not restart anything else until all pods have revision "+s.UpdateRevision))
	case len(old) > 0:
		ck.found.Add(finding.RolloutPending, finding.Notice, "", "pods of an older template: "+strings.Join(old, ", "),
			advice.Do("wait while the rollout updates these pods, and do not restart anything else until all pods have revision "+s.UpdateRevision+
				". This notice then disappears. Run doctor again in a few minutes"))
	case s.Generation > s.ObservedGeneration && s.ObservedGeneration > 0:
		ck.found.Add(finding.RolloutPending, finding.Notice, "", "the StatefulSet was changed, and the StatefulSet controller has not processed the change yet",
			advice.Do("check again in a minute. If this notice stays, check that kube-controller-manager runs"))
	}
}

// checkStrategyLeft reports an update strategy that a task could not restore (rule 14), or that the user has set for a repair.
func (ck *Checker) checkStrategyLeft(s model.StatefulSet) {
	if _, isRunning := ck.FindActiveTask(); isRunning || (!s.StrategyLeft && !s.StrategyAdvised) {
		return
	}
	old, _ := ck.ListOutdatedPods()
	if s.StrategyAdvised {
		// The repair may still need OnDelete. A rollout would erase data that is on no PVC.
		isRepaired := len(old) == 0 && s.Generation <= s.ObservedGeneration && !ck.IsAnyEtcdUnready()
		if isRepaired && !ck.HasEphemeralData() && ck.Cluster.Key.Kind == model.KindStatefulSet {
			ck.found.Add(finding.UpdateStrategyLeft, finding.Notice, "", "a repair has left updateStrategy OnDelete: Kubernetes does not roll out changes of the pod template",
				advice.Do("set the strategy back. No pod restarts", advice.SetRollingUpdate(ck.Cluster.Key, 0)))
		}
		return
	}
	next := advice.Lead("let a task restore the strategy. No pod restarts", ck.advisor.Tasks.Roll("roll-pods", ""))
	if len(old) > 0 {
		next = advice.Do("do not apply a manifest or chart that sets RollingUpdate yet. Repeat the unfinished command for " + strings.Join(old, ", ") +
			", and that task restores the strategy").Then(advice.Lead("if those pods can stay on their nodes, replace them instead", ck.advisor.Tasks.Roll("roll-pods", "")))
	}
	ck.found.Add(finding.UpdateStrategyLeft, finding.Warning, "", "a task has left updateStrategy OnDelete: Kubernetes does not roll out changes of the pod template", next)
}

// reportPartition reports an update that waits for a person, and not for a pod.
func (ck *Checker) reportPartition(s model.StatefulSet, old []string) {
	mixed := ck.describeMixedImages()
	message := fmt.Sprintf("the rollout has stopped at partition %d, and Kubernetes never updates %s%s", s.Partition, strings.Join(old, ", "), mixed)
	cure := ck.advisor.Pods.ChangeTemplate("lower the partition by one at a time, and only while all members are healthy", advice.SetPartition(ck.Cluster.Key, min(s.Partition, s.Replicas)-1))
	if s.Owner != "" {
		cure = advice.Do("find out why " + s.Owner + ", which manages the StatefulSet, does not continue the rollout")
	}
	// A partition can be a deliberate canary. etcd supports mixed minor versions only during an upgrade, so a day of that is a warning.
	if mixed == "" || ck.Now.Sub(ck.updatedSince()) < 24*time.Hour {
		ck.found.Add(finding.RolloutPending, finding.Notice, "", message, cure)
		return
	}
	ck.found.Add(finding.RolloutPending, finding.Warning, "", message, cure)
	ck.found.SetBrief(fmt.Sprintf("an upgrade has stopped at partition %d", s.Partition))
}

var minorVersion = regexp.MustCompile(`:v?(3\.\d+)\.\d`)

// describeMixedImages continues a message with the minor versions of etcd in the pods' images, if these differ.
func (ck *Checker) describeMixedImages() string {
	minors := map[string]bool{}
	for _, m := range ck.State.Members() {
		if v := minorVersion.FindStringSubmatch(m.PodState.Value.Etcd.Image); v != nil {
			minors[v[1]] = true
		}
	}
	if len(minors) < 2 {
		return ""
	}
	return ". Two minor versions of etcd, " + strings.Join(phrase.SortedKeys(minors), " and ") + ", have run together" + ck.DescribeDuration(ck.updatedSince())
}

// updatedSince returns when the first pod got the current template. It returns zero if no pod has that template.
func (ck *Checker) updatedSince() (first time.Time) {
	for _, m := range ck.State.Members() {
		if p := m.PodState.Value; p.RevisionHash == ck.Cluster.Set.Value.UpdateRevision && (first.IsZero() || p.Created.Before(first)) {
			first = p.Created
		}
	}
	return first
}

// updateFailsAfter is how long an updated pod can be unready before the rollout counts as failed.
const updateFailsAfter = 10 * time.Minute

// locateRollout returns the indexes of the member that the StatefulSet controller replaces next, and of a member that fails with the new
// template. An index is -1 if there is no such member.
func (ck *Checker) locateRollout(s model.StatefulSet) (next, failing int) {
	next, failing = -1, -1
	for i, m := range ck.State.Members() {
		pod, known := m.PodState.Get()
		ordinal, ours := model.Ordinal(ck.Cluster.Key.Name, m.Pod)
		switch {
		case !known || !ours || s.UpdateRevision == "" || pod.RevisionHash == "":
			// Without an ordinal and both revisions, the pod's place in the rollout is unknown. An empty revision must not count as outdated.
		case pod.RevisionHash != s.UpdateRevision:
			// Kubernetes does not update a pod below the partition, and it is too late to protect a pod that is terminating.
			if ordinal >= s.Partition && pod.Deleting.IsZero() {
				next = i // The members are sorted, so the highest ordinal wins.
			}
		case ck.isPodFailing(pod), ck.isUnplacedByTemplate(m):
			failing = i
		}
	}
	return next, failing
}

// reportFailingRollout reports an update whose new pods fail while others still have to be replaced. The StatefulSet controller replaces the pod
// with the highest ordinal first, and waits until it is ready. Without a readiness probe a container counts as ready whenever it runs.
func (ck *Checker) reportFailingRollout(s model.StatefulSet, after, bad tally.Member) {
	message := fmt.Sprintf("the new template fails in %s%s: the container %s", bad.Name, describeImage(bad.PodState.Value.Etcd), ck.DescribeContainer(bad.PodState.Value.Etcd))
	if bad.PodState.Value.Etcd.State == "Running" {
		message = fmt.Sprintf("the new template fails in %s%s, which has not been ready%s", bad.Name, describeImage(bad.PodState.Value.Etcd), ck.DescribeDuration(bad.PodState.Value.ReadySince))
	}
	if bad.IsUnscheduled() {
		message = "the new template fails in " + bad.Name + ": no node accepts the pod"
	}
	// If an init container removes members, an undo does not help, because the previous template may have the same script.
	cure := ck.advisor.Fixes.CorrectInitScript(ck.diagnoser.Diagnose(*bad.Member)).Or(ck.stopRollout(s, *bad.Member))
	left := 0
	for _, m := range ck.State.Members() {
		if m.Name != after.Name && m.IsReady() {
			left++
		}
	}
	switch needed := model.Quorum(ck.Cluster.Wanted.Or(0)); {
	case bad.PodState.Value.Etcd.Probed, !facts.HasRun(bad.PodState.Value.Etcd):
		// The failing pod cannot appear ready by accident, so the rollout does not advance.
		ck.found.Add(finding.RolloutFails, finding.Warning, "", message+fmt.Sprintf(". The rollout waits until that pod is ready, and then replaces %s", after.Name), cure)
	case left >= needed:
		ck.found.Add(finding.RolloutFails, finding.Warning, "", message+fmt.Sprintf(". The rollout continues with %s, because the container has no readiness probe", after.Name), cure)
	default:
		ck.found.Add(finding.RolloutFails, finding.Critical, "", fmt.Sprintf("the rollout is about to replace %s, which will break quorum: %s. "+
			"Without a readiness probe, the rollout does not wait for the failing pod", after.Name, message), cure)
	}
	ck.found.SetBrief("the rollout fails in " + bad.Name + ", and " + after.Name + " is next")
	// Any other repair of the failing pod lets the rollout continue, which must not cost the quorum.
	if bad.IsUnscheduled() || left+1 < model.Quorum(ck.Cluster.Wanted.Or(0)) {
		ck.found.Last().Rank = finding.RankChanged
	}
}

// failsWithOldTemplateToo reports whether members with the old template fail in the same way as a member with the new one, so that an undo
// would cure nothing. Without a readiness probe, the rollout must be stopped anyway.
func (ck *Checker) failsWithOldTemplateToo(s model.StatefulSet, bad model.Member) bool {
	cause := ck.diagnoser.Diagnose(bad)
	alike := ck.SelectOthers(bad, func(m model.Member) bool {
		p, d := m.PodState.Value, ck.diagnoser.Diagnose(m)
		isOld := p.RevisionHash != "" && p.RevisionHash != s.UpdateRevision
		hasSameCause := d.Name == cause.Name || (d.IsAboutPeers() && cause.IsAboutPeers())
		return isOld && !p.Etcd.Ready && hasSameCause
	})
	needed := 1
	if cause.Has(diagnosis.Symptom) { // Too few members show symptoms of a lost quorum, whatever its cause is.
		needed = model.Quorum(ck.Size())
	}
	return cause.Name != "" && bad.PodState.Value.Etcd.Probed && len(alike) >= needed
}

// failsOnData reports whether a member would fail with any template. An undo would then only bring back a template that the user has left.
func (ck *Checker) failsOnData(m tally.Member) bool {
	return ck.diagnoser.Diagnose(*m.Member).Has(diagnosis.Unusable)
}

// isUnplacedByTemplate reports whether no node accepts the first pods of a new template, for a reason that the template can have.
func (ck *Checker) isUnplacedByTemplate(m tally.Member) bool {
	s := ck.Cluster.Set.Value
	isPlaced := func(o model.Member) bool {
		return o.PodState.Value.RevisionHash == s.UpdateRevision && o.PodState.Value.Node != ""
	}
	isOwn := func(f finding.Finding) bool { return f.Subject == m.Name && f.IsUnplacedByTemplate() }
	return s.CurrentRevision != s.UpdateRevision && ck.earlier.HasFinding(isOwn) && !ck.HasMember(isPlaced)
}

// isPodFailing reports whether the containers of a pod can't start, end again and again, or stay unready.
func (ck *Checker) isPodFailing(p model.Pod) bool {
	stuck := func(c model.Container) bool {
		cannotStart := strings.Contains(c.Reason, "Image") || strings.HasSuffix(c.Reason, "Error")
		return c.State != "Running" && !c.Ready && (facts.HasExited(c) || cannotStart)
	}
	initStuck := p.Init.Name != "" && stuck(p.Init)
	// ReadySince is the last transition of the Ready condition. For an unready pod, that is when the pod became unready.
	staysUnready := p.Ready == "False" && !p.ReadySince.IsZero() && ck.Now.Sub(facts.Later(p.ReadySince, p.Created)) > updateFailsAfter
	etcdFails := stuck(p.Etcd) || ck.isBetweenCrashes(p.Etcd)
	return p.Deleting.IsZero() && (etcdFails || initStuck || staysUnready)
}

// isBetweenCrashes reports whether a container has just started again after repeated failures, and has not passed a readiness probe.
func (ck *Checker) isBetweenCrashes(c model.Container) bool {
	// Without a readiness probe, a crashing container is ready whenever it runs.
	hasRecovered := c.Ready && c.Probed
	return c.Restarts > 1 && c.Last.ExitCode != 0 && ck.Now.Sub(c.Since) < facts.StartGrace && !hasRecovered
}

func describeImage(c model.Container) string {
	if c.Image == "" {
		return ""
	}
	return " (image " + c.Image + ")"
}

// stopRollout returns the advice to stop the update before the next pod, and to undo the update.
func (ck *Checker) stopRollout(s model.StatefulSet, bad model.Member) advice.Steps {
	undo, failing := ck.undoRollout(s, bad), bad.Pod
	// The operator would revert an update strategy that the user sets.
	if ck.Cluster.Key.Kind == model.KindEtcd || s.Owner != "" {
		return undo.Do("Do not restart any other member").That(advice.Prohibits)
	}
	// A partition is not enough. After the undo, the update would replace the healthy pods above the partition.
	stop := advice.SetOnDelete(ck.Cluster.Key)
	if ck.HasOldTemplateSameImage(bad) || ck.HasEphemeralData() {
		return advice.Do("do not delete any other pod. Stop the rollout", stop).Then(undo)
	}
	return advice.Do("do not delete any other pod. Stop the rollout, undo the change, and recreate pod "+failing,
		append([]advice.Command{stop}, ck.listUndoCommands(bad)...)...)
}

// undoRollout returns the advice to go back to the previous template.
func (ck *Checker) undoRollout(s model.StatefulSet, bad ...model.Member) advice.Steps {
	switch {
	case ck.HasOldTemplateSameImage(bad[0]):
		return advice.Do("make the image available, because the previous template has the same image")
	case ck.Cluster.Key.Kind == model.KindEtcd:
		return advice.Do("undo the change in the Etcd resource").That(advice.ChangesTemplate)
	case s.Owner != "":
		return advice.Do(fmt.Sprintf("undo the change in %s, which manages the StatefulSet", s.Owner)).That(advice.ChangesTemplate)
	case ck.HasEphemeralData():
		return advice.Do("save a snapshot before you undo the rollout, because the data is on an emptyDir", ck.advisor.Connection.SaveAnySnapshot())
	}
	return advice.Do("undo the rollout", ck.listUndoCommands(bad...)...)
}

// listUndoCommands returns the commands that go back to the previous template. They also delete the failing pods, which Kubernetes does not
// always replace.
func (ck *Checker) listUndoCommands(failing ...model.Member) []advice.Command {
	return []advice.Command{ck.advisor.Commands.UndoSet(), ck.advisor.Commands.DeletePodsOf(failing...).With(remedy.IgnoreNotFound)}
}
