package restorepods

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A blocked connection or a volume that cannot be provisioned would prolong the outage, so the Makers start before the members stop. They then
// stay, because a cloud needs most of a minute to detach a volume and to attach the volume again.

const (
	// annotationOldVolumesOf names the member whose old volumes the sender's Maker mounts.
	annotationOldVolumesOf = "etcdmember.github.io/old-volumes-of"
	// annotationSmall marks a Maker that was created for a trial.
	annotationSmall = "etcdmember.github.io/small"
)

// RequestSender gives a request to the sender's Maker, and creates that pod if necessary.
func (c *Client) RequestSender(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, request restore.Request) error {
	r, err := c.prepareRebuild(ctx, cluster, t, request.Job)
	if err != nil {
		return err
	}
	return c.request(ctx, r, request, c.createSender)
}

// RequestTargets gives each request to the Maker of its member, and creates the pods that are missing.
func (c *Client) RequestTargets(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, requests []restore.Request) error {
	r, err := c.prepareRebuild(ctx, cluster, t, restore.Job{})
	for i := 0; err == nil && i < len(requests); i++ {
		err = c.request(ctx, r, requests[i], c.createTarget)
	}
	return err
}

// RemoveMakers deletes the Makers of these members. The new volumes stay.
func (c *Client) RemoveMakers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	return c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool { return slices.Contains(members, makerFor(p)) })
}

// makerFor returns the member whose Maker a worker is. It returns an empty string for any other worker.
func makerFor(pod *corev1.Pod) string {
	if hasRole(pod, roleSurvey) {
		return ""
	}
	return pod.Labels[v1alpha1.LabelRestoreMember]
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
	if source.Rehearse { // No other member gets the data.
		return r, c.prepareRehearsal(ctx, r, source)
	}
	if err := c.createClaims(ctx, r, source); err != nil {
		return nil, err
	}
	return r, c.allowTransfer(ctx, r)
}

// request sends a request to a Maker, unless the Maker already has that request. A pod that cannot be changed is deleted, and a later call
// creates a pod that starts with the request.
func (c *Client) request(ctx context.Context, r *objects, request restore.Request, create func(context.Context, *objects, restore.Request) error) error {
	builder, err := r.newBuilder()
	if err != nil {
		return err
	}
	request.Job = r.completeJob(request.Job, builder)
	i := slices.IndexFunc(r.workers, func(p corev1.Pod) bool { return makerFor(&p) == request.Job.Member.Name })
	if i < 0 {
		request.Number = 1
		return create(ctx, r, request)
	}
	pod := &r.workers[i]
	present := requestOf(pod)
	isSame := present.Work == request.Work && present.Sender == request.Sender && present.Draft == request.Draft &&
		present.ExitsToReport == request.ExitsToReport
	if isSame || isEnding(pod) || worker.StateOf(pod).Done {
		return nil
	}
	if present.Work == restore.Build {
		request.Job = present.Job // The pod's mounts fit that job.
	}
	request.Number = present.Number + 1
	if isSent, err := c.workers.SendRequest(ctx, pod, encodeRequest(request)); isSent || err != nil {
		return err
	}
	return c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool { return p.UID == pod.UID })
}

func encodeRequest(request restore.Request) string {
	text, _ := json.Marshal(request) // The type has no field that can fail.
	return string(text)
}

// requestOf returns the latest request to a Maker. It returns the zero value for any other pod.
func requestOf(pod *corev1.Pod) (request restore.Request) {
	_ = json.Unmarshal([]byte(pod.Annotations[v1alpha1.AnnotationLastPass]), &request)
	return request
}

// newMaker returns a Maker that starts with a request. The pod has no volumes of members yet.
func (r *objects) newMaker(role string, request restore.Request) (*corev1.Pod, error) {
	pod, err := r.newPod(request.Job.Member.Name, role)
	if err != nil {
		return nil, err
	}
	pod.Annotations[v1alpha1.AnnotationLastPass] = encodeRequest(request)
	file := worker.AddRequestVolume(pod)
	work := &pod.Spec.Containers[0]
	work.Env = append(work.Env, corev1.EnvVar{Name: restore.RequestVariable, Value: file}, corev1.EnvVar{
		Name: restore.PodUIDVariable, ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.uid"}},
	})
	// A build may need a member's resources. A trial must fit beside the members, and so must any pod of a task that lets the members serve.
	switch {
	case request.Work != restore.Build:
		pod.Annotations[annotationSmall] = "true"
	case !r.isReturn() && !restore.IsTrue(r.t.Spec.Config.Restore.VerifyOnly):
		work.Resources = *r.builder.Etcd.Resources.DeepCopy()
	}
	worker.AddReadinessProbe(pod)
	return pod, nil
}

func (c *Client) createTarget(ctx context.Context, r *objects, request restore.Request) error {
	pod, err := r.newMaker(roleTarget, request)
	if err != nil {
		return err
	}
	if request.Work == restore.Try {
		r.requirePodAffinity(pod)
	}
	return c.createMaker(ctx, r, pod, request.Job.Member.Name)
}

func (c *Client) createSender(ctx context.Context, r *objects, request restore.Request) error {
	if request.Work == restore.Try {
		return c.createTryingSender(ctx, r, request)
	}
	from, job := r.t.Spec.Config.Restore, request.Job
	owner := ptr.Deref(r.t.Status.Restore, v1alpha1.TaskRestore{}).SnapshotOwner
	// An init container copies the requested snapshot as the file's owner, and the worker reads that copy.
	if owner > 0 {
		request.Job.Path = restore.FetchedFile
	}
	pod, err := r.newMaker(roleSource, request)
	if err != nil {
		return err
	}
	// A snapshot is read before the members stop, so the member's pod may still use the volume with the WAL.
	if job.AddLog {
		r.mountBesideMember(pod, dataOwner(job))
	}
	switch {
	case owner > 0:
		err = mountAsOwner(pod, from.ClaimName, owner, job)
	case from.Source == v1alpha1.RestoreFromArchive:
		err = c.mountArchive(ctx, r, pod, r.requestedArchive())
	case job.Archive && job.Rehearse && r.claim(backupClaimName(r.cluster, r.t)) == nil: // The first copy of the backup was in an emptyDir.
		err = c.mountRestoredBackup(ctx, r, pod, restore.ArchiveDir)
	case job.Archive || job.Snapshot:
		worker.MountClaim(pod, restore.ArchiveDir, cmp.Or(from.ClaimName, backupClaimName(r.cluster, r.t)), worker.OldDir)
	case !job.Upload && !job.Uploaded:
		r.mountOld(pod, dataOwner(job))
		pod.Annotations[annotationOldVolumesOf] = dataOwner(job)
	}
	if err != nil {
		return err
	}
	return c.createMaker(ctx, r, pod, job.Member.Name)
}

// createTryingSender creates the sender's Maker on the node of the source's data, where one pod can mount the old and the new volumes.
func (c *Client) createTryingSender(ctx context.Context, r *objects, request restore.Request) error {
	source := dataOwner(request.Job)
	pod, err := r.newMaker(roleSource, request)
	if err != nil {
		return err
	}
	if request.MountsSource {
		r.mountOld(pod, source)
		protectSELinuxLabels(pod, r.member(source).Pod)
		pod.Annotations[annotationOldVolumesOf] = source
	}
	worker.RunOn(pod, r.dataNode(source))
	r.mountNew(pod, request.Job.Member.Name)
	r.mountCertificate(pod)
	return c.createTransferPod(ctx, r, pod)
}

// createMaker creates a Maker whose node is chosen as a member's node would be.
func (c *Client) createMaker(ctx context.Context, r *objects, pod *corev1.Pod, member string) error {
	pod.Spec.TopologySpreadConstraints = r.spreadConstraints()
	if r.usesEmptyDir {
		r.mountEmptyDirs(pod, member)
	} else {
		r.mountNew(pod, member)
	}
	r.mountCertificate(pod)
	preferred := pod.DeepCopy()
	r.preferSeparateNodes(preferred, member)
	if err := c.createTransferPod(ctx, r, preferred); !kubeclient.IsDenied(err) {
		return err
	}
	// A policy may restrict pod affinities. That must not prevent the restore.
	return c.createTransferPod(ctx, r, pod)
}
