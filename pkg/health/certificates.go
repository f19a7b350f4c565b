package health

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// certificateJudge checks when certificates expire.
type certificateJudge struct {
	*recorder
}

// A certificate is reported when so much time or less is left, and when so little of its lifetime is left. Those that live for weeks or hours are renewed by
// programs: cert-manager does that when a third is left, and SPIRE at half.
const (
	certificateWarning  = 30 * 24 * time.Hour
	certificateCritical = 7 * 24 * time.Hour
	// notRenewed and hardlyLeft are parts of the lifetime.
	notRenewed = 0.3
	hardlyLeft = 0.1
)

// expiry is a finding about certificates, and when the first of them expires.
type expiry struct {
	Finding
	first time.Time
}

// expiring reports certificates, the first to expire first: those of each member, and those that the members have in common.
func (j *certificateJudge) expiring() {
	var found []expiry
	for i := range j.report.Members {
		if m := &j.report.Members[i]; !j.leaving(m.Member) {
			found = append(found, j.ownExpiring(m)...)
		}
	}
	found = append(found, j.sharedExpiring()...)
	slices.SortStableFunc(found, func(a, b expiry) int { return a.first.Compare(b.first) })
	for _, f := range found {
		j.find(CertificateExpires, f.Severity, f.Subject, f.Message, f.steps())
		j.brief(f.Finding.brief)
		if j.Now.After(f.first) {
			j.last().rank = isObserved
		}
	}
}

// ownExpiring reports a member's own certificates together: most are issued at the same time.
func (j *certificateJudge) ownExpiring(m *MemberReport) []expiry {
	var due []model.Certificate
	worst := Notice
	for _, c := range m.Live.Value.Certificates {
		severity := j.expires(c)
		own := c.Use == model.ServerCertificate || c.Use == model.PeerCertificate
		if severity == Notice || !own {
			continue
		}
		due = append(due, c)
		if severity.rank() < worst.rank() {
			worst = severity
		}
	}
	if len(due) == 0 {
		return nil
	}
	slices.SortStableFunc(due, func(a, b model.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
	var parts []string
	for _, c := range due {
		parts = append(parts, fmt.Sprintf("its %s certificate %s", c.Use, j.validity(c)))
	}
	next := "renew it; etcd reads the new files without a restart"
	if how := j.hostRenewal(); how != "" {
		next = "renew it: " + how
	} else if j.report.Unmanaged == model.StaticPods || j.report.Unmanaged == model.ByEndpoints {
		next += "; kubeadm renews with 'kubeadm certs renew all' on the member's node"
	}
	return []expiry{{Finding{Severity: worst, Subject: m.Name, Message: strings.Join(parts, ", "), Steps: new(advice.Do(next)), brief: parts[0]}, due[0].NotAfter}}
}

// sharedExpiring reports the certificates that the members have in common: ours, and the CA. Of several the first to expire counts.
func (j *certificateJudge) sharedExpiring() []expiry {
	first := map[model.CertificateUse]model.Certificate{}
	for _, m := range j.report.Members {
		for _, c := range m.Live.Value.Certificates {
			if seen, ok := first[c.Use]; !ok || c.NotAfter.Before(seen.NotAfter) {
				first[c.Use] = c
			}
		}
	}
	var found []expiry
	if c, ok := first[model.ClientCertificate]; ok && j.expires(c) != Notice {
		next := "renew it, or give another one by --cert and --key"
		if secret := j.report.Access.ClientSecret; secret != "" {
			next = "renew it in Secret " + secret + ", or give another one by --cert and --key"
		}
		found = append(found, expiry{Finding{Severity: j.expires(c), Message: "your client certificate " + j.validity(c), Steps: new(advice.Do(next))}, c.NotAfter})
	}
	if c, ok := first[model.CACertificate]; ok && j.expires(c) != Notice {
		found = append(found, expiry{Finding{Severity: j.expires(c), Message: "the CA of the server certificates " + j.validity(c), Steps: new(advice.Do("add a new CA to the trusted ones everywhere, then renew the certificates"))}, c.NotAfter})
	}
	return found
}

// invalidClient reports whether our client certificate is not valid now, so that members reject it.
func (j *memberJudge) invalidClient(l model.Live) bool {
	return slices.ContainsFunc(l.Certificates, func(c model.Certificate) bool {
		return c.Use == model.ClientCertificate && (j.Now.After(c.NotAfter) || j.Now.Before(c.NotBefore))
	})
}

// expires is the severity of a certificate's dates. Notice: they are fine.
func (j *certificateJudge) expires(c model.Certificate) Severity {
	left, life := c.NotAfter.Sub(j.Now), c.NotAfter.Sub(c.NotBefore)
	part := func(of float64) time.Duration { return time.Duration(of * float64(life)) }
	switch {
	case left <= min(certificateCritical, part(hardlyLeft)) || j.Now.Before(c.NotBefore):
		return Critical
	case left <= min(certificateWarning, part(notRenewed)):
		return Warning
	default:
		return Notice
	}
}

// validity says when a certificate expires, or why it is not valid.
func (j *certificateJudge) validity(c model.Certificate) string {
	switch left := c.NotAfter.Sub(j.Now); {
	case j.Now.Before(c.NotBefore):
		return "is not valid before " + c.NotBefore.UTC().Format(time.RFC3339)
	case left <= 0:
		return "expired" + j.ago(c.NotAfter)
	case left < 48*time.Hour:
		return "expires in " + duration(left)
	default:
		return fmt.Sprintf("expires in %dd", c.DaysLeft(j.Now))
	}
}

// hasInvalidCertificate reports whether a certificate that was seen on the way to a member, or on its machine, is not valid now.
func (fs *facts) hasInvalidCertificate(m model.Member) bool {
	return slices.ContainsFunc(m.Live.Value.Certificates, func(c model.Certificate) bool { return fs.Now.After(c.NotAfter) || fs.Now.Before(c.NotBefore) })
}
