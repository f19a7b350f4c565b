package planner

import (
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Parse reads a plan in YAML or JSON. file is the file name for error messages.
func Parse(raw []byte, file string) (document.TaskPlan, error) {
	var p document.TaskPlan
	var kind metav1.TypeMeta
	if yaml.Unmarshal(raw, &kind) == nil && kind.Kind == document.CampaignPlanKind {
		return p, fmt.Errorf("%s is the plan of a campaign; use '%s'", file, advice.Plugin("campaign run", file))
	}
	if err := yaml.UnmarshalStrict(raw, &p); err != nil {
		return p, fmt.Errorf("%s is not a plan; create one with '%s': %w", file, advice.Plugin("plan COMMAND -o yaml"), err)
	}
	switch {
	case p.APIVersion != document.APIVersion || p.Kind != document.TaskPlanKind:
		return p, fmt.Errorf("%s is a %s of %s, not a %s of %s; create one with '%s'",
			file, p.Kind, p.APIVersion, document.TaskPlanKind, document.APIVersion, advice.Plugin("plan COMMAND -o yaml"))
	case p.Task == nil:
		return p, fmt.Errorf("%s has no task", file)
	case p.Type == string(removal.Type) && len(p.Task.Spec.Members) == 1:
		return p, nil // A removal uses only the member's ID.
	}
	if err := validate(p.Task); err != nil {
		return p, fmt.Errorf("invalid task in %s: %w", file, err)
	}
	return p, nil
}

// Replan simulates the task of a saved plan again. It returns a refusal if an object that the plan names has been replaced. file is the
// file name for error messages.
func (p Planner) Replan(ctx context.Context, c *model.Cluster, saved document.TaskPlan, file string) (document.TaskPlan, error) {
	if saved.End.Reason == reasonNoneSelected {
		if failed := findUnverifiedRoll(c, saved.Task); failed != "" {
			return saved, failure.Cause{Reason: "PlanOutdated"}.Refusef(
				"the plan in %s is outdated, and nothing was changed: task/%s has not verified its result. Create a new plan", file, failed)
		}
		return saved, nil // The saved task lists all members only because the list cannot be empty.
	}
	t := saved.Task.DeepCopy()
	t.Status = v1alpha1.EtcdMemberTaskStatus{}
	useIDsAsUIDs(c)
	uids := map[string]string{}
	for _, m := range c.Members {
		uids[m.Name] = m.UID
	}
	SetUIDs(t, uids)
	plan, v, err := p.simulate(ctx, c, t)
	if err != nil {
		return plan, err
	}
	if changed := changedSince(saved, v, c); len(changed) > 0 {
		return plan, failure.Cause{Reason: "PlanOutdated"}.Refusef(
			"the plan in %s is outdated, and nothing was changed: %s. Create a new plan", file, strings.Join(changed, "; "))
	}
	return plan, nil
}

// changedSince describes the objects of an old plan that have been replaced. It checks the EtcdMembers, and the objects whose UIDs appear
// in the steps. The comparison uses the current objects, because a new plan might end before reaching the same steps.
func changedSince(old document.TaskPlan, v *view.View, c *model.Cluster) []string {
	existed := old.Task.DeepCopy()
	existed.Spec.Members = slices.DeleteFunc(existed.Spec.Members, func(m v1alpha1.TaskMember) bool { return m.UID == pendingUID })
	changed := task.Replaced(existed, c)
	if v == nil {
		return changed
	}
	checked := map[string]bool{"": true, view.NewUID: true}
	for _, s := range old.Steps {
		is := uidOf(s, v)
		if checked[s.UID] || is == s.UID {
			continue
		}
		checked[s.UID] = true
		what := strings.Join(strings.Fields(s.Name+" "+s.Member+" "+s.Claim), " ")
		if is == "" {
			changed = append(changed, fmt.Sprintf("step %d (%s) is for UID %s, which no longer exists or can't be read", s.Number, what, s.UID))
		} else {
			changed = append(changed, fmt.Sprintf("step %d (%s) is for UID %s, but the UID is now %s", s.Number, what, s.UID, is))
		}
	}
	return changed
}

// uidOf returns the current UID of the object that a step changes. It returns an empty string if the object does not exist or cannot be
// read.
func uidOf(s document.PlannedStep, v *view.View) string {
	if s.Member == "" {
		return v.Workload.SetUID
	}
	i := slices.IndexFunc(v.Members, func(m view.Member) bool { return m.Name == s.Member })
	if i < 0 {
		return ""
	}
	m := &v.Members[i]
	switch {
	case s.Claim != "":
		if c := slices.IndexFunc(m.Claims, func(c view.Claim) bool { return c.Name == s.Claim }); c >= 0 {
			return m.Claims[c].UID
		}
		return ""
	case step.Name(s.Name).Has(step.ByMemberID):
		return m.ID
	default:
		return m.Pod.UID
	}
}

// SameSteps reports whether two plans have the same steps in the same order.
func SameSteps(a, b document.TaskPlan) bool {
	return a.End.Kind == b.End.Kind && slices.EqualFunc(a.Steps, b.Steps, func(x, y document.PlannedStep) bool {
		return x.Name == y.Name && x.Member == y.Member && x.Claim == y.Claim && x.To == y.To
	})
}
