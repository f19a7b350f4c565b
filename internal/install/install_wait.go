package install

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// WaitForController waits until all replicas of the controller have this version and are available.
func (o *Installer) WaitForController(ctx context.Context) error {
	name := "deployment.apps/" + manifests.ControllerName
	err := poll(ctx, o.deadline(), func(ctx context.Context) (bool, error) {
		obj, err := getDeployment(ctx, o.Client, o.Namespace)
		if err != nil {
			return false, err
		}
		if obj == nil {
			return false, fmt.Errorf("%s was deleted by someone else", name)
		}
		d := &appsv1.Deployment{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, d); err != nil {
			return false, fmt.Errorf("can't read the status of %s: %w", name, err)
		}
		if d.Spec.Replicas != nil && *d.Spec.Replicas == 0 { // the controller may have been stopped deliberately
			why, cure := whyDown(obj)
			return false, fmt.Errorf("everything is installed, but %s, so tasks cannot run. To fix this, %s", why, cure)
		}
		return isRolledOut(d), nil
	})
	if errors.Is(err, errTimedOut) {
		return failure.Timeoutf("%s in namespace %s is installed, but not available after %s: %s; "+
			"see '%s'", name, o.Namespace, o.Timeout, o.whyUnavailable(ctx), advice.Kubectl("get pods").In(o.Namespace))
	}
	if err != nil {
		return err
	}
	o.Report.Printf("The controller runs in namespace %s with image %s.", o.Namespace, o.Image)
	return nil
}

// isRolledOut reports whether a Deployment is rolled out.
func isRolledOut(d *appsv1.Deployment) bool {
	want := ptr.Deref(d.Spec.Replicas, 1)
	s := d.Status
	return s.ObservedGeneration >= d.Generation && s.UpdatedReplicas >= want && s.Replicas <= s.UpdatedReplicas && s.AvailableReplicas >= want
}

// whyUnavailable returns what the kubelet or the scheduler says of the controller's newest pod.
func (o *Installer) whyUnavailable(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	list, err := o.Client.Resource(corev1.SchemeGroupVersion.WithResource("pods")).Namespace(o.Namespace).
		List(ctx, metav1.ListOptions{LabelSelector: controllerPods})
	if err != nil {
		return "the pods cannot be listed"
	}
	var newest *corev1.Pod
	for i := range list.Items {
		p := &corev1.Pod{}
		if runtime.DefaultUnstructuredConverter.FromUnstructured(list.Items[i].Object, p) != nil {
			continue
		}
		if newest == nil || newest.CreationTimestamp.Before(&p.CreationTimestamp) {
			newest = p
		}
	}
	if newest == nil {
		return "the Deployment has no pods yet"
	}
	return "pod " + newest.Name + " " + podProblem(newest)
}

// podProblem describes why a pod is not ready.
func podProblem(p *corev1.Pod) string {
	for _, c := range p.Status.ContainerStatuses {
		reason, message := "", ""
		switch {
		case c.State.Waiting != nil:
			reason, message = c.State.Waiting.Reason, c.State.Waiting.Message
		case c.State.Terminated != nil:
			reason, message = c.State.Terminated.Reason, c.State.Terminated.Message
		}
		if reason != "" {
			return "is in state " + strings.TrimSuffix(reason+": "+message, ": ")
		}
	}
	for _, c := range p.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return "is not scheduled: " + c.Message
		}
	}
	return "is not ready"
}

// controllerPods selects the controller's pods.
const controllerPods = "app.kubernetes.io/name=" + manifests.ControllerName
