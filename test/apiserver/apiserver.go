// Package apiserver starts a real API server with an etcd of its own and nothing else, for tests and benchmarks.
package apiserver

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// Server is a real API server with a dedicated etcd, and without controllers or nodes. A test that changes cluster-scoped objects, such as
// CustomResourceDefinitions, starts its own Server. Neither root nor the lab is needed.
type Server struct {
	Config     *rest.Config
	Kubeconfig string
	Dynamic    dynamic.Interface
}

// ContextName is the kubeconfig's current context, which is what a person types to confirm.
const ContextName = "test"

// startTimeout is generous, because several servers may start at once on a busy machine.
const startTimeout = 3 * time.Minute

// Start starts an API server that ends with the test.
func Start(t testing.TB) *Server {
	t.Helper()
	etcd, etcdPeer := FreePort(t), FreePort(t)
	StartProgram(t, Binary(t, "etcd37", "etcd"), "etcd",
		"--name=e2e", "--data-dir="+filepath.Join(t.TempDir(), "etcd"), "--unsafe-no-fsync", "--log-level=warn",
		"--listen-client-urls=http://"+etcd, "--advertise-client-urls=http://"+etcd,
		"--listen-peer-urls=http://"+etcdPeer, "--initial-advertise-peer-urls=http://"+etcdPeer, "--initial-cluster=e2e=http://"+etcdPeer)
	return StartOn(t, "--etcd-servers=http://"+etcd)
}

// StartOn is Start with the etcd that the flags name.
func StartOn(t testing.TB, flags ...string) *Server {
	t.Helper()
	dir := t.TempDir()
	write := func(name string, data []byte) string {
		t.Helper()
		file := filepath.Join(dir, name)
		if err := os.WriteFile(file, data, 0o600); err != nil {
			t.Fatal(err)
		}
		return file
	}
	private, public, err := pki.NewSigningKey()
	if err != nil {
		t.Fatal(err)
	}
	const token = "test-token"
	port := FreePort(t)
	_, portNumber, _ := net.SplitHostPort(port)
	certs := filepath.Join(dir, "certs")
	StartProgram(t, Binary(t, "k8s", "kube-apiserver"), "kube-apiserver", append([]string{
		"--bind-address=127.0.0.1", "--secure-port=" + portNumber, "--advertise-address=127.0.0.1",
		"--endpoint-reconciler-type=none", "--cert-dir=" + certs, "--service-cluster-ip-range=10.96.0.0/16",
		"--token-auth-file=" + write("tokens.csv", []byte(token+",admin,admin,system:masters\n")),
		"--service-account-issuer=https://kubernetes.default.svc", "--service-account-key-file=" + write("sa.pub", public), "--service-account-signing-key-file=" + write("sa.key", private),
		"--authorization-mode=RBAC", "--disable-admission-plugins=ServiceAccount", "--enable-priority-and-fairness=false",
	}, flags...)...)

	cfg := clientcmdapi.NewConfig()
	// The server's certificate is self-signed, and so also serves as the CA.
	cfg.Clusters[ContextName] = &clientcmdapi.Cluster{Server: "https://" + port, CertificateAuthority: filepath.Join(certs, "apiserver.crt")}
	cfg.AuthInfos["admin"] = &clientcmdapi.AuthInfo{Token: token}
	cfg.Contexts[ContextName] = &clientcmdapi.Context{Cluster: ContextName, AuthInfo: "admin"}
	cfg.CurrentContext = ContextName
	s := &Server{Kubeconfig: filepath.Join(dir, "kubeconfig")}
	if err := clientcmd.WriteToFile(*cfg, s.Kubeconfig); err != nil {
		t.Fatal(err)
	}
	var last error
	if err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, startTimeout, true, func(ctx context.Context) (bool, error) {
		// client-go caches a CA file by name, even if the file is still empty. The server writes the key after the certificate.
		if _, last = os.Stat(filepath.Join(certs, "apiserver.key")); last == nil {
			last = s.connect(ctx)
		}
		return last == nil, nil
	}); err != nil {
		t.Fatalf("the API server does not become ready: %v: %v", err, last)
	}
	return s
}

// connect makes the clients, once the API server is ready.
func (s *Server) connect(ctx context.Context) error {
	var err error
	if s.Config, err = clientcmd.BuildConfigFromFlags("", s.Kubeconfig); err != nil {
		return err
	}
	s.Config.QPS = -1
	c, err := rest.HTTPClientFor(s.Config)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.Config.Host+"/readyz", nil)
	if err != nil {
		return err
	}
	resp, err := c.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("/readyz: %s", resp.Status)
	}
	s.Dynamic, err = dynamic.NewForConfig(s.Config)
	return err
}

// StartProgram runs a program under the given name until the test ends. The output is logged if the test fails.
func StartProgram(t testing.TB, path, name string, args ...string) {
	t.Helper()
	var log bytes.Buffer
	cmd := &exec.Cmd{Path: path, Args: append([]string{name}, args...), Stdout: &log, Stderr: &log, SysProcAttr: DieWithParent()}
	// The process lives only as long as a test, so garbage collection mostly wastes CPU time.
	cmd.Env = append(os.Environ(), "GOGC=400")
	start := lowcpu.Start
	switch name {
	case "controller":
		cmd.Env, start = nil, (*exec.Cmd).Start // its memory and processor time are measured
	case "etcd":
		cmd.Env = lowcpu.Environ()
	}
	if err := start(cmd); err != nil {
		t.Fatalf("can't start %s: %v", name, err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			const most = 4000
			text := log.Bytes()
			t.Logf("%s said at last:\n%s", name, text[max(0, len(text)-most):])
		}
	})
}

// Metric sums the values of the lines in a /metrics response that contain all parts.
func Metric(t testing.TB, text string, parts ...string) float64 {
	t.Helper()
	sum := 0.0
	for line := range strings.Lines(text) {
		matches := !strings.HasPrefix(line, "#")
		for _, part := range parts {
			matches = matches && strings.Contains(line, part)
		}
		if !matches {
			continue
		}
		var value float64
		if _, err := fmt.Sscan(line[strings.LastIndex(line, " "):], &value); err != nil {
			t.Fatal(err)
		}
		sum += value
	}
	return sum
}

// given are the addresses that FreePort has given.
var given sync.Map

// FreePort returns an unused local address. The port is below 32768, because the kernel could assign a higher port to a connection before
// the caller listens.
func FreePort(t testing.TB) string {
	t.Helper()
	for range 100 {
		address := fmt.Sprintf("127.0.0.1:%d", 10000+rand.N(20000))
		if _, again := given.LoadOrStore(address, true); again {
			continue
		}
		if l, err := net.Listen("tcp", address); err == nil {
			_ = l.Close()
			return address
		}
	}
	t.Fatal("no free port was found")
	return ""
}

// Binary returns the lab's newest build of a binary in a set. As with envtest, binaries in KUBEBUILDER_ASSETS take precedence for
// Kubernetes and for the newest etcd.
func Binary(t testing.TB, set, name string) string {
	t.Helper()
	if set == "etcd37" {
		tier.Needs(t, tier.Etcd)
	} else {
		tier.Needs(t, tier.Local)
	}
	if path := os.Getenv("ETCDMEMBER_TEST_" + set); path != "" {
		return path
	}
	if dir := os.Getenv("KUBEBUILDER_ASSETS"); dir != "" && (set == "k8s" || set == "etcd37") {
		if path, err := exec.LookPath(filepath.Join(dir, name)); err == nil {
			return path
		}
	}
	if set == "k8s" {
		name = set // one binary contains all programs, and argv[0] selects one
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	found, err := filepath.Glob(filepath.Join(cache, "kubectl-etcdmember", "bin", set+"-*", name))
	if err != nil {
		t.Fatal(err)
	}
	newest, at := "", time.Time{}
	for _, path := range found {
		if info, err := os.Stat(path); err == nil && info.ModTime().After(at) {
			newest, at = path, info.ModTime()
		}
	}
	if newest == "" && set == "etcd34" {
		t.Skip("there is no etcd 3.4: 'make lab-ready' fetches it on systems that can have it")
	}
	if newest == "" {
		t.Fatalf("there is no %s of set %s yet: build it by 'make local-ready'", name, set)
	}
	return newest
}
