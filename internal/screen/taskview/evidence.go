package taskview

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// evidence adds one line with what the task has observed, and further lines for a difference and for a gap in the observation.
func (p *page) evidence(t *v1alpha1.EtcdMemberTask) {
	e := ptr.Deref(t.Status.Evidence, v1alpha1.TaskEvidence{})
	if text := strings.TrimSpace(describeEqualData(&e) + describeReads(&e)); text != "" {
		p.line("", "  ", text)
	}
	if e.Difference != "" {
		p.line(p.paint(screen.Red, "The data differs:")+" ", "  ", e.Difference)
	}
	if e.LongestUnobserved != nil {
		p.line("Not observed: ", "  ", "the cluster's availability, for up to "+formatGap(e.LongestUnobserved.Duration)+".")
	}
}

// unverified adds a line for each thing that was not verified.
func (p *page) unverified(t *v1alpha1.EtcdMemberTask) {
	for _, text := range listUnverified(t) {
		if t.Status.StartedAt != nil && !strings.Contains(t.Status.Message, text) {
			p.paragraph(p.paint(screen.Yellow, "Not verified:")+" ", "  ", text)
		}
	}
}

func describeEqualData(e *v1alpha1.TaskEvidence) string {
	switch {
	case e.Difference != "":
	case e.Hash != "" && e.ComparedAtEnd != nil && len(e.ComparedAtEnd.Members) == 1:
		return "The data of " + e.ComparedAtEnd.Members[0] + " is readable. "
	case e.Hash != "" && e.ComparedAtEnd != nil:
		return "The data is equal on " + plural.Of(len(e.ComparedAtEnd.Members), "member") + ". "
	case e.Hash != "":
		return "The data is equal on all members. "
	case e.HashRevision != 0:
		return "The keys are the same as before the start. "
	}
	return ""
}

func describeReads(e *v1alpha1.TaskEvidence) string {
	switch {
	case e.Samples == nil || e.Failures == nil:
		return ""
	case *e.Failures == 0 || e.LongestGap == nil:
		return fmt.Sprintf("%d of %s failed.", *e.Failures, plural.Of(*e.Samples, "test read"))
	}
	return fmt.Sprintf("%d of %s failed (longest gap %s).", *e.Failures, plural.Of(*e.Samples, "test read"), formatGap(e.LongestGap.Duration))
}

func formatGap(d time.Duration) string { return d.Round(100 * time.Millisecond).String() }

// listUnverified returns what a finished task should have verified, and has not.
func listUnverified(t *v1alpha1.EtcdMemberTask) (all []string) {
	e := ptr.Deref(t.Status.Evidence, v1alpha1.TaskEvidence{})
	verified := meta.FindStatusCondition(t.Status.Conditions, v1alpha1.ConditionVerified)
	isCompared := e.Hash != "" || e.HashRevision != 0 || e.Difference != ""
	switch {
	case verified != nil && verified.Status != metav1.ConditionTrue:
		all = append(all, cmp.Or(verified.Message, "the task's result"))
	case e.ComparedAtEnd != nil && e.ComparedAtEnd.Skipped != "":
		all = append(all, "the members' data was not compared, because "+e.ComparedAtEnd.Skipped)
	case !isCompared && hasMovedData(t):
		all = append(all, "the members' data was not compared after the change")
	}
	if c, before := e.ComparedAtEnd, t.Status.Baseline; isCompared && c != nil && before != nil && len(c.Members) < len(before.Voters) {
		all = append(all, "only the data of "+plural.Enumerate(c.Members)+" was compared")
	}
	if c := e.ComparedBefore; c != nil && c.Skipped != "" {
		all = append(all, "the members' data was not compared before the change, because "+c.Skipped)
	}
	return all
}

// hasMovedData reports whether a task has changed a member in a way that the task verifies by comparing the data.
func hasMovedData(t *v1alpha1.EtcdMemberTask) bool {
	c, w := t.Spec.Config, t.Status.Workload
	movesVolumes := c.RollVolumes != nil && (w == nil || w.Method != v1alpha1.VolumesExpanded)
	movesData := movesVolumes || c.Replace != nil || c.Upgrade != nil
	return restoredStatement(t) != nil || (movesData && task.ProgressOf(t).Done > 0)
}
