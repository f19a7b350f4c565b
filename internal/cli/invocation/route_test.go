package invocation

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
)

func TestCampaignNamesEachContext(t *testing.T) {
	f := NewFactory()
	*f.Config.KubeConfig, *f.Config.Context = "seeds", "current"
	var r document.CampaignResult
	r.Clusters = slices.Grow(r.Clusters, 1)[:1]
	r.Clusters[0].Context, r.Clusters[0].Message = "seed-2", "see 'kubectl get pv'"
	if got, want := f.RoutedResult(r).Clusters[0].Message, "see 'kubectl --kubeconfig seeds --context seed-2 get pv'"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
