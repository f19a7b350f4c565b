package restorepods

import (
	"cmp"
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// Workers run as etcd's user, so that the members can use the new data. A snapshot on a PVC may have been saved by a job with another user ID. The
// first worker then fails and reports the file's owner, and the task creates the worker again with the changes in this file.

// mountAsOwner lets the sender's worker read a snapshot that only another user may read. The kubelet does not change file owners on most
// shared volumes, so an init container copies the file as that user. The job must have the snapshot's path on the PVC.
func mountAsOwner(pod *corev1.Pod, claim string, owner int64, job restore.Job) error {
	text, err := json.Marshal(job)
	if err != nil {
		return err
	}
	const dir = worker.OldDir + "/" + restore.ArchiveDir
	fetch := pod.Spec.Containers[0].DeepCopy()
	fetch.Name, fetch.Args = fetchContainer, []string{"restore", "fetch", fetchDir, "--job=" + string(text)}
	fetch.StartupProbe, fetch.ReadinessProbe = nil, nil // Kubernetes refuses an init container with probes.
	fetch.SecurityContext = cmp.Or(fetch.SecurityContext, &corev1.SecurityContext{})
	fetch.SecurityContext.RunAsUser = &owner
	fetch.VolumeMounts = slices.Concat(fetch.VolumeMounts, []corev1.VolumeMount{
		{Name: restore.ArchiveDir, MountPath: dir, ReadOnly: true}, {Name: fetchVolume, MountPath: fetchDir},
	})
	source := worker.ClaimSource(claim)
	source.PersistentVolumeClaim.ReadOnly = true
	pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: restore.ArchiveDir, VolumeSource: source})
	pod.Spec.InitContainers = append(pod.Spec.InitContainers, *fetch)
	// The main container sees the copy in the directory where the PVC would otherwise be mounted.
	worker.AddVolume(pod, fetchVolume, dir, true, corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})
	return nil
}
