package lifecycle

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestPeerCertificateIsReadRarely(t *testing.T) {
	start := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		lifetime  time.Duration
		isRenewed bool
		want      int
	}{
		"a year":                            {365 * 24 * time.Hour, false, 3},
		"the server certificate is renewed": {365 * 24 * time.Hour, true, 4},
		"an unreachable port":               {0, false, 3},
		"25 hours":                          {25 * time.Hour, false, 6},
		"ten minutes":                       {10 * time.Minute, false, 180},
	} {
		var peer PeerCertificate
		reads := 0
		for passed := time.Duration(0); passed < 3*time.Hour; passed += 15 * time.Second {
			server := model.Certificate{Use: model.ServerCertificate, NotAfter: start}
			if c.isRenewed && passed > 10*time.Minute {
				server.NotAfter = start.AddDate(1, 0, 0)
			}
			peer.Refresh(start.Add(passed), []model.Certificate{server}, func() []model.Certificate {
				if reads++; c.lifetime == 0 {
					return nil
				}
				return []model.Certificate{{Use: model.PeerCertificate, NotBefore: start, NotAfter: start.Add(c.lifetime)}}
			})
		}
		if reads != c.want {
			t.Errorf("%s: got %d reads in three hours, want %d", name, reads, c.want)
		}
	}
}

func TestRenewalIsPublishedAtOnce(t *testing.T) {
	status := func(year int) *v1alpha1.EtcdMemberStatus {
		end := time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)
		return &v1alpha1.EtcdMemberStatus{Certificates: Certificates([]model.Certificate{{Use: model.CACertificate, NotAfter: end}}, nil)}
	}
	if same, renewed := ChangedField(status(2027), status(2027)), ChangedField(status(2028), status(2027)); same != "" || renewed != "certificates" {
		t.Errorf("the changed field is %q for the same dates, and %q for other dates", same, renewed)
	}
}
