package logs

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Alarm returns the alarm that a message mentions, or an empty name. ends is true if the message says that the alarm was disarmed.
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

// State is the state of etcd at the end of a log.
type State int

// These are the values of State. Unclear means that the log shows none of the other states.
const (
	Unclear State = iota
	Working
	Leaderless
	Ended
)

var (
	// progress matches messages about events that require quorum.
	progress   = pattern(`ready to serve client requests|published local member|(?:elected|changed|became) leader|compact tree index|store\.index: compact`)
	leaderless = pattern(`is starting a new election|failed to publish local member|publish error|etcdserver: no leader|RAFT NO LEADER|lost leader`)
	ended      = pattern(`closed etcd server|received signal; shutting down|received terminated signal|data-dir used by this member must be removed`)
	begun      = pattern(`starting an etcd server|etcd Version: `)
)

// ShowsQuorum reports whether a message is about an event that requires quorum, such as the election of a leader.
func ShowsQuorum(e model.LogEntry) bool { return progress().MatchString(e.Text) }

// End returns the state at the end of etcd's log, and the index of the first message after etcd last worked.
func End(entries []model.LogEntry) (state State, since int) {
	restarted := false
	for i, e := range entries {
		switch {
		case state == Working && isSignal(e.Text):
			state, since, restarted = Ended, i, false // earlier messages did not cause the stop
		case e.Level == model.LogFatal, ended().MatchString(e.Text):
			state, restarted = Ended, false
		case begun().MatchString(e.Text):
			restarted = true
		case progress().MatchString(e.Text):
			state, since = Working, i+1
		case !leaderless().MatchString(e.Text):
		case state != Ended:
			state = Leaderless
		case restarted: // etcd has recovered from the earlier exit
			state, since = Leaderless, i
		}
	}
	return state, since
}

// Origin describes the member that wrote a log. An empty field means that the value is unknown.
type Origin struct {
	// IsEtcd is true if the log contains lines from etcd, or lines in one of etcd's formats.
	IsEtcd bool
	model.Host
	ID, ClusterID, Version string
	// Machine and Program come from the journal. Program is etcd, or one of the distributions k3s, rke2 and k0s.
	Machine, Program string
	// Address is the member's own end of a connection, or the node that talosctl has read the log from.
	Address string
	// Founders are the names in --initial-cluster. Members that have joined later are not among them.
	Founders []string
	// Voters are the IDs in the last raft configuration. Peers are the IDs that the member tried to reach.
	Voters, Peers []string
}

var (
	ofEtcd = pattern(`"caller":"(?:etcdmain|etcdserver|embed|rafthttp|mvcc|wal|v3rpc|membership|backend|snap|etcdhttp)/|"logger":"raft"|` +
		`(?m:^|[^:=] )(?:etcdmain|etcdserver|rafthttp|embed|mvcc|wal): |go\.etcd\.io/|"local-member-id"|slow fdatasync|alarm raised|\betcd \[flags\]|` +
		`\betcd\b.* ==> |\{"level":"\w+",|\d [CEWNI] \| |(?m:^(?:panic|fatal error): )|` +
		`health check for peer |rejected connection from "|is starting a new election|etcd Version: |sync duration of |failed to send out heartbeat|` +
		`msg="(?:Failed to test (?:data store|etcd) connection|[^"]*\betcd cluster)`)
	hostName = pattern(`^([\w.-]+)$`)
	ownName  = pattern(`"(?:starting an|closing|closed) etcd server".*?"name":"([\w.-]+)|"--name=([\w.-]+)|(?:embed|etcdserver|etcd\[\d+\]): name = ([\w.-]+)|` +
		`attributes":"\{Name:([\w.-]+)|\], expect: ([\w.-]+)=`)
	ownID    = pattern(`"local-member-id":"([0-9a-f]+)|\b([0-9a-f]{12,16}) is starting a new election`)
	cluster  = pattern(`"cluster-id":"([0-9a-f]{2,})|starting member [0-9a-f]+ in cluster ([0-9a-f]+)`)
	version  = pattern(`(?:"etcd-version":"|etcd Version: )(\d[\w.-]*)`)
	dataDir  = pattern(`(?:"data-dir":"|"--data-dir=|: data dir = )(/[\w./-]+)`)
	walDir   = pattern(`(?:"wal-dir":"|"--wal-dir=)(/[\w./-]+)`)
	peerURLs = pattern(`initial-advertise-peer-urls(?:":\["|=)(https?://[\w.:\[\]-]+)`)
	clients  = pattern(`advertise-client-urls(?:":\["|=)(https?://[\w.:\[\]-]+)`)
	founders = pattern(`(?:initial-cluster(?:":"|=)|ETCD_INITIAL_CLUSTER(?:","variable-value":"|=))([\w.:=/,\[\]-]+)`)
	voters   = pattern(`switched to configuration voters=\(([\d ]+)\)`)
	peer     = pattern(`(?:"remote-peer-id":"|Vote request to |health check for peer )([0-9a-f]{12,16})`)

	// ownAddress matches the prefix of talosctl, and the local end in an error of Go's package net. JSON may escape the arrow.
	ownAddress = pattern(`(?m)^([\w.:-]+): \{"level"|(?:read|write) tcp \[?([\w.:]+?)\]?:\d+-(?:>|\\u003e)`)
	// flagAndValue matches a flag whose value is the next argument.
	flagAndValue = pattern(`"--?([\w-]+)", ?"([^"-])`)
	stackFrame   = pattern(`\S+\.(?:go|s):\d+ \+0x[0-9a-f]+`)
)

// WithCutCrash appends a fatal entry if the log ends with a stack trace but lacks the message that preceded the trace.
func WithCutCrash(log string, entries []model.LogEntry) []model.LogEntry {
	lines := tail(log)
	recovered := strings.Contains(log, "panic serving")
	if state, _ := End(entries); state != Unclear || recovered || !stackFrame().MatchString(lines[len(lines)-1]) {
		return entries
	}
	text := stackFrame().FindString(log) + " (in a stack trace whose cause is cut off: save more of the log)"
	return append(slices.Clone(entries), model.LogEntry{Level: model.LogFatal, Text: Quote(text)})
}

// writerOf returns the last line from etcd, or from a distribution that runs etcd. found is false if no such line mentions etcd.
func writerOf(log string) (writer unwrappedLine, found bool) {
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

// OriginOf extracts the member's settings from a log. If etcd started several times, the last start is used.
func OriginOf(log string) Origin {
	writer, tagged := writerOf(log)
	log = strings.ReplaceAll(log, `\"`, `"`) // Docker, the journal and k0s quote the lines
	// An alarm concerns the whole cluster, so a client's log is evidence too.
	isOfEtcd := tagged || strings.Contains(log, "database space exceeded") || ofEtcd().MatchString(ofClient().ReplaceAllString(log, ""))
	if !isOfEtcd || EtcdctlError(log) != "" {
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
	o.Address, o.ClusterID = last(ownAddress), last(cluster)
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
