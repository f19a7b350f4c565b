package server

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestActAndHibernation plays the controller, which deletes the EtcdMembers of a hibernated Etcd as soon as their task ends.
func TestActAndHibernation(t *testing.T) {
	t.Parallel()
	s := fleetServer(t)
	for namespace, c := range map[string]struct {
		// status is the end of the task. There is no task if status is empty.
		status string
		code   int
		words  string
	}{
		"succeeded": {`"phase":"Succeeded","members":[{"name":"main-0","phase":"Done"}]`, 0, "has changed the volume"},
		"failed":    {`"phase":"Failed","reason":"CopyFailed","message":"the disk broke"`, 1, "the disk broke"},
		"no-task":   {"", 1, "the result is unknown"},
	} {
		rollable(t, s, namespace)
		ended := make(chan e2e.Result, 1)
		go func() {
			ended <- s.plugin(t, "act", "roll-volume", "main-0", "--size=2Gi", "--yes", "--timeout=2m", "-n", namespace)
		}()
		var m v1alpha1.EtcdMember
		e2e.Eventually(t, e2e.Settled, func() error {
			if m = *s.memberOf(t, namespace, "main-0"); m.Spec.Action == nil {
				return fmt.Errorf("main-0 has no action")
			}
			return nil
		})
		if c.status != "" {
			s.in(t, namespace, taskResource, e2e.ParseObject(t, fmt.Sprintf(`{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMemberTask,
				metadata: {name: roll, annotations: {%s: %s}},
				spec: {clusterRef: {kind: StatefulSet, name: main}, members: [{name: main-0, uid: %s}], config: {rollVolumes: {size: 2Gi}}}}`,
				v1alpha1.AnnotationAction, m.Spec.Action.ID, m.UID)))
		}
		e2e.NoError(t, s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(namespace).Delete(t.Context(), m.Name, metav1.DeleteOptions{}))
		if c.status != "" {
			s.merge(t, namespace, taskResource, "roll", `{"status":{`+c.status+`}}`, "status")
		}
		(<-ended).Contains(t, c.code, c.words)
	}

	e2e.NoError(t, druid.Install(t.Context(), s.Config))
	s.Namespace(t, "shoot")
	for name, replicas := range map[string]int{"main": 0, "events": 3} {
		s.in(t, "shoot", e2e.Etcds, e2e.ParseObject(t, fmt.Sprintf(`{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, metadata: {name: %s},
			spec: {replicas: %d, labels: {app: etcd}, etcd: {}, backup: {}}}`, name, replicas)))
	}
	for command, words := range map[string]string{
		"archive main":                  "Run 'kubectl etcdmember archive etcd/main -n shoot",
		"roll-volume main-1 --size 2Gi": "Run 'kubectl etcdmember roll-volumes etcd/main main-1 -n shoot --size=2Gi",
		"defragment etcd/main":          "when the cluster is no longer hibernated",
		"archive events":                "adopt CLUSTER",
	} {
		s.plugin(t, strings.Fields("act "+command+" --yes -n shoot")...).Contains(t, 2, words)
	}
}
