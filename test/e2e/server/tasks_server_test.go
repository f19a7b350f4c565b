package server

import (
	"context"
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

var (
	budgetResource = schema.GroupVersionResource{Group: "policy", Version: "v1", Resource: "poddisruptionbudgets"}
	classResource  = schema.GroupVersionResource{Group: "storage.k8s.io", Version: "v1", Resource: "storageclasses"}
)

// rollable makes a namespace with StatefulSet main, its claims, its PodDisruptionBudget and its EtcdMembers: all that a task is
// checked for before the members are asked, of which none runs.
func rollable(t *testing.T, s *apiServer, namespace string, change ...func(*unstructured.Unstructured)) string {
	t.Helper()
	s.Namespace(t, namespace)
	obj := e2e.ParseObject(t, `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: main}, spec: {replicas: 3, serviceName: main, podManagementPolicy: Parallel,
		updateStrategy: {type: OnDelete}, selector: {matchLabels: {app: main}},
		template: {metadata: {labels: {app: main}}, spec: {containers: [{name: etcd, image: registry.example/etcd, command: [etcdmember-agent, run, --, etcd],
			readinessProbe: {httpGet: {path: /readyz, port: 8080}}, volumeMounts: [{name: data, mountPath: /data}]}]}},
		volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 1Gi}}}}]}}`)
	for _, f := range change {
		f(obj)
	}
	s.in(t, namespace, e2e.StatefulSets, obj)
	// As its controller does, which there is none of.
	if _, err := s.Dynamic.Resource(e2e.StatefulSets).Namespace(namespace).Patch(t.Context(), "main", types.MergePatchType, []byte(`{"status":{"replicas":3,"observedGeneration":1}}`), metav1.PatchOptions{}, "status"); err != nil {
		t.Fatal(err)
	}
	s.in(t, namespace, budgetResource, e2e.ParseObject(t, `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: main}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: main}}}}`))
	for i := range 3 {
		s.in(t, namespace, claimResource, e2e.ParseObject(t, fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-main-%d}, spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 1Gi}}}}`, i)))
	}
	if r := s.plugin(t, "adopt", "main", "-n", namespace); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	return namespace
}

// tasks are a namespace's tasks.
func (s *apiServer) tasks(t *testing.T, namespace string) []v1alpha1.EtcdMemberTask {
	t.Helper()
	list, err := s.Dynamic.Resource(taskResource).Namespace(namespace).List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	tasks := make([]v1alpha1.EtcdMemberTask, len(list.Items))
	for i := range list.Items {
		e2e.Convert(t, &list.Items[i], &tasks[i])
	}
	return tasks
}

// report writes the status of a task, as a controller does.
func (s *apiServer) report(ctx context.Context, namespace, name, status string) error {
	raw, err := yaml.YAMLToJSON([]byte(status))
	if err != nil {
		return err
	}
	_, err = s.Dynamic.Resource(taskResource).Namespace(namespace).Patch(ctx, name, types.MergePatchType, []byte(`{"status":`+string(raw)+`}`), metav1.PatchOptions{}, "status")
	return err
}

// ask makes a task, and returns its name.
func (s *apiServer) ask(t *testing.T, namespace string) string {
	t.Helper()
	r := s.plugin(t, "roll-pods", "main", "-n", namespace, "--yes", "--wait=false", "-o", "name")
	name, ok := strings.CutPrefix(strings.TrimSpace(r.Stdout), "etcdmembertask.druid.gardener.cloud/")
	if r.Code != 0 || !ok {
		t.Fatalf("%+v", r)
	}
	return name
}

// waits is where the plan of a cluster ends whose members don't run.
const waits = "The task would wait here by safety rule 7: the member list is unknown: no member responds to linearizable reads"
