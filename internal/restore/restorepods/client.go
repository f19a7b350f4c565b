package restorepods

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
)

// Package decide only names the next step of a restore. The executor passes that step to a Client, which makes the API requests. A Client keeps no
// progress between calls, so that a restarted controller can repeat any step.

// Client carries out the steps of a restore.
type Client struct {
	api        *kubeclient.Clients
	members    *memberpods.Client
	sets       *statefulset.Client
	volumes    *volumes.Client
	workers    *worker.Client
	agentImage string
}

// New returns a Client. The image agentImage provides the agent for a cluster whose own pods do not contain the agent.
func New(api *kubeclient.Clients, agentImage string) *Client {
	return &Client{
		api:        api,
		members:    memberpods.New(api),
		sets:       statefulset.New(api),
		volumes:    volumes.New(api),
		workers:    worker.New(api),
		agentImage: agentImage,
	}
}
