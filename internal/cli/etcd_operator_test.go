package cli

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// operatorObjects is a captured state of etcd-operator.
type operatorObjects []*unstructured.Unstructured

// readOperatorState returns a captured state, in which the pods have only the operator's own label.
func readOperatorState(t *testing.T, state string) (all operatorObjects) {
	t.Helper()
	raw, err := yaml.YAMLToJSON(readFile(t, filepath.Join("testdata", "etcd-operator", state+".yaml")))
	var list unstructured.UnstructuredList
	if err != nil || list.UnmarshalJSON(raw) != nil {
		t.Fatalf("%s cannot be read: %v", state, err)
	}
	for _, o := range list.Items {
		unstructured.RemoveNestedField(o.Object, "metadata", "labels", "app")
		// The fake server does not tell API groups apart, and would return these as this project's EtcdMembers.
		if o.GetKind() != "EtcdMember" {
			all = append(all, &o)
		}
	}
	return all
}

func (all operatorObjects) without(kind string) operatorObjects {
	return slices.DeleteFunc(slices.Clone(all), func(o *unstructured.Unstructured) bool { return o.GetKind() == kind })
}

// set changes a field in all objects of a kind.
func (all operatorObjects) set(t *testing.T, kind string, value any, path ...string) operatorObjects {
	t.Helper()
	for _, o := range all {
		if o.GetKind() != kind {
			continue
		}
		if err := unstructured.SetNestedField(o.Object, value, path...); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

func (all operatorObjects) text(t *testing.T) string {
	t.Helper()
	var documents []string
	for _, o := range all {
		raw, err := json.Marshal(o.Object)
		if err != nil {
			t.Fatal(err)
		}
		documents = append(documents, string(raw))
	}
	return strings.Join(documents, "\n---\n") + "\n---\n"
}

// inFile and onServer return the flags with which a command reads the objects.
func inFile(t *testing.T, objects string) []string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "objects.yaml")
	if err := os.WriteFile(file, []byte(objects), 0o600); err != nil {
		t.Fatal(err)
	}
	return []string{"-A", "-f", file}
}

func onServer(t *testing.T, s *listserver.Server) []string {
	t.Helper()
	return []string{"-A", "--live=false", "--kubeconfig=" + s.Kubeconfig(t)}
}

// summarize returns the desired size, the verdict, and the findings above notices of each cluster.
func summarize(t *testing.T, flags []string) (summary, stderr string) {
	t.Helper()
	const fields = `jsonpath={range .items[*]}{.wanted} {.verdict}` +
		`{range .findings[?(@.severity!="Notice")]}, {.code} {.subject}{end}{end}`
	got := given(t, "", slices.Concat([]string{"doctor", "-o", fields}, flags)...)
	return got.stdout, got.stderr
}

const explainOperator = "explain etcd-operator"

func TestEtcdOperatorStates(t *testing.T) {
	for state, tc := range map[string]struct {
		verdict string
		code    int
		says    []string
	}{
		// The operator's pods have no probe, so only a query can show that a running member serves.
		"plain-healthy":     {"3 Unknown", 2, []string{"3 of 3 pods ready"}},
		"tls-healthy":       {"3 Unknown", 2, []string{"3 of 3 pods ready"}},
		"plain-quorum-lost": {"3 Unhealthy, QuorumLost", 1, []string{"no quorum", "main-1", "main-2"}},
		"tls-pod-evicted":   {"3 Unknown", 2, []string{"2 of 3 pods ready", "there is no pod secure-0", explainOperator}},
	} {
		objects := readOperatorState(t, state).text(t)
		for source, flags := range map[string][]string{
			"as captured": {"-A", "-f", filepath.Join("testdata", "etcd-operator", state+".yaml")},
			"in a file":   inFile(t, objects),
			"on a server": onServer(t, listserver.Start(t, objects)),
		} {
			t.Run(state+" "+source, func(t *testing.T) {
				if got, _ := summarize(t, flags); !strings.HasPrefix(got, tc.verdict) {
					t.Errorf("got %q, want %q", got, tc.verdict)
				}
				got := given(t, "", append([]string{"doctor"}, flags...)...)
				got.says(t, tc.code, tc.says...)
				for _, harmful := range []string{"StatefulSet", "left over", "remove-member", "delete pod", "Recreating"} {
					if strings.Contains(got.stdout, harmful) {
						t.Errorf("the answer has %q:\n%s", harmful, got.stdout)
					}
				}
			})
		}
	}
}

func TestEtcdOperatorWithoutPods(t *testing.T) {
	objects := readOperatorState(t, "plain-healthy").without("Pod")
	flags := onServer(t, listserver.Start(t, objects.text(t)))
	const want = "3 Unhealthy, QuorumLost , PodMissing main-0, PodMissing main-1, PodMissing main-2"
	if got, _ := summarize(t, flags); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	got := given(t, "", append([]string{"doctor"}, flags...)...)
	if got.says(t, 1, explainOperator); strings.Contains(got.stdout, "Restore") {
		t.Errorf("all members have their data, but the answer is:\n%s", got.stdout)
	}

	// The report has the same answer.
	archive := filepath.Join(t.TempDir(), "report.tar.gz")
	given(t, "", slices.Concat([]string{"report", "--to", archive}, flags)...)
	if got, _ := summarize(t, []string{"-A", "-f", archive}); got != want {
		t.Errorf("from the report: got %q, want %q", got, want)
	}
	given(t, "", "doctor", "-A", "-f", archive).says(t, 1, explainOperator)

	// Files without any pod do not show that the pods are gone.
	if got, _ := summarize(t, inFile(t, objects.text(t))); !strings.HasPrefix(got, "3 Unknown") {
		t.Errorf("from files without pods: %q", got)
	}
}

func TestEtcdClusterSpec(t *testing.T) {
	doctor := func(objects operatorObjects) ran {
		return given(t, "", append([]string{"doctor"}, onServer(t, listserver.Start(t, objects.text(t)))...)...)
	}
	doctor(readOperatorState(t, "plain-healthy").set(t, "EtcdCluster", int64(5), "spec", "size")).
		says(t, 2, "2 of 5 desired members have no pod", "The operator adds one member at a time")
	doctor(readOperatorState(t, "tls-pod-evicted").set(t, "EtcdCluster", true, "spec", "paused")).
		says(t, 2, "ReconcileSuspended", "The EtcdCluster is paused")
}

// Up to version 0.2, the EtcdCluster owns a StatefulSet, which is the cluster.
func TestEtcdClusterWithStatefulSet(t *testing.T) {
	const objects = `{apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: main, namespace: ns}, spec: {size: 5}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {name: main, namespace: ns, ownerReferences: [{apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, name: main, controller: true}]}
spec: {replicas: 3, selector: {matchLabels: {app: main}}, template: {spec: {containers: [{name: etcd, command: [etcd]}]}}}
`
	for _, flags := range [][]string{inFile(t, objects), onServer(t, listserver.Start(t, objects))} {
		got := given(t, "", append([]string{"doctor", "-o", "jsonpath={.items[*].wanted}"}, flags...)...)
		if got.stdout != "3" {
			t.Errorf("%v: the sizes of the clusters are %q", flags, got.stdout)
		}
	}
}

func TestEtcdClustersDenied(t *testing.T) {
	denied := func(objects string) *listserver.Server {
		s := listserver.Start(t, objects)
		s.Refuse("etcdclusters", http.StatusForbidden)
		return s
	}
	got, stderr := summarize(t, onServer(t, denied(readOperatorState(t, "tls-pod-evicted").text(t))))
	if !strings.Contains(got, "WantedMembersUnsure") || !strings.Contains(got, "PodMissing secure-0") ||
		!strings.Contains(stderr, "EtcdClusters in all namespaces: can't be listed") {
		t.Errorf("beside the operator: %s\n%s", got, stderr)
	}

	other := setOfServingPods + servingPods("")
	want, wantStderr := summarize(t, onServer(t, listserver.Start(t, other)))
	if got, stderr := summarize(t, onServer(t, denied(other))); got != want || stderr != wantStderr {
		t.Errorf("the denial changes the answer about another cluster: %s\n%s", got, stderr)
	}

	// If nothing is found, the denial matters only where the operator is installed.
	for _, isInstalled := range []bool{true, false} {
		lists := denied("")
		lists.Refuse("etcdmembers", 0)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if isInstalled && r.URL.Path == "/apis/operator.etcd.io/v1alpha1" {
				_, _ = w.Write([]byte(`{"resources": [{"name": "etcdclusters"}]}`))
				return
			}
			lists.ServeHTTP(w, r)
		}))
		t.Cleanup(server.Close)
		lists.URL = server.URL
		got := given(t, "", append([]string{"status"}, onServer(t, lists)...)...)
		if strings.Contains(got.stderr, "can't list EtcdClusters") != isInstalled || (got.code != 0) != isInstalled {
			t.Errorf("installed: %v, exit code %d: %s", isInstalled, got.code, got.stderr)
		}
	}
}

// The owner's API group decides, because all three owners have the same kind.
func TestAdviceForEndedPods(t *testing.T) {
	const deletion = "kubectl delete pod main-0"
	for group, tc := range map[string]struct {
		says    string
		deletes bool
	}{
		"operator.etcd.io":           {explainOperator, false},
		"etcd-operator.cozystack.io": {"so that their operator creates new pods", true},
		"example.com":                {"Only if you know that their owner recreates deleted pods", true},
	} {
		objects := readOperatorState(t, "plain-healthy").without("EtcdCluster").set(t, "Pod", "Failed", "status", "phase")
		got := given(t, "", append([]string{"doctor"}, inFile(t, strings.ReplaceAll(objects.text(t), "operator.etcd.io", group))...)...)
		if got.says(t, 1, tc.says); strings.Contains(got.stdout, deletion) != tc.deletes {
			t.Errorf("%s:\n%s", group, got.stdout)
		}
	}
}

func TestDrainOfOwnPods(t *testing.T) {
	for name, tc := range map[string]struct{ group, declared, want string }{
		"etcd-operator":       {"operator.etcd.io", "", "No"},
		"cozystack":           {"etcd-operator.cozystack.io", "", ""},
		"an unknown owner":    {"example.com", "", "Unknown"},
		"a declaration":       {"example.com", "true", ""},
		"another declaration": {"example.com", "false", "Unknown"},
	} {
		objects := readOperatorState(t, "plain-healthy").
			set(t, "Pod", tc.declared, "metadata", "annotations", "etcdmember.github.io/pod-returns")
		flags := inFile(t, strings.ReplaceAll(objects.text(t), "operator.etcd.io", tc.group))
		const answer = `jsonpath={.members[*].name}:{.members[*].reasons[?(@.code=="PodNotRecreated")].answer}`
		got := given(t, "", append([]string{"doctor", "--drain", "node3", "-o", answer}, flags...)...)
		if got.stdout != "main-0:"+tc.want {
			t.Errorf("%s: got %q, want %q. %s", name, got.stdout, tc.want, got.stderr)
		}
	}
}

func TestCommandsBesideEtcdOperator(t *testing.T) {
	s := listserver.Start(t, readOperatorState(t, "plain-healthy").text(t))
	run := func(args ...string) ran {
		return given(t, "", append(args, "-n", "op-plain", "--kubeconfig="+s.Kubeconfig(t))...)
	}
	for _, args := range [][]string{{"roll-volumes", "main", "--renew"}, {"replace", "main", "main-0"}, {"restore", "main"}} {
		if got := run(append(args, "--yes")...); got.code != 3 || !strings.Contains(got.stderr, explainOperator) {
			t.Errorf("%v: exit code %d: %s", args, got.code, got.stderr)
		}
	}
	// Advice names these sections.
	given(t, "", "explain", "etcd-operator").says(t, 0, "BRING A POD BACK", "REPLACE A MEMBER", "RESTORE A SNAPSHOT")
}
