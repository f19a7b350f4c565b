package restorepods

import (
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The controller cannot mount volumes, so workers read the old data and build the new data. This file has what those pods share. Workers are derived from
// the members' pod template, so that they can read the members' files, and write files that the members can use.

const (
	// transferPort is etcd's peer port, which network policies allow between members.
	transferPort = 2380
	// certificateVolume and certificateDir say where workers mount the certificate for the transfer.
	certificateVolume, certificateDir = "etcdmember-certificate", "/certificate"
)

// restoreMeta returns the metadata of a temporary object. The labels let the task find the object again. The owner reference lets Kubernetes delete
// the object with the task.
func restoreMeta(t *v1alpha1.EtcdMemberTask, name, role, member string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Name: name, Namespace: t.Namespace, OwnerReferences: []metav1.OwnerReference{kubeclient.OwnerOf(t)},
		Labels: map[string]string{
			v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelComponent: v1alpha1.ComponentRestore,
			v1alpha1.LabelRestoreOf: string(t.UID), v1alpha1.LabelRestoreRole: role, v1alpha1.LabelRestoreMember: member,
		},
	}
}

// mountBesideMember mounts a member's old volumes in a worker while the member's own pod may still use the volumes.
func (r *objects) mountBesideMember(pod *corev1.Pod, member string) {
	r.mountOld(pod, member)
	own := r.member(member).Pod
	if protectSELinuxLabels(pod, own); !own.Lost {
		worker.RunOn(pod, cmp.Or(own.Node, r.nodeOfOldMount(member))) // Most volumes cannot be attached to a second node.
	}
}

// nodeOfOldMount returns the node on which a Maker has mounted a member's old volumes, or an empty string.
func (r *objects) nodeOfOldMount(member string) string {
	for i := range r.workers {
		if pod := &r.workers[i]; pod.Annotations[annotationOldVolumesOf] == member && !isEnding(pod) {
			return pod.Spec.NodeName
		}
	}
	return ""
}

func (r *objects) mountCertificate(pod *corev1.Pod) {
	secret := &corev1.SecretVolumeSource{SecretName: kubeclient.RestoreName(r.t, r.t.Name, "certificate")}
	worker.AddVolume(pod, certificateVolume, certificateDir, true, corev1.VolumeSource{Secret: secret})
}

// createCertificate creates the Secret with the certificate by which the pods trust each other.
func (c *Client) createCertificate(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	cert, key, err := transfer.NewCertificate(time.Now())
	if err != nil {
		return err
	}
	secret := &corev1.Secret{
		ObjectMeta: restoreMeta(t, kubeclient.RestoreName(t, t.Name, "certificate"), "certificate", ""), Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{transfer.CertFile: cert, transfer.KeyFile: key},
	}
	// Keep an existing Secret, because running workers already use its certificate.
	if _, err := c.api.Core.Secrets(t.Namespace).Create(ctx, secret, kubeclient.CreateOptions()); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating Secret %s/%s for the transfer of the data; bind ClusterRole etcdmember-controller-restore to the controller: %w", t.Namespace, secret.Name, err)
	}
	return nil
}

// dataOwner returns the member whose old volumes a job reads.
func dataOwner(job restore.Job) string { return cmp.Or(job.FromMember, job.Member.Name) }

// mountOld mounts the volumes that a member still has, each below the name of its template.
func (r *objects) mountOld(pod *corev1.Pod, member string) {
	for _, template := range r.templates() {
		if claim := r.claim(model.ClaimName(template.Name, r.podName(member))); claim != nil && claim.Spec.VolumeName != "" {
			worker.MountClaim(pod, template.Name, claim.Name, worker.OldDir)
		}
	}
}

// mountNew mounts a member's new volumes in the same way.
func (r *objects) mountNew(pod *corev1.Pod, member string) {
	for _, template := range r.templates() {
		worker.MountClaim(pod, template.Name, volumes.RestoreStandIn(r.t, model.ClaimName(template.Name, r.podName(member))), worker.NewDir)
	}
}

// newBuilder returns a builder of workers for the members' pod template.
func (r *objects) newBuilder() (worker.Builder, error) {
	if r.set == nil {
		return worker.Builder{}, fmt.Errorf("restoring %s: there is no StatefulSet", r.cluster.Key.Resource())
	}
	builder, err := worker.NewBuilder(&r.set.Set.Spec.Template)
	if err != nil {
		return worker.Builder{}, fmt.Errorf("restoring %s: %w", r.cluster.Key.Resource(), err)
	}
	return builder, nil
}

// recordedVersion returns the version of etcd that the task has recorded, or an empty string.
func (r *objects) recordedVersion() string {
	return ptr.Deref(r.t.Status.Restore, v1alpha1.TaskRestore{}).Version
}

// rebuildImage returns the image of all workers except those of the survey.
func (r *objects) rebuildImage(builder worker.Builder) string {
	return cmp.Or(r.t.Spec.Config.Restore.Image, restore.Image(builder.Etcd.Image, r.recordedVersion()))
}

// completeJob returns the job with the fields that depend on the StatefulSet.
func (r *objects) completeJob(job restore.Job, builder worker.Builder) restore.Job {
	// Another image could write a storage format that the members cannot read. The worker must then check the version of etcd's programs.
	if r.rebuildImage(builder) != builder.Etcd.Image {
		job.Version = cmp.Or(r.recordedVersion(), restore.MinorOfImage(builder.Etcd.Image))
	}
	job.Namespace, job.Service = r.t.Namespace, r.set.Set.Spec.ServiceName
	return job
}

// newPod returns a worker that contains the agent and etcd's programs, and that runs with the same identity as etcd.
func (r *objects) newPod(member, role string) (*corev1.Pod, error) {
	var err error
	if r.builder, err = r.newBuilder(); err != nil {
		return nil, err
	}
	r.builder.RaiseTo(r.actualResources(member))
	agent, runs := cmp.Or(r.agentImage, r.builder.AgentImage()), r.builder.Etcd
	if agent == "" {
		return nil, fmt.Errorf("restoring %s: %w", r.cluster.Key.Resource(), kubeclient.ErrNoAgentImage)
	}
	pod := r.builder.AgentPod(restoreMeta(r.t, kubeclient.RestoreName(r.t, r.podName(member), role), role, member), "restore", agent, "restore", role)
	pod.Spec.RestartPolicy, pod.Spec.Affinity = corev1.RestartPolicyOnFailure, r.affinity(role)
	work := &pod.Spec.Containers[0]
	work.Image = cmp.Or(r.t.Spec.Config.Restore.Image, runs.Image)
	if role != roleSurvey {
		work.Image = r.rebuildImage(r.builder)
	}
	return pod, nil
}
