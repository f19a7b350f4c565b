package printer

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestFirstToExpire(t *testing.T) {
	at := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	const day = 24 * time.Hour
	until := func(use model.CertificateUse, left time.Duration) model.Certificate {
		return model.Certificate{Use: use, NotAfter: at.Add(left)}
	}
	for want, live := range map[string]model.Live{
		unknown:         {Endpoint: "https://main-0:2379"},
		"":              {Endpoint: "http://main-0:2379"},
		"12d peer":      {Certificates: []model.Certificate{until("server", 40*day), until("peer", 12*day-time.Minute), until("client", 13*day)}},
		"30h client":    {Certificates: []model.Certificate{until("server", 40*day), until("client", 30*time.Hour)}},
		"expired CA":    {Certificates: []model.Certificate{until("CA", -day), until("server", day)}},
		"3650d server":  {Certificates: []model.Certificate{until("server", 3650*day)}},
		"expired peer":  {Certificates: []model.Certificate{until("peer", 0)}},
		"106752d other": {Certificates: []model.Certificate{{Use: "other", NotAfter: time.Date(9999, 12, 31, 0, 0, 0, 0, time.UTC)}}},
	} {
		m := health.MemberReport{Live: model.Known(live, model.SourceLive, at)}
		if got := firstToExpire(m, at); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if got := firstToExpire(health.MemberReport{}, at); got != unknown {
		t.Errorf("of a member that was not asked: %q", got)
	}
}

func TestLatency(t *testing.T) {
	for want, took := range map[string]model.Latency{
		unknown: {P99: time.Second}, "8.2ms": {P99: 8234 * time.Microsecond, Count: 5}, "900µs": {P99: 940 * time.Microsecond, Count: 5}, "1.28s": {P99: 1280 * time.Millisecond, Count: 1},
	} {
		if got := latency(took); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
