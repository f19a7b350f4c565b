package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

var fleetVolumes = schema.GroupVersionResource{Version: "v1", Resource: "persistentvolumes"}

// fleetServer is an API server with our kinds, and the classes slow and fast.
func fleetServer(t *testing.T) *apiServer {
	t.Helper()
	s := startAPIServer(t)
	s.controllerPlace(t)
	for _, class := range []string{"slow", "fast"} {
		s.in(t, "", classResource, e2e.ParseObject(t, `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: `+class+`}, provisioner: csi}`))
	}
	return s
}

// hibernated makes a cluster that is scaled to zero, with bound claims. Its volumes can be rolled without any etcd.
func (s *apiServer) hibernated(t *testing.T, namespace, role, provisioner string, change ...func(*unstructured.Unstructured)) {
	t.Helper()
	rollable(t, s, namespace, append(change, func(set *unstructured.Unstructured) { set.SetLabels(map[string]string{"role": role}) })...)
	s.scale(t, namespace, e2e.StatefulSets, "main", "0")
	status := func(r schema.GroupVersionResource, name, status string) {
		_, err := s.Dynamic.Resource(r).Namespace(namespace).Patch(t.Context(), name, types.MergePatchType, []byte(`{"status":`+status+`}`), metav1.PatchOptions{}, "status")
		e2e.NoError(t, err)
	}
	status(e2e.StatefulSets, "main", `{"replicas":0,"observedGeneration":2}`)
	for i := range 3 {
		claim, volume := fmt.Sprint("data-main-", i), fmt.Sprint(namespace, "-", i)
		s.volumeIn(t, volume, namespace, "Delete", "Bound", map[string]string{"pv.kubernetes.io/provisioned-by": provisioner})
		s.merge(t, "", fleetVolumes, volume, fmt.Sprintf(`{"spec":{"claimRef":{"name":%q,"uid":%q}}}`, claim, s.get(t, namespace, claimResource, claim).GetUID()))
		s.merge(t, namespace, claimResource, claim, `{"spec":{"volumeName":"`+volume+`"}}`)
		status(claimResource, claim, `{"phase":"Bound","capacity":{"storage":"1Gi"}}`)
	}
}

func (s *apiServer) volumeIn(t *testing.T, name, namespace, policy, phase string, annotations map[string]string) {
	t.Helper()
	volume := e2e.ParseObject(t, fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
		persistentVolumeReclaimPolicy: %s, csi: {driver: csi, volumeHandle: %[1]s}, claimRef: {namespace: %[3]s, name: data}}}`, name, policy, namespace))
	volume.SetAnnotations(annotations)
	s.in(t, "", fleetVolumes, volume)
	_, err := s.Dynamic.Resource(fleetVolumes).Patch(t.Context(), name, types.MergePatchType, []byte(`{"status":{"phase":"`+phase+`"}}`), metav1.PatchOptions{}, "status")
	e2e.NoError(t, err)
}

// contextsOf writes a kubeconfig with a context for each server.
func contextsOf(t *testing.T, file string, servers map[string]*apiServer) e2e.Invocation {
	t.Helper()
	all := clientcmdapi.NewConfig()
	for name, s := range servers {
		one := e2e.MustGet[*clientcmdapi.Config](t)(clientcmd.LoadFromFile(s.Kubeconfig))
		e2e.NoError(t, clientcmdapi.FlattenConfig(one)) // the server's files end with it
		current := one.Contexts[one.CurrentContext]
		all.Clusters[name], all.AuthInfos[name] = one.Clusters[current.Cluster], one.AuthInfos[current.AuthInfo]
		all.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	}
	e2e.NoError(t, clientcmd.WriteToFile(*all, file))
	return e2e.Invocation{Kubeconfig: file}
}

func wantSchema(t *testing.T, name, document string) {
	t.Helper()
	compiled := e2e.MustGet[*jsonschema.Schema](t)(jsonschema.NewCompiler().Compile("../../../docs/schema/" + name + ".v1.schema.json"))
	e2e.NoError(t, compiled.Validate(e2e.MustGet[any](t)(jsonschema.UnmarshalJSON(strings.NewReader(document)))))
}

// TestFleet has two API servers, one of which stops. The test ends the tasks, as a controller would.
func TestFleet(t *testing.T) {
	t.Parallel()
	a := fleetServer(t)
	a.hibernated(t, "one", "main", "in-tree")
	a.hibernated(t, "two", "main", "csi")
	rollable(t, a, "down", func(set *unstructured.Unstructured) { set.SetLabels(map[string]string{"role": "events"}) })
	var fleet e2e.Invocation
	file := filepath.Join(t.TempDir(), "campaign.json")
	t.Run("a plan at a glance", func(t *testing.T) { testPlanSummary(t, a) })
	t.Run("both answer", func(t *testing.T) {
		b := fleetServer(t)
		b.hibernated(t, "one", "main", "in-tree")
		fleet = contextsOf(t, file+".kubeconfig", map[string]*apiServer{"seed/a": a, "seed/b": b})
		fleet.Run(t, "clusters", "-A", "--contexts=seed*", "-l", "role=main", "--exit-code").Contains(t, 0,
			"seed/b    one         sts/main   Hibernated", "Total: 3 clusters with 0 members: 3 Hibernated")
		fleet.Run(t, "clusters", "--contexts=other").Contains(t, 2, `no context of the kubeconfig matches "other"`)
		fleet.Run(t, "archive", "prune", "-A", "--contexts=seed*", "--older-than=0", "--yes").Contains(t, 0, "context seed/a:\nfreed 0", "context seed/b:\nfreed 0")
		testCampaign(t, fleet, file, a, b)
	})
	t.Run("one has stopped", func(t *testing.T) {
		r := fleet.Run(t, "clusters", "-A", "--contexts=seed*", "-l", "role in (main,events)")
		r.Contains(t, 0, "NotRead: connection refused", "Total: 3 clusters with 3 members: 1 Unhealthy, 2 Hibernated; 1 context not read")
		if rows := strings.Split(r.Stdout, "\n"); len(rows) < 3 || !strings.Contains(rows[1], "Unhealthy") || !strings.HasPrefix(rows[2], "seed/b") {
			t.Errorf("the worst are not first:\n%s", r.Stdout)
		}
		r = fleet.Run(t, "clusters", "-A", "--contexts=seed*", "-l", "role=main", "--exit-code", "-o", "json")
		r.Contains(t, 2, `"unreadContexts"`, `"context": "seed/a"`)
		wantSchema(t, "clusterstatus", r.Stdout)
		fleet.Run(t, "archive", "prune", "-A", "--contexts=seed*", "--older-than=0", "--dry-run=client").Contains(t, 2, "context seed/a:\nfreed 0", "error: context seed/b: ")
		fleet.Run(t, "plan", "roll-pods", "-A", "--contexts=seed*").Contains(t, 2, "can't plan for context seed/b")
		fleet.Run(t, "campaign", "run", file, "--yes", "--junit", file+".xml").Contains(t, 2, "error: context seed/b: ")
		if text := string(e2e.MustGet[[]byte](t)(os.ReadFile(file + ".xml"))); !strings.Contains(text, `<testsuite name="move" tests="0"`) {
			t.Errorf("a run that can't begin must leave valid XML: %q", text)
		}
		r = fleet.Run(t, "campaign", "status", file, "-o", "json")
		r.Contains(t, 2, `"Unknown": 1`, `"Done": 1`, "error: context seed/b: ")
		wantSchema(t, "campaign", r.Stdout)
		fleet.Run(t, "campaign", "pause", file).Contains(t, 2, "error: context seed/b: ", "Repeat the command")
		fleet.Run(t, "campaign", "status", file).Contains(t, 2, "campaign move: Paused. 1 Unknown")
	})
	t.Run("outdated volumes", func(t *testing.T) {
		a.plugin(t, "plan", "roll-volumes", "main", "-n", "one", "--other-provisioner").Contains(t, 0, "SwitchVolumes")
		a.plugin(t, "roll-volumes", "main", "-n", "two", "--other-provisioner", "--yes").Contains(t, 0, "no volume is out of date", "nothing to do")
		saved := a.plugin(t, "plan", "roll-volumes", "main", "-n", "two", "--created-before=2020-01-01", "-o", "yaml").Stdout
		a.pluginOn(t, strings.NewReader(saved), "roll-volumes", "--plan=-", "--yes").Contains(t, 0, "nothing to do")
		a.plugin(t, "plan", "roll-volumes", "main", "-n", "two", "--created-before=2999-01-01").Contains(t, 2, "is in the future")
		saved = a.plugin(t, "plan", "roll-volumes", "--all", "-n", "two", "--storage-class=typo", "-o", "yaml").Stdout
		a.pluginOn(t, strings.NewReader(saved), "campaign", "run", "-", "--yes").Contains(t, 3, "StorageClassMissing", ": Refused. ", "refuses all clusters")
		a.plugin(t, "plan", "roll-volumes", "-A", "-l", "role", "--renew").Contains(t, 0, "createdBefore 20", "Postpone   1          Unhealthy")
	})
	t.Run("watch", func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		out, ended := &syncBuffer{}, make(chan int, 1)
		go func() {
			ended <- e2e.Invocation{Kubeconfig: a.Kubeconfig}.RunTo(ctx, out, out, "clusters", "-A", "-w", "-l", "role=main")
		}()
		says := func(text string) {
			e2e.WaitFor(t, e2e.Settled, "it says "+text, func(context.Context) error {
				if !strings.Contains(out.String(), text) {
					return errors.New(out.String())
				}
				return nil
			})
		}
		says("Total: 2 clusters")
		a.scale(t, "two", e2e.StatefulSets, "main", "3")
		says("Unhealthy")
		if stop(); <-ended != 130 || strings.Count(out.String(), "\none ") != 1 || strings.Count(out.String(), "NAMESPACE") != 1 {
			t.Errorf("only the cluster that has changed must be printed again, without the header:\n%s", out)
		}
	})
	t.Run("prune", func(t *testing.T) { testPrune(t, a) })
}

func testCampaign(t *testing.T, fleet e2e.Invocation, file string, a, b *apiServer) {
	r := fleet.Run(t, "plan", "roll-volumes", "-A", "--contexts=seed*", "-l", "role=main", "--other-provisioner", "--size=2Gi", "--name=move", "-o", "json")
	r.Contains(t, 0, "campaign move: replace the volumes of 2 of 3 clusters", "6Gi before, 12Gi after; 6Gi of old volumes stay", "Canaries: sts/main -n one --context seed/a")
	wantSchema(t, "campaign", r.Stdout)
	e2e.NoError(t, os.WriteFile(file, []byte("\ufeff"+strings.ReplaceAll(r.Stdout, "\n", "\r\n")), 0o600))
	fleet.Run(t, "campaign", "run", file).Contains(t, 2, "confirm with --yes")
	fleet.Run(t, "roll-volumes", "--plan", file, "--context=seed/a").Contains(t, 2, "use 'kubectl etcdmember --context seed/a campaign run")
	closed := time.Now().UTC().Add(2*time.Hour).Format("15:04-") + time.Now().UTC().Add(3*time.Hour).Format("15:04")
	fleet.Run(t, "campaign", "run", file, "--yes", "--window", closed).Contains(t, 124, "Unfinished. 2 Waiting, 1 Unchanged; the current time is outside of the window")

	junit, ended := filepath.Join(t.TempDir(), "result.xml"), make(chan e2e.Result, 1)
	run := func(args ...string) {
		go func() {
			ended <- fleet.Run(t, append([]string{"campaign", "run", file, "--yes", "--junit", junit}, args...)...)
		}()
	}
	report := func(s *apiServer, status string) {
		t.Helper()
		e2e.WaitFor(t, e2e.Settled, "a task is unfinished", func(ctx context.Context) error {
			for _, task := range s.tasks(t, "one") {
				if !task.Status.Phase.Finished() {
					return s.report(ctx, "one", task.Name, status)
				}
			}
			return e2e.ErrNotYet
		})
	}
	run()
	report(a, `{phase: Running, startedAt: "2026-12-01T00:00:00Z"}`)
	fleet.Run(t, "campaign", "run", file, "--yes").Contains(t, 3, "is already running campaign move")
	fleet.Run(t, "campaign", "pause", file).Contains(t, 0, "campaign move: Paused")
	if tasks := a.tasks(t, "one"); len(tasks) != 1 || tasks[0].Spec.Desired != v1alpha1.DesiredPaused || len(b.tasks(t, "one")) > 0 {
		t.Fatalf("only the canary must have a task, which is paused: %+v", tasks)
	}
	report(a, `{phase: Paused}`)
	(<-ended).Contains(t, 124, "campaign move: Paused")
	fleet.Run(t, "campaign", "resume", file).Contains(t, 0, "continues")

	run()
	report(a, `{phase: Succeeded}`)
	report(b, `{phase: Failed, reason: CopyFailed, message: "a <b> \e[2J"}`)
	(<-ended).Contains(t, 1, "campaign move: Failed. 1 Failed, 1 Done, 1 Unchanged")
	if text := string(e2e.MustGet[[]byte](t)(os.ReadFile(junit))); !strings.Contains(text, `tests="3" failures="1"`) || !strings.Contains(text, "a &lt;b&gt;") {
		t.Error(text)
	}
	run("--retry-failed", "-o", "json")
	report(b, `{phase: Succeeded}`)
	r = <-ended
	wantSchema(t, "campaign", r.Stdout)
	var result printer.CampaignResult
	if err := json.Unmarshal([]byte(r.Stdout), &result); err != nil || r.Code != 0 || result.Counts["Done"] != 2 {
		t.Errorf("%v: %+v", err, r)
	}
	fleet.Run(t, "campaign", "status", file, "--exit-code").Contains(t, 0, "campaign move: Done. 2 Done, 1 Unchanged")
}

func testPrune(t *testing.T, s *apiServer) {
	for name, c := range map[string]struct {
		namespace string
		age       time.Duration
	}{"of-deleted": {"deleted", 50 * time.Hour}, "young": {"deleted", time.Hour}, "of-unhealthy": {"down", 50 * time.Hour}, "of-missing": {"default", 50 * time.Hour}} {
		record, err := json.Marshal(v1alpha1.ArchiveRecord{
			Cluster: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}, Member: "main-0", Time: metav1.NewTime(time.Now().Add(-c.age)),
		})
		e2e.NoError(t, err)
		s.volumeIn(t, name, c.namespace, "Retain", "Released", map[string]string{"pv.kubernetes.io/provisioned-by": "csi", v1alpha1.AnnotationArchive: string(record)})
	}
	s.plugin(t, "archive", "prune", "-A").Contains(t, 2, "--older-than is required")
	s.plugin(t, "archive", "prune", "-A", "--older-than=2d", "--yes").Contains(t, 0, "freed 0 archives")
	s.plugin(t, "archive", "prune", "-A", "--deleted-namespaces", "--older-than=2d", "--dry-run=client").Contains(t, 0, "of-deleted", "freed 1 archive of 1Gi (dry run)",
		"may be the last copies of etcd's data",
		"keeps 1 archive of 1Gi: too young", "the cluster is Unhealthy (first: of-unhealthy", "the cluster is missing; --deleted-namespaces deletes the archive if its namespace is gone")
	s.plugin(t, "archive", "prune", "-A", "--deleted-namespaces", "--older-than=2d", "-l", "role=main", "--yes").Contains(t, 0, "freed 0 archives")
	s.plugin(t, "archive", "prune", "-A", "--deleted-namespaces", "--older-than=2d", "-l", "role=typo", "--yes").Contains(t, 0, "no cluster is selected", "freed 0 archives")
	ended := make(chan e2e.Result, 1)
	go func() {
		ended <- s.pluginOn(t, e2e.Terminal(t, "1\n"), "archive", "prune", "-A", "--deleted-namespaces", "--older-than=2d")
	}()
	e2e.WaitFor(t, e2e.Settled, "the driver may delete the volume", func(ctx context.Context) error {
		if policy, _, _ := unstructured.NestedString(s.get(t, "", fleetVolumes, "of-deleted").Object, "spec", "persistentVolumeReclaimPolicy"); policy != "Delete" {
			return e2e.ErrNotYet
		}
		s.merge(t, "", fleetVolumes, "of-deleted", `{"metadata":{"finalizers":null}}`)
		return s.Dynamic.Resource(fleetVolumes).Delete(ctx, "of-deleted", metav1.DeleteOptions{})
	})
	(<-ended).Contains(t, 0, "archive of-deleted deleted", "freed 1 archive of 1Gi")
	s.plugin(t, "archive", "list", "-A").Contains(t, 0, "young", "of-unhealthy", "of-missing")
	wide := s.plugin(t, "archive", "list", "-A", "-o", "wide").Stdout
	for _, row := range []string{`TASK +KEPT BECAUSE\n`, `of-unhealthy .* the cluster is Unhealthy\n`, `of-missing .* the cluster is missing; `} {
		if !regexp.MustCompile(row).MatchString(wide) {
			t.Errorf("no line matches %q:\n%s", row, wide)
		}
	}
}
