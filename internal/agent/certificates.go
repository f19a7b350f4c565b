package agent

import (
	"context"
	"net"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// certificatesEvery is how often the server certificate and its CA are read.
const certificatesEvery = time.Minute

// certificateWatcher reads the validity of the member's certificates.
type certificateWatcher struct {
	// connect returns the certificates that a new connection shows. peerURLs is nil if the member has not returned its member list.
	connect  func(context.Context) (seen []model.Certificate, peerURLs []string)
	readPeer func(ctx context.Context, peerURLs []string) []model.Certificate

	peer lifecycle.PeerCertificate
	// last has the certificates to publish. next is the time of the next read.
	last []v1alpha1.MemberCertificate
	next time.Time
	// wasVoter is true if the member has responded as a voter at the last poll.
	wasVoter bool
}

func newCertificateWatcher(config etcd.Config) *certificateWatcher {
	return &certificateWatcher{
		connect:  func(ctx context.Context) ([]model.Certificate, []string) { return readCertificates(ctx, config) },
		readPeer: readPeerCertificate,
	}
}

// poll returns status.certificates. A member that does not respond is still tried, because an expired certificate can be the cause.
func (w *certificateWatcher) poll(ctx context.Context, o *observation) []v1alpha1.MemberCertificate {
	switch isVoter := o.status != nil && !o.status.Learner; {
	case isVoter && !w.wasVoter: // The member may have restarted with other certificates.
		w.wasVoter, w.next, w.peer = true, o.at, lifecycle.PeerCertificate{}
	case !isVoter && (w.wasVoter || w.next.IsZero()): // A request to a member that is starting would delay the next poll.
		w.wasVoter, w.next = false, o.at.Add(certificatesEvery)
	}
	if o.at.Before(w.next) {
		return w.last
	}
	seen, peerURLs := w.connect(ctx)
	if w.next = o.at.Add(certificatesEvery); peerURLs != nil {
		w.peer.Refresh(o.at, seen, func() []model.Certificate { return w.readPeer(ctx, peerURLs) })
		seen, w.last = slices.Concat(seen, w.peer.Seen), nil
	}
	w.last = lifecycle.Certificates(seen, w.last)
	return w.last
}

// readCertificates opens a new connection, because the observer's connection outlasts a renewal.
func readCertificates(ctx context.Context, config etcd.Config) (seen []model.Certificate, peerURLs []string) {
	client, err := etcd.New(config)
	if err != nil {
		return nil, nil // The observer's client reports unreadable files.
	}
	defer client.Close()
	header, list, _ := client.MemberList(ctx, etcd.Serializable) // The handshake shows the certificate even if the call fails.
	if i := slices.IndexFunc(list, func(m etcd.Member) bool { return m.ID == header.MemberID }); i >= 0 {
		peerURLs = list[i].PeerURLs
	}
	return client.Certificates().Validities(), peerURLs
}

func readPeerCertificate(ctx context.Context, peerURLs []string) []model.Certificate {
	ctx, cancel := context.WithTimeout(ctx, etcd.PeerCertificateTimeout)
	defer cancel()
	dial := func(ctx context.Context, address string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", address)
	}
	return etcd.Certificates{Peer: etcd.ReadPeerCertificate(ctx, peerURLs, dial)}.Validities()
}
