package etcd

import (
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func parseReceived(text io.Reader, peer ID) (float64, error) {
	page, err := parseMetrics(text)
	if err != nil {
		return 0, err
	}
	return page.receivedFrom(peer)
}

func TestParseReceived(t *testing.T) {
	for seed := range seeds.Range(t, 100) {
		random := rand.New(rand.NewPCG(seed, 0))
		text, want := "", map[ID]float64{}
		for _, n := range random.Perm(40)[:20] { // some IDs begin with others
			want[ID(n)] = float64(random.Int64N(1 << 50))
			text += fmt.Sprintf("etcd_network_peer_sent_bytes_total{To=\"%x\"} 7\netcd_network_peer_received_bytes_total{From=\"%x\"} %g\n", n, n, want[ID(n)])
		}
		peer := ID(random.IntN(40))
		if got, err := parseReceived(strings.NewReader(text+"etcd_server_has_leader 1\n"), peer); err != nil || got != want[peer] {
			t.Errorf("seed %d: %g, %v, want %g", seed, got, err, want[peer])
		}
	}
	for _, text := range []string{"", "<html>", `etcd_network_peer_received_bytes_total{From="1"} x`} {
		if _, err := parseReceived(strings.NewReader(text), 1); err == nil {
			t.Errorf("%q counts as silence", text)
		}
	}
}
