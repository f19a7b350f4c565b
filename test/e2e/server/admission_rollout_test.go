package server

import (
	"context"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// barePod has a node: the API server overwrites the grace period when it deletes a pod without one.
func barePod(t *testing.T, name string) *unstructured.Unstructured {
	return e2e.ParseObject(t, `{apiVersion: v1, kind: Pod, metadata: {name: `+name+`}, spec: {nodeName: node, containers: [{name: etcd, image: etcd}]}}`)
}

// probeGrace is the grace period by which a task confirms policy etcdmember-rollouts.
const probeGrace = 2379

func tryDeletion(namespace, pod string, grace int64) func(context.Context, dynamic.Interface) error {
	return func(ctx context.Context, c dynamic.Interface) error {
		return c.Resource(podResource).Namespace(namespace).Delete(ctx, pod, metav1.DeleteOptions{DryRun: e2e.DryRunAll, GracePeriodSeconds: &grace})
	}
}

// rolloutCases are deletions and creations of pods while a task has members down.
func rolloutCases(t *testing.T, s *apiServer) []admissionCase {
	const namespace, policy, needed = "guarded", "etcdmember-rollouts", "is needed for the quorum"
	s.Namespace(t, namespace)
	status := func(resource schema.GroupVersionResource, name, value string) {
		_, err := s.Dynamic.Resource(resource).Namespace(namespace).Patch(t.Context(), name, types.MergePatchType, []byte(`{"status":`+value+`}`),
			metav1.PatchOptions{}, "status")
		e2e.NoError(t, err)
	}
	for _, name := range []string{"running", "ended", "new"} {
		s.in(t, namespace, taskResource, newTask(name, "replace"))
	}
	for _, name := range []string{"guarded", "failed", "former", "other"} {
		s.in(t, namespace, podResource, barePod(t, name))
	}
	status(taskResource, "running", `{"workload":{"guardedPods":["guarded","failed"]}}`)
	status(taskResource, "ended", `{"finishedAt":"2026-12-01T00:00:00Z","workload":{"guardedPods":["former"]}}`)
	status(podResource, "failed", `{"phase":"Failed"}`)
	const started = `{"number":1,"name":"StartMembers","recordedAt":"2026-12-01T00:00:00.000000Z"}`
	for name, steps := range map[string]string{"stopped": "", "started": started} {
		task := newTask(name, "restore")
		set(t, task, name, "spec", "clusterRef", "name")
		s.in(t, namespace, taskResource, task)
		status(taskResource, name, `{"restore":{"replicas":3},"steps":[`+steps+`]}`)
	}
	create := func(owner string, gates ...any) func(context.Context, dynamic.Interface) error {
		pod := barePod(t, owner+"-0")
		pod.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: owner, UID: "1"}})
		set(t, pod, "", "spec", "nodeName")
		set(t, pod, gates, "spec", "schedulingGates")
		return func(ctx context.Context, c dynamic.Interface) error {
			_, err := c.Resource(podResource).Namespace(namespace).Create(ctx, pod, metav1.CreateOptions{DryRun: e2e.DryRunAll})
			return err
		}
	}
	controller := s.as(t, "system:serviceaccount:kube-system:statefulset-controller")
	return []admissionCase{
		{"a rolling update deletes a guarded pod", controller, tryDeletion(namespace, "guarded", 30), needed, policy},
		{"a task confirms the guard", s.Dynamic, tryDeletion(namespace, "guarded", probeGrace), needed, policy},
		{"a person deletes a guarded pod", s.Dynamic, tryDeletion(namespace, "guarded", 30), "", ""},
		{"a failed pod is replaced", controller, tryDeletion(namespace, "failed", 30), "", ""},
		{"a rolling update after the task", controller, tryDeletion(namespace, "former", 30), "", ""},
		{"a rolling update of another set", controller, tryDeletion(namespace, "other", 30), "", ""},
		{"a pod of the template before a restore", controller, create("stopped"), "must stay stopped", policy},
		{"a pod behind the gate", controller, create("stopped", map[string]any{"name": v1alpha1.RestoreGate}), "", ""},
		{"a pod of a restored member", controller, create("started"), "", ""},
	}
}
