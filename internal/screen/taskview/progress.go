package taskview

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Progress returns the block that a terminal redraws for an unfinished task: a headline, and a line for each member.
// If withMessage is true, the executor's message follows. IsOverdue says when that is useful.
func Progress(t *v1alpha1.EtcdMemberTask, withMessage bool, o Options) string {
	p := &page{Options: o}
	p.headline(t)
	rows := memberRows(t, o.Now)
	if text := describeCluster(t); text != "" {
		rows = append(rows, row{stateActive, "", text})
	}
	stalled := task.Stalled(t)
	isHeldUp := stalled != "" || (withMessage && HasObstacle(t))
	for i := range rows {
		if rows[i].state == stateActive && isHeldUp {
			rows[i].state = stateTrouble
		}
	}
	p.rows(rows)
	if withMessage && t.Status.Message != "" && !strings.Contains(stalled, t.Status.Message) {
		p.wait(t)
	}
	if stalled != "" {
		p.paragraph(p.paint(screen.Red, "Stalled:")+" ", "  ", stalled)
	}
	return p.String()
}

// headline adds the purpose of a task, and how far the task is.
func (p *page) headline(t *v1alpha1.EtcdMemberTask) {
	var parts []string
	progress := task.ProgressOf(t)
	isCounted := hasMemberRows(t) && t.Spec.Config.Restore == nil && progress.Members > 1
	if isCounted {
		parts = append(parts, fmt.Sprintf("%d of %d done", progress.Done+progress.Skipped, progress.Members))
	}
	if took, hasBegun := task.Took(t, p.Now); hasBegun {
		parts = append(parts, duration.HumanDuration(took)+" so far")
	}
	if left, ok := estimate.MembersLeft(t, p.Now); ok && isCounted {
		parts = append(parts, "about "+estimate.Format(left)+" left")
	}
	label := ""
	switch {
	case t.Spec.Desired == v1alpha1.DesiredAborted && t.Spec.Config.Restore != nil && !ptr.Deref(t.Spec.Finish, false):
		// A plan and a declined restore end in this way, which is no event.
	case t.Spec.Desired == v1alpha1.DesiredAborted:
		label = "Aborting"
	case t.Status.Phase == v1alpha1.TaskPaused:
		label = "Paused"
	case t.Spec.Desired == v1alpha1.DesiredPaused:
		label = "Pausing"
	}
	if label != "" {
		label = p.paint(screen.Yellow, "["+label+"]") + " "
	}
	if !isCounted {
		p.line(label, "  ", title(t)+advice.Prefixed(": ", strings.Join(parts, ", ")))
		return
	}
	// The counts have their own line, so that the rows do not jump when the counts become longer.
	p.line(label, "  ", title(t))
	p.line("", "  ", strings.Join(parts, ", "))
}

// title says what a task is for.
func title(t *v1alpha1.EtcdMemberTask) string {
	cluster, members := task.Key(t).Argument(), plural.Enumerate(t.MemberNames())
	switch c := t.Spec.Config; {
	case task.IsMove(c):
		return "Moving " + members + " of " + cluster + " to " + task.Destination(c).String()
	case c.RollVolumes != nil && describeVolumes(c.RollVolumes) != "":
		return "Moving " + cluster + " to " + describeVolumes(c.RollVolumes)
	case c.RollVolumes != nil:
		return "Renewing the volumes of " + cluster
	case c.RollPods != nil:
		return "Replacing the pods of " + cluster
	case c.Replace != nil:
		return "Replacing " + members + " in " + cluster
	case c.Upgrade != nil:
		return "Upgrading " + cluster
	case c.Defragment != nil:
		return "Defragmenting " + cluster
	case c.MoveLeader != nil:
		return "Moving the leadership of " + cluster
	case c.Archive != nil:
		return "Archiving the data of " + cluster
	case task.OnlyVerifies(c):
		return "Verifying the backup of " + cluster
	case c.Restore != nil && !ptr.Deref(t.Spec.Finish, false):
		return "Checking how " + cluster + " can be restored"
	case c.Restore != nil:
		return "Restoring " + cluster
	}
	return "Working on " + members + " in " + cluster
}

// describeVolumes lists the requested settings of volumes. It returns an empty string if the settings do not change.
func describeVolumes(r *v1alpha1.RollVolumes) string {
	parts := []string{advice.Prefixed("class ", r.StorageClassName), "", advice.Prefixed("attributes class ", r.VolumeAttributesClassName)}
	if r.Size != nil {
		parts[1] = "size " + r.Size.String()
	}
	return plural.Enumerate(slices.DeleteFunc(parts, func(part string) bool { return part == "" }))
}

func hasMemberRows(t *v1alpha1.EtcdMemberTask) bool {
	typ, _ := task.TypeOf(t.Spec.Config)
	return !typ.Has(task.NotByMember) && !task.OnlyVerifies(t.Spec.Config)
}

// memberRows returns a row for each member, in the order of the work.
func memberRows(t *v1alpha1.EtcdMemberTask, now time.Time) (rows []row) {
	switch {
	case !hasMemberRows(t):
		return nil
	case t.Spec.Config.Restore != nil:
		return restoreRows(t)
	}
	turn := func(name string) int64 {
		switch m := t.Status.RecordOf(name); {
		case m.Phase == v1alpha1.TaskMemberSkipped:
			return 0
		case m.StartedAt != nil:
			return m.StartedAt.Unix()
		}
		return math.MaxInt64
	}
	names := t.MemberNames()
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(turn(a), turn(b)) })
	for _, name := range names {
		r := row{stateIdle, name, awaitingTurn}
		switch m := t.Status.RecordOf(name); {
		case m.Phase == v1alpha1.TaskMemberDone:
			took, _ := task.MemberTook(*m, now)
			r.state, r.text = stateDone, "done in "+duration.HumanDuration(took)
		case m.Phase == v1alpha1.TaskMemberSkipped:
			r.state, r.text = stateDone, "needs no change"
		case m.Phase == v1alpha1.TaskMemberInProgress && waitsForUser(t):
			r.state, r.text = stateHeld, "waits for you"
		case m.Phase == v1alpha1.TaskMemberInProgress:
			r.state, r.text = stateActive, describeMember(t, m, now, true)
		case t.Spec.Desired == v1alpha1.DesiredAborted:
			r.text = "stays as it is"
		}
		rows = append(rows, r)
	}
	return rows
}

// Footer returns the last lines of a redrawn block. failure says why the block is outdated, and hint says what Ctrl-C does.
// Both may be empty.
func Footer(failure, hint string, o Options) string {
	p := &page{Options: o}
	if failure != "" {
		p.line(p.paint(screen.Yellow, "NOT CURRENT:")+" ", "  ", failure)
	}
	if hint != "" {
		for line := range strings.Lines(screen.Wrap("", "", hint, o.Width)) {
			p.WriteString(p.paint(screen.Faint, strings.TrimSuffix(line, "\n")) + "\n")
		}
	}
	return p.String()
}
