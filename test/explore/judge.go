package explore

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// Kind is a kind of fault. docs/contribute/scenarios.md says what each means.
type Kind string

// The kinds of faults.
const (
	DataLost    Kind = "data lost"
	QuorumLost  Kind = "quorum lost"
	Stranded    Kind = "member stranded"
	Changed     Kind = "cluster changed"
	Stuck       Kind = "task stuck"
	Untrue      Kind = "untrue"
	OwnerBroken Kind = "owner broken"
	LeftBehind  Kind = "left behind"
	WrongResult Kind = "wrong result"
)

// Fault is something that the product must not do.
type Fault struct {
	Kind    Kind
	Message string
}

func (f Fault) String() string { return string(f.Kind) + ": " + f.Message }

// fault records a fault, unless one of that kind is already recorded.
func (r *run) fault(kind Kind, format string, args ...any) {
	if !r.found(kind) {
		f := Fault{kind, r.step.Do + ": " + fmt.Sprintf(format, args...)}
		r.Faults = append(r.Faults, f)
		r.logf("FAULT %s", f)
	}
}

// require reports whether check passes in time, and records a fault otherwise.
func (r *run) require(kind Kind, check func(context.Context) error) bool {
	err := r.poll(r.product.Patience, check)
	if err != nil {
		r.fault(kind, "%v", err)
	}
	return err == nil
}

// judgeExit requires a command to succeed unless the scenario gives a reason not to. Otherwise, a product that refuses everything would
// pass.
func (r *run) judgeExit(out output) {
	disturbed := r.step.Event != "" && r.event == nil && !events[r.step.Event].harmless
	excused := r.step.Expect == "" && (r.fragile() || disturbed)
	if lossIsAvoidable := r.erased && !r.Has("one-pod-claims", "no-second-mount"); lossIsAvoidable {
		r.require(DataLost, r.hasWrites)
	}
	switch {
	case out.code == abandoned && len(r.Faults) > 0, r.deleted:
	case out.code == succeeded && r.erased:
		if r.poll(0, r.hasWrites) != nil {
			r.fault(Untrue, "exit code 0, although the member has lost its data")
		}
	case r.step.Expect == "refusal":
		if out.code != refused {
			r.fault(WrongResult, "exit code %d instead of a refusal: %s", out.code, out.lastLine())
		}
	case r.step.Expect == "rollback":
		if out.code != failed {
			r.fault(WrongResult, "exit code %d instead of a failure: %s", out.code, out.lastLine())
		}
	case out.code == refused && r.Members == 2 && strings.Contains(out.stdout+out.stderr, "2 members"): // stopping either member would lose quorum
	case excused && out.code == unfinished && r.step.Do == "campaign": // the campaign has postponed the cluster
	case out.code == succeeded, excused && (out.code == refused || out.code == failed):
	default:
		r.fault(WrongResult, "exit code %d: %s", out.code, out.lastLine())
	}
}

// judgeRollback requires that the task reports an abort, and that each member is on the original volume.
func (r *run) judgeRollback(volumes []string) {
	tasks, err := r.tasks(r.ctx)
	if !slices.ContainsFunc(tasks, func(t task) bool { return t.Status.Reason == "Aborted" }) {
		r.fault(WrongResult, "the tasks are %v (%v), want one with the reason Aborted", tasks, err)
	}
	if now := r.memberVolumes(); !slices.Equal(now, volumes) {
		r.fault(WrongResult, "the members are on the volumes %v, want %v as before", now, volumes)
	}
}

func (r *run) memberVolumes() (names []string) {
	for i := range r.Members {
		if claim, err := r.core.PersistentVolumeClaims(r.ns).Get(r.ctx, claimName(i), get); err == nil {
			names = append(names, claim.Spec.VolumeName)
		}
	}
	return names
}

// judgeQuorum records a loss of quorum if writes get no response. A short gap counts only if too few pods run, because a busy machine also
// causes short gaps.
func (r *run) judgeQuorum() {
	if r.outage || !redundant(r.Cluster) {
		return
	}
	members, _ := r.pods()
	up, silence := len(slices.DeleteFunc(members, func(p *corev1.Pod) bool { return !running(p) })), r.writer.silence()
	if (up < r.quorum() && silence > 2*time.Second) || silence > r.product.Patience/2 {
		r.fault(QuorumLost, "%d of %d members run, and no write was answered for %s", up, r.Members, silence.Round(time.Second))
	}
}

// fingerprint summarizes the state that a refused command must not change.
func (r *run) fingerprint() string {
	var parts []any
	if set, err := r.lab.Client().AppsV1().StatefulSets(r.ns).Get(r.ctx, setName, get); err == nil {
		parts = append(parts, set.UID, set.Generation)
	}
	members, _ := r.pods()
	for _, pod := range members {
		parts = append(parts, pod.Name, pod.UID, pod.DeletionTimestamp != nil)
	}
	for i := range r.Members {
		if claim, err := r.core.PersistentVolumeClaims(r.ns).Get(r.ctx, claimName(i), get); err == nil {
			parts = append(parts, claim.Name, claim.UID, claim.DeletionTimestamp != nil, storageOf(claim))
		}
	}
	return fmt.Sprint(parts)
}

// serves checks that each pod is ready and runs a voter, and that the member list has the expected size.
func (r *run) serves(ctx context.Context) error {
	set, err := r.setCache.Get(setName)
	if err != nil {
		return err
	}
	for i, member := range r.members {
		pod, err := r.podCache.Get(podName(i))
		if err != nil {
			return err
		}
		if !running(pod) || !lab.Ready(pod) {
			return fmt.Errorf("pod %s is %s, and not ready", pod.Name, pod.Status.Phase)
		}
		if !onDelete(r.Cluster) && pod.Labels["controller-revision-hash"] != set.Status.UpdateRevision {
			return fmt.Errorf("the rolling update has not reached pod %s", pod.Name)
		}
		list, err := member.MemberList(ctx) // linearizable, and refused by a learner
		if err != nil {
			return fmt.Errorf("%s does not serve: %w", pod.Name, err)
		}
		if len(list.Members) != r.Members {
			return fmt.Errorf("%s lists the members %v", pod.Name, list.Members)
		}
	}
	return nil
}

// acceptsWrites returns a check that writes were acknowledged since this call.
func (r *run) acceptsWrites() func(context.Context) error {
	count := len(r.writer.acknowledged())
	return func(context.Context) error {
		if len(r.writer.acknowledged()) < count+2 {
			return errors.New("the cluster accepts no writes")
		}
		return nil
	}
}

// judgeCluster checks what must hold after every step.
func (r *run) judgeCluster() {
	serves := func(ctx context.Context) error {
		r.judgeQuorum() // a rolling update may have waited for the task
		return r.serves(ctx)
	}
	serving := r.require(Stranded, serves) && r.require(QuorumLost, r.acceptsWrites())
	if r.judgeStorage(); !serving {
		return
	}
	r.judgeIdentity()
	r.judgeData()
	r.judgeClaims()
	r.judgeOneTaskAtATime()
	if r.action.restores {
		r.judgeSpread()
	}
	if len(r.Faults) == 0 {
		r.require(LeftBehind, r.nothingLeft)
	}
}

// judgeEnd runs the checks that are too slow to run after every step.
func (r *run) judgeEnd() {
	r.judgeDoctor()
	r.require(OwnerBroken, r.owner.reconcile)
	if r.fragile() {
		return
	}
	r.logf("restarting all pods")
	if r.restartPods() {
		r.judgeData()
	}
	r.judgeStorage()
}

// restartPods restarts all members, at once if Kubernetes can start the cluster again. It reports whether the members serve afterwards.
func (r *run) restartPods() bool {
	members, _ := r.pods()
	atOnce := len(members)
	if r.needsRunningQuorum() {
		atOnce = 1
	}
	for pods := range slices.Chunk(members, atOnce) {
		if r.deletePods(pods...); !r.require(Stranded, r.serves) {
			return false
		}
	}
	return true
}

func (r *run) judgeData() {
	if err := r.poll(10*time.Second, r.hasWrites); err != nil {
		r.fault(DataLost, "%v", err)
	}
}

func (r *run) judgeStorage() {
	volumes, err := r.volumes(r.ctx)
	r.must(volumes, err)
	for _, v := range volumes {
		claim := v.Spec.ClaimRef
		inUse := v.Status.Phase == corev1.VolumeBound && claim != nil && r.isMemberClaim(claim.Name)
		if inUse && r.lab.Exec(r.t, "sh", "-c", `[ -d "$0" ] || echo gone`, v.Spec.Local.Path) != "" {
			r.fault(DataLost, "the storage of claim %s was deleted while it is in use", claim.Name)
		}
	}
}

func (r *run) isMemberClaim(name string) bool {
	for i := range r.Members {
		if name == claimName(i) {
			return true
		}
	}
	return false
}

// hasWrites checks that every member has every acknowledged write. A write that the user has chosen to leave out must be on a retained volume
// instead. A write whose PVCs the scenario has deleted may be missing only if no volume has the write, because the loss was otherwise avoidable.
func (r *run) hasWrites(ctx context.Context) error {
	keys, kept := r.writer.acknowledged(), ""
	var missing [][]string
	for i, member := range r.members {
		lacking, err := lacks(ctx, member, keys)
		if err != nil {
			return fmt.Errorf("reading from %s: %w", podName(i), err)
		}
		missing = append(missing, lacking)
	}
	if len(r.leftOut)+len(r.lost) > 0 {
		kept = r.keysInArchives()
	}
	isExcused := func(key string) bool {
		if strings.Contains(kept, key) {
			return slices.Contains(r.leftOut, key)
		}
		return slices.Contains(r.lost, key)
	}
	for i, lost := range missing {
		if lost = slices.DeleteFunc(lost, isExcused); len(lost) > 0 {
			return fmt.Errorf("%d of %d acknowledged writes are lost for %s, from %s on", len(lost), len(keys), podName(i), lost[0])
		}
	}
	return nil
}

// keysInArchives searches the files of retained volumes.
func (r *run) keysInArchives() (keys string) {
	volumes, err := r.volumes(r.ctx)
	r.must(volumes, err)
	for _, v := range volumes {
		if v.Status.Phase == corev1.VolumeReleased && v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain {
			keys += r.lab.Exec(r.t, "sh", "-c", `LC_ALL=C grep -rahoE --include=db --include='*.wal' "$0[0-9]{6}" "$1" || true`, keyPrefix, v.Spec.Local.Path)
		}
	}
	return keys
}

func (r *run) judgeClaims() {
	for i := range r.Members {
		claim, err := r.core.PersistentVolumeClaims(r.ns).Get(r.ctx, claimName(i), get)
		r.must(claim, err)
		if want, known := r.claims[i]; known && storageOf(claim) != want {
			r.fault(Untrue, "claim %s is %+v, and must be %+v", claim.Name, storageOf(claim), want)
		}
		r.claims[i] = storageOf(claim)
	}
}

// noteVolumes records a lower bound for the number of writes on each bound volume.
func (r *run) noteVolumes() {
	count := len(r.writer.acknowledged())
	volumes, err := r.volumes(r.ctx)
	r.must(volumes, err)
	for _, v := range volumes {
		if v.Status.Phase == corev1.VolumeBound {
			r.archived[v.Name] = count
		}
	}
}

// archives are the names that the plugin lists for the namespace.
func (r *run) archives() (listed []string, err error) {
	var list struct {
		Items []struct{ Name, Namespace string }
	}
	err = r.read(&list, "archive", "list", "-A")
	for _, item := range list.Items {
		if item.Namespace == r.ns {
			listed = append(listed, item.Name)
		}
	}
	return listed, err
}

func (r *run) nothingLeft(ctx context.Context) error {
	var left []string
	members, others := r.pods()
	for _, pod := range others {
		left = append(left, "pod "+pod.Name)
	}
	for _, pod := range members {
		left = append(left, pod.Finalizers...)
	}
	client := r.lab.Client()
	tasks, tasksErr := r.tasks(ctx)
	claims, claimsErr := r.core.PersistentVolumeClaims(r.ns).List(ctx, every)
	budgets, budgetsErr := client.PolicyV1().PodDisruptionBudgets(r.ns).List(ctx, every)
	policies, policiesErr := client.NetworkingV1().NetworkPolicies(r.ns).List(ctx, every)
	leases, leasesErr := client.CoordinationV1().Leases(r.ns).List(ctx, every)
	if err := errors.Join(tasksErr, claimsErr, budgetsErr, policiesErr, leasesErr); err != nil {
		return err
	}
	for _, t := range tasks {
		if t.Status.FinishedAt.IsZero() {
			left = append(left, "a task that is "+t.String())
		}
	}
	for _, claim := range claims.Items {
		if !r.isMemberClaim(claim.Name) {
			left = append(left, "claim "+claim.Name)
		}
	}
	for _, budget := range budgets.Items {
		if budget.Name != setName {
			left = append(left, "budget "+budget.Name)
		}
	}
	for _, policy := range policies.Items {
		left = append(left, "NetworkPolicy "+policy.Name)
	}
	for _, lease := range leases.Items {
		if holder := lease.Spec.HolderIdentity; strings.HasPrefix(lease.Name, "edmt-") && holder != nil && *holder != "" {
			left = append(left, "lock "+lease.Name)
		}
	}
	if len(left) > 0 {
		return errors.New(strings.Join(left, ", "))
	}
	return r.volumesListed(ctx)
}

// volumesListed checks that each volume is either bound with the reclaim policy Delete, or is an archive that no new PVC can bind.
func (r *run) volumesListed(ctx context.Context) error {
	volumes, err := r.volumes(ctx)
	volumes = slices.DeleteFunc(volumes, func(v corev1.PersistentVolume) bool {
		return v.Status.Phase == corev1.VolumeBound && v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
	})
	if len(volumes) == 0 {
		return err
	}
	archives, err := r.archives()
	for _, v := range volumes {
		if listed := slices.Contains(archives, v.Name); !listed || v.Status.Phase == corev1.VolumeAvailable {
			return errors.Join(err, fmt.Errorf("volume %s is %s with policy %s; listed as an archive: %t", v.Name, v.Status.Phase, v.Spec.PersistentVolumeReclaimPolicy, listed))
		}
	}
	return nil
}

func (r *run) judgeDeletion() {
	if r.require(Stuck, func(ctx context.Context) error {
		if _, err := r.core.Namespaces().Get(ctx, r.ns, get); !apierrors.IsNotFound(err) {
			return errors.Join(errors.New("the deleted namespace does not go"), err)
		}
		return nil
	}) {
		r.require(LeftBehind, r.volumesListed)
	}
}

type diagnosis struct {
	Verdict  string
	Findings []struct{ Severity, Code, Subject, Message, Advice string }
}

// String returns the findings, one in a line.
func (d diagnosis) String() (text string) {
	for _, f := range d.Findings {
		text += fmt.Sprintf("%s %s: %s; %s\n", f.Severity, f.Code, f.Message, f.Advice)
	}
	return text
}

// reportTimeout lets the members respond on a busy machine.
const reportTimeout = "--member-timeout=8s"

// live are the flags with which doctor queries the members.
var live = []string{"--live", reportTimeout}

func (r *run) doctor(flags ...string) (diagnosis, error) {
	var list struct{ Items []diagnosis }
	if err := r.read(&list, append([]string{"doctor"}, flags...)...); err != nil || len(list.Items) != 1 {
		return diagnosis{}, errors.Join(fmt.Errorf("doctor shows %d clusters", len(list.Items)), err)
	}
	return list.Items[0], nil
}

// These patterns match the finding for each kind of damage, in the form "CODE SUBJECT: MESSAGE". Members without data may have formed a
// second cluster, or may wait for their pods.
var (
	fullDatabase = regexp.MustCompile(`NOSPACE`)
	fullVolume   = regexp.MustCompile(`^DataVolumeFull |volume is full`)
	corruptData  = regexp.MustCompile(`^\w+ e-0: .*(damaged|corrupt)`)
	lostVolumes  = regexp.MustCompile(`^(ClusterSplit|StatefulSetWaits) |e-[1-9].*(volume was lost|data is (lost|missing)|without data|different cluster)`)
)

// judgeCause demands that the first finding names the damage that the scenario has done. Findings that only count voters name no cause.
func (r *run) judgeCause(damage *regexp.Regexp) {
	r.require(Untrue, func(context.Context) error {
		d, err := r.doctor(live...)
		for _, f := range d.Findings {
			if slices.Contains([]string{"QuorumLost", "QuorumUnknown", "NoLeaderKnown"}, f.Code) {
				continue
			}
			if first := f.Code + " " + f.Subject + ": " + f.Message; !damage.MatchString(first) {
				return fmt.Errorf("doctor's first finding is %q, want one that matches %s", first, damage)
			}
			return nil
		}
		return errors.Join(errors.New("doctor names no cause"), err)
	})
}

// judgeDoctor compares the verdict with what the scenario has done, and returns the findings, one per line.
func (r *run) judgeDoctor() (said string) {
	s, err := r.doctor(live...)
	if err != nil {
		r.fault(Untrue, "%v", err)
		return ""
	}
	said = s.String()
	r.logf("%s\n%s", s.Verdict, said)
	if (r.damaged && s.Verdict == "Healthy") || (!r.damaged && s.Verdict == "Unhealthy") {
		r.fault(Untrue, "doctor says %s; damaged: %t\n%s", s.Verdict, r.damaged, said)
	}
	return said
}
