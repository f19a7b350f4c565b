package core

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func validUntil(use model.CertificateUse, year int) model.Certificate {
	return model.Certificate{Use: use, NotAfter: time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)}
}

// renewingPeer shows a peer certificate that is valid for one more year at each read.
type renewingPeer struct {
	MemberQuerier
	year int
}

func (p *renewingPeer) PeerCertificate(context.Context, *model.Cluster, *model.Member) []model.Certificate {
	p.year++
	return []model.Certificate{validUntil(model.PeerCertificate, p.year)}
}

func TestObserverPublishesCertificates(t *testing.T) {
	r := &ObserverReconciler{Asker: &renewingPeer{year: 2030}}
	m := &reading{object: &v1alpha1.EtcdMember{}, facts: &model.Member{}}
	usual := []model.Certificate{validUntil(model.ServerCertificate, 2040), validUntil(model.ClientCertificate, 2001), validUntil(model.CACertificate, 2050)}
	for _, sample := range []struct {
		minute int
		stage  lifecycle.Stage
		seen   []model.Certificate
		want   string
	}{
		{0, lifecycle.Follower, usual, "Server 2040, Peer 2031, CA 2050, "},
		{59, lifecycle.Leader, usual, "Server 2040, Peer 2031, CA 2050, "},
		{60, lifecycle.Leader, usual, "Server 2040, Peer 2032, CA 2050, "},
		{61, lifecycle.Unknown, nil, "Server 2040, Peer 2032, CA 2050, "},
		{62, lifecycle.Unknown, []model.Certificate{validUntil(model.ServerCertificate, 2020)}, "Server 2020, Peer 2032, CA 2050, "},
		{63, lifecycle.Follower, usual, "Server 2040, Peer 2033, CA 2050, "},
		{64, lifecycle.Follower, nil, "Peer 2034, "}, // Clients no longer use TLS.
	} {
		m.sample = observe.Sample{At: time.Date(2027, 1, 1, 0, sample.minute, 0, 0, time.UTC), Stage: sample.stage, ID: "a"}
		m.facts.Live.Value = model.Live{Certificates: sample.seen, List: []model.Listed{{ID: "a"}}}
		r.readPeerCertificate(t.Context(), nil, m)
		m.finish()
		m.object.Status.Certificates = m.certificates()
		got := ""
		for _, c := range m.object.Status.Certificates {
			got += fmt.Sprintf("%s %d, ", c.Type, c.NotAfter.Year())
		}
		if got != sample.want {
			t.Errorf("after %d minutes: got %q, want %q", sample.minute, got, sample.want)
		}
	}
}
