package server

import (
	"fmt"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testInto: 'restore --into' refuses a StatefulSet that is not new, or that clients of the old cluster would reach, and creates nothing.
func testInto(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "into")
	services := schema.GroupVersionResource{Version: "v1", Resource: "services"}
	s.in(t, ns, services, e2e.ParseObject(t, `{apiVersion: v1, kind: Service, metadata: {name: main-client}, spec: {selector: {app: main}, ports: [{port: 2379}]}}`))
	newSet := func(name, app, flags string) {
		s.in(t, ns, e2e.StatefulSets, e2e.ParseObject(t, fmt.Sprintf(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %s}, spec: {replicas: 0, serviceName: drill, selector: {matchLabels: {app: %s}},
			template: {metadata: {labels: {app: %s}}, spec: {containers: [{name: etcd, image: registry.example/etcd, command: [etcd%s], volumeMounts: [{name: data, mountPath: /data}]}]}},
			volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`, name, app, app, flags)))
	}
	into := func(name string, code int, words ...string) {
		t.Helper()
		s.plugin(t, "restore", "main", "--into", name, "--yes", "-n", ns).Contains(t, code, words...)
		if tasks := s.tasks(t, ns); len(tasks) != 0 {
			t.Errorf("a task was created: %+v", tasks)
		}
	}
	into("missing", 2, "error: --into: there is no statefulset.apps/missing in namespace into")
	newSet("copied", "main", "")
	into("copied", 3, "Service main-client selects the pods of both StatefulSets main and copied")

	// The old cluster can't be asked, since none runs. The EtcdMembers are as many as etcd's flags say, or else as the old cluster has.
	newSet("drill", "drill", `, "--initial-cluster=drill-0=http://drill-0:2380"`)
	into("drill", 2, "etcdmember.druid.gardener.cloud/drill-0 ", "no member of sts/main responds")
	newSet("other", "other", "")
	into("other", 2, "etcdmember.druid.gardener.cloud/other-2 ", "no member of sts/main responds")

	_, err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns).Patch(t.Context(), "drill-0", types.MergePatchType, []byte(`{"status":{"clusterID":"cdf818194e3a8c32"}}`), metav1.PatchOptions{}, "status")
	e2e.NoError(t, err)
	into("drill", 3, "drill-0 was a member of cluster cdf818194e3a8c32")
}
