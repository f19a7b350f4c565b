package cli

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

func TestOrphanedPods(t *testing.T) {
	const missing, apply = "StatefulSetMissing", "Apply the StatefulSet's manifest again"
	_, cluster := saveAndServe(t, servingPods(""))
	for _, args := range []string{"plain", "sts/plain", "plain -A"} {
		got := given(t, "", append([]string{"doctor", "--live=false", cluster}, strings.Fields(args)...)...)
		got.says(t, 1, "3 of 3", missing, apply)
	}
	archive := filepath.Join(t.TempDir(), "report.tar.gz")
	given(t, "", "report", "plain", cluster, "--to", archive)
	if got := given(t, "", "doctor", "-A", "-f", archive); !strings.Contains(got.stdout, missing) {
		t.Errorf("from the report: %s%s", got.stdout, got.stderr)
	}

	_, cluster = saveAndServe(t, servingPods(`, deletionTimestamp: "2027-01-05T09:59:00Z", finalizers: [kubernetes.io/pvc-protection]`))
	got := given(t, "", "doctor", "plain", "--live=false", cluster)
	got.says(t, 1, "ClaimTerminating", missing, apply)
}

// The search for orphans finds only etcd, and costs a request only if the name is otherwise unknown.
func TestSearchForOrphans(t *testing.T) {
	run := func(s *listserver.Server, name string) (stderr string, podLists int) {
		got := given(t, "", "doctor", name, "--live=false", "--kubeconfig="+s.Kubeconfig(t))
		return got.stderr, len(slices.DeleteFunc(s.Requests(), func(r string) bool { return r != "pods in ns" }))
	}
	const discovery, members, search, snapshotJobs = 4, 1, 1, 1
	healthy := listserver.Start(t, setOfServingPods+servingPods(""))
	for name, want := range map[string]int{
		"sts/plain":  members + snapshotJobs,
		"plain":      discovery + members + snapshotJobs,
		"plain-0":    discovery + members + snapshotJobs,
		"sts/other":  search + snapshotJobs,
		"etcd/other": 0,
	} {
		if _, got := run(healthy, name); got != want {
			t.Errorf("%s: pods were listed %d times, want %d", name, got, want)
		}
	}
	asWebServer := strings.NewReplacer("etcd", "nginx", "initial-advertise-peer-", "", "2379", "80", "2380", "80")
	for what, tc := range map[string]struct{ objects, name string }{
		"another program":      {asWebServer.Replace(servingPods("")), "plain"},
		"a prefix of the name": {servingPods(""), "plai"},
	} {
		if got, _ := run(listserver.Start(t, tc.objects), tc.name); !strings.Contains(got, "no etcd cluster "+tc.name) {
			t.Errorf("%s: %s", what, got)
		}
	}
	denied := listserver.Start(t, servingPods(""))
	denied.Refuse("pods", http.StatusForbidden)
	if got, _ := run(denied, "sts/plain"); !strings.Contains(got, "can't check whether etcd cluster sts/plain exists") {
		t.Errorf("without permission to list pods: %s", got)
	}
}

// EtcdMembers show that the cluster exists, but not how to select its pods.
func TestOrphansOfAdoptedCluster(t *testing.T) {
	objects := servingPods("")
	for _, name := range []string{"plain-0", "plain-1", "plain-2", "plain-3"} {
		objects += "\n---\n{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMember, metadata: {name: " + name + ", namespace: ns}, " +
			"spec: {clusterRef: {kind: StatefulSet, name: plain}, podName: " + name + "}}"
	}
	_, cluster := saveAndServe(t, objects)
	got := given(t, "", "doctor", "plain", "--live=false", cluster)
	if got.says(t, 1, "Apply the StatefulSet's manifest again"); strings.Contains(got.stdout, "kubectl logs plain-3") {
		t.Errorf("doctor reads the log of a pod that does not exist:\n%s", got.stdout)
	}
}
