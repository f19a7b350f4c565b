//go:build soak

package cluster

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestReleasedHelperPods replaces the last release's controller while a task has helper pods. Later helper pods keep that release's agent.
func TestReleasedHelperPods(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	j, namespace, released := beginReleasedJourney(t, 3)
	j.Lab.LoadImages(t, "controller")
	stop := func() {
		j.Lab.Kubectl(t, "scale", "-n", namespace, "deploy/etcdmember-controller", "--replicas=0")
		j.Lab.Kubectl(t, "delete", "-n", namespace, "pods", "--all", "--now")
	}
	start := func(image string) {
		j.Lab.Kubectl(t, "set", "image", "-n", namespace, "deploy/etcdmember-controller", "controller="+image)
		j.Lab.Kubectl(t, "scale", "-n", namespace, "deploy/etcdmember-controller", "--replicas=1")
		j.Lab.Kubectl(t, "rollout", "status", "-n", namespace, "deploy/etcdmember-controller")
	}
	upgradeDuring := func(command, helperLabel string, code int, words ...string) {
		ended := make(chan e2e.Result, 1)
		go func() { ended <- j.Plugin(t, strings.Fields(command)...) }()
		j.kubectl("wait", "--for=create", "pod", "-l", helperLabel, "--timeout=3m")
		stop()
		t.Logf("the pods at the upgrade:\n%s", j.kubectl("get", "pods"))
		start("etcdmember.local/controller:dev")
		(<-ended).Contains(t, code, words...)
		stop()
		start(released)
	}
	const copier = "etcdmember.github.io/copy-of"
	writes := j.Record(t)
	upgradeDuring("roll-volumes "+j.Ref+" --renew --method=copy --soak=1s"+taskFlags, copier, 0)
	upgradeDuring("replace "+j.Ref+" "+j.Member(j.Pods()[1])+" --soak=1s"+taskFlags, copier, 0)
	writes.Check(t)
	j.put("kept", j.Pods()[0])
	j.Hibernate(t)
	j.kubectl("delete", "pvc", j.Claims(j.Pods()[1])[0], j.Claims(j.Pods()[2])[0])
	// The pods of a restore need a newer agent, so the task is refused before the stop.
	restore := "restore " + j.Ref + " --allow-data-loss --yes --timeout=10m"
	upgradeDuring(restore, v1alpha1.LabelRestoreRole+"=trial", 3, "is too old for this controller")
	j.run(restore, 0)
	j.Wake(t)
	j.wantKey("kept")
}

// beginReleasedJourney starts a cluster with the controller and the agent that 'make bin/released' has built. It also returns the controller's
// namespace and image.
func beginReleasedJourney(t *testing.T, members int) (j *journey, namespace, image string) {
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: members})
	e2e.Install(t, c.Lab)
	imageOf := func(program string) string {
		return c.Lab.ProgramImage(t, filepath.Join(e2e.RepoPath("bin/released/bin"), program), "released")
	}
	namespace, image = c.Lab.Namespace(t), imageOf("etcdmember-controller")
	e2e.StartController(t, c.Lab, e2e.ControllerOptions{Namespace: namespace, Watches: c.Namespace, Image: image, AgentImage: imageOf("etcdmember-agent")})
	return &journey{Cluster: c, t: t}, namespace, image
}
