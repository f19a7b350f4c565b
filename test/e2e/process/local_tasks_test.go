package process

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/controlplane"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// nodes is an etcd on which the plugin carries out tasks itself.
type nodes struct{ *controlplane.Cluster }

func (n nodes) run(t *testing.T, endpoints string, args ...string) e2e.Result {
	t.Helper()
	return e2e.Invocation{Kubeconfig: "/nonexistent"}.Run(t, slices.Concat(args, n.TLSFlags(), []string{"--endpoints=" + endpoints, e2e.Patiently})...)
}

// tunnels are a URL for each member that it does not advertise. The plugin can't measure a disk through them.
func (n nodes) tunnels(t *testing.T) string {
	var urls []string
	for _, m := range n.Members {
		urls = append(urls, controlplane.Balance(t, m))
	}
	return strings.Join(urls, ",")
}

// fragmented lists the members that are worth defragmenting.
func (n nodes) fragmented(t *testing.T) (names []string) {
	for _, m := range n.Members {
		status, err := m.Client.Status(t.Context(), m.URL)
		must(t, err)
		if status.DbSize-status.DbSizeInUse > 5<<20 {
			names = append(names, m.Name)
		}
	}
	return names
}

func (n nodes) fragment(t *testing.T) {
	client := n.Members[0].Client
	for range 16 {
		_, err := client.Put(t.Context(), "filler", strings.Repeat("x", 512<<10))
		must(t, err)
	}
	e2e.Eventually(t, e2e.Settled, func() error { // Pages are free a few commits later.
		put, err := client.Put(t.Context(), "filler", "")
		must(t, err)
		_, err = client.Compact(t.Context(), put.Header.Revision, clientv3.WithCompactPhysical())
		if got := n.fragmented(t); len(got) != len(n.Members) {
			return fmt.Errorf("%v are fragmented, want all", got)
		}
		return err
	})
}

func TestLocalTasks(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	n, clients := nodes{controlplane.Start(t)}, map[string]*clientv3.Client{}
	for _, m := range n.Members {
		clients[m.Name] = m.Client
	}
	writer := e2e.StartWriter(t, n.Members[0].Client, 100*time.Millisecond)
	e2e.Step(t, "balancer", n.behindBalancer)
	writer.Finish(t, clients)
	e2e.Step(t, "failed defragmentation", n.failedDefragmentation)
	e2e.Step(t, "removal without metrics", n.removalWithoutMetrics)
}

// behindBalancer: only the named member is defragmented, and not while it leads. The plugin follows no advertised URL on this machine, so the
// members are named beside the balancer: by their own URLs, which it prefers, and by tunnels, which it can't tell from the balancer.
func (n nodes) behindBalancer(t *testing.T) {
	for _, others := range []string{n.Endpoints(), n.tunnels(t)} {
		n.fragment(t)
		want := n.fragmented(t)
		for i, m := range n.Members {
			// With a turn for every second connection, the member is often seen at the balancer, and the next connection leads elsewhere.
			balancer := controlplane.Balance(t, m, n.Members[(i+1)%3], m, n.Members[(i+2)%3], m)
			r := n.run(t, balancer+","+others, "defrag", m.Name, "--free-space=1Gi", "--yes", "--timeout=3m")
			want = want[1:]
			if got := n.fragmented(t); r.Code != 0 || !slices.Equal(got, want) {
				t.Fatalf("after the defragmentation of %s, %v are fragmented, want %v: %+v", m.Name, got, want, r)
			}
			if status, err := m.Client.Status(t.Context(), m.URL); err != nil || status.Leader == status.Header.MemberId {
				t.Errorf("%s has the status %v (%v), want another leader", m.Name, status, err)
			}
		}
	}
	// Only the balancer is within reach.
	n.run(t, controlplane.Balance(t, n.Members...), "snapshot", "--to", filepath.Join(t.TempDir(), "saved.db")).Contains(t, 0, "bytes of cp-1")
}

// failedDefragmentation: etcd can't write its copy. The task is from a written plan, which has kept --free-space.
func (n nodes) failedDefragmentation(t *testing.T) {
	n.fragment(t)
	m, tunnels, file := n.Members[2], n.tunnels(t), filepath.Join(t.TempDir(), "plan.yaml")
	must(t, os.WriteFile(file, []byte(n.run(t, tunnels, "plan", "defrag", m.Name, "--free-space=1Gi", "-o=yaml").Stdout), 0o600))
	dir := filepath.Join(m.DataDir, "member/snap")
	must(t, os.Rename(dir, dir+".away"))
	must(t, os.Symlink("/proc/sys", dir)) // Even root creates no file there. Without a directory, etcd's next purge would end it.
	r := n.run(t, tunnels, "defrag", "--plan", file, "--yes", "--timeout=3m")
	must(t, os.Remove(dir))
	must(t, os.Rename(dir+".away", dir))
	r.Contains(t, 1, "Failed (NotDefragmented)", "cp-3 could not defragment", "no such file or directory", "member/snap/db.tmp.*")
	n.run(t, tunnels, "defrag", m.Name, "--free-space=1Gi", "--yes", "--timeout=3m").Contains(t, 0, "Succeeded")
}

// removalWithoutMetrics has the flag of k3s and RKE2, with which the client port serves only gRPC.
func (n nodes) removalWithoutMetrics(t *testing.T) {
	last, file := n.Members[2], filepath.Join(t.TempDir(), "before.db")
	remove := func() e2e.Result {
		return n.run(t, n.Endpoints(), "remove-member", last.Name, "--yes", "--snapshot="+file, "--timeout=3m")
	}
	n.run(t, n.Endpoints(), "move-leader", "--to=cp-1", "--yes").Contains(t, 0)
	last.Args = append(last.Args, "--listen-client-urls=https://"+apiserver.FreePort(t), "--election-timeout=50000") // it votes, out of our reach
	for _, m := range slices.Backward(n.Members) {
		m.Kill()
		m.Args = append(m.Args, "--listen-client-http-urls=https://"+apiserver.FreePort(t))
		m.Start(t)
	}
	n.Members[0].Await(t)
	n.Members[1].Await(t)
	remove().Contains(t, 3, "is still running, because its peer URL responds")
	last.Kill()
	remove().Contains(t, 0, "Succeeded", "cp-3 is removed", "metrics cannot be read")
	remove().Contains(t, 0, "nothing to do")
}
