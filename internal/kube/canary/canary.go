// Package canary checks that new storage can be provisioned and mounted, before a member depends on that storage. The check uses test PVCs
// and pods, which together are called the canary.
package canary

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Client creates, reads and removes test volumes.
type Client struct {
	api     *kubeclient.Clients
	sets    *statefulset.Client
	volumes *volumes.Client
	workers *worker.Client
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{api: api, sets: statefulset.New(api), volumes: volumes.New(api), workers: worker.New(api)}
}

// ProveStorage creates the canary, which consists of PVCs with the settings that the task requests, and pods that mount the PVCs. There is
// one pod for each zone of the members, or one for each node if the zones are unknown. Existing PVCs and pods are kept, but a pod that
// failed before mounting its volumes is replaced. Read reports the progress.
func (c *Client) ProveStorage(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	if t.UID == "" {
		return fmt.Errorf("testing the new storage of %s: the task has no UID", cluster.Key.Resource())
	}
	if err := c.volumes.MayRetain(ctx, cluster); err != nil {
		return fmt.Errorf("testing the new storage of %s: %w", cluster.Key.Resource(), err)
	}
	m, err := c.sets.SetOrManifest(ctx, cluster, t)
	if err != nil {
		return err
	}
	wanted, err := m.Wanted(cluster, t)
	if err != nil {
		return err
	}
	if m, err = statefulset.NewManifest(wanted, m.SetUID); err != nil {
		return err
	}
	places, err := c.places(ctx, cluster, m.Set.Spec.Template.Spec)
	if err != nil {
		return err
	}
	for _, where := range places {
		if err := c.createCanary(ctx, m, t, where, len(places)); err != nil {
			return fmt.Errorf("testing the new storage of %s in %s: %w", cluster.Key.Resource(), where, err)
		}
	}
	return nil
}

// canaryName returns a deterministic name for a task and a place, so that each object is created only once.
func canaryName(cluster string, t *v1alpha1.EtcdMemberTask, words ...string) string {
	sum := sha256.Sum256([]byte(string(t.UID) + "/" + strings.Join(words, "/")))
	return kubeclient.Shorten(cluster, "-canary-"+hex.EncodeToString(sum[:5]))
}

// canaryMeta returns the metadata of a canary object. The labels of the cluster's own PVCs and pods are omitted, so that the cluster's
// selectors do not match the object.
func canaryMeta(name, pod string, t *v1alpha1.EtcdMemberTask, where model.Place, pods int) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Name: name, Namespace: t.Namespace,
		Labels: map[string]string{
			v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelComponent: v1alpha1.ComponentProof,
			v1alpha1.LabelProofOf: string(t.UID), v1alpha1.LabelProofPod: pod,
		},
		Annotations:     map[string]string{v1alpha1.AnnotationProofPods: strconv.Itoa(pods), v1alpha1.AnnotationProofPlace: where.String()},
		OwnerReferences: []metav1.OwnerReference{kubeclient.OwnerOf(t)},
	}
}

// createCanary creates the PVCs and the pod for one zone or node.
func (c *Client) createCanary(ctx context.Context, wanted *statefulset.Manifest, t *v1alpha1.EtcdMemberTask, where model.Place, pods int) error {
	cluster := wanted.Set.Name
	name := canaryName(cluster, t, where.String())
	claims := map[string]string{}
	for _, template := range statefulset.ClaimTemplates(&wanted.Set) {
		claim := &corev1.PersistentVolumeClaim{
			ObjectMeta: canaryMeta(canaryName(cluster, t, where.String(), template.Name), name, t, where, pods), Spec: *template.Spec.DeepCopy(),
		}
		claims[template.Name] = claim.Name
		_, err := c.api.Core.PersistentVolumeClaims(t.Namespace).Create(ctx, claim, kubeclient.CreateOptions())
		if err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("creating PVC %s: %w", claim.Name, err)
		}
	}
	w, err := worker.NewBuilder(&wanted.Set.Spec.Template)
	if err != nil {
		return err
	}
	if _, err = c.workers.Admit(ctx, w, worker.IdlePod(w, claims, canaryMeta(name, name, t, where, pods), where), kubeclient.CreateOptions()); err == nil {
		return nil
	}
	if !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating pod %s: %w", name, err)
	}
	there, err := c.api.FindPod(ctx, t.Namespace, name)
	if there == nil {
		return err // Without an error, the next pass creates the pod.
	}
	if there.DeletionTimestamp != nil || !kubeclient.PodFinished(there) || worker.Mounted(there) {
		return nil
	}
	err = c.api.Core.Pods(t.Namespace).Delete(ctx, name, kubeclient.Preconditions(there.UID, there.ResourceVersion))
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("deleting pod %s, which has failed (%s): %w", name, there.Status.Reason, err)
	}
	return nil
}

// RemoveProof deletes the objects that ProveStorage created. Their volumes contain no data, and are deleted too.
func (c *Client) RemoveProof(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	claims, pods, err := c.listCanary(ctx, t)
	if err != nil {
		return err
	}
	for i := range pods {
		err := c.api.Core.Pods(t.Namespace).Delete(ctx, pods[i].Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pods[i].UID}})
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
			return fmt.Errorf("deleting canary pod %s/%s: %w", t.Namespace, pods[i].Name, err)
		}
	}
	for i := range claims {
		if err := c.volumes.DeleteWithVolume(ctx, &claims[i]); err != nil {
			return err
		}
	}
	return nil
}

// maxNodes is how many nodes are tested if zones are unknown.
const maxNodes = 3

// places returns the zones of the nodes that run the members' pods. It also returns up to maxNodes nodes that have no zone or cannot be
// read. Nodes that the replacement pods do not select are left out, because the members leave those nodes.
func (c *Client) places(ctx context.Context, cluster *model.Cluster, next corev1.PodSpec) ([]model.Place, error) {
	nodes := map[string]bool{}
	for i := range cluster.Members {
		if p, ok := cluster.Members[i].PodState.Get(); ok && p.Node != "" {
			nodes[p.Node] = true
		}
	}
	zones, alone := map[model.Place]bool{}, []model.Place{}
	for _, name := range slices.SortedFunc(maps.Keys(nodes), model.CompareNatural) {
		node, err := c.api.Core.Nodes().Get(ctx, name, metav1.GetOptions{})
		switch {
		case apierrors.IsNotFound(err):
			continue
		case apierrors.IsForbidden(err):
			alone = append(alone, model.Place{Node: name})
			continue
		case err != nil:
			return nil, fmt.Errorf("reading node %s: %w", name, err)
		}
		if selected, _ := nodeaffinity.GetRequiredNodeAffinity(&corev1.Pod{Spec: next}).Match(node); !selected {
			continue
		}
		if zone := node.Labels[corev1.LabelTopologyZone]; zone != "" {
			zones[model.Place{Zone: zone}] = true
		} else {
			alone = append(alone, model.Place{Node: name})
		}
	}
	all := slices.SortedFunc(maps.Keys(zones), func(a, b model.Place) int { return strings.Compare(a.Zone, b.Zone) })
	all = append(all, alone[:min(len(alone), maxNodes)]...)
	if len(all) == 0 {
		all = []model.Place{{}}
	}
	return all, nil
}
