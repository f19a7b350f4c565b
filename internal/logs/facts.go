package logs

import (
	"cmp"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These patterns extract values from the messages of etcd's text logger. zap logs the same values as fields.
var (
	tookInText   = pattern(`(?:sync duration of |took too long \()(\d[\w.µ]*)`)
	peerInText   = pattern(`(?:\b(?:peer|member|dial)|Vote request to|VoteResp(?: rejection)? from) ([0-9a-f]{12,16})\b`)
	dialled      = pattern(`https?://([\w.:\[\]-]+:\d+)|dial tcp (\S+:\d+)|(?:read|write) tcp \S+->(\S+:\d+)|lookup ([\w.-]+)`)
	remoteInText = pattern(`rejected connection from "([^"]+)"`)
	commitInText = pattern(`restarting member .* at commit index (\d+)`)
	memberID     = pattern(`^([0-9a-f]{1,16})$`)
)

// group returns the first non-empty group of a match, or an empty string if there is no match.
func group(p func() *regexp.Regexp, text string) string {
	if m := p().FindStringSubmatch(text); m != nil {
		return cmp.Or(m[1:]...)
	}
	return ""
}

// withFacts fills in the structured fields of a log entry.
func withFacts(e model.LogEntry, fields map[string]string) model.LogEntry {
	if e.Level > model.LogInfo {
		e.Took, _ = time.ParseDuration(cmp.Or(fields["took"], group(tookInText, e.Text))) // most messages have no duration
	}
	e.NoData = fields["member-initialized"] == "false"
	e.IsRootRefused = strings.Contains(e.Text, "invalid authentication request to user root ") ||
		(fields["user"] == "root" && strings.Contains(e.Text, "invalid user ID or password"))
	number := func(texts ...string) int64 {
		n, _ := strconv.ParseInt(cmp.Or(texts...), 10, 64) // Most messages have no such number.
		return n
	}
	e.InUse = number(fields["backend-size-in-use-bytes"], fields["current-db-size-in-use-bytes"])
	e.Quota = number(fields["quota-backend-bytes"], fields["quota-size-bytes"])
	e.CommitIndex = number(fields["commit-index"], group(commitInText, e.Text))
	if change, err := strconv.ParseInt(fields["current-db-size-bytes-diff"], 10, 64); err == nil {
		size, _ := strconv.ParseInt(fields["current-db-size-bytes"], 10, 64)
		e.FreedNothing = -change < size/100
	}
	id := cmp.Or(fields["remote-peer-id"], fields["remote-member-id"], fields["peer-id"], fields["removed-remote-peer-id"])
	if e.Peer.ID = cmp.Or(group(memberID, id), group(peerInText, e.Text)); e.Peer.ID != "" {
		e.Peer.Address = group(dialled, e.Text)
	}
	if strings.Contains(e.Text, "rejected connection") {
		e.Rejected = model.Rejection{
			OnPeerPort:    strings.Contains(e.Text, "on peer endpoint"),
			NoCertificate: strings.Contains(e.Text, "didn't provide a certificate"),
			ByRemote:      strings.Contains(e.Text, "remote error: "),
		}
		if host, _, _ := net.SplitHostPort(cmp.Or(fields["remote-addr"], group(remoteInText, e.Text))); net.ParseIP(host) != nil {
			e.Rejected.From = host
		}
	}
	return e
}

// maxRemotes is how many addresses of rejected connections a message keeps.
const maxRemotes = 5

// addRepeat counts an earlier message of the same kind. The message with the longest duration is the one that is quoted.
func addRepeat(last *model.LogEntry, earlier model.LogEntry) {
	last.Repeats++
	if earlier.Took > last.Took {
		last.Took, last.Text = earlier.Took, Quote(earlier.Text)
	}
	from, known := earlier.Rejected.From, strings.Fields(last.Rejected.From)
	if from != "" && len(known) < maxRemotes && !slices.Contains(known, from) {
		last.Rejected.From = strings.Join(slices.Sorted(slices.Values(append(known, from))), " ")
	}
}

// connections is the set of peers to which a member connected later in the log. The log is read backwards.
type connections map[string]bool

// isResolvedLater records a successful connection, and reports whether e is a certificate error that a later connection to a peer has made
// obsolete.
func (c connections) isResolvedLater(e model.LogEntry) bool {
	if strings.Contains(e.Text, "became active") {
		c[e.Peer.ID] = true
	}
	connected := (e.Peer.ID != "" && c[e.Peer.ID]) || (e.Rejected.OnPeerPort && len(c) > 0)
	return connected && e.Level < model.LogFatal && strings.Contains(e.Text, "certificate")
}

// shortRun is the longest serving time for which a run of etcd counts as short.
const shortRun = 10 * time.Minute

// markStops annotates each message about a signal with how long etcd had served, and with the number of consecutive short runs.
func markStops(entries []model.LogEntry) {
	var since time.Time
	stops := 0
	for i := range entries {
		switch e := &entries[i]; {
		case strings.Contains(e.Text, "ready to serve client requests"):
			since = e.Time
		case e.Level == model.LogFatal:
			since, stops = time.Time{}, 0
		case !isSignal(e.Text):
		case since.IsZero() || e.Time.Before(since):
			stops = 0
		default:
			e.Served, since = e.Time.Sub(since), time.Time{}
			if stops++; e.Served > shortRun {
				stops = 0
			}
			e.ShortRuns = stops
		}
	}
}

func isSignal(text string) bool { return strings.Contains(text, "signal") && ended().MatchString(text) }

var (
	peerFails   = pattern(`failed to reach the peer|prober detected unhealthy|health check for peer|failed to get version|cannot get the version of member`)
	peerSettled = pattern(`became active|removed (?:remote )?(?:peer|member)`)
)

// MissedPeers returns one message for each peer that, at the end of the log, is still unreachable or does not respond to vote requests. The
// messages are sorted by peer ID.
func MissedPeers(entries []model.LogEntry) []model.LogEntry {
	const triedWithin = 15 * time.Second // etcd tries every 4 or 5 s
	var end time.Time
	for _, e := range entries {
		if e.Time.After(end) {
			end = e.Time
		}
	}
	state, _ := End(entries)
	var failed, asked []model.LogEntry
	voted := map[string]bool{}
	for _, e := range entries {
		switch {
		case e.Peer.ID == "", !e.Time.IsZero() && end.Sub(e.Time) > triedWithin:
		case peerFails().MatchString(e.Text):
			failed = append(failed, e)
		case peerSettled().MatchString(e.Text):
			failed = slices.DeleteFunc(failed, func(f model.LogEntry) bool { return f.Peer.ID == e.Peer.ID })
		case strings.Contains(e.Text, "VoteResp"):
			voted[e.Peer.ID] = true
		case strings.Contains(e.Text, "Vote request to") && state == Leaderless:
			asked = append(asked, e)
		}
	}
	slices.SortStableFunc(failed, func(a, b model.LogEntry) int { return b.Repeats - a.Repeats })
	missed := slices.Concat(failed, slices.DeleteFunc(asked, func(e model.LogEntry) bool { return voted[e.Peer.ID] }))
	slices.SortStableFunc(missed, func(a, b model.LogEntry) int { return cmp.Compare(a.Peer.ID, b.Peer.ID) })
	return slices.CompactFunc(missed, func(a, b model.LogEntry) bool { return a.Peer.ID == b.Peer.ID })
}
