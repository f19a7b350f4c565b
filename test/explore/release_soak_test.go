//go:build soak

package explore

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// TestReleasedCopy: a copy that the last release has begun and paused is finished by this one, which lists, restores and prunes its archives.
// The roles stay those of the release, as where users maintain their own.
func TestReleasedCopy(t *testing.T) {
	r := newRun(t, install(t, fromRoot(cmp.Or(os.Getenv("RELEASED"), "bin/released/bin"))), Cluster{Members: 3}, t.Output())
	succeed := func(args ...string) {
		t.Helper()
		if out := r.plugin(r.ctx, args...); out.code != succeeded {
			t.Fatalf("%v: exit code %d", args, out.code)
		}
	}
	var first string // the volume that the release has copied
	upgrade := event{begin: func(r *run, _ *corev1.Pod) func() {
		succeed("rollout", "pause", setRef, "--wait", "--timeout=4m")
		volumes, err := r.volumes(r.ctx)
		r.must(volumes, err)
		volumes = slices.DeleteFunc(volumes, func(v corev1.PersistentVolume) bool {
			return v.Status.Phase != corev1.VolumeReleased || r.archived[v.Name] == 0
		})
		if len(volumes) == 0 || len(volumes) == r.Members {
			t.Fatalf("the task is paused after %d members, and not on its way", len(volumes))
		}
		first = volumes[0].Name
		roles, err := r.lab.Client().RbacV1().ClusterRoles().List(r.ctx, metav1.ListOptions{LabelSelector: "app.kubernetes.io/part-of=kubectl-etcdmember"})
		if err != nil || len(roles.Items) == 0 {
			t.Fatalf("got no roles (%v), want those of the release", err)
		}
		r.product = install(t, programs())
		for _, role := range roles.Items {
			role.ResourceVersion, role.ManagedFields = "", nil
			r.must(r.lab.Client().RbacV1().ClusterRoles().Update(r.ctx, &role, metav1.UpdateOptions{}))
		}
		succeed("rollout", "resume", setRef, "--wait=false")
		return nil
	}}
	if !r.take(Step{Do: "roll-class", Event: "upgrade", At: restarted, Expect: "success"}, upgrade) {
		t.Fatal(r.Faults)
	}
	if listed, err := r.archives(); len(listed) != r.Members || !slices.Contains(listed, first) {
		t.Fatalf("the archives are %v (%v): want one of each member, with %s", listed, err, first)
	}
	r.judgeEnd()

	r.createDrill()
	succeed("restore", setRef, "--into=drill", "--from=archive="+first, "--yes", "--timeout=6m", patiently)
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
	m.Members, m.Replicas = 1, 0
	text, set, err := m.render()
	r.must(set, err)
	text = regexp.MustCompile(`\b`+setName+`\b`).ReplaceAll(text, []byte("drill"))
	r.must(r.lab.Client().AppsV1().StatefulSets(r.ns).Patch(r.ctx, "drill", types.ApplyPatchType, text, metav1.PatchOptions{FieldManager: "kubectl"}))
	r.createService("drill")
}
