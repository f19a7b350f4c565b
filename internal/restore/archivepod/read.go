// Package archivepod runs the pod that reads the data on an archived volume.
package archivepod

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Client reads archived volumes.
type Client struct {
	api        *kubeclient.Clients
	sets       *statefulset.Client
	workers    *worker.Client
	agentImage string
}

// New returns a Client. agentImage is the agent's image for clusters whose own pods do not run the agent.
func New(api *kubeclient.Clients, agentImage string) *Client {
	return &Client{api: api, sets: statefulset.New(api), workers: worker.New(api), agentImage: agentImage}
}

const (
	// cleanupTimeout is the timeout for deleting the pod, the PVC and the temporary PersistentVolume.
	cleanupTimeout = time.Minute
	// reportPendingAfter is how long the pod may be pending before the reason is reported.
	reportPendingAfter = 15 * time.Second
	// readDeadlineSeconds is the pod's deadline for reading the volume, in seconds.
	readDeadlineSeconds = 3600
)

// archiveReading reads an archived volume in a pod. The pod uses a temporary PersistentVolume that refers to the same storage. The archived
// PersistentVolume is not changed, so it remains an archive after any failure.
type archiveReading struct {
	*Client
	// archives are the archive and its companions. Their temporary objects are named by temporaryName.
	archives []model.Archive
	// name is the name of the pod.
	name      string
	namespace string
	progress  func(string)
	builder   worker.Builder
}

// ReadArchive runs a pod that reads the data on an archived volume. The pod runs as the same user as the cluster's etcd. agent is the
// agent's image. If agent is empty, the image is taken from the cluster's pods, or else from the Client. tell receives progress messages.
// others are the archives among which the member's other volumes are searched.
func (c *Client) ReadArchive(ctx context.Context, a model.Archive, agent string, tell func(string), others ...model.Archive) (*model.ArchivedData, error) {
	r := &archiveReading{Client: c, name: temporaryName(a), namespace: a.Cluster.Namespace, progress: tell}
	pod, err := r.buildPod(ctx, a, others, agent)
	if err != nil {
		return nil, err
	}
	data, err := r.read(ctx, pod)
	// Clean up even if the command was interrupted.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()
	removeErr := r.remove(ctx)
	if err == nil && ctx.Err() != nil && removeErr != nil { // A slow detachment says nothing about the data.
		tell(fmt.Sprintf("warning: %v. The next run of the command deletes the remaining temporary objects", removeErr))
		return data, nil
	}
	return data, errors.Join(err, removeErr)
}

func temporaryName(a model.Archive) string { return kubeclient.Shorten(a.Name, "-verify") }

func temporaryMeta(a model.Archive) metav1.ObjectMeta {
	return metav1.ObjectMeta{Name: temporaryName(a), Labels: map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelComponent: v1alpha1.ComponentArchiveReader}}
}

// buildPod builds the same kind of pod that surveys a cluster's data for a restore.
func (r *archiveReading) buildPod(ctx context.Context, a model.Archive, others []model.Archive, agent string) (*corev1.Pod, error) {
	set, err := r.sets.ReadSet(ctx, a.Cluster.Namespace, a.Cluster.Name)
	if err != nil {
		return nil, err
	}
	if set == nil {
		return nil, fmt.Errorf("StatefulSet %s/%s does not exist, and its pod template is needed to read the data. Create the StatefulSet with replicas: 0", a.Cluster.Namespace, a.Cluster.Name)
	}
	if r.builder, err = worker.NewBuilder(&set.Set.Spec.Template); err != nil {
		return nil, fmt.Errorf("reading StatefulSet %s/%s: %w", a.Cluster.Namespace, a.Cluster.Name, err)
	}
	if agent = cmp.Or(agent, r.builder.AgentImage(), r.agentImage); agent == "" {
		return nil, errors.New("the agent is needed to read the data, but the cluster's pods have no agent. Specify the agent's image with --agent-image")
	}
	pod := r.builder.AgentPod(temporaryMeta(a), "restore", agent, "restore", "survey", "--keys")
	pod.Namespace, pod.Spec.ActiveDeadlineSeconds = r.namespace, new(int64(readDeadlineSeconds))
	r.archives = append([]model.Archive{a}, safety.ArchiveCompanions(others, a, len(statefulset.ClaimTemplates(&set.Set)))...)
	for i, part := range r.archives {
		worker.MountClaim(pod, restore.ArchiveDirOf(i), temporaryName(part), worker.OldDir)
	}
	return pod, nil
}

// createClaim creates the temporary PVC of an archive, and for a retained volume also the temporary PersistentVolume.
func (r *archiveReading) createClaim(ctx context.Context, a model.Archive) error {
	if a.Snapshot {
		meta := temporaryMeta(a)
		meta.Namespace = r.namespace
		return volumes.New(r.api).CreateFromSnapshot(ctx, meta, a.Name)
	}
	kept, err := r.api.Core.PersistentVolumes().Get(ctx, a.Name, metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("reading PersistentVolume %s: %w", a.Name, err)
	}
	name, phase := temporaryName(a), kept.Status.Phase
	if unclaimed := phase == corev1.VolumeReleased || phase == corev1.VolumeAvailable; string(kept.UID) != a.UID || !unclaimed {
		return fmt.Errorf("PersistentVolume %s is %s, or was recreated. A volume can be read only if no PVC uses the volume", a.Name, phase)
	}
	volume := &corev1.PersistentVolume{ObjectMeta: temporaryMeta(a), Spec: *kept.Spec.DeepCopy()}
	volume.Spec.ClaimRef = &corev1.ObjectReference{APIVersion: "v1", Kind: "PersistentVolumeClaim", Namespace: r.namespace, Name: name}
	volume.Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimRetain
	volume.Spec.StorageClassName, volume.Spec.VolumeAttributesClassName = "", nil // The classes may no longer exist.
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: temporaryMeta(a), Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: kept.Spec.AccessModes, VolumeMode: kept.Spec.VolumeMode, VolumeName: name, StorageClassName: new(""),
		Resources: corev1.VolumeResourceRequirements{Requests: kept.Spec.Capacity},
	}}
	options := metav1.CreateOptions{FieldManager: v1alpha1.FieldManagerCLI}
	if _, err := r.api.Core.PersistentVolumes().Create(ctx, volume, options); err != nil {
		return fmt.Errorf("creating PersistentVolume %s for the storage of %s: %w", name, kept.Name, err)
	}
	if _, err := r.api.Core.PersistentVolumeClaims(r.namespace).Create(ctx, claim, options); err != nil {
		return fmt.Errorf("creating PVC %s/%s: %w", r.namespace, name, err)
	}
	volumes.New(r.api).HastenBinding(ctx, r.namespace, name)
	return nil
}

// read creates the temporary objects, and returns the pod's result.
func (r *archiveReading) read(ctx context.Context, pod *corev1.Pod) (*model.ArchivedData, error) {
	// Do not reuse the objects of an interrupted command, because their pod may have finished long ago.
	if err := r.remove(ctx); err != nil {
		return nil, err
	}
	for _, a := range r.archives {
		if err := r.createClaim(ctx, a); err != nil {
			return nil, err
		}
	}
	created, err := r.workers.Admit(ctx, r.builder, pod, metav1.CreateOptions{FieldManager: v1alpha1.FieldManagerCLI})
	if err != nil {
		return nil, fmt.Errorf("creating pod %s/%s: %w", r.namespace, r.name, err)
	}
	r.progress(fmt.Sprintf("pod %s/%s is reading the volume", r.namespace, r.name))
	return r.waitForResult(ctx, created.UID)
}

// waitForResult waits for the pod to finish, and returns the pod's result.
func (r *archiveReading) waitForResult(ctx context.Context, uid types.UID) (data *model.ArchivedData, err error) {
	began, told := time.Now(), ""
	err = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		pod, err := r.api.Core.Pods(r.namespace).Get(ctx, r.name, metav1.GetOptions{})
		if replaced := err == nil && pod.UID != uid; replaced || apierrors.IsNotFound(err) {
			return false, fmt.Errorf("pod %s/%s was deleted before the volume was read", r.namespace, r.name)
		}
		if err != nil {
			return false, fmt.Errorf("reading pod %s/%s: %w", r.namespace, r.name, err)
		}
		if worker.OutcomeOf(pod).Ended {
			data, err = resultOf(pod)
			return true, err
		}
		if worker.Mounted(pod) {
			return false, nil
		}
		warnings, err := r.api.Warnings(ctx, r.namespace)
		if err != nil {
			return false, err
		}
		pending := r.workers.ReadPending(ctx, pod, warnings)
		why := pending.Message
		if pending.IsOverdue(time.Now()) {
			return false, fmt.Errorf("the volume can't be read: %s", why)
		}
		if time.Since(began) > reportPendingAfter && why != told {
			told = why
			r.progress(why)
		}
		return false, nil
	})
	return data, err
}

// resultOf parses the result of a finished pod.
func resultOf(pod *corev1.Pod) (*model.ArchivedData, error) {
	outcome, found := worker.OutcomeOf(pod), &restore.Found{}
	if !outcome.Succeeded || json.Unmarshal([]byte(outcome.Message), found) != nil {
		return nil, fmt.Errorf("pod %s/%s failed to read the volume: %s", pod.Namespace, pod.Name, outcome.Message)
	}
	return archivedData(found), nil
}

func archivedData(found *restore.Found) *model.ArchivedData {
	data := &model.ArchivedData{
		Sound: found.Sound, Problem: cmp.Or(found.Corrupt, found.Err), Unread: found.Err != "" || found.InUse, ClusterID: found.ClusterID, MemberID: found.MemberID,
		Revision: found.Revision, Keys: found.Keys, Size: found.Size, Written: found.Written, Recoverable: found.Recovery.Suffices(),
	}
	switch {
	case found.Empty:
		data.Problem = "the volume contains no etcd data"
	case found.InUse:
		data.Problem = "a running etcd is using the data"
	}
	for _, v := range found.Voters {
		data.Voters = append(data.Voters, v.Name)
	}
	slices.SortFunc(data.Voters, model.CompareNatural)
	return data
}

func (r *archiveReading) remove(ctx context.Context) (err error) {
	for _, a := range r.archives {
		err = errors.Join(err, r.removeObjectsOf(ctx, a))
	}
	return err
}

// removeObjectsOf deletes the pod, the PVC and the temporary PersistentVolume, in that order. The underlying storage is retained.
func (r *archiveReading) removeObjectsOf(ctx context.Context, a model.Archive) error {
	name := temporaryName(a)
	if claim, _ := r.api.FindClaim(ctx, r.namespace, name); claim != nil && volumes.IsFromSnapshot(claim, a.Name) &&
		claim.Labels[v1alpha1.LabelComponent] == v1alpha1.ComponentArchiveReader {
		// A StorageClass must not retain the copy. If this fails, the PVC is still deleted below.
		_ = volumes.New(r.api).DeleteWithVolume(ctx, claim)
	}
	pods, claims, pvs := r.api.Core.Pods(r.namespace), r.api.Core.PersistentVolumeClaims(r.namespace), r.api.Core.PersistentVolumes()
	for _, object := range []struct {
		kind   string
		get    func() (metav1.Object, error)
		delete func(metav1.DeleteOptions) error
	}{
		{"pod", func() (metav1.Object, error) { return pods.Get(ctx, name, metav1.GetOptions{}) }, func(o metav1.DeleteOptions) error { return pods.Delete(ctx, name, o) }},
		{"pvc", func() (metav1.Object, error) { return claims.Get(ctx, name, metav1.GetOptions{}) }, func(o metav1.DeleteOptions) error { return claims.Delete(ctx, name, o) }},
		{"pv", func() (metav1.Object, error) { return pvs.Get(ctx, name, metav1.GetOptions{}) }, func(o metav1.DeleteOptions) error { return pvs.Delete(ctx, name, o) }},
	} {
		if a.Snapshot && object.kind == "pv" {
			continue // The storage driver deletes that volume.
		}
		err := wait.PollUntilContextCancel(ctx, time.Second/2, true, func(context.Context) (bool, error) {
			found, err := object.get()
			if apierrors.IsNotFound(err) {
				return true, nil
			}
			if err != nil || found.GetDeletionTimestamp() != nil {
				return false, err
			}
			if found.GetLabels()[v1alpha1.LabelComponent] != v1alpha1.ComponentArchiveReader {
				return false, errors.New("this command did not create the object")
			}
			uid := found.GetUID()
			err = object.delete(metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid}})
			if apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
				err = nil
			}
			return false, err
		})
		if err != nil {
			return fmt.Errorf("deleting temporary %s %s (namespace %s): %w", object.kind, name, r.namespace, err)
		}
	}
	return nil
}
