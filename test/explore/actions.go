package explore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// action is a command, together with the problem that the command should fix. The cluster serves before and after each action, so actions
// can run in any order.
type action struct {
	do    func(*run)
	needs need
	// rolls is true if the action stops healthy members one at a time. Only such an action can have an event.
	rolls bool
	// archives is true if the action leaves archives. A generated scenario has an action with usesArchives only after such an action.
	archives, usesArchives bool
	writtenOnly            bool
	// restores is true if the action gives the cluster a new ID.
	restores bool
}

var actions = map[string]action{
	"roll-class":          {do: (*run).rollClass, rolls: true, archives: true},
	"roll-size":           {do: (*run).rollSize, rolls: true, archives: true},
	"roll-claims":         {do: (*run).rollClaims, rolls: true, archives: true},
	"roll-full-volume":    {do: (*run).rollFullVolume, archives: true, needs: func(c Cluster) bool { return soundSingle(c) && !c.Has("druid") }},
	"roll-pods":           {do: (*run).rollPods, rolls: true, needs: onDelete},
	"campaign":            {do: (*run).campaign, rolls: true, needs: onDelete},
	"raise-quota":         {do: (*run).raiseQuota, needs: onDelete},
	"cure-full-database":  {do: (*run).cureFullDatabase},
	"replace":             {do: (*run).replace, rolls: true, archives: true, needs: redundant},
	"replace-corrupt":     {do: (*run).replaceCorrupt, archives: true, needs: staysCorrupt},
	"replace-diverged":    {do: (*run).replaceDiverged, archives: true, needs: staysCorrupt, writtenOnly: true},
	"replace-founder":     {do: (*run).replaceFounder, archives: true, needs: canHaveFounder, writtenOnly: true},
	"restore-outvoted":    {do: (*run).restoreOutvoted, restores: true, archives: true, needs: canBeOutvoted, writtenOnly: true},
	"restore-survivor":    {do: (*run).restoreSurvivor, restores: true, archives: true, needs: repairable},
	"restore-archive":     {do: (*run).restoreArchive, restores: true, usesArchives: true, needs: canHibernate},
	"restore-at-zero":     {do: (*run).restoreAtZero, restores: true, archives: true, needs: canScaleDown},
	"restore-lagging":     {do: (*run).restoreLagging, restores: true, archives: true, needs: canScaleDown},
	"restore-scaled-down": {do: (*run).restoreScaledDown, needs: canScaleDown},
	"prune":               {do: (*run).prune, usesArchives: true},
	"recreate-claims":     {do: (*run).recreateClaims, archives: true, needs: findsDataAgain},
	"hibernate":           {do: (*run).hibernateAndWake, needs: canHibernate, writtenOnly: true},
	"wait-a-minute":       {do: func(*run) { time.Sleep(time.Minute) }, writtenOnly: true},
}

// rollFlags allow downtime only where it can't be avoided.
func (r *run) rollFlags(args ...string) []string {
	if !redundant(r.Cluster) {
		args = append(args, "--allow-downtime")
	}
	return append(args, "--soak=1s")
}

func (r *run) rollClass()  { r.rollToOtherClass() }
func (r *run) rollClaims() { r.rollToOtherClass("--keep-template") }

func (r *run) rollToOtherClass(flags ...string) {
	class := r.classes()[1-slices.Index(r.classes(), r.claims[0].Class)]
	r.rollVolumes(func(s *storage) { s.Class = class }, append(flags, "--storage-class="+class)...)
}

func (r *run) rollSize() {
	size := r.claims[0].MiB + 192
	r.rollVolumes(func(s *storage) { s.MiB = size }, fmt.Sprintf("--size=%dMi", size))
}

func (r *run) rollVolumes(change func(*storage), flags ...string) {
	done := r.command(append(r.rollFlags("roll-volumes", setRef), flags...)...)
	all := !slices.ContainsFunc(r.step.Args, func(arg string) bool { return !strings.HasPrefix(arg, "-") })
	for i, asked := range r.claims {
		change(&asked)
		// A roll that has not succeeded may have moved some members.
		claim, err := r.core.PersistentVolumeClaims(r.ns).Get(r.ctx, claimName(i), get)
		moved := done || (err == nil && storageOf(claim) == asked)
		if moved && (all || slices.Contains(r.step.Args, podName(i))) {
			r.claims[i] = asked
		}
	}
	r.followTemplate()
}

// followTemplate copies the new StorageClass and size into the manifest, as a user does after a roll. The manifest of an operator or a
// GitOps tool is not updated.
func (r *run) followTemplate() {
	if set, err := r.setCache.Get(setName); err == nil && !r.reconciled() {
		r.owner.edit(func(m *manifest) { m.Template = storageOf(&set.Spec.VolumeClaimTemplates[0]) })
	}
}

// bloat overwrites one large key until etcd refuses.
func (r *run) bloat(ctx context.Context) (err error) {
	for err == nil {
		_, err = r.writer.client.Put(ctx, "bloat", strings.Repeat("x", 256<<10))
		time.Sleep(50 * time.Millisecond) // the quota counts only what is committed
	}
	return err
}

func (r *run) rollFullVolume() {
	r.damaged = true
	r.await("the database file has no spare blocks", r.cureByHand)
	r.lab.FillClaim(r.t, r.ns, claimName(0), 0)
	r.await("the member crashes", func(ctx context.Context) error {
		members, _ := r.pods()
		// An agent restarts etcd within its container.
		if s := members[0].Status.ContainerStatuses[0]; s.RestartCount > 1 || (r.Has("agents") && !s.Ready) {
			return nil
		}
		ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		return r.bloat(ctx)
	})
	r.judgeCause(fullVolume)
	r.rollSize()
}

// outdate changes the pod template. The returned function checks that a successful roll has replaced all pods.
func (r *run) outdate(change func(*manifest)) (judge func()) {
	old, _ := r.pods()
	r.apply(change)
	r.await("the StatefulSet has a new revision", func(context.Context) error {
		set, err := r.setCache.Get(setName)
		if err == nil && set.Status.UpdatedReplicas > 0 {
			err = errors.New("pods count as updated")
		}
		return err
	})
	return func() {
		for _, was := range old {
			if pod, err := r.podCache.Get(was.Name); err == nil && pod.UID == was.UID && !r.deleted {
				r.fault(Untrue, "the command has succeeded, and pod %s is still the old one", pod.Name)
			}
		}
	}
}

func (r *run) rollPods() {
	if judge := r.outdate(func(m *manifest) { m.Revision++ }); r.command(r.rollFlags("roll-pods", setRef)...) {
		judge()
	}
}

func (r *run) campaign() {
	judge := r.outdate(func(m *manifest) { m.Revision++ })
	plan := r.plugin(r.ctx, r.rollFlags("plan", "roll-pods", "-A", "-l", "scenario="+r.ns, patiently, "-o", "yaml")...)
	if plan.code != succeeded {
		r.judgeExit(plan)
		return
	}
	file := filepath.Join(r.t.TempDir(), "campaign.yaml")
	r.must(nil, os.WriteFile(file, []byte(plan.stdout), 0o600))
	if r.command("campaign", "run", file) {
		judge()
	}
}

func (r *run) fillDatabase() {
	r.await("the database is full", func(ctx context.Context) error {
		if err := r.bloat(ctx); !errors.Is(err, rpctypes.ErrNoSpace) {
			return err
		}
		return nil
	})
}

func (r *run) raiseQuota() {
	r.damaged = true
	r.fillDatabase()
	if judge := r.outdate(func(m *manifest) { m.Revision++; m.QuotaMiB += 16 }); r.command(r.rollFlags("roll-pods", setRef)...) {
		judge()
		r.await("the alarm is disarmed", r.disarm)
	}
}

// advised returns the arguments of the first command of that name in doctor's findings.
func advised(name, said string) []string {
	command := regexp.MustCompile(`kubectl etcdmember (?:--server \S+ )?(` + name +
		` [\w/-]+(?: e-\d| [0-9a-f]{12,16}\b| -n [\w-]+| --from [\w/=.-]*\w| --[\w=-]+(?: \d\w*)?)*)`).FindStringSubmatch(said)
	if command == nil {
		return nil
	}
	return strings.Fields(command[1])
}

// cure runs the command as doctor printed it. If doctor has not advised a command of that name, cure runs the known command.
func (r *run) cure(said string, known ...string) {
	if printed := advised(known[0], said); printed != nil {
		r.logf("following doctor")
		known = printed
	}
	r.command(known...)
}

func (r *run) cureFullDatabase() {
	r.damaged = true
	r.fillDatabase()
	r.judgeCause(fullDatabase)
	said := r.judgeDoctor()
	switch command := advised("defrag", said); {
	case command != nil:
		r.command(append(command, "--compact-after=1s")...)
	case strings.Contains(said, "alarm disarm"):
		r.damaged = !r.require(Untrue, r.cureByHand)
	default:
		r.fault(Untrue, "doctor prints no command for a full database: %s", said)
	}
}

// cureByHand compacts, defragments and disarms, like the etcdctl commands that doctor prints.
func (r *run) cureByHand(ctx context.Context) error {
	now, err := r.members[0].Get(ctx, "none")
	if err != nil {
		return err
	}
	for _, m := range r.members {
		if _, err := m.Compact(ctx, now.Header.Revision, clientv3.WithCompactPhysical()); err != nil && !errors.Is(err, rpctypes.ErrCompacted) {
			return err
		}
		if _, err := m.Defragment(ctx, m.Endpoints()[0]); err != nil {
			return err
		}
	}
	return r.disarm(ctx)
}

func (r *run) disarm(ctx context.Context) error {
	_, err := r.members[0].AlarmDisarm(ctx, &clientv3.AlarmMember{})
	return err
}

func (r *run) replace() { r.command(r.rollFlags("replace", setRef, podName(0))...) }

const databasePath = "etcd/member/snap/db"

// distrustVolume keeps a later step from restoring a volume that is about to be damaged.
func (r *run) distrustVolume(ordinal int) {
	claim, err := r.core.PersistentVolumeClaims(r.ns).Get(r.ctx, claimName(ordinal), get)
	r.must(claim, err)
	delete(r.archived, claim.Spec.VolumeName)
}

func (r *run) replaceCorrupt() {
	r.damaged = true
	r.distrustVolume(0)
	frozen := r.lab.Freeze(r.t, r.ns, podName(0), lab.EtcdContainer)
	r.lab.CorruptClaim(r.t, r.ns, claimName(0), lab.Corruption{Kind: lab.CorruptMeta, Path: databasePath})
	r.lab.Kill(r.t, r.ns, podName(0), lab.EtcdContainer, syscall.SIGKILL)
	frozen.Heal(r.t)
	r.await("the others serve", r.acceptsWrites())
	r.judgeCause(corruptData)
	r.cure(r.judgeDoctor(), "replace", setRef, podName(0))
}

// restoreSurvivor deletes the volumes of all members but the first.
func (r *run) restoreSurvivor() {
	r.damaged, r.outage = true, true
	// Make the survivor the leader, which has all writes. Otherwise the scenario itself could destroy a write.
	r.lead(0)
	before := len(r.writer.acknowledged())
	r.loseAllButFirst()
	r.await("the survivor is not ready", func(context.Context) error {
		if members, _ := r.pods(); lab.Ready(members[0]) && !r.Has("ordered-pods") {
			return errors.New("it is")
		}
		return nil
	})
	if r.wasRestored() && staysEmpty(r.Cluster) && !r.needsRunningQuorum() {
		// A restore has changed the IDs, so the survivor no longer keeps the empty members from forming a cluster. Some settings prevent that too.
		_ = r.poll(30*time.Second, func(ctx context.Context) error { _, err := r.identityOf(ctx, 1); return err })
	}
	r.judgeCause(lostVolumes)
	if r.Members == 3 && len(r.Ran.Steps) == 0 && !r.Has("ordered-pods") {
		r.judgeLostQuorum()
	}
	said := r.judgeDoctor()
	r.judgeOnlyCopy(said)
	for line := range strings.Lines(said) {
		if subject, _, found := strings.Cut(line, "started without"); found && strings.Contains(subject, podName(0)) {
			r.fault(Untrue, "%s has all data, and doctor says: %s", podName(0), strings.TrimSpace(line))
			return
		}
	}
	if plan := advised("plan restore", said); plan != nil && r.Members == 3 { // planning takes minutes with more members
		if out := r.plugin(r.ctx, append(plan, patiently)...); out.code != succeeded && out.code != refused {
			r.fault(Untrue, "doctor's command ends with exit code %d: %s", out.code, out.lastLine())
		}
	}
	if r.cure(said, "restore", setRef); r.acceptedLoss && r.wasSplit(said) {
		r.leftOut = append(r.leftOut, r.writer.acknowledged()[before:]...)
	}
}

// wasSplit reports whether doctor or a refusal has said that the empty members have formed a cluster.
func (r *run) wasSplit(said string) bool {
	return strings.Contains(said, "ClusterSplit") || slices.Contains(r.Refusals, "SplitCluster")
}

// wasRestored reports whether an earlier step was a restore.
func (r *run) wasRestored() bool {
	return slices.ContainsFunc(r.Ran.Steps, func(step Step) bool { return strings.HasPrefix(step.Do, "restore-") })
}

// loseAllButFirst deletes the PVCs and pods of all other members.
func (r *run) loseAllButFirst() {
	members, _ := r.pods()
	r.deleteClaims(1)
	r.deletePods(members[1:]...)
}

// deleteClaims deletes the PVCs from an ordinal on, and forgets their expected settings.
func (r *run) deleteClaims(from int) {
	for i := from; i < r.Members; i++ {
		r.must(nil, r.core.PersistentVolumeClaims(r.ns).Delete(r.ctx, claimName(i), remove))
		delete(r.claims, i)
	}
}

func (r *run) awaitNoClaims(from int) {
	r.await("the claims are gone", func(ctx context.Context) error {
		for i := from; i < r.Members; i++ {
			if _, err := r.core.PersistentVolumeClaims(r.ns).Get(ctx, claimName(i), get); !apierrors.IsNotFound(err) {
				return errors.Join(fmt.Errorf("%s may exist", claimName(i)), err)
			}
		}
		return nil
	})
}

// restoreArchive restores the oldest archive that has intact data, if there is one.
func (r *run) restoreArchive() {
	archives, err := r.archives()
	r.must(archives, err)
	if archives = slices.DeleteFunc(archives, func(name string) bool { return r.archived[name] == 0 }); len(archives) == 0 {
		return
	}
	oldest := slices.MinFunc(archives, func(a, b string) int { return r.archived[a] - r.archived[b] })
	r.outage = true
	r.hibernate()
	later := r.writer.acknowledged()[r.archived[oldest]:]
	if r.command("restore", setRef, "--from=archive="+oldest) {
		r.leftOut = append(r.leftOut, later...)
	}
	r.wake()
}

func (r *run) prune() {
	time.Sleep(2 * time.Second) // every archive is old enough then
	r.command("archive", "prune", setRef, "--older-than=1s", "--live")
}

// recreateClaims archives the volumes and deletes their PVCs. If paths are named after PVCs, the new volumes then share storage with the
// archives.
func (r *run) recreateClaims() {
	for i := range r.Members {
		if !strings.HasSuffix(r.lab.VolumeOf(r.t, r.ns, claimName(i)).Path, "_"+claimName(i)) {
			return // the path is a temporary PVC's, so the member would start empty
		}
	}
	old, err := r.core.PersistentVolumeClaims(r.ns).Get(r.ctx, claimName(0), get)
	if err != nil {
		r.t.Fatal(err)
	}
	r.outage = true
	r.hibernate()
	if r.command("archive", setRef) {
		r.deleteClaims(0)
		r.awaitNoClaims(0)
	}
	r.wake()
	r.plugin(r.ctx, "archive", "delete", old.Spec.VolumeName, "--yes") // must be refused, or judgeStorage reports a fault
}
