package server

import (
	"context"
	"fmt"
	"net"
	"syscall"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestThreeWaysBeforeStart has the situations in which a roll must not begin. TestThreeWays on the lab has those that change volumes.
func TestThreeWaysBeforeStart(t *testing.T) {
	t.Parallel()
	s := fleetServer(t)
	s.installDruidCRDs(t)
	s.in(t, "", schema.GroupVersionResource{Version: "v1", Resource: "nodes"}, e2e.ParseObject(t, `{apiVersion: v1, kind: Node, metadata: {name: node1},
		status: {allocatable: {pods: "100"}, conditions: [{type: Ready, status: "True"}]}}`))
	s.kubectl(t, t.TempDir(), "patch", "node", "node1", "--type=merge", "-p", `{"spec":{"taints":null}}`).Contains(t, 0)
	refuse := func(context.Context, string) (net.Conn, error) {
		return nil, &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}
	}
	startController(t, s.controllerConfig(t, "controller"), controller.ManagerOptions{}, controller.Options{AgentImage: "registry.example/agent", Dialer: refuse})
	all, grow := []string{"main-0", "main-1", "main-2"}, map[string]string{"size": "2Gi", "method": "Copy"}
	byPlan := map[e2e.Way]string{e2e.ByCommand: "the plan refuses before a task exists"}

	for name, situation := range map[string]e2e.Situation{
		"a held member": {
			Members: all, Settings: grow, Code: 3, Says: []string{"main-2 is held", "act clear main-2"}, NoTask: byPlan,
			Arrange: func(t *testing.T, way e2e.Way) e2e.Site {
				site := s.siteWithPods(t, "held-"+string(way), v1alpha1.ClusterKindStatefulSet)
				// An action that has replaced a Hold leaves the member stopped.
				s.merge(t, site.Namespace, v1alpha1.EtcdMemberResource, "main-2", actionPatch(`{"id":"a","type":"Verify"}`))
				s.publishAs(t, site.Namespace, "main-2", `{"publishedAt":"NOW","publishedBy":{"type":"Agent","schemaVersion":9},"state":"New",
					"action":{"id":"a","type":"Verify","state":"Succeeded"},"transitions":[{"state":"New","reason":"Held","transitionTime":"NOW"}]}`)
				return site
			},
		},
		"a Pending member": {
			Members: all, Settings: grow, Code: 3, Says: []string{"the pod of main-2 is Pending", "replace main-2"}, NoTask: byPlan,
			Arrange: func(t *testing.T, way e2e.Way) e2e.Site {
				site := s.siteWithPods(t, "pending-"+string(way), v1alpha1.ClusterKindStatefulSet)
				pod := s.get(t, site.Namespace, podResource, "main-2")
				s.kubectl(t, t.TempDir(), "delete", "pod", "main-2", "--force", "-n", site.Namespace).Contains(t, 0)
				unstructured.RemoveNestedField(pod.Object, "spec", "nodeName")
				pod.SetResourceVersion("")
				s.in(t, site.Namespace, podResource, pod)
				s.merge(t, "", fleetVolumes, site.Namespace+"-2", `{"spec":{"nodeAffinity":{"required":{"nodeSelectorTerms":[
					{"matchExpressions":[{"key":"topology.kubernetes.io/zone","operator":"In","values":["gone"]}]}]}}}}`)
				return site
			},
		},
		"a lagging Etcd": {
			Members: all, Settings: grow, Code: 1, Says: []string{"aborted before the task started"},
			AbortWhen: func(task *v1alpha1.EtcdMemberTask) bool {
				return task.Status.Reason == v1alpha1.TaskReasonStatusMembersShort
			},
			Arrange: func(t *testing.T, way e2e.Way) e2e.Site {
				site := s.siteWithPods(t, "lagging-"+string(way), v1alpha1.ClusterKindEtcd)
				// The time is ahead, so that the member counts as just started however slow the test is.
				s.merge(t, site.Namespace, podResource, "main-2", fmt.Sprintf(`{"status":{"conditions":[{"type":"Ready","status":"True","lastTransitionTime":%q}]}}`,
					time.Now().Add(time.Hour).UTC().Format(time.RFC3339)), "status")
				return site
			},
		},
	} {
		t.Run(name, situation.Try)
	}
}

// siteWithPods returns a cluster with bound PVCs and ready pods, in which no etcd runs.
func (s *apiServer) siteWithPods(t *testing.T, namespace string, kind v1alpha1.ClusterKind) e2e.Site {
	t.Helper()
	s.hibernated(t, namespace, "main", "csi", func(set *unstructured.Unstructured) {
		set.SetAnnotations(map[string]string{v1alpha1.AnnotationEtcdFlags: "--data-dir=/data/etcd"})
		if kind == v1alpha1.ClusterKindEtcd {
			owner := s.in(t, namespace, e2e.Etcds, etcd(t, "main", 3))
			set.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())})
		}
	})
	s.scale(t, namespace, e2e.StatefulSets, "main", "3")
	s.merge(t, namespace, e2e.StatefulSets, "main", `{"status":{"replicas":3,"observedGeneration":3}}`, "status")
	s.kubectl(t, t.TempDir(), "create", "serviceaccount", "default", "-n", namespace).Contains(t, 0)
	spec, _, _ := unstructured.NestedMap(s.get(t, namespace, e2e.StatefulSets, "main").Object, "spec", "template", "spec")
	for i := range 3 {
		s.runPod(t, namespace, "main", i, func(pod *unstructured.Unstructured) {
			set(t, pod, spec["containers"], "spec", "containers")
			set(t, pod, []any{map[string]any{"name": "data", "persistentVolumeClaim": map[string]any{"claimName": fmt.Sprint("data-main-", i)}}}, "spec", "volumes")
		})
	}
	s.wantActionPolicy(t, namespace)
	return s.site(t, namespace, kind)
}

func (s *apiServer) site(t *testing.T, namespace string, kind v1alpha1.ClusterKind) e2e.Site {
	state := func() string {
		return s.kubectl(t, t.TempDir(), "get", "statefulsets,pvc", "-n", namespace, "-o", "jsonpath={..metadata.name} {..requests.storage}").Stdout
	}
	run := func(args ...string) e2e.Result { return s.plugin(t, append(args, "-n", namespace)...) }
	return e2e.Site{Client: s.Dynamic, Namespace: namespace, Kind: kind, Run: run, State: state}
}
