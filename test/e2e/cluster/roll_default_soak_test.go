//go:build soak

package cluster

import (
	"context"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestDefaultMethodRejoins runs the same command without --method in each kind of situation in which only a rejoin works.
func TestDefaultMethodRejoins(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	r.fill(t)
	member := r.followers(t)[0]
	roll := "roll-volumes main " + member + " --renew" + unattended
	const plannedCopy, rejoined = "Method: copy, since that is the default", "The members rejoin, since "
	patchController := func(t *testing.T, patch string) {
		r.kubectlHere(t, "patch", "deployment", "etcdmember-controller", "--type=json", "-p", patch)
		r.kubectlHere(t, "rollout", "status", "deployment", "etcdmember-controller", "--timeout=3m")
	}

	e2e.Step(t, "nothing is missing", func(t *testing.T) {
		r.says(t, roll, 0, plannedCopy, ": copying the data")
		r.wantNoImagePods(t)
	})
	e2e.Step(t, "the controller lacks the role", func(t *testing.T) {
		binding := r.namespace() + "-etcdmember-controller-restore"
		subjects := r.lab.Kubectl(t, "get", "clusterrolebinding", binding, "-o", "jsonpath={.subjects}")
		r.lab.Kubectl(t, "patch", "clusterrolebinding", binding, "-p", `{"subjects":[]}`)
		r.says(t, roll, 0, plannedCopy, rejoined+"a copy would be denied")
		r.lab.Kubectl(t, "patch", "clusterrolebinding", binding, "-p", `{"subjects":`+subjects+`}`)
	})
	e2e.Step(t, "the agent's image is missing", func(t *testing.T) {
		args := r.kubectlHere(t, "get", "deployment", "etcdmember-controller", "-o", "jsonpath={.spec.template.spec.containers[0].args}")
		const path = "/spec/template/spec/containers/0/args"
		patchController(t, `[{"op":"add","path":"`+path+`/-","value":"--agent-image=etcdmember.local/agent:missing"}]`)
		r.says(t, roll, 0, plannedCopy, rejoined+"the copying pod might not start")
		r.wantNoImagePods(t)
		patchController(t, `[{"op":"replace","path":"`+path+`","value":`+args+`}]`)
	})
	e2e.Step(t, "the member has to leave its node", func(t *testing.T) {
		nodeOf := func() string {
			return strings.TrimSpace(r.kubectlHere(t, "get", "pod", member, "-o", "jsonpath={.spec.nodeName}"))
		}
		node := nodeOf()
		r.kubectlHere(t, "patch", "sts", "main", "-p", `{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},"template":{"spec":{"affinity":{"nodeAffinity":`+
			`{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"NotIn","values":["`+
			node+`"]}]}]}}}}}}}`)
		r.says(t, roll, 0, "Method: rejoin, since "+member+" has to leave its node")
		if nodeOf() == node {
			t.Errorf("%s still runs on node %s", member, node)
		}
	})
	e2e.Step(t, "the member is down", func(t *testing.T) {
		r.lab.Partition(t, r.namespace(), member)
		e2e.WaitFor(t, e2e.Settled, "the pod is not ready", func(context.Context) error {
			if lab.Ready(r.etcd.GetPod(t, member)) {
				return e2e.ErrNotYet
			}
			return nil
		})
		r.says(t, roll, 0, "Method: rejoin, since "+member+" is not a healthy voter")
	})
	e2e.Step(t, "the quota has no room for two volumes", func(t *testing.T) {
		// The three PVCs grow by 512Mi each. The last copy would need 2 * 512Mi + 768Mi more. A rejoin needs 1536Mi, also for its test volumes in two zones.
		r.kubectlHere(t, "patch", "sts", "main", "-p", `{"spec":{"template":{"spec":{"affinity":null}}}}`)
		r.kubectlHere(t, "create", "quota", "storage", "--hard=requests.storage=2400Mi")
		r.kubectlHere(t, "wait", "quota/storage", `--for=jsonpath={.status.used.requests\.storage}=768Mi`, "--timeout=2m")
		r.says(t, "roll-volumes main --size=768Mi"+unattended, 0, "Method: rejoin, since the limits of the namespace", rejoined)
	})
	r.wantEqual(t)
}
