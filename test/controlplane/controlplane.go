// Package controlplane runs a kubeadm-style control plane as local processes: three etcd members with TLS, and an API server.
package controlplane

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc/codes"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
)

// Options configure a Cluster.
type Options struct {
	// Etcd names a set of binaries for apiserver.Binary. The default is the newest etcd.
	Etcd string
	// Quota is in bytes. The default is 32 MiB.
	Quota int64
	// Names are the member names. The default is cp-1, cp-2 and cp-3.
	Names []string
	// Fsync makes writes durable, which only benchmarks need.
	Fsync bool
}

// Cluster is an etcd that ends with the test.
type Cluster struct {
	// PKI is a directory with kubeadm's files.
	PKI     string
	Members []*Member
	// API is nil before StartAPIServer.
	API *apiserver.Server
}

// Member is one process.
type Member struct {
	Name, URL, PeerURL, DataDir string
	// Args is the command line, including the program.
	Args   []string
	Client *clientv3.Client
	cmd    *exec.Cmd
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Start starts a cluster with the default options.
func Start(t testing.TB) *Cluster { return Options{}.Start(t) }

// Start starts a cluster, and waits until it serves.
func (o Options) Start(t testing.TB) *Cluster {
	t.Helper()
	c := &Cluster{PKI: t.TempDir()}
	config := c.issue(t)
	if o.Names == nil {
		o.Names = []string{"cp-1", "cp-2", "cp-3"}
	}
	var peers []string
	for _, name := range o.Names {
		m := &Member{Name: name, URL: "https://" + apiserver.FreePort(t), PeerURL: "https://" + apiserver.FreePort(t), DataDir: t.TempDir()}
		c.Members, peers = append(c.Members, m), append(peers, name+"="+m.PeerURL)
	}
	for _, m := range c.Members {
		m.Args = []string{
			apiserver.Binary(t, cmp.Or(o.Etcd, "etcd37"), "etcd"), "--name=" + m.Name, "--data-dir=" + m.DataDir, "--initial-cluster=" + strings.Join(peers, ","),
			"--listen-client-urls=" + m.URL, "--advertise-client-urls=" + m.URL, "--listen-peer-urls=" + m.PeerURL, "--initial-advertise-peer-urls=" + m.PeerURL,
			fmt.Sprint("--quota-backend-bytes=", cmp.Or(o.Quota, 32<<20)), fmt.Sprint("--unsafe-no-fsync=", !o.Fsync), "--log-level=error",
		}
		for _, side := range []string{"--", "--peer-"} {
			m.Args = append(m.Args, side+"client-cert-auth", side+"trusted-ca-file="+c.PKI+"/ca.crt",
				side+"cert-file="+c.PKI+"/server.crt", side+"key-file="+c.PKI+"/server.key")
		}
		m.Start(t)
	}
	for _, m := range c.Members {
		var err error
		m.Client, err = clientv3.New(clientv3.Config{Endpoints: []string{m.URL}, TLS: config, Logger: zap.NewNop()})
		must(t, err)
		t.Cleanup(func() { _ = m.Client.Close() })
		m.Await(t)
	}
	return c
}

func (c *Cluster) issue(t testing.TB) *tls.Config {
	ca, err := pki.NewAuthority("etcd-ca")
	must(t, err)
	pair, err := ca.Issue(pki.Subject{CommonName: "etcd", Names: pki.LocalNames(), Server: true, Client: true})
	must(t, err)
	for name, content := range map[string][]byte{"ca.crt": ca.Cert, "server.crt": pair.Cert, "server.key": pair.Key} {
		must(t, os.WriteFile(filepath.Join(c.PKI, name), content, 0o600))
	}
	certificate, err := pair.TLS()
	must(t, err)
	return &tls.Config{RootCAs: ca.Pool(), Certificates: []tls.Certificate{certificate}}
}

// Start starts the process.
func (m *Member) Start(t testing.TB) {
	t.Helper()
	m.cmd = &exec.Cmd{Path: m.Args[0], Args: m.Args, Env: lowcpu.Environ(), SysProcAttr: apiserver.DieWithParent()}
	must(t, lowcpu.Start(m.cmd))
	t.Cleanup(m.Kill)
}

// Await waits until the member answers a linearizable read.
func (m *Member) Await(t testing.TB) {
	t.Helper()
	var last error
	if wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		_, last = m.Client.Get(ctx, "any")
		return last == nil, nil
	}) != nil {
		t.Fatalf("%v does not serve: %v", m.Args, last)
	}
}

// Kill ends the process, if it runs.
func (m *Member) Kill() {
	_ = m.cmd.Process.Kill()
	_ = m.cmd.Wait()
}

// Freeze stops the process, and leaves its connections open.
func (m *Member) Freeze(t testing.TB) { must(t, m.cmd.Process.Signal(syscall.SIGSTOP)) }

// Thaw undoes Freeze.
func (m *Member) Thaw(t testing.TB) { must(t, m.cmd.Process.Signal(syscall.SIGCONT)) }

// Endpoints are all client URLs, with commas.
func (c *Cluster) Endpoints() string {
	var urls []string
	for _, m := range c.Members {
		urls = append(urls, m.URL)
	}
	return strings.Join(urls, ",")
}

// TLSFlags returns the TLS flags for the plugin and for etcdctl.
func (c *Cluster) TLSFlags() []string {
	return []string{"--cacert=" + c.PKI + "/ca.crt", "--cert=" + c.PKI + "/server.crt", "--key=" + c.PKI + "/server.key"}
}

// Flags lists all members as endpoints, because the plugin ignores advertised URLs with a loopback address.
func (c *Cluster) Flags() []string { return append(c.TLSFlags(), "--endpoints="+c.Endpoints()) }

// StartAPIServer starts an API server that uses the first member.
func (c *Cluster) StartAPIServer(t testing.TB) {
	t.Helper()
	c.API = apiserver.StartOn(t, "--etcd-servers="+c.Members[0].URL, "--etcd-cafile="+c.PKI+"/ca.crt",
		"--etcd-certfile="+c.PKI+"/server.crt", "--etcd-keyfile="+c.PKI+"/server.key", "--etcd-compaction-interval=0")
}

// Fill overwrites a key until the alarm NOSPACE is raised.
func (c *Cluster) Fill(t testing.TB) {
	t.Helper()
	for value := strings.Repeat("x", 512<<10); ; {
		_, err := c.Members[0].Client.Put(t.Context(), "filler", value)
		if errors.Is(err, rpctypes.ErrNoSpace) {
			return
		}
		// Retry after an election or a slow write.
		if refusal := (rpctypes.EtcdError{}); !errors.As(err, &refusal) || refusal.Code() != codes.Unavailable {
			must(t, err)
		}
	}
}
