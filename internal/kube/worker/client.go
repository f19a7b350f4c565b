package worker

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
)

// Client creates workers in a form that their namespace admits.
type Client struct {
	api  *kubeclient.Clients
	sets *statefulset.Client
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{api: api, sets: statefulset.New(api)}
}
