package live

import (
	"context"
	"fmt"
	"net"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// DialPod opens a connection to a port of a pod through the API server, as a port-forward does. Closing the connection closes the port-forward.
func DialPod(ctx context.Context, cfg *rest.Config, namespace, pod string, port int) (net.Conn, error) {
	client, err := kubeapi.NewRawClient(cfg)
	if err != nil {
		return nil, err
	}
	at := client.Post().AbsPath(coreAPI).Namespace(namespace).Resource("pods").Name(pod).SubResource("portforward").URL()
	t := openTunnel(ctx, rest.CopyConfig(cfg), at, fmt.Sprintf("pod %s/%s", namespace, pod))
	conn, err := t.Dial(ctx, port)
	if err != nil {
		t.Close()
		return nil, err
	}
	return &podConn{Conn: conn, tunnel: t}, nil
}

// podConn is a connection with a dedicated tunnel.
type podConn struct {
	net.Conn
	tunnel *tunnel
}

// Close closes the connection and the tunnel.
func (c *podConn) Close() error {
	defer c.tunnel.Close()
	return c.Conn.Close()
}
