//go:build soak

package cluster

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestRunbookGuide runs the commands whose screens the guide shows. The pages are about a StatefulSet without agents
// or TLS, and each page leaves that cluster healthy.
func TestRunbookGuide(t *testing.T) {
	t.Parallel()
	a := newAgentPods(t)
	r := &rollingCluster{supervisedPods: &supervisedPods{
		Client: a.dynamic, Namespace: a.namespace,
		agentPods: a,
		etcd:      a.lab.StartEtcd(t, a.namespace, lab.EtcdOptions{}),
	}}
	a.adopt(t)
	r.startController(t)
	r.lab.LoadImages(t, "agent")
	r.fill(t) // The pages show revisions with several digits.
	followGuide(t, r, "etcdmember", "back-up", "change-volumes", "replace-member", "archive-and-restore")
}

// TestRunbookGuideHealth shows doctor a lost quorum. Without --live, only agents can report that.
func TestRunbookGuideHealth(t *testing.T) {
	t.Parallel()
	followGuide(t, startRolling(t, lab.EtcdOptions{}), "check-health")
}

// followGuide follows pages of docs/guide in order, each with its script in testdata/guide.
func followGuide(t *testing.T, r *rollingCluster, pages ...string) {
	bin := t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	for _, page := range pages {
		t.Run(page, func(t *testing.T) {
			b := newRunbook(t, "testdata/guide/"+page, r.namespace(), r.lab.Kubeconfig(), "main")
			b.rollingCluster = r
			b.names["standard"], b.names["fast"] = lab.ClassStandard, lab.ClassExpandable
			b.names["--size 25Gi"] = "--size 384Mi"
			// The test's controller has no Deployment from which the plugin could learn the image.
			b.names["backup verify"] = "backup verify --agent-image " + lab.AgentImage
			b.wantHealthy("before the page")
			b.run(bin)
		})
	}
}
