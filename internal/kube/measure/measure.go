// Package measure runs the pod that reports the free space on a member's volume, and whether etcd uses a database there. It also
// runs the pods that hash the members' databases.
package measure

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Client starts, reads and ends measurements.
type Client struct {
	api        *kubeclient.Clients
	sets       *statefulset.Client
	workers    *worker.Client
	agentImage string
}

// New returns a Client. The image agentImage provides the agent for a cluster whose own pods do not contain the agent.
func New(api *kubeclient.Clients, agentImage string) *Client {
	return &Client{api: api, sets: statefulset.New(api), workers: worker.New(api), agentImage: agentImage}
}

const measuredDir = "/volume"

// MeasureVolume creates a pod on a member's node. The pod reports the free space on the member's volume, and whether etcd uses a database
// there. An existing pod is kept. Read returns the result.
func (c *Client) MeasureVolume(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	set, err := c.sets.SetOrManifest(ctx, cluster, t)
	if err != nil {
		return err
	}
	w, err := worker.NewBuilder(&set.Set.Spec.Template)
	if err != nil {
		return fmt.Errorf("measuring the volume of %s: %w", member, err)
	}
	pod, err := newVolumePod(w, cmp.Or(c.agentImage, w.AgentImage()), t, cluster.Member(member), "measure", "free-space")
	if err != nil {
		return fmt.Errorf("measuring the volume of %s: %w", member, err)
	}
	// Search the directories that the replacement pod will use, because a changed configuration may have moved them.
	files, own := c.sets.ConfigMaps(ctx, t.Namespace), &pod.Spec.Containers[0]
	next := podspec.Pod{
		Set: &set.Set, Name: cluster.Member(member).Pod, Container: statefulset.DataContainer(&set.Set, &set.Set.Spec.Template.Spec), ConfigMap: files.Data,
	}
	dir, wal := podspec.DatabaseDir(next), podspec.WALDir(next)
	if files.Failure != nil {
		return files.Failure
	}
	own.Env = append(own.Env,
		corev1.EnvVar{Name: helperpod.EnvFindDatabase, Value: dir},
		corev1.EnvVar{Name: helperpod.EnvFindWAL, Value: wal},
	)
	worker.RequireAgentVersion(pod)
	return c.workers.Create(ctx, w, pod)
}

// newVolumePod returns a pod that runs a command of the agent on a member's volume. The purpose names the pod and its container.
func newVolumePod(w worker.Builder, agent string, t *v1alpha1.EtcdMemberTask, m *model.Member, purpose, command string) (*corev1.Pod, error) {
	switch {
	case agent == "":
		return nil, kubeclient.ErrNoAgentImage
	case m == nil || m.PodState.Value.Node == "" || m.Claim.Value.Name == "":
		return nil, errors.New("the member's node or PVC is unknown")
	}
	meta := kubeclient.TaskOwned(t, purpose+m.Pod[max(0, strings.LastIndex(m.Pod, "-")):])
	meta.Labels[worker.LabelMeasures] = m.Pod
	pod := w.AgentPod(meta, purpose, agent, command, measuredDir)
	// Bypass the scheduler, because the node may be cordoned, and because this pod must not preempt another pod.
	pod.Spec.NodeName, pod.Spec.Affinity, pod.Spec.NodeSelector = m.PodState.Value.Node, nil, nil
	// The kubelet changes neither owners nor SELinux labels if the PVC is read-only. Some storage drivers apply fsGroup even then.
	source := worker.ClaimSource(m.Claim.Value.Name)
	source.PersistentVolumeClaim.ReadOnly = true
	worker.AddVolume(pod, "data", measuredDir, true, source)
	if shared := pod.Spec.SecurityContext; shared != nil {
		if shared.FSGroup != nil { // etcd's files may be readable only through this group.
			shared.SupplementalGroups = append(shared.SupplementalGroups, *shared.FSGroup)
		}
		shared.FSGroup, shared.FSGroupChangePolicy = nil, nil
	}
	return pod, nil
}

// EndMeasurement deletes the task's pod that measures the volume of memberPod. If memberPod is empty, all of the task's measuring pods are
// deleted.
func (c *Client) EndMeasurement(ctx context.Context, t *v1alpha1.EtcdMemberTask, memberPod string) error {
	pods := c.api.Core.Pods(t.Namespace)
	all, err := c.listPods(ctx, t)
	if err != nil {
		return err
	}
	for i := range all {
		if p := &all[i]; metav1.IsControlledBy(p, t) && (memberPod == "" || p.Labels[worker.LabelMeasures] == memberPod) {
			options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &p.UID}}
			if isHasher(p) {
				options.GracePeriodSeconds = new(int64) // The pod only reads, and the next comparison needs its name.
			}
			err := pods.Delete(ctx, p.Name, options)
			if err != nil && !apierrors.IsNotFound(err) {
				return fmt.Errorf("deleting pod %s/%s: %w", t.Namespace, p.Name, err)
			}
		}
	}
	return nil
}

// listPods returns the pods of the task's namespace that measure or hash a volume.
func (c *Client) listPods(ctx context.Context, t *v1alpha1.EtcdMemberTask) ([]corev1.Pod, error) {
	list, err := c.api.Core.Pods(t.Namespace).List(ctx, metav1.ListOptions{LabelSelector: worker.LabelMeasures})
	if err != nil {
		return nil, fmt.Errorf("listing the pods that measure volumes in namespace %s: %w", t.Namespace, err)
	}
	return list.Items, nil
}

func isPodOf(p *corev1.Pod, t *v1alpha1.EtcdMemberTask, m *model.Member) bool {
	return p.Labels[worker.LabelMeasures] == m.Pod && metav1.IsControlledBy(p, t)
}

// Read returns the state of each member's measurement, or the reason why the member's volume cannot be measured.
func (c *Client) Read(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, pods []corev1.Pod) (map[string]model.Measurement, error) {
	claims, err := c.api.Core.PersistentVolumeClaims(cluster.Key.Namespace).List(ctx, metav1.ListOptions{})
	if apierrors.IsForbidden(err) {
		return nil, nil // The cluster's PVCs are then unknown too, which the task reports.
	}
	if err != nil {
		return nil, fmt.Errorf("listing PVCs in namespace %s: %w", cluster.Key.Namespace, err)
	}
	all := map[string]model.Measurement{}
	for i := range cluster.Members {
		m := &cluster.Members[i]
		exclusive, err := c.workers.ReadExclusive(ctx, volumes.ClaimNamed(claims.Items, m.Claim.Value.Name))
		if err != nil {
			return nil, err
		}
		pod := slices.IndexFunc(pods, func(p corev1.Pod) bool { return isPodOf(&p, t, m) && !isHasher(&p) })
		switch {
		case m.Unclaimed:
			all[m.Name] = model.Measurement{Impossible: "the member's data is not on a PVC"}
		case exclusive != "":
			all[m.Name] = model.Measurement{Impossible: exclusive}
		case pod >= 0:
			measurement := measurementOf(&pods[pod])
			if measurement.State == model.MeasurementRunning {
				warnings, err := c.api.Warnings(ctx, t.Namespace)
				if err != nil {
					return nil, err
				}
				if measurement.Message = warnings[pods[pod].UID]; c.workers.IsMountRefused(ctx, &pods[pod], measurement.Message) {
					measurement.State, measurement.Message = model.MeasurementFailed, "the storage driver cannot mount the volume twice: "+measurement.Message
				}
			}
			all[m.Name] = measurement
		}
	}
	return all, nil
}

func measurementOf(pod *corev1.Pod) model.Measurement {
	m, outcome := model.Measurement{Created: pod.CreationTimestamp.Time}, worker.OutcomeOf(pod)
	report, isValid := helperpod.DecodeVolumeReport(outcome.Message)
	switch {
	case pod.DeletionTimestamp != nil:
		m.State = model.MeasurementLeaving
	case !outcome.Ended:
		m.State = model.MeasurementRunning
	case outcome.Succeeded && isValid:
		m.State, m.Free = model.MeasurementDone, report.Free
		m.DatabaseInUse, m.FilesMissing = report.Database == helperpod.DatabaseInUse, report.FilesMissing
		if !m.DatabaseInUse && report.Database != helperpod.DatabaseUnused {
			m.Message = report.Database
		}
	default:
		m.State, m.Message = model.MeasurementFailed, outcome.Message
	}
	return m
}
