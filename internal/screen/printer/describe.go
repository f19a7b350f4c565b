package printer

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// WriteMember prints everything that is known about one member, including the source and age of the information, the findings and the
// transitions.
func WriteMember(w io.Writer, r health.Report, m health.MemberReport, o StatusOptions) error {
	d := description{}
	d.line("Name", m.Name)
	d.line("Namespace", r.Key.Namespace)
	d.line("Cluster", r.Key.Argument())
	for _, t := range r.MemberTasks {
		d.line("Task", strings.TrimPrefix(TaskGlance(t), "task/"))
	}
	switch {
	case m.Address != "":
		d.line("Address", m.Address+" (externally managed)")
	case m.SourceCluster:
		d.line("Pod", "<none> (member of the source cluster)")
	default:
		d.line("Pod", m.Pod)
	}
	word := string(m.Health)
	if o.Color {
		word = paint(word)
	}
	d.styled("Health", word)
	if m.Reason != "" {
		d.line("Reason", m.Reason)
		d.line("Message", m.Message)
	}
	d.line("Role", orUnknown(m.Role))
	d.line("State", m.State.Or(unknown))
	d.line("Sub-State", m.SubState.Or("<none>"))
	d.line("ID", m.ID.Or(unknown))
	d.line("Cluster ID", m.ClusterID.Or(unknown))
	d.line("Version", m.Version.Or(unknown))
	d.line("Peer TLS", onOff(m.PeerTLS))
	if m.PeerTLSConfigured.Known() || r.PeerTLSWanted.Known() {
		d.line("  Configured", onOff(m.PeerTLSConfigured))
		d.line("  Desired", onOff(r.PeerTLSWanted))
	}
	for _, c := range m.Certificates() {
		d.line("Certificate", fmt.Sprintf("%s, valid until %s (%s)", c.Use, c.NotAfter.UTC().Format("2006-01-02T15:04:05Z"), validity(c, r.At)))
	}
	d.line("Alarms", alarms(m, r.At))
	d.section("Database")
	d.line("  Size", size(m.DBSize))
	d.line("  In Use", size(m.DBSizeInUse))
	d.line("  Quota", size(m.DBSizeQuota)+" ("+share(m.DBSize, m.DBSizeQuota)+" used)")
	d.line("  Revision", integer(m.Revision))
	d.section("Raft")
	d.line("  Term", integer(m.RaftTerm))
	d.line("  Index", integer(m.RaftIndex))
	d.line("  Applied", integer(m.RaftAppliedIndex))
	d.line("  Lag", integer(m.Lag))
	if m.Address == "" && !m.SourceCluster {
		d.volume(m)
	}
	d.operations(m, r.At)
	d.observed(r, m)
	d.section("Source")
	d.line("  Type", orUnknown(string(m.Basis)))
	if at, ok := m.Published.Get(); ok {
		d.line("  Published", at.UTC().Format("2006-01-02T15:04:05Z")+" ("+since(at, r.At)+" ago)")
	}
	d.line("  Last Seen", ago(seen(lastSeen(m.Member), r.At)))
	if m.Unobserved != "" {
		d.line("  Not Read", m.Unobserved)
	}
	d.condition("Ready", m.Ready, r.At)
	d.condition("Data Corrupt", m.DataCorrupt, r.At)

	findings := slices.DeleteFunc(slices.Clone(r.Findings), func(f health.Finding) bool { return f.Subject != m.Name })
	fmt.Fprintf(&d, "Findings:%s\n", noneIf(len(findings) == 0))
	for _, f := range findings {
		fmt.Fprintf(&d, "  %s %s: %s\n", strings.ToUpper(string(f.Severity)), f.Code, screen.Sanitize(f.Message))
	}
	fmt.Fprintf(&d, "Transitions:%s\n", noneIf(len(m.Transitions) == 0))
	if _, err := io.WriteString(w, d.String()); err != nil || len(m.Transitions) == 0 {
		return err
	}
	only := r
	only.Members = []health.MemberReport{m}
	width, _ := screen.Size(screen.BufferFor(w))
	table := screen.NewBuffer(width - 2) // The table is indented.
	if err := WriteTimeline(table, Timeline([]health.Report{only}), r.At, StatusOptions{Wide: true}); err != nil {
		return err
	}
	_, err := io.WriteString(w, indent(table.String()))
	return err
}

func (d *description) condition(name string, f model.Fact[model.Condition], now time.Time) {
	if c, ok := f.Get(); ok {
		d.line(name, strings.TrimSuffix(fmt.Sprintf("%s (%s), for %s: %s", c.Status, c.Reason, since(c.Since, now), c.Message), ": "))
	}
}

// operations prints the member's last restoration, defragmentation and action.
func (d *description) operations(m health.MemberReport, now time.Time) {
	add := func(name string, p model.Progress, message string) {
		text := strings.TrimSpace(p.Type+" "+p.Status) + reason(p.Reason)
		if at := cmp.Or(p.End, p.Start); !at.IsZero() {
			text += ", " + since(at, now) + " ago"
		}
		d.line(name, strings.TrimSuffix(text+": "+markReconstructed(message, p.Reconstructed), ": "))
	}
	if r := m.Restoration; r != nil {
		add("Restoration", r.Progress, r.Message)
	}
	if f := m.Defragmentation; f != nil {
		add("Defragmentation", f.Progress, describeDefragmentation(f))
	}
	if a := m.Action; a != nil {
		add("Action", *a, a.Message)
	}
}

// volume prints the volume that the member publishes.
func (d *description) volume(m health.MemberReport) {
	d.section("Volume")
	if v, ok := m.Volume.Get(); ok {
		d.line("  Claim", orUnknown(v.Claim))
		d.line("  Claim UID", orUnknown(v.ClaimUID))
		d.line("  Volume", orUnknown(v.Name))
		d.line("  Handle", orUnknown(v.Handle))
		d.line("  Storage Class", orUnknown(v.StorageClass))
		d.line("  Capacity", Bytes(v.Capacity))
		if v.AvailableKnown {
			d.line("  Available", Bytes(v.Available))
		}
	} else {
		d.line("  Claim", unknown)
	}
}

// observed prints what Kubernetes objects show about a member, and the member's own responses.
func (d *description) observed(r health.Report, m health.MemberReport) {
	if c, ok := m.Claim.Get(); ok {
		d.section("Claim")
		d.line("  Name", c.Name)
		d.line("  UID", orUnknown(c.UID))
		d.line("  Phase", orUnknown(c.Phase))
		if !c.Deleting.IsZero() {
			d.line("  Being Deleted", "for "+since(c.Deleting, r.At))
		}
		d.line("  Volume", orUnknown(c.Volume))
		d.line("  Reclaim Policy", orUnknown(c.ReclaimPolicy))
		d.line("  Storage Class", orUnknown(c.StorageClass))
		d.line("  Requested", Bytes(c.Requested))
	}
	if p, ok := m.PodState.Get(); ok {
		d.section("Pod Status")
		d.line("  Phase", orUnknown(p.Phase)+reason(p.Reason))
		d.line("  Node", orUnknown(p.Node))
		if !p.Deleting.IsZero() {
			d.line("  Being Deleted", "until "+p.Deleting.UTC().Format("2006-01-02T15:04:05Z"))
		}
		state := orUnknown(p.Etcd.State) + reason(p.Etcd.Reason)
		if !p.Etcd.Since.IsZero() {
			state += " for " + since(p.Etcd.Since, r.At)
		}
		d.line("  Etcd", fmt.Sprintf("%s, ready: %t, restarts: %d", state, p.Etcd.Ready, p.Etcd.Restarts))
	}
	if t, ok := m.Lease.Get(); ok {
		d.section("Lease")
		d.line("  Renewed", ago(seen(m.Lease, r.At)))
		if !t.IsZero() {
			d.line("  Role", orUnknown(m.LeaseRole.Value))
		}
	}
	if e, ok := m.EtcdStatus.Get(); ok {
		d.section("Etcd Status")
		d.line("  Status", orUnknown(e.Status)+reason(e.Reason)+", for "+since(e.Since, r.At))
		d.line("  ID", orUnknown(e.ID))
		d.line("  Role", orUnknown(e.Role))
	}
	if b, ok := r.Backups.Get(); ok {
		d.section("Backups")
		d.line("  Full", snapshot(b.Full, r.At))
		d.line("  Delta", snapshot(b.Delta, r.At))
	}
	if s, ok := r.Schedule.Get(); ok {
		d.section("Snapshots")
		d.line("  CronJob", s.CronJob+" ("+s.Cron+")")
		if s.Bucket != "" {
			d.line("  Bucket", s.Bucket)
		} else {
			d.line("  Claim", orUnknown(s.Claim))
		}
		last := "<none>"
		if !s.Last.IsZero() {
			last = since(s.Last, r.At) + " ago"
		}
		d.line("  Last", last)
	}
	if l, ok := m.Live.Get(); ok {
		d.section("Live")
		d.line("  Endpoint", orUnknown(l.Endpoint))
		if l.Err != "" {
			d.line("  Error", l.Err)
		}
		d.line("  Serves", fmt.Sprint(l.Serves))
		if l.ServeErr != "" {
			d.line("  Reason", l.ServeErr)
		}
		d.line("  Leader", orUnknown(l.Leader))
		d.line("  Fsync", latency(l.Fsync))
		d.line("  Commit", latency(l.Commit))
		for _, e := range l.List {
			kind := "voter"
			if e.Learner {
				kind = "learner"
			}
			d.line("  Member", fmt.Sprintf("%s %s, %s, %s", e.ID, orUnknown(e.Name), kind, strings.Join(e.PeerURLs, " ")))
		}
		if l.Hash != nil {
			d.line("  Hash", fmt.Sprintf("%x at revision %d, compacted at %d", l.Hash.Hash, l.Hash.Revision, l.Hash.CompactRevision))
		}
	}
}

func reason(word string) string {
	if word == "" {
		return ""
	}
	return " (" + word + ")"
}

func snapshot(s model.Snapshot, at time.Time) string {
	if s.Time.IsZero() {
		return unknown
	}
	return fmt.Sprintf("%s ago, up to revision %d", since(s.Time, at), s.Revision)
}

func noneIf(none bool) string {
	if none {
		return "  <none>"
	}
	return ""
}

// ago appends "ago" to an age.
func ago(age string) string {
	if age == "never" || age == unknown {
		return age
	}
	return age + " ago"
}

func indent(text string) string {
	return "  " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n  ") + "\n"
}

// description is a list of names and values, one per line.
type description struct{ strings.Builder }

func (d *description) line(name, value string) { d.styled(name, screen.Sanitize(value)) }

// styled is like line, for a value that is already sanitised.
func (d *description) styled(name, value string) {
	fmt.Fprintf(d, "%-18s %s\n", name+":", value)
}

func (d *description) section(name string) { fmt.Fprintf(d, "%s:\n", name) }
