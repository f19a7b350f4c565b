package health

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// diagnoser finds out why members fail, from the states of their containers, their logs and events.
type diagnoser struct {
	*facts
	// diagnoses are those that were needed, by the member's name.
	diagnoses map[string]diagnosis
}

// diagnosis says why a container fails, in its own words. The cause is the zero value if the table does not have it.
type diagnosis struct {
	knownCause
	member    model.Member
	container model.Container
	// quote is the message that shows it, and detail what the pattern has picked from it. Empty: there is no message.
	quote  clue
	detail string
	// killedBy is the probe, liveness or startup, for which the kubelet ends the container. Empty: none is known to.
	killedBy string
	// unread says why its log could not be read.
	unread string
}

func (d diagnosis) is(t traits) bool { return d.traits&t != 0 }

// clue is a message, and where it is from.
type clue struct {
	model.LogEntry
	from string
	// final says that a run has ended with it. Such a line can be the error without saying so.
	final bool
	// kubelets says that it is the kubelet's own, and not the output of a container or a probe.
	kubelets bool
}

// Where clues are from. The container's state is described anyway, so it is not quoted.
const (
	fromState = ""
	fromLog   = "its log"
	fromEnd   = "its termination message"
	fromEvent = "an event"
)

const (
	// sameTrouble is how long before the newest message another one still belongs to the present trouble.
	sameTrouble = 10 * time.Minute
	// stillLogged is how old a message of a member that serves may be. An older one is only a notice.
	stillLogged = time.Minute
	// oftenLogged is how often a member that serves must have logged a symptom. A single slow write is normal.
	oftenLogged = 3
	// floodLogged is the same for slow requests and late heartbeats, which each busy member logs.
	floodLogged = 50
	// stalled is how long a write may take before a single one counts: requests time out then.
	stalled = 5 * time.Second
)

// harmless matches what healthy members log as warnings or errors at each start or stop, some of it in the words of a real error.
const harmless = `(?i)recognized (?:and used )?environment variable|deprecated|single port|not cryptographically signed|For safety reasons|` +
	`check file permission|recommended permission|found invalid file|use of closed network connection|Server closed|server has (?:been )?stopped|` +
	`serving (?:client traffic insecurely|insecure)|it isn't recommended|failed to (?:update|detect) (?:storage version|default host)|` +
	`cannot detect storage schema version|exclude=NOSPACE|excluded alarm|scheme is http|server is stopping|rejected connection.*\bEOF\b|` +
	`alarm disarmed|rejected connection.*"(?:::1|127\.[\d.]+)\\?" does not match|rejected connection.*, not (?:::1|127\.)|` +
	`failed to lock file|timeout waiting for ReadyNotify signal|error in checking if exitCodeFile exists`

var patterns sync.Map

// compiled compiles a pattern when it is first needed: most runs need none.
func compiled(pattern string) *regexp.Regexp {
	re, ok := patterns.Load(pattern)
	if !ok {
		re, _ = patterns.LoadOrStore(pattern, regexp.MustCompile(pattern))
	}
	return re.(*regexp.Regexp) //nolint:forcetypeassert // nothing else is stored
}

// diagnose finds out why a member does not serve, or what troubles one that does. It looks at the container that holds the pod up.
func (dg *diagnoser) diagnose(m model.Member) diagnosis {
	if d, ok := dg.diagnoses[m.Name]; ok {
		return d
	}
	p := m.PodState.Value
	var d diagnosis
	switch {
	case p.Init.Name != "" && p.Etcd.State != "Running" && p.Init.Reason != "PodInitializing":
		d = dg.diagnoseContainer(m, p.Init)
	case dg.report.Key.Kind == model.KindEtcd:
		// druid's sidecar prepares etcd's start, and etcd's container only says that it waits for that.
		sidecar := p.Other
		if sidecar.Name == "" {
			sidecar = model.Container{Name: "backup-restore", State: "Running", Ready: p.Etcd.Ready}
		}
		d = dg.diagnoseContainer(m, p.Etcd)
		other := dg.diagnoseContainer(m, sidecar)
		sidecarFails := sidecar.State != "Running" && (p.Etcd.State == "Running" || other.name != "")
		if sidecarFails || other.weight() > d.weight() {
			d = other
		}
	default:
		d = dg.diagnoseContainer(m, p.Etcd)
	}
	if d.name == causeRemoved && dg.stillListed(m) {
		d.name, d.meaning = "DataLost", "it starts with an old ID, and the member list has it with another"
	}
	d = dg.observed(d)
	if dg.diagnoses == nil {
		dg.diagnoses = map[string]diagnosis{}
	}
	dg.diagnoses[m.Name] = d
	return d
}

// weight is higher for a diagnosis that explains more.
func (d diagnosis) weight() int {
	switch {
	case d.name != "" && !d.is(symptom):
		return 6
	case d.quote.Level == model.LogFatal:
		return 5
	case d.name != "":
		return 4
	case d.quote.Text != "":
		return 1 + int(d.quote.Level)
	default:
		return 0
	}
}

// diagnoseContainer weighs the clues. A fatal message decides. Without one, a known cause counts for more than an unknown error, and that for more than a symptom.
func (dg *diagnoser) diagnoseContainer(m model.Member, c model.Container) diagnosis {
	d := diagnosis{member: m, container: c}
	clues := dg.clues(&d)
	if len(clues) == 0 {
		return d
	}
	at := func(level model.LogLevel) []clue {
		return slices.DeleteFunc(slices.Clone(clues), func(c clue) bool { return c.Level != level || c.from == fromEvent })
	}
	fatal, errs := at(model.LogFatal), at(model.LogError)
	isCause := func(c knownCause) bool { return c.traits&symptom == 0 }
	switch {
	case d.match(fatal, isCause):
		if d.name == "NothingToJoin" { // the warnings before it can say why
			d.match(clues, isCause)
		}
	case d.match(fatal, func(c knownCause) bool { return !isCause(c) }):
	case len(fatal) > 0:
		// A crash can follow from the warning before it, but not from what members survive.
		if !d.match(clues, func(c knownCause) bool { return c.traits&(symptom|survivable|quiet) == 0 }) {
			d.quote = fatal[0]
		}
	case d.match(clues, isCause):
	case len(errs) > 0 && d.endsByItself():
		if !d.match(errs[len(errs)-1:], func(knownCause) bool { return true }) {
			d.quote = errs[len(errs)-1]
		}
	case d.match(clues, func(c knownCause) bool { return dg.explains(d, c) }):
	case len(errs) > 0:
		d.quote = errs[len(errs)-1]
	default:
		if rest := slices.Concat(at(model.LogInfo), at(model.LogWarning)); len(rest) > 0 {
			d.quote = rest[len(rest)-1]
		}
	}
	return d
}

// endsByItself reports whether the container has given up, and was not killed.
func (d diagnosis) endsByItself() bool {
	return d.killedBy == "" && !d.container.Last.Time.IsZero() && d.container.Last.ExitCode != 0 && d.container.Last.ExitCode < 128
}

// explains reports whether a symptom can be the reason in this state.
func (dg *diagnoser) explains(d diagnosis, c knownCause) bool {
	switch c.name {
	case "StoppedFromOutside":
		cutShort := dg.saved() && hasLogged(d.member, func(e model.LogEntry) bool { return e.ShortRuns > 0 })
		return cutShort || (d.container.Restarts > 1 && d.container.Last.ExitCode%128 != 9)
	case causeClient:
		return false
	case "NoQuorum":
		return !d.container.Ready
	case "PeersUnreachable", "NamesUnresolved": // every member logs these about a peer that is down
		return !d.container.Ready && (d.killedBy == "" || !dg.servesWithout(d.member) || !dg.othersDown(d.member))
	default:
		return true
	}
}

// match takes the first row that a clue matches, and the last clue that matches it.
func (d *diagnosis) match(clues []clue, allowed func(knownCause) bool) bool {
	if len(clues) == 0 {
		return false
	}
	for _, c := range knownCauses() {
		if !allowed(c) {
			continue
		}
		var best *clue
		for k, clue := range clues {
			if clue.kubelets && c.traits&byKubelet == 0 {
				continue
			}
			mayBeError := clue.Level > model.LogInfo || (clue.final && d.endsByItself()) || c.traits&quiet != 0
			outranks := best == nil || clue.Level > best.Level || (clue.Level == best.Level && c.traits&unusable == 0)
			if mayBeError && outranks && compiled(c.pattern).MatchString(clue.Text) {
				best = &clues[k]
			}
		}
		if best != nil {
			d.knownCause, d.quote, d.detail = c, *best, cmp.Or(compiled(c.pattern).FindStringSubmatch(best.Text)[1:]...)
			return true
		}
	}
	return false
}

// clues collects what the container's state, its logs and the events say about its present trouble.
func (dg *diagnoser) clues(d *diagnosis) []clue {
	c := d.container
	var all []clue
	add := func(from string, level model.LogLevel, text string) {
		all = append(all, clue{LogEntry: model.LogEntry{Level: level, Text: logs.Quote(text)}, from: from, kubelets: !strings.Contains(text, " probe failed")})
	}
	// The last run counts unless the container has run for long since.
	sinceExit := dg.Now.Sub(c.Last.Time)
	flaps := c.Ready && c.Restarts >= oftenLogged && sinceExit < time.Hour
	ended := !c.Last.Time.IsZero() && (c.State != "Running" || sinceExit < sameTrouble || flaps)
	if ended && c.Last.Reason == outOfMemory {
		add(fromState, model.LogFatal, outOfMemory)
	}
	switch {
	case strings.Contains(c.Reason, "Image"):
		add(fromState, model.LogFatal, "image "+c.Image+" can't be pulled")
	case strings.HasSuffix(c.Reason, "Error") && c.State == "Waiting":
		add(fromState, model.LogFatal, c.Message)
	}
	if ended {
		all = append(all, ofEndedRun(logs.Parse(c.Last.Message), fromEnd)...)
	}
	for _, log := range d.member.Logs {
		if log.Container != c.Name {
			continue
		}
		switch log.Entries = stillTrue(d.member, c, log); {
		case log.Previous && !ended:
			// An alarm outlasts a restart. A server is asked for that log only for an hour.
			all = append(all, slices.DeleteFunc(ofEndedRun(log.Entries, fromLog), func(c clue) bool { return sinceExit > time.Hour || !logs.Raises(c.Text) })...)
		case log.Unread != "":
			d.unread = log.Unread
		case c.State == "Running" && !log.Previous:
			all = append(all, recent(log.Entries, fromLog, dg.troubleBegan(d.member, c))...)
		default:
			all = append(all, ofEndedRun(log.Entries, fromLog)...)
		}
	}
	var events []model.Event
	for _, e := range d.member.Events {
		otherContainer := e.Container != "" && e.Container != c.Name
		ofEarlierRun := dg.Now.Sub(e.Last) > sameTrouble && e.Last.Before(c.Last.Time.Add(-sameTrouble))
		stale := c.Last.Time.IsZero() && dg.Now.Sub(e.Last) > 2*sameTrouble
		if otherContainer || ofEarlierRun || stale || e.Reason == "BackOff" {
			continue
		}
		if probe := compiled(probeKill).FindStringSubmatch(e.Message); probe != nil {
			if ownError := c.Last.ExitCode != 0 && c.Last.ExitCode < 128; !ended || ownError {
				continue // its last run has ended otherwise
			}
			d.killedBy = probe[1]
		}
		events = append(events, e)
	}
	for _, e := range events { // a probe's output comes before the kill
		if endedWithSandbox := e.Reason == "SandboxChanged" && ended; !c.Ready || d.killedBy != "" || endedWithSandbox {
			add(fromEvent, model.LogWarning, e.Message)
			all[len(all)-1].Time = e.Last
		}
	}
	if probe := killedByProbe(d.member, c); ended && d.killedBy == "" && probe != "" {
		d.killedBy = probe
		add(fromState, model.LogWarning, "failed "+probe+" probe")
	}
	return slices.DeleteFunc(all, func(c clue) bool {
		return c.Level < model.LogFatal && (compiled(harmless).MatchString(c.Text) || dg.refuted(d.member, c))
	})
}

const (
	probeKill = `failed (liveness|startup) probe`
	slowSync  = `slow fdatasync|sync duration of \S+ expected`
)

// killedByProbe names the probe that has ended a run if the event that says so has expired: the run ended by a signal, when the probe's patience did.
func killedByProbe(m model.Member, c model.Container) string {
	const grace = 45 * time.Second // etcd may ignore the signal until it is killed
	probe := "liveness"
	if c.StartupProbe == "" {
		probe = "startup"
	}
	mayBeSignal := c.Last.ExitCode == 137 || c.Last.ExitCode == 143 || c.Last.ExitCode == 0
	if c.Last.Reason == outOfMemory || !mayBeSignal {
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
	lasted := c.Last.Time.Sub(c.Last.Started)
	endedAtLimit := c.StartLimit > 0 && lasted > c.StartLimit*2/3 && lasted < c.StartLimit+grace
	if endedAtLimit && c.Restarts > 1 && c.Last.ExitCode != 0 {
		return probe
	}
	return ""
}

// troubleBegan is the time before which messages of a running container are about something else.
func (dg *diagnoser) troubleBegan(m model.Member, c model.Container) time.Time {
	if p := m.PodState.Value; !c.Ready && p.Ready == "False" && !p.ReadySince.IsZero() {
		return p.ReadySince.Add(-sameTrouble)
	}
	return dg.Now.Add(-sameTrouble)
}

func ofEndedRun(entries []model.LogEntry, from string) []clue {
	all := recent(entries, from, time.Time{})
	if len(all) > 0 {
		all[len(all)-1].final = true
	}
	return all
}

// recent leaves out the messages before a time, and those long before the newest. An alarm does not expire.
func recent(entries []model.LogEntry, from string, since time.Time) []clue {
	for _, e := range entries {
		since = later(since, e.Time.Add(-sameTrouble))
	}
	var all []clue
	for _, e := range entries {
		if e.Time.IsZero() || !e.Time.Before(since) || logs.Raises(e.Text) {
			all = append(all, clue{LogEntry: e, from: from})
		}
	}
	return all
}

// evidence continues a message with what shows the cause, unless the message has that.
func (d diagnosis) evidence(message string) string {
	text := ""
	if d.killedBy != "" && d.name != causeProbe {
		text = "; the kubelet kills it because its " + d.killedBy + " probe fails"
	}
	from := d.quote.from
	if from == fromLog && d.container.Name != d.member.PodState.Value.Etcd.Name && !strings.Contains(message, d.container.Name) {
		from = "the log of container " + d.container.Name
	}
	switch {
	case d.quote.from == fromState || strings.Contains(message, d.quote.Text):
	case d.name == "" && d.quote.final && d.endsByItself() && d.quote.Level < model.LogError:
		text += fmt.Sprintf("; %s ends with: %s", from, d.quote.Text)
	case d.name == "" && d.quote.Level == model.LogInfo:
		text += fmt.Sprintf("; %s has no error, and ends with: %s", from, d.quote.Text)
	case d.name == "" && d.quote.Level == model.LogWarning:
		text += fmt.Sprintf("; the last warning in %s is: %s", from, d.quote.Text)
	default:
		text += fmt.Sprintf("; %s says: %s", from, d.quote.Text)
	}
	if d.unread != "" && d.weight() < 5 {
		text += "; its log could not be read: " + d.unread
	}
	return text
}

// says is the meaning of a known cause, with the name of the probe or the container that it is about.
func (d diagnosis) says() string {
	text := d.meaning
	if d.name == causeProbe {
		text = strings.Replace(text, "a probe", "its "+d.detail+" probe", 1)
	}
	switch rest, aboutIt := strings.CutPrefix(text, "it "); {
	case d.container.Name == d.member.PodState.Value.Etcd.Name:
		return text
	case aboutIt:
		return "container " + d.container.Name + " " + rest
	default:
		return text + " (container " + d.container.Name + ")"
	}
}

// alike are the members that fail for the same cause.
func (dg *diagnoser) alike(d diagnosis) []model.Member {
	all := dg.others(model.Member{}, func(o model.Member) bool {
		if o.Name == d.member.Name {
			return true
		}
		if !o.PodState.Known() || o.PodState.Value.Etcd.Ready {
			return false
		}
		name := dg.diagnose(o).name
		removedToo := d.name == causeRemoved && name == "" && dg.outlived(o)
		return name == d.name || removedToo
	})
	if len(all) == 0 {
		return []model.Member{d.member}
	}
	return all
}

// dataGone reports whether a member has lost its data, or has it on a node that no longer exists.
func (dg *diagnoser) dataGone(m model.Member) bool {
	pod, hasPod := m.PodState.Get()
	if pod.Etcd.Ready && dg.lostNode(m) == "" {
		return false
	}
	if d := dg.diagnose(m); !pod.Etcd.Ready && d.is(unusable) && (d.name != causeRemoved || pod.EmptyDir) {
		return true
	}
	if c, claimed := m.Claim.Get(); claimed {
		return c.NoNode || c.Phase == "Lost"
	}
	began := dg.began()
	young := func(t time.Time) bool { return !began.IsZero() && t.Sub(began) > claimYounger }
	switch {
	case !hasPod:
		return m.NoPod && dg.onEmptyDir() && young(dg.Now)
	case !fleeting(pod):
		return false
	case m.NoNode, pod.Phase == "Succeeded", pod.Phase == "Failed":
		return true
	}
	return !pod.Etcd.Ready && !beenReady(pod) && young(pod.Created)
}

// stands reports whether a member has no etcd that runs, or none that can ever vote.
func (dg *diagnoser) stands(m model.Member) bool {
	p, known := m.PodState.Get()
	if !known {
		return m.NoPod
	}
	d := dg.diagnose(m)
	stopped := p.Etcd.State != "Running" && d.killedBy == ""
	failsFatally := !p.Etcd.Ready && d.weight() >= 5 && !d.is(survivable)
	return stopped || failsFatally || dg.lostNode(m) != ""
}

func (dg *diagnoser) othersDown(m model.Member) bool {
	return len(dg.others(m, func(o model.Member) bool {
		unready := o.PodState.Known() && !o.PodState.Value.Etcd.Ready
		return o.NoPod || unready
	})) > 0
}

// quorumRuns reports whether enough members run for a quorum.
func (dg *diagnoser) quorumRuns() bool {
	return dg.size()-len(dg.others(model.Member{}, dg.stands)) >= model.Quorum(dg.size()) || dg.provenWithout(model.Member{})
}

// outlived reports whether a member was removed: too few for a quorum of all have served without it, for longer than any probe could be wrong.
func (dg *diagnoser) outlived(m model.Member) bool {
	p, running := m.PodState.Value, dg.running()
	doubtful := slices.ContainsFunc(running, func(s model.Member) bool {
		since := s.PodState.Value.ReadySince
		// After a restart it may serve a cluster of its own, unless a hook explains that the others are gone.
		continues := !since.IsZero() && (since.Before(p.ReadySince) || p.Etcd.LeavesOnStop)
		long := continues && dg.Now.Sub(later(since, p.ReadySince)) > 5*time.Minute
		return s.Name == m.Name || !dg.proves(s) || s.Live.Known() || !long
	})
	return len(running) > 0 && len(running) < model.Quorum(dg.size()) && !doubtful && ran(p.Etcd)
}

// allPodsKnown reports whether a cluster without a StatefulSet has no members that serve elsewhere: on nodes that are gone, or at other URLs.
func (dg *diagnoser) allPodsKnown() bool {
	members := dg.report.Cluster.Members
	if dg.report.Unmanaged != model.OwnPods {
		return false
	}
	return dg.peersNamed() == len(members) || !slices.ContainsFunc(members, func(m model.Member) bool {
		p := m.PodState.Value
		mayHavePeers := !p.Alone && (!dg.inDeployment() || len(p.PeerNames()) > 1)
		return mayHavePeers && (!podEnded(p) || !dg.missedPeers(m))
	})
}

// peersNamed is the number of members by --initial-cluster. That of the member which has joined last names all of them.
func (dg *diagnoser) peersNamed() (most int) {
	for _, m := range dg.report.Cluster.Members {
		most = max(most, len(m.PodState.Value.PeerNames()))
	}
	return most
}

// missedPeers reports whether a member has logged that its peers do not exist, or that it finds no leader.
func (dg *diagnoser) missedPeers(m model.Member) bool {
	return slices.Contains([]string{"NamesUnresolved", "NoQuorum"}, dg.diagnose(m).name)
}

func (dg *diagnoser) running() []model.Member {
	return dg.others(model.Member{}, func(o model.Member) bool { return !dg.stands(o) })
}

// aboutPeers reports whether a member only misses the others.
func (d diagnosis) aboutPeers() bool {
	return d.name == "PeersUnreachable" || d.name == "NamesUnresolved" || d.name == "NoQuorum"
}
