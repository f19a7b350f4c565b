package taskview

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const unknown = "<unknown>"

// details adds what only -o wide and pipes show: each member before and after, all measurements, the changed settings and the archives.
func (p *page) details(t *v1alpha1.EtcdMemberTask) {
	if typ, _ := task.TypeOf(t.Spec.Config); !typ.Has(task.LeavesMembers) {
		table := screen.NewBuffer(p.Width)
		_ = memberTable(t, typ, p.Now).Write(table) // A buffer cannot fail.
		p.WriteString(table.String())
	}
	p.measurements(t.Status.Evidence, t.Status.Baseline)
	p.changes(t)
	if len(t.Status.Archives) > 0 {
		p.WriteString("Archives, kept until you delete them:\n")
	}
	for _, a := range t.Status.Archives {
		text := fmt.Sprintf("  %s  %s  %s", a.Member, a.Mode, cmp.Or(a.Location, a.Name))
		if a.Size != nil {
			text += "  " + a.Size.String()
		}
		p.WriteString(screen.Sanitize(text) + "\n")
	}
}

// measurements adds what was observed while the task ran, and for how long nothing was observed.
func (p *page) measurements(e *v1alpha1.TaskEvidence, before *v1alpha1.TaskBaseline) {
	if e == nil {
		return
	}
	line := func(name, format string, a ...any) {
		label := fmt.Sprintf("  %-26s ", name+":")
		p.line(label, spaces(len(label)), fmt.Sprintf(format, a...))
	}
	p.WriteString("Evidence:\n")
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
		p.WriteString("  none\n")
	}
}

// coverage says which members a comparison of a task has covered, or why the task has done without the comparison.
func coverage(c *v1alpha1.TaskDataCheck) string {
	if c.Skipped != "" {
		return "no members, because " + c.Skipped
	}
	return fmt.Sprintf("%s, up to revision %d", plural.Enumerate(c.Members), c.Revision)
}
