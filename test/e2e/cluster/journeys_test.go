package cluster

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// A journey is a sequence of commands in which the user runs only what the previous command has printed.
type journey struct {
	*shapes.Cluster
	t *testing.T
	// killController ends the controller's process, which the kubelet then restarts.
	killController func()
}

func beginJourney(t *testing.T, c *shapes.Cluster) *journey {
	t.Helper()
	namespace, pod := c.StartController(t)
	j := &journey{Cluster: c, t: t, killController: func() { c.Lab.Kill(t, namespace, pod, "controller", syscall.SIGKILL) }}
	if c.Kind == shapes.TLS {
		j.kubectl("annotate", c.Ref, v1alpha1.AnnotationCASecret+"="+c.Secrets[0], v1alpha1.AnnotationClientTLSSecret+"="+c.Secrets[1])
	}
	return j
}

func (j *journey) kubectl(args ...string) string {
	j.t.Helper()
	return strings.TrimSpace(j.Lab.Kubectl(j.t, append([]string{"-n", j.Namespace}, args...)...))
}

// run runs a command of the plugin, and checks the exit code and the output.
func (j *journey) run(command string, code int, want ...string) string {
	j.t.Helper()
	r := j.Plugin(j.t, strings.Fields(command)...)
	out := strings.Join(strings.Fields(r.Stderr+" "+r.Stdout), " ")
	if missing := slices.DeleteFunc(want, func(text string) bool { return strings.Contains(out, text) }); r.Code != code || len(missing) > 0 {
		j.t.Fatalf("%s: got exit code %d, want %d. The output lacks %q", command, r.Code, code, missing)
	}
	return out
}

// taskFlags are the flags with which a test runs a task.
const taskFlags = " --yes --timeout=10m " + e2e.Patiently

// advised returns the first quoted command of the plugin that begins with the verb.
func (j *journey) advised(out, verb string) string {
	j.t.Helper()
	found := regexp.MustCompile(`'kubectl etcdmember (` + verb + ` [^']*)'`).FindStringSubmatch(out)
	if found == nil {
		j.t.Fatalf("the output advises no command %s", verb)
	}
	return found[1]
}

// awaitTask waits until a JSONPath of the newest task contains the text.
func (j *journey) awaitTask(path, text string) {
	j.t.Helper()
	e2e.WaitFor(j.t, 5*time.Minute, path+" of the task contains "+text, func(context.Context) error {
		if got := j.kubectl("get", "etcdmembertasks", "--sort-by=.metadata.creationTimestamp", "-o", "jsonpath={.items[-1:]"+path+"}"); !strings.Contains(got, text) {
			time.Sleep(time.Second)
			return errors.New(got)
		}
		return nil
	})
}

func (j *journey) awaitDoctor(text string) {
	j.t.Helper()
	e2e.WaitFor(j.t, e2e.Settled, "doctor says "+text, func(context.Context) error {
		if r := j.Plugin(j.t, "doctor", j.Ref, "--live"); !strings.Contains(r.Stdout, text) {
			time.Sleep(3 * time.Second)
			return e2e.ErrNotYet
		}
		return nil
	})
}

// selectZone changes the pod template, and returns a function that checks that all members run in that zone.
func (j *journey) selectZone(zone, strategy string) (check func()) {
	j.t.Helper()
	const label = "topology.kubernetes.io/zone"
	j.kubectl("patch", "sts", j.Name, "-p",
		fmt.Sprintf(`{"spec":{"updateStrategy":{"type":%q,"rollingUpdate":null},"template":{"spec":{"nodeSelector":{%q:%q}}}}}`, strategy, label, zone))
	return func() {
		j.t.Helper()
		nodes := strings.Fields(j.kubectl("get", "nodes", "-l", label+"="+zone, "-o", "jsonpath={.items[*].metadata.name}"))
		for _, pod := range j.Pods() {
			if node := j.kubectl("get", "pod", pod, "-o", "jsonpath={.spec.nodeName}"); !slices.Contains(nodes, node) {
				j.t.Errorf("%s runs on node %s, want one of %q", pod, node, nodes)
			}
		}
	}
}

// forKinds runs a journey on the first shape, and in the soak on all shapes.
func forKinds(t *testing.T, run func(*journey), kinds ...shapes.Kind) {
	if !e2e.Soaking() {
		kinds = kinds[:1]
	}
	for _, kind := range kinds {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			run(beginJourney(t, shapes.Start(t, shapes.Options{Kind: kind})))
		})
	}
}

// TestJourneyToOtherNodes follows the refusal of a copy, and moves members without an agent to another zone and class.
func TestJourneyToOtherNodes(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakShapes)
	t.Parallel()
	forKinds(t, func(j *journey) {
		writes := startLedger(j.t, j.Cluster)
		writes.grown(j.t)
		roll := "roll-volumes " + j.Ref + " --storage-class " + lab.ClassExpandable
		j.run("plan "+roll+" "+e2e.Patiently, 0, "Method: copy")
		const ownSettings = "jsonpath={.spec.podManagementPolicy} {.spec.updateStrategy.type}"
		zone := "a"
		if j.kubectl("get", "pod", j.Pods()[0], "-o", "jsonpath={.spec.nodeName}") == j.kubectl("get", "nodes", "-l", "topology.kubernetes.io/zone=a", "-o", "jsonpath={.items[0].metadata.name}") {
			zone = "b"
		}
		checkZone := j.selectZone(zone, "OnDelete")
		before := j.kubectl("get", "sts", j.Name, "-o", ownSettings)

		j.run(j.advised(j.run(roll+taskFlags, 3), "roll-volumes")+" --soak=1s --wait=false --yes "+e2e.Patiently, 0, "Method: rejoin")
		j.awaitTask(`.status.steps[?(@.name=="RemoveMember")].name`, "RemoveMember RemoveMember")
		j.killController()
		j.run("rollout status "+j.Ref+" --timeout=10m", 0)

		checkZone()
		wantKeys(j.t, j.Cluster, writes.grown(j.t))
		if after := j.kubectl("get", "sts", j.Name, "-o", ownSettings); after != before {
			j.t.Errorf("the StatefulSet has %s, want %s", after, before)
		}
		j.run(roll+" --method rejoin"+taskFlags, 0, "nothing to do")
		j.run("archive prune "+j.Ref+" --older-than 0s --live --yes", 0, fmt.Sprint("freed ", 3*len(j.Claims(j.Pods()[0]))))
	}, shapes.Plain, shapes.Chart, shapes.TLS, shapes.Odd)
}

// TestJourneyFromArchive deletes the PVCs of the two members that have the newest writes. The surviving member lags.
func TestJourneyFromArchive(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakShapes)
	t.Parallel()
	forKinds(t, func(j *journey) {
		t, pods, writes := j.t, j.Pods(), startLedger(j.t, j.Cluster)
		writes.grown(t)
		if j.Kind != shapes.Druid {
			j.run("adopt "+j.Ref, 0)
		}
		for _, pod := range pods {
			j.kubectl("wait", "etcdmember", pod, "--for=create", "--timeout=2m")
			j.kubectl("patch", "etcdmember", pod, "--type=merge", "-p", `{"spec":{"action":{"id":"keep","type":"Archive","archive":{"mode":"RetainVolume"}}}}`)
			j.kubectl("wait", "etcdmember", pod, "--for=jsonpath={.status.action.state}=Succeeded", "--timeout=2m")
		}
		if j.Kind == shapes.Druid {
			j.kubectl("annotate", "etcd", j.Name, "druid.gardener.cloud/disable-etcd-component-protection=true")
		}
		cutOff := j.Lab.Partition(t, j.Namespace, pods[0], pods[1:]...)
		writes.grown(t)
		writes.grown(t)
		j.kubectl(slices.Concat([]string{"delete", "pvc", "--wait=false"}, j.Claims(pods[1]), j.Claims(pods[2]))...)
		j.kubectl("delete", "pod", pods[1], pods[2])
		cutOff.Heal(t)
		held := writes.acknowledged()

		j.awaitDoctor("also reads the archives")
		command := j.advised(j.run("plan restore "+j.Ref+" --timeout=10m", 3, "is newer than the data of "+pods[0]), "restore")
		j.run(command+" --yes --timeout=10m", 0, "Data loss: none")
		j.WaitRestored(t)
		wantKeys(t, j.Cluster, held)
	}, shapes.Odd, shapes.Plain, shapes.Druid)
}
