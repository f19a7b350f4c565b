package diagnosis

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A probe is a client of etcd, and reports its own wrong settings in the same words as a member does. The fix for a member, such as new
// certificates, would not help. This file recognizes a probe that fails although etcd works.

// FailingProbe describes a probe that fails whether etcd serves or not.
type FailingProbe struct {
	// Kind is "readiness", "liveness" or "startup".
	Kind string
	// Cause is the name of the known cause in the probe's error. It is empty if there is none.
	Cause string
}

// BrokenProbePattern matches the output of a probe that fails whether etcd serves or not.
const BrokenProbePattern = `(?i)not found|no such file|permission denied|statuscode: 4\d\d|unknown (?:flag|command)`

// clientCauses are the causes that a client's own settings can explain. An expired certificate is not among them, because no setting
// of the client makes that certificate valid.
var clientCauses = []string{
	CertificateAuthority, CertificateNames, CertificateRefused, ClientWithoutCertificate, ProbeWithoutCertificate, TLSOnOneSide,
	CommandMissing, UnknownFlag, UnknownCommand, FileMissing, KeyUnreadable,
}

// IsRejectedClient reports whether the clue is about a TLS handshake that has failed at etcd's client port.
func (c Clue) IsRejectedClient() bool {
	return strings.Contains(c.Text, "rejected connection on client endpoint")
}

// nameProbe returns the kind of probe whose output the clue is. It returns an empty string for any other clue.
func (c Clue) nameProbe() string {
	found := phrase.Regexp(`(Readiness|Liveness|Startup) probe failed`).FindStringSubmatch(c.Text)
	if found == nil || c.From != fromEvent {
		return ""
	}
	return strings.ToLower(found[1])
}

// blameProbe changes the cause to ProbeFails if only a probe has an error, and that error is about the probe's own settings.
func (dg *Diagnoser) blameProbe(d Diagnosis) Diagnosis {
	m, etcd := d.Member, d.Member.PodState.Value.Etcd
	failsProbe := d.KilledBy != "" || (etcd.State == "Running" && !etcd.Ready)
	if d.Container.Name != etcd.Name || !failsProbe || d.Has(InObjects) || !dg.seemsToWork(m) {
		return d
	}
	var ofProbe, rejected, ofEtcd []Clue
	for _, c := range dg.CollectClues(&Diagnosis{Member: m, Container: etcd}) {
		switch {
		case c.nameProbe() != "":
			ofProbe = append(ofProbe, c)
		case !c.IsRejectedClient():
			ofEtcd = append(ofEtcd, c)
		case c.Repeats+1 >= OftenLogged && !facts.HasServedSinceStart(m.PodState.Value):
			// A probe that times out prints no reason. A probe with wrong TLS settings never passes, and etcd logs each attempt.
			rejected = append(rejected, c)
		}
	}
	isFatal := func(c Clue) bool { return c.Level == model.LogFatal }
	isRoot := func(c Cause) bool { return c.Traits&Symptom == 0 }
	isOfClient := func(c Cause) bool { return slices.Contains(clientCauses, c.Name) }
	hasOtherCause := new(d).Match(ofProbe, func(c Cause) bool { return isRoot(c) && !isOfClient(c) })
	if hasOtherCause || slices.ContainsFunc(ofEtcd, isFatal) || new(d).Match(ofEtcd, isRoot) {
		return d
	}
	broken := slices.IndexFunc(ofProbe, func(c Clue) bool { return phrase.Regexp(BrokenProbePattern).MatchString(c.Text) })
	found := d
	switch {
	case found.Match(ofProbe, isOfClient):
	case broken >= 0:
		found.Cause, found.Quote = Cause{}, ofProbe[broken]
	case d.KilledBy == "" && facts.HasLoggedQuorum(m) && found.Match(rejected, isOfClient):
	default:
		return d
	}
	found.Probe = FailingProbe{Kind: found.Quote.nameProbe(), Cause: found.Name}
	meaning := "the " + found.Probe.Kind + " probe fails, and not etcd"
	if found.Probe.Kind == "" {
		found.Probe.Kind, meaning = "readiness", "the readiness probe probably fails, and not etcd"
	}
	found.Cause = Cause{Name: ProbeFails, Meaning: meaning}
	return found
}

// seemsToWork reports whether a member serves, or has a log that shows no search for a leader. A response counts for more than a log.
func (dg *Diagnoser) seemsToWork(m model.Member) bool {
	if m.Live.Known() && !m.Live.Value.NotAsked {
		return m.Live.Value.Serves
	}
	_, isCurrent := dg.readLogEnd(m)
	return !facts.IsSeekingLeader(m) && (isCurrent || facts.HasLoggedQuorum(m))
}

// readLogEnd returns the state at the end of etcd's current log, and reports whether etcd has just written to that log.
func (dg *Diagnoser) readLogEnd(m model.Member) (end logs.State, isCurrent bool) {
	for _, l := range m.Logs {
		if !l.Previous && l.Container == m.PodState.Value.Etcd.Name {
			end, _ = logs.End(l.Entries)
			isCurrent = slices.ContainsFunc(l.Entries, func(e model.LogEntry) bool { return dg.Now.Sub(e.Time) <= StillLoggedWithin })
		}
	}
	return end, isCurrent
}

// ServesDespiteProbe reports whether the log shows that an unready member serves. A member that hangs logs nothing, and a member that
// loses its leader logs that. The log must therefore be current, and must end with a leader. A member on a replaced PVC may have
// started a cluster of its own, so its log proves nothing.
func (dg *Diagnoser) ServesDespiteProbe(m model.Member) bool {
	end, isCurrent := dg.readLogEnd(m)
	d := dg.Diagnose(m)
	hasLeader := isCurrent && end == logs.Working
	return d.Name == ProbeFails && d.KilledBy == "" && hasLeader && !dg.HasNewClaim(m)
}
