//go:build soak

package cluster

import (
	"fmt"
	"os"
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
	// The last release begins each restore beside the archives of the earlier tasks.
	for _, isConfirmed := range []bool{false, true} {
		key := fmt.Sprint("confirmed-", isConfirmed)
		j.put(key, j.Pods()[0])
		j.Hibernate(t)
		j.kubectl("delete", "pvc", j.Claims(j.Pods()[1])[0], j.Claims(j.Pods()[2])[0])
		members := j.kubectl("get", "etcdmembers", "-o", `go-template={{range .items}}{name: {{.metadata.name}}, uid: "{{.metadata.uid}}"}, {{end}}`)
		manifest := filepath.Join(t.TempDir(), "task.yaml")
		e2e.NoError(t, os.WriteFile(manifest, fmt.Appendf(nil, `
apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata: {name: %s}
spec:
  clusterRef: {kind: StatefulSet, name: %s}
  members: [%s]
  config: {restore: {source: Survivor, archive: {mode: RetainVolume}}}
`, key, j.Name, members), 0o600))
		task := j.kubectl("create", "-f", manifest, "-o", "name")
		confirm := func() { j.kubectl("patch", strings.TrimSpace(task), "--type=merge", "-p", `{"spec":{"finish":true}}`) }
		if j.awaitTask(".status.reason", v1alpha1.TaskReasonFinishNotConfirmed); isConfirmed {
			confirm()
			j.kubectl("wait", strings.TrimSpace(task), "--for=jsonpath={.status.restore.replicas}", "--timeout=3m")
		}
		stop()
		start("etcdmember.local/controller:dev")
		confirm()
		j.run("rollout status "+j.Ref+" --timeout=10m", 0)
		j.Wake(t)
		j.wantKey(key)
		stop()
		start(released)
	}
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
