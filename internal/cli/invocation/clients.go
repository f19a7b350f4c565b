package invocation

import (
	"cmp"
	"context"
	"net"
	"os"
	"strconv"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// ServiceDialer returns a dialer that reaches a Service's host name from outside the Kubernetes cluster, through a port-forward. It
// returns nil if the server should be dialled directly.
func (f *Factory) ServiceDialer(settings location.S3) bucket.Dial {
	server, err := settings.Server()
	if err != nil || os.Getenv("KUBERNETES_SERVICE_HOST") != "" {
		return nil
	}
	port, _ := strconv.Atoi(server.Port())
	s, is := serviceAt(server.Hostname(), cmp.Or(port, map[string]int{"http": 80, "https": 443}[server.Scheme]))
	if !is {
		return nil
	}
	cfg, err := f.RESTConfig()
	var api *kubeclient.Clients
	if err == nil {
		api, err = kubeclient.New(cfg)
	}
	return func(ctx context.Context, _, _ string) (net.Conn, error) {
		if err != nil {
			return nil, err
		}
		pod, port, err := s.Pod(ctx, api.Core)
		if err != nil {
			return nil, err
		}
		return live.DialPod(context.WithoutCancel(ctx), cfg, s.Namespace, pod, port) // The connection outlives the first request.
	}
}

// Clients returns the clients for the API server, and the namespace.
func (f *Factory) Clients() (*kubeclient.Clients, string, error) {
	cfg, err := f.RESTConfig()
	if err != nil {
		return nil, "", err
	}
	namespace, err := f.Namespace()
	if err != nil {
		return nil, "", err
	}
	api, err := kubeclient.New(cfg)
	return api, namespace, err
}
