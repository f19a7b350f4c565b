package controlplane

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
)

// ForwardPorts fakes the port forwarding of kubelets. With the returned kubeconfig, a port-forward to a pod reaches the member whose name
// is a suffix of the pod's name.
func (c *Cluster) ForwardPorts(t testing.TB) (kubeconfig string) {
	t.Helper()
	api, err := url.Parse(c.API.Config.Host)
	must(t, err)
	proxy := httputil.NewSingleHostReverseProxy(api)
	proxy.Transport, err = rest.TransportFor(c.API.Config)
	must(t, err)
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for _, m := range c.Members {
			if strings.HasSuffix(r.URL.Path, m.Name+"/portforward") {
				m.forward(w, r)
				return
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(front.Close)
	config := clientcmdapi.NewConfig()
	config.Clusters["front"] = &clientcmdapi.Cluster{Server: front.URL}
	config.Contexts["front"], config.CurrentContext = &clientcmdapi.Context{Cluster: "front"}, "front"
	kubeconfig = filepath.Join(t.TempDir(), "kubeconfig")
	must(t, clientcmd.WriteToFile(*config, kubeconfig))
	return kubeconfig
}

func (m *Member) forward(w http.ResponseWriter, r *http.Request) {
	if _, err := httpstream.Handshake(r, w, []string{"portforward.k8s.io"}); err != nil {
		return // a websocket: the client tries SPDY next
	}
	conn := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(s httpstream.Stream, replied <-chan struct{}) error {
		go func() {
			<-replied
			if s.Headers().Get("streamType") == "data" {
				m.pipe(s)
			}
			_ = s.Close()
		}()
		return nil
	})
	if conn != nil {
		<-conn.CloseChan()
		_ = conn.Close()
	}
}

func (m *Member) pipe(client io.ReadWriter) {
	etcd, err := net.Dial("tcp", strings.TrimPrefix(m.URL, "https://"))
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(etcd, client)
		_ = etcd.Close()
	}()
	_, _ = io.Copy(client, etcd)
}
