package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/membertruth"
)

// rollingCluster is an etcd in pods of the lab, run by agents, and a controller of its own that carries out tasks on it.
type rollingCluster struct {
	*supervisedPods
	controller string // the pod that it runs in
	// secrets are those that it may read.
	secrets []string
	// outage is for how long the test itself has taken the quorum away since the last check of a history.
	outage time.Duration
	// witness records what happens to the members. It is nil unless etcd-druid runs them.
	witness *membertruth.Witness
}

// startRolling starts a cluster with a controller beside it, in the same namespace.
func startRolling(t *testing.T, o lab.EtcdOptions) *rollingCluster {
	t.Helper()
	mutate := o.Mutate
	o.Mutate = func(set *appsv1.StatefulSet) {
		if set.Annotations == nil {
			set.Annotations = map[string]string{}
		}
		set.Annotations[v1alpha1.AnnotationClientTLSSecret] = "main-client-tls"
		if mutate != nil {
			mutate(set)
		}
	}
	r := &rollingCluster{supervisedPods: startSupervisedPods(t, o), secrets: []string{"main-client-tls"}}
	r.startController(t)
	return r
}

// startController runs the controller in the test's namespace.
func (r *rollingCluster) startController(t *testing.T) {
	t.Helper()
	r.controller = e2e.StartController(t, r.lab, e2e.ControllerOptions{Namespace: r.namespace(), Watches: r.namespace(), Secrets: r.secrets})
}

// waitTaskReconciled waits until the controller has made two whole passes over its one unfinished task.
func (r *rollingCluster) waitTaskReconciled(t *testing.T) {
	t.Helper()
	want := -1
	e2e.WaitFor(t, e2e.Settled, "the task was reconciled again", func(ctx context.Context) error {
		text, err := r.lab.Client().CoreV1().Pods(r.namespace()).ProxyGet("http", r.controller, "8080", "/metrics", nil).DoRaw(ctx)
		if err != nil {
			return err
		}
		n := e2e.Metric(t, string(text), "controller_runtime_reconcile_total", `controller="etcdmembertask"`)
		if want < 0 {
			want = n + 3 // one may have begun already
		}
		if n < want {
			return fmt.Errorf("there were %d reconciles, want %d", n, want)
		}
		return nil
	})
}

// killController kills the controller with SIGKILL; its kubelet starts it again.
func (r *rollingCluster) killController(t *testing.T) {
	t.Helper()
	if err := r.lab.TryKill(t.Context(), r.namespace(), r.controller, "controller", syscall.SIGKILL); err != nil {
		t.Logf("killing the controller: %v", err)
	}
}

// ask creates a task.
func (r *rollingCluster) ask(t *testing.T, config string, change ...func(*v1alpha1.EtcdMemberTask)) *v1alpha1.EtcdMemberTask {
	t.Helper()
	task := &v1alpha1.EtcdMemberTask{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: "EtcdMemberTask",
		GenerateName: "main-", Namespace: r.namespace(),
		Spec: v1alpha1.EtcdMemberTaskSpec{ClusterRef: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}},
	}
	if err := json.Unmarshal([]byte(config), &task.Spec.Config); err != nil {
		t.Fatal(err)
	}
	for _, pod := range r.etcd.Pods() {
		m, err := r.get(t.Context(), pod)
		if err != nil {
			t.Fatal(err)
		}
		task.Spec.Members = append(task.Spec.Members, v1alpha1.TaskMember{Name: pod, UID: v1alpha1.UID(m.UID)})
	}
	for _, c := range change {
		c(task)
	}
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(task)
	if err != nil {
		t.Fatal(err)
	}
	u, err := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(r.namespace()).Create(t.Context(), &unstructured.Unstructured{Object: object}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return r.task(t.Context(), t, u.GetName())
}

func (r *rollingCluster) task(ctx context.Context, t testing.TB, name string) *v1alpha1.EtcdMemberTask {
	u, err := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(r.namespace()).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		t.Logf("reading task %s: %v", name, err)
		return nil
	}
	task := &v1alpha1.EtcdMemberTask{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, task); err != nil {
		t.Fatal(err)
	}
	return task
}

// watchTask returns a function for the task as it is now, or nil. Reading it all the time would keep the API server busy.
func (r *rollingCluster) watchTask(t *testing.T, name string) (latest func() *v1alpha1.EtcdMemberTask, stop func()) {
	ctx, stop := context.WithCancel(t.Context())
	var last atomic.Pointer[unstructured.Unstructured]
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		w, err := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(r.namespace()).Watch(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + name})
		if err != nil {
			return // some tests stop the API server
		}
		defer w.Stop()
		for e := range w.ResultChan() {
			if e.Type == watch.Added || e.Type == watch.Modified {
				last.Store(e.Object.(*unstructured.Unstructured))
			}
		}
	}, time.Second)
	var task *v1alpha1.EtcdMemberTask
	return func() *v1alpha1.EtcdMemberTask {
		if u := last.Swap(nil); u != nil {
			task = &v1alpha1.EtcdMemberTask{}
			e2e.Convert(t, u, task)
		}
		return task
	}, stop
}

// follow waits for a task's end, and tells of each change. see is called at each.
func (r *rollingCluster) follow(t *testing.T, name string, within time.Duration, see func(*v1alpha1.EtcdMemberTask)) *v1alpha1.EtcdMemberTask {
	t.Helper()
	begun, last := time.Now(), ""
	latest, stop := r.watchTask(t, name)
	defer stop()
	for {
		task := latest()
		if task != nil {
			if now := fmt.Sprintf("%s %s %s: %s", task.Status.Phase, task.Status.Step, task.Status.Reason, task.Status.Message); now != last {
				t.Logf("%6.1fs %s", time.Since(begun).Seconds(), now)
				last = now
			}
			if see != nil {
				see(task)
			}
			if task.Status.Phase == v1alpha1.TaskSucceeded {
				r.wantTrueMembers(t)
			}
			if task.Status.Phase.Finished() {
				return task
			}
		}
		if time.Since(begun) > within {
			t.Fatalf("task %s is not finished after %s: %s", name, within, last)
		}
		time.Sleep(200 * time.Millisecond)
	}
}

// claimsOf are the claims of all members, by name.
func (r *rollingCluster) claims(t *testing.T) map[string]*corev1.PersistentVolumeClaim {
	t.Helper()
	all := map[string]*corev1.PersistentVolumeClaim{}
	for i := range r.etcd.Pods() {
		c, err := r.lab.Client().CoreV1().PersistentVolumeClaims(r.namespace()).Get(t.Context(), r.etcd.Claim(i), metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		all[c.Name] = c
	}
	return all
}

// wantRolled checks how a roll of volumes has ended: all claims are new and as wanted, all old volumes are retained and listed.
func (r *rollingCluster) wantRolled(t *testing.T, task *v1alpha1.EtcdMemberTask, before map[string]*corev1.PersistentVolumeClaim, class, size string) {
	t.Helper()
	if task.Status.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("the task has ended as %s: %s: %s", task.Status.Phase, task.Status.Reason, task.Status.Message)
	}
	for name, c := range r.claims(t) {
		old := before[name]
		got := c.Spec.Resources.Requests[corev1.ResourceStorage]
		if c.UID == old.UID || *c.Spec.StorageClassName != class || got.String() != size || c.Status.Phase != corev1.ClaimBound {
			t.Errorf("claim %s: UID %s (before %s), class %s, size %s, %s", name, c.UID, old.UID, *c.Spec.StorageClassName, got.String(), c.Status.Phase)
		}
		r.wantRetained(t, task, old)
	}
	set, err := r.lab.Client().AppsV1().StatefulSets(r.namespace()).Get(t.Context(), "main", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	template := set.Spec.VolumeClaimTemplates[0].Spec
	got := template.Resources.Requests[corev1.ResourceStorage]
	if template.StorageClassName == nil || *template.StorageClassName != class || got.String() != size || set.Spec.UpdateStrategy.Type != appsv1.RollingUpdateStatefulSetStrategyType {
		t.Errorf("the StatefulSet's claim template is %v, its strategy %s", template, set.Spec.UpdateStrategy.Type)
	}
	r.wantNothingLeft(t, task)
}

// wantRetained checks that the volume of a claim that is gone is kept, and listed.
func (r *rollingCluster) wantRetained(t *testing.T, task *v1alpha1.EtcdMemberTask, old *corev1.PersistentVolumeClaim) {
	t.Helper()
	name := old.Spec.VolumeName
	e2e.WaitFor(t, e2e.Settled, "the old volume of "+old.Name+" is released and retained", func(ctx context.Context) error {
		volume, err := r.lab.Client().CoreV1().PersistentVolumes().Get(ctx, name, metav1.GetOptions{})
		if err == nil && (volume.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain || volume.Status.Phase != corev1.VolumeReleased) {
			err = fmt.Errorf("volume %s is %s, its policy %s", name, volume.Status.Phase, volume.Spec.PersistentVolumeReclaimPolicy)
		}
		return err
	})
	if !slices.ContainsFunc(task.Status.Archives, func(a v1alpha1.TaskArchive) bool { return a.Location == name }) {
		t.Errorf("the old volume %s is not listed: %+v", name, task.Status.Archives)
	}
}

// wantNothingLeft checks that a finished task holds nothing any more.
func (r *rollingCluster) wantNothingLeft(t *testing.T, task *v1alpha1.EtcdMemberTask) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "nothing is held any more", func(ctx context.Context) error {
		if _, err := r.lab.Client().CoordinationV1().Leases(r.namespace()).Get(ctx, v1alpha1.TaskLockName(task.Spec.ClusterRef), metav1.GetOptions{}); err == nil {
			return fmt.Errorf("the lock is still there")
		}
		for _, pod := range r.etcd.Pods() {
			m, err := r.get(ctx, pod)
			if err != nil {
				return err
			}
			if slices.Contains(m.Finalizers, v1alpha1.FinalizerTask) {
				return fmt.Errorf("EtcdMember %s has our finalizer", pod)
			}
		}
		claims, err := r.lab.Client().CoreV1().PersistentVolumeClaims(r.namespace()).List(ctx, metav1.ListOptions{FieldSelector: "metadata.name!=" + snapshotClaim})
		if err != nil {
			return err
		}
		if n := len(claims.Items); n != r.etcd.Replicas {
			return fmt.Errorf("there are %d claims", n)
		}
		return nil
	})
}

// wantHistory checks what clients saw, and tells the figures.
func (r *rollingCluster) wantHistory(t *testing.T, recorder *history.Recorder, leaderChanges int) {
	t.Helper()
	report, err := recorder.Check(t.Context())
	t.Log(report)
	if err != nil {
		t.Error(err)
	}
	if gap, most := report.JudgedGap, quorumGap+r.outage; gap > most {
		t.Errorf("the longest time in which no write was acknowledged is %s: want %s at most", gap, most)
	}
	r.outage = 0
	if got := report.Sampled.LeaderChanges(); got > leaderChanges {
		t.Errorf("leadership changed %d times: want %d at most", got, leaderChanges)
	}
}

func evidence(t *testing.T, task *v1alpha1.EtcdMemberTask) {
	t.Helper()
	text, _ := json.Marshal(task.Status.Evidence)
	t.Logf("evidence: %s", text)
}

const rollToExpandable = `{"rollVolumes": {"method": "Rejoin", "storageClassName": "lab-expandable", "size": "384Mi", "soak": "2s"}}`
