package executor

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file gives the restore model a past. A cluster of three members goes through tasks and reinstallations, and the model knows which writes
// each volume has. The product's own code cleans up after each task, and labels the volumes.

// lineage is one etcd cluster, from its bootstrap or restore on. Each bootstrap has the same IDs.
type lineage struct {
	// The members' IDs begin with idPrefix.
	clusterID, idPrefix, origin string
	// inherited is the number of writes that a restore has brought along, and jump is what restores have added to the revision.
	inherited int
	jump      int64
	began     time.Time
}

// stored is the content of a volume or of a snapshot. The zero value is an empty volume.
type stored struct {
	*lineage
	// writes has a number for each write. No number occurs twice in a past.
	writes  []int
	ordinal int
	at      time.Time
	// newIDs lists the IDs with which the second member has rejoined.
	newIDs []string
	// compacted is the compact revision.
	compacted int64
	// hasShortWAL is true if the WAL has lost its beginning. isWork is true if no member has used the data.
	hasShortWAL, isWork bool
	// purged is the number of writes that a short WAL lacks. beforeElection is the number of writes before term 3, or 0 if there is no such term.
	purged, beforeElection int
	// uncommitted is the number of last writes that are only in the WAL of a leader which has lost its followers.
	uncommitted int
	// user is the number of a user that was added after the last write, or 0. isUserLogged is false once a restore has begun a new log.
	user         int
	isUserLogged bool
	// isDamaged is true if all data can be recovered, and isDestroyed if nothing can.
	isDamaged, isDestroyed bool
}

// replacedOrdinal is the member that a past replaces.
const replacedOrdinal = 1

func (s stored) memberID(ordinal int) string {
	if ordinal == replacedOrdinal && len(s.newIDs) > 0 {
		return s.newIDs[len(s.newIDs)-1]
	}
	return fmt.Sprint(s.idPrefix, ordinal)
}

func (s stored) revision() int64 { return s.jump + int64(len(s.writes)) + 1 }

// past is the truth about one cluster and everything that the cluster has left behind.
type past struct {
	api *disasterAPI
	// policy is the reclaim policy of the StorageClass.
	policy corev1.PersistentVolumeReclaimPolicy
	// isAged is true if the members compact their keys, and their WALs have lost their beginning.
	isAged bool
	// current is what the clients of today's cluster know to be written.
	current stored
	// stray is the data of the other side of a split.
	stray   stored
	volumes map[string]stored
	// snapshot is the last one that the user has saved.
	snapshot stored
	// saved has etcd-druid's backup and the newest scheduled snapshot, by the value of --from.
	saved     map[string]stored
	lastWrite int
	// givenUp has the writes that the user has left out of a restore with --allow-data-loss.
	givenUp map[int]bool
	// dropsCopy is true if a list of choices has lacked a copy that no listed copy contains.
	dropsCopy bool
	// provesByGap names a fact whose absence has shortened a list of uncontained copies.
	provesByGap string
	// chosen is the source that the last restore without --from has chosen.
	chosen string
	// abortsRestores is true if each restore is aborted after its point of no return.
	abortsRestores bool
	// renewsMemberIDs is true if restores give the members new IDs, and false if the members get the IDs of a bootstrap.
	renewsMemberIDs bool
	// published is the highest revision that an EtcdMember has published, or 0.
	published int64
	// running lists the members that answer. serving lists those of them that have a quorum.
	running, serving []int
}

func newPast(a *disasterAPI, policy corev1.PersistentVolumeReclaimPolicy, isAged bool) *past {
	a.claims, a.volumes, a.members, a.clock = nil, nil, []v1alpha1.EtcdMember{}, time.Unix(1e9, 0)
	a.scheduled, a.afterConfirmation, a.hidesRunningWALs = nil, nil, false
	p := &past{api: a, policy: policy, isAged: isAged, volumes: map[string]stored{}, saved: map[string]stored{}, givenUp: map[int]bool{}}
	p.install()
	return p
}

func claimOf(ordinal int) string { return model.ClaimName("data", memberNamed(ordinal)) }

// volumeOf returns the name of a member's volume, or an empty string.
func (p *past) volumeOf(ordinal int) string {
	if claim := p.api.claim(claimOf(ordinal)); claim != nil {
		return claim.Spec.VolumeName
	}
	return ""
}

func (p *past) provisionFor(ordinal int, annotations map[string]string) string {
	meta := metav1.ObjectMeta{Name: claimOf(ordinal), Labels: p.api.set.Spec.Template.Labels, Annotations: annotations}
	return p.api.provision(meta, p.policy)
}

// bootstrap erases the volumes of members, or gives them new volumes, and returns the data of their cluster. The cluster has the keys of from, and the IDs that
// the manifest determines.
func (p *past) bootstrap(from stored, ordinals ...int) stored {
	data := stored{writes: from.writes, compacted: from.compacted, at: p.api.tick(time.Hour), lineage: &lineage{
		clusterID: "a", idPrefix: "a", origin: p.api.newName("origin"), inherited: len(from.writes),
	}}
	if data.began = data.at; from.lineage != nil {
		data.jump = from.jump
	}
	for _, data.ordinal = range ordinals {
		if p.volumeOf(data.ordinal) == "" {
			p.provisionFor(data.ordinal, nil)
		}
		p.volumes[p.volumeOf(data.ordinal)] = data
	}
	return data
}

func (p *past) install() { p.current = p.bootstrap(stored{}, 0, 1, 2) }

// rollBack restores the snapshot with etcdutl, which keeps the revisions. The user retains the abandoned volumes.
func (p *past) rollBack() {
	for i := range 3 {
		p.api.volume(p.volumeOf(i)).Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimRetain
	}
	p.loseClaims(0, 1, 2)
	p.current = p.bootstrap(p.snapshot, 0, 1, 2)
}

// startEmpty lets members form an empty cluster, which takes writes of its own.
func (p *past) startEmpty(writes int, ordinals ...int) {
	original := p.current
	p.current = p.bootstrap(stored{}, ordinals...)
	p.write(writes, ordinals...)
	p.current, p.stray = original, p.current
}

// split lets the last two members start empty.
func (p *past) split(writes int) {
	p.loseClaims(1, 2)
	p.startEmpty(writes, 1, 2)
}

// fork gives one term two leaders. The last member elects the second member, loses its volume, and then elects the first member.
func (p *past) fork(first, second int) {
	p.current.beforeElection = len(p.current.writes)
	common := p.current
	p.write(first, 1, 2)
	original := p.current
	p.loseClaims(2)
	p.provisionFor(2, nil)
	p.current = common
	p.write(second, 0, 2)
	p.current, p.stray = original, p.current
}

// compact compacts the keys of the given members.
func (p *past) compact(ordinals ...int) {
	p.current.compacted = p.current.revision()
	p.write(1, ordinals...)
}

// shortenWALs lets the given members delete the beginning of their WALs.
func (p *past) shortenWALs(ordinals ...int) {
	p.current.hasShortWAL, p.current.purged = true, len(p.current.writes)
	p.write(1, ordinals...)
}

func (p *past) loseClaims(ordinals ...int) {
	p.api.tick(time.Hour)
	for _, i := range ordinals {
		p.api.deleteClaim(claimOf(i))
	}
}

// write acknowledges writes that the given members store.
func (p *past) write(n int, ordinals ...int) {
	for range n {
		p.lastWrite++
		p.current.writes = append(slices.Clip(p.current.writes), p.lastWrite)
	}
	p.current.at = p.api.tick(time.Hour)
	for _, p.current.ordinal = range ordinals {
		p.volumes[p.volumeOf(p.current.ordinal)] = p.current
	}
}

// addUser acknowledges a new user, which makes no revision.
func (p *past) addUser(ordinals ...int) {
	p.lastWrite++
	p.current.user, p.current.isUserLogged = p.lastWrite, true
	p.write(0, ordinals...)
}

// newTask returns a task that has begun, and whose members have not.
func (p *past) newTask(config v1alpha1.TaskConfig) *v1alpha1.EtcdMemberTask {
	t := &v1alpha1.EtcdMemberTask{Namespace: "ns", Name: p.api.newName("task")}
	t.Spec.Config, t.Spec.ClusterRef.Name, t.Status.ClusterID = config, "main", v1alpha1.EtcdID(p.current.clusterID)
	t.Status.Members, t.Status.Workload = pendingMembers([]string{"main-0", "main-1", "main-2"}), &v1alpha1.TaskWorkload{}
	return t
}

// retain records a member's volume as an archive of a task.
func (p *past) retain(t *v1alpha1.EtcdMemberTask, ordinal int) {
	name := p.volumeOf(ordinal)
	p.api.volume(name).Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimRetain
	var revision int64
	if data := p.volumes[name]; data.lineage != nil {
		revision = data.revision()
	}
	(&pass{t: t}).recordArchive(memberNamed(ordinal), model.Claim{Volume: name}, revision, p.api.tick(time.Second))
}

// swap gives a member a new volume with the current data, and retains the old volume.
func (p *past) swap(t *v1alpha1.EtcdMemberTask, ordinal int, annotations map[string]string) {
	old, oldID := p.volumeOf(ordinal), ""
	if data := p.volumes[old]; data.lineage != nil {
		oldID = data.memberID(ordinal)
	}
	if old != "" {
		p.retain(t, ordinal)
		p.api.deleteClaim(claimOf(ordinal))
	}
	p.current.ordinal = ordinal
	fresh := p.provisionFor(ordinal, annotations)
	p.volumes[fresh] = p.current
	if annotations == nil {
		filled := safety.Filled{Volume: fresh, Task: t.Name, Since: p.current.began}
		p.api.claim(claimOf(ordinal)).Annotations = map[string]string{v1alpha1.AnnotationFilled: filled.String()}
	}
	m := &t.Status.Members[ordinal]
	m.Phase, m.OldID = v1alpha1.TaskMemberDone, v1alpha1.EtcdID(oldID)
	m.Claims = []v1alpha1.TaskClaim{{Name: claimOf(ordinal), OldVolume: old, NewVolume: fresh}}
}

// end runs the product's accounting for the volumes of a task.
func (p *past) end(t *v1alpha1.EtcdMemberTask, phase v1alpha1.TaskPhase) {
	t.Status.StartedAt = &metav1.Time{Time: p.api.clock}
	e := &Executor{now: func() time.Time { return p.api.tick(time.Second) }}
	e.archivist = volumes.New(p.api.api)
	serving := &model.Cluster{}
	for i := range 3 {
		m := model.Member{Name: memberNamed(i), Live: known(model.Live{Serves: true}), Claim: known(model.Claim{Volume: p.volumeOf(i)})}
		serving.Members = append(serving.Members, m)
	}
	if err := (&pass{Executor: e, t: t, c: serving}).accountForVolumes(p.api.t.Context(), phase, ""); err != nil {
		p.api.t.Fatal(err)
	}
}

func (p *past) roll() {
	t := p.newTask(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{}})
	t.Status.Workload.Method = v1alpha1.VolumesCopied
	for i := range 3 {
		p.swap(t, i, nil)
	}
	p.end(t, v1alpha1.TaskSucceeded)
}

func (p *past) replace() {
	t, id := p.newTask(v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}), p.api.newName("f")
	p.current.newIDs = append(slices.Clip(p.current.newIDs), id)
	p.write(0, 0, 2)
	p.swap(t, replacedOrdinal, nil)
	t.Status.Members[replacedOrdinal].NewID = v1alpha1.EtcdID(id)
	p.end(t, v1alpha1.TaskSucceeded)
}

// archive retains the volumes, which the members continue to use.
func (p *past) archive() {
	t := p.newTask(v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}})
	for i := range 3 {
		p.retain(t, i)
	}
	p.end(t, v1alpha1.TaskSucceeded)
}

// source returns the data that a restore has built its cluster from.
func (p *past) source(from string, out outcome) stored {
	if name, ok := strings.CutPrefix(from, "archive="); ok {
		return p.volumes[name]
	}
	switch {
	case from == fromFile, from == fromSchedule, from == fromBackup:
		return p.dataOf(from)
	case out.engine.view.FromBackup:
		return p.saved[fromBackup]
	case out.started:
		return p.volumes[p.volumeOf(0)]
	}
	return p.volumes[p.volumeOf(ordinalOf(out.engine.t.Status.Restore.Source))]
}

// restore runs one command. If the user does not confirm, the task is aborted before the members stop. result is the data that the members
// serve, or the zero value.
func (p *past) restore(command restoreCommand, confirms bool) (out outcome, result stored) {
	a := p.api
	a.tick(time.Hour)
	a.shape = a.newName("shape")
	clear(a.clusters)
	clear(a.objects)
	c := a.readCluster()
	for _, i := range p.running {
		m := c.Member(memberNamed(i))
		runWithoutQuorum(m, p.report(i, restore.Job{}))
		m.Live.Value.Serves = slices.Contains(p.serving, i)
	}
	if p.published > 0 {
		c.Members[0].HighestRevision = known(p.published)
	}
	if len(a.claims) == 0 { // The plugin prepares such a StatefulSet as a new cluster.
		for i := range 3 {
			c.Members = append(c.Members, model.Member{Name: memberNamed(i), Pod: memberNamed(i), UID: "prepared"})
		}
	}
	if out = a.restore(p, c, command.from, command.allowLoss); out.engine == nil {
		return out, stored{}
	}
	t := out.engine.t
	p.markRead(t)
	if v := &out.engine.view; command.from == fromAuto && datasource.Exists(v) {
		p.chosen = strings.TrimPrefix(datasource.Source(v).From, "member=")
	}
	p.provesByGap = cmp.Or(p.provesByGap, findProofByGap(&out.engine.view, p.api.random))
	if listed := out.listedSources(command.from); listed != nil && out.engine.view.ArchivesUnlisted == "" {
		p.dropsCopy = p.dropsCopy || p.hasWritesBeyond(listed...)
	}
	if out.refused != "" || !confirms {
		p.cleanUp(c, command.from, out)
		return out, stored{}
	}
	if result = p.source(command.from, out); out.started {
		p.current = result
		return out, result
	}
	p.current, p.running, p.serving = p.rebuilt(result), nil, nil
	t.Status.Members = pendingMembers(out.voters)
	t.Status.Restore.Made = &v1alpha1.RestoreMade{ClusterID: v1alpha1.EtcdID(p.current.clusterID), Revision: p.current.revision()}
	for i := range 3 {
		p.swap(t, i, map[string]string{v1alpha1.AnnotationRestoredBy: t.Name})
	}
	out.engine.recordContinued(a.t.Context())
	phase := v1alpha1.TaskSucceeded
	for i := 0; p.abortsRestores && i < 3; i++ {
		phase, t.Status.Members[i].Phase = v1alpha1.TaskFailed, v1alpha1.TaskMemberInProgress
	}
	p.end(t, phase)
	return out, result
}

// listLeftOut returns the acknowledged writes of a copy that some data lacks, and that the user has not given up. A work volume is no copy.
func (p *past) listLeftOut(other, data stored) []int {
	if other.isWork || other.isDestroyed {
		return nil
	}
	acknowledged := append(slices.Clone(other.writes[:len(other.writes)-other.uncommitted]), other.user)
	return slices.DeleteFunc(acknowledged, func(write int) bool {
		return write == 0 || write == data.user || p.givenUp[write] || slices.Contains(data.writes, write)
	})
}

// hasWritesBeyond reports whether a copy is contained in none of the sources.
func (p *past) hasWritesBeyond(sources ...string) bool {
	return slices.ContainsFunc(p.listCopies(), func(s stored) bool {
		return !slices.ContainsFunc(sources, func(from string) bool { return len(p.listLeftOut(s, p.dataOf(from))) == 0 })
	})
}

// listCopies returns the data of every volume, of the backup, and of the scheduled snapshot.
func (p *past) listCopies() []stored {
	all := slices.Collect(maps.Values(p.saved))
	for _, pv := range p.api.volumes {
		all = append(all, p.volumes[pv.Name])
	}
	return all
}

// rebuilt returns the data of the cluster that a restore makes from a source.
func (p *past) rebuilt(source stored) stored {
	data := stored{writes: source.writes, user: source.user, compacted: source.revision() + restore.Bump, at: p.api.tick(time.Second), lineage: &lineage{
		clusterID: p.api.newName("c"), idPrefix: "a", origin: p.api.newName("origin"), inherited: len(source.writes), jump: source.jump + restore.Bump,
		began: p.api.clock.Add(time.Minute),
	}}
	if p.renewsMemberIDs {
		data.idPrefix = data.clusterID
	}
	return data
}

// markRead leaves on each archive what reading it through a temporary PVC leaves.
func (p *past) markRead(t *v1alpha1.EtcdMemberTask) {
	for _, archive := range t.Status.Restore.Archives {
		claim := restorepods.ArchiveClaimMeta(t, archive.Name).Name
		if err := volumes.New(p.api.api).ReserveArchive(p.api.t.Context(), p.api.volume(archive.Name).DeepCopy(), "ns", claim, "main"); err != nil {
			p.api.t.Fatal(err)
		}
		pv := p.api.volume(archive.Name)
		pv.Spec.ClaimRef.UID = "deleted"
		p.api.release(pv)
	}
}

// cleanUp creates the new volumes that a restore has had, and runs the product's cleanup. An external source is on the first volume by then.
func (p *past) cleanUp(c *model.Cluster, from string, out outcome) {
	t := out.engine.t
	for i := 0; out.hasNewVolumes && i < 3; i++ {
		name := p.api.provision(metav1.ObjectMeta{Name: volumes.RestoreStandIn(t, claimOf(i)), Labels: map[string]string{
			v1alpha1.LabelRestoreOf: string(t.UID), v1alpha1.LabelRestoreRole: "volume", v1alpha1.LabelRestoreMember: memberNamed(i),
		}}, p.policy)
		work := stored{isWork: true}
		if i == 0 && t.Spec.Config.Restore.Source != v1alpha1.RestoreFromSurvivor {
			work = p.rebuilt(p.source(from, out))
			work.isWork = true
		}
		p.volumes[name] = work
		if p.api.keepsWorkVolumes {
			p.api.deleteClaim(volumes.RestoreStandIn(t, claimOf(i)))
		}
	}
	if err := p.api.pods.RemoveWorkers(p.api.t.Context(), c, t, true); err != nil {
		p.api.t.Fatal(err)
	}
	p.end(t, v1alpha1.TaskRejected)
}

// dataOf returns the data that a value of --from names. For the automatic choice, that is the data which the last such task has chosen.
func (p *past) dataOf(from string) stored {
	if name, ok := strings.CutPrefix(from, "archive="); ok {
		return p.volumes[name]
	}
	switch from {
	case fromFile:
		return p.snapshot
	case fromSchedule, fromBackup:
		return p.saved[from]
	case fromAuto:
		return p.dataOf(cmp.Or(p.chosen, memberNamed(0)))
	}
	return p.volumes[p.volumeOf(ordinalOf(from))]
}
