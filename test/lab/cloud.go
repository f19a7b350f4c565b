package lab

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/control"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/storage"
)

// These StorageClasses have zonal volumes that take as long to provision, attach and detach as a cloud's. ClassCloudSlow also needs six minutes to
// detach a volume from a dead node.
const (
	ClassCloudUsual = storage.CloudUsual
	ClassCloudSlow  = storage.CloudSlow
)

// SlowNodeArrival is how long an autoscaler needs for a node in the slow profile.
const SlowNodeArrival = 4 * time.Minute

// CloudDelays are the times that a cloud takes for a volume.
type CloudDelays = storage.Delays

// PathOf returns the directory with the files of one of the lab's volumes, as seen from a node.
func PathOf(pv *corev1.PersistentVolume) string { return storage.PathOf(pv) }

// CloudClass creates a StorageClass like ClassCloudUsual with other delays, and returns its name.
func (l *Lab) CloudClass(t testing.TB, delays CloudDelays) string {
	t.Helper()
	classes, class := l.client.StorageV1().StorageClasses(), storage.CloudClass("", delays)
	class.GenerateName = "lab-cloud-"
	created, err := classes.Create(t.Context(), &class, metav1.CreateOptions{})
	if err != nil {
		t.Fatalf("creating a StorageClass: %v", err)
	}
	t.Cleanup(func() {
		if err := classes.Delete(context.Background(), created.Name, metav1.DeleteOptions{}); err != nil {
			t.Errorf("deleting StorageClass %s: %v", created.Name, err)
		}
	})
	return created.Name
}

// LoseNode kills the kubelet and the pods of a node until the test ends, and returns the node's zone. The node is marked as out of service, so
// Kubernetes deletes its pods, and begins to detach its volumes. The test must run alone.
func (l *Lab) LoseNode(t testing.TB, name string) (zone string) {
	t.Helper()
	setTaints := func(ctx context.Context, taints string) *corev1.Node {
		node, err := l.client.CoreV1().Nodes().Patch(ctx, name, types.MergePatchType, []byte(`{"spec":{"taints":`+taints+`}}`), metav1.PatchOptions{})
		if err != nil {
			t.Fatalf("setting the taints of node %s: %v", name, err)
		}
		return node
	}
	t.Cleanup(func() { setTaints(context.Background(), "null") })
	l.inject(t, control.Fault{Kind: control.KillNode, Node: name})
	return setTaints(t.Context(), `[{"key":"`+corev1.TaintNodeOutOfService+`","effect":"NoExecute"}]`).Labels[corev1.LabelTopologyZone]
}

// Autoscale imitates the cluster autoscaler for a namespace. Each pod that fits no node gets the Event TriggeredScaleUp. The spare node joins the
// zone when the given time has passed since the first such pod, and leaves when the test ends. The test must run alone.
func (l *Lab) Autoscale(t testing.TB, namespace, zone string, arrival time.Duration) {
	var done sync.WaitGroup
	var added *Fault
	ctx := t.Context()
	done.Go(func() {
		var first time.Time
		for first.IsZero() || time.Since(first) < arrival {
			select {
			case <-ctx.Done():
				return
			case <-time.After(2 * time.Second):
			}
			if l.announceScaleUp(ctx, namespace) && first.IsZero() {
				first = time.Now()
			}
		}
		var err error
		if added, err = l.tryInject(context.WithoutCancel(ctx), control.Fault{Kind: control.AddNode, Zone: zone}); err != nil {
			t.Errorf("adding a node: %v", err)
		}
	})
	t.Cleanup(func() {
		if done.Wait(); added != nil {
			added.Heal(t)
		}
	})
}

// announceScaleUp reports whether a pod fits no node, and gives each such pod the autoscaler's Event.
func (l *Lab) announceScaleUp(ctx context.Context, namespace string) (isNeeded bool) {
	pods, err := l.client.CoreV1().Pods(namespace).List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName="})
	if err != nil {
		return false
	}
	for _, pod := range pods.Items {
		if !slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Reason == corev1.PodReasonUnschedulable }) {
			continue
		}
		isNeeded = true
		// The Event exists from the second attempt on.
		_, _ = l.client.CoreV1().Events(namespace).Create(ctx, &corev1.Event{
			Name: string(pod.UID), Type: corev1.EventTypeNormal, Reason: "TriggeredScaleUp", LastTimestamp: metav1.Now(),
			InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: namespace, Name: pod.Name, UID: pod.UID},
		}, metav1.CreateOptions{})
	}
	return isNeeded
}
