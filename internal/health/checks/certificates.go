package checks

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// An expired certificate cuts a member off from its peers and clients. These checks warn while there is still time to renew the
// certificate.

// A certificate is reported only if both the remaining time and the remaining fraction of the lifetime are below their limits. The fraction
// spares short-lived certificates, which programs renew: cert-manager when a third is left, and SPIRE when half is left.
const (
	certificateWarning  = 30 * 24 * time.Hour
	certificateCritical = 7 * 24 * time.Hour
	// notRenewed and hardlyLeft are the fractions for a warning and for a critical finding.
	notRenewed = 0.3
	hardlyLeft = 0.1
)

// expiry is a finding about certificates, with the time at which the first certificate expires.
type expiry struct {
	finding.Finding
	first time.Time
}

// checkCertificates reports certificates that expire soon or are not valid, in the order of their expiry.
func (ck *Checker) checkCertificates() {
	var found []expiry
	for _, m := range ck.State.Members() {
		// A member that etcd-druid is removing needs no renewal.
		if !ck.IsLeaving(*m.Member) {
			found = append(found, ck.findOwnExpiring(m)...)
		}
	}
	found = append(found, ck.findSharedExpiring()...)
	slices.SortStableFunc(found, func(a, b expiry) int { return a.first.Compare(b.first) })
	for _, f := range found {
		ck.found.Add(finding.CertificateExpires, f.Severity, f.Subject, f.Message, f.Steps)
		ck.found.SetBrief(f.Finding.Brief)
		// An expired certificate can be the cause of the members' failures, so it is listed before those failures.
		if ck.Now.After(f.first) {
			ck.found.Last().Rank = finding.RankObserved
		}
	}
}

// findOwnExpiring returns at most one finding for a member's server and peer certificates, because these are usually issued together.
func (ck *Checker) findOwnExpiring(m tally.Member) []expiry {
	var due []model.Certificate
	worst := finding.Notice
	for _, c := range m.Certificates() {
		severity := ck.rateExpiry(c)
		own := c.Use == model.ServerCertificate || c.Use == model.PeerCertificate
		if severity == finding.Notice || !own {
			continue
		}
		due = append(due, c)
		if finding.CompareSeverity(severity, worst) < 0 {
			worst = severity
		}
	}
	if len(due) == 0 {
		return nil
	}
	slices.SortStableFunc(due, func(a, b model.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
	var parts []string
	for _, c := range due {
		parts = append(parts, fmt.Sprintf("the %s certificate %s", c.Use, ck.describeValidity(c)))
	}
	next := "renew the certificate. etcd reads the new files without a restart"
	if how := ck.advisor.Hosts.DescribeHostRenewal(); how != "" {
		next = "renew the certificate: " + how
	} else if ck.Cluster.Unmanaged == model.StaticPods || ck.Cluster.Unmanaged == model.ByEndpoints {
		next += ". With kubeadm, run 'kubeadm certs renew all' on the member's node"
	}
	return []expiry{{finding.Finding{Severity: worst, Subject: m.Name, Message: strings.Join(parts, ", "), Steps: advice.Do(next), Brief: parts[0]}, due[0].NotAfter}}
}

// findSharedExpiring returns the findings for the user's client certificate and for the CA. If there are several of a kind, the first to
// expire counts.
func (ck *Checker) findSharedExpiring() []expiry {
	first := map[model.CertificateUse]model.Certificate{}
	for _, m := range ck.State.Members() {
		for _, c := range m.Certificates() {
			if seen, ok := first[c.Use]; !ok || c.NotAfter.Before(seen.NotAfter) {
				first[c.Use] = c
			}
		}
	}
	var found []expiry
	if c, ok := first[model.ClientCertificate]; ok && ck.rateExpiry(c) != finding.Notice {
		next := "renew the certificate, or pass another one with --cert and --key"
		if secret := ck.Cluster.Access.ClientSecret; secret != "" {
			next = "renew the certificate in Secret " + secret + ", or pass another one with --cert and --key"
		}
		found = append(found, expiry{finding.Finding{Severity: ck.rateExpiry(c), Message: "your client certificate " + ck.describeValidity(c), Steps: advice.Do(next)}, c.NotAfter})
	}
	if c, ok := first[model.CACertificate]; ok && ck.rateExpiry(c) != finding.Notice {
		found = append(found, expiry{finding.Finding{Severity: ck.rateExpiry(c), Message: "the CA of the server certificates " + ck.describeValidity(c), Steps: advice.Do("add a new CA to the trusted ones everywhere, then renew the certificates")}, c.NotAfter})
	}
	return found
}

// rateExpiry returns the severity of a certificate's dates. Notice means that there is nothing to report.
func (ck *Checker) rateExpiry(c model.Certificate) finding.Severity {
	left, life := c.NotAfter.Sub(ck.Now), c.NotAfter.Sub(c.NotBefore)
	part := func(of float64) time.Duration { return time.Duration(of * float64(life)) }
	switch {
	case left <= min(certificateCritical, part(hardlyLeft)) || ck.Now.Before(c.NotBefore):
		return finding.Critical
	case left <= min(certificateWarning, part(notRenewed)):
		return finding.Warning
	default:
		return finding.Notice
	}
}

// describeValidity says when a certificate expires, or why it is not valid.
func (ck *Checker) describeValidity(c model.Certificate) string {
	switch left := c.NotAfter.Sub(ck.Now); {
	case ck.Now.Before(c.NotBefore):
		return "is not valid before " + c.NotBefore.UTC().Format(time.RFC3339)
	case left <= 0:
		return "expired" + ck.DescribeAgo(c.NotAfter)
	case left < 48*time.Hour:
		return "expires in " + phrase.Duration(left)
	default:
		return fmt.Sprintf("expires in %dd", c.DaysLeft(ck.Now))
	}
}
