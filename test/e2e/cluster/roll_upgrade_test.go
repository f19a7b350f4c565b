package cluster

import (
	"maps"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// startRollingPlain starts a StatefulSet of etcd in which nothing of ours runs, with a controller beside it.
func startRollingPlain(t *testing.T, version string, changes ...func(*appsv1.StatefulSet)) *rollingCluster {
	t.Helper()
	a := newAgentPods(t)
	r := &rollingCluster{secrets: []string{"main-client-tls"}, supervisedPods: &supervisedPods{
		Client: a.dynamic, Namespace: a.namespace, agentPods: a,
		etcd: a.lab.StartEtcd(t, a.namespace, lab.EtcdOptions{Version: version, TLS: true, Mutate: func(set *appsv1.StatefulSet) {
			set.Annotations = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}
			for _, change := range changes {
				change(set)
			}
		}}),
	}}
	a.adopt(t)
	r.startController(t)
	return r
}

// TestRollPlain upgrades a cluster without agents, which the controller queries itself.
func TestRollPlain(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	r.lab.LoadImages(t, "etcd:"+lab.Etcd37)
	recorder, writer, leader := r.record(t), r.write(t), r.etcd.Leader(t)
	task := r.upgrade(t, lab.Etcd36, lab.Etcd37, "", func(task *v1alpha1.EtcdMemberTask) { task.Spec.Finish = new(true) })
	if task.Status.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("the task has ended as %s: %s", task.Status.Phase, task.Status.Message)
	}
	wantLeaderLast(t, task, leader, step.EvictPod)
	r.wantVersion(t, lab.Etcd37)
	r.wantHistory(t, recorder, 1)
	writer.Want(t, "writes during the upgrade", quorumGap)
	r.finish(t, writer)
	r.wantEqual(t)
}

// versions are those that the members report.
func (r *rollingCluster) versions(t *testing.T) map[string]string {
	t.Helper()
	versions := map[string]string{}
	for _, pod := range r.etcd.Pods() {
		s, err := r.patientAsker(t, pod).Status(t.Context())
		e2e.NoError(t, err)
		versions[pod] = s.Version
	}
	return versions
}

func (r *rollingCluster) wantVersion(t *testing.T, version string) {
	t.Helper()
	for pod, is := range r.versions(t) {
		if is != version {
			t.Errorf("%s runs etcd %s, not %s", pod, is, version)
		}
	}
	set := e2e.MustGet[*appsv1.StatefulSet](t)(r.lab.Client().AppsV1().StatefulSets(r.namespace()).Get(t.Context(), "main", metav1.GetOptions{}))
	if image := r.image(t); !strings.HasSuffix(image, version) || set.Spec.UpdateStrategy.Type != appsv1.RollingUpdateStatefulSetStrategyType {
		t.Errorf("the template has image %s, its strategy is %s", image, set.Spec.UpdateStrategy.Type)
	}
}

// image is that of etcd in the StatefulSet.
func (r *rollingCluster) image(t *testing.T) string {
	t.Helper()
	set := e2e.MustGet[*appsv1.StatefulSet](t)(r.lab.Client().AppsV1().StatefulSets(r.namespace()).Get(t.Context(), "main", metav1.GetOptions{}))
	for _, c := range set.Spec.Template.Spec.Containers {
		if c.Name == lab.EtcdContainer {
			return c.Image
		}
	}
	t.Fatal("the StatefulSet has no container for etcd")
	return ""
}

// upgrade asks for an upgrade. When the task asks whether to finish, one member has the old version, and spec is merged into the task's.
func (r *rollingCluster) upgrade(t *testing.T, from, to, spec string, change ...func(*v1alpha1.EtcdMemberTask)) *v1alpha1.EtcdMemberTask {
	t.Helper()
	asked := false
	task := r.ask(t, `{"upgrade":{"image":"`+strings.Replace(r.image(t), from, to, 1)+`","soak":"1s"}}`, change...)
	task = r.follow(t, task.Name, rollWithin, func(task *v1alpha1.EtcdMemberTask) {
		if asked || task.Status.Reason != v1alpha1.TaskReasonFinishNotConfirmed {
			return
		}
		asked = true
		versions := slices.Sorted(maps.Values(r.versions(t)))
		if !slices.Equal(versions, []string{from, to, to}) {
			t.Errorf("the task asks while the members run %v", versions)
		}
		_, err := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(r.namespace()).Patch(t.Context(), task.Name, types.MergePatchType, []byte(spec), metav1.PatchOptions{})
		e2e.NoError(t, err)
	})
	if asked != (spec != "") {
		t.Errorf("the task has asked: %t", asked)
	}
	evidence(t, task)
	r.wantNothingLeft(t, task)
	return task
}

// TestRollUpgrade upgrades a cluster with a writer, and goes back once. The soak goes on to the next minor version.
func TestRollUpgrade(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{Version: lab.Etcd35})
	r.lab.LoadImages(t, "etcd:"+lab.Etcd36)
	claims, writer := r.claims(t), r.write(t)

	e2e.Step(t, "go back before the last member", func(t *testing.T) {
		recorder := r.record(t)
		task := r.upgrade(t, lab.Etcd35, lab.Etcd36, `{"spec":{"desired":"Aborted"}}`)
		if task.Status.Phase != v1alpha1.TaskAborted {
			t.Errorf("the task has ended as %s: %s", task.Status.Phase, task.Status.Message)
		}
		r.wantVersion(t, lab.Etcd35)
		r.wantHistory(t, recorder, 3)
	})
	e2e.Step(t, "3.5 to 3.6, confirmed before the last member", func(t *testing.T) {
		recorder, leader := r.record(t), r.etcd.Leader(t)
		task := r.upgrade(t, lab.Etcd35, lab.Etcd36, `{"spec":{"finish":true}}`)
		if task.Status.Phase != v1alpha1.TaskSucceeded {
			t.Fatalf("the task has ended as %s: %s", task.Status.Phase, task.Status.Message)
		}
		wantLeaderLast(t, task, leader, step.EvictPod)
		r.wantVersion(t, lab.Etcd36)
		r.wantHistory(t, recorder, 1)
		r.wantEqual(t)
	})
	if e2e.Soaking() { // TestRollPlain does the same without agents
		t.Run("3.6 to 3.7, decided in advance", func(t *testing.T) {
			r.lab.LoadImages(t, "etcd:"+lab.Etcd37)
			recorder, leader := r.record(t), r.etcd.Leader(t)
			task := r.upgrade(t, lab.Etcd36, lab.Etcd37, "", func(task *v1alpha1.EtcdMemberTask) { task.Spec.Finish = new(true) })
			if task.Status.Phase != v1alpha1.TaskSucceeded {
				t.Fatalf("the task has ended as %s: %s", task.Status.Phase, task.Status.Message)
			}
			wantLeaderLast(t, task, leader, step.EvictPod)
			r.wantVersion(t, lab.Etcd37)
			r.wantHistory(t, recorder, 1)
			r.wantEqual(t)
		})
	}
	for name, c := range r.claims(t) {
		if c.UID != claims[name].UID {
			t.Errorf("claim %s was replaced", name)
		}
	}
	writer.Want(t, "writes during the upgrades", quorumGap)
	r.finish(t, writer)
}
