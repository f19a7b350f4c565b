package diagnosis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A failing member logs many errors, most of which are consequences. This file chooses the one cause that explains the most, because the
// cause selects the advice.

// Diagnoser diagnoses the members of one cluster.
type Diagnoser struct {
	*facts.Facts
	// diagnoses caches the first diagnosis of each member by the member's name.
	diagnoses map[string]Diagnosis
}

// New returns a Diagnoser for the facts.
func New(fs *facts.Facts) *Diagnoser { return &Diagnoser{Facts: fs} }

// Weight says how much a diagnosis explains.
type Weight int

// The weights are in ascending order.
const (
	WeightNone      Weight = iota // There is no clue.
	WeightInfo                    // There is an informational message of unknown meaning.
	WeightWarning                 // There is a warning of unknown meaning.
	WeightError                   // There is an error of unknown meaning.
	WeightSymptom                 // There is a known symptom.
	WeightFatal                   // There is a fatal error that shows no root cause.
	WeightRootCause               // There is a known cause that is not a symptom.
)

// Diagnosis says why a container fails. Cause is zero if no known cause matches.
type Diagnosis struct {
	Cause
	Member    model.Member
	Container model.Container
	// Quote is the clue that shows the failure, and Detail is the part that the pattern has captured. Both can be empty.
	Quote  Clue
	Detail string
	// KilledBy is "liveness" or "startup" if the kubelet is known to kill the container because of that probe.
	KilledBy string
	// Probe says which probe fails, and why. It is set only for the cause ProbeFails.
	Probe FailingProbe
	// errors are all errors of the incident. Those that the cause does not explain are quoted too.
	errors []Clue
	// unread says why the container's log could not be read.
	unread string
}

// Has reports whether the cause has any of the traits.
func (d Diagnosis) Has(t Traits) bool { return d.Traits&t != 0 }

// Diagnose finds out why a member does not serve, or what troubles a member that serves. It examines the container that blocks the pod.
func (dg *Diagnoser) Diagnose(m model.Member) Diagnosis {
	if d, ok := dg.diagnoses[m.Name]; ok {
		return d
	}
	p := m.PodState.Value
	var d Diagnosis
	switch {
	case p.Init.Name != "" && p.Etcd.State != "Running" && p.Init.Reason != "PodInitializing":
		// etcd cannot start before the init container has finished. PodInitializing means that the init container has not started either.
		d = dg.DiagnoseContainer(m, p.Init)
	case dg.Cluster.Key.Kind == model.KindEtcd:
		// etcd-druid's sidecar prepares etcd's start, and etcd's own log only says that etcd is waiting.
		sidecar := p.Other
		// The sidecar usually keeps running while it logs an error, so its log is examined even if the pod shows no failing container.
		if sidecar.Name == "" {
			sidecar = model.Container{Name: "backup-restore", State: "Running", Ready: p.Etcd.Ready}
		}
		d = dg.DiagnoseContainer(m, p.Etcd)
		other := dg.DiagnoseContainer(m, sidecar)
		// If both containers are down, the sidecar is blamed only for a known cause or a weightier clue.
		sidecarFails := sidecar.State != "Running" && (p.Etcd.State == "Running" || other.Name != "")
		if sidecarFails || other.Weight() > d.Weight() {
			d, other = other, d
		}
		// Each container logs errors while the other is down, so only a crash is worth a quotation.
		if other.Quote.Level == model.LogFatal && other.Quote.From == FromLog {
			other.Quote.From = "the log of container " + other.Container.Name
			d.errors = append(d.errors, other.Quote)
		}
	default:
		d = dg.DiagnoseContainer(m, p.Etcd)
	}
	// A member that was removed and added again has a new ID. Its old data still has the removed ID, but the member counts for the quorum.
	const hasOldID = "etcd starts with an old member ID, which differs from the ID in the member list"
	switch {
	case d.Name == MemberRemoved && dg.isStillListed(m):
		d.Name, d.Meaning = DataLost, hasOldID
	case d.Name == MemberRemoved && strings.Contains(d.Quote.Text, "ID mismatch"):
		d.Meaning = hasOldID // Unless a quorum serves, the files must still be kept.
	case d.Name == PeersUnreachable && dg.missesOnlyUnlistedPeers(m):
		d.Cause = Cause{Name: UnlistedPeers, Meaning: "etcd dials peers that are not in the member list", Traits: Symptom}
	}
	d = dg.blameScript(dg.blameProbe(dg.correctByObjects(d)))
	if dg.diagnoses == nil {
		dg.diagnoses = map[string]Diagnosis{}
	}
	dg.diagnoses[m.Name] = d
	return d
}

// Weight returns how much the diagnosis explains.
func (d Diagnosis) Weight() Weight {
	switch {
	case d.Name != "" && !d.Has(Symptom):
		return WeightRootCause
	case d.Quote.Level == model.LogFatal:
		return WeightFatal
	case d.Name != "":
		return WeightSymptom
	case d.Quote.Text != "":
		return WeightInfo + Weight(d.Quote.Level-model.LogInfo)
	default:
		return WeightNone
	}
}

// DiagnoseContainer weighs the clues of one container. A fatal message with a known cause or symptom decides, but other clues can explain
// NothingToJoin or an unknown fatal message. Without a fatal message, a known cause wins over an unknown error, and an unknown error that
// ends the container wins over a symptom.
func (dg *Diagnoser) DiagnoseContainer(m model.Member, c model.Container) Diagnosis {
	d := Diagnosis{Member: m, Container: c}
	clues := dg.CollectClues(&d)
	if len(clues) == 0 {
		return d
	}
	at := func(level model.LogLevel) []Clue {
		return slices.DeleteFunc(slices.Clone(clues), func(c Clue) bool { return c.Level != level || c.From == fromEvent })
	}
	fatal, errs := at(model.LogFatal), at(model.LogError)
	d.errors = slices.Concat(fatal, errs)
	if len(fatal) > 0 {
		return d.explainCrash(fatal, clues)
	}
	if cause, found := d.explainedBy(clues, isRootCause); found {
		return cause
	}
	if len(errs) > 0 && d.hasExitedWithError() {
		return d.explainedByOrQuoting(errs[len(errs)-1], errs[len(errs)-1:], func(Cause) bool { return true })
	}
	var last Clue
	if all := slices.Concat(at(model.LogInfo), at(model.LogWarning), errs); len(all) > 0 {
		last = all[len(all)-1]
	}
	return d.explainedByOrQuoting(last, clues, func(c Cause) bool { return dg.canExplain(d, c) })
}

// explainCrash returns the diagnosis of a container with fatal messages, which are among the clues.
func (d Diagnosis) explainCrash(fatal, clues []Clue) Diagnosis {
	if cause, found := d.explainedBy(fatal, isRootCause); found {
		if cause.Name == NothingToJoin { // The earlier warnings can say why.
			cause, _ = cause.explainedBy(clues, isRootCause)
		}
		return cause
	}
	// A fatal symptom says why the run ended, so causes in less severe messages are ignored.
	if symptom, found := d.explainedBy(fatal, func(c Cause) bool { return !isRootCause(c) }); found {
		return symptom
	}
	// An earlier warning can explain a crash, unless members survive that cause.
	return d.explainedByOrQuoting(fatal[0], clues, func(c Cause) bool { return c.Traits&(Symptom|Survivable|LoggedAsInfo) == 0 })
}

func isRootCause(c Cause) bool { return c.Traits&Symptom == 0 }

// explainedBy returns a copy of d with the result of Match.
func (d Diagnosis) explainedBy(clues []Clue, allowed func(Cause) bool) (_ Diagnosis, found bool) {
	found = d.Match(clues, allowed)
	return d, found
}

// explainedByOrQuoting is explainedBy, but quotes a clue if no cause matches.
func (d Diagnosis) explainedByOrQuoting(quote Clue, clues []Clue, allowed func(Cause) bool) Diagnosis {
	if !d.Match(clues, allowed) {
		d.Quote = quote
	}
	return d
}

// hasExitedWithError reports whether the container has given up, and was not killed.
func (d Diagnosis) hasExitedWithError() bool {
	return d.KilledBy == "" && !d.Container.Last.Time.IsZero() && d.Container.Last.ExitCode != 0 && d.Container.Last.ExitCode < 128
}

// canExplain reports whether a symptom can be the reason for the container's current state.
func (dg *Diagnoser) canExplain(d Diagnosis, c Cause) bool {
	isReady := d.Container.Ready && !facts.IsReadyWithoutLeader(d.Member)
	switch c.Name {
	case StoppedFromOutside:
		// One stop is an ordinary restart, so only repeated stops count. Signal 9 (SIGKILL) is not a clean shutdown.
		cutShort := dg.IsFromEtcdFiles() && facts.HasLogged(d.Member, func(e model.LogEntry) bool { return e.ShortRuns > 0 })
		return cutShort || (d.Container.Restarts > 1 && d.Container.Last.ExitCode%128 != 9)
	case ClientWithoutCertificate:
		// A rejected client does not keep the member from serving.
		return false
	case NoQuorum, RemovedMembersReturn:
		// A ready member has found a leader since it logged the message.
		return !isReady
	case PeersUnreachable, NamesUnresolved: // Every member logs these about a peer that is down.
		// If a probe kills this member while a quorum serves and another peer is down, the messages may be about that peer only.
		return !isReady && (d.KilledBy == "" || !dg.CanServeWithout(d.Member) || !dg.IsAnyOtherDown(d.Member))
	default:
		return true
	}
}

// Match sets d to the first allowed cause that any clue matches, and reports whether there is one. It quotes the most severe matching clue.
// Of equally severe clues, it quotes the first for unusable data, and otherwise the last.
// Later errors about unusable data can be consequences of the first error.
func (d *Diagnosis) Match(clues []Clue, allowed func(Cause) bool) bool {
	if len(clues) == 0 {
		return false
	}
	for _, c := range KnownCauses() {
		if !allowed(c) {
			continue
		}
		var best *Clue
		for k, clue := range clues {
			if (clue.isFromKubelet && c.Traits&ByKubelet == 0) || (clue.isAboutDNS && c.Name == CertificateNames) {
				continue
			}
			mayBeError := clue.Level > model.LogInfo || (clue.isFinal && d.hasExitedWithError()) || c.Traits&LoggedAsInfo != 0
			outranks := best == nil || clue.Level > best.Level || (clue.Level == best.Level && c.Traits&Unusable == 0)
			if mayBeError && outranks && phrase.Regexp(c.pattern).MatchString(clue.Text) {
				best = &clues[k]
			}
		}
		if best != nil {
			d.Cause, d.Quote, d.Detail = c, *best, cmp.Or(phrase.Regexp(c.pattern).FindStringSubmatch(best.Text)[1:]...)
			return true
		}
	}
	return false
}

// IsAboutPeers reports whether the member's only problem is that it cannot reach the other members.
func (d Diagnosis) IsAboutPeers() bool {
	return d.Name == PeersUnreachable || d.Name == NamesUnresolved || d.Name == NoQuorum
}
