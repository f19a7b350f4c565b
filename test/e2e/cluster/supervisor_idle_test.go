//go:build soak

package cluster

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestSupervisorIdle measures what members that nothing happens to cost the API server, by its own metrics and by its etcd. Nobody else
// may have EtcdMembers on the lab meanwhile. IDLE is for how many seconds, 600 unless given.
func TestSupervisorIdle(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	k := startSupervisedPods(t, lab.EtcdOptions{})
	time.Sleep(20 * time.Second) // What follows the bootstrap is published.
	within := time.Duration(e2e.EnvNumber(t, "IDLE", 600)) * time.Second

	control, err := clientv3.New(clientv3.Config{
		Endpoints: []string{"http://127.0.0.1:2379"}, DialTimeout: 5 * time.Second, Logger: zap.NewNop(),
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(k.lab.Dial)},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer control.Close()
	// requests are the writes that the API server has counted.
	requests := func() (members, leases int) {
		text := k.lab.Kubectl(t, "get", "--raw", "/metrics")
		members = e2e.Metric(t, text, "apiserver_request_total{", `resource="etcdmembers"`, `subresource="status"`) - e2e.Metric(t, text, "apiserver_request_total{", `resource="etcdmembers"`, `subresource="status"`, `verb="GET"`)
		// Nodes update their Leases, agents patch theirs.
		leases = e2e.Metric(t, text, "apiserver_request_total{", `resource="leases"`, `verb="PATCH"`)
		return members, leases
	}
	ctx, cancel := context.WithTimeout(t.Context(), within)
	defer cancel()
	membersBefore, leasesBefore := requests()
	puts, bytes := map[string]int{}, map[string]int{}
	begun := time.Now()
	for answer := range control.Watch(ctx, "/registry/", clientv3.WithPrefix()) {
		if err := answer.Err(); err != nil && ctx.Err() == nil {
			t.Fatal(err)
		}
		for _, event := range answer.Events {
			key := string(event.Kv.Key)
			if !strings.Contains(key, "/"+k.namespace()+"/") {
				continue
			}
			kind := "other"
			switch {
			case strings.Contains(key, "/etcdmembers/"):
				kind = "status"
			case strings.Contains(key, "/leases/"):
				kind = "lease"
			}
			puts[kind]++
			bytes[kind] += len(key) + len(event.Kv.Value)
		}
	}
	took := time.Since(begun)
	membersAfter, leasesAfter := requests()

	hours := took.Hours() * float64(k.etcd.Replicas)
	perHour := func(n int) string { return fmt.Sprintf("%.0f", float64(n)/hours) }
	for _, kind := range []string{"lease", "status", "other"} {
		t.Logf("%s: %d writes and %d bytes in the API server's etcd in %s, per member and hour %s and %s", kind, puts[kind], bytes[kind], took.Round(time.Second), perHour(puts[kind]), perHour(bytes[kind]))
	}
	writes, size := float64(puts["lease"]+puts["status"])/hours, float64(bytes["lease"]+bytes["status"])/hours
	t.Logf("together %.0f writes and %.0f kB per member and hour", writes, size/1000)
	counted := membersAfter - membersBefore + leasesAfter - leasesBefore
	t.Logf("the API server has counted %d status writes and %d patches of Leases, per member and hour %s", membersAfter-membersBefore, leasesAfter-leasesBefore, perHour(counted))
	if puts["lease"] == 0 || counted < puts["lease"]+puts["status"] {
		t.Errorf("the API server has counted %d writes, and its etcd has got %v", counted, puts)
	}
	// The bound, in number and in size, is what a sidecar's Lease costs, which is renewed every ten seconds.
	if rival := float64(bytes["lease"]) / float64(puts["lease"]) * 360; writes > 360 || size > rival {
		t.Errorf("that is more than 360 writes and %.0f kB, which a Lease costs that is renewed every 10 s", rival/1000)
	}
}
