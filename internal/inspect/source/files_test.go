package source

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/unicode"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// addJSON adds the objects of a text to a set.
func (s *Set) addJSON(raw []byte, _ string) error {
	f := newFileSink(FileOptions{})
	f.set = s
	return dump.Read([]string{"-"}, bytes.NewReader(raw), f)
}

// TestNothingNeededIsLeftOut: the clusters of all test data are the same if they come after more other pods than are kept.
func TestNothingNeededIsLeftOut(t *testing.T) {
	files, err := filepath.Glob("../../cli/testdata/*/*/objects.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no test data: %v", err)
	}
	for _, file := range files {
		var clusters [2][]model.Cluster
		for i, budget := range []int{otherBytes, 0} {
			f := newFileSink(FileOptions{})
			f.otherBytes = budget
			if err := dump.Read([]string{file}, nil, f); err != nil {
				t.Fatal(err)
			}
			clusters[i] = f.finish().Clusters()
		}
		if !reflect.DeepEqual(clusters[0], clusters[1]) {
			t.Errorf("%s:\n%+v\nbecame\n%+v", file, clusters[0], clusters[1])
		}
	}
}

func TestOthersAreLeftOut(t *testing.T) {
	pod := func(name, container string) string {
		return "- apiVersion: v1\n  kind: Pod\n  metadata: {name: " + name + "}\n  spec:\n    containers:\n    - " + container + "\n"
	}
	event := func(second string) string {
		return "- {apiVersion: v1, kind: Event, type: Normal, lastTimestamp: '2026-12-01T12:00:" + second + "Z'}\n"
	}
	text := "kind: List\nitems:\n" + pod("first-0", "{name: a}") + pod("web-0", "{name: a}") + pod("api", "{name: a, args: [--etcd-servers=a]}") +
		pod("named-0", "{name: a}") + pod("kv", "{name: a, ports: [{containerPort: 2380}]}") + event("01") + event("09") + event("05")
	f := newFileSink(FileOptions{Names: []string{"named"}})
	f.otherBytes = 1
	if err := dump.Read([]string{"-"}, strings.NewReader(text), f); err != nil {
		t.Fatal(err)
	}
	s := f.finish()
	var kept []string
	for i := range s.pods {
		kept = append(kept, s.pods[i].Metadata.Name.Value)
	}
	if now, _ := s.Now(); !slices.Equal(kept, []string{"first-0", "named-0", "kv"}) || len(s.events) != 1 || now.Second() != 9 {
		t.Errorf("kept %v and %d events, at %v", kept, len(s.events), now)
	}
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := ReadFilesWith(interrupted, []string{"-"}, strings.NewReader(text), FileOptions{}); !errors.Is(err, context.Canceled) {
		t.Errorf("interrupted: %v", err)
	}
	f = newFileSink(FileOptions{})
	f.kept = 2 * minKept
	if err := dump.Read([]string{"-"}, strings.NewReader(text), f); err == nil || !strings.Contains(err.Error(), "512 MiB that may concern etcd, which is the limit") {
		t.Errorf("beyond the limit: %v", err)
	}
}

// TestLogNames: a log is given to its pod and container under the names that tools and people give it, and to no other.
func TestLogNames(t *testing.T) {
	pod := func(namespace, name string, ready bool) string {
		return fmt.Sprintf("---\napiVersion: v1\nkind: Pod\nmetadata: {name: %s, namespace: %s}\nspec: {containers: [{name: etcd, command: [etcd]}, {name: backup-restore}]}\n"+
			"status: {containerStatuses: [{name: etcd, ready: %t}]}\n", name, namespace, ready)
	}
	objects := pod("shop", "kv-etcd-0", true) + pod("shop", "kv-etcd-1", false) + pod("shop", "kv-etcd-10", true) + pod("shop", "my-kv-etcd-3", true) +
		pod("a", "main-0", true) + pod("a-b", "main-0", true)
	const log = "boom\n"
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("boom\r\n")
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		file, text, namespace string
		named                 bool
		want, problem         string
	}{
		{file: "logs/shop/kv-etcd-1/etcd.previous.log", want: "shop/kv-etcd-1 etcd true"},
		{file: "cluster-resources/pods/logs/shop/kv-etcd-0/backup-restore-previous.log", want: "shop/kv-etcd-0 backup-restore true"},
		{file: "image/namespaces/a-b/pods/main-0/backup-restore/backup-restore/logs/current.log", want: "a-b/main-0 backup-restore false"},
		{file: "config/pod/shop/logs/kv-etcd-0/etcd_previous.log", want: "shop/kv-etcd-0 etcd true"},
		{file: "node/pods/a_main-0_5d2f/etcd/3.log", want: "a/main-0 etcd false"},
		{file: "node/containers/main-0_a-b_backup-restore-5d2f.log", want: "a-b/main-0 backup-restore false"},
		{file: "a/main-0/logs.txt", text: "==== START logs for container etcd of pod a/main-0 ====\nboom\n==== END logs for container etcd", want: "a/main-0 etcd false"},
		{file: "kv-etcd-10.log", want: "shop/kv-etcd-10 etcd false"},
		{file: "kv-etcd-0.txt", text: utf16, want: "shop/kv-etcd-0 etcd false"},
		{file: "kv-etcd-0", want: "shop/kv-etcd-0 etcd false"},
		{file: "Logs_KV_etcd0 (prev).txt", want: "shop/kv-etcd-0 etcd true"},
		{file: "kv-etcd-0-backup.log", want: "shop/kv-etcd-0 backup-restore false"},
		{file: "logs-from-etcd-in-kv-etcd-0.log", want: "shop/kv-etcd-0 etcd false"},
		{file: "etcd-0.previous.log", want: "shop/kv-etcd-0 etcd true"},
		{file: "kv-etcd-0.json", text: `{"level":"fatal","msg":"boom"}` + "\n", want: "shop/kv-etcd-0 etcd false"},
		{file: "all.log", text: "[pod/kv-etcd-0/backup-restore] boom\n[pod/gone-0/etcd] other\n", want: "shop/kv-etcd-0 backup-restore false"},
		{file: "etcd.log", text: `{"level":"fatal","msg":"boom","args":["--name=kv-etcd-0"]}`, want: "shop/kv-etcd-0 etcd false"},
		{file: "etcd.log", want: "shop/kv-etcd-1 etcd false", problem: "the only pod that fails"},
		{file: "previous.txt", named: true, want: "shop/kv-etcd-1 etcd true", problem: "the only pod that fails"},
		{file: "main-0.log", namespace: "a-b", want: "a-b/main-0 etcd false"},
		{file: "main-0.log", named: true, problem: "does not identify a pod"},
		{file: "etcd-7.log", problem: "does not identify a pod"},
		{file: "build.log", named: true, problem: "does not identify a pod"},
		{file: "build.log", problem: "does not identify a pod"},
		{file: "README"},
		{file: "kv-etcd-0-notes.txt", problem: "does not identify a pod"},
		{file: "kv-etcd-0.txt", text: "Name:  kv-etcd-0\nNamespace:  shop\n", problem: "the format is not recognized"},
		{file: "kv-etcd-0.log", text: "Error from server (BadRequest): previous terminated container not found\n"},
		{file: "image/namespaces/other/pods/kv-etcd-0/etcd/etcd/logs/current.log"},
		{file: "logs/a/kv-etcd-0/etcd.log", problem: "does not identify a pod"},
		{file: "logs/shop/kv-etcd-0/exporter.log", problem: "does not identify a pod"},
		{file: "logs/shop/web-0/etcd.log"},
	} {
		t.Chdir(t.TempDir())
		if tc.text == "" {
			tc.text = log
		}
		if err := errors.Join(os.MkdirAll(filepath.Dir(tc.file), 0o700), os.WriteFile(tc.file, []byte(tc.text), 0o600), os.WriteFile("pods.yaml", []byte(objects), 0o600)); err != nil {
			t.Fatal(err)
		}
		names := []string{"."}
		if tc.named {
			names = []string{tc.file, "pods.yaml"}
		}
		s, err := ReadFilesWith(t.Context(), names, nil, FileOptions{Namespace: tc.namespace})
		if err != nil {
			t.Fatalf("%s: %v", tc.file, err)
		}
		var got []string
		for _, c := range s.Clusters() {
			for _, m := range c.Members {
				for _, l := range m.Logs {
					if got = append(got, fmt.Sprint(c.Key.Namespace, "/", m.Pod, " ", l.Container, " ", l.Previous)); len(l.Entries) != 1 || l.Entries[0].Text != "boom" {
						t.Errorf("%s: %+v", tc.file, l)
					}
				}
			}
		}
		if strings.Join(got, ", ") != tc.want || len(s.Problems) != min(1, len(tc.problem)) || !strings.Contains(fmt.Sprint(s.Problems), tc.problem) {
			t.Errorf("%s: got %q and %v, want %q and %q", tc.file, got, s.Problems, tc.want, tc.problem)
		}
	}
}

// TestLogsOfReport: earlier versions wrote logs only beside the facts.
func TestLogsOfReport(t *testing.T) {
	at := time.Unix(1e9, 0)
	member := model.Member{Name: "main-0", Pod: "main-0", PodState: model.Known(model.Pod{Etcd: model.Container{Name: "etcd"}}, model.SourcePod, at)}
	facts, err := report.Facts{At: at, Clusters: []model.Cluster{{Key: model.Key{Namespace: "ns", Name: "main"}, Members: []model.Member{member}}}}.Encode()
	if err != nil {
		t.Fatal(err)
	}
	var archive bytes.Buffer
	files := []report.File{{Name: report.FactsFile, Content: facts}, {Name: "logs/ns/main-0/etcd.previous.log", Content: []byte("boom\n")}}
	if err := report.WriteArchive(&archive, "r", at, files); err != nil {
		t.Fatal(err)
	}
	s := read(t, archive.String())
	if got := s.Clusters()[0].Members[0].Logs; len(got) != 1 || !got[0].Previous || got[0].Entries[0].Text != "boom" || s.Problems != nil {
		t.Errorf("%+v, %v", got, s.Problems)
	}
}
