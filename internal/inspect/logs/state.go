package logs

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Alarm returns the alarm that a message is about, if any, and whether it says that the alarm has ended.
func Alarm(text string) (name string, ends bool) {
	has := func(part string) bool { return strings.Contains(text, part) }
	switch {
	case has("NOSPACE"), has("database space exceeded"), has("etcdserver: no space"):
		name = "NOSPACE"
	case has("CORRUPT"), has("etcdserver: corrupt cluster"):
		name = "CORRUPT"
	}
	return name, name != "" && has("alarm disarmed")
}

// Raises reports whether a message is the one that etcd logs, once, when an alarm begins.
func Raises(text string) bool {
	return strings.Contains(text, "alarm raised") || strings.Contains(text, " raised by peer ")
}

// State is what etcd does where its log ends.
type State int

// The states. Unclear: the log has no sign of any other.
const (
	Unclear State = iota
	Working
	Leaderless
	Ended
)

var (
	// progress matches what takes a quorum.
	progress   = pattern(`ready to serve client requests|published local member|(?:elected|changed|became) leader|compact tree index|store\.index: compact`)
	leaderless = pattern(`is starting a new election|failed to publish local member|publish error|etcdserver: no leader|RAFT NO LEADER|lost leader`)
	ended      = pattern(`closed etcd server|received signal; shutting down|received terminated signal|data-dir used by this member must be removed`)
	begun      = pattern(`starting an etcd server|etcd Version: `)
)

// End returns the state at the end of etcd's log, and the index of the first message since it last worked.
func End(entries []model.LogEntry) (state State, since int) {
	restarted := false
	for i, e := range entries {
		switch {
		case state == Working && isSignal(e.Text):
			state, since, restarted = Ended, i, false // what it logged while it worked has not stopped it
		case e.Level == model.LogFatal, ended().MatchString(e.Text):
			state, restarted = Ended, false
		case begun().MatchString(e.Text):
			restarted = true
		case progress().MatchString(e.Text):
			state, since = Working, i+1
		case !leaderless().MatchString(e.Text):
		case state != Ended:
			state = Leaderless
		case restarted: // it has got over what ended it
			state, since = Leaderless, i
		}
	}
	return state, since
}

// Origin is what a log says about the member that has written it. Empty fields are unknown.
type Origin struct {
	// IsEtcd says that it has lines of etcd, or in one of its formats.
	IsEtcd bool
	model.Host
	ID, Version string
	// Machine and Program are as the journal names them. Program is etcd, or a distribution that runs it: k3s, rke2 or k0s.
	Machine, Program string
	// Founders are the names in --initial-cluster. Members that have joined later are not among them.
	Founders []string
	// Voters are the IDs of the last configuration, and Peers those that it has tried to reach.
	Voters, Peers []string
}

var (
	ofEtcd = pattern(`"caller":"(?:etcdmain|etcdserver|embed|rafthttp|mvcc|wal|v3rpc|membership|backend|snap|etcdhttp)/|"logger":"raft"|` +
		`\b(?:etcdmain|etcdserver|rafthttp|embed|mvcc|wal): |go\.etcd\.io/|"local-member-id"|slow fdatasync|alarm raised|\betcd \[flags\]|` +
		`\betcd\b.* ==> |\{"level":"\w+",|\d [CEWNI] \| |(?m:^(?:panic|fatal error): )|` +
		`health check for peer |rejected connection from "|is starting a new election|etcd Version: |sync duration of |failed to send out heartbeat|` +
		`msg="(?:Failed to test (?:data store|etcd) connection|[^"]*\betcd cluster)`)
	hostName = pattern(`^([\w.-]+)$`)
	ownName  = pattern(`"(?:starting an|closing|closed) etcd server".*?"name":"([\w.-]+)|"--name=([\w.-]+)|(?:embed|etcdserver|etcd\[\d+\]): name = ([\w.-]+)|` +
		`attributes":"\{Name:([\w.-]+)|\], expect: ([\w.-]+)=`)
	ownID    = pattern(`"local-member-id":"([0-9a-f]+)|\b([0-9a-f]{12,16}) is starting a new election`)
	version  = pattern(`(?:"etcd-version":"|etcd Version: )(\d[\w.-]*)`)
	dataDir  = pattern(`(?:"data-dir":"|"--data-dir=|: data dir = )(/[\w./-]+)`)
	walDir   = pattern(`(?:"wal-dir":"|"--wal-dir=)(/[\w./-]+)`)
	peerURLs = pattern(`initial-advertise-peer-urls(?:":\["|=)(https?://[\w.:\[\]-]+)`)
	clients  = pattern(`advertise-client-urls(?:":\["|=)(https?://[\w.:\[\]-]+)`)
	founders = pattern(`(?:initial-cluster(?:":"|=)|ETCD_INITIAL_CLUSTER(?:","variable-value":"|=))([\w.:=/,\[\]-]+)`)
	voters   = pattern(`switched to configuration voters=\(([\d ]+)\)`)
	peer     = pattern(`(?:"remote-peer-id":"|Vote request to |health check for peer )([0-9a-f]{12,16})`)

	// flagAndValue matches a flag whose value is the next argument.
	flagAndValue = pattern(`"--?([\w-]+)", ?"([^"-])`)
	etcdctlFails = pattern(`^(?:.*(?:retrying of unary invoker failed|[$#] .*etcdctl ).*\n)+Error: (.+)\s*$`)
	stackFrame   = pattern(`\S+\.(?:go|s):\d+ \+0x[0-9a-f]+`)
)

// EtcdctlError returns the error of an etcdctl that has printed no result. Empty: the text is something else.
func EtcdctlError(text string) string {
	if m := etcdctlFails().FindStringSubmatch(text); m != nil {
		return Quote(m[1])
	}
	return ""
}

// WithCutCrash adds a fatal message to those of a log that ends with a stack trace, and lacks the message before that.
func WithCutCrash(log string, entries []model.LogEntry) []model.LogEntry {
	lines := tail(log)
	recovered := strings.Contains(log, "panic serving")
	if state, _ := End(entries); state != Unclear || recovered || !stackFrame().MatchString(lines[len(lines)-1]) {
		return entries
	}
	text := stackFrame().FindString(log) + " (in a stack trace whose cause is cut off: save more of the log)"
	return append(slices.Clone(entries), model.LogEntry{Level: model.LogFatal, Text: Quote(text)})
}

// writerOf returns the last line of etcd, or of a distribution that runs it. found is false if a distribution's lines say nothing about etcd.
func writerOf(log string) (writer carried, found bool) {
	for _, line := range slices.Backward(tail(log)) {
		c := unwrap(line)
		if c.line == "" || !slices.Contains([]string{"etcd", "k3s", "rke2", "k0s"}, c.program) {
			continue
		}
		if writer = c; strings.Contains(strings.ToLower(strings.Replace(line, c.machine, "", 1)), "etcd") {
			return writer, true
		}
	}
	return writer, false
}

// OriginOf reads the settings in a log. Of several starts the last one counts.
func OriginOf(log string) Origin {
	writer, tagged := writerOf(log)
	log = strings.ReplaceAll(log, `\"`, `"`) // Docker, the journal and k0s quote the lines
	if (!tagged && !ofEtcd().MatchString(log)) || EtcdctlError(log) != "" {
		return Origin{}
	}
	log = flagAndValue().ReplaceAllString(log, `"--$1=$2`)
	last := func(p func() *regexp.Regexp) (value string) {
		for _, m := range p().FindAllStringSubmatch(log, -1) {
			value = cmp.Or(m[1:]...)
		}
		return value
	}
	o := Origin{IsEtcd: true, ID: last(ownID), Version: last(version), Machine: group(hostName, writer.machine), Program: writer.program}
	o.Host = model.Host{Name: last(ownName), DataDir: last(dataDir), WALDir: last(walDir), PeerURLs: last(peerURLs), ClientURLs: last(clients)}
	for entry := range strings.SplitSeq(last(founders), ",") {
		if name, url, ok := strings.Cut(entry, "="); ok && !slices.Contains(o.Founders, name) {
			if o.Founders = append(o.Founders, name); name == o.Name {
				o.PeerURLs = cmp.Or(o.PeerURLs, url)
			}
		}
	}
	for decimal := range strings.FieldsSeq(last(voters)) {
		if id, err := strconv.ParseUint(decimal, 10, 64); err == nil {
			o.Voters = append(o.Voters, strconv.FormatUint(id, 16))
		}
	}
	for _, m := range peer().FindAllStringSubmatch(log, -1) {
		if !slices.Contains(o.Peers, m[1]) {
			o.Peers = append(o.Peers, m[1])
		}
	}
	return o
}
