package source

import (
	"strings"
	"testing"
)

// Bitnami's chart names no peers if it is installed with zero replicas, but its script finds them.
func TestScriptMaySupplyPeers(t *testing.T) {
	for image, isAlone := range map[string]bool{"example.com/etcd:3.7.3": true, "example.com/bitnami/etcd:3.7.3": false} {
		pod := `
apiVersion: v1
kind: Pod
metadata:
  name: main-0
  namespace: ns
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: main, controller: true}]
spec:
  containers:
  - name: etcd
    image: ` + image + `
    env: [{name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}, {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://main-0:2379"}]
status: {phase: Running}
`
		set, err := ReadFilesWith(t.Context(), []string{"-"}, strings.NewReader(pod), FileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		clusters := set.Clusters()
		if len(clusters) != 1 || clusters[0].Members[0].PodState.Value.Alone != isAlone {
			t.Errorf("with image %s, the clusters are %+v. Want one pod that is alone: %t", image, clusters, isAlone)
		}
	}
}
