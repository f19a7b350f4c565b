package campaigncmd

import (
	"errors"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
)

func TestCampaignWithRefusedCluster(t *testing.T) {
	err := campaignError(document.CampaignResult{
		State: document.StateRefused, Clusters: make([]document.ClusterResult, 3),
		Counts: map[document.CampaignState]int{document.StateRefused: 1, document.StateDone: 2},
	})
	if code := (*invocation.CodeError)(nil); !errors.As(err, &code) || code.Code != invocation.ExitRefused || !strings.Contains(err.Error(), "refuses 1 cluster") {
		t.Errorf("got %v, want exit code 3 and the number of refused clusters", err)
	}
}
