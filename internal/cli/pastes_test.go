package cli

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// The files in testdata/pastes are model-written, after public reports. Only fields.txt was captured, from etcd 3.5.35.

func (r ran) omits(t *testing.T, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if strings.Contains(r.stdout+r.stderr, part) {
			t.Errorf("want no %q, got:\n%s%s", part, r.stdout, r.stderr)
		}
	}
}

func eachLine(text, format string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		fmt.Fprintf(&out, format+"\n", strings.TrimSuffix(line, "\n"))
	}
	return out.String()
}

func TestPastes(t *testing.T) {
	paste := func(name string) string { return string(readFile(t, "testdata/pastes/"+name)) }
	table, damaged := paste("old-table.txt"), string(readFile(t, "testdata/cases/power-cut-only-a-log/etcd.log"))
	const (
		alarm = `{"level":"warn","msg":"alarm raised","alarm":"NOSPACE"}` + "\n"
		works = `{"level":"info","msg":"compact tree index"}` + "\n"
	)
	for name, c := range map[string]struct {
		text        string
		code        int
		want, never []string
	}{
		"seven columns":                  {table, 1, []string{"Degraded. 2 of 3", "leader 10.60.0.22"}, []string{"understood"}},
		"quoted in a mail":               {eachLine(table, "> %s"), 1, []string{"Degraded. 2 of 3"}, nil},
		"seven columns without a leader": {strings.Replace(table, "true", "false", 1), 2, []string{"no row shows a leader for this member"}, []string{"2 of 3 endpoints healthy"}},
		"prose":                          {"Any ideas?\n" + table, 1, []string{"Degraded. 2 of 3", "1 line could not be understood: Any ideas?"}, nil},
		"unknown rows": {
			strings.ReplaceAll(table, "|        12 |", "|"), 2, []string{"2 lines could not be understood", "10.60.0.22"}, []string{"CRITICAL", "nothing serves", "force-new-cluster"},
		},
		"a table and a log": {table + strings.ReplaceAll(damaged, "cp-1", "a"), 1, []string{"leader 10.60.0.22", "member data is damaged"}, nil},
		"the format fields": {paste("fields.txt"), 1, []string{"Degraded. 2 of 3", "leader m2", "connection refused"}, []string{"understood"}},
		"talosctl without a node": {
			"ID   HOSTNAME   PEER URLS   CLIENT URLS   LEARNER\n0a94def43f7181ef   a   https://10.0.0.1:2380   https://10.0.0.1:2379   false\n" +
				"c555db3b0993326f      https://10.0.0.2:2380      true\nMEMBER   ALARM\n0a94def43f7181ef   NOSPACE\n",
			2, []string{"a: raises alarm NOSPACE", "has never started", "talosctl"}, []string{"understood", "quorum may be lost"},
		},
		"only an error of etcdctl": {
			`{"level":"warn","logger":"etcd-client","msg":"retrying of unary invoker failed","error":"x509: certificate has expired"}` + "\nError: context deadline exceeded\n",
			2, []string{"context deadline exceeded: x509: certificate has expired"}, nil,
		},
		"a crash and a recovery": {
			`{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"input/output error"}` + "\n" + works,
			2, []string{"the storage has I/O errors", "check the storage system"}, []string{"restore"},
		},
		"the v2 API": {
			"member a is healthy: got healthy result from http://a:2379\nmember b is healthy: got healthy result from http://b:2379\n" +
				"member c is unreachable: [http://c:2379] are all unreachable\ncluster is degraded\n", 1, []string{"Degraded. 2 of 3"}, []string{"understood"},
		},
		"k3s has another address": {paste("k3s-address-changed.log"), 2, []string{"address has changed", "10.60.0.21", "10.60.0.93", "k3s server --cluster-reset"}, []string{"rm "}},
		"k3s has another address, and peers": {
			strings.ReplaceAll(paste("k3s-address-changed.log"), "Found [", "Found [b=https://b:2380 "), 2, []string{"address has changed"}, []string{"--cluster-reset"},
		},
		"the text logger in a journal": {paste("journal-text-logger.log"), 2, []string{"WARNING", "edge-1: ", "certificate", "dates, names and CA"}, []string{"restore"}},
		"systemctl status": {
			"● etcd.service - etcd\n   Loaded: loaded\n   Active: activating\n\nDec 28 13:59:48 a etcd[9]: listen tcp 10.0.0.1:2380: bind: address already in use\n",
			2, []string{"the port is already in use"}, nil,
		},
		"k0s": {
			eachLine(strings.ReplaceAll(damaged, "/etc/kubernetes", "/srv"), `Dec 27 09:58:20 cp-1 k0s[8]: time="2026-12-27 09:58:20" level=info msg=%q component=etcd stream=stderr`),
			2, []string{"cp-1: member data is damaged", "k0s"}, []string{"cut off"},
		},
		"two containers": {
			eachLine(damaged, "etcd-1  | %s") + `etcd-2  | {"level":"info","msg":"ready to serve client requests","local-member-id":"b"}`, 2, []string{"cp-1: member data is damaged"}, nil,
		},
		"an early alarm":      {alarm + strings.Repeat(works, 20000), 2, []string{"NOSPACE", "only the alarms and the end of this log are evaluated"}, nil},
		"an alarm that ended": {alarm + strings.Replace(alarm, "raised", "disarmed", 1) + strings.Repeat(works, 20000), 2, []string{"Unknown"}, []string{"NOSPACE"}},
		"no known cause":      {works + `{"level":"error","msg":"the moon is in the way"}` + "\n" + `{"level":"warn","msg":"it rains"}`, 2, []string{"the moon is in the way"}, []string{"it rains"}},
		"another program":     {"E1227 09:58:20.000000 1 shop.go:7] no such shop", 2, []string{"no line was written by etcd", "the worst line is: no such shop"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			got := given(t, c.text, "doctor", "-f", "-", "-o", "wide")
			got.says(t, c.code, c.want...)
			got.omits(t, c.never...)
		})
	}
}

// TestMangledRows: wherever a terminal cuts or wraps the rows of the members that serve, no outage is reported.
func TestMangledRows(t *testing.T) {
	table := string(readFile(t, "testdata/pastes/old-table.txt"))
	for seed := range seeds.Range(t, 40) {
		r := rand.New(rand.NewPCG(seed, 0))
		width, wraps, text := 10+r.IntN(90), r.IntN(2) == 0, ""
		for line := range strings.Lines(table) {
			if line[0] != '|' {
				text += line
			} else if text += line[:width] + "\n"; wraps {
				text += line[width:]
			}
		}
		got := given(t, text, "doctor", "-f", "-")
		if out := got.stdout; strings.Contains(out, "CRITICAL") || (!strings.Contains(out, "2 of 3") && !strings.Contains(out, "understood")) {
			t.Fatalf("seed %d: want no outage, and the rows either read or named. Of\n%sgot:\n%s%s", seed, text, out, got.stderr)
		}
	}
}

// silentURL is an address of this test at which nothing answers.
func silentURL(t *testing.T, scheme string) string { return scheme + "://" + listen(t).Addr().String() }

func TestLogBesideEndpoints(t *testing.T) {
	const log = "testdata/cases/power-cut-only-a-log/etcd.log"
	at, g, down := listen(t), grpc.NewServer(), silentURL(t, "http")
	url := "http://" + at.Addr().String()
	s := &serving{members: []*pb.Member{
		{ID: 0xa0, Name: "cp-2", PeerURLs: []string{"http://cp-2:2380"}, ClientURLs: []string{url}},
		{ID: 0xa1, Name: "cp-1", PeerURLs: []string{"http://cp-1:2380"}, ClientURLs: []string{down}},
		{ID: 0xa2, Name: "cp-3", PeerURLs: []string{"http://cp-3:2380"}},
	}}
	pb.RegisterKVServer(g, s)
	pb.RegisterClusterServer(g, s)
	pb.RegisterMaintenanceServer(g, s)
	go func() { _ = g.Serve(at) }()
	t.Cleanup(g.Stop)
	both := "--endpoints=" + url + "," + down
	got := given(t, "", "doctor", "-o", "wide", "-f", log, both, "--member-timeout=2s")
	got.says(t, 1, "cp-1: member data is damaged", "rejoin with the data of the other members", "cp-2=http://cp-2:2380")
	got.omits(t, "LIST")
	given(t, strings.ReplaceAll(string(readFile(t, log)), "cp-1", "other"), "doctor", "-f", "-", both, "--member-timeout=2s").says(t, 1, "the log does not match any member")
	given(t, "", "doctor", "-f", "testdata/pastes/old-table.txt", both, "--member-timeout=2s").says(t, 1, "only etcd's logs are used")

	given(t, "", "doctor", "-f", log, "--endpoints", url).says(t, 1, "cp-1: could not be queried", "cp-1: member data is damaged")

	// The others were not asked, and may serve.
	got = given(t, "", "doctor", "-o", "wide", "-f", log, "--endpoints", down, "--member-timeout=1s")
	got.says(t, 2, "member data is damaged", "restore a snapshot only if you know that there are no other members")
	got.omits(t, "force-new-cluster")
}

// TestExpiredOnTheNode: after a restart with expired certificates no member answers, so only the files show the cause.
func TestExpiredOnTheNode(t *testing.T) {
	ca, err := pki.NewAuthority("etcd")
	if err != nil {
		t.Fatal(err)
	}
	old, err := ca.Issue(pki.Subject{CommonName: "cp-1", Server: true, Client: true, NotBefore: time.Now().AddDate(-1, 0, 0), NotAfter: time.Now().Add(-time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	node := invocation.NodePKI{Dir: t.TempDir()}
	for name, pem := range map[string][]byte{"ca.crt": ca.Cert, "server.crt": old.Cert, "server.key": old.Key, "peer.crt": old.Cert} {
		if err := os.WriteFile(filepath.Join(node.Dir, name), pem, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for urls, want := range map[string]string{
		silentURL(t, "https"): "the peer certificate expired",
		silentURL(t, "https") + "," + silentURL(t, "https") + "," + silentURL(t, "https"): "certificate expired",
	} {
		var got ran
		got.code, got.stdout, got.stderr = withoutKubernetes(t, node, "doctor", "-o", "wide", "--endpoints", urls, "--member-timeout=1s")
		got.says(t, 2, want)
		got.omits(t, "force-new-cluster")
	}
}
