package health

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// rollout reports an update of the template that has not reached all pods.
func (j *workloadJudge) rollout(s model.StatefulSet) {
	next, failing := j.rolledTo(s)
	if next >= 0 && failing >= 0 && s.UpdateStrategy == "RollingUpdate" {
		j.failingRollout(s, j.report.Members[next], j.report.Members[failing])
		return
	}
	r := &j.report
	atPartition := next < 0 && s.Partition > 0 && s.UpdateStrategy == "RollingUpdate"
	switch old, hangs := j.outdated(); {
	case hangs != "" && (s.PodManagement == "OrderedReady" || s.UpdateStrategy == "OnDelete"):
		// See processReplica in pkg/controller/statefulset/stateful_set_control.go of Kubernetes, and "forced
		// rollback" in its documentation.
		j.find(RolloutPending, Warning, "", "pods of an older template: "+strings.Join(old, ", ")+"; etcd is not running in "+hangs+", and Kubernetes does not replace such a pod by itself",
			j.advisor.restart(advice.Do("if the template is correct now, delete that pod, which runs no etcd", j.changePod("delete pod", hangs))))
	case len(old) > 0 && failing >= 0:
		bad := r.Members[failing]
		j.find(RolloutPending, Notice, "", "pods of an older template: "+strings.Join(old, ", ")+"; the new template fails in "+bad.Name+image(bad.PodState.Value.Etcd), advice.Do("replace no other pod").Then(j.undoRollout(s, bad.Member)))
	case len(old) > 0 && atPartition && len(r.MemberTasks) == 0:
		j.partitioned(s, old)
	case len(old) > 0 && s.UpdateStrategy == "OnDelete" && r.Key.Kind == model.KindStatefulSet && len(r.MemberTasks) == 0:
		j.find(RolloutPending, Notice, "", "pods of an older template: "+strings.Join(old, ", ")+"; update strategy OnDelete does not replace them"+j.mixedImages(), j.advisor.restart(advice.Lead("replace them one at a time", j.roll("roll-pods", ""))))
	case len(old) > 0:
		j.find(RolloutPending, Notice, "", "pods of an older template: "+strings.Join(old, ", "), advice.Do("restart nothing else until all have revision "+s.UpdateRevision))
	case s.Generation > s.ObservedGeneration && s.ObservedGeneration > 0:
		j.find(RolloutPending, Notice, "", "the StatefulSet was changed, and its controller has not processed that yet", nil)
	}
}

// partitioned reports an update that waits for a person, and not for a pod.
func (j *workloadJudge) partitioned(s model.StatefulSet, old []string) {
	mixed := j.mixedImages()
	message := fmt.Sprintf("the rollout has stopped at partition %d, and Kubernetes never updates %s%s", s.Partition, strings.Join(old, ", "), mixed)
	cure := j.advisor.changeTemplate("lower the partition by one, each time when all members are healthy", j.setPartition(min(s.Partition, s.Replicas)-1))
	if s.Owner != "" {
		cure = advice.Do("find out why " + s.Owner + ", which manages the StatefulSet, does not go on")
	}
	if mixed == "" || j.Now.Sub(j.updatedSince()) < 24*time.Hour {
		j.find(RolloutPending, Notice, "", message, cure)
		return
	}
	j.find(RolloutPending, Warning, "", message, cure)
	j.brief(fmt.Sprintf("an upgrade has stopped at partition %d", s.Partition))
}

var minorVersion = regexp.MustCompile(`:v?(3\.\d+)\.\d`)

// mixedImages continues a message with the minor versions of etcd in the pods' images, if these differ.
func (j *workloadJudge) mixedImages() string {
	minors := map[string]bool{}
	for _, m := range j.report.Members {
		if v := minorVersion.FindStringSubmatch(m.PodState.Value.Etcd.Image); v != nil {
			minors[v[1]] = true
		}
	}
	if len(minors) < 2 {
		return ""
	}
	return "; two minor versions of etcd, " + strings.Join(sortedKeys(minors), " and ") + ", have run together" + j.lasted(j.updatedSince())
}

// updatedSince is when the first pod got the present template. Zero: none has.
func (j *workloadJudge) updatedSince() (first time.Time) {
	for _, m := range j.report.Members {
		if p := m.PodState.Value; p.RevisionHash == j.report.Set.Value.UpdateRevision && (first.IsZero() || p.Created.Before(first)) {
			first = p.Created
		}
	}
	return first
}

// updateFails is how long an updated pod can be unready before the rollout counts as failed.
const updateFails = 10 * time.Minute

// rolledTo returns the member that the StatefulSet controller replaces next, and one that fails with the new template. -1: there is none.
func (j *workloadJudge) rolledTo(s model.StatefulSet) (next, failing int) {
	next, failing = -1, -1
	for i, m := range j.report.Members {
		pod, known := m.PodState.Get()
		ordinal, ours := model.Ordinal(j.report.Key.Name, m.Pod)
		switch {
		case !known || !ours || s.UpdateRevision == "" || pod.RevisionHash == "":
		case pod.RevisionHash != s.UpdateRevision:
			if ordinal >= s.Partition && pod.Deleting.IsZero() {
				next = i // members are sorted
			}
		case j.fails(pod):
			failing = i
		}
	}
	return next, failing
}

// failingRollout reports an update whose new pods fail while others still have to be replaced. The StatefulSet controller replaces the pod
// with the highest ordinal first, and waits until it is ready. Without a readiness probe a container counts as ready whenever it runs.
func (j *workloadJudge) failingRollout(s model.StatefulSet, after, bad MemberReport) {
	message := fmt.Sprintf("the new template fails in %s%s: it %s", bad.Name, image(bad.PodState.Value.Etcd), j.containerState(bad.PodState.Value.Etcd))
	if bad.PodState.Value.Etcd.State == "Running" {
		message = fmt.Sprintf("the new template fails in %s%s, which has not been ready%s", bad.Name, image(bad.PodState.Value.Etcd), j.lasted(bad.PodState.Value.ReadySince))
	}
	cure := j.stopRollout(s, after.Pod, bad.Member)
	left := 0
	for _, m := range j.report.Members {
		if m.Name != after.Name && m.ready() {
			left++
		}
	}
	switch needed := model.Quorum(j.report.Wanted.Or(0)); {
	case bad.PodState.Value.Etcd.Probed, !ran(bad.PodState.Value.Etcd):
		j.find(RolloutFails, Warning, "", message+fmt.Sprintf("; the rollout waits until it is ready, then replaces %s", after.Name), cure)
	case left >= needed:
		j.find(RolloutFails, Warning, "", message+fmt.Sprintf("; the rollout goes on to %s, since the container has no readiness probe", after.Name), cure)
	default:
		j.find(RolloutFails, Critical, "", fmt.Sprintf("the rollout is about to replace %s, and quorum is then lost: %s; without a readiness probe the rollout does not wait for it", after.Name, message), cure)
	}
	j.brief("the rollout fails in " + bad.Name + ", and " + after.Name + " is next")
}

// fails reports whether the containers of a pod can't start, end again and again, or stay unready.
func (j *workloadJudge) fails(p model.Pod) bool {
	stuck := func(c model.Container) bool {
		cannotStart := strings.Contains(c.Reason, "Image") || strings.HasSuffix(c.Reason, "Error")
		return c.State != "Running" && !c.Ready && (hasExited(c) || cannotStart)
	}
	initStuck := p.Init.Name != "" && stuck(p.Init)
	staysUnready := p.Ready == "False" && !p.ReadySince.IsZero() && j.Now.Sub(later(p.ReadySince, p.Created)) > updateFails
	return p.Deleting.IsZero() && (stuck(p.Etcd) || initStuck || staysUnready)
}

func image(c model.Container) string {
	if c.Image == "" {
		return ""
	}
	return " (image " + c.Image + ")"
}

// stopRollout says how to keep the update from the next pod, and how to undo it.
func (j *workloadJudge) stopRollout(s model.StatefulSet, next string, bad model.Member) advice.Steps {
	undo, failing := j.undoRollout(s, bad), bad.Pod
	if j.report.Key.Kind == model.KindEtcd || s.Owner != "" {
		return undo.Do(", and restart no other member")
	}
	ordinal, _ := model.Ordinal(j.report.Key.Name, next)
	if j.hasOldTemplateSameImage(bad) {
		return advice.Do("do not delete any other pod. Stop the rollout by a partition, and lower it later", j.setPartition(ordinal+1)).Then(undo)
	}
	return advice.Do("delete no other pod. Stop the rollout by a partition (lower it later), undo it, and recreate pod "+failing,
		slices.Insert(j.undoCommands(failing), 0, j.setPartition(ordinal+1))...)
}

// undoRollout says how to go back to the template before.
func (j *workloadJudge) undoRollout(s model.StatefulSet, bad model.Member) advice.Steps {
	switch {
	case j.hasOldTemplateSameImage(bad):
		return advice.Do("make the image available, because the previous template has the same image")
	case j.report.Key.Kind == model.KindEtcd:
		return advice.Do("undo the change in the Etcd")
	case s.Owner != "":
		return advice.Do(fmt.Sprintf("undo the change in %s, which manages the StatefulSet", s.Owner))
	}
	return advice.Do("undo it", j.undoCommands(bad.Pod)...)
}

// hasOldTemplateSameImage reports whether the member's pod cannot pull an image that the pods of the previous template also use. Undoing the rollout
// then creates a pod that needs this image again.
func (fs *facts) hasOldTemplateSameImage(m model.Member) bool {
	p := m.PodState.Value
	return slices.ContainsFunc([]model.Container{p.Init, p.Etcd, p.Other}, func(c model.Container) bool {
		return strings.Contains(c.Reason, "Image") && fs.anyMember(func(o model.Member) bool {
			old := o.PodState.Value
			return old.RevisionHash != p.RevisionHash && slices.Contains(strings.Fields(old.Images), c.Image)
		})
	})
}

// undoCommands go back to the template before. Kubernetes does not always replace a pod that fails.
func (j *workloadJudge) undoCommands(failing string) []advice.Command {
	return []advice.Command{j.undoSet(), j.changePod("delete pod", failing).With(mayBeReplaced)}
}

// createsInOrder reports a StatefulSet that creates no pod because it waits for another one, which needs the missing pods for a quorum.
func (j *workloadJudge) createsInOrder(s model.StatefulSet) {
	if s.PodManagement != "OrderedReady" {
		return
	}
	var missing []string
	waitsFor, alive := "", 0
	var blocker model.Pod
	for _, m := range j.report.Members {
		pod, known := m.PodState.Get()
		switch {
		case m.surplus:
		case !known && !m.NoPod && m.Health != MemberMissing:
			return // its pod was not read
		case !known, pod.Phase == "Succeeded", pod.Phase == "Failed":
			missing = append(missing, m.Name)
		case pod.Ready != "True" && waitsFor == "" && len(missing) == 0:
			waitsFor, blocker = m.Name, pod
			alive++
		default:
			alive++
		}
	}
	waitsForProbe := waitsFor != "" && blocker.Etcd.State == "Running" && blocker.Etcd.Probed
	quorumLacksPods := len(missing) > 0 && j.report.PodsRead && alive < model.Quorum(j.report.Wanted.Or(0))
	if !waitsForProbe || !quorumLacksPods {
		return
	}
	cure := advice.Do("let it create all pods at once; pods and claims stay", j.kubectl("get statefulset", j.report.Key.Name).With("-o yaml").
		Pipe(advice.Program("sed", "s/: OrderedReady/: Parallel/")).Pipe(advice.Kubectl("replace --force --cascade=orphan -f -")))
	if s.Owner != "" {
		cure = advice.Do(s.Owner + " manages the StatefulSet, and must not change this back").Then(cure)
	}
	if j.recovery.diagnoser.isQuorumDataLost() {
		cure = advice.Lead("do not create the missing pods, because they have no data and can form an empty cluster. Restore the cluster instead", j.restore("plan restore", ""))
	}
	j.find(StatefulSetWaits, Critical, "", fmt.Sprintf("the StatefulSet waits until %s is ready before it creates %s (podManagementPolicy OrderedReady), and %s needs them for a quorum: this does not end by itself",
		waitsFor, strings.Join(missing, " and "), waitsFor), j.recovery.orRebuild(cure))
	j.brief("the StatefulSet waits for " + waitsFor + " (before it creates " + strings.Join(missing, " and ") + ")")
}

// undoOnce leaves the command that undoes a rollout to the first finding that has it: a second undo brings the broken template back.
func (j *workloadJudge) undoOnce() {
	undoes := func(s advice.Step) bool {
		return slices.ContainsFunc(s.Commands, func(c advice.Command) bool { return c.String() == j.undoSet().String() })
	}
	var first *Finding
	for i := range j.report.Findings {
		f := &j.report.Findings[i]
		switch at := slices.IndexFunc(f.steps(), undoes); {
		case at < 0:
		case first == nil:
			first = f
		case f.steps().String() != first.steps().String(): // the same advice is printed once
			f.Steps = new(f.steps()[:at].Do("undo the rollout only once, by the command of " + string(first.Code)))
		}
	}
}
