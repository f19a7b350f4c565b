package restorepods

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"strconv"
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

// The controller cannot mount volumes, so workers read the old data and build the new data. This file creates those pods. Workers are derived from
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

// SurveyData creates a worker for each member that reads the member's data. Existing workers are kept.
func (c *Client) SurveyData(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	for _, member := range members {
		pod, err := r.newPod(member, roleSurvey, nil)
		if err != nil {
			return err
		}
		r.mountBesideMember(pod, member)
		if err := c.workers.Create(ctx, r.builder, pod); err != nil {
			return c.withTotalNeed(ctx, r, err)
		}
	}
	return nil
}

// mountBesideMember mounts a member's old volumes in a worker while the member's own pod may still use the volumes.
func (r *objects) mountBesideMember(pod *corev1.Pod, member string) {
	r.mountOld(pod, member)
	own := r.member(member).Pod
	if protectSELinuxLabels(pod, own); !own.Lost {
		worker.RunOn(pod, own.Node) // Most volumes cannot be attached to a second node.
	}
}

// CheckRebuild creates the objects that building the new data requires, and a worker that tries the sender's new volume and etcd's
// programs.
func (c *Client) CheckRebuild(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, job restore.Job) error {
	r, err := c.prepareRebuild(ctx, cluster, t, job)
	if err != nil {
		return err
	}
	pod, err := r.newPod(job.Member.Name, roleCheck, &job)
	if err != nil {
		return err
	}
	r.mountNew(pod, job.Member.Name)
	// Run on the node of the source's data, because the sender's worker must later mount the old and the new volume together.
	worker.RunOn(pod, r.dataNode(dataOwner(job)))
	letStay(pod)
	return c.createTransferPod(ctx, r, pod)
}

// prepareRebuild reads the objects of a restore, and creates any missing temporary PVCs, certificate and NetworkPolicy. The sender's job, if
// given, determines the node of the sender's new volume.
func (c *Client) prepareRebuild(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, source restore.Job) (*objects, error) {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return nil, err
	}
	if err := c.createCertificate(ctx, t); err != nil {
		return nil, err
	}
	if err := c.createClaims(ctx, r, source); err != nil {
		return nil, err
	}
	return r, c.allowTransfer(ctx, r)
}

// RebuildSource creates the worker that builds the sender's new data.
func (c *Client) RebuildSource(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, job restore.Job) error {
	r, err := c.prepareRebuild(ctx, cluster, t, job)
	if err != nil {
		return err
	}
	asked, owner := job, ptr.Deref(t.Status.Restore, v1alpha1.TaskRestore{}).SnapshotOwner
	// An init container copies the requested snapshot as the file's owner, and the worker reads that copy.
	if owner > 0 {
		job.Path = restore.FetchedFile
	}
	pod, err := r.newPod(job.Member.Name, roleSource, &job)
	if err != nil {
		return err
	}
	// The sender becomes ready when the new data can be fetched.
	listenForTransfer(pod)
	// A snapshot is read before the members stop, so the member's pod may still use the volume with the WAL.
	if job.AddLog {
		r.mountBesideMember(pod, dataOwner(job))
	}
	switch {
	case owner > 0:
		if err := mountAsOwner(pod, t.Spec.Config.Restore.ClaimName, owner, asked); err != nil {
			return err
		}
	case t.Spec.Config.Restore.Source == v1alpha1.RestoreFromArchive:
		if err := c.mountArchive(ctx, r, pod, r.requestedArchive()); err != nil {
			return err
		}
	case job.Archive || job.Snapshot:
		worker.MountClaim(pod, restore.ArchiveDir, cmp.Or(t.Spec.Config.Restore.ClaimName, backupClaimName(cluster, t)), worker.OldDir)
	case !job.Upload:
		r.mountOld(pod, dataOwner(job))
	}
	pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env, corev1.EnvVar{
		Name: restore.PodUIDVariable, ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.uid"}},
	})
	if err := c.createMaker(ctx, r, pod, job.Member.Name); err != nil {
		return err
	}
	// The earlier workers have kept the new volume attached until now.
	isStopped := r.t.Status.Restore != nil && r.t.Status.Restore.Replicas != nil
	return c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool {
		return hasRole(p, roleCheck) || (isStopped && isTrialOf(p, job.Member.Name))
	})
}

// RebuildTargets has workers build the other members' new data from the database at the sender's address. It creates a worker only for a member whose
// Trial worker cannot take the job.
func (c *Client) RebuildTargets(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, address string, jobs []restore.Job) error {
	r, err := c.prepareRebuild(ctx, cluster, t, restore.Job{})
	if err != nil {
		return err
	}
	builder, err := r.newBuilder()
	if err != nil {
		return err
	}
	address = net.JoinHostPort(address, strconv.Itoa(transferPort))
	for _, job := range jobs {
		isSent, err := c.requestTarget(ctx, r, restore.TargetRequest{Job: r.completeJob(job, builder), Address: address, SentAt: time.Now()})
		if err != nil {
			return err
		}
		if isSent {
			continue
		}
		pod, err := r.newPod(job.Member.Name, roleTarget, &job)
		if err != nil {
			return err
		}
		pod.Spec.Containers[0].Args = append(pod.Spec.Containers[0].Args, "--address="+address)
		if err := c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool { return isTrialOf(p, job.Member.Name) }); err != nil {
			return err
		}
		if err := c.createMaker(ctx, r, pod, job.Member.Name); err != nil {
			return err
		}
	}
	return nil
}

// createMaker creates a worker on a member's new volumes.
func (c *Client) createMaker(ctx context.Context, r *objects, pod *corev1.Pod, member string) error {
	pod.Spec.TopologySpreadConstraints = r.spreadConstraints(pod.Labels[v1alpha1.LabelRestoreRole])
	r.mountNew(pod, member)
	r.mountCertificate(pod)
	r.requirePodAffinity(pod)
	preferred := pod.DeepCopy()
	r.preferSeparateNodes(preferred, member)
	if err := c.createTransferPod(ctx, r, preferred); !kubeclient.IsDenied(err) {
		return err
	}
	// A policy may restrict pod affinities. That must not prevent the restore.
	return c.createTransferPod(ctx, r, pod)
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

// newPod returns a worker that contains the agent and etcd's programs, and that runs with the same identity as etcd. The job may be nil.
func (r *objects) newPod(member, role string, job *restore.Job) (*corev1.Pod, error) {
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
	// Workers that build data run etcd's programs on the whole database, so these workers need a member's resources.
	if role != roleSurvey && role != roleCheck && role != roleTrial {
		work.Resources = *runs.Resources.DeepCopy()
	}
	if role != roleSurvey {
		work.Image = r.rebuildImage(r.builder)
	}
	if job != nil {
		text, err := json.Marshal(r.completeJob(*job, r.builder))
		if err != nil {
			return nil, fmt.Errorf("encoding the job of pod %s: %w", member, err)
		}
		work.Args = append(work.Args, "--job="+string(text))
	}
	return pod, nil
}
