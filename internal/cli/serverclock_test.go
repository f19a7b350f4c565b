package cli

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestFreshByTheServersClock: whether a member publishes is judged by the API server's clock, whatever time it is on a laptop.
func TestFreshByTheServersClock(t *testing.T) {
	now := time.Now().UTC().Format(metav1.RFC3339Micro)
	s := listserver.Start(t, fmt.Sprintf(`{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMember, metadata: {name: main-0, namespace: ns, labels: {app.kubernetes.io/part-of: main}},
 spec: {clusterRef: {kind: StatefulSet, name: main}, podName: main-0},
 status: {id: a, clusterID: c, state: Started, subState: Leader, revision: 7, publishedAt: %[1]q, publishedBy: {type: Agent}, conditions: [{type: Ready, status: "True", reason: Serving}]}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: etcdmember-main-0, namespace: ns, labels: {app.kubernetes.io/component: etcd-member-heartbeat}},
 spec: {holderIdentity: main-0, leaseDurationSeconds: 60, renewTime: %[1]q}}
---
`, now)+clitest.ASet)
	for _, wrong := range []time.Duration{-time.Hour, 0, time.Hour} {
		f, stdout, stderr := clitest.NewFactory(s.Kubeconfig(t))
		f.Now = func() time.Time { return time.Now().Add(wrong) }
		if code := Main(t.Context(), f, []string{"status", "main"}); code != invocation.ExitOK || !strings.HasPrefix(stdout.String(), "sts/main: Healthy") {
			t.Errorf("our clock is wrong by %s: exit code %d\n%s%s", wrong, code, stdout, stderr)
		}
	}
}
