package nextpod

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ImageTester tries the images of the members' replacement pods, or the agent's image, with one idle pod on each node. These pods hold the whole state
// of a trial, so another controller can continue it.
type ImageTester struct {
	api  *kubeclient.Clients
	sets *statefulset.Client
}

// subject is what a trial tries.
type subject struct {
	// name is the value of annotationSubject. It is empty for the replacement pods.
	name    string
	workers *worker.Client
	build   func(w worker.Builder, meta metav1.ObjectMeta, node string) *corev1.Pod
}

// NewImageTester returns an ImageTester.
func NewImageTester(api *kubeclient.Clients) *ImageTester {
	return &ImageTester{api: api, sets: statefulset.New(api)}
}

// TryImages starts or continues a trial on each of the nodes, and returns the results so far by node, without waiting. The task's pods from
// other trials of replacement pods are deleted.
func (c *ImageTester) TryImages(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, nodes []string) (map[string]model.ImageTrial, error) {
	asMember := *c.api
	asMember.AgentPullSecret = "" // The replacement pod does not have this Secret.
	return c.try(ctx, cluster, t, nodes, subject{workers: worker.New(&asMember), build: worker.ImagePod})
}

// TryAgent is like TryImages, for the agent's image in a helper pod. If agent is empty, the image is taken from the members' pod template.
func (c *ImageTester) TryAgent(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, agent string, nodes []string) (map[string]model.ImageTrial, error) {
	build := func(w worker.Builder, meta metav1.ObjectMeta, node string) *corev1.Pod {
		return worker.AgentImagePod(w, meta, node, cmp.Or(agent, w.AgentImage()))
	}
	return c.try(ctx, cluster, t, nodes, subject{name: "agent", workers: worker.New(c.api), build: build})
}

func (c *ImageTester) try(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, nodes []string, of subject) (map[string]model.ImageTrial, error) {
	builder, err := c.builder(ctx, cluster, t)
	var existing []corev1.Pod
	if err == nil {
		existing, err = c.list(ctx, t)
		existing = slices.DeleteFunc(existing, func(p corev1.Pod) bool { return p.Annotations[annotationSubject] != of.name })
	}
	results := map[string]model.ImageTrial{}
	var current []string
	for _, node := range nodes {
		if err != nil {
			break
		}
		var name string
		name, results[node], err = c.tryOnNode(ctx, t, of, builder, node, existing)
		current = append(current, name)
	}
	if isUnavailable(err) {
		for _, node := range nodes {
			results[node] = model.ImageTrial{Skipped: err.Error()}
		}
		return results, nil
	}
	if err != nil {
		return nil, fmt.Errorf("trying the images of StatefulSet %s/%s: %w", t.Namespace, cluster.Key.Name, err)
	}
	return results, c.delete(ctx, slices.DeleteFunc(existing, func(p corev1.Pod) bool { return slices.Contains(current, p.Name) }))
}

// EndImageTrials deletes the task's pods that try images.
func (c *ImageTester) EndImageTrials(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	pods, err := c.list(ctx, t)
	if apierrors.IsForbidden(err) {
		return nil // TryImages has not created a pod without this permission.
	}
	if err != nil {
		return err
	}
	return c.delete(ctx, pods)
}

// builder returns the Builder for the pod template that the replacement pods will have.
func (c *ImageTester) builder(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (worker.Builder, error) {
	set, err := c.sets.SetOrManifest(ctx, cluster, t)
	if err == nil && t.Spec.Config.Upgrade != nil && t.Status.StartedAt == nil {
		set, err = set.Upgraded(t.Spec.Config.Upgrade)
	}
	if err != nil {
		return worker.Builder{}, err
	}
	builder, err := worker.NewBuilder(&set.Set.Spec.Template)
	if err != nil {
		return builder, kubeclient.Refuse(err)
	}
	return builder, nil
}

// tryOnNode returns the name of the pod that has the trial on a node, and the result so far.
func (c *ImageTester) tryOnNode(ctx context.Context, t *v1alpha1.EtcdMemberTask, of subject, builder worker.Builder, node string, existing []corev1.Pod) (string, model.ImageTrial, error) {
	pod := of.build(builder, kubeclient.TaskOwned(t, "images"), node)
	if of.name != "" {
		pod.Annotations[annotationSubject] = of.name
	}
	key := trialKey(t, pod)
	last := lastAttempt(existing, key, time.Now())
	if last.pod != nil && !last.needsRetry(t.Status.StartedAt != nil) {
		return last.pod.Name, last.result(), nil
	}
	number, failures, failure := last.next()
	pod.Name = kubeclient.TaskName(t, t.Spec.ClusterRef.Name, "images", key+strconv.Itoa(number))
	pod.Labels[labelTrial] = key
	pod.Annotations[annotationAttempt] = strconv.Itoa(number)
	pod.Annotations[annotationFailures], pod.Annotations[annotationFailure] = strconv.Itoa(failures), failure
	switch err := of.workers.Create(ctx, builder, pod); {
	case err == nil:
		pod.CreationTimestamp = metav1.Now()
		return pod.Name, newAttempt(pod, time.Now()).result(), nil
	case !isUnavailable(err):
		return "", model.ImageTrial{}, err
	case failures > 0:
		return last.pod.Name, last.resultWithoutRetry(), nil
	default:
		return "", model.ImageTrial{Skipped: err.Error()}, nil
	}
}

// trialKey identifies what a pod tries, so that a corrected template starts a new trial.
func trialKey(t *v1alpha1.EtcdMemberTask, pod *corev1.Pod) string {
	tried := fmt.Sprintf("%s %s %v%s", pod.Spec.NodeName, pod.Spec.ServiceAccountName, pod.Spec.ImagePullSecrets, pod.Annotations[annotationSubject])
	for _, container := range pod.Spec.Containers {
		tried += fmt.Sprintf(" %s %s", container.Image, container.ImagePullPolicy)
	}
	return kubeclient.TaskName(t, "images", "trial", tried)
}

// isUnavailable reports whether a permission, a quota, a policy or a broken webhook prevents the trial. None of these says anything about an image.
func isUnavailable(err error) bool {
	return kubeclient.IsRefusal(err) || apierrors.IsBadRequest(err) || apierrors.IsInternalError(err)
}

func (c *ImageTester) list(ctx context.Context, t *v1alpha1.EtcdMemberTask) ([]corev1.Pod, error) {
	list, err := c.api.Core.Pods(t.Namespace).List(ctx, metav1.ListOptions{LabelSelector: labelTrial})
	if err != nil {
		return nil, fmt.Errorf("listing the pods that try images in namespace %s: %w", t.Namespace, err)
	}
	return slices.DeleteFunc(list.Items, func(p corev1.Pod) bool { return !metav1.IsControlledBy(&p, t) }), nil
}

// delete deletes pods without a grace period, because no program of ours runs in them and they mount no volume. A pod that the controller may not
// delete is deleted with its task.
func (c *ImageTester) delete(ctx context.Context, pods []corev1.Pod) (failed error) {
	for i := range pods {
		pod := &pods[i]
		options := metav1.DeleteOptions{GracePeriodSeconds: new(int64(0)), Preconditions: &metav1.Preconditions{UID: &pod.UID}}
		err := c.api.Core.Pods(pod.Namespace).Delete(ctx, pod.Name, options)
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) && !kubeclient.IsRefusal(err) {
			failed = errors.Join(failed, fmt.Errorf("deleting pod %s/%s: %w", pod.Namespace, pod.Name, err))
		}
	}
	return failed
}
