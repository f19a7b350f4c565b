package diagnosis

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The reason for a crash can be in the current log, the previous log, the termination message or an event. These sources also have old and
// harmless errors. This file selects the messages of the current incident, so that the diagnosis does not blame the wrong error.

// Clue is a message with its source.
type Clue struct {
	model.LogEntry
	From string
	// isFinal is true for the last message of a run that has ended. Such a message can be the error, whatever its level.
	isFinal bool
	// isFromKubelet is true for the kubelet's own messages, and false for the output of a container or a probe.
	isFromKubelet bool
	// isAboutDNS is true if etcd has rejected a peer only because the name in the peer's certificate does not resolve.
	isAboutDNS bool
}

// toolPattern matches the errors that etcd never writes. etcdctl and etcdutl begin an error with "Error:", and a shell names itself or the script.
const toolPattern = `^(?:Error: |unknown (?:shorthand )?flag|\S*sh: |\S+: line \d+: )`

// NameTool names the program that wrote a clue in etcd's container, if that program is not etcd. Otherwise it returns an empty string.
func (d Diagnosis) NameTool() string {
	switch {
	case d.Container.Name != d.Member.PodState.Value.Etcd.Name:
		return ""
	case d.Quote.From == fromEvent && !d.Quote.isFromKubelet:
		return "a probe"
	case !d.Quote.isFromKubelet && phrase.Regexp(toolPattern).MatchString(d.Quote.Text):
		return "a command of the start script"
	}
	return ""
}

// These are the sources of clues, as a finding names them. A finding describes the container's state anyway, so that source is not quoted.
const (
	fromState = ""
	FromLog   = "the log"
	fromEnd   = "the termination message"
	fromEvent = "an event"
)

const (
	// IncidentWindow is how much older than the newest message another message can be, and still belong to the current incident.
	IncidentWindow = 10 * time.Minute
	// StillLoggedWithin is how old the message of a serving member may be. An older message leads only to a notice.
	StillLoggedWithin = time.Minute
	// OftenLogged is how often a member that serves must have logged a symptom. A single slow write is normal.
	OftenLogged = 3
	// FloodLogged replaces OftenLogged for slow requests and late heartbeats, which every busy member logs.
	FloodLogged = 50
	// StalledWrite is the duration at which a single slow write counts, because requests then time out.
	StalledWrite = 5 * time.Second
)

// harmlessPattern matches the warnings and errors that healthy members log at each start or stop. Some use the same words as real errors.
const harmlessPattern = `(?i)recognized (?:and used )?environment variable|deprecated|single port|not cryptographically signed|For safety reasons|` +
	`check file permission|recommended permission|found invalid file|use of closed network connection|Server closed|server has (?:been )?stopped|` +
	`serving (?:client traffic insecurely|insecure)|it isn't recommended|failed to (?:update|detect) (?:storage version|default host)|` +
	`cannot detect storage schema version|exclude=NOSPACE|excluded alarm|scheme is http|server is stopping|rejected connection.*\bEOF\b|` +
	`alarm disarmed|rejected connection.*"(?:::1|127\.[\d.]+)\\?" does not match|rejected connection.*, not (?:::1|127\.)|` +
	`failed to lock file|timeout waiting for ReadyNotify signal|error in checking if exitCodeFile exists|error while fetching initialization status|` +
	`Validation on configuration change failed`

// aftermathPattern matches the error that etcd logs for a probe during an election or without a quorum, whatever the cause is. The error
// counts as a warning, because the error says nothing about the member itself.
const aftermathPattern = `^Health check error: (?:\[\+]\w+ ok )*\[-]linearizable_read failed: ` +
	`(?:context (?:canceled|deadline exceeded)|etcdserver: (?:leader changed|no leader|request timed out))(?: \[\+]\w+ ok)*(?: \(path=\S+\))?$`

// CollectClues returns what the container's state, the logs and the events say about the current incident. It also records in d which probe
// kills the container, and why a log could not be read.
func (dg *Diagnoser) CollectClues(d *Diagnosis) []Clue {
	c := d.Container
	var all []Clue
	add := func(from string, level model.LogLevel, text string) {
		all = append(all, Clue{Level: level, Text: logs.Quote(text), From: from, isFromKubelet: !strings.Contains(text, " probe failed")})
	}
	// The last run counts, unless the container has been running for a long time since. A container that keeps restarting can be ready
	// between its failures, so its last run counts for an hour.
	sinceExit := dg.Now.Sub(c.Last.Time)
	flaps := c.Ready && c.Restarts >= OftenLogged && sinceExit < time.Hour
	ended := !c.Last.Time.IsZero() && (c.State != "Running" || sinceExit < IncidentWindow || flaps)
	if ended && c.Last.Reason == facts.OOMKilled {
		add(fromState, model.LogFatal, facts.OOMKilled)
	}
	// A container that cannot start has no log, so the kubelet's reason, such as ImagePullBackOff or CreateContainerConfigError, is the clue.
	switch {
	case strings.Contains(c.Reason, "Image"):
		add(fromState, model.LogFatal, "image "+c.Image+" can't be pulled")
	case strings.HasSuffix(c.Reason, "Error") && c.State == "Waiting":
		add(fromState, model.LogFatal, c.Message)
	}
	if ended {
		all = append(all, collectFromEndedRun(logs.Parse(c.Last.Message), fromEnd)...)
	}
	for _, log := range d.Member.Logs {
		if log.Container != c.Name {
			continue
		}
		switch log.Entries = dropOutdatedEntries(d.Member, c, log); {
		case log.Previous && !ended:
			// An alarm outlasts a restart. The previous log is requested from the API server only for an hour.
			all = append(all, slices.DeleteFunc(collectFromEndedRun(log.Entries, FromLog), func(c Clue) bool { return sinceExit > time.Hour || !logs.Raises(c.Text) })...)
		case log.Unread != "":
			d.unread = log.Unread
		case c.State == "Running" && !log.Previous:
			all = append(all, collectRecent(log.Entries, FromLog, dg.incidentStart(d.Member, c))...)
		default:
			all = append(all, collectFromEndedRun(log.Entries, FromLog)...)
		}
	}
	var events []model.Event
	for _, e := range d.Member.Events {
		otherContainer := e.Container != "" && e.Container != c.Name
		ofEarlierRun := dg.Now.Sub(e.Last) > IncidentWindow && e.Last.Before(c.Last.Time.Add(-IncidentWindow))
		stale := c.Last.Time.IsZero() && dg.Now.Sub(e.Last) > 2*IncidentWindow
		// A BackOff event only says that the kubelet delays the next attempt, and does not say why the container fails.
		if otherContainer || ofEarlierRun || stale || e.Reason == "BackOff" {
			continue
		}
		if probe := phrase.Regexp(probeKillPattern).FindStringSubmatch(e.Message); probe != nil {
			// Exit codes from 128 mean a signal. A lower code means that the process has exited with its own error.
			if ownError := c.Last.ExitCode != 0 && c.Last.ExitCode < 128; !ended || ownError {
				continue // The last run has ended for another reason.
			}
			d.KilledBy = probe[1]
		}
		events = append(events, e)
	}
	for _, e := range events { // This needs a second pass, because a probe's output comes before the event about the kill.
		// A ready container has overcome its warning events, unless they explain why the last run was ended.
		if endedWithSandbox := e.Reason == "SandboxChanged" && ended; !c.Ready || d.KilledBy != "" || endedWithSandbox {
			add(fromEvent, model.LogWarning, e.Message)
			all[len(all)-1].Time = e.Last
		}
	}
	if probe := inferKillingProbe(d.Member, c); ended && d.KilledBy == "" && probe != "" {
		d.KilledBy = probe
		add(fromState, model.LogWarning, "failed "+probe+" probe")
	}
	for i := range all {
		all[i].isAboutDNS = dg.isPeerRecordMissing(d.Member, all[i].Text)
		if all[i].Level == model.LogError && phrase.Regexp(aftermathPattern).MatchString(all[i].Text) {
			all[i].Level = model.LogWarning
		}
	}
	return slices.DeleteFunc(all, func(c Clue) bool {
		return IsHarmless(c.LogEntry) || (c.Level < model.LogFatal && (dg.isRefuted(d.Member, c) || d.isSlownessOfEndedRun(c)))
	})
}

// IsHarmless reports whether a message is one that healthy members log too.
func IsHarmless(e model.LogEntry) bool {
	return e.Level < model.LogFatal && phrase.Regexp(harmlessPattern).MatchString(e.Text)
}

// inferKillingProbe returns the probe that has ended the last run, for when the event about the kill has expired. The run must have ended
// by a signal, near a failure of the probe or at the probe's time limit. Otherwise it returns an empty string.
func inferKillingProbe(m model.Member, c model.Container) string {
	const grace = 45 * time.Second // etcd may ignore the signal until the grace period ends.
	probe := "liveness"
	// StartupProbe is a suggested probe. A container that already has a startup probe gets no suggestion.
	if c.StartupProbe == "" {
		probe = "startup"
	}
	// 137 means SIGKILL, and 143 means SIGTERM. A process that handles SIGTERM can exit with 0.
	mayBeSignal := c.Last.ExitCode == 137 || c.Last.ExitCode == 143 || c.Last.ExitCode == 0
	if c.Last.Reason == facts.OOMKilled || !mayBeSignal {
		return ""
	}
	for _, e := range m.Events {
		name, _, failed := strings.Cut(e.Message, " probe failed")
		probeKills := name == "Liveness" || name == "Startup"
		thisContainer := e.Container == "" || e.Container == c.Name
		if failed && probeKills && thisContainer && e.Last.Sub(c.Last.Time).Abs() < 2*grace {
			return strings.ToLower(name)
		}
	}
	// Without any event, only the timing remains. One run can end near the limit by chance, so repeated restarts are required.
	lasted := c.Last.Time.Sub(c.Last.Started)
	endedAtLimit := c.StartLimit > 0 && lasted > c.StartLimit*2/3 && lasted < c.StartLimit+grace
	if endedAtLimit && c.Restarts > 1 && c.Last.ExitCode != 0 {
		return probe
	}
	return ""
}

// incidentStart returns the time before which the messages of a running container are unrelated to the current incident.
func (dg *Diagnoser) incidentStart(m model.Member, c model.Container) time.Time {
	// The cause was logged when the pod became unready, which can be long ago. Later messages may show only the consequences.
	if p := m.PodState.Value; !c.Ready && p.Ready == "False" && !p.ReadySince.IsZero() {
		return p.ReadySince.Add(-IncidentWindow)
	}
	return dg.Now.Add(-IncidentWindow)
}

func collectFromEndedRun(entries []model.LogEntry, from string) []Clue {
	all := collectRecent(entries, from, time.Time{})
	if len(all) > 0 {
		all[len(all)-1].isFinal = true
	}
	return all
}

// collectRecent returns the entries as clues, without those before since or long before the newest entry. An alarm does not expire.
func collectRecent(entries []model.LogEntry, from string, since time.Time) []Clue {
	for _, e := range entries {
		since = facts.Later(since, e.Time.Add(-IncidentWindow))
	}
	var all []Clue
	for _, e := range entries {
		if e.Time.IsZero() || !e.Time.Before(since) || logs.Raises(e.Text) {
			all = append(all, Clue{LogEntry: e, From: from})
		}
	}
	return all
}
