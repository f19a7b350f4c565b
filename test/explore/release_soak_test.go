//go:build soak

package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestReleasedCopy: a copy that the last release has begun and paused is finished by this one, which lists, restores and prunes its archives.
func TestReleasedCopy(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	finishReleasedRoll(t, Cluster{Members: 3}, "--method=copy")
}

// TestReleasedRejoin is like TestReleasedCopy. The members keep the agents of the last release.
func TestReleasedRejoin(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	finishReleasedRoll(t, Cluster{3, []string{"agents"}}, "--method=rejoin")
}

func finishReleasedRoll(t *testing.T, c Cluster, method string) {
	r := newRun(t, installReleased(t), c, t.Output())
	var first string // the volume that the release has replaced
	upgrade := event{begin: func(r *run, _ *corev1.Pod) func() {
		r.succeed("rollout", "pause", setRef, "--wait", "--timeout=4m")
		volumes, err := r.volumes(r.ctx)
		r.must(volumes, err)
		volumes = slices.DeleteFunc(volumes, func(v corev1.PersistentVolume) bool {
			return v.Status.Phase != corev1.VolumeReleased || r.archived[v.Name] == 0
		})
		if len(volumes) == 0 || len(volumes) == r.Members {
			t.Fatalf("the task is paused after %d members, and not on its way", len(volumes))
		}
		first = volumes[0].Name
		r.upgradeWithOldRoles(t)
		r.succeed("rollout", "resume", setRef, "--wait=false")
		return nil
	}}
	if !r.take(Step{Do: "roll-class", Args: []string{method}, Event: "upgrade", At: restarted, Expect: "success"}, upgrade) {
		t.Fatal(r.Faults)
	}
	if listed, err := r.archives(); len(listed) != r.Members || !slices.Contains(listed, first) {
		t.Fatalf("the archives are %v (%v): want one of each member, with %s", listed, err, first)
	}
	r.judgeEnd()

	r.createDrill()
	r.succeed("restore", setRef, "--into=drill", "--from=archive="+first, "--yes", "--timeout=6m", patiently)
	pod, err := r.podCache.Get("drill-0")
	r.must(pod, err)
	drill := r.connect("http://" + pod.Status.PodIP + ":2379")
	r.require(DataLost, func(ctx context.Context) error {
		lost, err := lacks(ctx, drill, r.writer.acknowledged()[:r.archived[first]])
		if len(lost) > 0 {
			return fmt.Errorf("the restored archive lacks %v", lost)
		}
		return err
	})

	r.step.Args = nil // The method is only for the roll.
	r.prune()
	r.require(LeftBehind, func(context.Context) error {
		listed, err := r.archives()
		if slices.ContainsFunc(listed, func(name string) bool { return r.archived[name] > 0 }) {
			return fmt.Errorf("prune has left %v", listed)
		}
		return err
	})
	r.judgeData()
	r.judgeStorage()
	for _, f := range r.Faults {
		t.Error(f)
	}
}

// createDrill makes a second StatefulSet, for one member and without pods. A restore of the first would make prune keep its archives.
func (r *run) createDrill() {
	m := r.owner.wants
	m.Cluster, m.Replicas = Cluster{Members: 1}, 0
	text, set, err := m.render()
	r.must(set, err)
	text = regexp.MustCompile(`\b`+setName+`\b`).ReplaceAll(text, []byte("drill"))
	r.must(r.lab.Client().AppsV1().StatefulSets(r.ns).Patch(r.ctx, "drill", types.ApplyPatchType, text, metav1.PatchOptions{FieldManager: "kubectl"}))
	r.createService("drill")
}

// TestReleasedRestore: the last release has begun to stop the members. This one finishes the restore, with the release's roles.
func TestReleasedRestore(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	r := beginReleasedRestore(t, Cluster{Members: 3}, "the task stops the members", func(r *run, ctx context.Context) error {
		steps, err := r.lab.TryKubectl(ctx, "get", "etcdmembertasks", "-n", r.ns, "-o", "jsonpath={..steps[*].name}")
		if err == nil && !strings.Contains(steps, "StopMembers") {
			return errors.New("its steps are " + steps)
		}
		if err == nil {
			r.succeed("rollout", "pause", setRef, "--wait", "--timeout=2m")
		}
		return err
	})
	r.upgradeWithOldRoles(t)
	r.succeed("rollout", "resume", setRef, "--wait=false")
	r.finishRestore()
}

func installReleased(t *testing.T) Product {
	return install(t, fromRoot(cmp.Or(os.Getenv("RELEASED"), "bin/released/bin")))
}

// beginReleasedRestore destroys the quorum, and follows the last release's restore until the check passes.
func beginReleasedRestore(t *testing.T, c Cluster, what string, check func(*run, context.Context) error) *run {
	r := newRun(t, installReleased(t), c, t.Output())
	r.damaged, r.outage = true, true
	r.lead(0)
	r.loseAllButFirst()
	r.await("the quorum is lost", func(ctx context.Context) error {
		if out := r.plugin(ctx, "status", setRef, "--live", "-o", "jsonpath={..verdict}"); out.stdout != "Unhealthy" {
			return errors.New("the cluster is " + out.stdout)
		}
		return nil
	})
	following, stop := context.WithCancel(r.ctx)
	ended := make(chan output, 1)
	go func() { ended <- r.plugin(following, "restore", setRef, "--yes") }()
	r.await(what, func(ctx context.Context) error { return check(r, ctx) })
	stop()
	<-ended
	return r
}

// finishRestore requires that the task succeeds, restores all writes, and leaves nothing behind.
func (r *run) finishRestore() {
	r.succeed("rollout", "status", setRef, "--timeout=6m")
	r.judgeStatement()
	r.require(Stranded, r.serves)
	r.judgeData()
	r.require(LeftBehind, r.nothingLeft)
	for _, f := range r.Faults {
		r.t.Error(f)
	}
}

func (r *run) succeed(args ...string) {
	r.t.Helper()
	if out := r.plugin(r.ctx, args...); out.code != succeeded {
		r.t.Fatalf("%v: got exit code %d, want 0", args, out.code)
	}
}

// upgradeWithOldRoles installs this version. The roles stay those of the release, as where users maintain their own.
func (r *run) upgradeWithOldRoles(t *testing.T) {
	roles := func() string {
		return r.lab.Kubectl(t, "get", "clusterroles,roles", "-A", "-l", "app.kubernetes.io/part-of=kubectl-etcdmember", "-o", "jsonpath={..rules}")
	}
	released := roles()
	r.product = install(t, programs(), "--without=roles")
	if now := roles(); released == "" || now != released {
		t.Fatalf("the roles have the rules %s, want the rules of the release: %s", now, released)
	}
}
