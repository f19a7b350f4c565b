package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// until makes a certificate that ends after some time, and began a year ago.
func until(use model.CertificateUse, left time.Duration) model.Certificate {
	return model.Certificate{Use: use, NotBefore: now.Add(-365 * 24 * time.Hour), NotAfter: now.Add(left)}
}

// lives makes a peer certificate for some time, of which a part is left.
func lives(life, left time.Duration) model.Certificate {
	return model.Certificate{Use: model.PeerCertificate, NotBefore: now.Add(left - life), NotAfter: now.Add(left)}
}

func certified(certs ...model.Certificate) func(*model.Live) {
	return func(l *model.Live) { l.Certificates = certs }
}

// findingsOf are a cluster's findings of one code, as 'SEVERITY subject: message | advice'.
func findingsOf(c model.Cluster, code finding.Code) string {
	var found []string
	for _, f := range Judge(c, Options{Now: now}).Findings {
		if f.Code == code {
			found = append(found, string(f.Severity)+" "+f.Subject+": "+f.Message+" | "+f.Advice)
		}
	}
	return strings.Join(found, "\n")
}

func TestCertificates(t *testing.T) {
	const day = 24 * time.Hour
	young := until(model.ServerCertificate, 90*day)
	young.NotBefore = now.Add(time.Hour)
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    []string
	}{
		"none is seen":                 {cluster: asked(3)},
		"more than 30 days":            {cluster: asked(3, live(1, certified(until(model.ServerCertificate, 30*day+1))))},
		"30 days":                      {asked(3, live(1, certified(until(model.ServerCertificate, 30*day)))), []string{"Warning etcd-main-1: the server certificate expires in 30d | renew the certificate. etcd reads the new files without a restart"}},
		"more than 7 days":             {asked(3, live(1, certified(until(model.PeerCertificate, 7*day+1)))), []string{"Warning etcd-main-1: the peer certificate expires in 8d"}},
		"7 days":                       {asked(3, live(1, certified(until(model.PeerCertificate, 7*day)))), []string{"Critical etcd-main-1: the peer certificate expires in 7d"}},
		"hours":                        {asked(3, live(1, certified(until(model.PeerCertificate, 5*time.Hour)))), []string{"Critical etcd-main-1: the peer certificate expires in 5h"}},
		"expired":                      {asked(3, live(1, certified(until(model.ServerCertificate, -3*day)))), []string{"Critical etcd-main-1: the server certificate expired 3d ago"}},
		"not valid yet":                {asked(3, live(1, certified(young))), []string{"Critical etcd-main-1: the server certificate is not valid before " + young.NotBefore.UTC().Format(time.RFC3339)}},
		"two of one member":            {asked(3, live(1, certified(until(model.ServerCertificate, 20*day), until(model.PeerCertificate, day)))), []string{"Critical etcd-main-1: the peer certificate expires in 24h, the server certificate expires in 20d |"}},
		"ours, by a Secret":            {asked(3, live(0, certified(until(model.ClientCertificate, 9*day))), live(1, certified(until(model.ClientCertificate, 9*day))), func(c *model.Cluster) { c.Access.ClientSecret = "client" }), []string{"Warning : your client certificate expires in 9d | renew the certificate in Secret client, or pass another one with --cert and --key"}},
		"ours, and the CA":             {asked(3, live(0, certified(until(model.ClientCertificate, -day), until(model.CACertificate, 20*day)))), []string{"Critical : your client certificate expired 24h ago | renew the certificate, or pass", "Warning : the CA of the server certificates expires in 20d"}},
		"of a day, fresh":              {cluster: asked(3, live(1, certified(lives(day, 8*time.Hour))))},
		"of a day, not renewed":        {asked(3, live(1, certified(lives(day, 7*time.Hour)))), []string{"Warning etcd-main-1: the peer certificate expires in 7h"}},
		"of a day, at its end":         {asked(3, live(1, certified(lives(day, 2*time.Hour)))), []string{"Critical etcd-main-1: the peer certificate expires in 2h"}},
		"of 90 days, as it is renewed": {cluster: asked(3, live(1, certified(lives(90*day, 30*day))))},
		"of 90 days, not renewed":      {asked(3, live(1, certified(lives(90*day, 26*day)))), []string{"Warning etcd-main-1: the peer certificate expires in 26d"}},
		"several members, the first to expire first": {asked(3, live(0, certified(until(model.ServerCertificate, 20*day))), live(2, certified(until(model.PeerCertificate, 10*day), until(model.ServerCertificate, 15*day)))), []string{
			"Warning etcd-main-2: the peer certificate expires in 10d, the server certificate expires in 15d", "Warning etcd-main-0: the server certificate expires in 20d",
		}},
		"on kubeadm's nodes": {asked(1, live(0, certified(until(model.ServerCertificate, 9*day))), func(c *model.Cluster) { c.Unmanaged = model.ByEndpoints }), []string{"Warning etcd-main-0: the server certificate expires in 9d | renew the certificate. etcd reads the new files without a restart. With kubeadm, run 'kubeadm certs renew all' on the member's node"}},
	} {
		got := strings.Split(findingsOf(tc.cluster, finding.CertificateExpires), "\n")
		if len(tc.want) == 0 {
			tc.want = []string{""}
		}
		if len(got) != len(tc.want) {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
			continue
		}
		for i := range got {
			if !strings.HasPrefix(got[i], tc.want[i]) || tc.want[i] == "" && got[i] != "" {
				t.Errorf("%s: %q, want %q", name, got[i], tc.want[i])
			}
		}
	}
}

// TestExpiredClient: a rejected client is told to renew its certificate, and not that it lacks a role.
func TestExpiredClient(t *testing.T) {
	for _, left := range []time.Duration{-time.Hour, time.Hour} {
		c := asked(1, live(0, func(l *model.Live) {
			*l = model.Live{Reached: true, Refused: true, Err: "rejected", Certificates: []model.Certificate{until(model.ClientCertificate, left)}}
		}))
		if got := findingsOf(c, finding.MemberNotAsked); strings.Contains(got, "| renew your client certificate") != (left < 0) {
			t.Errorf("%s left: %s", left, got)
		}
	}
}

func TestSlowWrites(t *testing.T) {
	took := func(fsync, commit time.Duration, n int64) model.Cluster {
		return asked(3, live(2, func(l *model.Live) {
			l.Fsync, l.Commit = model.Latency{P99: fsync, Count: n}, model.Latency{P99: commit, Count: n}
		}))
	}
	const ms = time.Millisecond
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    string
	}{
		"unknown":       {asked(3), ""},
		"fast":          {took(10*ms, 25*ms, 1000), ""},
		"slow fsync":    {took(35*ms, 25*ms, 1000), "Notice etcd-main-2: writes are slow. The 99th percentiles since etcd started are: WAL fsync 35ms (limit 10ms) |"},
		"both are slow": {took(11*ms, 26*ms, 100), "Notice etcd-main-2: writes are slow. The 99th percentiles since etcd started are: WAL fsync 11ms (limit 10ms), database commit 26ms (limit 25ms) |"},
		"too few":       {took(time.Second, time.Second, 99), ""},
	} {
		if got := findingsOf(tc.cluster, finding.WritesSlow); !strings.HasPrefix(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

func TestAlarmProbes(t *testing.T) {
	probes := func(liveness, startup model.AlarmProbe) func(*model.Cluster) {
		return at(1, func(m *model.Member) {
			m.PodState.Value.Etcd.Liveness, m.PodState.Value.Etcd.Startup = liveness, startup
		})
	}
	full := at(2, func(m *model.Member) { m.Alarms = by(model.SourceLive, []string{"NOSPACE"}) })
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    string
	}{
		"none":                         {asked(3, full), ""},
		"/health":                      {asked(3, probes(model.FailsOnAlarm, "")), "Notice : the liveness probe requests /health, which fails on every member while an alarm is raised. One full database would put all members in a restart loop | let the probe request /livez"},
		"/health, and nearly full":     {asked(3, probes(model.FailsOnAlarm, ""), filled(1900), at(1, func(m *model.Member) { m.DBSizeQuota = known(int64(2 << 30)) })), "Warning : "},
		"/health, and full":            {asked(3, probes(model.FailsOnAlarm, model.FailsOnAlarm), full), "Critical : alarm NOSPACE is raised, and makes the liveness probe fail: the kubelet restarts members again and again | first clear the alarm: kubectl etcdmember defrag etcd/etcd-main --compact --disarm -n shoot; after that, let the probe request /livez"},
		"etcdctl":                      {asked(3, probes(model.MayFailOnAlarm, "")), "Notice : the liveness probe runs 'etcdctl endpoint health', which fails on every member while an alarm is raised or quorum is lost. All members would then be in a restart loop"},
		"etcdctl, and full":            {asked(3, probes(model.MayFailOnAlarm, ""), full), "Critical : "},
		"at the start alone":           {asked(3, probes("", model.FailsOnAlarm)), ""},
		"at the start alone, and full": {asked(3, probes("", model.FailsOnAlarm), full), "Warning : alarm NOSPACE is raised, and makes the startup probe fail: a member that restarts now stays in a restart loop"},
		"another member says it":       {asked(3, probes(model.FailsOnAlarm, ""), live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "a2", Type: "NOSPACE"}} })), "Critical : "},
		"of the template, by its event": {druid(3, func(c *model.Cluster) { c.Set.Value.Template.Liveness = model.MayFailOnAlarm }, at(0, func(m *model.Member) {
			m.PodState.Value.Trouble.Message = "Readiness probe failed: Active Alarm(s): NOSPACE"
		})), "Critical : "},
	} {
		if got := findingsOf(tc.cluster, finding.ProbeFailsOnAlarm); !strings.HasPrefix(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}
