//go:build soak && linux

package production

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

var corruptValue = strings.Replace(MarkerValue, "intact", "broken", 1)

// TestProductionCorruption corrupts one value of the leader of a large cluster. The corruption is newer than the last compaction, and the member
// has restarted since, so the hash that etcd remembers from a compaction cannot reveal it. A new member would get the leader's data.
func TestProductionCorruption(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	mib := int(e2e.EnvNumber(t, "PRODUCTION_MIB", DefaultMiB))

	t.Run("agent", func(t *testing.T) {
		c, corrupt, other := startWithCorruptLeader(t, Options{MiB: mib, Agent: true})
		t.Run("status", func(t *testing.T) { wantStatusNames(t, c, corrupt) })
		e2e.Step(t, "rejoin of another member", func(t *testing.T) {
			wantRefusal(t, c, other, "roll-volumes", c.Name, other, "--renew", "--method=rejoin")
			wantMarker(t, c, other, MarkerValue)
		})
		e2e.Step(t, "replace of another member", func(t *testing.T) {
			wantRefusal(t, c, other, "replace", c.Name, other)
			wantMarker(t, c, other, MarkerValue)
		})
		e2e.Step(t, "replace of the corrupt member", func(t *testing.T) {
			c.Run(t, "replace", c.Name, corrupt, "--soak=0s", "--yes").MustSucceed(t)
			for _, pod := range c.Pods() {
				wantMarker(t, c, pod, MarkerValue)
			}
		})
	})

	t.Run("plain", func(t *testing.T) {
		c, corrupt, other := startWithCorruptLeader(t, Options{MiB: mib})
		t.Run("status", func(t *testing.T) { wantStatusNames(t, c, corrupt) })
		t.Run("replace of a broken member", func(t *testing.T) {
			c.Break(t, other)
			wantRefusal(t, c, other, "replace", c.Name, other, "--compare-first")
		})
	})
}

func startWithCorruptLeader(t *testing.T, o Options) (c *Cluster, corrupt, other string) {
	c = Start(t, o)
	c.StartAPIServer(t, 0)
	c.Compact(t)
	corrupt, other = c.Pod(1), c.Pod(2)
	c.Lab.CorruptDB(t, c.Namespace, corrupt, lab.Corruption{Kind: lab.CorruptValue, From: []byte(MarkerValue), To: []byte(corruptValue)})
	c.Lab.Kubectl(t, "delete", "pod", "-n", c.Namespace, corrupt)
	wantMarker(t, c, corrupt, corruptValue)
	c.WaitHealthy(t)
	if leader := c.Leader(t); leader != corrupt {
		_, err := c.Connect(t, leader).MoveLeader(t.Context(), memberID(t, c, corrupt))
		e2e.NoError(t, err)
	}
	if leader := c.Leader(t); leader != corrupt {
		t.Fatalf("the leader is %s, want %s", leader, corrupt)
	}
	return c, corrupt, other
}

// wantStatusNames expects that 'status --hash' singles out the corrupt member, and that no client suffers from the check.
func wantStatusNames(t *testing.T, c *Cluster, corrupt string) {
	c.KeepCacheCold(t)
	clients := c.StartClients(t, ClientOptions{})
	result := c.Run(t, "status", c.Name, "--hash", "--exit-code", "-o", "json")
	report := clients.Finish(t)
	t.Log(report)
	for _, harm := range report.Harm() {
		t.Error(harm)
	}
	if result.ExitCode != 1 {
		t.Errorf("the exit code is %d, want 1", result.ExitCode)
	}
	var status printer.ClusterStatus
	e2e.NoError(t, json.Unmarshal([]byte(result.Stdout), &status))
	namesOnlyCorrupt := func(text string) bool {
		named := slices.DeleteFunc(c.Pods(), func(pod string) bool { return !strings.Contains(text, pod) })
		return slices.Equal(named, []string{corrupt})
	}
	if !slices.ContainsFunc(status.Findings, func(f printer.Finding) bool {
		return f.Code == string(finding.HashesDiffer) && slices.ContainsFunc([]string{f.Subject, f.Message, f.Advice}, namesOnlyCorrupt)
	}) {
		t.Errorf("no finding %s singles out %s: %+v", finding.HashesDiffer, corrupt, status.Findings)
	}
}

// wantRefusal expects that a task ends because the data differs, and that the member is still in the member list.
func wantRefusal(t *testing.T, c *Cluster, member string, args ...string) {
	t.Helper()
	id := memberID(t, c, member)
	result := c.Run(t, append(args, "--soak=0s", "--yes")...)
	if result.ExitCode != 1 && result.ExitCode != 3 {
		t.Errorf("the exit code is %d, want 1 or 3", result.ExitCode)
	}
	if reason := v1alpha1.TaskReasonDataDiffers; !strings.Contains(result.Stdout+result.Stderr, reason) {
		t.Errorf("the output does not give the reason %s", reason)
	}
	if now := memberID(t, c, member); now != id {
		t.Errorf("the ID of %s has changed from %x to %x, so the member has received the leader's data", member, id, now)
	}
}

// wantMarker reads the marker from the member's own database.
func wantMarker(t *testing.T, c *Cluster, pod, want string) {
	t.Helper()
	client := c.Connect(t, pod)
	var response *clientv3.GetResponse
	e2e.WaitFor(t, c.Patience(), pod+" responds", func(ctx context.Context) (err error) {
		response, err = client.Get(ctx, MarkerKey)
		return err
	})
	if len(response.Kvs) != 1 || string(response.Kvs[0].Value) != want {
		t.Fatalf("%s has the marker %v, want %q", pod, response.Kvs, want)
	}
}

// memberID returns 0 if the member list has no started member with that name.
func memberID(t *testing.T, c *Cluster, name string) uint64 {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), e2e.Settled)
	defer cancel()
	list, err := c.Connect(t, c.Pod(0)).MemberList(ctx)
	e2e.NoError(t, err)
	for _, member := range list.Members {
		if member.Name == name {
			return member.ID
		}
	}
	return 0
}
