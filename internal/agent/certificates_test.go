package agent

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestCertificateWatcher(t *testing.T) {
	until := func(use model.CertificateUse, year int) model.Certificate {
		return model.Certificate{Use: use, NotAfter: time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)}
	}
	var year int
	var responds bool
	w := &certificateWatcher{
		connect: func(context.Context) ([]model.Certificate, []string) {
			if !responds { // The agent has rejected the server certificate.
				return []model.Certificate{until(model.ServerCertificate, year)}, nil
			}
			return []model.Certificate{until(model.ServerCertificate, year), until(model.ClientCertificate, 2001), until(model.CACertificate, 2050)},
				[]string{"https://main-0:2380"}
		},
		readPeer: func(context.Context, []string) []model.Certificate {
			return []model.Certificate{until(model.PeerCertificate, year)}
		},
	}
	for _, poll := range []struct {
		second, year int
		responds     bool
		want         string
	}{
		{0, 2030, false, ""},
		{2, 2030, true, "Server 2030, Peer 2030, CA 2050, "},
		{30, 2031, true, "Server 2030, Peer 2030, CA 2050, "},
		{62, 2031, true, "Server 2031, Peer 2031, CA 2050, "},
		{70, 2020, false, "Server 2031, Peer 2031, CA 2050, "},
		{130, 2020, false, "Server 2020, Peer 2031, CA 2050, "},
		{132, 2032, true, "Server 2032, Peer 2032, CA 2050, "},
	} {
		year, responds = poll.year, poll.responds
		seen, got := &observation{at: time.Date(2027, 1, 1, 0, 0, poll.second, 0, time.UTC)}, ""
		if responds {
			seen.status = &etcd.Status{}
		}
		for _, c := range w.poll(t.Context(), seen) {
			got += fmt.Sprintf("%s %d, ", c.Type, c.NotAfter.Year())
		}
		if got != poll.want {
			t.Errorf("after %d seconds: got %q, want %q", poll.second, got, poll.want)
		}
	}
}
