package roll_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestLook makes one thing of what was observed different at a time.
func TestLook(t *testing.T) {
	pods := v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}
	volumes := rollVolumes("fast", "")
	bigger := rollVolumes("", "20Gi")
	type want map[string]any
	for name, c := range map[string]struct {
		config v1alpha1.TaskConfig
		change func(o *observed)
		want   want
	}{
		"a healthy cluster": {pods, func(o *observed) {}, want{
			"known": true, "voters": 3, "learners": 0, "leader": "main-0", "strangers": "", "split": "", "operation": "", "unread": "", "wanted": 3, "members": 3,
			"set": view.SetPresent, "right": true, "budgets": "main", "spare": 1, "begun": false, "soak": false,
			"main-1.listed": view.Voter, "main-1.answers": true, "main-1.votes": true, "main-1.serves": true, "main-1.unknown": false, "main-1.id": "1a",
			"main-1.wanted": true, "main-1.task": true, "main-1.phase": v1alpha1.TaskMemberPending, "main-1.current": true, "main-1.owned": true, "main-1.class": view.PodAlive,
			"main-1.claims": 1, "main-1.claim.bound": true, "main-1.claim.retained": false, "main-1.claim.fresh": false, "main-1.free": int64(-1), "main-1.db": int64(100),
		}},

		// Who is a member.
		"two memberships": {pods, func(o *observed) { o.c.Members[1].Live.Value.List = list(0, 1) }, want{
			"known": false, "why": "main-0, main-1, main-2 return different lists", "leader": "", "main-0.listed": view.NotListed}},
		"two memberships, of which one is of a member that serves nothing": {pods, func(o *observed) {
			o.c.Members[1].Live.Value.List, o.c.Members[1].Live.Value.Serves = list(0, 1), false
		}, want{"known": true, "voters": 3}},
		"a learner that is still a voter to one": {pods, func(o *observed) {
			l := list(0, 1, 2)
			l[2].Learner = true
			o.c.Members[0].Live.Value.List = l
		}, want{"known": false}},
		"nobody serves": {pods, func(o *observed) {
			for i := range 3 {
				o.c.Members[i].Live.Value.Serves = false
			}
		}, want{"known": false, "why": "no member responds to linearizable reads", "leader": ""}},
		"nobody may be asked": {pods, func(o *observed) {
			for i := range 3 {
				o.silent(i, model.Live{Err: "reading Secret x: forbidden", NotAsked: true})
			}
		}, want{"known": false, "why": "no member responds to linearizable reads; main-0 could not be queried: reading Secret x: forbidden"}},
		"a serving member tells no membership, the others do": {pods, func(o *observed) { o.c.Members[0].Live.Value.List = nil }, want{"known": true, "leader": "main-0"}},
		"nobody tells it":            {pods, func(o *observed) { o.lists(nil); o.c.Members[2].Live.Value.ListErr = "denied" }, want{"known": false, "why": "main-2 did not return the member list: denied"}},
		"two leaders":                {pods, func(o *observed) { o.c.Members[1].Live.Value.Leader = id(1) }, want{"known": true, "leader": ""}},
		"one knows no leader":        {pods, func(o *observed) { o.c.Members[1].Live.Value.Leader = "" }, want{"leader": ""}},
		"the leader is nobody known": {pods, func(o *observed) { leadBy(o, "ff") }, want{"leader": ""}},
		"split": {pods, func(o *observed) { o.c.Members[2].ClusterID = live("c2") }, want{
			"split": "main-0, main-1 with cluster ID c1; main-2 with cluster ID c2"}},
		"another cluster than the task was begun on": {pods, func(o *observed) { o.t.Status.ClusterID = "c0" }, want{
			"split": "main-0, main-1, main-2 with cluster ID c1, but the task began on cluster ID c0"}},
		"the cluster that the task was begun on":                 {pods, func(o *observed) { o.t.Status.ClusterID = "c1" }, want{"split": ""}},
		"a cluster ID that somebody published is nobody's proof": {pods, func(o *observed) { o.c.Members[2].ClusterID = told("c2") }, want{"split": ""}},
		"a stranger by ID": {pods, func(o *observed) {
			o.lists(append(list(0, 1, 2), model.Listed{ID: "ff", PeerURLs: []string{"https://10.0.0.1:2380"}}))
		}, want{"strangers": "ff", "voters": 4}},
		"a stranger by name": {pods, func(o *observed) { o.lists(list(0, 1, 2, 3)) }, want{"strangers": "main-3", "voters": 4}},
		"a pod that is no longer wanted": {pods, func(o *observed) { o.c.Wanted = told(2); o.c.Set.Value.Replicas = 2 }, want{
			"strangers": "main-2", "main-2.wanted": false, "main-2.task": true, "main-2.listed": view.Voter}},
		"the entry that a member had before it lost its data": {pods, func(o *observed) {
			stale := list(2)[0]
			stale.ID = "2old"
			o.lists(append(list(0, 1, 2), stale))
		}, want{"strangers": "main-2 (2old)", "main-2.listed": view.Voter, "main-2.id": "2a", "voters": 4}},
		"a member that was removed and still runs":  {pods, func(o *observed) { o.lists(list(0, 1)) }, want{"main-2.listed": view.NotListed, "voters": 2, "strangers": ""}},
		"unstarted, by its peer URL":                {pods, func(o *observed) { unstarted(o, false); o.silent(2, model.Live{Err: "refused", Reached: true}) }, want{"main-2.listed": view.Unstarted, "main-2.id": "2a", "voters": 3, "strangers": ""}},
		"an unstarted learner":                      {pods, func(o *observed) { unstarted(o, true); o.silent(2, model.Live{Err: "refused", Reached: true}) }, want{"main-2.listed": view.UnstartedLearner, "voters": 2, "learners": 1}},
		"just started, and not yet in its own list": {pods, func(o *observed) { unstarted(o, false) }, want{"main-2.listed": view.Voter}},
		"a learner": {pods, func(o *observed) {
			l := list(0, 1, 2)
			l[2].Learner = true
			o.lists(l)
			o.c.Members[2].Live = live(model.Live{Learner: true, Leader: id(0)})
		}, want{"main-2.listed": view.Learner, "main-2.votes": false, "main-2.serves": false, "main-2.answers": true, "voters": 2, "learners": 1, "known": true, "leader": "main-0"}},
		"a learner by its own word alone": {pods, func(o *observed) { o.c.Members[2].Live = live(model.Live{Learner: true, Leader: id(0)}) }, want{
			"main-2.listed": view.Voter, "main-2.votes": false}},
		"its list alone counts not, if it is a learner": {pods, func(o *observed) {
			o.c.Members[2].Live = live(model.Live{Learner: true, Leader: id(2), Serves: true, List: list(2)})
		}, want{"known": true, "leader": "main-0"}},

		// What is not known.
		"down":                      {pods, func(o *observed) { o.silent(2, model.Live{Err: "connection refused", Reached: true}) }, want{"main-2.unknown": false, "main-2.answers": false, "main-2.why": "connection refused", "main-2.listed": view.Voter, "main-2.id": "2a", "main-2.db": int64(-1)}},
		"not asked":                 {pods, func(o *observed) { o.silent(2, model.Live{Err: "forbidden", NotAsked: true}) }, want{"main-2.unknown": true, "main-2.answers": false, "main-2.serves": false}},
		"refused":                   {pods, func(o *observed) { o.silent(2, model.Live{Err: "permission denied", Reached: true, Refused: true}) }, want{"main-2.unknown": true}},
		"nobody asked":              {pods, func(o *observed) { o.c.Members[2].Live = model.Fact[model.Live]{} }, want{"main-2.unknown": true, "main-2.why": "no query was sent"}},
		"nothing known":             {pods, func(o *observed) { o.c.Members = o.c.Members[:2] }, want{"members": 3, "main-2.unknown": true, "main-2.claimsUnknown": true, "main-2.podUnknown": false, "main-2.listed": view.Voter, "main-2.wanted": true}},
		"pods not read":             {pods, func(o *observed) { o.c.Members, o.c.PodsRead = o.c.Members[:2], false }, want{"main-2.podUnknown": true}},
		"a pod not read":            {pods, func(o *observed) { o.c.Members[2].PodState = model.Fact[model.Pod]{} }, want{"main-2.podUnknown": true, "main-2.pod": false}},
		"no pod":                    {pods, func(o *observed) { o.c.Members[2].PodState, o.c.Members[2].NoPod = model.Fact[model.Pod]{}, true }, want{"main-2.podUnknown": false, "main-2.pod": false}},
		"a claim unread":            {pods, func(o *observed) { o.c.Members[2].Claim = model.Fact[model.Claim]{} }, want{"main-2.claimsUnknown": true}},
		"no claim":                  {pods, func(o *observed) { o.c.Members[2].Claim, o.c.Members[2].NoClaim = model.Fact[model.Claim]{}, true }, want{"main-2.claimsUnknown": false, "main-2.claims": 0}},
		"a claim that no set makes": {pods, func(o *observed) { o.c.Members[2].Claim.Value.Name = "etcd-data" }, want{"main-2.claims": 1}},
		"a claim that no set makes can't be made again": {volumes, func(o *observed) { o.c.Members[2].Claim.Value.Name = "etcd-data" }, want{"main-2.claims": 0}},
		"what was left on a volume long ago": {pods, func(o *observed) {
			o.c.Members[2].Volume = model.Known(model.Volume{Available: gi, AvailableKnown: true}, model.SourceAgent, now.Add(-time.Hour))
		}, want{"main-2.free": int64(-1)}},
		"no set":          {pods, func(o *observed) { o.c.Set, o.c.NoSet = model.Fact[model.StatefulSet]{}, true }, want{"set": view.SetAbsent}},
		"a set unread":    {pods, func(o *observed) { o.c.Set = model.Fact[model.StatefulSet]{} }, want{"set": view.SetUnknown}},
		"a set deleted":   {pods, func(o *observed) { o.c.Set.Value.Deleting = now }, want{"set": view.SetDeleting}},
		"no workload":     {pods, func(o *observed) { o.w = nil }, want{"unread": "the workload could not be read", "spare": -1}},
		"budgets unread":  {pods, func(o *observed) { o.w.Budgets = model.Fact[[]model.Budget]{} }, want{"unread": "the PodDisruptionBudgets could not be read"}},
		"classes unread":  {volumes, func(o *observed) { o.w.Classes = model.Fact[map[string]model.StorageClass]{} }, want{"unread": "the StorageClasses could not be read", "missing": ""}},
		"no member known": {pods, func(o *observed) { o.c.Wanted = model.Fact[int]{} }, want{"wanted": 0, "main-0.wanted": false}},
		"leadership is moved without budgets": {v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{To: "main-1"}}, func(o *observed) { o.w = nil }, want{
			"unread": "", "to": "main-1"}},
		"databases are defragmented without budgets": {v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}, func(o *observed) { o.w.Budgets = model.Fact[[]model.Budget]{} }, want{
			"unread": "", "free": 0.1}},
		"a member of the task is gone without a trace": {pods, func(o *observed) {
			o.t.Spec.Members[2].Name = "other-2"
			o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "other-2", Phase: v1alpha1.TaskMemberInProgress}}
		}, want{"members": 4, "other-2.wanted": false, "other-2.task": true, "other-2.phase": v1alpha1.TaskMemberInProgress, "other-2.podUnknown": true, "other-2.claimsUnknown": true, "main-2.task": false}},

		// Pods.
		"crash loop":     {pods, func(o *observed) { etcdIs(o, model.Container{State: "Waiting", Reason: "CrashLoopBackOff"}) }, want{"main-2.class": view.PodDead}},
		"ended":          {pods, func(o *observed) { etcdIs(o, model.Container{State: "Terminated"}) }, want{"main-2.class": view.PodDead}},
		"starting":       {pods, func(o *observed) { etcdIs(o, model.Container{State: "Waiting", Reason: "PodInitializing"}) }, want{"main-2.class": view.PodStarting}},
		"pending":        {pods, func(o *observed) { o.c.Members[2].PodState.Value.Phase = "Pending" }, want{"main-2.pending": true}},
		"failed":         {pods, func(o *observed) { o.c.Members[2].PodState.Value.Phase = "Failed" }, want{"main-2.class": view.PodDead}},
		"outdated":       {pods, func(o *observed) { o.c.Members[2].PodState.Value.RevisionHash = "r0" }, want{"main-2.current": false}},
		"no revision":    {pods, func(o *observed) { o.c.Set.Value.UpdateRevision = ""; o.c.Members[2].PodState.Value.RevisionHash = "" }, want{"main-2.current": false}},
		"another set's":  {pods, func(o *observed) { o.c.Members[2].PodState.Value.OwnerUID = "set-0" }, want{"main-2.owned": false}},
		"readiness lost": {pods, func(o *observed) { o.c.Members[2].PodState.Value.Ready = "Unknown" }, want{"main-2.ready": false}},

		// Alarms.
		"its own alarm": {pods, func(o *observed) { o.c.Members[2].Alarms = live([]string{"NOSPACE"}) }, want{"main-2.alarms": "NOSPACE", "main-1.alarms": ""}},
		"an alarm of a silent one, by the others'": {pods, func(o *observed) { o.silent(2, model.Live{Err: "x"}); alarm(o, id(2)) }, want{"main-2.alarms": "CORRUPT", "main-1.alarms": ""}},
		"an alarm of another silent one's":         {pods, func(o *observed) { o.silent(2, model.Live{Err: "x"}); alarm(o, "ff") }, want{"main-2.alarms": ""}},
		"of one that says that it has none":        {pods, func(o *observed) { alarm(o, id(2)) }, want{"main-2.alarms": ""}},
		"data is corrupt": {pods, func(o *observed) {
			o.c.Members[2].DataCorrupt = told(model.Condition{Status: "True"})
		}, want{"main-2.alarms": "CORRUPT"}},

		// What others do.
		"an operation of druid's": {pods, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Processing", Description: "x "}})
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Processing: x"}},
		"druid is done":       {pods, func(o *observed) { o.druid(model.Etcd{LastOperation: model.Operation{State: "Succeeded"}}) }, want{"operation": ""}},
		"the Etcd is deleted": {pods, func(o *observed) { o.druid(model.Etcd{Deleting: now}) }, want{"operation": "the Etcd is being deleted"}},
		"an EtcdOpsTask":      {pods, func(o *observed) { o.druid(model.Etcd{}); o.c.Tasks = []model.Task{{Name: "snap"}} }, want{"operation": "EtcdOpsTask snap is not finished"}},
		"druid is asked":      {pods, func(o *observed) { o.druid(model.Etcd{ReconcileAsked: true}) }, want{"operation": "a reconciliation by etcd-druid was requested and has not started"}},
		"a spec that waits":   {pods, func(o *observed) { o.druid(model.Etcd{Generation: 2, ObservedGeneration: 1}) }, want{"operation": "the Etcd's spec was changed, and etcd-druid has not reconciled it yet"}},
		"the same, suspended by us": {bigger, func(o *observed) {
			o.druid(model.Etcd{Generation: 2, ObservedGeneration: 1, Suspended: true, SuspendedBy: "task-1"})
		}, want{"operation": "", "ours": true}},
		"the same, suspended by another task": {bigger, func(o *observed) { o.druid(model.Etcd{Suspended: true, SuspendedBy: "task-0"}) }, want{"ours": false}},
		"the same, suspended before":          {bigger, func(o *observed) { o.druid(model.Etcd{Generation: 2, ObservedGeneration: 1, Suspended: true}) }, want{"operation": "the Etcd's spec was changed, and etcd-druid has not reconciled it yet", "ours": false}},
		"the same, and changed by us": {bigger, func(o *observed) {
			o.druid(model.Etcd{Generation: 2, ObservedGeneration: 1, Suspended: true})
			o.step(step.SetCapacity)
		}, want{"operation": ""}},
		"the set is unseen": {pods, func(o *observed) { o.c.Set.Value.Generation = 2 }, want{"operation": "the StatefulSet was changed, and its controller has not observed the change yet"}},
		"the set replaces pods": {volumes, func(o *observed) {
			o.c.Set.Value.UpdateStrategy = "RollingUpdate"
			o.c.Members[2].PodState.Value.RevisionHash = "r0"
		}, want{"operation": "the StatefulSet's controller is replacing pods, because its template was changed"}},
		"the set replaces none": {volumes, func(o *observed) { o.c.Members[2].PodState.Value.RevisionHash = "r0" }, want{"operation": ""}},
		"the set is scaled":     {pods, func(o *observed) { o.c.Set.Value.Replicas = 4 }, want{"operation": "the StatefulSet requests 4 replicas, but the cluster should have 3 members"}},
		"a failed operation, before a task that does not cure it": {volumes, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Error"}})
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Error: "}},
		"a retry that druid has left standing": {volumes, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Requeue", Time: now.Add(-61 * time.Second)}})
		}, want{"operation": ""}},
		"a retry that is due": {volumes, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Requeue", Time: now.Add(-10 * time.Second)}})
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Requeue: "}},
		"an old error that druid is still asked to retry": {volumes, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Error", Time: now.Add(-time.Hour)}, ReconcileAsked: true})
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Error: "}},
		"an error before the replacement of a broken member": {v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Error", Time: now}, ReconcileAsked: true})
			o.silent(2, model.Live{Err: "x"})
		}, want{"operation": ""}},
		"an error before the replacement of a healthy member": {v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Error", Time: now}, ReconcileAsked: true})
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Error: "}},
		"a failed operation, suspended by us": {volumes, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Error"}, Suspended: true, SuspendedBy: "task-1"})
		}, want{"operation": ""}},
		"an operation that goes on while druid is suspended": {volumes, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Processing", Time: now.Add(-5 * time.Minute)}, Suspended: true, SuspendedBy: "task-1"})
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Processing: "}},
		"an operation that the suspension cut off": {volumes, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{Type: "Reconcile", State: "Processing", Time: now.Add(-5*time.Minute - 1)}, Suspended: true, SuspendedBy: "task-1"})
		}, want{"operation": ""}},
		"druid scales in": {pods, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{State: "Succeeded"}, Conditions: []model.Condition{{Type: "ScaleOperationComplete", Status: "False", Reason: "ScalingIn", Message: "removing main-4"}}})
		}, want{"operation": "etcd-druid is changing the number of members (ScalingIn): removing main-4"}},
		"voters of the cluster that this one has joined": {pods, func(o *observed) {
			o.c.Members = append(o.c.Members, model.Member{Name: "old-0", SourceCluster: true}, model.Member{Name: "old-1", SourceCluster: true})
			l := list(0, 1, 2)
			for i := range 2 {
				l = append(l, model.Listed{ID: fmt.Sprintf("b%d", i), Name: fmt.Sprintf("old-%d", i), ClientURLs: []string{"x"}})
			}
			o.lists(l)
			leadBy(o, "b1")
		}, want{"known": true, "voters": 5, "strangers": "", "leader": "old-1", "members": 5, "old-0.wanted": false, "old-0.task": false, "old-0.listed": view.Voter, "old-0.claims": 0}},
		"druid has scaled": {pods, func(o *observed) {
			o.druid(model.Etcd{LastOperation: model.Operation{State: "Succeeded"}, Conditions: []model.Condition{{Type: "ScaleOperationComplete", Status: "True", Reason: "NoScaleOperation"}}})
		}, want{"operation": ""}},
		"the capacity was changed first": {bigger, func(o *observed) { o.druid(refusedCapacity("20Gi")) }, want{"operation": "", "capacity": true}},
		"the capacity was changed first, on Kubernetes 1.37": {bigger, func(o *observed) {
			e := refusedCapacity("20Gi")
			e.LastErrors[0].Description = `StatefulSet.apps "main" is invalid: spec.volumeClaimTemplates: Invalid value: [{"name":"main"}]: field is immutable`
			o.druid(e)
		}, want{"operation": "", "capacity": true}},
		"the capacity was changed first, and another immutable field": {bigger, func(o *observed) {
			e := refusedCapacity("20Gi")
			e.LastErrors[0].Description = `StatefulSet.apps "main" is invalid: [spec.volumeClaimTemplates: Invalid value: [{"name":"main"}]: field is immutable, spec.serviceName: Invalid value: "peer": field is immutable]`
			o.druid(e)
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Error: "}},
		"the capacity was changed first, to another size": {bigger, func(o *observed) { o.druid(refusedCapacity("16Gi")) }, want{"operation": ""}},
		"the capacity was changed first, and that is not all": {bigger, func(o *observed) {
			e := refusedCapacity("20Gi")
			e.LastErrors = append(e.LastErrors, model.Error{Code: "ERR_SYNC_SERVICE"})
			o.druid(e)
		}, want{"operation": "etcd-druid's last operation (Reconcile) is Error: "}},

		// Who adds members again that have lost their data.
		"an agent does":             {volumes, func(o *observed) {}, want{"keeper": "Agent"}},
		"a sidecar without a Lease": {volumes, func(o *observed) { o.w.Keeper = model.KeeperBackupSidecar }, want{"keeper": ""}},
		"a sidecar, and all hold their Leases": {volumes, func(o *observed) {
			o.w.Keeper = model.KeeperBackupSidecar
			o.leases(0, 1, 2)
		}, want{"keeper": "BackupSidecar"}},
		"a sidecar, and one has no Lease": {volumes, func(o *observed) {
			o.w.Keeper = model.KeeperBackupSidecar
			o.leases(0, 2)
		}, want{"keeper": ""}},

		// What else holds claims, and what else a budget selects.
		"a finished Job holds a claim": {volumes, func(o *observed) { o.w.ClaimUsers = map[string]string{"data-main-1": "pod copy-1 (Succeeded)"} }, want{"main-1.claim.held": "pod copy-1 (Succeeded)", "main-0.claim.held": ""}},
		"a snapshot is being taken": {volumes, func(o *observed) {
			o.c.Members[1].Claim.Value.Finalizer = "snapshot.storage.kubernetes.io/pvc-as-source-protection"
		}, want{"main-1.claim.held": "finalizer snapshot.storage.kubernetes.io/pvc-as-source-protection"}},
		"a budget selects a Job's pod": {volumes, func(o *observed) {
			o.w.Budgets = told([]model.Budget{{Name: "main", Spare: 2, Other: "compact-1"}})
		}, want{"user": "compact-1"}},

		// Classes without a provisioner.
		"a volume is left": {renew(rollVolumes("", "")), func(o *observed) { static(o, 10*gi) }, want{"proved": true, "novolume": ""}},
		"all are smaller":  {renew(rollVolumes("", "")), func(o *observed) { static(o, 5*gi) }, want{"novolume": "StorageClass slow has no provisioner, and no available PersistentVolume of at least 10Gi. Create a PersistentVolume where the next member can run"}},
		"volumes can't be listed": {renew(rollVolumes("", "")), func(o *observed) {
			o.w.Classes.Value["slow"] = model.StorageClass{Name: "slow", Static: true}
		}, want{"novolume": "StorageClass slow has no provisioner, and the available volumes are unknown. Allow the controller to list persistentvolumes"}},

		// The desired state of volumes.
		"another class": {volumes, func(o *observed) {}, want{
			"expand": false, "right": false, "wrong": "the StorageClass of claim template data is slow instead of the requested class fast", "missing": "",
			"main-1.claim.right": false, "main-1.claim.wrong": "the StorageClass is slow instead of the requested class fast"}},
		"some have it":               {volumes, func(o *observed) { o.c.Members[1].Claim.Value.StorageClass = "fast" }, want{"main-0.claim.right": false, "main-1.claim.right": true, "expand": false}},
		"no such class":              {rollVolumes("gone", ""), func(o *observed) {}, want{"missing": "gone"}},
		"its own class is gone":      {bigger, func(o *observed) { delete(o.w.Classes.Value, "slow") }, want{"missing": "slow", "expand": false}},
		"size, and the class can't":  {bigger, func(o *observed) {}, want{"expand": false, "wrong": "claim template data requests 10Gi, not 20Gi", "main-1.claim.wrong": "the PVC requests 10Gi, not 20Gi"}},
		"size, and the class can":    {bigger, func(o *observed) { elastic(o) }, want{"expand": true, "main-1.claim.resize": view.ResizeNone}},
		"smaller, and the class can": {rollVolumes("", "5Gi"), func(o *observed) { elastic(o) }, want{"expand": false}},
		"one of another class":       {bigger, func(o *observed) { elastic(o); o.c.Members[2].Claim.Value.StorageClass = "slow" }, want{"expand": false}},
		"size and class":             {rollVolumes("fast", "20Gi"), func(o *observed) { elastic(o) }, want{"expand": false}},
		"size and class as they are": {rollVolumes("elastic", "20Gi"), func(o *observed) { elastic(o) }, want{"expand": true}},
		"renewed":                    {renew(bigger), func(o *observed) { elastic(o) }, want{"expand": false}},
		"once replacing is recorded": {bigger, func(o *observed) {
			elastic(o)
			o.t.Status.Workload = &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesReplaced}
		}, want{"expand": false}},
		"once growing is recorded": {bigger, func(o *observed) { o.t.Status.Workload = &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesExpanded} }, want{"expand": true}},
		"one member's is not growing": {bigger, func(o *observed) {
			elastic(o)
			o.c.Members[1].Claim.Value.Requested, o.c.Members[1].Claim.Value.Resizing = 20*gi, true
		}, want{"expand": true, "main-1.claim.resize": view.ResizeAsked, "main-0.claim.resize": view.ResizeNone}},
		"it has grown":            {bigger, func(o *observed) { grown(o, model.Claim{Capacity: 20 * gi}) }, want{"main-1.claim.resize": view.ResizeDone, "main-1.claim.right": true}},
		"its file system has not": {bigger, func(o *observed) { grown(o, model.Claim{Capacity: 10 * gi, NeedsPod: true}) }, want{"main-1.claim.resize": view.ResizeNeedsPod, "main-1.claim.wrong": "the PVC has 10Gi of the requested 20Gi"}},
		"its kubelet may yet see to it": {bigger, func(o *observed) {
			grown(o, model.Claim{Capacity: 10 * gi, NeedsPod: true, NeedsPodSince: now.Add(-2 * time.Minute)})
		}, want{"main-1.claim.resize": view.ResizeAsked}},
		"its kubelet has not": {bigger, func(o *observed) {
			grown(o, model.Claim{Capacity: 10 * gi, NeedsPod: true, NeedsPodSince: now.Add(-3 * time.Minute)})
		}, want{"main-1.claim.resize": view.ResizeNeedsPod}},
		"the storage gave up":         {bigger, func(o *observed) { grown(o, model.Claim{Capacity: 10 * gi, ResizeFailed: "no room"}) }, want{"main-1.claim.resize": view.ResizeFailed, "main-1.claim.wrong": "no room"}},
		"a claim that was made later": {volumes, func(o *observed) { o.c.Members[1].Claim.Value.Created = now.Add(-59 * time.Minute) }, want{"main-1.claim.fresh": true}},
		"a claim that was made after the task": {volumes, func(o *observed) {
			o.t.Status.StartedAt = &metav1.Time{Time: now.Add(-3 * time.Hour)}
			o.c.Members[1].Claim.Value.Created = now.Add(-2 * time.Hour)
		}, want{"main-1.claim.fresh": true, "main-0.claim.fresh": false, "begun": true}},
		"a claim that is deleted":        {volumes, func(o *observed) { o.c.Members[1].Claim.Value.Deleting = now }, want{"main-1.claim.dying": true}},
		"a volume that is retained":      {volumes, func(o *observed) { o.c.Members[1].Claim.Value.ReclaimPolicy = "Retain" }, want{"main-1.claim.retained": true}},
		"a volume that was not read":     {volumes, func(o *observed) { o.c.Members[1].Claim.Value.ReclaimPolicy = "" }, want{"main-1.claim.retained": false, "main-1.claim.volume": "pv-main-1"}},
		"a volume that is lost":          {volumes, func(o *observed) { o.c.Members[1].Claim.Value.Phase = "Lost" }, want{"main-1.claim.bound": false, "main-1.claim.volume": ""}},
		"a volume that is not bound yet": {volumes, func(o *observed) { o.c.Members[1].Claim.Value.Phase = "Pending" }, want{"main-1.claim.bound": false, "main-1.claim.volume": "pv-main-1"}},
		"a WAL of its own, of another class": {volumes, func(o *observed) { wal(o, "slow") }, want{
			"main-1.claims": 2, "main-1.wal.right": false, "main-1.wal.wrong": "the StorageClass is slow instead of the requested class fast"}},
		"a WAL's size is its own": {bigger, func(o *observed) { elastic(o); wal(o, "elastic") }, want{"main-1.wal.right": true, "expand": true}},
		"OrderedReady":            {byRejoin(rollVolumes("", "20Gi")), func(o *observed) { o.w.ClaimTemplates[0].Size = 20 * gi; o.c.Set.Value.PodManagement = "OrderedReady" }, want{"right": false, "wrong": "podManagementPolicy is OrderedReady, not Parallel"}},
		"used is more": {rollVolumes("fast", "5Gi"), func(o *observed) {
			o.c.Members[1].Volume = told(model.Volume{Capacity: 10 * gi, Available: 4 * gi, AvailableKnown: true})
		}, want{"small": "main-1 uses 6Gi, and the new volumes would have 5Gi. Request a larger size", "main-1.free": 4 * gi}},
		"used is not known":    {rollVolumes("fast", "5Gi"), func(o *observed) { o.c.Members[1].Volume = told(model.Volume{Capacity: 10 * gi}) }, want{"small": "", "main-1.free": int64(-1)}},
		"the database is more": {rollVolumes("fast", "5Gi"), func(o *observed) { o.c.Members[1].DBSize = live(6*gi + 4096) }, want{"small": "main-1 uses 6145Mi, and the new volumes would have 5Gi. Request a larger size"}},
		"a quota with backups": {rollVolumes("fast", "20Gi"), func(o *observed) { o.c.Members[1].DBSizeQuota = live(8 * gi); backup(o, now) }, want{
			"small": "with backups a volume must have 3 times the database quota (gardener#11545): 3 times 8Gi is more than 20Gi. Request a larger size"}},
		"a quota with backups that fits": {rollVolumes("fast", "24Gi"), func(o *observed) { o.c.Members[1].DBSizeQuota = live(8 * gi); backup(o, now) }, want{"small": ""}},
		"a quota without backups":        {rollVolumes("fast", "20Gi"), func(o *observed) { o.c.Members[1].DBSizeQuota = live(8 * gi) }, want{"small": ""}},
		"a claim was grown by hand": {volumes, func(o *observed) { o.c.Members[1].Claim.Value.Requested = 15 * gi }, want{
			"small": ""}},
		"only the Etcd asks for less": {volumes, func(o *observed) { o.druid(refusedCapacity("5Gi")) }, want{
			"small": "PVC data-main-0 of main-0 requests 10Gi, but new PVCs would request 5Gi. Set the size with --size"}},
		"the same, and the size is said": {rollVolumes("fast", "15Gi"), func(o *observed) { o.c.Members[1].Claim.Value.Requested = 15 * gi }, want{"small": ""}},
		"an archive that is not built": {volumes, func(o *observed) {
			o.t.Spec.Config.RollVolumes.Archive = &v1alpha1.Archive{Mode: v1alpha1.ArchiveStore}
		}, want{
			"unsupported": "archive mode Store is not supported yet. Omit the mode to retain the old volumes"}},
		"an archive that is": {volumes, func(o *observed) {
			o.t.Spec.Config.RollVolumes.Archive = &v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}
		}, want{"unsupported": ""}},

		// Backups.
		"no backups are wanted": {volumes, func(o *observed) {}, want{"backup": ""}},
		"fresh":                 {volumes, func(o *observed) { backup(o, now.Add(-24*time.Hour)) }, want{"backup": ""}},
		"just fresh":            {volumes, func(o *observed) { backup(o, now.Add(-25*time.Hour)) }, want{"backup": ""}},
		"stale":                 {volumes, func(o *observed) { backup(o, now.Add(-25*time.Hour-time.Minute)) }, want{"backup": "the last full backup is 25h1m0s old. Take a full backup first (with etcd-druid, create an EtcdOpsTask)"}},
		"of another interval":   {volumes, func(o *observed) { backup(o, now.Add(-8*time.Hour)); o.c.Backups.Value.FullInterval = 6 * time.Hour }, want{"backup": "the last full backup is 8h0m0s old. Take a full backup first (with etcd-druid, create an EtcdOpsTask)"}},
		"never":                 {volumes, func(o *observed) { backup(o, time.Time{}) }, want{"backup": "there is no full backup yet. Take a full backup first (with etcd-druid, create an EtcdOpsTask)"}},
		"unreadable": {volumes, func(o *observed) { backup(o, now); o.c.Backups.Value.Full.Unreadable = "bad holder" }, want{
			"backup": "the state of the backups is unknown: bad holder"}},

		// druid.
		"druid, its class":               {byRejoin(renew(rollVolumes("slow", ""))), func(o *observed) { o.druid(model.Etcd{}) }, want{"immutable": ""}},
		"druid, its size":                {bigger, func(o *observed) { o.druid(model.Etcd{StorageCapacity: 20 * gi}) }, want{"capacity": true}},
		"druid, another size":            {bigger, func(o *observed) { o.druid(model.Etcd{StorageCapacity: 10 * gi}) }, want{"capacity": false}},
		"druid, no size is asked for":    {renew(rollVolumes("", "")), func(o *observed) { o.druid(model.Etcd{}) }, want{"capacity": true}},
		"druid, its size is the wanted":  {renew(rollVolumes("", "")), func(o *observed) { o.druid(model.Etcd{StorageCapacity: 16 * gi}) }, want{"right": false, "wrong": "claim template data requests 10Gi, not 16Gi"}},
		"attributes class without druid": {attributes("x"), func(o *observed) {}, want{"immutable": "", "expand": true, "main-1.claim.wrong": "its attributes class is unset, not x", "main-1.claim.resize": view.ResizeNone}},
		"attributes class is there":      {attributes("x"), func(o *observed) { o.c.Members[1].Claim.Value.CurrentAttributesClass = "x" }, want{"main-1.claim.right": true}},
		"attributes class is requested":  {attributes("x"), func(o *observed) { o.c.Members[1].Claim.Value.AttributesClass = "x" }, want{"main-1.claim.right": false, "main-1.claim.resize": view.ResizeAsked}},
		"attributes class is impossible": {attributes("x"), func(o *observed) {
			o.c.Members[1].Claim.Value.AttributesClass, o.c.Members[1].Claim.Value.ResizeFailed = "x", "no such iops"
		}, want{"main-1.claim.resize": view.ResizeFailed, "main-1.claim.wrong": "no such iops"}},

		// The task's record.
		"steps and what they say": {volumes, func(o *observed) { o.kept("set-1", "RollingUpdate"); o.step(step.OrphanSet) }, want{"kept": true, "orphaned": true, "held": false, "right": false}},
		"the set is gone": {volumes, func(o *observed) {
			o.kept("set-1", "RollingUpdate")
			o.step(step.OrphanSet)
			o.c.Set, o.c.NoSet = model.Fact[model.StatefulSet]{}, true
		}, want{"kept": true, "orphaned": true, "set": view.SetAbsent, "held": false}},
		"the set was made again": {volumes, func(o *observed) {
			o.kept("set-0", "RollingUpdate")
			o.step(step.OrphanSet, step.CreateSet)
		}, want{"held": true}},
		"it is held": {volumes, func(o *observed) { o.kept("set-1", "RollingUpdate"); o.step(step.HoldStrategy) }, want{"held": true}},
		"it is to have its strategy back": {volumes, func(o *observed) {
			o.kept("set-1", "RollingUpdate")
			o.step(step.HoldStrategy, step.RestoreStrategy)
		}, want{"held": true}},
		"it is held, and what it was is lost": {volumes, func(o *observed) {
			o.kept("set-1", "RollingUpdate")
			o.step(step.HoldStrategy)
			o.w.Manifest = nil
		}, want{"held": false, "lost": true}},
		"somebody has made it OnDelete since": {volumes, func(o *observed) {
			o.kept("set-1", "RollingUpdate")
			o.step(step.HoldStrategy, step.RestoreStrategy)
			o.t.Status.Steps[1].DoneAt = new(v1alpha1.NewMicroTime(now))
		}, want{"held": false}},
		"somebody has made it OnDelete before": {volumes, func(o *observed) { o.kept("set-1", "RollingUpdate") }, want{"held": false}},
		"it always was OnDelete":               {volumes, func(o *observed) { o.kept("set-0", "OnDelete"); o.step(step.OrphanSet, step.CreateSet) }, want{"held": false}},
		"it has its strategy back": {volumes, func(o *observed) {
			o.kept("set-0", "RollingUpdate")
			o.step(step.OrphanSet, step.CreateSet)
			o.c.Set.Value.UpdateStrategy = "RollingUpdate"
		}, want{"held": false}},
		"the manifest is of another set":   {volumes, func(o *observed) { o.kept("set-1", ""); o.w.Manifest.SetUID = "set-0" }, want{"kept": false}},
		"the set was changed since":        {volumes, func(o *observed) { o.kept("set-1", ""); o.w.Manifest.Stale = true }, want{"kept": false}},
		"the manifest is gone":             {volumes, func(o *observed) { o.kept("set-1", ""); o.w.Manifest = nil }, want{"kept": false}},
		"a manifest that nobody recorded":  {volumes, func(o *observed) { o.w.Manifest = &model.Manifest{SetUID: "set-1"} }, want{"kept": false}},
		"nothing is proved":                {volumes, func(o *observed) {}, want{"proved": false, "canary": view.CanaryNone}},
		"it is being proved":               {volumes, func(o *observed) { o.w.Proof = model.Proof{Left: true, Pods: 2, Mounted: 1} }, want{"proved": false, "canary": view.CanaryWaiting}},
		"claims without pods prove naught": {volumes, func(o *observed) { o.w.Proof = model.Proof{Left: true} }, want{"canary": view.CanaryWaiting}},
		"it is proved":                     {volumes, func(o *observed) { o.w.Proof = model.Proof{Left: true, Pods: 2, Mounted: 2} }, want{"proved": false, "canary": view.CanaryMounted}},
		"what proved it is not gone":       {volumes, func(o *observed) { o.step(step.RemoveProof); o.w.Proof = model.Proof{Left: true} }, want{"proved": false, "canary": view.CanaryMounted}},
		"what proved it is on its way out": {volumes, func(o *observed) { o.step(step.RemoveProof); o.w.Proof = model.Proof{Left: true, Leaving: true} }, want{"proved": false, "canary": view.CanaryLeaving}},
		"what proved it is gone":           {volumes, func(o *observed) { o.step(step.RemoveProof) }, want{"proved": true, "canary": view.CanaryNone}},
		"hashes are equal":                 {volumes, func(o *observed) { o.t.Status.Evidence = &v1alpha1.TaskEvidence{Hash: "ab"} }, want{"compared": true, "unequal": ""}},
		"hashes differ":                    {volumes, func(o *observed) { o.t.Status.Evidence = &v1alpha1.TaskEvidence{Difference: "x"} }, want{"compared": true, "unequal": "x"}},
		"hashes are not compared":          {volumes, func(o *observed) { o.t.Status.Evidence = &v1alpha1.TaskEvidence{} }, want{"compared": false}},
		"the requested leader leads":       {v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{}}, func(o *observed) { o.step(step.TransferLeader); o.t.Status.Steps[0].Object = "main-2" }, want{"to": "main-2"}},
		"nobody was told":                  {v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{}}, func(o *observed) {}, want{"to": ""}},
		"the transfer of a roll is no aim": {volumes, func(o *observed) { o.step(step.TransferLeader); o.t.Status.Steps[0].Object = "main-2" }, want{"to": ""}},
	} {
		t.Run(name, func(t *testing.T) {
			o := observe(*c.config.DeepCopy())
			c.change(o)
			got := facts(builder.NewView(o.c, o.w, o.t, now))
			for key, want := range c.want {
				if value, ok := got[key]; !ok || value != want {
					t.Errorf("%s is %#v, want %#v", key, value, want)
				}
			}
		})
	}
}

// TestEtcdGone: a task whose Etcd was deleted, or deleted and made anew, ends, and brings nothing of it back. Without its StatefulSet
// no pod comes back, but here nobody wants one.
func TestEtcdGone(t *testing.T) {
	mine := model.Etcd{UID: "e1", StorageCapacity: 25 * gi, StatusMembers: 3, Suspended: true, ProtectionDisabled: true, SuspendedBy: "task-1"}
	deleting, another := mine, mine
	deleting.Deleting, another.UID, another.SuspendedBy = now, "e2", "task-2"
	for name, c := range map[string]struct {
		etcd *model.Etcd
		want string
	}{
		"it is there":            {&mine, "CreateSet"},
		"it is being deleted":    {&deleting, v1alpha1.TaskReasonClusterGone},
		"it is gone":             {nil, v1alpha1.TaskReasonClusterGone},
		"it is gone, and anew":   {&another, v1alpha1.TaskReasonClusterGone},
		"it can't be read today": {&model.Etcd{}, "CreateSet"}, // which looks at the owner, too
	} {
		t.Run(name, func(t *testing.T) {
			o := observe(rollVolumes("", "25Gi"))
			if c.etcd != nil && c.etcd.UID != "" {
				o.druid(*c.etcd)
			}
			o.c.NoEtcd = c.etcd == nil
			o.c.Set, o.c.NoSet = model.Fact[model.StatefulSet]{}, true
			for i := range o.c.Members {
				o.c.Members[i].NoPod, o.c.Members[i].PodState = true, model.Fact[model.Pod]{}
				o.silent(i, model.Live{Err: "it has no pod", NotAsked: true})
			}
			o.kept("set-1", "RollingUpdate")
			o.t.Status.Workload.EtcdUID = "e1"
			o.step(step.SuspendDruid, step.KeepManifest, step.OrphanSet)
			o.t.Status.StartedAt = &metav1.Time{Time: now.Add(-time.Hour)}
			if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Reason != c.want {
				t.Errorf("%+v, want %s", d, c.want)
			}
			o.t.Spec.Desired = v1alpha1.DesiredAborted
			if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); (d.Reason == v1alpha1.TaskReasonAborted) != (c.want == v1alpha1.TaskReasonClusterGone) {
				t.Errorf("aborted: %+v", d)
			}
		})
	}
}

// TestTemplateNotSeen: right after a template was changed, all pods are still of what the StatefulSet's status calls the newest.
func TestTemplateNotSeen(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
	o.c.Set.Value.Generation, o.c.Set.Value.ObservedGeneration = 2, 1
	if steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now)); len(steps) > 0 || end.Kind != decision.KindWait || end.Reason != v1alpha1.TaskReasonTemplateNotSeen {
		t.Errorf("%v %+v", steps, end)
	}
}

// TestSoakFromTheFuture: a soak that a controller with a wrong clock has begun is begun anew, and lasts as long as any.
func TestSoakFromTheFuture(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
	o.t.Status.StartedAt = &metav1.Time{Time: now}
	o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-1", Phase: v1alpha1.TaskMemberInProgress, OldPodUID: "x", VotingSince: &metav1.Time{Time: now.Add(3 * time.Hour)}}}
	if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Reason != "RestartSoak" {
		t.Errorf("%+v", d)
	}
}

// TestLookRecord has what the task has recorded of a member in its View.
func TestLookRecord(t *testing.T) {
	o := observe(rollVolumes("fast", ""))
	since := metav1.NewTime(now.Add(-time.Minute))
	o.t.Status.Members = []v1alpha1.TaskMemberStatus{{
		Name: "main-1", Phase: v1alpha1.TaskMemberInProgress, OldID: "1a", OldPodUID: "pod-main-1", VotingSince: &since, Defragmentations: ptr.To[int32](2),
		Claims: []v1alpha1.TaskClaim{{Name: "data-main-1", OldUID: "claim-main-1"}, {Name: "wal-main-1", OldUID: "wal"}},
	}}
	v := builder.NewView(o.c, o.w, o.t, now)
	i := slices.IndexFunc(v.Members, func(m view.Member) bool { return m.Name == "main-1" })
	r := v.Members[i].Record
	if r.Phase != v1alpha1.TaskMemberInProgress || r.OldID != "1a" || r.OldPod != "pod-main-1" || !r.VotingSince.Equal(since.Time) || r.Defragmented != 2 ||
		len(r.OldClaims) != 2 || r.OldClaims["data-main-1"] != "claim-main-1" || r.OldClaims["wal-main-1"] != "wal" {
		t.Errorf("the record of main-1 is %+v", r)
	}
	if other := v.Members[0].Record; other.Phase != v1alpha1.TaskMemberPending || other.OldClaims != nil {
		t.Errorf("the record of main-0 is %+v", other)
	}
	// A member that the task does not name has none.
	o.t.Spec.Members = o.t.Spec.Members[:2]
	if r := builder.NewView(o.c, o.w, o.t, now).Members[2].Record; r.Phase != "" {
		t.Errorf("the record of a member that is not part of the task is %+v", r)
	}
}

// TestWithoutSet: a StatefulSet that is gone takes along how many members are wanted. What is said is what helps.
func TestWithoutSet(t *testing.T) {
	for name, c := range map[string]struct {
		config v1alpha1.TaskConfig
		change func(o *observed)
		want   string
	}{
		"it was never there":              {rollVolumes("fast", ""), func(*observed) {}, v1alpha1.TaskReasonNoStatefulSet},
		"it was never there, for pods":    {v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}, func(*observed) {}, v1alpha1.TaskReasonNoStatefulSet},
		"this task has deleted it":        {rollVolumes("fast", ""), func(o *observed) { o.kept("set-1", ""); o.step(step.OrphanSet) }, "CreateSet"},
		"and what was kept of it is lost": {rollVolumes("fast", ""), func(o *observed) { o.kept("set-1", ""); o.step(step.OrphanSet, step.RemoveProof); o.w.Manifest = nil }, v1alpha1.TaskReasonManifestLost},
		"while a member is in progress": {renew(rollVolumes("", "")), func(o *observed) {
			o.t.Status.StartedAt = &metav1.Time{Time: now}
			o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-1", Phase: v1alpha1.TaskMemberInProgress, Claims: []v1alpha1.TaskClaim{{Name: "data-main-1", OldUID: "old"}}}}
		}, v1alpha1.TaskReasonNoStatefulSet},
		"while a member in progress has no pod": {renew(rollVolumes("", "")), func(o *observed) {
			o.t.Status.StartedAt = &metav1.Time{Time: now}
			o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-1", Phase: v1alpha1.TaskMemberInProgress, Claims: []v1alpha1.TaskClaim{{Name: "data-main-1", OldUID: "old"}}}}
			o.c.Members[1].PodState, o.c.Members[1].NoPod = model.Fact[model.Pod]{}, true
		}, v1alpha1.TaskReasonNoStatefulSet},
	} {
		t.Run(name, func(t *testing.T) {
			o := observe(c.config)
			c.change(o)
			if o.w.Manifest == nil {
				// Without the set, and what was kept of it, nobody knows whose budgets to look for.
				o.w.Budgets = model.Fact[[]model.Budget]{}
			}
			o.c.Set, o.c.NoSet, o.c.Wanted = model.Fact[model.StatefulSet]{}, true, model.Fact[int]{}
			if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Reason != c.want {
				t.Errorf("it is %s, %s: %s; want %s", d.Kind, d.Reason, d.Message, c.want)
			}
		})
	}
}

// TestWhyNotStarted: a person is told why a member's pod does not start, in words that do not change with each attempt.
func TestWhyNotStarted(t *testing.T) {
	const pull = "image etcd:x can't be pulled"
	for reason, want := range map[string]string{
		"ErrImagePull": pull, "ImagePullBackOff": pull, "CreateContainerConfigError": "container etcd is in CreateContainerConfigError", "PodInitializing": "",
	} {
		o := observe(rollVolumes("fast", ""))
		o.c.Members[1].PodState.Value.Phase, o.c.Members[1].PodState.Value.Etcd = "Pending", model.Container{Name: "etcd", Image: "etcd:x", State: "Waiting", Reason: reason}
		if got := builder.NewView(o.c, o.w, o.t, now).Members[1].Pod.Message; got != want {
			t.Errorf("%s is told as %q, want %q", reason, got, want)
		}
	}
}

// TestDruidScales: nothing is decided for a number of members that the cluster does not have yet. One of one member would be refused.
func TestDruidScales(t *testing.T) {
	for name, config := range map[string]v1alpha1.TaskConfig{"rollPods": {RollPods: &v1alpha1.RollPods{}}, "rollVolumes": rollVolumes("fast", "")} {
		t.Run(name, func(t *testing.T) {
			o := observe(config)
			o.c.Wanted.Value = 1
			o.t.Spec.Members = o.t.Spec.Members[:1]
			o.druid(model.Etcd{Conditions: []model.Condition{{Type: "ScaleOperationComplete", Status: "False", Reason: model.ScalingIn, Message: "Removing member main-2"}}})
			d := engine.Decide(builder.NewView(o.c, o.w, o.t, now))
			const want = "etcd-druid is changing the number of members (ScalingIn): Removing member main-2. The task continues automatically " +
				"when that operation has finished. If the wait does not end, run 'kubectl etcdmember doctor etcd/main -n ns --live'"
			if d.Kind != decision.KindWait || d.Reason != v1alpha1.TaskReasonOtherOperation || d.Message != want {
				t.Errorf("%+v", d)
			}
			o.c.Etcd.Value.Conditions[0].Status = "True"
			if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Kind != decision.KindRefuse || d.Reason != v1alpha1.TaskReasonSingleMember {
				t.Errorf("of one member: %+v", d)
			}
		})
	}
}

// TestExternallyManaged: no task can do anything for members that others run.
func TestExternallyManaged(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{}})
	o.druid(model.Etcd{})
	o.c.External = []string{"10.1.0.1", "10.1.0.2", "10.1.0.3"}
	if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Kind != decision.KindRefuse || d.Reason != v1alpha1.TaskReasonExternallyManaged || !strings.Contains(d.Message, "at 10.1.0.1, 10.1.0.2, 10.1.0.3") {
		t.Errorf("%+v", d)
	}
}
