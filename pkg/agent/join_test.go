package agent

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/datadir"
)

// TestNoJoinWhileDeleted: a chart's preStop hook removes the member when it is scaled in, and the agent has no signal yet.
func TestNoJoinWhileDeleted(t *testing.T) {
	for want, deleted := range map[string]*metav1.Time{"its pod is being deleted": new(metav1.Now()), "no known member can change the membership": nil} {
		api := &clusterAPI{}
		api.pod.DeletionTimestamp = deleted
		s, _ := newTestSupervisor(t, api, nil)
		contents, err := datadir.Look(s.command.Paths())
		if err == nil {
			err = s.joiner.add(t.Context(), &startupState{cluster: &cluster{}, contents: &contents}, "")
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
