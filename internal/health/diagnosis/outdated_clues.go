package diagnosis

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Logs keep errors that have ended or never mattered. This file drops such messages, so that they are not taken for the cause.

// isRefuted reports whether a better source contradicts a clue, or shows that the clue is harmless.
func (dg *Diagnoser) isRefuted(m model.Member, c Clue) bool {
	some := func(is func(model.Member) bool) bool { return len(dg.SelectOthers(m, is)) > 0 }
	switch alarm, _ := logs.Alarm(c.Text); {
	case alarm != "":
		// A member responds despite an alarm, so the alarm does not explain its silence. The members that respond report the alarm.
		return dg.isDisarmedSince(m, alarm, c) || dg.MayHang(m) || (alarm == "NOSPACE" && cannotRead(m))
	case dg.hasFallenSilentSince(m, c) && isRepeatedWhileTrue(c):
		// A member that still had the fault would have repeated the message.
		return true
	case dg.hasCertificateErrorEnded(c):
		return true
	case strings.Contains(c.Text, "rejected connection on client endpoint") && cannotRead(m):
		// The member has responded on that port. A client's certificate does not explain why the member has no leader.
		return true
	case strings.Contains(c.Text, "Peer URLs already exists") && dg.IsLearner(m):
		// The entry that exists is the member's own. etcd-druid's sidecar requests the entry again if etcd restarts before the promotion.
		return true
	case strings.Contains(c.Text, "rejected connection") && !strings.Contains(c.Text, "expired"):
		// The message is harmless if a serving member also logs it.
		return !m.PodState.Value.Etcd.Ready && some(func(o model.Member) bool {
			return dg.HasProvenQuorum(o) && facts.HasLogged(o, func(e model.LogEntry) bool { return e.Text == c.Text })
		})
	case dg.isAboutScaledAwayPod(c) && dg.Size() > 1:
		// The name of a pod that a scale-in has removed does not resolve, although DNS works.
		return true
	case strings.Contains(c.Text, "lookup ") && !c.Time.IsZero():
		// The name of a pod does not resolve before the pod runs, and DNS caches that failure.
		return some(func(o model.Member) bool {
			p := o.PodState.Value
			absent := o.NoPod || p.Phase == "Pending" || c.Time.Before(p.Created.Add(StillLoggedWithin))
			return absent && strings.Contains(c.Text, "lookup "+o.Pod+".")
		})
	case c.Level == model.LogError && !m.PodState.Value.Etcd.Ready:
		// An error of unknown meaning does not explain a failure if a member that serves logs the same error.
		return some(func(o model.Member) bool {
			return dg.HasProvenQuorum(o) && slices.ContainsFunc(o.Logs, func(l model.Log) bool {
				return !l.Previous && slices.ContainsFunc(l.Entries, func(e model.LogEntry) bool { return e.Text == c.Text })
			})
		}) && !hasKnownCause(c.Text)
	}
	return false
}

// isRepeatedWhileTrue reports whether etcd logs a message again and again while its cause lasts.
func isRepeatedWhileTrue(c Clue) bool {
	return isConnectionCertificateError(c.LogEntry) || matchesAnyCause(c.Text, PeersUnreachable, NamesUnresolved, NoQuorum, SlowDisk)
}

// isConnectionCertificateError reports whether a certificate has failed a connection in either direction. Connections are retried.
func isConnectionCertificateError(e model.LogEntry) bool {
	return e.Peer.ID+e.Rejected.From != "" && isAboutCertificate(e.Text)
}

// isSlownessOfEndedRun reports whether a clue only shows that a run was slow at some time before it ended. Slowness ends a
// container only through a probe, which fails within minutes.
func (d Diagnosis) isSlownessOfEndedRun(c Clue) bool {
	end := d.Container.Last.Time
	isOfEndedRun := d.Container.State != "Running" || (!c.Time.IsZero() && !c.Time.After(end))
	mayHaveFailedProbe := d.KilledBy != "" && (c.Time.IsZero() || end.Sub(c.Time) <= 2*StillLoggedWithin)
	return !end.IsZero() && isOfEndedRun && !mayHaveFailedProbe && matchesAnyCause(c.Text, SlowDisk)
}

// cannotRead reports whether a running member has failed a linearizable read. The alarm NOSPACE stops only writes.
func cannotRead(m model.Member) bool {
	if l := m.Live.Value; l.Reached {
		return l.ServeErr != "" && m.Alarms.Source == model.SourceLive
	}
	reasons := []string{v1alpha1.ReadyReasonNoLeader, v1alpha1.ReadyReasonReadFailed}
	return m.PodState.Value.Etcd.State == "Running" && m.Ready.Value.Status == "False" && slices.Contains(reasons, m.Ready.Value.Reason)
}

// isAboutScaledAwayPod reports whether a message is a failed lookup of a pod beyond the StatefulSet's replicas.
func (dg *Diagnoser) isAboutScaledAwayPod(c Clue) bool {
	_, name, isLookup := strings.Cut(c.Text, "lookup "+dg.Cluster.Key.Name+"-")
	ordinal, _, _ := strings.Cut(name, ".")
	n, err := strconv.Atoi(ordinal)
	wanted, isKnown := dg.Cluster.Wanted.Get()
	return isLookup && err == nil && isKnown && n >= dg.Cluster.FirstOrdinal+wanted
}

// hasCertificateErrorEnded reports whether all members are up, and a member no longer repeats an error about a certificate. Peers and
// clients connect again and again, so a certificate that is still wrong is still logged.
func (dg *Diagnoser) hasCertificateErrorEnded(c Clue) bool {
	isAboutConnection := c.Peer.ID+c.Rejected.From != "" && strings.Contains(c.Text, "certificate")
	hasCeased := !c.Time.IsZero() && dg.Now.Sub(c.Time) > StillLoggedWithin
	return isAboutConnection && hasCeased && !dg.Offline && !dg.IsAnyEtcdUnready()
}

// peerErrorsRepeatWithin is how soon a member that is still cut off logs that again. etcd reports an unreachable peer every five seconds.
const peerErrorsRepeatWithin = 20 * time.Second

// hasFallenSilentSince reports whether a running member does not respond while others do, and has stopped repeating a message of its
// current run. Such a member may hang, and its log then ends with whatever happened earlier.
func (dg *Diagnoser) hasFallenSilentSince(m model.Member, c Clue) bool {
	l, etcd := m.Live.Value, m.PodState.Value.Etcd
	isSilent := (l.Reached && l.Err != "" && !l.Serves) || dg.MayHang(m)
	hasCeased := etcd.State == "Running" && c.Time.After(etcd.Since) && dg.Now.Sub(c.Time) > peerErrorsRepeatWithin
	othersRespond := dg.IsAnyServing || dg.MayHang(m)
	return isSilent && hasCeased && othersRespond && !dg.Offline
}

// isDisarmedSince reports whether an alarm has ended since a message of m. Alarms apply to the whole cluster, so any member can tell.
func (dg *Diagnoser) isDisarmedSince(m model.Member, alarm string, c Clue) bool {
	// Since 3.6, etcd logs only the refused writes. A node's Lease can prove that a later write was accepted.
	refusal := alarm == "NOSPACE" && !logs.Raises(c.Text) && !c.Time.IsZero()
	if refusal && dg.Cluster.NodeRenewed.After(c.Time.Add(facts.SkewTolerated)) {
		return true
	}
	return slices.ContainsFunc(dg.Cluster.Members, func(o model.Member) bool {
		// The current alarms of m or of a serving member decide. Otherwise a later log message must say that the alarm was disarmed.
		if o.Alarms.Source == model.SourceLive && (o.Live.Value.Serves || o.Name == m.Name) {
			return !facts.RespondsWithAlarm(o, alarm)
		}
		return !c.Time.IsZero() && facts.HasLogged(o, func(e model.LogEntry) bool {
			name, ends := logs.Alarm(e.Text)
			return ends && name == alarm && e.Time.After(c.Time)
		})
	})
}

// isStillListed reports whether m is in the member list of a serving member.
func (dg *Diagnoser) isStillListed(m model.Member) bool {
	return len(dg.SelectOthers(m, func(o model.Member) bool {
		return o.Live.Value.Serves && slices.ContainsFunc(o.Live.Value.List, func(l model.Listed) bool {
			return l.Name != "" && (l.Name == m.Name || l.Name == m.ListedAs)
		})
	})) > 0
}

// startCauses are the causes that no longer apply once etcd runs. Start scripts also log such errors, and then continue.
var startCauses = []string{
	WrongArchitecture, CommandMissing, UnknownFlag, VariableMissing, VolumeReadOnly, PermissionDenied, MemberIDLost, IDFileMissing, JoinRefused, NoSnapshot, BadSetting,
	DataLocked, AddressInUse,
}

// dropOutdatedEntries returns the entries of a container's log, without the errors from which etcd has recovered.
func dropOutdatedEntries(m model.Member, c model.Container, log model.Log) (left []model.LogEntry) {
	p := m.PodState.Value
	// The signs of recovery below are etcd's, and say nothing about other containers.
	if c.Name != p.Etcd.Name || len(log.Entries) == 0 {
		return log.Entries
	}
	runs := c.State == "Running" && !log.Previous
	// A change of readiness long after the container's start shows that etcd has got past its start.
	wasReady := c.Probed && !c.Since.IsZero() && p.ReadySince.Sub(c.Since) > facts.StartGrace
	started, end := runs && (facts.HasResponded(m) || wasReady), log.Entries[len(log.Entries)-1].Time
	servedLater := false
	// Read from the newest entry, so that started and servedLater say what etcd has achieved after each message.
	for _, e := range slices.Backward(log.Entries) {
		// A fatal message of a run that has ended is kept, because that message can say why the run ended.
		overcome := started && e.Level > model.LogInfo && (runs || e.Level < model.LogFatal)
		// Peers connect every few seconds, so a certificate that is still wrong is still logged.
		// A member that has served after the message needs less time to show that. Peers reject a new pod until DNS has its address.
		quietFor, hasServedSince := end.Sub(e.Time), p.ReadySince.After(e.Time)
		isOver := (!c.Ready && quietFor > 2*StillLoggedWithin) || (hasServedSince && quietFor > peerErrorsRepeatWithin)
		ceased := runs && !e.Time.IsZero() && isOver
		switch {
		case overcome && matchesAnyCause(e.Text, startCauses...):
			// The entry is dropped, because etcd has started despite this error.
		case servedLater && e.Level == model.LogError && !hasKnownCause(e.Text):
			// The entry is dropped, because etcd has served after this unknown error. A known cause, such as an alarm, can last while etcd
			// serves.
		case ceased && isConnectionCertificateError(e):
			// The entry is dropped, because the certificate error is no longer repeated. That proves a recovery only for connections, which
			// are retried. The message must therefore name a peer or the source of a rejected connection.
		default:
			left = append(left, e)
		}
		servedLater = servedLater || strings.Contains(e.Text, "ready to serve client requests")
		started = started || servedLater || strings.Contains(e.Text, "is starting a new election")
	}
	slices.Reverse(left)
	return left
}

func isAboutCertificate(message string) bool {
	return strings.Contains(message, "certificate") || matchesAnyCause(message, CertificateNames)
}

func hasKnownCause(message string) bool {
	return slices.ContainsFunc(KnownCauses(), func(c Cause) bool { return phrase.Regexp(c.pattern).MatchString(message) })
}

func matchesAnyCause(message string, names ...string) bool {
	return slices.ContainsFunc(KnownCauses(), func(c Cause) bool {
		return slices.Contains(names, c.Name) && phrase.Regexp(c.pattern).MatchString(message)
	})
}
