package printer

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Certificate is a certificate that a query has seen, or that the member has published.
type Certificate struct {
	Use       string     `json:"use"`
	NotBefore *time.Time `json:"notBefore,omitempty"`
	NotAfter  *time.Time `json:"notAfter,omitempty"`
	DaysLeft  int        `json:"daysLeft"`
}

// addCertificatesAndLatencies adds the member's certificates and write latencies.
func (s *MemberStatus) addCertificatesAndLatencies(m *model.Member, at time.Time) {
	l := m.Live.Value
	for _, c := range m.Certificates() {
		s.Certificates = append(s.Certificates, Certificate{
			Use: string(c.Use), NotBefore: document.Timestamp(c.NotBefore), NotAfter: document.Timestamp(c.NotAfter), DaysLeft: c.DaysLeft(at),
		})
	}
	seconds := func(w model.Latency) *float64 {
		if w.Count == 0 {
			return nil
		}
		return new(w.P99.Seconds())
	}
	s.FsyncP99Seconds, s.CommitP99Seconds = seconds(l.Fsync), seconds(l.Commit)
}

// firstToExpire returns the remaining validity and the purpose of the certificate that expires first, for example "12d peer".
func firstToExpire(m health.MemberReport, at time.Time) string {
	c, ok := m.FirstToExpire()
	switch {
	case !ok && strings.HasPrefix(m.Live.Value.Endpoint, "http://"):
		return "" // printed as <none>
	case !ok:
		return unknown
	default:
		return validity(c, at) + " " + string(c.Use)
	}
}

func validity(c model.Certificate, at time.Time) string {
	switch left := c.NotAfter.Sub(at); {
	case left <= 0:
		return "expired"
	case left < 48*time.Hour:
		return duration.HumanDuration(left)
	default:
		return fmt.Sprintf("%dd", c.DaysLeft(at))
	}
}

func latency(w model.Latency) string {
	if w.Count == 0 {
		return unknown
	}
	return w.P99.Round(time.Millisecond / 10).String()
}
