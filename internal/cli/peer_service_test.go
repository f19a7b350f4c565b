package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
)

// servingPods returns the three ready pods of a StatefulSet named plain, without an owner, and their PVCs. No discovery selector matches
// the pods. claimFields continues the metadata of each PVC.
func servingPods(claimFields string) (objects string) {
	const member = `
---
apiVersion: v1
kind: Pod
metadata:
  {name: plain-%[1]d, namespace: ns, uid: pod-%[1]d, creationTimestamp: "2026-12-01T10:00:00Z",
   labels: {app: zorblax, statefulset.kubernetes.io/pod-name: plain-%[1]d}}
spec:
  nodeName: node-%[1]d
  subdomain: peers
  containers:
  - name: etcd
    command: [etcd, --data-dir=/data/etcd, "--initial-advertise-peer-urls=http://plain-%[1]d.peers:2380"]
    readinessProbe: {httpGet: {path: /readyz, port: 2379}}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-plain-%[1]d}}]
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-12-01T10:00:10Z"}]
  containerStatuses: [{name: etcd, ready: true, state: {running: {startedAt: "2026-12-01T10:00:05Z"}}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-plain-%[1]d, namespace: ns, uid: claim-%[1]d, creationTimestamp: "2026-12-01T10:00:00Z"%[2]s}
spec: {volumeName: pv-%[1]d}
status: {phase: Bound}`
	for i := range 3 {
		objects += fmt.Sprintf(member, i, claimFields)
	}
	return objects
}

// setOfServingPods is the StatefulSet of servingPods.
const setOfServingPods = `
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: plain, namespace: ns, uid: set, generation: 1, creationTimestamp: "2026-12-01T10:00:00Z"}
spec:
  replicas: 3
  serviceName: peers
  selector: {matchLabels: {app: zorblax}}
  template: {spec: {containers: [{name: etcd, command: [etcd]}]}}
  volumeClaimTemplates: [{metadata: {name: data}}]
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3}`

// saveAndServe returns the flags that read the objects from a file, and from a server.
func saveAndServe(t *testing.T, objects string) (file, cluster string) {
	t.Helper()
	name := filepath.Join(t.TempDir(), "objects.yaml")
	if err := os.WriteFile(name, []byte(objects), 0o600); err != nil {
		t.Fatal(err)
	}
	now := time.Date(2027, 1, 5, 10, 0, 0, 0, time.UTC)
	return "--filename=" + name, serveState(t, name, now, func(source.LogOf) string { return "" })
}

func TestPeerServiceSelector(t *testing.T) {
	service := func(spec string) string {
		return "\n---\napiVersion: v1\nkind: Service\nmetadata: {name: peers, namespace: ns}\nspec: {" + spec + "}"
	}
	for name, tc := range map[string]struct {
		services   string
		isReported bool
	}{
		"another value":      {service("selector: {app: quuxify}"), true},
		"an additional key":  {service("selector: {app: zorblax, role: peer}"), true},
		"all pods":           {service("selector: {app: zorblax}"), false},
		"one pod":            {service("selector: {statefulset.kubernetes.io/pod-name: plain-2}"), false},
		"no selector":        {service("clusterIP: None"), false},
		"an empty selector":  {service("selector: {}"), false},
		"an external name":   {service("type: ExternalName, selector: {app: quuxify}"), false},
		"a corrected second": {service("selector: {app: quuxify}") + service("selector: {app: zorblax}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			file, cluster := saveAndServe(t, setOfServingPods+servingPods("")+tc.services)
			if got := oneAnswer(t, cluster); strings.Contains(got, "PeerServiceMissing") != tc.isReported {
				t.Errorf("from the cluster: %s", got)
			}
			got := given(t, "", "doctor", "plain", "-n", "ns", file)
			if strings.Contains(got.stdout, "kubectl edit service peers -n ns") != tc.isReported {
				t.Errorf("from the file: %s%s", got.stdout, got.stderr)
			}
		})
	}
}
