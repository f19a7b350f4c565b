package printer

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// WriteTask prints the result of a task: its phase and reason, each member before and after, and the evidence.
func WriteTask(w io.Writer, t *v1alpha1.EtcdMemberTask, now time.Time) error {
	var b strings.Builder
	typ, _ := task.TypeOf(t.Spec.Config)
	writeOutcome(&b, t, now)
	if why := task.Stalled(t); why != "" {
		fmt.Fprintln(&b, Sanitize("Stalled: "+why))
	}
	if _, err := io.WriteString(w, b.String()); err != nil {
		return err
	}
	if !typ.Has(task.LeavesMembers) {
		if err := taskMembers(t, typ, now).Write(w); err != nil {
			return err
		}
	}
	b.Reset()
	writeEvidence(&b, t.Status.Evidence, t.Status.Baseline)
	writeChanges(&b, t)
	writeKept(&b, t)
	writeRestarts(&b, t)
	WriteLeft(&b, t)
	return trimLines(w, strings.NewReader(b.String()))
}

// writeOutcome prints TaskLine. A successful restore has several instructions, so each further sentence gets its own line.
func writeOutcome(b *strings.Builder, t *v1alpha1.EtcdMemberTask, now time.Time) {
	line, message := Sanitize(TaskLine(t, now)), Sanitize(t.Status.Message)
	if t.Spec.Config.Restore != nil && t.Status.Phase == v1alpha1.TaskSucceeded {
		line = strings.TrimSuffix(line, message) + strings.ReplaceAll(message, ". ", ".\n  ")
	}
	fmt.Fprintln(b, line)
}

// writeRestarts names the members that restarted although the task had not stopped them.
func writeRestarts(b *strings.Builder, t *v1alpha1.EtcdMemberTask) {
	if names := t.Status.RestartedMembers; len(names) > 0 {
		fmt.Fprintln(b, Sanitize(fmt.Sprintf("Restarted unexpectedly: %s. To check the cluster, run %s",
			plural.Enumerate(names), advice.Plugin("doctor").For(task.Key(t)).With("--live").Quoted())))
	}
}

// TaskLine summarizes a task in one line.
func TaskLine(t *v1alpha1.EtcdMemberTask, now time.Time) string {
	text := fmt.Sprintf("task/%s on %s: %s", t.Name, task.Key(t).Argument(), cmp.Or(string(t.Status.Phase), "not picked up"))
	if d, begun := task.Took(t, now); begun {
		text += " after " + duration.HumanDuration(d)
	}
	if t.Status.Reason != "" && t.Status.Reason != string(t.Status.Phase) {
		text += " (" + t.Status.Reason + ")"
	}
	if t.Status.Message != "" {
		text += ". " + t.Status.Message
	}
	return text
}

// taskMembers returns a table of the task's members, with the properties that its type changes.
func taskMembers(t *v1alpha1.EtcdMemberTask, typ task.Type, now time.Time) *Table {
	table := &Table{Header: []string{"MEMBER", "PHASE", "TOOK"}}
	switch {
	case typ.Has(task.ReplacesVolumes):
		table.Header = append(table.Header, "ID", "CLAIM", "VOLUME")
	case typ.Has(task.ReplacesPods):
		table.Header = append(table.Header, "POD-UID")
	}
	seen := map[string]v1alpha1.TaskMemberStatus{}
	for _, m := range t.Status.Members {
		seen[m.Name] = memberStatusAtEnd(t, m)
	}
	for _, name := range t.MemberNames() {
		m := seen[name]
		took := ""
		if d, begun := task.MemberTook(m, now); begun {
			took = duration.HumanDuration(d)
		}
		row := []string{name, cmp.Or(string(m.Phase), string(v1alpha1.TaskMemberPending)), took}
		switch {
		case typ.Has(task.ReplacesVolumes):
			claims := m.Claims
			if len(claims) == 0 {
				claims = []v1alpha1.TaskClaim{{}}
			}
			for i, c := range claims {
				if i > 0 {
					row = []string{name, row[1], ""}
				}
				table.Rows = append(table.Rows,
					append(slices.Clone(row), change(string(m.OldID), string(m.NewID), m.Phase), c.Name, change(c.OldVolume, c.NewVolume, m.Phase)))
			}
		case typ.Has(task.ReplacesPods):
			table.Rows = append(table.Rows, append(row, change(string(m.OldPodUID), string(m.NewPodUID), m.Phase)))
		default:
			table.Rows = append(table.Rows, row)
		}
	}
	return table
}

// memberStatusAtEnd returns the status to show for a member that was still in progress when the task ended. A discarded new volume is removed from
// the result, because the stored status still names that volume.
func memberStatusAtEnd(t *v1alpha1.EtcdMemberTask, m v1alpha1.TaskMemberStatus) v1alpha1.TaskMemberStatus {
	if !t.Status.Phase.Finished() || m.Phase != v1alpha1.TaskMemberInProgress {
		return m
	}
	m.Phase, m.FinishedAt, m.Claims = v1alpha1.TaskMemberPhase(t.Status.Phase), t.Status.FinishedAt, slices.Clone(m.Claims)
	released := m.Copy != nil && m.Copy.ReleasedAt != nil
	for i, c := range m.Claims {
		left := slices.ContainsFunc(t.Status.Archives, func(a v1alpha1.TaskArchive) bool { return a.Location == c.OldVolume })
		if !released && !left {
			m.Claims[i].NewVolume = ""
		}
	}
	return m
}

// change returns "BEFORE -> AFTER", or only the old value if nothing has changed yet.
func change(before, after string, phase v1alpha1.TaskMemberPhase) string {
	switch {
	case before == "" && after == "":
		return ""
	case before == after, after == "" && phase != v1alpha1.TaskMemberDone:
		return before
	default:
		return cmp.Or(before, unknown) + " -> " + cmp.Or(after, unknown)
	}
}

// writeEvidence prints what was observed while the task ran, and for how long nothing was observed.
func writeEvidence(b *strings.Builder, e *v1alpha1.TaskEvidence, before *v1alpha1.TaskBaseline) {
	if e == nil {
		return
	}
	line := func(name, format string, a ...any) {
		fmt.Fprintf(b, "  %-26s %s\n", name+":", Sanitize(fmt.Sprintf(format, a...)))
	}
	fmt.Fprintln(b, "Evidence:")
	if e.Samples != nil {
		failures := unknown
		if e.Failures != nil {
			failures = fmt.Sprint(*e.Failures)
		}
		line("Linearizable reads", "%d, %s failed", *e.Samples, failures)
	}
	if e.LongestGap != nil {
		scope := ""
		if before != nil && len(before.Voters) == 1 {
			scope = ", on a direct connection. A Service also waits until the pod is ready"
		}
		line("Longest gap", "%s%s", e.LongestGap.Duration, scope)
	}
	if e.LongestUnobserved != nil {
		line("Longest time unobserved", "%s", e.LongestUnobserved.Duration)
	}
	if e.MinimumVoters != nil {
		quorum := unknown
		if e.Quorum != nil {
			quorum = fmt.Sprint(*e.Quorum)
		}
		line("Fewest healthy voters", "%d, with a quorum of %s", *e.MinimumVoters, quorum)
	}
	if e.LeaderChanges != nil {
		line("Leader changes", "%d", *e.LeaderChanges)
	}
	if e.ComparedBefore != nil {
		line("Compared before", "%s", coverage(e.ComparedBefore))
	}
	if e.ComparedAtEnd != nil {
		line("Compared at the end", "%s", coverage(e.ComparedAtEnd))
	}
	switch {
	case e.Difference != "":
		line("Data", "differs: %s", e.Difference)
	case e.Hash != "" && before != nil && e.ComparedAtEnd != nil && len(e.ComparedAtEnd.Members) < len(before.Voters):
		line("Data", "equal on the compared members: hash %s at revision %d", e.Hash, e.HashRevision)
	case e.Hash != "":
		line("Data", "equal on all members: hash %s at revision %d", e.Hash, e.HashRevision)
	case e.HashRevision != 0:
		line("Data", "the keys at revision %d are the same as before the start", e.HashRevision)
	}
	hasHash := e.Hash != "" || e.HashRevision != 0
	hasComparison := hasHash || e.Difference != "" || e.ComparedBefore != nil || e.ComparedAtEnd != nil
	if e.Samples == nil && !hasComparison {
		fmt.Fprintln(b, "  none")
	}
}

// writeKept lists the archives that the task has created. Archives are never deleted automatically.
func writeKept(b *strings.Builder, t *v1alpha1.EtcdMemberTask) {
	if len(t.Status.Archives) == 0 {
		return
	}
	fmt.Fprintln(b, "Archives, kept until you delete them:")
	for _, a := range t.Status.Archives {
		text := fmt.Sprintf("%s  %s  %s", a.Member, a.Mode, cmp.Or(a.Location, a.Name))
		if a.Size != nil {
			text += "  " + a.Size.String()
		}
		fmt.Fprintln(b, "  "+Sanitize(text))
	}
}

// WriteTasks prints tasks as a table, in the given order.
func WriteTasks(w io.Writer, tasks []v1alpha1.EtcdMemberTask, now time.Time, o StatusOptions) error {
	table := Table{Header: []string{"TASK", "CLUSTER", "TYPE", "PHASE", "REASON", "DONE", "TOOK", "AGE"}}
	if o.Namespaces {
		table.Header = append([]string{"NAMESPACE"}, table.Header...)
	}
	table.mayOmit(o.Wide, "TYPE", "CLUSTER", "TOOK", "DONE")
	for i := range tasks {
		t := &tasks[i]
		typ, ok := task.TypeOf(t.Spec.Config)
		if !ok {
			typ = unknown
		}
		took := ""
		if d, begun := task.Took(t, now); begun {
			took = duration.HumanDuration(d)
		}
		done := ""
		if p := task.ProgressOf(t); !typ.Has(task.NotByMember) {
			done = fmt.Sprintf("%d/%d", p.Done+p.Skipped, p.Members)
		}
		row := []string{t.Name, task.Key(t).Argument(), string(typ), cmp.Or(string(t.Status.Phase), "<new>"), t.Status.Reason, done, took,
			since(t.CreationTimestamp.Time, now)}
		if o.Namespaces {
			row = append([]string{t.Namespace}, row...)
		}
		table.Rows = append(table.Rows, row)
	}
	return table.write(w, o.NoHeaders)
}

// TaskPage returns the page that a terminal redraws for an unfinished task. The page has a line for the task, a line for each member, and
// the reason for any wait. Only the reason is wrapped, to stay readable on a narrow terminal. A width of 0 disables wrapping.
//
// Deprecated: The plugin no longer draws this page. Use WriteTask.
func TaskPage(t *v1alpha1.EtcdMemberTask, now time.Time, width int) string {
	var b strings.Builder
	typ, _ := task.TypeOf(t.Spec.Config)
	head := fmt.Sprintf("task/%s on %s: %s", t.Name, task.Key(t).Argument(), cmp.Or(string(t.Status.Phase), "not picked up yet"))
	if !typ.Has(task.NotByMember) {
		head += ", " + task.ProgressOf(t).String()
	}
	if d, begun := task.Took(t, now); begun {
		head += ", for " + duration.HumanDuration(d)
	}
	fmt.Fprintln(&b, Sanitize(head))
	var last v1alpha1.TaskStep
	if n := len(t.Status.Steps); n > 0 {
		last = t.Status.Steps[n-1]
	}
	if t.Status.Reason == last.Name {
		last.Message = cmp.Or(t.Status.Message, last.Message) // A long step reports its progress in the task's message.
	}
	shown := !typ.Has(task.NotByMember) && writeMemberProgress(&b, t, last, now)
	if left, ok := estimate.MembersLeft(t, now); ok {
		fmt.Fprintf(&b, "  about %s until the last member is done\n", estimate.Format(left))
	}
	if step.IsFinalComparison(last) {
		fmt.Fprintln(&b, "  "+step.BeforeFinalComparison)
	}
	if !shown && last.Name != "" {
		fmt.Fprintln(&b, "> "+Sanitize(cmp.Or(last.Message, last.Name)))
	}
	if t.Status.Phase != v1alpha1.TaskRunning && t.Status.Message != "" {
		fmt.Fprintln(&b, Break(Sanitize(PhaseLine(t)), width))
	}
	if why := task.Stalled(t); why != "" {
		fmt.Fprintln(&b, Break(Sanitize("Stalled: "+why), width))
	}
	return b.String()
}

// writeMemberProgress prints a line for each member, and reports whether one of them shows the last step.
func writeMemberProgress(b *strings.Builder, t *v1alpha1.EtcdMemberTask, last v1alpha1.TaskStep, now time.Time) (shown bool) {
	width := 0
	for _, name := range t.MemberNames() {
		width = max(width, len(name))
	}
	for _, name := range t.MemberNames() {
		var m v1alpha1.TaskMemberStatus
		if i := slices.IndexFunc(t.Status.Members, func(m v1alpha1.TaskMemberStatus) bool { return m.Name == name }); i >= 0 {
			m = t.Status.Members[i]
		}
		mark, text := "  ", strings.ToLower(cmp.Or(string(m.Phase), string(v1alpha1.TaskMemberPending)))
		d, begun := task.MemberTook(m, now)
		switch {
		case m.Phase == v1alpha1.TaskMemberInProgress:
			mark, text = "> ", "for "+duration.HumanDuration(d)
			shown = shown || last.Member == m.Name
			// Omit a completed step while the task is waiting, because the step would look stuck.
			if last.Member == m.Name && (last.DoneAt == nil || t.Status.Phase == v1alpha1.TaskRunning) {
				text += ": " + cmp.Or(last.Message, last.Name)
			}
		case m.Phase == v1alpha1.TaskMemberDone && begun:
			text += " in " + duration.HumanDuration(d)
		}
		fmt.Fprintln(b, Sanitize(fmt.Sprintf("%s%-*s   %s", mark, width, name, text)))
	}
	return shown
}

// Break wraps a line between words to a width. Width 0 does not wrap.
func Break(line string, width int) string {
	var b strings.Builder
	at := 0
	for i, word := range strings.Split(line, " ") {
		n := utf8.RuneCountInString(word)
		switch {
		case i == 0:
		case width > 0 && at+1+n > width:
			b.WriteByte('\n')
			at = 0
		default:
			b.WriteByte(' ')
			at++
		}
		b.WriteString(word)
		at += n
	}
	return b.String()
}

// StepLine describes a step in one line.
func StepLine(s v1alpha1.TaskStep) string {
	text := s.Name
	if s.Member != "" {
		text = s.Member + ": " + s.Name
	}
	if s.Message != "" {
		text += ": " + s.Message
	}
	return text
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// PhaseLine returns a task's phase, reason and message in one line.
func PhaseLine(t *v1alpha1.EtcdMemberTask) string { return task.PhaseLine(t) }
