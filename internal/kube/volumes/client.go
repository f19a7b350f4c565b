package volumes

import "github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"

// Client reads and changes PVCs and PersistentVolumes.
type Client struct {
	api *kubeclient.Clients
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{api: api}
}
