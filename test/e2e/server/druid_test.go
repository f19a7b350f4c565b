package server

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestDruidOnServer has the same to say about captured clusters on a server, where there is nothing of ours, as about the same
// objects in files. The server is asked by the real clock: what was captured is moved to now, with all of its ages, and files are
// judged at the time at which the server was.
func TestDruidOnServer(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	t.Run("neither druid nor anything of ours", func(t *testing.T) {
		s.plugin(t, "status").Want(t, 2, "", lines("error: the server has no resource etcdmembers.druid.gardener.cloud and no etcds of etcd-druid. Name a StatefulSet that runs etcd (sts/NAME), or install the resource with 'kubectl etcdmember crd install', then 'kubectl etcdmember adopt CLUSTER'"))
		s.plugin(t, "doctor", "-A", "-o", "json").Want(t, 2, "", lines("error: the server has no resource etcdmembers.druid.gardener.cloud and no etcds of etcd-druid. Name a StatefulSet that runs etcd (sts/NAME), or install the resource with 'kubectl etcdmember crd install', then 'kubectl etcdmember adopt CLUSTER'"))
	})
	s.installDruidCRDs(t)
	t.Run("druid, and no cluster", func(t *testing.T) {
		s.plugin(t, "status").Want(t, 0, "", lines("No resources found in default namespace.", mustBeNamed+" -n default",
			"To search all namespaces:", "  kubectl etcdmember status -A"))
		s.plugin(t, "status", "-A", "--exit-code").Want(t, 2, "", lines("No resources found", mustBeNamed))
	})
	t.Run("no such context", func(t *testing.T) {
		r := s.plugin(t, "status", "--context", "elsewhere")
		if r.Code != 2 || r.Stdout != "" || !strings.HasPrefix(r.Stderr, "error: can't ") || !strings.Contains(r.Stderr, "elsewhere") {
			t.Errorf("%+v", r)
		}
	})
	t.Run("what may not be listed", s.druidForbidden)
	t.Run("beside other etcds", s.anyEtcd)
	t.Run("what kubectl writes of them", s.druidDumped)
	t.Run("what druid's objects should not hold", s.druidRubbish)
	for _, state := range druidStates(t) {
		t.Run(state, func(t *testing.T) {
			ns := s.Namespace(t, "druid-"+state)
			d := e2e.ReadDump(t, state, ns, time.Now())
			s.load(t, d)
			for _, asked := range []struct {
				args []string
				file string
			}{
				// Volumes belong to no namespace: only doctor asks for them.
				{[]string{"status", "-n", ns, "--exit-code", "-o", "json"}, d.Without("PersistentVolume").Write(t)},
				{[]string{"doctor", "-n", ns, "-o", "json"}, d.Write(t)},
			} {
				args, file := asked.args, asked.file
				onServer := s.plugin(t, append(args, withoutQuery)...)
				inFiles := s.plugin(t, append(args, "-f", file, "--now", judgedAt(t, onServer))...)
				if onServer.Code != inFiles.Code {
					t.Errorf("%q: exit code %d on the server, and %d in files", args, onServer.Code, inFiles.Code)
				}
				want, got := masked(t, inFiles.Stdout), masked(t, onServer.Stdout)
				if absent := d.Absent(t); len(absent) > 0 {
					for _, finding := range absent {
						if !strings.Contains(onServer.Stdout, finding) {
							t.Errorf("%q does not tell of %s, which the server has not", args, finding)
						}
					}
					want, got = withoutAbsent(want), withoutAbsent(got)
				}
				if d := cmp.Diff(want, got); d != "" {
					t.Errorf("%q (-files +server):\n%s", args, d)
				}
				if d := cmp.Diff(inFiles.Stderr, onServer.Stderr); d != "" {
					t.Errorf("%q, stderr (-files +server):\n%s", args, d)
				}
			}
		})
	}
}

// withoutQuery evaluates only the objects, because this server has no kubelets.
const withoutQuery = "--live=false"

// anyEtcd finds an Etcd, a plain StatefulSet and a static pod without their names.
func (s *apiServer) anyEtcd(t *testing.T) {
	ns := s.Namespace(t, "any-etcd")
	s.load(t, e2e.ReadDump(t, "02-healthy-1", ns, time.Now()))
	s.in(t, ns, e2e.StatefulSets, statefulSet(t, "plain", "quay.io/coreos/etcd:v3.5.21"))
	s.in(t, ns, e2e.StatefulSets, statefulSet(t, "web", "nginx"))
	s.in(t, ns, podResource, e2e.ParseObject(t, `{apiVersion: v1, kind: Pod, metadata: {name: etcd-cp-1, labels: {component: etcd, tier: control-plane}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, uid: u, controller: true}]},
		spec: {nodeName: cp-1, containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.4-0", command: [etcd, --name=cp-1]}]}}`))
	// The API server lists pods from its cache, which gets a new one after a moment.
	e2e.Eventually(t, e2e.Settled, func() error {
		want := lines("etcd", "etcd.druid.gardener.cloud/etcd-events", "etcd.druid.gardener.cloud/etcd-main", "statefulset.apps/plain")
		if r := s.plugin(t, "status", "-n", ns, "-o", "name"); r.Code != 0 || r.Stdout != want || r.Stderr != "" {
			return fmt.Errorf("%+v", r)
		}
		return nil
	})
	s.plugin(t, "status", "-A").Contains(t, 0, "etcd -n "+ns+": ", "etcd/etcd-main -n "+ns+": ", "sts/plain -n "+ns+": ")
	s.plugin(t, "status", "etcd", "-n", ns).Contains(t, 0, " static pods ")
}

// judgedAt is when the clusters of an answer were judged.
func judgedAt(t *testing.T, r e2e.Result) string {
	t.Helper()
	var all struct{ Items []struct{ JudgedAt string } }
	if err := json.Unmarshal([]byte(r.Stdout), &all); err != nil || len(all.Items) == 0 {
		t.Fatalf("no cluster was judged: %v: %+v", err, r)
	}
	return all.Items[0].JudgedAt
}

// druidDumped reads what a real kubectl has written of a cluster.
func (s *apiServer) druidDumped(t *testing.T) {
	ns := s.Namespace(t, "druid-dumped")
	s.load(t, e2e.ReadDump(t, "03a-member-cut-80s", ns, time.Now()))
	s.renew(t, ns)
	table := s.plugin(t, "status", withoutQuery, "-n", ns, "-o", "json", "--exit-code")
	const kinds = "etcds.druid.gardener.cloud,etcdopstasks,leases,statefulsets,pods,persistentvolumeclaims"
	for _, format := range []string{"yaml", "json"} {
		file := filepath.Join(t.TempDir(), "all."+format)
		dumped := s.kubectl(t, "", "get", kinds, "-n", ns, "-o", format)
		if dumped.Code != 0 {
			t.Fatal(dumped.Stderr)
		}
		if err := os.WriteFile(file, []byte(dumped.Stdout), 0o600); err != nil {
			t.Fatal(err)
		}
		read := s.plugin(t, "status", "-f", file, "--now", time.Now().UTC().Format(time.RFC3339), "-o", "json", "--exit-code")
		if d := cmp.Diff(masked(t, table.Stdout), masked(t, read.Stdout)); d != "" || read.Code != table.Code {
			t.Errorf("get -o %s: exit codes %d and %d (-server +file):\n%s", format, table.Code, read.Code, d)
		}
	}
	// A dump of kubectl's has pods and nodes, but neither Etcds, StatefulSets nor Leases: its pods show etcd, and prove nothing.
	dir := t.TempDir()
	if r := s.kubectl(t, "", "cluster-info", "dump", "--namespaces="+ns, "--output-directory="+dir); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	s.plugin(t, "status", "-f", dir).Contains(t, 0, "sts/etcd-main -n "+ns+": Unknown. ")
	s.plugin(t, "status", "-f", dir, "sts/etcd-main", "--exit-code", "-o", "jsonpath={.verdict} {.members[*].health} {.members[*].name}").
		Want(t, 2, "Unknown Unhealthy Unknown Unknown etcd-main-0 etcd-main-1 etcd-main-2", "")
}

// druidForbidden looks at a healthy cluster as users who may list everything but one kind.
func (s *apiServer) druidForbidden(t *testing.T) {
	ns := s.Namespace(t, "druid-forbidden")
	s.load(t, e2e.ReadDump(t, "01-healthy-3", ns, time.Now()))
	all := map[string]string{
		// Who is given rights to druid's kinds is given them to all of its group, whether or not ours is installed.
		"etcdmembers": "druid.gardener.cloud",
		"etcds":       "druid.gardener.cloud", "etcdopstasks": "druid.gardener.cloud", "leases": "coordination.k8s.io", "statefulsets": "apps",
		"pods": "", "persistentvolumeclaims": "", "persistentvolumes": "",
	}
	for _, tc := range []struct {
		resource string
		// verdict is what can be said all the same. Empty: nothing can.
		verdict string
		code    int
		// stderr begins so.
		stderr string
	}{
		{"etcds", "", 2, "error: can't list Etcds in namespace druid-forbidden: etcds.druid.gardener.cloud is forbidden: "},
		{"pods", "Unknown", 2, "warning: Pods in namespace druid-forbidden: can't be listed, so the state of members without a published status is unknown: pods is forbidden: "},
		{"leases", "Degraded", 1, "warning: Leases in namespace druid-forbidden: can't be listed, so the heartbeats of members are unknown: leases.coordination.k8s.io is forbidden: "},
		// The server has no such kind, so no warning is due.
		{"etcdmembers", "Healthy", 0, ""},
		// These say nothing of the members' health.
		{"statefulsets", "Healthy", 0, "warning: StatefulSets in namespace druid-forbidden: can't be listed"},
		{"persistentvolumeclaims", "Healthy", 0, "warning: PersistentVolumeClaims in namespace druid-forbidden: can't be listed"},
		{"etcdopstasks", "Healthy", 0, "warning: EtcdOpsTasks in namespace druid-forbidden: can't be listed"},
	} {
		t.Run(tc.resource, func(t *testing.T) {
			user := "may-not-list-" + tc.resource
			rules := []any{map[string]any{"apiGroups": []any{"", "batch"}, "resources": []any{"pods/log", "events", "cronjobs"}, "verbs": []any{"get", "list"}}}
			for resource, group := range all {
				if resource != tc.resource {
					rules = append(rules, map[string]any{"apiGroups": []any{group}, "resources": []any{resource}, "verbs": []any{"list"}})
				}
			}
			role := e2e.ParseObject(t, "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: "+user+"}}")
			role.Object["rules"] = rules
			s.Create(t, clusterRoles, role, "test")
			s.Create(t, roleBindings, e2e.ParseObject(t, "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: "+user+"}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "+user+"}], roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "+user+"}}"), "test")
			// The server takes a moment to know of a new role, and until then forbids more than is meant.
			s.mayList(t, user, ns, all, tc.resource)

			// Until here more time may have passed than a Lease is good for.
			s.renew(t, ns)
			r := s.plugin(t, "status", withoutQuery, "-n", ns, "etcd/etcd-main", "--as="+user, "--exit-code", "-o", "jsonpath={.verdict}").WithoutGrants()
			if r.Code != tc.code || r.Stdout != tc.verdict || !strings.HasPrefix(r.Stderr, tc.stderr) {
				t.Errorf("got %+v, want code %d, verdict %q and %q", r, tc.code, tc.verdict, tc.stderr)
			}
			if tc.verdict != "" && strings.Count(r.Stderr, "\n") != min(len(tc.stderr), 1) {
				t.Errorf("one kind is forbidden, and this is said: %s", r.Stderr)
			}
			if tc.verdict == "" && !strings.HasSuffix(r.Stderr, "; request the permission from an administrator, or use another user with --context or --as\n") {
				t.Errorf("nobody is told what to do: %s", r.Stderr)
			}
		})
	}
}

// mayList waits until a user may list all resources but one.
func (s *apiServer) mayList(t *testing.T, user, namespace string, all map[string]string, but string) {
	t.Helper()
	cfg := rest.CopyConfig(s.Config)
	cfg.Impersonate = rest.ImpersonationConfig{UserName: user}
	client, err := dynamic.NewForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range e2e.Loadable {
		if _, ok := all[l.Resource.Resource]; !ok {
			continue
		}
		e2e.Eventually(t, e2e.Settled, func() error {
			_, err := client.Resource(l.Resource).Namespace(map[bool]string{true: namespace}[l.Namespaced]).List(t.Context(), metav1.ListOptions{})
			if l.Resource.Resource == but {
				if !apierrors.IsForbidden(err) {
					return fmt.Errorf("%s may list %s: %v", user, but, err)
				}
				return nil
			}
			return err
		})
	}
}

// renew does what the sidecars of a namespace do all the time.
func (s *apiServer) renew(t *testing.T, namespace string) {
	t.Helper()
	for _, name := range s.names(t, namespace, e2e.Leases) {
		patch := fmt.Sprintf(`{"spec":{"renewTime":%q}}`, time.Now().UTC().Format(metav1.RFC3339Micro))
		if _, err := s.Dynamic.Resource(e2e.Leases).Namespace(namespace).Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}); err != nil {
			t.Fatal(err)
		}
	}
}

// druidRubbish puts into a healthy cluster's objects what a permissive server lets in.
func (s *apiServer) druidRubbish(t *testing.T) {
	ns := s.Namespace(t, "druid-rubbish")
	s.load(t, e2e.ReadDump(t, "07-0-before", ns, time.Now()))
	ask := func(t *testing.T, code int, what, want string) {
		t.Helper()
		r := s.plugin(t, "status", withoutQuery, "-n", ns, "etcd-main", "--exit-code", "-o", "jsonpath="+what)
		if r.Code != code || r.Stdout != want {
			t.Errorf("%s: got %+v, want code %d and %q", what, r, code, want)
		}
	}
	change := func(t *testing.T, r schema.GroupVersionResource, name, patch string, subresources ...string) {
		t.Helper()
		if _, err := s.Dynamic.Resource(r).Namespace(ns).Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}, subresources...); err != nil {
			t.Fatal(err)
		}
	}
	healthy := func(t *testing.T) {
		t.Helper()
		s.renew(t, ns)
		ask(t, 0, "{.verdict} {.leader}", "Healthy etcd-main-2")
	}
	t.Run("a Lease", func(t *testing.T) {
		healthy(t)
		const holder = "5c7157131e2b0ce1:1f83ed336f6c7ef5:Member"
		for _, rubbish := range []string{"::", "me", "zz:1f83ed336f6c7ef5:Member", "\u001b[31m:1:Leader", "5c7157131e2b0ce1:1f83ed336f6c7ef5:Member:more"} {
			text, err := json.Marshal(rubbish)
			if err != nil {
				t.Fatal(err)
			}
			change(t, e2e.Leases, "etcd-main-0", `{"spec":{"holderIdentity":`+string(text)+`}}`)
			ask(t, 1, "{.verdict} {.members[0].health} {.quorum.healthy}", "Degraded Healthy 3")
			r := s.plugin(t, "status", withoutQuery, "-n", ns, "etcd-main")
			if r.Code != 0 || !strings.Contains(r.Stderr, "holderIdentity") || strings.ContainsAny(r.Stdout+r.Stderr, "\x1b\x07") {
				t.Errorf("%q: %+v", rubbish, r)
			}
		}
		change(t, e2e.Leases, "etcd-main-0", `{"spec":{"holderIdentity":"`+holder+`"}}`)
		healthy(t)
	})
	t.Run("an Etcd's replicas", func(t *testing.T) {
		for _, tc := range []struct {
			replicas, verdict string
			code              int
		}{
			{"0", "Hibernated", 0},
			{"2000000000", "Degraded", 1}, // a ready member has just read by quorum: there are no voters of which nothing is known
		} {
			change(t, e2e.Etcds, "etcd-main", `{"spec":{"replicas":`+tc.replicas+`}}`)
			s.renew(t, ns)
			r := s.plugin(t, "status", withoutQuery, "-n", ns, "etcd-main", "--exit-code", "-o", "jsonpath={.verdict}")
			if r.Code != tc.code || r.Stdout != tc.verdict {
				t.Errorf("replicas %s: got %+v, want %s", tc.replicas, r, tc.verdict)
			}
		}
		change(t, e2e.Etcds, "etcd-main", `{"spec":{"replicas":3}}`)
		healthy(t)
	})
	t.Run("an Etcd's status", func(t *testing.T) {
		for _, status := range []string{
			`{}`, `{"members":[]}`, `{"observedGeneration":-1,"conditions":[]}`,
			`{"members":[{"name":"etcd-main-0","id":"none","role":"King","status":"Odd","reason":"","lastTransitionTime":"2026-12-01T12:00:00Z"}]}`,
		} {
			change(t, e2e.Etcds, "etcd-main", `{"status":null}`, "status")
			change(t, e2e.Etcds, "etcd-main", `{"status":`+status+`}`, "status")
			s.renew(t, ns)
			// What druid says may be worth a warning; members are judged by their pods and Leases.
			r := s.plugin(t, "status", withoutQuery, "-n", ns, "etcd-main", "-o", "jsonpath={.quorum.state} {.quorum.healthy} {.leader}")
			r.Want(t, 0, "Held 3 etcd-main-2", "")
		}
	})
	t.Run("an Etcd without a status and without anything else", func(t *testing.T) {
		s.in(t, ns, e2e.Etcds, etcd(t, "just-created", 3))
		r := s.plugin(t, "status", withoutQuery, "-n", ns, "just-created", "--exit-code", "-o", "jsonpath={.wanted} {.quorum.healthy} {.members[*].health}")
		if r.Stdout != "3 0 Missing Missing Missing" || r.Code == 0 {
			t.Errorf("%+v", r)
		}
	})
}

// withoutAbsent is a document without the findings of what is absent, and without what rests on them.
func withoutAbsent(document any) any {
	switch v := document.(type) {
	case map[string]any:
		delete(v, "reason")
		delete(v, "message")
		if v["code"] == "ReconcileFailed" {
			delete(v, "advice") // On a server, StatefulSetMissing gives the advice.
		}
		for k, inner := range v {
			v[k] = withoutAbsent(inner)
		}
		return v
	case []any:
		var kept []any
		for _, inner := range v {
			if finding, ok := inner.(map[string]any); ok && (finding["code"] == "StatefulSetMissing" || finding["code"] == "LeaseMissing") {
				continue
			}
			kept = append(kept, withoutAbsent(inner))
		}
		return kept
	case string:
		return strings.ReplaceAll(v, ", but first bring the StatefulSet back", "")
	default:
		return v
	}
}

var (
	anyAge = regexp.MustCompile(`\b(\d+h)?(\d+m)?\d+(\.\d+)?s\b`)
	anyUID = regexp.MustCompile(`[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}`)
)

// askLive is the advice to query the members directly.
var askLive = regexp.MustCompile(`(; or|, or|\. You can also)? ?(query etcd( now)?|find the leader) with --live|\. Add --live to (query the members|see the leader)`)

// insteadOfLive is the advice that replaces askLive in a report about files.
var insteadOfLive = regexp.MustCompile(`\. To do so, run 'etcdctl endpoint health' against each of them\. Do not restart any member until you know|` +
	`check again in a minute, because this is normal just after an election\. If this notice stays, read the log of the backup sidecar of \S+`)

// notComparable is what only one side can say: this server has no kubelets to ask for logs, and all its claims are of the same age.
var notComparable = regexp.MustCompile(`; the log could not be read: no preferred addresses found; known addresses: \[\]|; etcd started without data \S+ ago`)

// masked is a document without what a server sets anew: UIDs, when objects were created or must be gone, and how long
// ago that is.
func masked(t *testing.T, document string) any {
	t.Helper()
	var v any
	if err := json.Unmarshal([]byte(document), &v); err != nil {
		t.Fatalf("%v: %s", err, document)
	}
	var mask func(key string, v any) any
	mask = func(key string, v any) any {
		switch v := v.(type) {
		case map[string]any:
			for k, inner := range v {
				if v[k] = mask(k, inner); k == "advice" && v[k] == "" {
					delete(v, k)
				}
			}
			return v
		case []any:
			for i, inner := range v {
				v[i] = mask(key, inner)
			}
			return slices.DeleteFunc(v, func(inner any) bool {
				finding, _ := inner.(map[string]any)
				return finding["code"] == "ClaimYoung"
			})
		case string:
			if key == "judgedAt" || strings.HasPrefix(key, "created") || strings.HasPrefix(key, "deleting") {
				return "TIME"
			}
			if key == "advice" {
				v = insteadOfLive.ReplaceAllString(askLive.ReplaceAllString(v, ""), "") // Files cannot be queried with --live.
			}
			return anyAge.ReplaceAllString(anyUID.ReplaceAllString(notComparable.ReplaceAllString(v, ""), "UID"), "AGE")
		default:
			return v
		}
	}
	return mask("", v)
}
