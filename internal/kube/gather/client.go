package gather

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/budgets"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/canary"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/druid"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/measure"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
)

// Client reads workloads.
type Client struct {
	api     *kubeclient.Clients
	budgets *budgets.Client
	canary  *canary.Client
	druid   *druid.Client
	measure *measure.Client
	sets    *statefulset.Client
	volumes *volumes.Client
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{
		api:     api,
		budgets: budgets.New(api),
		canary:  canary.New(api),
		druid:   druid.New(api),
		measure: measure.New(api, ""), // Reading starts no pod, so no image is needed.
		sets:    statefulset.New(api),
		volumes: volumes.New(api),
	}
}
