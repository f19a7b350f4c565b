package snapshotjob

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
)

// Client adapts snapshot Jobs to a cluster, and follows their progress.
type Client struct {
	api     *kubeclient.Clients
	workers *worker.Client
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{api: api, workers: worker.New(api)}
}
