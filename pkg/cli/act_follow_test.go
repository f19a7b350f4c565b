package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestActProgressOmitsPassingSteps checks that a task's steps are printed only after a silence.
func TestActProgressOmitsPassingSteps(t *testing.T) {
	var out strings.Builder
	now := time.Now()
	f := &Factory{Now: func() time.Time { return now }}
	f.ErrOut = &out
	w := &actionFollower{actOptions: &actOptions{Factory: f}, started: now, lastPrinted: now}
	m := &v1alpha1.EtcdMember{Spec: v1alpha1.EtcdMemberSpec{Action: &v1alpha1.MemberAction{ID: "a", Type: v1alpha1.MemberActionRollVolume}}}
	w.add(m)
	for _, step := range []string{"StartCopy", "HoldMember", "EvictPod"} {
		w.actions[0].status = &v1alpha1.MemberActionStatus{ID: "a", State: v1alpha1.OutcomeInProgress, Reason: "Begun", Message: step}
		w.printProgress()
	}
	now = now.Add(heartbeatInterval)
	w.printProgress()
	if got := out.String(); strings.Count(got, "\n") != 2 || !strings.Contains(got, "EvictPod") {
		t.Errorf("want the first step and the last, got:\n%s", got)
	}
}
