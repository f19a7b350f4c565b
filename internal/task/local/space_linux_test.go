package local

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"net/netip"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func TestListener(t *testing.T) {
	for seed := range seeds.Range(t, 200) {
		random := rand.New(rand.NewPCG(seed, 0))
		ip := [][4]byte{{10, 0, 0, 1}, {1, 0, 0, 10}, {}}[random.IntN(3)]
		port, state, want := 2379+random.IntN(2), 9+random.IntN(2), ""
		if ip[0] != 1 && port == 2379 && state == 10 {
			want = "socket:[42]"
		}
		line := fmt.Sprintf(" 0: %08X:%04X 00000000:0000 %02X 0:0 00:0 0 0 0 42 1\n", binary.NativeEndian.Uint32(ip[:]), port, state)
		if got := listener(line[:random.IntN(40)]+"\n"+line, netip.MustParseAddrPort("10.0.0.1:2379")); got != want {
			t.Errorf("%s: %q, want %q", line, got, want)
		}
	}
}

// TestSpace: behind a local port that is not etcd's own, as with a tunnel, nothing is measured. What is reported counts before the user's word.
func TestSpace(t *testing.T) {
	tunnel := httptest.NewServer(nil)
	defer tunnel.Close()
	now := time.Now()
	c := &model.Cluster{Unmanaged: model.ByEndpoints, Members: []model.Member{
		{Name: "far", Live: model.Known(model.Live{Endpoint: tunnel.URL}, model.SourceLive, now)},
		{Volume: model.Known(model.Volume{Available: 1, AvailableKnown: true}, model.SourceLive, now), DBSizeQuota: model.Known(int64(2), model.SourceLive, now)},
	}}
	r := &Runner{Now: time.Now, FreeSpace: 7, Quota: 8}
	r.addSpace(c)
	far, reported := c.Members[0], c.Members[1]
	if got := fmt.Sprint(r.assumed, far.Volume.Value.Available, far.DBSizeQuota.Value, reported.Volume.Value.Available, reported.DBSizeQuota.Value); got != "[far] 7 8 1 2" {
		t.Error(got)
	}
}
