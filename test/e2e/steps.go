package e2e

import (
	"testing"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/budgets"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/canary"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/druid"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/gather"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/measure"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
)

// Steps has the clients with which tasks take their steps, so that a test can take a single step.
type Steps struct {
	Budgets   *budgets.Client
	Canary    *canary.Client
	Druid     *druid.Client
	Facts     *gather.Client
	Measure   *measure.Client
	Mover     *mover.Client
	Pods      *memberpods.Client
	Preflight *preflight.Client
	Restore   *restorepods.Client
	Sets      *statefulset.Client
	Volumes   *volumes.Client
}

// NewSteps returns the clients for an API server. agentImage is the image for helper pods, and may be empty.
func NewSteps(t *testing.T, cfg *rest.Config, agentImage string) *Steps {
	t.Helper()
	api := MustGet[*kubeclient.Clients](t)(kubeclient.New(cfg))
	return &Steps{
		Budgets: budgets.New(api), Canary: canary.New(api), Druid: druid.New(api), Facts: gather.New(api), Measure: measure.New(api, agentImage),
		Mover: mover.New(api, agentImage), Pods: memberpods.New(api), Preflight: preflight.New(api, agentImage),
		Restore: restorepods.New(api, agentImage), Sets: statefulset.New(api), Volumes: volumes.New(api),
	}
}
