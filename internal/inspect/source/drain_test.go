package source

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// beside are other pods on the node of drained, and one on another node.
const beside = drained + `apiVersion: v1
kind: Pod
metadata: {name: store-0, namespace: ns, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, controller: true}]}
spec: {nodeName: n0, containers: [{name: store, command: [/run.sh], ports: [{containerPort: 2380}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: store-1, namespace: ns}
spec: {nodeName: n1, containers: [{name: store, command: [/run.sh], ports: [{containerPort: 2380}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: ns}
spec: {nodeName: n0, containers: [{name: web, ports: [{containerPort: 8080}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: restore, namespace: ns, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: restore, controller: true}]}
spec: {nodeName: n0, containers: [{name: etcd}]}
---
apiVersion: v1
kind: Pod
metadata: {name: over, namespace: ns}
spec: {nodeName: n0, containers: [{name: etcd}]}
status: {phase: Succeeded}
`

// TestStrangers: what may be etcd on the node, and is in no known cluster, is named, from a server and from files.
func TestStrangers(t *testing.T) {
	want := []Stranger{{"ns", "store-0", "store"}}
	s := read(t, beside)
	if got, err := s.Strangers("n0", s.Clusters()); err != nil || !slices.Equal(got, want) {
		t.Errorf("from files: %+v, %v", got, err)
	}
	for _, refused := range []bool{false, true} {
		api := listserver.Start(t, beside)
		c := serverOf(t, api)
		s, err := c.Read(t.Context(), ReadOptions{Now: time.Now, Discover: true, Pods: true})
		if refused {
			api.Refuse("pods", http.StatusForbidden)
		}
		if err == nil {
			err = c.ReadDrain(t.Context(), s, "", "n0")
		}
		if err != nil {
			t.Fatal(err)
		}
		got, err := s.Strangers("n0", s.Clusters())
		if (err != nil) != refused || !refused && !slices.Equal(got, want) {
			t.Errorf("refused %t: %+v, %v", refused, got, err)
		}
	}
}
