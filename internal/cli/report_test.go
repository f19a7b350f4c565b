package cli

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// unpack returns the files of a report by their names below its folder.
func unpack(t *testing.T, archive []byte) map[string]string {
	t.Helper()
	unpacked, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for r := tar.NewReader(unpacked); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		_, name, _ := strings.Cut(h.Name, "/")
		files[name] = string(content)
	}
}

func readFile(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// TestReportIsReadBack: each command says the same about a report as about the objects that it was made of.
func TestReportIsReadBack(t *testing.T) {
	var sources []string
	for i, state := range druidStates(t) {
		if i%4 == 0 {
			sources = append(sources, objectsOf(state))
		}
	}
	causes, err := filepath.Glob("testdata/causes/*.yaml")
	if err != nil || len(causes) < 10 {
		t.Fatalf("there are %d causes: %v", len(causes), err)
	}
	for _, from := range append(sources, causes...) {
		t.Run(from, func(t *testing.T) {
			to := filepath.Join(t.TempDir(), "report.tar.gz")
			if got := here(t, "report", "-f", from, "--to", to); got.code != 0 {
				t.Fatalf("exit code %d: %s", got.code, got.stderr)
			}
			for _, command := range []string{"doctor -o json", "status", "timeline -o json"} {
				args := strings.Fields(command)
				want, got := here(t, append(args, "-f", from)...), here(t, append(args, "-f", to)...)
				if !got.reports(want) {
					t.Errorf("%s differs:\n%s", command, cmp.Diff(want, got, cmp.AllowUnexported(ran{})))
				}
			}
		})
	}
}

var marker = regexp.MustCompile(`removed-[0-9a-f]{10}`)

// reports reports whether a run of the plugin has said the same about a report as about its source, but for markers. The messages of these
// sources have IDs that no object has.
func (r ran) reports(of ran) bool {
	same := func(text, original string) bool {
		return regexp.MustCompile("^" + strings.Join(marker.Split(regexp.QuoteMeta(text), -1), `\S+`) + "$").MatchString(original)
	}
	return r.code == of.code && same(r.stdout, of.stdout) && same(r.stderr, of.stderr)
}

// TestReportKeepsAnswers: what members have answered gives the same findings after it was in a report.
func TestReportKeepsAnswers(t *testing.T) {
	for _, state := range druidStates(t) {
		live := readLive(t, state)
		judgement := health.Options{Now: live.Time}
		c := liveCluster(t, state, live)
		facts, err := report.NewRedactor().Redact(report.Facts{At: live.Time, Clusters: []model.Cluster{c}})
		if err != nil {
			t.Fatal(err)
		}
		raw, err := facts.Encode()
		if err != nil {
			t.Fatal(err)
		}
		read, err := report.ParseFacts(bytes.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		want, got := printer.NewClusterStatus(health.Judge(liveCluster(t, state, live), judgement)), printer.NewClusterStatus(health.Judge(read.Clusters[0], judgement))
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s differs:\n%s", state, diff)
		}
	}
}

const (
	aRunningPod = `apiVersion: v1
kind: Pod
metadata: {name: main-0, namespace: ns, uid: u0, labels: {app: main}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: main, controller: true}]}
spec:
  nodeName: n1
  containers: [{name: etcd, image: etcd:3.6.1, env: [{name: ROOT_PASSWORD, value: hunter2}], args: [--token, hunter2]}]
status:
  phase: Running
  conditions: [{type: Ready, status: "True"}]
  containerStatuses: [{name: etcd, ready: true, state: {running: {}}, lastState: {terminated: {exitCode: 1}}}]
---
`
	anEvent    = "apiVersion: v1\nkind: Event\nmetadata: {name: e1, namespace: ns}\ninvolvedObject: {kind: Pod, name: main-0, namespace: ns}\nmessage: Readiness probe failed with hunter2\n---\n"
	otherEvent = "apiVersion: v1\nkind: Event\nmetadata: {name: e2, namespace: ns}\ninvolvedObject: {kind: Pod, name: shop-0, namespace: ns}\nmessage: not ours\n---\n"
)

// TestReportOfServer: the report has objects, events and logs of the cluster, says what could not be read, and exits accordingly.
func TestReportOfServer(t *testing.T) {
	for name, tc := range map[string]struct {
		refused string
		args    string
		code    int
		stderr  string
		files   []string
	}{
		"complete": {files: []string{
			"README.txt", "doctor.json", "doctor.txt", "etcdmember-report.json", "logs/ns/main-0/etcd.log", "logs/ns/main-0/etcd.previous.log", "objects.yaml", "status.txt", "timeline.txt",
		}},
		"without logs": {args: "--log-lines=0", files: []string{
			"README.txt", "doctor.json", "doctor.txt", "etcdmember-report.json", "objects.yaml", "status.txt", "timeline.txt",
		}},
		"logs are forbidden": {refused: "log", code: 2, stderr: "warning: the report is incomplete: can't read the log of container etcd in pod ns/main-0: log is refused\n", files: []string{
			"README.txt", "doctor.json", "doctor.txt", "etcdmember-report.json", "objects.yaml", "status.txt", "timeline.txt",
		}},
		"events are forbidden": {refused: "events", code: 2, stderr: "warning: the report is incomplete: can't list events in namespace ns: events is refused\n", files: []string{
			"README.txt", "doctor.json", "doctor.txt", "etcdmember-report.json", "logs/ns/main-0/etcd.log", "logs/ns/main-0/etcd.previous.log", "objects.yaml", "status.txt", "timeline.txt",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := listserver.Start(t, clitest.AnEtcd+clitest.EtcdsSet()+aRunningPod+anEvent+otherEvent)
			s.Log = "{\"level\":\"info\",\"msg\":\"published local member\",\"password\":\"hunter2\"}\nserving hunter2\n"
			if tc.refused != "" {
				s.Refuse(tc.refused, http.StatusForbidden)
			}
			to := filepath.Join(t.TempDir(), "r.tar.gz")
			var stdout, stderr clitest.Buffer
			code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, append([]string{"report", "main", "-o", to}, strings.Fields(tc.args)...)...)
			if code != tc.code || !strings.Contains(stderr.String(), tc.stderr) {
				t.Fatalf("exit code %d, stdout %q, stderr %q, want %d and %q", code, &stdout, &stderr, tc.code, tc.stderr)
			}
			if info, err := os.Stat(to); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("the file has mode %v: %v", info, err)
			}
			files := unpack(t, readFile(t, to))
			if got := slices.Sorted(maps.Keys(files)); !slices.Equal(got, tc.files) {
				t.Errorf("files %q, want %q", got, tc.files)
			}
			for name, text := range files {
				if strings.Contains(text, "hunter2") {
					t.Errorf("%s has a secret:\n%s", name, text)
				}
			}
			if objects := files["objects.yaml"]; tc.refused != "events" && !strings.Contains(objects, "message: Readiness probe failed with removed-") || strings.Contains(objects, "not ours") {
				t.Errorf("objects:\n%s", objects)
			}
			if tc.stderr != "" && !strings.Contains(files["README.txt"], tc.refused+" is refused") {
				t.Errorf("the README does not say what is missing:\n%s", files["README.txt"])
			}
			if again := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, "report", "main", "-o", to); again != 2 || !strings.Contains(stderr.String(), "exists: name another file") {
				t.Errorf("a second report to the same file: exit code %d, %s", again, &stderr)
			}
		})
	}
}

// TestReportInterrupted: what was read until then is saved.
func TestReportInterrupted(t *testing.T) {
	s := listserver.Start(t, clitest.AnEtcd+clitest.EtcdsSet()+aRunningPod)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s.Before("log", cancel)
	to := filepath.Join(t.TempDir(), "r.tar.gz")
	var stdout, stderr clitest.Buffer
	if code := plugin(ctx, s.Kubeconfig(t), &stdout, &stderr, "report", "main", "-o", to); code != invocation.ExitInterrupted {
		t.Fatalf("exit code %d, stderr %s", code, &stderr)
	}
	if readme := unpack(t, readFile(t, to))["README.txt"]; !strings.Contains(readme, "the command was interrupted") {
		t.Errorf("the README does not say so:\n%s", readme)
	}
}

// TestReportInFolder: a report counts in any form and place, and its facts replace those of objects beside it.
func TestReportInFolder(t *testing.T) {
	from := objectsOf("03a-member-cut-80s")
	dir := t.TempDir()
	archive := filepath.Join(dir, "bundle", "a", "report.tar.gz")
	if err := os.MkdirAll(filepath.Dir(archive), 0o700); err != nil {
		t.Fatal(err)
	}
	if got := here(t, "report", "-f", from, "--to", archive); got.code != 0 {
		t.Fatal(got.stderr)
	}
	unpacked := filepath.Join(dir, "unpacked")
	for name, text := range unpack(t, readFile(t, archive)) {
		file := filepath.Join(unpacked, "inner", name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "bundle", "objects.yaml"), readFile(t, from), 0o600); err != nil {
		t.Fatal(err)
	}
	want := here(t, "doctor", "-o", "json", "-f", from)
	for _, files := range []string{archive, filepath.Join(dir, "bundle"), unpacked, path.Join(unpacked, "inner"), path.Join(unpacked, "inner", report.FactsFile), archive + "," + from} {
		got := here(t, "doctor", "-o", "json", "-f", files)
		if diff := cmp.Diff(want, got, cmp.AllowUnexported(ran{})); diff != "" {
			t.Errorf("-f %s differs:\n%s", files, diff)
		}
	}
	later := here(t, "doctor", "-f", archive, "--now", "2026-12-01T05:00:00Z", "-o", "jsonpath={.items[0].judgedAt}")
	if later.stdout != "2026-12-01T05:00:00Z" {
		t.Errorf("--now does not count: %+v", later)
	}
}

// TestReportFlags: mistakes are refused before anything is read.
func TestReportFlags(t *testing.T) {
	dir := t.TempDir()
	from := objectsOf("01-healthy-3")
	existing := filepath.Join(dir, "existing")
	if err := os.WriteFile(existing, []byte("mine"), 0o600); err != nil {
		t.Fatal(err)
	}
	whole := filepath.Join(dir, "whole.tar.gz")
	if got := here(t, "report", "-f", from, "--to", whole); got.code != 0 {
		t.Fatal(got.stderr)
	}
	for args, want := range map[string]string{
		"--to= -f " + from:                               "--to is empty: name a file",
		"-f " + from + " -o " + existing:                 "exists: name another file",
		"-f " + from + " -o " + existing + "/x":          "the report cannot be written",
		"-f " + from + " -o yaml":                        "yaml is an output format, but --to expects a file name such as report.tar.gz",
		"-f " + from + " --now= -o x":                    "--now is empty",
		"-f " + from + " --log-lines=-1 -o x":            "--log-lines must not be negative: -1",
		"-f " + from + " -l a=b -o x":                    "--selector can't be used with report",
		"nosuch -o x -f " + from:                         "no etcd cluster nosuch in the files",
		"-o " + filepath.Join(dir, "x") + " -f " + whole: "already contains a report. Copy that report instead",
		"-f " + from + " -o " + dir + "/no/x":            "no such file or directory",
	} {
		if got := here(t, append([]string{"report"}, strings.Fields(args)...)...); got.code != 2 || !strings.Contains(got.stderr, want) {
			t.Errorf("report %s: exit code %d, %q, want %q", args, got.code, got.stderr, want)
		}
	}
	if string(readFile(t, existing)) != "mine" {
		t.Error("the existing file was changed")
	}
	if left, _ := filepath.Glob(filepath.Join(dir, "*.part")); len(left) > 0 {
		t.Errorf("%q were left", left)
	}
	got := here(t, "report", "-f", from, "-o", "-")
	if files := unpack(t, []byte(got.stdout)); got.code != 0 || !json.Valid([]byte(files[report.FactsFile])) {
		t.Errorf("standard output is not a report: %d, %q", got.code, got.stderr)
	}
}

func TestReportWithControllerLogHasNoWarning(t *testing.T) {
	if got := here(t, "doctor", "-f", "../../test/screens/testdata/healthy.tar.gz"); got.code != 0 || strings.Contains(got.stderr, "skipped") {
		t.Errorf("doctor ends with exit code %d and %q, want 0 and no warning", got.code, got.stderr)
	}
}

func TestReportNamesThePluginsCommit(t *testing.T) {
	defer func(v, commit string) { version.Version, version.Commit = v, commit }(version.Version, version.Commit)
	version.Version, version.Commit = "v0.0.0-20270104100000-c44d5a54e1f2", "c44d5a54e1f2"
	files := unpack(t, []byte(here(t, "report", "-f", objectsOf("01-healthy-3"), "-o", "-").stdout))
	if !strings.Contains(files["README.txt"], version.String()) {
		t.Errorf("the README lacks %q:\n%s", version.String(), files["README.txt"])
	}
}
