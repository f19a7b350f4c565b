package executor

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func (s *sim) observe(_ context.Context, t *v1alpha1.EtcdMemberTask) (c *model.Cluster, w *model.Workload, err error) {
	if s.onObserve != nil {
		s.onObserve(s.calls)
	}
	err = s.count(func() error {
		c, w = s.look()
		w.EarlyCopies = s.observeEarlyCopies(t)
		if m := memberBeingMoved(t); m != nil {
			w.Copy = s.copyState(moveOf(m, m.Name))
		}
		for i := 0; s.join == nil && isHeldDown(w.Copy) && i < len(c.Members); i++ {
			c.Members[i].Live = model.Fact[model.Live]{}
		}
		s.observeJoin(c, w)
		return s.storm.hide(c, w)
	})
	return c, w, err
}

func known[T any](v T) model.Fact[T] { return model.Known(v, model.SourceLive, time.Time{}) }

func (s *sim) look() (*model.Cluster, *model.Workload) {
	wanted := s.replicas
	if s.hibernated {
		wanted = 0
	}
	c := &model.Cluster{ClaimIntent: s.intent, Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Wanted: known(wanted), PodsRead: true}
	w := &model.Workload{
		ReadinessProbe: true, Keeper: model.KeeperAgent, Budgets: known(s.budgets()),
		Classes: known(map[string]model.StorageClass{"slow": {Name: "slow", Expandable: s.expand}, "fast": {Name: "fast"}}),
	}
	taken := map[string]model.VolumeSnapshot{}
	for claim, at := range s.snapshots {
		taken[claim] = model.VolumeSnapshot{Name: "snapshot-" + claim, Ready: s.ticks > at+2}
	}
	w.Snapshots, w.Measurements, w.Hashed = known(taken), s.measurements(), slices.Clone(s.hashed)
	if s.task != nil && s.task.Spec.Config.Replace != nil {
		nodes := map[string]model.Node{}
		for pod, p := range s.pods {
			nodes["node-"+pod] = model.Node{Ready: "True", OutOfService: p.lost}
		}
		w.Nodes = known(nodes)
	}
	if s.druid {
		c.Key.Kind = model.KindEtcd
		c.Etcd = known(model.Etcd{UID: "etcd", Generation: 1, ObservedGeneration: 1, Suspended: s.etcd.suspended, ProtectionDisabled: s.etcd.suspended || s.etcd.by != "", SuspendedBy: s.etcd.by, StatusMembers: wanted,
			LastOperation: model.Operation{State: "Succeeded"}, StorageCapacity: s.etcd.capacity, StorageClass: "slow"})
	}
	if w.SizePinned = s.etcd.pinned; s.etcd.sleeps {
		c.Wanted, c.Etcd.Value.StatusMembers = known(0), 0
	}
	from := s.set
	if s.set != nil {
		c.Set = known(model.StatefulSet{UID: s.set.uid, Replicas: wanted, UpdateRevision: s.revision, CurrentRevision: s.revision,
			UpdateStrategy: s.set.strategy, PodManagement: s.set.management, Generation: 1, ObservedGeneration: 1})
	} else {
		c.NoSet = true
		from = s.manifest
	}
	if from != nil {
		w.ClaimTemplates = []model.ClaimTemplate{{Name: "data", StorageClass: from.class, Size: from.size}}
	}
	if s.task != nil && s.task.Spec.Config.Upgrade != nil {
		w.Template = s.templateOf()
	}
	if s.movesData && s.revision == newImage {
		w.Restarts = map[string]model.Restart{}
		for pod := range s.pods {
			w.Restarts[pod] = model.Restart{Data: model.DataPlace{Ephemeral: "it moves"}}
		}
	}
	if s.manifest != nil {
		w.Manifest = &model.Manifest{SetUID: s.manifest.uid, UpdateStrategy: s.manifest.strategy, Stale: s.stale()}
	}
	if s.proof > 0 {
		w.Proof = model.Proof{Left: true, Pods: 1}
		if s.proof > 2 {
			w.Proof.Mounted = 1
		}
	}
	var list []model.Listed
	for pod, m := range s.members {
		list = append(list, model.Listed{ID: m.id, Name: pod, ClientURLs: []string{"x"}, PeerURLs: []string{"https://" + pod + ".main-peer:2380"}, Learner: m.learner})
	}
	for i := range s.replicas {
		pod := fmt.Sprintf("main-%d", i)
		m := model.Member{Name: pod, Pod: pod, HasEtcdMember: true}
		if p := s.pods[pod]; p != nil {
			state := model.Pod{UID: p.uid, Phase: "Running", Created: s.clock.Add(-time.Duration(p.age) * time.Second), OwnerUID: p.owner, RevisionHash: p.revision,
				Ready: "False", Etcd: model.Container{Name: "etcd", State: "Running"}}
			state.Node = "node-" + pod
			if !p.runs() && !p.restarts && !p.lost {
				state.Phase = "Pending"
			}
			if p.unmounted {
				state.ReadySince = state.Created
			}
			if s.serving(pod) && s.quorum() {
				state.Ready = "True"
			}
			if p.stopping > 0 {
				state.Deleting = s.clock
			}
			m.PodState = known(state)
			m.Live = s.ask(pod, list)
			if m.Live.Value.Err == "" {
				m.ID, m.ClusterID, m.Version = known(s.dataID(pod)), known("c1"), known(s.versionOf(pod))
				m.DBSize, m.DBSizeInUse, m.DBSizeQuota, m.Revision = known(s.db[pod]), known(s.used[pod]), known[int64](simQuota), known[int64](simRevision)
				m.RaftAppliedIndex = known(simRevision + s.applied[pod])
				if s.full {
					m.Alarms = known([]string{"NOSPACE"})
				}
				m.Volume = model.Known(model.Volume{Available: 400 * mega, AvailableKnown: s.measuring == nil, Capacity: 512 * mega}, model.SourceAgent, s.clock)
			}
		} else {
			m.NoPod = true
			m.Live = known(model.Live{Err: "it has no pod", NotAsked: true})
		}
		if claim := s.claims["data-"+pod]; claim != nil {
			x := model.Claim{Name: "data-" + pod, UID: claim.uid, Phase: "Bound", Volume: claim.volume, StorageClass: claim.class, Requested: claim.size,
				Capacity: claim.capacity, ReclaimPolicy: "Delete", NeedsPod: claim.needsPod, Created: claim.created}
			if s.retained[claim.volume] {
				x.ReclaimPolicy = "Retain"
			}
			if claim.deleting {
				x.Deleting = s.clock
			}
			m.Claim = known(x)
		} else {
			m.NoClaim = true
		}
		c.Members = append(c.Members, m)
	}
	return c, w
}

func (s *sim) dataID(pod string) string {
	if c := s.claims["data-"+pod]; c != nil && s.data[c.volume] != nil {
		return s.data[c.volume].id
	}
	return ""
}

func (s *sim) ask(pod string, list []model.Listed) model.Fact[model.Live] {
	p, m := s.pods[pod], s.members[pod]
	if !p.runs() || s.dataID(pod) == "" || s.dataID(pod) != m.id {
		return known(model.Live{Err: "connection refused", Reached: true})
	}
	if m.learner {
		return known(model.Live{Learner: true, Leader: s.members[s.leader].id})
	}
	var alarms []model.Alarm
	if s.corrupt != "" {
		alarms = append(alarms, model.Alarm{MemberID: s.corrupt, Type: "CORRUPT"})
	}
	live := model.Live{Alarms: alarms, StorageVersion: s.version, Serves: s.quorum() && s.leader != "" && !s.storm.ails(pod), List: list}
	if s.leader != "" {
		live.Leader = s.members[s.leader].id
	}
	return known(live)
}
