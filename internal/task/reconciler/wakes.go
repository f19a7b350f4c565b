package reconciler

import (
	"context"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/metadata"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// rewatchInterval is the time until a watch that has ended or was denied is tried again. The task polls meanwhile.
const rewatchInterval = 30 * time.Second

// Wakes watches the pods and PVCs of running tasks, so that a task does not sleep after the change for which it waits. The watches only start a
// pass. Each pass reads the objects itself.
type Wakes struct {
	Client metadata.Interface
	// Wake requests a pass over a task.
	Wake func(types.NamespacedName)

	mu    sync.Mutex
	stops map[types.NamespacedName]context.CancelFunc
}

// Follow starts the watches of a running task, and stops the watches of any other task. t is nil if the task is gone. The watches end with ctx.
func (w *Wakes) Follow(ctx context.Context, key types.NamespacedName, t *v1alpha1.EtcdMemberTask) {
	w.mu.Lock()
	defer w.mu.Unlock()
	isRunning := t != nil && !t.Status.Phase.Finished() && (t.Status.StartedAt != nil || t.Status.Reason == v1alpha1.TaskReasonTryingImages)
	switch stop := w.stops[key]; {
	case !isRunning && stop != nil:
		stop()
		delete(w.stops, key)
	case isRunning && stop == nil:
		if w.stops == nil {
			w.stops = map[types.NamespacedName]context.CancelFunc{}
		}
		ctx, w.stops[key] = context.WithCancel(ctx)
		for _, resource := range []string{"pods", "persistentvolumeclaims"} {
			go w.watch(ctx, corev1.SchemeGroupVersion.WithResource(resource), key, t.UID, t.Spec.ClusterRef.Name)
		}
	}
}

func (w *Wakes) watch(ctx context.Context, resource schema.GroupVersionResource, key types.NamespacedName, task types.UID, cluster string) {
	for {
		if events, err := w.Client.Resource(resource).Namespace(key.Namespace).Watch(ctx, metav1.ListOptions{ResourceVersion: "0"}); err == nil {
			stop := context.AfterFunc(ctx, events.Stop)
			for event := range events.ResultChan() {
				if o, ok := event.Object.(metav1.Object); ok && concerns(o, task, cluster) {
					w.Wake(key)
				}
			}
			stop()
		}
		if !sleep.For(ctx, rewatchInterval) {
			return
		}
	}
}

// concerns reports whether an object belongs to the task, or has the name of a member's pod or PVC.
func concerns(o metav1.Object, task types.UID, cluster string) bool {
	if owner := metav1.GetControllerOfNoCopy(o); owner != nil && owner.UID == task {
		return true
	}
	return strings.HasSuffix("-"+strings.TrimRight(o.GetName(), "0123456789"), "-"+cluster+"-")
}
