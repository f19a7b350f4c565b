package mover

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
)

// Client carries out the steps of a Move.
type Client struct {
	api        *kubeclient.Clients
	members    *memberpods.Client
	sets       *statefulset.Client
	volumes    *volumes.Client
	workers    *worker.Client
	agentImage string
}

// New returns a Client. agentImage is the image for helper pods. If agentImage is empty, the agent's image is taken from the cluster's
// pods.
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
