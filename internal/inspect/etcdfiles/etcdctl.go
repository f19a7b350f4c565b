package etcdfiles

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Output is what etcdctl has printed for 'endpoint status', 'endpoint health', 'member list' and 'alarm list', or talosctl for the same queries.
type Output struct {
	statuses []status
	checks   []check
	list     []model.Listed
	alarms   []model.Alarm

	clientErrors []clientError
	isFromTalos  bool
	// problems describe the input that could not be parsed. isPartial is true if some of that input may be about members.
	problems  []model.Problem
	isPartial bool
}

// status is the response of one endpoint. Numbers that the output format lacks are 0.
type status struct {
	endpoint, id, clusterID, version, errors           string
	leads, learner                                     bool
	size, inUse, quota, revision, term, index, applied int64
	// hidesErrors is true if the output format does not show whether the member has a leader.
	hidesErrors bool
	// node is the node that talosctl has queried. It is empty for etcdctl.
	node string
}

// complaints returns the text of the status errors that are neither an alarm nor a missing leader. It returns nil if there is none.
func (s status) complaints() []string {
	rest := strings.Trim(alarmText.ReplaceAllString(strings.ReplaceAll(logs.Quote(s.errors), noLeader, ""), ""), ", ")
	if rest == "" {
		return nil
	}
	return []string{rest}
}

// check is the result of a health check, or the failure of a status request.
type check struct {
	endpoint, err string
	// reason is what the client has logged about the failure. node is as in status. Both can be empty.
	reason, node string
	// isStatus is true for the failure of a status request.
	isStatus bool
}

// Empty reports whether nothing was recognised.
func (o *Output) Empty() bool { return len(o.statuses)+len(o.checks)+len(o.list)+len(o.alarms) == 0 }

var (
	healthLine = regexp.MustCompile(`^(\S+:\d+)/? is (?:healthy: successfully|unhealthy: (?:failed to [\w ]+: )?(.+))`)
	failedLine = regexp.MustCompile(`^Failed to get the status of endpoint (\S+) \((.+)\)`)
	alarmText  = regexp.MustCompile(`(?:memberID:(\d+) +)?alarm:([A-Z]+)`)
	hexID      = regexp.MustCompile(`^[0-9a-f]{1,16}$`)
	address    = regexp.MustCompile(`^\S+:\d+/?$`)
	// These patterns match the output of 'cluster-health' and 'member list' in the v2 API.
	v2Health = regexp.MustCompile(`^member [0-9a-f]+ is (healthy|unhealthy|unreachable): (?:got \w+ result from |\[)(http[^\s\]]+)`)
	v2Member = regexp.MustCompile(`^([0-9a-f]{1,16})(?:\[unstarted\]:|: name=(\S+)) peerURLs=(\S+)(?: clientURLs=(\S*))?`)
)

// readLine parses a line, and reports whether the line was recognised.
func (o *Output) readLine(line string) bool {
	if m := healthLine.FindStringSubmatch(line); m != nil {
		o.addCheck(m[1], m[2])
	} else if m := failedLine.FindStringSubmatch(line); m != nil {
		o.addCheck(m[1], m[2])
		o.checks[len(o.checks)-1].isStatus = true
	} else if m := v2Health.FindStringSubmatch(line); m != nil {
		o.addCheck(m[2], strings.TrimPrefix(m[1], "healthy"))
	} else if m := v2Member.FindStringSubmatch(line); m != nil {
		o.addListed(model.Listed{ID: m[1], Name: m[2], PeerURLs: urls(m[3]), ClientURLs: urls(m[4])})
	} else if strings.HasPrefix(line, "memberID:") {
		o.addAlarms(line)
	} else if line = strings.ReplaceAll(line, "│", "|"); strings.HasPrefix(line, "|") {
		return o.readRow(strings.Split(strings.Trim(line, "|"), "|"))
	} else {
		return o.readTalosLine(line) || o.readRow(strings.Split(line+" ", ", "))
	}
	return true
}

func urls(cell string) []string { return strings.Fields(strings.ReplaceAll(cell, ",", " ")) }

func (o *Output) addCheck(endpoint, err string) {
	o.checks = append(o.checks, check{endpoint: endpoint, err: logs.InnermostError(err)})
}

func (o *Output) addAlarms(text string) {
	for _, m := range alarmText.FindAllStringSubmatch(text, -1) {
		id, _ := strconv.ParseUint(m[1], 10, 64) // an alarm may lack a member ID
		o.alarms = append(o.alarms, model.Alarm{MemberID: hex(id), Type: m[2]})
	}
}

func (o *Output) addListed(l model.Listed) {
	o.list = append(slices.DeleteFunc(o.list, func(old model.Listed) bool { return old.ID == l.ID }), l)
}

func isBool(cell string) bool { return cell == "true" || cell == "false" }

// readRow recognises a row by its cells, since the simple format has no header.
func (o *Output) readRow(cells []string) bool {
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	switch n := len(cells); {
	case n < 4:
		return false
	case n >= 5 && hexID.MatchString(cells[0]) && strings.HasSuffix(cells[1], "started"):
		o.addListed(model.Listed{ID: cells[0], Name: cells[2], PeerURLs: urls(cells[3]), ClientURLs: urls(cells[4]), Learner: cells[n-1] == "true"})
	case cells[0] == "" && n == 4 && len(o.checks) > 0: // a table breaks long errors into several rows
		last := &o.checks[len(o.checks)-1]
		last.err = logs.Quote(last.err + " " + cells[3])
	case cells[0] == "" && n > 6 && len(o.statuses) > 0:
		o.statuses[len(o.statuses)-1].errors += " " + strings.Join(cells, "")
	case !address.MatchString(cells[0]):
		return false
	case cells[1] == "true":
		o.addCheck(cells[0], "")
	case cells[1] == "false":
		o.addCheck(cells[0], cmp.Or(cells[3], "unhealthy"))
	default:
		return hexID.MatchString(cells[1]) && o.readStatus(cells)
	}
	return true
}

// readStatus parses a row of 'endpoint status'. Before etcdctl 3.4, a row has seven columns. Since 3.6, there are more sizes before IS
// LEADER, and two columns after ERRORS.
func (o *Output) readStatus(cells []string) bool {
	at := slices.IndexFunc(cells, isBool)
	if at == 4 && len(cells) == 7 && parseAmount(cells[5]) > 0 {
		o.statuses = append(o.statuses, status{
			endpoint: cells[0], id: cells[1], version: cells[2], size: parseAmount(cells[3]), leads: cells[4] == "true",
			term: parseAmount(cells[5]), index: parseAmount(cells[6]), hidesErrors: true,
		})
		return true
	}
	if at < 4 || len(cells) < at+6 || !isBool(cells[at+1]) {
		return false
	}
	s := status{endpoint: cells[0], id: cells[1], version: cells[2], size: parseAmount(cells[3]), leads: cells[at] == "true", learner: cells[at+1] == "true"}
	s.term, s.index, s.applied = parseAmount(cells[at+2]), parseAmount(cells[at+3]), parseAmount(cells[at+4])
	errors := cells[at+5:]
	if at == 8 {
		s.size, s.inUse, s.quota = parseAmount(cells[4]), parseAmount(cells[5]), parseAmount(cells[7])
		errors = errors[:max(1, len(errors)-2)]
	}
	s.errors = strings.Join(errors, " ")
	o.statuses = append(o.statuses, s)
	return true
}

// parseAmount parses a number, or a size such as "2.1 GB". The result is 0 for any other text.
func parseAmount(cell string) int64 {
	number, unit, _ := strings.Cut(cell, " ")
	n, err := strconv.ParseFloat(number, 64)
	if err != nil {
		return 0
	}
	return int64(n * map[string]float64{"": 1, "B": 1, "kB": 1e3, "MB": 1e6, "GB": 1e9, "TB": 1e12}[unit])
}

func hex(id uint64) string { return strconv.FormatUint(id, 16) }

// jsonID is an ID in JSON output. etcdctl prints a number by default, and a string with --hex.
type jsonID string

// UnmarshalJSON converts either form to hexadecimal.
func (id *jsonID) UnmarshalJSON(raw []byte) error {
	base := 10
	if raw[0] == '"' {
		base = 16
	}
	n, err := strconv.ParseUint(strings.Trim(string(raw), `"`), base, 64)
	*id = jsonID(hex(n))
	return err
}

type jsonEndpoint struct {
	Endpoint, Error string
	Health          *bool
	Status          *struct {
		Header struct {
			Cluster  jsonID `json:"cluster_id"`
			Member   jsonID `json:"member_id"`
			Revision int64
		}
		Version                               string
		Leader                                jsonID
		IsLearner                             bool
		Errors                                []string
		DBSize, DBSizeInUse, DBSizeQuota      int64
		RaftTerm, RaftIndex, RaftAppliedIndex int64
	}
}

// readJSON parses the JSON value at the start of text. The result is the value's length, or 0 if the value is invalid.
func (o *Output) readJSON(text string) int {
	var endpoints []jsonEndpoint
	var answer struct {
		Members []struct {
			ID                   jsonID
			Name                 string
			PeerURLs, ClientURLs []string
			IsLearner            bool
		}
		Alarms []struct {
			MemberID jsonID
			Alarm    int
		}
	}
	var into any = &answer
	if strings.TrimSpace(text)[0] == '[' {
		into = &endpoints
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	if decoder.Decode(into) != nil {
		return 0
	}
	for _, m := range answer.Members {
		o.addListed(model.Listed{ID: string(m.ID), Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.IsLearner})
	}
	for _, a := range answer.Alarms {
		if name := cmp.Or(map[int]string{1: "NOSPACE", 2: "CORRUPT"}[a.Alarm], strconv.Itoa(a.Alarm)); a.Alarm != 0 {
			o.alarms = append(o.alarms, model.Alarm{MemberID: string(a.MemberID), Type: name})
		}
	}
	for _, e := range endpoints {
		switch s := e.Status; {
		case s != nil:
			if s.Leader == "" || s.Leader == "0" {
				s.Errors = append(s.Errors, noLeader)
			}
			o.statuses = append(o.statuses, status{
				endpoint: e.Endpoint, id: string(s.Header.Member), clusterID: string(s.Header.Cluster), version: s.Version, errors: strings.Join(s.Errors, " "),
				leads: s.Leader == s.Header.Member, learner: s.IsLearner, size: s.DBSize, inUse: s.DBSizeInUse, quota: s.DBSizeQuota,
				revision: s.Header.Revision, term: s.RaftTerm, index: s.RaftIndex, applied: s.RaftAppliedIndex,
			})
		case e.Health == nil:
		case *e.Health:
			o.addCheck(e.Endpoint, "")
		default:
			o.addCheck(e.Endpoint, cmp.Or(e.Error, "unhealthy"))
		}
	}
	return int(decoder.InputOffset())
}

const noLeader = "etcdserver: no leader"

// MemberList returns the member list, or nil if there is none. isAll is true if the output has nothing else.
func (o *Output) MemberList() (list []model.Listed, isAll bool) {
	return o.list, len(o.statuses)+len(o.checks)+len(o.alarms)+len(o.problems) == 0
}
