package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/collect"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// given runs the plugin with a standard input.
func given(t *testing.T, stdin string, args ...string) ran {
	t.Helper()
	var out, errOut clitest.Buffer
	f := &invocation.Factory{
		In: strings.NewReader(stdin), Out: &out, ErrOut: &errOut,
		Config: genericclioptions.NewConfigFlags(true), Now: time.Now,
	}
	code := Main(t.Context(), f, args)
	return ran{out.String(), errOut.String(), code}
}

// keptObjects is a source.ObjectSink.
type keptObjects struct {
	sync.Mutex
	all []unstructured.Unstructured
}

func (k *keptObjects) Keep(object map[string]any) {
	k.Lock()
	defer k.Unlock()
	k.all = append(k.all, unstructured.Unstructured{Object: object})
}

// serveState serves the objects in a file, and logs, at a fixed time. It returns the flag that leads there.
func serveState(t *testing.T, file string, now time.Time, log func(source.LogOf) string) string {
	t.Helper()
	var objects keptObjects
	if _, err := source.ReadFilesWith(t.Context(), []string{file}, nil, source.FileOptions{Keep: &objects}); err != nil {
		t.Fatal(err)
	}
	var all []string
	named := map[string][]byte{}
	for _, o := range objects.all {
		raw, err := json.Marshal(o.Object)
		if err != nil {
			t.Fatal(err)
		}
		all, named[strings.ToLower(o.GetKind())+"s/"+o.GetName()] = append(all, string(raw)), raw
	}
	lists := listserver.Start(t, strings.Join(all, "\n---\n"))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Date", now.Format(http.TimeFormat))
		w.Header().Set("Content-Type", "application/json")
		parts, query := strings.Split(r.URL.Path, "/"), r.URL.Query()
		switch object := named[path.Join(parts[len(parts)-2:]...)]; {
		case path.Base(r.URL.Path) == "log":
			fmt.Fprint(w, log(source.LogOf{Namespace: parts[4], Pod: parts[6], Container: query.Get("container"), Previous: query.Has("previous")}))
		case object != nil:
			_, _ = w.Write(object)
		case parts[len(parts)-2] == "services" && slices.ContainsFunc(objects.all, func(o unstructured.Unstructured) bool { return o.GetKind() == "Service" }):
			w.WriteHeader(http.StatusNotFound)
		case slices.Contains(parts, "deployments"), parts[len(parts)-2] == "services", parts[len(parts)-2] == "nodes", parts[len(parts)-2] == "persistentvolumes":
			w.WriteHeader(http.StatusForbidden)
		default:
			lists.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	lists.URL = server.URL
	return "--kubeconfig=" + lists.Kubeconfig(t)
}

// oneAnswer returns the verdict and the findings of a cluster, and wants the same of its report, and of the objects and logs in that.
func oneAnswer(t *testing.T, cluster string) string {
	t.Helper()
	dir := t.TempDir()
	archive, files := filepath.Join(dir, "report.tar.gz"), filepath.Join(dir, "files")
	t.Log(given(t, "", "report", "-A", cluster, "--to", archive).stderr)
	for name, content := range unpack(t, readFile(t, archive)) {
		if to := filepath.Join(files, name); name == "objects.yaml" || strings.HasPrefix(name, "logs/") {
			if err := errors.Join(os.MkdirAll(filepath.Dir(to), 0o700), os.WriteFile(to, []byte(content), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
	}
	answer := func(flags ...string) string {
		const findings = `jsonpath={range .items[*]}{.verdict}{range .findings[*]}, {.severity} {.code} {.subject}{end}{end}`
		return given(t, "", append([]string{"doctor", "-A", "-o", findings}, flags...)...).stdout
	}
	want := answer(cluster, "--live=false")
	// This server opens no port-forward. The failed query must hide no fault, and must not end in Healthy.
	got := answer(cluster)
	for problem := range strings.SplitSeq(want, ", ") {
		isFault := strings.HasPrefix(problem, "Critical") || strings.HasPrefix(problem, "Warning") || problem == "Unhealthy"
		if isFault && !strings.Contains(problem, "NotProven") && !strings.Contains(got, problem) {
			t.Errorf("after a failed query, doctor lacks %q: %s", problem, got)
		}
	}
	isPublished := func() bool {
		return strings.Contains(given(t, "", "status", "-A", cluster, "-o", "json").stdout, `"publishedAt"`)
	}
	if strings.Contains(got, "Healthy") && !isPublished() {
		t.Errorf("without an answer from etcd, doctor says %s", got)
	}
	for _, from := range []string{archive, files} {
		if got := answer("--filename=" + from); got != want || got == "" {
			t.Errorf("%s gives\n%s\nand the cluster\n%s", filepath.Base(from), got, want)
		}
	}
	return want
}

// TestOneAnswer: a cluster, its report, and the files in that give the same answer, in the situations that have objects and a time.
func TestOneAnswer(t *testing.T) {
	for _, s := range situations(t) {
		objects := filepath.Join(s.path(), "objects.yaml")
		now, err := time.Parse(time.RFC3339, s.Now)
		if _, missing := os.Stat(objects); err != nil || missing != nil || s.name == "k3s-embedded" || s.name == "rendered-manifest" {
			continue // report saves only clusters in pods, and a manifest is no state
		}
		t.Run(s.name, func(t *testing.T) {
			oneAnswer(t, serveState(t, objects, now, func(of source.LogOf) string {
				text, _ := os.ReadFile(filepath.Join(s.path(), collect.LogFile(of))) // most pods have none
				return string(text)
			}))
		})
	}
}

// TestOneAnswerFromLogs: the same holds whatever ready pods have logged, and however long ago.
func TestOneAnswerFromLogs(t *testing.T) {
	const slow, raised, disarmed = `"slow fdatasync","took":"3.41s"`, `"alarm raised","alarm":"NOSPACE"`, `"alarm disarmed","alarm":"NOSPACE"`
	messages := []string{slow, raised, disarmed, `"prober found high clock drift"`, `"apply request took too long","took":"1.2s"`}
	now := time.Date(2026, 12, 28, 8, 0, 0, 0, time.UTC)
	var log atomic.Value
	cluster := serveState(t, "testdata/cases/full-database-logged-once/objects.yaml", now, func(of source.LogOf) string {
		return map[string]string{"etcd-1": fmt.Sprint(log.Load())}[of.Pod]
	})
	for seed := range seeds.Range(t, 10) {
		r, text, full, isSlow := rand.New(rand.NewPCG(seed, 0)), "", false, false
		for _, age := range []time.Duration{2 * time.Hour, 15 * time.Minute, 5 * time.Minute, 10 * time.Second} {
			message := messages[r.IntN(len(messages))]
			text += strings.Repeat(fmt.Sprintf(`{"level":"warn","ts":%q,"msg":%s}`+"\n", now.Add(-age).Format(time.RFC3339), message), 12)
			full = message == raised || (full && message != disarmed)
			isSlow = isSlow || (message == slow && age < 10*time.Minute)
		}
		log.Store(text)
		got := oneAnswer(t, cluster)
		if missed := isSlow && !strings.HasPrefix(got, "Degraded"); missed || full != strings.Contains(got, "Critical AlarmRaised etcd-1") {
			t.Errorf("seed %d: full %t, slow %t: %s", seed, full, isSlow, got)
		}
	}
}

// TestReadyPodComplains: a slow disk that only the log of a ready pod shows is named, with its cure.
func TestReadyPodComplains(t *testing.T) {
	now := time.Date(2026, 12, 28, 8, 0, 0, 0, time.UTC)
	logs := map[string]string{}
	for ago := 72 * time.Second; ago > 0; ago -= 6 * time.Second {
		logs["etcd-1"] += fmt.Sprintf(`{"level":"warn","ts":%q,"msg":"slow fdatasync","took":"3.41s","expected-duration":"1s"}`+"\n", now.Add(-ago).Format(time.RFC3339))
	}
	cluster := serveState(t, "testdata/cases/full-database-logged-once/objects.yaml", now, func(of source.LogOf) string { return logs[of.Pod] })
	oneAnswer(t, cluster)
	given(t, "", "doctor", "-A", cluster).says(t, 1, "Degraded", "etcd-1: the disk", "slow fdatasync", "roll-volumes sts/etcd --storage-class")
}

func TestMissingPeerServiceOnServer(t *testing.T) {
	now := time.Date(2027, 1, 5, 10, 0, 0, 0, time.UTC)
	cluster := serveState(t, "testdata/cases/peer-service-pruned/objects.yaml", now, func(source.LogOf) string { return "" })
	if got := oneAnswer(t, cluster); !strings.Contains(got, "PeerServiceMissing") {
		t.Errorf("got %s", got)
	}
	if got := given(t, "", "doctor", "etcd", "-n", "tenant-quay", "--live=false", cluster); !strings.Contains(got.stdout, "PeerServiceMissing") {
		t.Errorf("by name: got %s%s", got.stdout, got.stderr)
	}
}

func TestRefusedUpdateInEvent(t *testing.T) {
	const event = `
---
apiVersion: v1
kind: Event
metadata: {name: search.1, namespace: vectors}
involvedObject: {kind: HelmRelease, name: release, namespace: vectors}
type: Warning
reason: UpgradeFailed
lastTimestamp: %q
message: >-
  Helm upgrade failed: StatefulSet.apps %q is invalid: spec: Forbidden: updates to statefulset spec for fields other than
  'replicas', 'template', and 'updateStrategy' are forbidden
`
	now := time.Date(2027, 1, 5, 10, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		set        string
		at         time.Time
		isReported bool
	}{
		"a refusal":                     {"search-etcd", now, true},
		"of another StatefulSet":        {"search-minio", now, false},
		"before the StatefulSet's time": {"search-etcd", now.AddDate(-5, 0, 0), false},
	} {
		file := filepath.Join(t.TempDir(), "objects.yaml")
		objects := fmt.Appendf(readFile(t, "testdata/cases/size-change-refused/objects.yaml"), event, c.at.Format(time.RFC3339), c.set)
		if err := os.WriteFile(file, objects, 0o600); err != nil {
			t.Fatal(err)
		}
		got := oneAnswer(t, serveState(t, file, now, func(source.LogOf) string { return "" }))
		if strings.Contains(got, "VolumeNotAsWanted") != c.isReported {
			t.Errorf("%s: got %s", name, got)
		}
	}
}
