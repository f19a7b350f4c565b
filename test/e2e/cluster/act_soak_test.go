//go:build soak

package cluster

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestActRollVolumePlain requests rolls with kubectl patch, aborts one, and lets one pass its deadline.
func TestActRollVolumePlain(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	j := r.startJob(t, "etcdmember-actor", "etcdmember-operator-restricted")
	r.rollByPatch(t, j)
	r.abortRoll(t, j)

	// The first member begins in time, and its soak outlasts the deadline of the others.
	deadline := time.Now().Add(40 * time.Second).UTC().Format(time.RFC3339)
	r.patchLeaderFirst(t, j, `{"id":"late","type":"RollVolume","notAfter":"`+deadline+`","rollVolume":{"renew":true,"soak":"40s"}}`)
	task := r.follow(t, r.awaitActionTask(t, "main-0", "late"), e2e.Settled*2, nil)
	r.wantOnlyFirstRolled(t, task, "Expired")
}

// TestActRollVolumeEmbedded rolls the volumes of an Etcd, with the controller inside the process of the fake etcd-druid.
func TestActRollVolumeEmbedded(t *testing.T) {
	t.Parallel()
	r, _ := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard})
	r.lab.Kubectl(t, "delete", "deployment", "etcdmember-controller", "-n", r.namespace(), "--cascade=foreground")
	stop := r.embedController(t)
	j := r.startJob(t, "etcdmember-actor", "etcdmember-operator-restricted")
	r.rollByCommand(t, j, func() {
		stop()
		r.embedController(t)
	})
	r.rollByPatch(t, j)
	r.abortRoll(t, j)
}

// embedController runs the controller as another operator does, with that operator's own cache and a pod's identity. It uses the ServiceAccount that
// the test has already bound to the controller's roles.
func (r *rollingCluster) embedController(t *testing.T) (stop func()) {
	t.Helper()
	cfg := r.lab.RESTConfig()
	cfg.Impersonate = rest.ImpersonationConfig{
		UserName: "system:serviceaccount:" + r.namespace() + ":etcdmember-controller",
		Extra:    map[string][]string{"authentication.kubernetes.io/pod-name": {"etcd-druid-0"}},
	}
	mgr, err := manager.New(cfg, manager.Options{
		Cache: cache.Options{DefaultNamespaces: map[string]cache.Config{r.namespace(): {}}}, Metrics: metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	e2e.NoError(t, err)
	e2e.NoError(t, controller.Setup(mgr, controller.Options{Dialer: r.lab.Dial, AgentImage: lab.AgentImage}))
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Errorf("the operator ended: %v", err)
		}
	})
	t.Cleanup(stop)
	return stop
}

// patchLeaderFirst replaces the actions of all members with one kubectl command that names the leader first, and returns the leader.
func (r *rollingCluster) patchLeaderFirst(t *testing.T, j job, action string) (leader string) {
	t.Helper()
	leader = r.etcd.Leader(t)
	others := slices.DeleteFunc(r.etcd.Pods(), func(pod string) bool { return pod == leader })
	r.lab.Kubectl(t, "--kubeconfig", j.kubeconfig, "patch", "etcdmember", leader, others[0], others[1], "-n", j.namespace, "--type=json",
		"-p", `[{"op":"add","path":"/spec/action","value":`+action+`}]`)
	return leader
}

func (r *rollingCluster) rollByPatch(t *testing.T, j job) {
	t.Helper()
	before, recorder := r.claims(t), r.record(t)
	leader := r.patchLeaderFirst(t, j, `{"id":"patched","type":"RollVolume","rollVolume":{"size":"448Mi","soak":"1s"}}`)
	task := r.follow(t, r.awaitActionTask(t, leader, "patched"), e2e.Settled*4, nil)
	r.wantRolledByActions(t, task, before, leader)
	r.wantHistory(t, recorder, 1)
}

// abortRoll withdraws a roll while the first member soaks, and runs the command that act clear prints.
func (r *rollingCluster) abortRoll(t *testing.T, j job) {
	t.Helper()
	recorder, ended := r.record(t), make(chan e2e.Result, 1)
	go func() { ended <- j.run(t, "act roll-volume main --renew --soak=30s --yes --timeout=10m") }()
	name, isAborted := r.awaitActionTask(t, "main-0", "roll-volume-"), false
	task := r.follow(t, name, e2e.Settled*4, func(task *v1alpha1.EtcdMemberTask) {
		if !isAborted && slices.ContainsFunc(task.Status.Members, func(m v1alpha1.TaskMemberStatus) bool { return m.VotingSince != nil }) {
			isAborted = true
			j.run(t, "act clear main --yes").Contains(t, 0, "task/"+name+" has already started", "rollout abort task/"+name)
			j.run(t, "rollout abort task/"+name+"").Contains(t, 0)
		}
	})
	(<-ended).Contains(t, 1, "The volume was not changed")
	r.wantOnlyFirstRolled(t, task, "Aborted")
	r.wantHistory(t, recorder, 0)
}

// wantOnlyFirstRolled checks that a task has ended after its first member, and that the other actions have failed with a reason.
func (r *rollingCluster) wantOnlyFirstRolled(t *testing.T, task *v1alpha1.EtcdMemberTask, reason string) {
	t.Helper()
	begun, id := begunMembers(task), task.Annotations[v1alpha1.AnnotationAction]
	if len(begun) != 1 {
		t.Fatalf("the task has begun with %v, and ended as %s: %s", begun, task.Status.Phase, task.Status.Message)
	}
	for _, pod := range r.etcd.Pods() {
		if pod == begun[0] {
			r.WantAction(t, pod, id, v1alpha1.OutcomeSucceeded, "Rolled")
		} else {
			r.WantAction(t, pod, id, v1alpha1.OutcomeFailed, reason)
		}
	}
	r.wantNothingLeft(t, task)
}

// TestActWithAgents runs the types of action that an agent carries out, with only the narrow role.
func TestActWithAgents(t *testing.T) {
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	j, writer := r.startJob(t, "etcdmember-actor"), r.write(t)
	j.run(t, "act verify main").Contains(t, 0, "hash ")
	leader := r.etcd.Leader(t)
	j.run(t, "act step-down main --yes").Contains(t, 0, "SteppedDown")
	if r.etcd.Leader(t) == leader {
		t.Errorf("%s is still the leader", leader)
	}
	j.run(t, "act hold main-0 main-1 --yes").Contains(t, 3, "--allow-downtime")
	j.run(t, "act hold main-0 --yes").Contains(t, 0, "Held", "act clear main-0")
	j.run(t, "act hold main-0 --yes").Contains(t, 0, "Hold is already requested for main-0")
	j.run(t, "act hold main-1 --yes").Contains(t, 3, "1 healthy voter left and needs 2")
	j.run(t, "act verify main-0").Contains(t, 3, "--overwrite")
	j.run(t, "act verify main-0 --overwrite").Contains(t, 0, "Verified", "act clear main-0")
	r.WantWaiting(t, "main-0", v1alpha1.ReasonHeld, "held by action")
	j.run(t, "act clear main --yes").Contains(t, 0, "main-0 is held")
	r.etcd.WaitReady(t)
	j = r.startJob(t, "etcdmember-actor", "etcdmember-operator-restricted")
	r.finish(t, writer)
	r.rollByCommand(t, j, func() {})
	j.run(t, "act defragment main --yes").Contains(t, 0, "main-2   Defragment   Succeeded")
}

// TestActArchiveAndRestore is a CI script that archives a cluster, finds the quorum lost, and restores it. The job has only the documented roles.
func TestActArchiveAndRestore(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	j := r.startJob(t, "view", "etcdmember-actor", "etcdmember-operator-restricted", "etcdmember-restorer-restricted")
	e2e.MustGet[*clientv3.PutResponse](t)(r.etcd.Client(t).Put(t.Context(), "key", "value"))
	j.run(t, "act archive main --yes --timeout=5m").Contains(t, 0, "main-2   Archive   Succeeded   Archived   pvc-")
	r.corrupt(t, lab.DBPath, "main-1", "main-2")
	e2e.WaitFor(t, e2e.Settled, "the job sees the lost quorum", func(context.Context) error {
		if run := (e2e.Invocation{Kubeconfig: j.kubeconfig}).Run(t, "status", "main", "-n", j.namespace, "-o", "jsonpath={..quorum.state}"); run.Stdout != "Lost" {
			return fmt.Errorf("%+v", run)
		}
		return nil
	})
	// The script does not wait for the actions, and the action of one member is missing.
	old := r.claims(t)
	r.lab.Kubectl(t, "--kubeconfig", j.kubeconfig, "patch", "etcdmember", "main-0", "main-1", "-n", j.namespace, "--type=merge",
		"-p", `{"spec":{"action":{"id":"keep","type":"Archive","archive":{"mode":"RetainVolume"}}}}`)
	j.run(t, "restore main --yes --timeout=10m").Contains(t, 0, "Succeeded")
	for _, member := range []string{"main-0", "main-1"} {
		got := r.lab.Kubectl(t, "get", "etcdmember", member, "-n", j.namespace, "-o", "jsonpath={.status.action['id','state','location']}")
		if want := "keep Succeeded " + old["data-"+member].Spec.VolumeName; got != want {
			t.Errorf("the action of %s is %q, want %q", member, got, want)
		}
	}
	r.etcd.WaitReady(t)
	if got := e2e.MustGet[*clientv3.GetResponse](t)(r.etcd.Client(t).Get(t.Context(), "key")); len(got.Kvs) != 1 {
		t.Error("the restored cluster lacks the key")
	}
	j.run(t, "act verify main --timeout=5m").Contains(t, 0)
}
