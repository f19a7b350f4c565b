package nextpod

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
)

// The dry runs are tested against an API server, by TestNextPod of test/e2e/server.

func TestSettings(t *testing.T) {
	spec := func(script string) corev1.PodSpec {
		return corev1.PodSpec{Containers: []corev1.Container{{Name: "etcd", Image: "etcd", Command: []string{"sh", "-c", script}}}}
	}
	const etcd, undecided = "exec etcd --data-dir=/d --name=a --listen-peer-urls=http://$IP:1 ", "forces false, unchecked 1"
	for script, want := range map[string]string{
		etcd:                                "forces false, unchecked 0, name { }, changes []",
		etcd + "--force-new-cluster":        "forces true",
		etcd + "-force-new-cluster $MORE":   "forces true",
		etcd + "--force-new-cluster=false":  "forces false, unchecked 0",
		etcd + "--name=b":                   "name {a b}",
		etcd + "--name=$(cat /name)":        "name { }",
		etcd + "--quota-backend-bytes 1000": "[--quota-backend-bytes (unset) -> 1000]",

		etcd + "--initial-advertise-peer-urls=http://a:2":       "closed [2]",
		etcd + "--initial-advertise-peer-urls=http://a:1":       "closed []",
		etcd + "--quota-backend-bytes=2000":                     "quota 2000",
		etcd + "--quota-backend-bytes=8000000000":               "quota 0, invalid []",
		etcd + "--quota-backend-bytes=8Gi":                      "invalid [--quota-backend-bytes=8Gi]",
		etcd + "--quota-backend-bytes=$(cat /quota)":            "invalid []",
		"export ETCD_ELECTION_TIMEOUT=5s; " + etcd:              "invalid [--election-timeout=5s]",
		etcd + "--listen-peer-urls=http://$IP:2":                "ports {1 2}",
		etcd + "--listen-peer-urls=http://$IP:2,https://[::]:1": "ports { }",
		etcd + "--listen-peer-urls=http://$IP:$(cat /port)":     "ports { }",

		"export ETCD_FORCE_NEW_CLUSTER=1; " + etcd:                        "forces true",
		"export ETCD_ROOT_PASSWORD=hunter2; " + etcd:                      "[--root-password (unset) -> (hidden)]",
		"if [ -f /x ]; then " + etcd + "--force-new-cluster; fi; " + etcd: undecided,
		"F=; [ -f /x ] && F=--force-new-cluster; " + etcd + "$F":          undecided,
	} {
		trial := Trial{Set: &statefulset.Manifest{}, Pods: []corev1.Pod{{Name: "main-0", Spec: spec(etcd)}}}
		trial.Set.Set.Spec.Template.Spec, trial.Set.Set.Status.UpdateRevision = spec(script), "newer"
		next, err := trial.Settings(t.Context(), "main-0")
		got := fmt.Sprintf("forces %t, unchecked %d, name %v, changes %v, ports %v, closed [%s], quota %d, invalid [%s]",
			next.ForcesNewCluster, len(next.Unchecked), next.Name, next.Changes, next.PeerPorts, next.ClosedPeerPort, next.LowerQuota, next.InvalidNumber)
		if err != nil || !strings.Contains(got, want) {
			t.Errorf("%s: got %s (%v), want %s", script, got, err, want)
		}
	}
}

func TestChangedResources(t *testing.T) {
	spec := func(memory string) corev1.PodSpec {
		c := corev1.Container{Name: "etcd", Image: "etcd", Command: []string{"etcd", "--data-dir=/d"}}
		if memory != "" {
			c.Resources.Limits = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(memory)}
		}
		return corev1.PodSpec{Containers: []corev1.Container{c}}
	}
	for _, c := range []struct{ from, to, want string }{
		{"1Gi", "8Mi", "memory limit 1Gi -> 8Mi"},
		{"", "8Mi", "memory limit (unset) -> 8Mi"},
		{"1Gi", "1073741824", ""},
		{"1Gi", "", ""},
	} {
		trial := Trial{Set: &statefulset.Manifest{}, Pods: []corev1.Pod{{Name: "main-0", Spec: spec(c.from)}}}
		trial.Set.Set.Spec.Template.Spec, trial.Set.Set.Status.UpdateRevision = spec(c.to), "newer"
		next, err := trial.Settings(t.Context(), "main-0")
		if got := strings.Join(next.Changes, "; "); err != nil || got != c.want {
			t.Errorf("from %q to %q: got %q (%v), want %q", c.from, c.to, got, err, c.want)
		}
	}
}

func TestReadyTakes(t *testing.T) {
	at := func(second int) metav1.Time { return metav1.Unix(1e9+int64(second), 0) }
	for name, c := range map[string]struct{ replicas, delay, init, took, want int }{
		"as last time":            {1, 15, 0, 16, 16},
		"with an init container":  {1, 15, 6, 16, 22},
		"a slow script":           {1, 0, 0, 40, 40},
		"it was unready later":    {1, 15, 0, 9000, 17},
		"the delay was raised":    {1, 15, 0, 2, 17},
		"it has waited for peers": {3, 0, 0, 40, 2},
	} {
		set := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(c.replicas))}}
		set.Spec.Template.Spec.Containers = []corev1.Container{{ReadinessProbe: &corev1.Probe{InitialDelaySeconds: int32(c.delay), PeriodSeconds: 4}}}
		pod := &corev1.Pod{Status: corev1.PodStatus{
			InitContainerStatuses: []corev1.ContainerStatus{{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{StartedAt: at(-c.init), FinishedAt: at(0)}}}},
			ContainerStatuses:     []corev1.ContainerStatus{{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at(0)}}}},
			Conditions:            []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: at(c.took)}},
		}}
		if got := ReadyTakes(set, pod); got != time.Duration(c.want)*time.Second {
			t.Errorf("%s: got %s, want %ds", name, got, c.want)
		}
	}
}
