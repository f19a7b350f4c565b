package roll_test

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const gi = int64(1) << 30

// observed is what Look is given: a healthy cluster of three members that a set runs and main-0 leads, and a task.
type observed struct {
	c *model.Cluster
	w *model.Workload
	t *v1alpha1.EtcdMemberTask
}

func live[T any](v T) model.Fact[T] { return model.Known(v, model.SourceLive, now) }

func told[T any](v T) model.Fact[T] { return model.Known(v, model.SourceWorkload, now) }

func rollVolumes(class, size string) v1alpha1.TaskConfig {
	r := &v1alpha1.RollVolumes{StorageClassName: class}
	if size != "" {
		q := resource.MustParse(size)
		r.Size = &q
	}
	return v1alpha1.TaskConfig{RollVolumes: r}
}

// byRejoin makes a roll of volumes request the method Rejoin.
func byRejoin(config v1alpha1.TaskConfig) v1alpha1.TaskConfig {
	config.RollVolumes.Method = v1alpha1.RollByRejoin
	return config
}

func observe(config v1alpha1.TaskConfig) *observed {
	o := &observed{
		c: &model.Cluster{
			Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Wanted: told(3), PodsRead: true,
			Set: told(model.StatefulSet{UID: "set-1", Replicas: 3, UpdateRevision: "r1", UpdateStrategy: "OnDelete", PodManagement: "Parallel"}),
		},
		w: &model.Workload{
			ClaimTemplates: []model.ClaimTemplate{{Name: "data", StorageClass: "slow", Size: 10 * gi}}, ReadinessProbe: true, Keeper: model.KeeperAgent,
			Budgets: told([]model.Budget{{Name: "main", Spare: 1}}),
			Classes: told(map[string]model.StorageClass{"slow": {Name: "slow"}, "fast": {Name: "fast"}, "elastic": {Name: "elastic", Expandable: true}}),
		},
		t: &v1alpha1.EtcdMemberTask{UID: "task-1", Spec: v1alpha1.EtcdMemberTaskSpec{Config: config, Desired: v1alpha1.DesiredRun}},
	}
	for i := range 3 {
		name := fmt.Sprintf("main-%d", i)
		o.c.Members = append(o.c.Members, model.Member{
			Name: name, Pod: name, ID: live(id(i)), ClusterID: live("c1"), Version: live("3.6.12"), DBSize: live(int64(100)), DBSizeInUse: live(int64(60)),
			Alarms: live([]string{}), Live: live(model.Live{Serves: true, Leader: id(0), List: list(0, 1, 2)}),
			PodState: told(model.Pod{UID: "pod-" + name, Phase: "Running", Ready: "True", RevisionHash: "r1", OwnerUID: "set-1", Created: now.Add(-24 * time.Hour),
				Etcd: model.Container{Name: "etcd", State: "Running", Ready: true}}),
			Claim: told(model.Claim{Name: "data-" + name, UID: "claim-" + name, Phase: "Bound", Volume: "pv-" + name, StorageClass: "slow",
				Requested: 10 * gi, Capacity: 10 * gi, ReclaimPolicy: "Delete", Created: now.Add(-24 * time.Hour)}),
		})
		o.t.Spec.Members = append(o.t.Spec.Members, v1alpha1.TaskMember{Name: name})
	}
	return o
}

func id(i int) string { return fmt.Sprintf("%da", i) }

// list is a membership of the members with these ordinals.
func list(ordinals ...int) []model.Listed {
	var l []model.Listed
	for _, i := range ordinals {
		l = append(l, model.Listed{ID: id(i), Name: fmt.Sprintf("main-%d", i), PeerURLs: []string{fmt.Sprintf("https://main-%d.peer:2380", i)}, ClientURLs: []string{"x"}})
	}
	return l
}

// lists has all members tell a membership.
func (o *observed) lists(l []model.Listed) {
	for i := range o.c.Members {
		o.c.Members[i].Live.Value.List = l
	}
}

// silent has a member say nothing, for a reason.
func (o *observed) silent(i int, l model.Live) {
	m := &o.c.Members[i]
	m.Live = live(l)
	m.Alarms, m.DBSize, m.DBSizeInUse = model.Fact[[]string]{}, model.Fact[int64]{}, model.Fact[int64]{}
}

// druid has an Etcd run the cluster.
func (o *observed) druid(e model.Etcd) {
	o.c.Key.Kind = model.KindEtcd
	if e.StorageClass == "" {
		e.StorageClass = "slow"
	}
	o.c.Etcd = told(e)
}

// refusedCapacity is an Etcd whose storageCapacity was changed, which druid can't carry out.
func refusedCapacity(size string) model.Etcd {
	q := resource.MustParse(size)
	return model.Etcd{
		Generation: 2, ObservedGeneration: 1, StorageCapacity: q.Value(), LastOperation: model.Operation{Type: "Reconcile", State: "Error"},
		LastErrors: []model.Error{{Code: "ERR_SYNC_STATEFULSET", Description: "spec: Forbidden: updates to statefulset spec for fields other than 'replicas' are forbidden"}},
	}
}

// static has the members' class no provisioner, and its largest volume that no claim uses of this size.
func static(o *observed, largest int64) {
	o.w.Classes.Value["slow"] = model.StorageClass{Name: "slow", Static: true, Available: told(largest)}
}

// leases has members hold the Leases of their backup sidecars.
func (o *observed) leases(members ...int) {
	for _, i := range members {
		o.c.Members[i].LeaseRole = told("Member")
	}
}

// step records steps.
func (o *observed) step(names ...step.Name) {
	for _, name := range names {
		o.t.Status.Steps = append(o.t.Status.Steps, v1alpha1.TaskStep{Name: string(name)})
	}
}

// kept records a kept manifest, and keeps it.
func (o *observed) kept(uid, strategy string) {
	o.t.Status.Workload = &v1alpha1.TaskWorkload{OldSetUID: v1alpha1.UID(uid), UpdateStrategy: strategy}
	o.w.Manifest = &model.Manifest{SetUID: uid, UpdateStrategy: strategy}
}

// facts are what a case of TestLook wants to see of a View, by name.
func facts(v view.View) map[string]any {
	f := map[string]any{
		"known": v.Membership.Known, "why": v.Membership.Why, "voters": v.Membership.Voters, "learners": v.Membership.Learners, "leader": v.Membership.Leader,
		"strangers": strings.Join(v.Membership.Strangers, " "), "split": v.Membership.Split, "operation": v.Operation, "unread": v.Unread, "wanted": v.Wanted,
		"set": v.Workload.Set, "right": v.Workload.Right, "wrong": v.Workload.Wrong, "kept": v.Workload.Kept, "orphaned": v.Workload.Orphaned,
		"held": v.Workload.StrategyHeld, "lost": v.Workload.StrategyLost, "capacity": v.Workload.CapacitySet, "ours": v.Workload.SuspendedByUs, "budgets": strings.Join(v.Workload.Budgets, " "),
		"keeper": v.Workload.Keeper, "novolume": v.Storage.NoVolume, "user": v.Workload.BudgetUser,
		"spare": v.Workload.Spare, "expand": v.Storage.Expand, "small": v.Storage.TooSmall, "backup": v.Storage.NoBackup, "missing": v.Storage.ClassMissing,
		"immutable": v.Storage.Immutable, "unsupported": v.Storage.Unsupported, "canary": v.Storage.Canary, "proved": v.Task.Proved, "soak": v.Task.Soak != nil,
		"to": v.Task.MoveTo, "begun": v.Task.Begun, "compared": v.Task.Compared, "unequal": v.Task.Unequal, "free": v.Task.MinimumFree, "members": len(v.Members),
	}
	for _, m := range v.Members {
		set := func(key string, value any) { f[m.Name+"."+key] = value }
		set("wanted", m.Wanted)
		set("task", m.Task)
		set("listed", m.Listed)
		set("id", m.ID)
		set("answers", m.Answers)
		set("votes", m.Votes)
		set("serves", m.Serves)
		set("unknown", m.Unknown)
		set("why", m.Why)
		set("alarms", strings.Join(m.Alarms, " "))
		set("version", m.Version)
		set("db", m.DB)
		set("free", m.Free)
		set("pod", m.Pod.Exists)
		set("podUnknown", m.Pod.Unknown)
		set("class", m.Pod.Class)
		set("ready", m.Pod.Ready)
		set("pending", m.Pod.Pending)
		set("current", m.Pod.Current)
		set("owned", m.Pod.Owned)
		set("claimsUnknown", m.ClaimsUnknown)
		set("claims", len(m.Claims))
		set("phase", m.Record.Phase)
		for i, c := range m.Claims {
			key := []string{"claim", "wal"}[i]
			set(key+".right", c.Right)
			set(key+".wrong", c.Wrong)
			set(key+".bound", c.Bound)
			set(key+".volume", c.Volume)
			set(key+".retained", c.Retained)
			set(key+".fresh", c.Fresh)
			set(key+".dying", c.Terminating)
			set(key+".held", c.Held)
			set(key+".resize", c.Resize)
		}
	}
	return f
}

func leadBy(o *observed, id string) {
	for i := range o.c.Members {
		o.c.Members[i].Live.Value.Leader = id
	}
}

func unstarted(o *observed, learner bool) {
	l := list(0, 1, 2)
	l[2].Name, l[2].ClientURLs, l[2].Learner = "", nil, learner
	o.lists(l)
}

func etcdIs(o *observed, c model.Container) { o.c.Members[2].PodState.Value.Etcd = c }

func alarm(o *observed, id string) {
	o.c.Members[0].Live.Value.Alarms = []model.Alarm{{MemberID: id, Type: "CORRUPT"}}
}

func elastic(o *observed) {
	o.w.ClaimTemplates[0].StorageClass = "elastic"
	for i := range o.c.Members {
		o.c.Members[i].Claim.Value.StorageClass = "elastic"
	}
}

func grown(o *observed, is model.Claim) {
	elastic(o)
	c := &o.c.Members[1].Claim.Value
	c.Requested, c.Capacity, c.NeedsPod, c.NeedsPodSince, c.ResizeFailed = 20*gi, is.Capacity, is.NeedsPod, is.NeedsPodSince, is.ResizeFailed
}

func wal(o *observed, class string) {
	for i := range o.c.Members {
		c := o.c.Members[i].Claim.Value
		c.Name, c.UID, c.StorageClass, c.Requested, c.Capacity = "wal-"+o.c.Members[i].Name, "wal-"+c.UID, class, gi, gi
		o.c.Members[i].OtherClaims = []model.Claim{c}
	}
}

func renew(c v1alpha1.TaskConfig) v1alpha1.TaskConfig {
	c = *c.DeepCopy()
	yes := true
	c.RollVolumes.Renew = &yes
	return c
}

func attributes(class string) v1alpha1.TaskConfig {
	return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{VolumeAttributesClassName: class}}
}

func backup(o *observed, at time.Time) {
	o.c.Backups = told(model.Backups{Full: model.Snapshot{Time: at}, FullInterval: 24 * time.Hour})
}
