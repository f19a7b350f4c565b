package actiontask

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestGroups(t *testing.T) {
	now := time.Now()
	rolling := func(name, id, class string, age time.Duration) *v1alpha1.EtcdMember {
		m := &v1alpha1.EtcdMember{Name: name}
		m.Spec.Action = &v1alpha1.MemberAction{ID: id, Type: v1alpha1.MemberActionRollVolume, RollVolume: &v1alpha1.RollVolumes{StorageClassName: class}}
		m.Status.Action = &v1alpha1.MemberActionStatus{ID: id, State: v1alpha1.OutcomeInProgress, StartedAt: &metav1.Time{Time: now.Add(-age)}}
		return m
	}
	for want, members := range map[string][]*v1alpha1.EtcdMember{
		"[a b]":             {rolling("a", "1", "fast", 0), rolling("b", "1", "fast", 0)},
		"[b] [a gathering]": {rolling("a", "1", "fast", 0), rolling("b", "2", "fast", time.Minute)},
		"[a] [b]":           {rolling("a", "1", "fast", time.Minute), rolling("b", "1", "slow", time.Minute)},
		"[a b gathering]":   {rolling("a", "1", "fast", time.Minute), rolling("b", "1", "fast", time.Second), {}},
	} {
		var got []string
		for _, g := range groupsOf(members, now) {
			var words []string
			for _, m := range g {
				words = append(words, m.Name)
			}
			if g.isGathering(members, now) {
				words = append(words, "gathering")
			}
			got = append(got, fmt.Sprint(words))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
}

// TestFinishedRolls checks that the record keeps the newest rolls, and does not change once it is written.
func TestFinishedRolls(t *testing.T) {
	m, start := &v1alpha1.EtcdMember{Name: "main-0", UID: "uid"}, time.Now()
	var tasks []v1alpha1.EtcdMemberTask
	for i := range maxFinishedRolls + 3 {
		m.Spec.Action = &v1alpha1.MemberAction{ID: fmt.Sprint(i), Type: v1alpha1.MemberActionRollVolume, RollVolume: &v1alpha1.RollVolumes{}}
		task := newTask(group{m}, start)
		task.Status.Phase, task.Status.FinishedAt = v1alpha1.TaskSucceeded, &metav1.Time{Time: start.Add(time.Duration(i) * time.Minute)}
		tasks = append(tasks, *task)
	}
	tasks[len(tasks)-1].DeletionTimestamp = &metav1.Time{Time: start} // The action was withdrawn before this task started.
	m.Status.FinishedRolls = listFinishedRolls(m, tasks)
	if hasUnrecordedRolls(m, tasks) || hasUnrecordedRolls(m, nil) {
		t.Error("the record would be written again")
	}
	for id, want := range map[string]bool{"1": false, "2": true, "17": true, "18": false} {
		m.Spec.Action.ID = id
		if _, hasRun := earlierResult(m); hasRun != want {
			t.Errorf("roll %s counts as run: %t", id, hasRun)
		}
	}

	m.Spec.Action.ID, m.Spec.Action.RollVolume.StorageClassName = "17", "other"
	if _, hasRun := earlierResult(m); hasRun {
		t.Error("a roll with other settings counts as run")
	}
	m.Status.Action = &v1alpha1.MemberActionStatus{ID: "17", State: v1alpha1.OutcomeSucceeded, FinishedAt: &metav1.Time{Time: start.Add(time.Hour)}}
	if !hasUnrecordedRolls(m, nil) {
		t.Error("a roll whose task has expired is not recorded")
	}
}

// TestRollWithStoredSoak uses the hash that an earlier release has recorded, whose API server added the soak.
func TestRollWithStoredSoak(t *testing.T) {
	sum := sha256.Sum256([]byte(`{"storageClassName":"fast","soak":"30s"}`))
	m := &v1alpha1.EtcdMember{}
	m.Status.FinishedRolls = []v1alpha1.FinishedRoll{{ID: "a", SettingsHash: hex.EncodeToString(sum[:8])}}
	m.Spec.Action = &v1alpha1.MemberAction{ID: "a", Type: v1alpha1.MemberActionRollVolume, RollVolume: &v1alpha1.RollVolumes{StorageClassName: "fast"}}
	if _, hasRun := earlierResult(m); !hasRun {
		t.Error("the action would run again after it is applied without a soak")
	}
}
