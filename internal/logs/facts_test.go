package logs

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

const peerA, peerB = "a000000000000001", "a000000000000002"

// zap writes a line at a second. rest continues the string of its message.
func zap(second int, level, rest string) string {
	return fmt.Sprintf(`{"level":%q,"ts":%d,"msg":"%s"}`+"\n", level, 1_800_000_000+second, rest)
}

func probeFails(second int, id, why string) string {
	return zap(second, "warn", `prober detected unhealthy status","remote-peer-id":"`+id+`","error":"`+why)
}

// TestFacts: the last message has these facts, whatever carries each line.
func TestFacts(t *testing.T) {
	run := func(from, to int) string {
		return zap(from, "info", "ready to serve client requests") + zap(to, "info", "received signal; shutting down")
	}
	const scraper = `rejected connection","error":"tls: client didn't provide a certificate","remote-addr":"`
	carriers := []string{"%s", "Dec 28 13:59:48 a etcd[9]: %s", "10.0.0.1: %s", `{"log":%q}`, "etcd-1 | %s", `time="2026-12-28 13:59:48" level=info msg=%q component=etcd`}
	for log, want := range map[string]model.LogEntry{
		zap(0, "warn", `slow fdatasync","took":"8.2s`) + zap(1, "warn", `slow fdatasync","took":"1.1s`): {Took: 8200 * time.Millisecond},
		"sync duration of 3s, expected less than 1s":                                                    {Took: 3 * time.Second},
		zap(0, "warn", scraper+"[fd00::1]:1") + zap(1, "warn", scraper+"10.0.0.9:1"):                    {Rejected: model.Rejection{From: "10.0.0.9 fd00::1", NoCertificate: true}},
		`rejected connection from "10.0.0.2:5" (error "remote error: tls: bad certificate")`:            {Rejected: model.Rejection{From: "10.0.0.2", ByRemote: true}},
		"health check for peer " + peerA + " could not connect: dial tcp 10.0.0.3:2380: i/o timeout":    {Peer: model.LoggedPeer{ID: peerA, Address: "10.0.0.3:2380"}},
		`{"level":"info","msg":"starting an etcd server","member-initialized":false}`:                   {NoData: true},
		run(0, 9000) + run(9100, 9120) + run(9900, 9917):                                                {Served: 17 * time.Second, ShortRuns: 2},
		run(0, 10) + run(20, 3620): {Served: time.Hour},
	} {
		for seed := range seeds.Range(t, 20) {
			r, text := rand.New(rand.NewPCG(seed, 0)), ""
			for line := range strings.Lines(log) {
				text += fmt.Sprintf(carriers[r.IntN(len(carriers))]+"\n", strings.TrimSpace(line))
			}
			entries := Parse(text)
			got := entries[len(entries)-1]
			if got.Level, got.Text, got.Time, got.Repeats = 0, "", (time.Time{}), 0; got != want {
				t.Fatalf("seed %d:\n%sgot %+v, want %+v", seed, text, got, want)
			}
		}
	}
}

func TestMissedPeers(t *testing.T) {
	const refused = "dial tcp 10.0.0.3:2380: connection refused"
	election := zap(0, "info", "b is starting a new election") + zap(0, "info", "sent MsgPreVote request to "+peerA) + zap(0, "info", "sent MsgPreVote request to "+peerB)
	for log, want := range map[string][]string{
		probeFails(0, peerB, refused) + probeFails(1, peerA, refused):                           {peerA, peerB},
		probeFails(0, peerB, refused) + probeFails(60, peerA, refused):                          {peerA},
		probeFails(0, peerA, refused) + zap(1, "info", `peer became active","peer-id":"`+peerA): nil,
		election: {peerA, peerB},
		election + zap(0, "info", "received MsgPreVoteResp from "+peerA) + election: {peerB},
		election + zap(1, "info", "elected leader"):                                 nil,
	} {
		var got []string
		for _, e := range MissedPeers(Parse(log)) {
			got = append(got, e.Peer.ID)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%sgot %v, want %v", log, got, want)
		}
	}
}

func TestRenewedCertificate(t *testing.T) {
	expired, active := probeFails(0, peerA, "x509: certificate has expired"), zap(0, "info", `peer became active","peer-id":"`+peerA)
	for log, want := range map[string]bool{expired + active: false, expired + active + expired: true, expired + strings.Replace(active, peerA, peerB, 1): true} {
		if got := strings.Contains(worst(log), "expired"); got != want {
			t.Errorf("%sthe expiry is kept: got %t, want %t", log, got, want)
		}
	}
}
