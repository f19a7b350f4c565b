package actiontask

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/actionresult"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A GitOps tool applies an old RollVolume again after someone has replaced the action, and the roll would then undo later changes. Neither
// status.action nor the task can prevent that, because agents overwrite the former and tasks expire. So the controller keeps status.finishedRolls.

// maxFinishedRolls is how many rolls the schema allows.
const maxFinishedRolls = 16

func hashSettings(settings *v1alpha1.RollVolumes) string {
	text, _ := json.Marshal(withStoredSoak(settings)) // The type has no field that can fail.
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}

// withStoredSoak returns the settings as earlier releases have stored them, so that an action still matches its record. settings may be nil.
func withStoredSoak(settings *v1alpha1.RollVolumes) *v1alpha1.RollVolumes {
	if settings = settings.DeepCopy(); settings != nil && settings.Soak == nil {
		settings.Soak = &metav1.Duration{Duration: v1alpha1.DefaultSoak}
	}
	return settings
}

// findRoll returns the record of a roll with this ID and these settings, or nil.
func findRoll(rolls []v1alpha1.FinishedRoll, id, settingsHash string) *v1alpha1.FinishedRoll {
	if i := slices.IndexFunc(rolls, func(r v1alpha1.FinishedRoll) bool { return r.ID == id && r.SettingsHash == settingsHash }); i >= 0 {
		return &rolls[i]
	}
	return nil
}

// listFinishedRolls returns what status.finishedRolls of a member should contain, given the cluster's tasks.
func listFinishedRolls(m *v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask) []v1alpha1.FinishedRoll {
	rolls := slices.Clone(m.Status.FinishedRolls)
	add := func(settings *v1alpha1.RollVolumes, s *v1alpha1.MemberActionStatus) {
		if hash := hashSettings(settings); findRoll(rolls, s.ID, hash) == nil && s.FinishedAt != nil {
			rolls = append(rolls, v1alpha1.FinishedRoll{
				ID: s.ID, SettingsHash: hash, State: s.State, Reason: s.Reason, Location: s.Location, FinishedAt: *s.FinishedAt,
			})
		}
	}
	for i := range tasks {
		t := &tasks[i]
		id, settings := t.Annotations[v1alpha1.AnnotationAction], t.Spec.Config.RollVolumes
		isOwnRoll := id != "" && settings != nil && actionresult.IsTaskOf(t, m, id)
		isWithdrawn := t.DeletionTimestamp != nil && t.Status.StartedAt == nil
		if isOwnRoll && t.Status.FinishedAt != nil && !isWithdrawn {
			add(settings, actionresult.Of(t, m.Name).Status(&v1alpha1.MemberAction{ID: id}, nil, t.Status.FinishedAt.Time))
		}
	}
	// The task of a roll that an earlier release has run may have expired.
	if asked := m.Spec.Action; asked != nil && asked.RollVolume != nil && isAnswered(m) && m.Status.Action.State == v1alpha1.OutcomeSucceeded {
		add(asked.RollVolume, m.Status.Action)
	}
	slices.SortStableFunc(rolls, func(a, b v1alpha1.FinishedRoll) int { return a.FinishedAt.Compare(b.FinishedAt.Time) })
	return rolls[max(len(rolls)-maxFinishedRolls, 0):]
}

// hasUnrecordedRolls reports whether status.finishedRolls lacks a roll that the member's status or the tasks show.
func hasUnrecordedRolls(m *v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask) bool {
	return !equality.Semantic.DeepEqual(listFinishedRolls(m, tasks), m.Status.FinishedRolls)
}

// recordRolls completes status.finishedRolls of a member, and updates m.
func (p *pass) recordRolls(ctx context.Context, m *v1alpha1.EtcdMember) error {
	if m.IsForeign() || !hasUnrecordedRolls(m, p.tasks) {
		return nil
	}
	return patchStatus(ctx, p.client, m, "finishedRolls", listFinishedRolls(m, p.tasks))
}

// earlierResult returns the result of the member's action if that action is a roll which has already run.
func earlierResult(m *v1alpha1.EtcdMember) (result action.Result, hasRun bool) {
	asked := m.Spec.Action
	roll := findRoll(m.Status.FinishedRolls, asked.ID, hashSettings(asked.RollVolume))
	if roll == nil {
		return action.Result{}, false
	}
	return action.Result{State: roll.State, Reason: roll.Reason, Location: roll.Location, Message: fmt.Sprintf(
		"Nothing ran, because an action with this id and these settings already ended at %s. This is the result of that action. To change the volume, %s",
		roll.FinishedAt.UTC().Format(time.RFC3339), requestAgain)}, true
}
