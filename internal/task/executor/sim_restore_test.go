package executor

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	restoredRevision = restore.Bump + simRevision
	restoredKeys     = 20
	// A pod of badTemplate has an image that cannot be pulled.
	goodTemplate, badTemplate = "good", "bad"
)

// simRestore is an Etcd that has lost its quorum: only main-2 has data. It takes the place of sim's pods and claims.
type simRestore struct {
	s *sim
	restore.Objects
	// archives cannot be read. TestRestoreModelWithArchives covers their data.
	archives []model.Archive
	// listErr is the error of listing the archives. forbidden has the archives that are older than the namespace.
	listErr   error
	forbidden map[string]string
	// old is the old cluster of a restore into a new cluster, and oldClaims lists its PVCs.
	old       model.Cluster
	oldClaims []string
	// answer changes what a restored member answers, and keys is how many it has. stuck is a member whose image can't be pulled.
	answer func(m *model.Member)
	keys   int64
	stuck  string
	// template is the revision of the pod template, and revisions has the revision of each member's pod.
	template  string
	revisions map[string]string
	// hasSmallTrial is true if the pods of the trial fail after the request to build the data.
	hasSmallTrial bool
	// built is true for each member whose new volume has the restored data.
	built map[string]bool
	// hasNoLogs is true if the logs of pods cannot be read.
	hasNoLogs bool
	// hibernated: the Etcd has no replicas.
	hibernated bool
	// intact is true if every member still has its data, so that the task only starts the members. hash and hashErr are the result of reading
	// their keys.
	intact  bool
	hash    string
	hashErr error
	// hasClients is true if each tick adds a write while a quorum serves the old data. writes counts them.
	hasClients bool
	writes     int64
	// keepsOldBackup is true if the last full snapshot has all these writes.
	keepsOldBackup bool
	// unfinished is the StatefulSet's annotation that names an unfinished restore.
	unfinished string
	// onStoppedRead changes the pod that reads a member's data after the members were stopped. It may be nil.
	onStoppedRead func(m *restore.Member)
}

func newRestoreSim(t testing.TB) *sim {
	s := newSim(t, 3, v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{
		Source: v1alpha1.RestoreFromSurvivor, CompareBackup: new(true), Archive: v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume},
	}})
	s.druid, s.task.Spec.Finish, s.task.Spec.ClusterRef.Kind = true, new(true), "Etcd"
	r := &simRestore{s: s, keys: restoredKeys, answer: func(*model.Member) {}, template: goodTemplate, revisions: map[string]string{}}
	r.built = map[string]bool{}
	r.Set, r.Store = restore.Set{Exists: true, UID: "set", Replicas: 3}, true
	for _, named := range s.task.Spec.Members {
		s.objects[named.Name].Spec.ClusterRef.Kind = "Etcd"
		r.Members = append(r.Members, restore.Member{
			Name: named.Name, Declared: model.DeclaredLayout{DataLayout: model.DataLayout{Data: "data/etcd"}, Certain: true},
			Claims: []restore.Claim{{Name: "data-" + named.Name, UID: s.uid("claim"), Volume: s.claims["data-"+named.Name].volume}},
		})
	}
	s.restore = r
	r.tick()
	return s
}

// newStartSim is a cluster with intact data that is scaled to zero.
func newStartSim(t testing.TB) *sim {
	s := newRestoreSim(t)
	s.restore.intact, s.restore.hash, s.restore.Set.Replicas = true, "surveyed", 0
	s.restore.each(func(m *restore.Member) { m.Pod = restore.Pod{} })
	return s
}

// tick is the StatefulSet's controller. Once a claim has been replaced, no member may start on an old volume.
func (r *simRestore) tick() {
	waits := r.Set.Replicas == 0
	r.each(func(m *restore.Member) {
		if !waits {
			r.createPod(m)
		}
		waits = waits || (r.Set.Ordered && !r.serves(m))
	})
	if r.hasClients && r.servesOldData() {
		r.writes++
	}
	unplaced := slices.ContainsFunc(r.Members, func(m restore.Member) bool { return !m.Claims[0].Placed() && !m.Pod.Held })
	if r.hasReplacedClaim() && unplaced && !r.s.etcd.suspended {
		r.s.violate("etcd-druid may start a member on its old volume")
	}
}

func (r *simRestore) servesOldData() bool {
	return r.intact && !r.hasReplacedClaim() && slices.ContainsFunc(r.Members, func(m restore.Member) bool { return r.serves(&m) })
}

func (r *simRestore) hasReplacedClaim() bool {
	return slices.ContainsFunc(r.Members, func(m restore.Member) bool { return m.Claims[0].Placed() })
}

func (r *simRestore) createPod(m *restore.Member) {
	if m.Pod.Exists {
		return
	}
	r.revisions[m.Name] = r.template
	if m.Pod = (restore.Pod{Exists: true, UID: r.s.uid("pod"), Gated: r.Set.Gated}); r.Set.Gated {
		return
	}
	m.Pod.Node, m.Pod.Address = "node-"+m.Name, "192.0.2.1"
	if r.hasReplacedClaim() && !m.Claims[0].Placed() {
		r.s.violate("%s starts on its old volume", m.Name)
	}
}

func (r *simRestore) deletePod(member, uid string) {
	m := r.member(member)
	if m.Pod.UID != uid {
		return
	}
	if r.runsRestored(m) || (m.Pod.Lost && !m.Pod.Fenced) {
		r.s.violate("the pod of %s is deleted although etcd may run there", member)
	}
	m.Pod = restore.Pod{}
}

func (r *simRestore) isStuck(m *restore.Member) bool {
	return m.Name == r.stuck || (m.Pod.Exists && r.revisions[m.Name] == badTemplate)
}

// serves reports whether a member runs with the restored data, and has a quorum. Only then is its pod ready.
func (r *simRestore) serves(m *restore.Member) bool {
	running := 0
	r.each(func(other *restore.Member) {
		if r.runsRestored(other) {
			running++
		}
	})
	return r.runsRestored(m) && running >= model.Quorum(len(r.Members))
}

func (r *simRestore) each(do func(m *restore.Member)) {
	for i := range r.Members {
		do(&r.Members[i])
	}
}

func (r *simRestore) member(name string) *restore.Member {
	return &r.Members[slices.IndexFunc(r.Members, func(m restore.Member) bool { return m.Name == name })]
}

func (r *simRestore) runsRestored(m *restore.Member) bool {
	return m.Pod.Node != "" && (m.Claims[0].Placed() || r.intact) && !r.isStuck(m)
}

func (r *simRestore) cluster(context.Context, model.Key) (*model.Cluster, error) {
	if r.s.onObserve != nil {
		r.s.onObserve(r.s.calls)
	}
	c := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}}
	c.Etcd = known(model.Etcd{UID: "etcd", Suspended: r.s.etcd.suspended, ProtectionDisabled: r.s.etcd.suspended, SuspendedBy: r.s.etcd.by})
	if r.hibernated {
		c.Wanted = known(0)
	}
	c.Backups, c.Set = known(model.Backups{}), known(model.StatefulSet{UID: r.Set.UID, UpdateRevision: r.template, UnfinishedRestore: r.unfinished})
	c.Backups.Value.Full = model.Snapshot{Revision: simRevision / 2, Time: time.Unix(2, 0)}
	r.each(func(m *restore.Member) {
		pod := model.Pod{Ready: map[bool]string{true: "True"}[r.serves(m)], RevisionHash: r.revisions[m.Name]}
		if r.isStuck(m) {
			pod.Etcd = model.Container{Image: "etcd:typo", State: "Waiting", Reason: "ErrImagePull"}
		}
		c.Members = append(c.Members, model.Member{
			Name: m.Name, Pod: m.Name, NoLease: true, PodState: known(pod), Claim: known(model.Claim{Volume: m.Claims[0].Volume, Phase: "Bound"}),
		})
		if r.runsRestored(m) && (!r.hasClients || r.hasReplacedClaim()) {
			c.Backups.Value.Full.Revision = restoredRevision
		}
	})
	if r.keepsOldBackup {
		c.Backups.Value.Full.Revision = simRevision + r.writes
	}
	if r.hasClients {
		c.Backups.Value.Delta = model.Snapshot{Revision: simRevision + r.writes, Time: r.s.clock}
	}
	return c, r.s.count(func() error { return nil })
}

func (r *simRestore) query(_ context.Context, c *model.Cluster) error {
	for i := range c.Members {
		m := &c.Members[i]
		if m.Live = known(model.Live{Err: "connection refused", Reached: true}); r.runsRestored(r.member(m.Name)) {
			m.Live, m.ClusterID, m.Revision = known(model.Live{Serves: r.serves(r.member(m.Name)), Reached: true}), known("c2"), known(restoredRevision)
			if r.intact && !r.hasReplacedClaim() {
				m.ClusterID, m.Revision, m.RaftAppliedIndex = known("c1"), known(simRevision+r.writes), known(9+r.writes)
			}
			r.answer(m)
		}
	}
	return nil
}

func (r *simRestore) unfenced(context.Context, *model.Cluster, []v1alpha1.RestoreData) ([]string, error) {
	return nil, nil
}

func (r *simRestore) ReadRestore(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) (*restore.Objects, error) {
	o := r.Objects
	o.Members = slices.Clone(o.Members)
	for i := range o.Members {
		o.Members[i].Claims = slices.Clone(o.Members[i].Claims)
	}
	return &o, nil
}

// ended is a pod that has ended with a result.
func (r *simRestore) ended(result restore.Found) restore.Worker {
	text, _ := json.Marshal(result)
	r.Left = true
	return restore.Worker{Exists: true, Done: true, Result: string(text), Created: r.s.clock}
}

func (r *simRestore) SurveyData(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, members []string) error {
	return r.s.call(func() error {
		sound := restore.Found{Sound: true, ClusterID: "c1", Term: 2, Index: 9, Revision: simRevision, Layout: restore.Layout{Data: "data/etcd"}}
		r.each(func(m *restore.Member) {
			sound.Voters = append(sound.Voters, restore.Voter{Name: m.Name, PeerURLs: []string{"https://" + m.Name + ".peer:2380"}})
		})
		addLog(&sound, "first", sound.Index)
		sound.Written = time.Unix(3, 0)
		sound.Hashes = []v1alpha1.RestoreHash{{Revision: simRevision, Hash: "surveyed"}}
		for _, name := range members {
			r.member(name).Reader = r.ended(map[bool]restore.Found{true: sound, false: {Empty: true, Blank: true}}[name == "main-2" || r.intact])
			r.member(name).Reader.Node, r.member(name).Standby = "node-"+name, restore.Worker{}
			if r.Set.Gated && r.onStoppedRead != nil {
				r.onStoppedRead(r.member(name))
			}
		}
		return nil
	})
}

func (r *simRestore) PrepareSurvey(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, members []string) error {
	return r.s.call(func() error {
		for _, name := range members {
			r.member(name).Standby = restore.Worker{Exists: true, Running: true, Node: "node-" + name, Created: r.s.clock}
		}
		return nil
	})
}

func (r *simRestore) ReadBackup(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask, model.Snapshot) error {
	return r.s.call(func() error { r.BackupReader = r.ended(restore.Found{Sound: true, Revision: 1}); return nil })
}

func (r *simRestore) StopMembers(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask, string, []string) error {
	r.s.has(safety.StopsMember)
	return r.s.call(func() error {
		if r.hasClients && r.servesOldData() {
			r.judgeStopOfQuorum()
		}
		if r.Set.Replicas > 0 || !r.Set.Gated {
			r.Set.Generation++
		}
		r.Set.Replicas, r.Set.Gated = 0, true
		r.each(func(m *restore.Member) {
			if r.s.retained[m.Claims[0].Volume] = true; !m.Pod.Lost { // No kubelet ends a pod on a lost node.
				m.Pod = restore.Pod{}
			}
		})
		return nil
	})
}

func (r *simRestore) StartMembers(_ context.Context, _ *model.Cluster, _ string, replicas int) error {
	return r.s.call(func() error { r.Set.Replicas, r.Set.Gated = replicas, false; return nil })
}

// work gives a request to a member's Maker, which does the work at once. A small pod may fail instead.
func (r *simRestore) work(request restore.Request) *restore.Worker {
	m := r.member(request.Job.Member.Name)
	w := &m.Maker
	if !w.Exists {
		*w = restore.Worker{Exists: true, Running: true, IsPlaced: true, IsSmall: request.Work == restore.Try, Created: r.s.clock}
		w.Node, w.Address = "node-"+m.Name, r.s.uid("address")
	}
	r.Left, w.Work, w.Sender, w.Draft, w.Ready = true, request.Work, request.Sender, request.Draft, true
	if request.Work == restore.Build && w.IsSmall && r.hasSmallTrial {
		w.Failures = 1
	} else if request.Work == restore.Build {
		m.Claims[0].NewVolume, w.Made = "new-"+m.Name, restore.Made{ClusterID: "c2", Revision: restoredRevision, Digest: "digest"}
	}
	return w
}

func (r *simRestore) RequestSender(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, request restore.Request) error {
	r.s.has(safety.MakesVolume)
	return r.s.call(func() error {
		isFromMember := request.Job.FromMember != "" && !request.Job.AddLog
		if data := restore.DataOf(r.s.task.Status.Restore.Data, request.Job.FromMember); request.Work == restore.Build && isFromMember &&
			(!r.Set.Gated || !restore.IsTrue(data.Stopped)) {
			r.s.violate("the data is built from a member that was not read after the stop")
		}
		isNew := !r.member(request.Job.Member.Name).Maker.Exists
		w := r.work(request)
		if w.IsSender = true; isNew && (request.MountsSource || request.Work == restore.Build) {
			w.OldVolumesOf = request.Job.FromMember
		}
		if w.IsMute = r.hasNoLogs && w.Work == restore.Build && !request.ExitsToReport; w.Made.Digest != "" && !w.IsMute {
			w.Made.Source, w.Made.Keys, r.built[request.Job.Member.Name] = true, restoredKeys, true
			if r.hasClients { // The snapshot is current until the first write.
				w.Made.From.Revision, w.Made.Rehearsed = simRevision, request.Job.Rehearse
			}
		}
		return nil
	})
}

func (r *simRestore) RequestTargets(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, requests []restore.Request) error {
	r.s.has(safety.MakesVolume)
	return r.s.call(func() error {
		for _, request := range requests {
			isSender := func(m restore.Member) bool { return m.Maker.IsSender && m.Maker.Address == request.Sender }
			if w := r.work(request); slices.ContainsFunc(r.Members, isSender) {
				w.Done = w.Made.Digest != ""
				r.built[request.Job.Member.Name] = w.Done
			} else if !w.Done {
				w.Ready, w.Made = false, restore.Made{}
			}
		}
		return nil
	})
}

func (r *simRestore) RemoveMakers(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, members []string) error {
	return r.s.call(func() error {
		for _, name := range members {
			r.member(name).Maker = restore.Worker{}
		}
		return nil
	})
}

func (*simRestore) AddPartition(context.Context, *model.Cluster, string) error { return nil }

func (*simRestore) awaitElection(context.Context, model.Key) {}

func (*simRestore) hasSeenNoElection(model.Key) bool { return false }

func (r *simRestore) RetainRestored(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	r.each(func(m *restore.Member) {
		if !r.built[m.Name] {
			r.s.violate("the task passes its point of no return, although %s has no new data", m.Name)
		}
	})
	return r.s.call(func() error { return nil })
}

func (r *simRestore) PlaceVolumes(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, members ...string) error {
	// The controller can crash between two members.
	for _, member := range members {
		if err := r.s.call(func() error { c := &r.member(member).Claims[0]; c.Volume = c.NewVolume; return nil }); err != nil {
			return err
		}
	}
	return nil
}

func (r *simRestore) HoldUnplaced(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, member string) error {
	r.s.has(safety.StopsMember)
	return r.s.call(func() error {
		r.member(member).Pod = restore.Pod{Exists: true, Gated: true, Held: true, Deleting: true}
		return nil
	})
}

func (r *simRestore) ReleasePlaced(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, member string) error {
	return r.s.call(func() error { r.member(member).Pod = restore.Pod{}; return nil })
}

func (r *simRestore) RemoveWorkers(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, all bool) error {
	return r.s.call(func() error {
		var none restore.Worker
		r.each(func(m *restore.Member) { m.Reader, m.Standby, m.Maker = none, none, none })
		r.BackupReader, r.Left = none, r.Left && !all
		return nil
	})
}

func (r *simRestore) RemoveReaders(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	return r.s.call(func() error {
		r.each(func(m *restore.Member) { m.Reader, m.Standby = restore.Worker{}, restore.Worker{} })
		return nil
	})
}

func (r *simRestore) ReleaseVolumes(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	return r.s.call(func() error { return nil })
}

func (r *simRestore) countKeys(context.Context, *model.Cluster, string, int64) (int64, bool, error) {
	return r.keys, true, r.s.call(func() error { return nil })
}

func (r *simRestore) hashKeys(context.Context, *model.Cluster, string, int64) (string, error) {
	return r.hash, r.s.call(func() error { return r.hashErr })
}

func (r *simRestore) MarkUnfinished(_ context.Context, _ *model.Cluster, task string) error {
	return r.s.call(func() error { r.unfinished = task; return nil })
}

func (r *simRestore) queryQuickly(ctx context.Context, c *model.Cluster) error {
	return r.query(ctx, c)
}

func (r *simRestore) listArchives(context.Context, ...model.Cluster) ([]model.Archive, error) {
	return r.archives, r.listErr
}

func (r *simRestore) SurveyArchive(_ context.Context, _ *model.Cluster, _ *v1alpha1.EtcdMemberTask, a *v1alpha1.RestoreArchive) error {
	return r.s.call(func() error {
		r.ArchiveReaders = map[string]restore.Worker{a.Name: r.ended(restore.Found{Err: "input/output error"})}
		return nil
	})
}

func (r *simRestore) ReleaseArchives(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	return r.s.call(func() error {
		r.ArchiveReaders = nil
		return nil
	})
}

func (r *simRestore) FindForbiddenArchives(context.Context, *v1alpha1.EtcdMemberTask, []model.Archive) (map[string]string, error) {
	return r.forbidden, nil
}

func (r *simRestore) FindOldClaims(context.Context, string, string) (claims, templates []string, err error) {
	return r.oldClaims, nil, nil
}

func (r *simRestore) oldCluster(context.Context, string, string) (*model.Cluster, error) {
	return new(r.old), nil
}
