package taskview

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// memberTable returns a table of the task's members, with the properties that its type changes.
func memberTable(t *v1alpha1.EtcdMemberTask, typ task.Type, now time.Time) *printer.Table {
	table := &printer.Table{Header: []string{"MEMBER", "PHASE", "TOOK"}}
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
