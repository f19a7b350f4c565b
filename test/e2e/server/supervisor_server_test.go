package server

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
)

// supervisedCluster is an etcd whose members are run by agents, as processes of this machine that are started again when they
// end, as a kubelet does; and a real API server behind a gate that can be shut. Every member has a loopback address of its own.
type supervisedCluster struct {
	e2e.Members
	server *apiServer
	gate   *gate
	dir    string
	binary string
	etcd   string
	extra  []string
	// env are further variables of the agents.
	env []string
	// memberURLs has the agents told where the members serve clients.
	memberURLs bool
	// named is the name that members which are added have as etcd's, instead of their own.
	named string
	// template is where a member serves: its URLs are made of it and its ordinal.
	host    func(ordinal int) (client, peer string)
	members []*supervisedMember
}

type supervisedMember struct {
	cluster *supervisedCluster
	name    string
	named   string
	data    string
	// client is where it serves, and health where its agent does.
	client, peer, health string
	log                  *os.File

	mu      sync.Mutex
	command *exec.Cmd
	stopped bool
	done    chan struct{}
	// exits are the agent's exit codes so far.
	exits []int
}

// newSupervisedCluster makes a namespace for a cluster, which has no members yet.
func newSupervisedCluster(t *testing.T, p *processes, namespace string) *supervisedCluster {
	t.Helper()
	p.server.Namespace(t, namespace)
	c := &supervisedCluster{Client: p.server.Dynamic, Namespace: namespace, server: p.server, dir: t.TempDir(), binary: p.agent, etcd: p.etcd}
	c.gate = startGate(t, strings.TrimPrefix(c.server.Config.Host, "https://"))
	_, clientPort, err := net.SplitHostPort(apiserver.FreePort(t))
	if err != nil {
		t.Fatal(err)
	}
	_, peerPort, err := net.SplitHostPort(apiserver.FreePort(t))
	if err != nil {
		t.Fatal(err)
	}
	// Several tests run on one machine: each has a network of its own.
	network := 1 + os.Getpid()%100*2 + int(time.Now().UnixNano()%2)
	c.host = func(ordinal int) (string, string) {
		host := fmt.Sprintf("127.1.%d.%d", network, ordinal+1)
		return "http://" + net.JoinHostPort(host, clientPort), "http://" + net.JoinHostPort(host, peerPort)
	}
	c.kubeconfig(t)
	return c
}

// kubeconfig is the agents' access, through the gate.
func (c *supervisedCluster) kubeconfig(t *testing.T) string {
	t.Helper()
	path := filepath.Join(c.dir, "kubeconfig")
	text, err := os.ReadFile(c.server.Kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	changed := strings.ReplaceAll(string(text), c.server.Config.Host, "https://"+c.gate.address)
	if err := os.WriteFile(path, []byte(changed), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// adopt creates the EtcdMembers and Leases of that many members, with a permit for all of them or none.
func (c *supervisedCluster) adopt(t *testing.T, replicas int, bootstrap bool) {
	t.Helper()
	set := statefulSet(t, "main", "etcd:3.7.3")
	set.Object["spec"].(map[string]any)["replicas"] = int64(replicas)
	resource := c.server.Dynamic.Resource(e2e.StatefulSets).Namespace(c.Namespace)
	force := true
	set.SetManagedFields(nil)
	set.SetNamespace(c.Namespace)
	data, err := json.Marshal(set)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := resource.Patch(t.Context(), "main", types.ApplyPatchType, data, metav1.PatchOptions{FieldManager: "test", Force: &force}); err != nil {
		t.Fatal(err)
	}
	args := []string{"adopt", "-n", c.Namespace, "sts/main"}
	if bootstrap {
		args = append(args, "--bootstrap")
	}
	if r := c.server.plugin(t, args...); r.Code != 0 {
		t.Fatalf("adopt: %+v", r)
	}
}

// add makes one more member, and starts it.
func (c *supervisedCluster) add(t *testing.T) *supervisedMember {
	t.Helper()
	ordinal := len(c.members)
	m := &supervisedMember{cluster: c, name: fmt.Sprintf("main-%d", ordinal), health: apiserver.FreePort(t)}
	m.client, m.peer = c.host(ordinal)
	if m.named = c.named; m.named == "" {
		m.named = m.name
	}
	m.data = filepath.Join(c.dir, m.name, "data")
	log, err := os.Create(filepath.Join(c.dir, m.name+".log"))
	if err != nil {
		t.Fatal(err)
	}
	m.log = log
	c.members = append(c.members, m)
	t.Cleanup(func() {
		m.stop(syscall.SIGKILL)
		if t.Failed() {
			text, err := os.ReadFile(log.Name())
			if err != nil {
				t.Error(err)
			}
			for line := range strings.Lines(string(text)) {
				if !strings.HasPrefix(line, "{") || strings.Contains(line, `"level":"fatal"`) || strings.Contains(line, `"level":"panic"`) {
					t.Logf("%s: %s", m.name, strings.TrimSpace(line))
				}
			}
		}
	})
	m.start()
	return m
}

// start runs the agent until stop, again and again.
func (m *supervisedMember) start() {
	var book, clients []string
	for i := range 7 {
		client, peer := m.cluster.host(i)
		book = append(book, fmt.Sprintf("main-%d=%s", i, peer))
		clients = append(clients, fmt.Sprintf("main-%d=%s", i, client))
	}
	done := make(chan struct{})
	m.mu.Lock()
	m.stopped, m.done = false, done
	m.mu.Unlock()
	go func() {
		defer close(done)
		for {
			args := []string{"run", "--poll-interval=500ms", "--kubeconfig=" + filepath.Join(m.cluster.dir, "kubeconfig"), "--health-addr=" + m.health}
			if m.cluster.memberURLs {
				args = append(args, "--member-urls="+strings.Join(clients, ","))
			}
			args = append(args, "--", m.cluster.etcd, "--name="+m.named, "--data-dir="+m.data, "--initial-cluster-token=main", "--log-level=warn",
				"--listen-client-urls="+m.client, "--advertise-client-urls="+m.client,
				"--listen-peer-urls="+m.peer, "--initial-advertise-peer-urls="+m.peer, "--initial-cluster="+strings.Join(book, ","))
			command := exec.Command(m.cluster.binary, append(args, m.extra()...)...)
			command.Env = append(lowcpu.Environ(), "POD_NAME="+m.name, "POD_NAMESPACE="+m.cluster.Namespace, "POD_UID=uid-of-"+m.name)
			command.Env = append(command.Env, m.cluster.env...)
			command.Stdout, command.Stderr = m.log, m.log
			command.SysProcAttr = apiserver.DieWithParent()
			m.mu.Lock()
			if m.stopped {
				m.mu.Unlock()
				return
			}
			err := lowcpu.Start(command)
			m.command = command
			m.mu.Unlock()
			if err != nil {
				fmt.Fprintln(m.log, "TEST:", err)
				return
			}
			err = command.Wait()
			fmt.Fprintln(m.log, "TEST: the agent has ended:", err)
			m.mu.Lock()
			m.exits = append(m.exits, command.ProcessState.ExitCode())
			m.mu.Unlock()
			time.Sleep(300 * time.Millisecond)
		}
	}()
}

// extra are the cluster's further flags of etcd, with the member's name.
func (m *supervisedMember) extra() []string {
	var all []string
	for _, flag := range m.cluster.extra {
		all = append(all, strings.ReplaceAll(flag, "$name", m.name))
	}
	return all
}

// stop ends the agent by a signal, and does not start it again.
func (m *supervisedMember) stop(s syscall.Signal) {
	m.mu.Lock()
	m.stopped = true
	if m.command != nil && m.command.Process != nil {
		_ = m.command.Process.Signal(s)
	}
	done := m.done
	m.mu.Unlock()
	<-done
}

// kill sends SIGKILL to the agent, or to its etcd, or to both. It is started again.
func (m *supervisedMember) kill(t *testing.T, agentToo, etcdToo bool) {
	t.Helper()
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.command == nil || m.command.Process == nil {
		return
	}
	pid := m.command.Process.Pid
	if etcdToo {
		children, err := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/children", pid, pid))
		if err == nil && len(children) == 0 {
			children, _ = exec.Command("pgrep", "-P", fmt.Sprint(pid)).Output()
		}
		for child := range strings.FieldsSeq(string(children)) {
			var id int
			if _, err := fmt.Sscan(child, &id); err == nil {
				_ = syscall.Kill(id, syscall.SIGKILL)
			}
		}
	}
	if agentToo {
		_ = m.command.Process.Kill()
	}
}

// names are those of all members.
func (c *supervisedCluster) names() []string {
	var names []string
	for _, m := range c.members {
		names = append(names, m.name)
	}
	return names
}

// wantServing waits until all members serve.
func (c *supervisedCluster) wantServing(t *testing.T, within time.Duration, what string) []*v1alpha1.EtcdMember {
	t.Helper()
	return c.Members.WantServing(t, within, what, c.names()...)
}

// wantEqual compares the keys of all members at one revision.
func (c *supervisedCluster) wantEqual(t *testing.T) {
	t.Helper()
	members := map[string]*etcdclient.Client{}
	for _, m := range c.members {
		client, err := etcdclient.New(etcdclient.Config{Endpoint: m.client})
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		members[m.name] = client
	}
	e2e.WantEqualHashes(t, members)
}

// connect returns a client of these endpoints.
func (c *supervisedCluster) connect(t *testing.T, endpoints ...string) *clientv3.Client {
	t.Helper()
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: 2 * time.Second})
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func (c *supervisedCluster) startWriter(t *testing.T) *e2e.Writer {
	t.Helper()
	var endpoints []string
	for _, m := range c.members {
		endpoints = append(endpoints, m.client)
	}
	return e2e.StartWriter(t, c.connect(t, endpoints...), 10*time.Millisecond)
}

// finish stops a writer, and checks every member.
func (c *supervisedCluster) finish(t *testing.T, w *e2e.Writer) {
	t.Helper()
	members := map[string]*clientv3.Client{}
	for _, m := range c.members {
		members[m.name] = c.connect(t, m.client)
		defer members[m.name].Close()
	}
	w.Finish(t, members)
}

// wantAnother waits until the member is another one than it was, with an ID of its own.
func (c *supervisedCluster) wantAnother(t *testing.T, m *supervisedMember, before v1alpha1.EtcdID) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, m.name+" is another member", func(ctx context.Context) error {
		object, err := c.Get(ctx, m.name)
		if err != nil {
			return err
		}
		if object.Status.ID == before || object.Status.ID == "" {
			return fmt.Errorf("it is %s: %s %v", e2e.ReadyCondition(object), e2e.ReadyMessage(object), e2e.StagesOf(object))
		}
		return nil
	})
}
