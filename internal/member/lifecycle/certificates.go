package lifecycle

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// publishedCertificates lists the certificates in status.certificates. The publisher's own client certificate does not describe the member.
var publishedCertificates = []struct {
	typ v1alpha1.CertificateType
	use model.CertificateUse
}{
	{v1alpha1.CertificateServer, model.ServerCertificate},
	{v1alpha1.CertificatePeer, model.PeerCertificate},
	{v1alpha1.CertificateCA, model.CACertificate},
}

// Certificates returns status.certificates. A certificate that was not seen is taken from earlier, which may be nil.
func Certificates(seen []model.Certificate, earlier []v1alpha1.MemberCertificate) (status []v1alpha1.MemberCertificate) {
	all := slices.Concat(seen, ReadCertificates(earlier))
	for _, kind := range publishedCertificates {
		i := slices.IndexFunc(all, func(c model.Certificate) bool { return c.Use == kind.use })
		if i < 0 {
			continue
		}
		c := v1alpha1.MemberCertificate{Type: kind.typ, NotAfter: metav1.NewTime(all[i].NotAfter)}
		if !all[i].NotBefore.IsZero() { // The zero time would be sent as null.
			c.NotBefore = new(metav1.NewTime(all[i].NotBefore))
		}
		status = append(status, c)
	}
	return status
}

// ReadCertificates is the reverse of Certificates. It omits an entry that has an unknown type or no expiry.
func ReadCertificates(status []v1alpha1.MemberCertificate) (all []model.Certificate) {
	for _, c := range status {
		for _, kind := range publishedCertificates {
			if kind.typ == c.Type && !c.NotAfter.IsZero() {
				all = append(all, model.Certificate{Use: kind.use, NotBefore: ptr.Deref(c.NotBefore, metav1.Time{}).Time, NotAfter: c.NotAfter.Time})
			}
		}
	}
	return all
}

// PeerCertificate remembers a member's peer certificate, because reading the certificate takes a further connection. The zero value has
// read nothing.
type PeerCertificate struct {
	// Seen is empty if the member has no such certificate, or if the last read has failed.
	Seen []model.Certificate
	// others lists the member's other certificates at the time of that read.
	others []model.Certificate
	at     time.Time
}

// Refresh calls read once an hour, and whenever the other certificates have changed, because certificates are usually renewed together.
// Programs renew a short-lived certificate shortly before reports would warn, so such a certificate is read more often.
func (p *PeerCertificate) Refresh(now time.Time, others []model.Certificate, read func() []model.Certificate) {
	const readsPerLifetime = 50
	interval := time.Hour
	for _, c := range p.Seen {
		interval = min(interval, max(c.NotAfter.Sub(c.NotBefore)/readsPerLifetime, time.Minute))
	}
	areSame := slices.EqualFunc(others, p.others, func(a, b model.Certificate) bool { return a.NotAfter.Equal(b.NotAfter) })
	if !areSame || now.Sub(p.at) >= interval {
		*p = PeerCertificate{Seen: read(), others: others, at: now}
	}
}
