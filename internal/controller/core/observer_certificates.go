package core

import (
	"context"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// peerInspector reads a member's peer certificate. The querier from NewMemberQuerier implements this interface.
type peerInspector interface {
	PeerCertificate(context.Context, *model.Cluster, *model.Member) []model.Certificate
}

var _ peerInspector = (*live.Querier)(nil)

// readPeerCertificate reads the peer certificate if that is due. Each sample shows the other certificates without a further connection.
func (r *ObserverReconciler) readPeerCertificate(ctx context.Context, c *model.Cluster, m *reading) {
	s, read, response := &m.sample, &m.read, m.facts.Live.Value
	from, can := r.Asker.(peerInspector)
	if !can || !s.Answers() || response.List == nil { // A learner returns no member list, which has the peer URLs.
		return
	}
	if read.missed || s.ID != read.answer.ID { // The member may have restarted with another certificate.
		read.peer = lifecycle.PeerCertificate{}
	}
	read.peer.Refresh(s.At, response.Certificates, func() []model.Certificate { return from.PeerCertificate(ctx, c, m.facts) })
}

// certificates returns status.certificates. An unresponsive member keeps the published dates, unless the failed handshake has shown others.
func (m *reading) certificates() []v1alpha1.MemberCertificate {
	seen := m.facts.Live.Value.Certificates
	if !m.sample.Answers() {
		return lifecycle.Certificates(seen, m.object.Status.Certificates)
	}
	return lifecycle.Certificates(slices.Concat(seen, m.read.peer.Seen), nil)
}
