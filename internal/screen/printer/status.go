package printer

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/healthview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// StatusOptions configure the output of the status.
type StatusOptions struct {
	// Wide adds the columns of -o wide.
	Wide bool
	// NoHeaders prints only rows.
	NoHeaders bool
	// Namespaces adds each cluster's namespace.
	Namespaces bool
	// Color colours verdicts and the health of members.
	Color bool
	// Width is the width of the terminal, at which findings are wrapped. Zero disables wrapping.
	Width int
}

// WriteStatus prints each cluster as a line with the verdict and the reason, followed by a table of the members.
func WriteStatus(w io.Writer, reports []health.Report, o StatusOptions) error {
	rows := 0
	for _, r := range reports {
		rows += len(r.Members)
	}
	for i, r := range reports {
		if !o.NoHeaders {
			if i > 0 {
				if _, err := fmt.Fprintln(w); err != nil {
					return err
				}
			}
			if _, err := fmt.Fprintln(w, glanceOn(w, r, o)); err != nil {
				return err
			}
			if line := comparisonLine(r); line != "" {
				if _, err := fmt.Fprintln(w, line); err != nil {
					return err
				}
			}
			for _, t := range r.MemberTasks {
				if _, err := fmt.Fprintln(w, screen.Sanitize(TaskGlance(t))); err != nil {
					return err
				}
			}
		}
		if len(r.Members) == 0 {
			continue
		}
		t := memberTable(r, o, screen.Fitted(w) != nil && !o.NoHeaders)
		t.many = rows > manyRows
		if err := t.write(w, o.NoHeaders); err != nil {
			return err
		}
	}
	return nil
}

// lineWidth is the maximum length of a cluster's summary line, unless the terminal is wider. A terminal that can show the tables is at
// least this wide.
const lineWidth = 120

// Glance summarizes a cluster in one line, with the name in the form of an argument, the verdict, and the reason.
func Glance(r health.Report, o StatusOptions) string { return glance(r, o, max(lineWidth, o.Width)) }

// glanceOn is like Glance, but shortens the reason for a narrow terminal.
func glanceOn(w io.Writer, r health.Report, o StatusOptions) string {
	if screen.Fitted(w) == nil || o.Wide {
		return Glance(r, o)
	}
	width, _ := screen.Size(w)
	return glance(r, o, width)
}

// shortestReason is the length below which a reason is wrapped instead of shortened, because a shorter reason would not name the cause.
const shortestReason = 48

func glance(r health.Report, o StatusOptions, width int) string {
	name := r.Key.Argument()
	if o.Namespaces && r.Key.Namespace != "" {
		name += " -n " + r.Key.Namespace
	}
	name = screen.Sanitize(name) + ": "
	verdict := string(r.Verdict)
	used := len(name + verdict + ". ")
	reason := screen.Sanitize(r.Line(max(width, min(used+shortestReason, lineWidth)) - used))
	if o.Color {
		verdict = paint(verdict)
	}
	return strings.TrimRight(name+verdict+". "+reason, " ")
}

// TaskGlance summarizes an unfinished task in one line, without the task's message.
func TaskGlance(t model.MemberTask) string {
	text := fmt.Sprintf("task/%s: %s", t.Name, cmp.Or(t.Phase, "not picked up"))
	if t.Phase != "" && !task.Type(t.Type).Has(task.NotByMember) {
		text += fmt.Sprintf(", %d of %d members done", t.Done, t.Members)
	}
	if t.Step != "" {
		text += ", at " + t.Step
	}
	if t.Phase != string(v1alpha1.TaskRunning) && t.Reason != "" {
		text += " (" + t.Reason + ")"
	}
	if t.Desired == string(v1alpha1.DesiredPaused) && t.Phase != string(v1alpha1.TaskPaused) {
		text += ", will pause at the next safe point"
	}
	if t.Stalled != "" {
		text += ", stalled"
	}
	return text
}

const unknown = "<unknown>"

// memberColumns are the columns of the table. Wide columns are printed only with -o wide. Add new columns at the end, because scripts read
// columns by position.
var memberColumns = []struct {
	name  string
	wide  bool
	value func(m health.MemberReport, at time.Time) string
}{
	{"MEMBER", false, func(m health.MemberReport, _ time.Time) string { return memberName(m.Member) }},
	{columnAddress, false, func(m health.MemberReport, _ time.Time) string { return m.Address }},
	{columnRole, false, role},
	{columnState, false, func(m health.MemberReport, _ time.Time) string { return m.State.Or(unknown) }},
	{columnHealth, false, func(m health.MemberReport, _ time.Time) string { return string(m.Health) }},
	{"ID", false, func(m health.MemberReport, _ time.Time) string { return m.ID.Or(unknown) }},
	{"DB", false, func(m health.MemberReport, _ time.Time) string { return size(m.DBSize) }},
	{"IN-USE", false, func(m health.MemberReport, _ time.Time) string { return size(m.DBSizeInUse) }},
	{"QUOTA%", false, func(m health.MemberReport, _ time.Time) string { return share(m.DBSize, m.DBSizeQuota) }},
	{columnRevision, false, revision},
	{"LAG", false, func(m health.MemberReport, _ time.Time) string { return integer(m.Lag) }},
	{"PEER-TLS", false, func(m health.MemberReport, _ time.Time) string { return peerTLS(m.Member) }},
	{"VOLUME", false, func(m health.MemberReport, _ time.Time) string { return volume(m.Member) }},
	{"BACKUP", false, func(m health.MemberReport, at time.Time) string { return backup(m, at) }},
	{"SEEN", false, func(m health.MemberReport, at time.Time) string { return seen(lastSeen(m.Member), at) }},
	{"AGE", false, func(m health.MemberReport, at time.Time) string { return since(m.Created, at) }},
	{"REASON", true, func(m health.MemberReport, _ time.Time) string { return m.Reason }},
	{"SUBSTATE", true, func(m health.MemberReport, _ time.Time) string { return m.SubState.Or("") }},
	{"CLUSTER-ID", true, func(m health.MemberReport, _ time.Time) string { return m.ClusterID.Or(unknown) }},
	{"VERSION", true, func(m health.MemberReport, _ time.Time) string { return m.Version.Or(unknown) }},
	{"TERM", true, func(m health.MemberReport, _ time.Time) string { return integer(m.RaftTerm) }},
	{"INDEX", true, func(m health.MemberReport, _ time.Time) string { return integer(m.RaftIndex) }},
	{"APPLIED", true, func(m health.MemberReport, _ time.Time) string { return integer(m.RaftAppliedIndex) }},
	{"ALARMS", true, alarms},
	{"CERT", true, firstToExpire},
	{"FSYNC", true, func(m health.MemberReport, _ time.Time) string { return latency(m.Live.Value.Fsync) }},
	{"COMMIT", true, func(m health.MemberReport, _ time.Time) string { return latency(m.Live.Value.Commit) }},
	{"POD", true, func(m health.MemberReport, _ time.Time) string { return m.Pod }},
	{"NODE", true, func(m health.MemberReport, _ time.Time) string { return m.PodState.Value.Node }},
	{"CLAIM", true, func(m health.MemberReport, _ time.Time) string {
		return cmp.Or(m.Volume.Value.Claim, m.Claim.Value.Name)
	}},
	{"PV", true, func(m health.MemberReport, _ time.Time) string {
		return cmp.Or(m.Volume.Value.Name, m.Claim.Value.Volume)
	}},
	{"SOURCE", true, func(m health.MemberReport, _ time.Time) string { return string(m.Basis) }},
	{"PUBLISHED", true, func(m health.MemberReport, at time.Time) string { return since(m.Published.Or(time.Time{}), at) }},
}

// These columns are treated specially: columnAddress is shown only for externally managed members, and podColumns only for others.
const (
	columnAddress  = "ADDRESS"
	columnRole     = "ROLE"
	columnState    = "STATE"
	columnHealth   = "HEALTH"
	columnRevision = "REVISION"
)

var podColumns = []string{"VOLUME", "POD", "NODE", "CLAIM", "PV"}

// memberName returns the name of a member, with the prefix "source/" for a member of the source cluster.
func memberName(m model.Member) string {
	if m.SourceCluster {
		return "source/" + m.Name
	}
	return m.Name
}

// role returns the role of a member. The leader is marked, to stand out even without colour.
func role(m health.MemberReport, _ time.Time) string {
	if m.Role == leader {
		return leaderMark
	}
	return orUnknown(m.Role)
}

const (
	leader     = string(v1alpha1.SubStateLeader)
	leaderMark = "*" + leader
)

func memberTable(r health.Report, o StatusOptions, onTerminal bool) *Table {
	t := &Table{Rows: make([][]string, len(r.Members))}
	if onTerminal {
		t.mayOmit(o.Wide, healthview.OptionalColumns(r)...)
	}
	painted := map[int]bool{}
	for _, c := range memberColumns {
		needsPods := slices.Contains(podColumns, c.name) && len(r.External) > 0
		needsExternal := c.name == columnAddress && len(r.External) == 0
		if (c.wide && !o.Wide) || needsPods || needsExternal {
			continue
		}
		cells, filled := make([]string, len(r.Members)), false
		for i, m := range r.Members {
			cells[i] = c.value(m, r.At)
			if c.name == columnRevision && o.NoHeaders {
				cells[i] = integer(m.Revision) // Scripts expect a number.
			}
			if cells[i] != unknown {
				filled = true
			} else if m.SourceCluster {
				cells[i] = "" // The source cluster reports this value.
			}
			if onTerminal {
				cells[i] = terminalCell(r, m, c.name, cells[i])
			}
		}
		// Omit a column whose values are all unknown. Without headers, keep the column, because columns are then identified by position.
		if !filled && !o.Wide && !o.NoHeaders {
			continue
		}
		painted[len(t.Header)] = c.name == columnRole || c.name == columnHealth
		t.Header = append(t.Header, c.name)
		for i := range cells {
			t.Rows[i] = append(t.Rows[i], cells[i])
		}
	}
	if o.Color {
		t.Style = func(_, column int, cell string) string {
			if painted[column] {
				return paint(cell)
			}
			return cell
		}
	}
	return t
}

// terminalCell marks a role or a state that is only the last known one.
func terminalCell(r health.Report, m health.MemberReport, column, cell string) string {
	switch {
	case column == columnRole && m.Role != "" && (healthview.IsLastKnown(m, m.SubState) || healthview.IsFormerLeader(r, m)):
		return "was " + m.Role
	case column == columnState && cell == string(v1alpha1.StateStarted) && healthview.IsLastKnown(m, m.State):
		return "was " + cell
	default:
		return cell
	}
}

func orUnknown(s string) string {
	return cmp.Or(s, unknown)
}

// staleRevision is how much older than the member's last sign of life a revision can be before the revision's age is shown.
const staleRevision = 30 * time.Second

// revision returns the revision. The age is appended if the column SEEN would make the revision look more recent than it is.
func revision(m health.MemberReport, at time.Time) string {
	read := m.Revision.Time
	if !m.Revision.Known() || read.IsZero() || lastSeen(m.Member).Value.Sub(read) <= staleRevision {
		return integer(m.Revision)
	}
	return integer(m.Revision) + "(" + since(read, at) + ")"
}

func integer(f model.Fact[int64]) string {
	if !f.Known() {
		return unknown
	}
	return fmt.Sprint(f.Value)
}

// size formats a number of bytes, or returns <unknown>.
func size(f model.Fact[int64]) string {
	if !f.Known() {
		return unknown
	}
	return Bytes(f.Value)
}

// Bytes formats a number of bytes with a binary suffix and at most one decimal place, for example 20.5Mi.
func Bytes(n int64) string {
	units := []string{"", "Ki", "Mi", "Gi", "Ti", "Pi"}
	v, u := float64(n), 0
	for v >= 1024 && u < len(units)-1 {
		v, u = v/1024, u+1
	}
	if u == 0 {
		return resource.NewQuantity(n, resource.BinarySI).String()
	}
	return strings.TrimSuffix(fmt.Sprintf("%.1f", v), ".0") + units[u]
}

func share(part, whole model.Fact[int64]) string {
	if !part.Known() || !whole.Known() || whole.Value <= 0 {
		return unknown
	}
	return fmt.Sprintf("%d%%", int64(float64(part.Value)/float64(whole.Value)*100))
}

func onOff(f model.Fact[bool]) string {
	switch v, ok := f.Get(); {
	case !ok:
		return unknown
	case v:
		return "on"
	default:
		return "off"
	}
}

// peerTLS returns whether the running etcd uses peer TLS. If only the configured value is known, that value is returned in parentheses.
func peerTLS(m model.Member) string {
	if !m.PeerTLS.Known() && m.PeerTLSConfigured.Known() {
		return "(" + onOff(m.PeerTLSConfigured) + ")"
	}
	return onOff(m.PeerTLS)
}

// volume returns the class and size of the mounted file system. If the member does not publish these values, they are taken from the PVC.
func volume(m model.Member) string {
	class, size := m.Volume.Value.StorageClass, m.Volume.Value.Capacity
	class, size = cmp.Or(class, m.Claim.Value.StorageClass), cmp.Or(size, m.Claim.Value.Capacity, m.Claim.Value.Requested)
	switch {
	case !m.Volume.Known() && !m.Claim.Known():
		return unknown
	case class == "" && size == 0:
		return orUnknown(cmp.Or(m.Volume.Value.Claim, m.Claim.Value.Name))
	case size == 0:
		return class
	case class == "":
		return Bytes(size)
	default:
		return class + "/" + Bytes(size)
	}
}

// backup returns the age of the newest full or delta snapshot.
func backup(m health.MemberReport, at time.Time) string {
	switch t, known := m.Backup.Get(); {
	case !known:
		return unknown
	case t.IsZero():
		return "" // printed as <none>
	default:
		return since(t, at)
	}
}

// lastSeen returns the newest sign of life, which is the publisher's heartbeat, the sidecar's Lease, or a response from the member.
func lastSeen(m model.Member) model.Fact[time.Time] {
	newest := m.Heartbeat
	for _, f := range []model.Fact[time.Time]{m.Lease, {Value: m.ID.Time, Source: m.ID.Source}} {
		if f.Source == model.SourceLive || f.Source == model.SourceMemberLease {
			if !newest.Known() || f.Value.After(newest.Value) {
				newest = f
			}
		}
	}
	return newest
}

// alarms returns the member's alarms, "none", or <unknown>.
func alarms(m health.MemberReport, _ time.Time) string {
	a, ok := m.Alarms.Get()
	switch {
	case !ok:
		return unknown
	case len(a) == 0:
		return "none"
	default:
		return strings.Join(a, ",")
	}
}

func seen(f model.Fact[time.Time], at time.Time) string {
	switch t, ok := f.Get(); {
	case !ok:
		return unknown
	case t.IsZero():
		return "never"
	default:
		return since(t, at)
	}
}

// since returns an age as kubectl prints it. A time up to 10 s in the future counts as 0s, because clocks differ.
func since(t, at time.Time) string {
	switch d := at.Sub(t); {
	case t.IsZero() || at.IsZero():
		return unknown
	case d < -10*time.Second:
		return "future"
	case d < 0:
		return "0s"
	default:
		return duration.HumanDuration(d)
	}
}
