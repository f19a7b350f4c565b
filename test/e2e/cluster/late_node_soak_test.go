//go:build soak

package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// nodeArrivesAfter is how long a cloud provider needs for a new node.
const nodeArrivesAfter = 4 * time.Minute

// withholdNodes keeps the helper pods that match the selector off all nodes, until nodeArrivesAfter has passed since the first such pod. Each
// waiting pod gets an autoscaler's Event with the given reason.
func (j *journey) withholdNodes(helpers, reason string) {
	t, core := j.t, j.Lab.Client().CoreV1()
	pods := core.Pods(j.Namespace)
	selector := e2e.MustGet[*metav1.LabelSelector](t)(metav1.ParseToLabelSelector(helpers + ",!fits"))
	for _, node := range e2e.MustGet[*corev1.NodeList](t)(core.Nodes().List(t.Context(), metav1.ListOptions{})).Items {
		_, err := pods.Create(t.Context(), &corev1.Pod{
			Name: "occupies-" + node.Name, Labels: map[string]string{"occupies": "node"},
			Spec: corev1.PodSpec{
				NodeName: node.Name, Containers: []corev1.Container{{Name: "none", Image: "none", ImagePullPolicy: corev1.PullNever, SecurityContext: &corev1.SecurityContext{
					AllowPrivilegeEscalation: new(false), RunAsNonRoot: new(true), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
					SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
				}}},
				Affinity: &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
					RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{TopologyKey: corev1.LabelHostname, LabelSelector: selector}},
				}},
			},
		}, metav1.CreateOptions{})
		e2e.NoError(t, err)
	}
	ctx := t.Context()
	go func() {
		var first time.Time
		for ctx.Err() == nil && (first.IsZero() || time.Since(first) < nodeArrivesAfter) {
			time.Sleep(3 * time.Second)
			waiting, err := pods.List(ctx, metav1.ListOptions{LabelSelector: helpers})
			for i := 0; err == nil && i < len(waiting.Items); i++ {
				pod := &waiting.Items[i]
				if strings.Contains(pod.Name, "-locate-") { // Such a pod runs beside a member, and needs no new node.
					_, _ = pods.Patch(ctx, pod.Name, types.MergePatchType, []byte(`{"metadata":{"labels":{"fits":"yes"}}}`), metav1.PatchOptions{})
					continue
				}
				if first.IsZero() {
					first = time.Now()
				}
				// The Event exists from the second attempt on.
				_, _ = core.Events(j.Namespace).Create(ctx, &corev1.Event{
					Name: string(pod.UID), Type: corev1.EventTypeNormal, Reason: reason, LastTimestamp: metav1.Now(),
					InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID},
				}, metav1.CreateOptions{})
			}
		}
		// If this fails, the task fails too.
		_ = pods.DeleteCollection(ctx, metav1.DeleteOptions{GracePeriodSeconds: new(int64)}, metav1.ListOptions{LabelSelector: "occupies"})
	}()
}

// createImmediateClass returns the name of a new StorageClass that provisions volumes for all nodes, without waiting for a pod.
func createImmediateClass(t *testing.T) string {
	classes := lab.Get(t).Client().StorageV1().StorageClasses()
	standard := e2e.MustGet[*storagev1.StorageClass](t)(classes.Get(t.Context(), lab.ClassStandard, metav1.GetOptions{}))
	standard.Parameters["node"], standard.Parameters["reach"] = "node1", "all"
	class := e2e.MustGet[*storagev1.StorageClass](t)(classes.Create(t.Context(), &storagev1.StorageClass{
		GenerateName: "immediate-", Provisioner: standard.Provisioner, Parameters: standard.Parameters,
	}, metav1.CreateOptions{}))
	t.Cleanup(func() { e2e.NoError(t, classes.Delete(context.Background(), class.Name, metav1.DeleteOptions{})) })
	return class.Name
}

// TestReplaceWithLateNode replaces a member with one command, although the new volume's node arrives after four minutes.
func TestReplaceWithLateNode(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	for name, class := range map[string]string{"late binding": lab.ClassStandard, "immediate binding": createImmediateClass(t)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Storage: shapes.Storage{Class: class, Size: "384Mi"}}))
			writes := startLedger(t, j.Cluster)
			writes.grown(t)
			j.withholdNodes(v1alpha1.LabelCopyOf, "TriggeredScaleUp")
			j.run("replace "+j.Pods()[1]+" --soak=1s"+taskFlags, 0, "waits for an autoscaler to add a node")
			wantKeys(t, j.Cluster, writes.grown(t))
		})
	}
}

// TestRestoreWithLateNode restores with one command if an autoscaler adds a node, and changes nothing if the autoscaler declines.
func TestRestoreWithLateNode(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	for _, reason := range []string{"TriggeredScaleUp", "NotTriggerScaleUp"} {
		t.Run(reason, func(t *testing.T) {
			t.Parallel()
			j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
			writes := startLedger(t, j.Cluster)
			held := writes.grown(t) // The survivor may lack a write that the others acknowledge while all members stop.
			writes.grown(t)
			j.stop()
			j.kubectl("delete", "pvc", j.Claims(j.Pods()[1])[0], j.Claims(j.Pods()[2])[0])
			j.withholdNodes(v1alpha1.LabelRestoreRole+"=target,"+v1alpha1.LabelRestoreMember+"="+j.Pods()[2], reason)
			restore := "restore " + j.Ref + " --allow-data-loss --yes --timeout=10m"
			if reason == "NotTriggerScaleUp" {
				j.run(restore, 3, "could not run with a new volume", "can't be scheduled")
				return
			}
			j.run(restore, 0, "waits for an autoscaler to add a node")
			j.WaitRestored(t)
			wantKeys(t, j.Cluster, held)
		})
	}
}
