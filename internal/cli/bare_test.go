package cli

import (
	"encoding/json"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func (r ran) says(t *testing.T, code int, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if r.code != code || !strings.Contains(r.stdout+r.stderr, part) {
			t.Errorf("want exit code %d and %q, got %d:\n%s%s", code, part, r.code, r.stdout, r.stderr)
		}
	}
}

// TestBareLogs: a log gives the same answer whichever tool has printed it, with cause and quotation on lines of their own.
func TestBareLogs(t *testing.T) {
	log := string(readFile(t, "testdata/cases/power-cut-only-a-log/etcd.log"))
	want := given(t, log, "doctor", "-f", "-")
	want.says(t, 2, "cp-1: member data is damaged;\n    etcd has exited;\n    the log says: failed to recover")
	for _, prefix := range []string{
		"Dec 27 09:58:20 cp-1 etcd[812]: ", "2026-12-27T09:58:20+0000 cp-1 k3s[812]: ", "10.40.0.11: ", "fd00::11: ", "2026-12-27T09:58:20.1Z stderr F ", "docker",
	} {
		text := ""
		for line := range strings.Lines(log) {
			if quoted, _ := json.Marshal(line); prefix == "docker" {
				text += `{"log":` + string(quoted) + `,"stream":"stderr"}` + "\n"
			} else {
				text += prefix + line
			}
		}
		if got := given(t, text, "doctor", "-f", "-"); got != want {
			t.Errorf("with %q:\n%s%s", prefix, got.stdout, got.stderr)
		}
	}
	const later = `{"level":"info","ts":"2026-12-27T09:59:00Z","msg":"starting an etcd server"}` + "\n" + `{"level":"info","ts":"2026-12-27T09:59:01Z","msg":`
	for message, first := range map[string]string{
		`"ready to serve client requests"}`:         "does not show the quorum\n",
		`"a is starting a new election at term 2"}`: "cp-1: etcd finds no leader\n",
	} {
		given(t, log+later+message, "doctor", "-f", "-").says(t, 2, first)
	}
	given(t, `{"level":"info","msg":"a switched to configuration voters=(10)"}`+"\n"+log, "doctor", "-f", "-").says(t, 1, "Unhealthy. 0 of 1")
	given(t, later+`"ready to serve client requests"}
{"level":"warn","msg":"prober detected unhealthy status","error":"connection refused"}
{"level":"info","msg":"received signal; shutting down"}`, "doctor", "-f", "-").says(t, 2, "has no error, and ends with: received signal")
	given(t, "E1227 09:58:20.000000 1 shop.go:7] no such shop", "doctor", "-f", "-").says(t, 2, "no line was written by etcd")
}

// TestEtcdctlOutput reads what each etcdctl printed of a full etcd 3.5 whose cp-3 was killed. No part of that is taken for a healthy cluster of three.
func TestEtcdctlOutput(t *testing.T) {
	files, err := filepath.Glob("testdata/etcdctl/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("no files: %v", err)
	}
	for seed, file := range files {
		t.Run(file, func(t *testing.T) {
			here(t, "doctor", "-f", file).says(t, 1, "Degraded. 2 of 3", "CRITICAL AlarmRaised: cp-1:", "cp-3: does not respond", "do not show why a member fails")
			validate(t, "clusterstatus", here(t, "doctor", "etcd", "-f", file, "-o", "json").stdout)
			text, r := string(readFile(t, file)), rand.New(rand.NewPCG(seeds.One(t)+uint64(seed), 0))
			for range 10 {
				from := r.IntN(len(text))
				part := text[from : from+r.IntN(len(text)-from)]
				if got := given(t, part, "doctor", "-f", "-").stdout; strings.Contains(got, "3 of 3") || strings.Contains(got, "Unhealthy") {
					t.Errorf("%s\ngives\n%s", part, got)
				}
			}
		})
	}
	const list = "a, started, cp-1, http://a:2380, http://a:2379, false\nb, started, cp-2, http://b:2380, http://b:2379, false\n"
	given(t, "a:2379, a, 3.5.21, 2 MB, true, false, 5, 9, 9,\nb:2379, b, 3.5.21, 20 kB, true, false, 2, 4, 4,\n", "doctor", "-f", "-").says(t, 1, "ClusterSplit")
	given(t, "0.1:2379, a, 3.5.21, 2 MB, true, false, 5, 9, 9,\nhttp://10.0.0.2:2379, b, 3.5.21, 2 MB, false, false, 5, 9, 9,\n"+
		"http://10.0.0.1:2379 is healthy: successfully committed proposal: took = 1ms\n"+
		"http://10.0.0.3:2379 is unhealthy: failed to commit proposal: context deadline exceeded\n", "doctor", "-f", "-").says(t, 1, "2 of 3")
	given(t, list, "doctor", "-f", "-").says(t, 2, "quorum was not checked", "do not show whether members serve")
	given(t, list+"http://a:2379, a, 3.5.21, 2.1 MB, false, false, 5, 9, 9, etcdserver: no leader\n"+
		"Failed to get the status of endpoint http://b:2379 (context deadline exceeded)\n", "doctor", "-f", "-").says(t, 1, "QuorumLost", "cp-1: has no leader")
}

// TestRestoredSeparately: answers with one ID under three names are three clusters.
func TestRestoredSeparately(t *testing.T) {
	var urls []string
	for _, name := range []string{"cp-1", "cp-2", "cp-3"} {
		at, g := listen(t), grpc.NewServer()
		url := "http://" + at.Addr().String()
		s := &serving{members: []*pb.Member{{ID: 0xa0, Name: name, PeerURLs: []string{"http://localhost:2380"}, ClientURLs: []string{url}}}}
		pb.RegisterKVServer(g, s)
		pb.RegisterClusterServer(g, s)
		pb.RegisterMaintenanceServer(g, s)
		go func() { _ = g.Serve(at) }()
		t.Cleanup(g.Stop)
		urls = append(urls, url)
	}
	given(t, "", "doctor", "--endpoints", strings.Join(urls, ",")).says(t, 1, "Unhealthy. 3 separate clusters", "ClusterSplit", "cp-1 at revision 7, cp-2 at")
}

// TestSurvivorRestarted: after a restart without a quorum, etcd 3.5 accepts connections and answers nothing.
func TestSurvivorRestarted(t *testing.T) {
	urls := "http://" + listen(t).Addr().String() + ",http://" + listen(t).Addr().String()
	given(t, "", "doctor", "--endpoints", urls, "--member-timeout=300ms").says(t, 2, "nothing serves at 2 endpoints")
}
