package node

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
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

func TestTunnelIsNotMeasured(t *testing.T) {
	tunnel := httptest.NewServer(nil)
	defer tunnel.Close()
	c := &model.Cluster{Members: []model.Member{{Live: model.Known(model.Live{Endpoint: tunnel.URL}, model.SourceLive, time.Now())}}}
	if (Disks{}).Measure(c, time.Now()); c.Members[0].Volume.Known() {
		t.Errorf("got volume %+v behind a port that is not etcd's, want none", c.Members[0].Volume.Value)
	}
}

func TestLeftover(t *testing.T) {
	dir := t.TempDir()
	left := filepath.Join(dir, "member/snap/db.tmp.123")
	if err := errors.Join(os.MkdirAll(filepath.Dir(left), 0o700), os.WriteFile(left, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	db, err := os.Create(filepath.Join(dir, "member/snap/db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for age, want := range map[time.Duration]string{-time.Hour: "", time.Hour: left} {
		if err := os.Chtimes(left, time.Time{}, time.Now().Add(-age)); err != nil {
			t.Fatal(err)
		}
		m := &model.Member{Live: model.Known(model.Live{Err: "refused"}, model.SourceLive, time.Now())}
		MeasureStopped(m, dir, time.Now())
		for state, got := range map[string]model.Volume{"stopped": m.Volume.Value, "running": volumeOf(fmt.Sprint("/proc/self/fd/", db.Fd()))} {
			if got.Leftover != want || got.Capacity == 0 {
				t.Errorf("%s, with a copy of age %s: got %+v, want a size and leftover %q", state, age, got, want)
			}
		}
	}
}
