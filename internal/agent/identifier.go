package agent

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// identifyRetry is the delay after a failure.
	identifyRetry = 20 * time.Second
	// identifyForbiddenRetry is the delay if a permission is missing, which is often intended.
	identifyForbiddenRetry = 30 * time.Minute
)

// mountReader reads the objects that lead from a pod to its volume.
type mountReader interface {
	GetPod(ctx context.Context, name string) (*corev1.Pod, error)
	GetClaim(ctx context.Context, name string) (*corev1.PersistentVolumeClaim, error)
	GetVolume(ctx context.Context, name string) (*corev1.PersistentVolume, error)
}

// identifier looks up the volume that contains the data directory. A running pod's volume never changes, so the identifier stops after one
// complete lookup. The lookup is separate from the observer, because the API server can be slow.
type identifier struct {
	core         *core
	api          mountReader
	log          logr.Logger
	pod, dataDir string
	// wake is signalled after each attempt.
	wake chan<- struct{}
}

// run retries until the lookup is complete or the context ends.
func (i *identifier) run(ctx context.Context) {
	logged := ""
	for {
		call, cancel := context.WithTimeout(ctx, callTimeout)
		volume, err := i.lookUp(call)
		cancel()
		i.core.identify(volume, time.Now())
		signal(i.wake)
		if err == nil || ctx.Err() != nil {
			return
		}
		delay := jitter(identifyRetry)
		if apierrors.IsForbidden(err) && volume != nil && volume.Volume != "" {
			// Only the volume's handle is missing.
			delay = jitter(identifyForbiddenRetry)
		}
		if logged != err.Error() {
			logged = err.Error()
			i.log.Info("The data volume is not completely known", "why", logged)
		}
		if !sleep.For(ctx, delay) {
			return
		}
	}
}

// lookUp reads the pod, the PVC and the PV. After an error, it also returns the partial result.
func (i *identifier) lookUp(ctx context.Context) (*v1alpha1.Volume, error) {
	pod, err := i.api.GetPod(ctx, i.pod)
	if err != nil {
		return nil, fmt.Errorf("reading pod %s: %w", i.pod, err)
	}
	claimName := claimOf(pod, i.dataDir)
	if claimName == "" {
		return nil, nil // The directory is on the node's file system or in memory, without a PVC.
	}
	v := &v1alpha1.Volume{Claim: claimName}
	claim, err := i.api.GetClaim(ctx, claimName)
	if err != nil {
		return v, fmt.Errorf("reading PersistentVolumeClaim %s: %w", claimName, err)
	}
	v.ClaimUID, v.Volume = v1alpha1.UID(claim.UID), claim.Spec.VolumeName
	v.StorageClass = ptr.Deref(claim.Spec.StorageClassName, "")
	if v.Volume == "" {
		return v, fmt.Errorf("PersistentVolumeClaim %s is not bound", claimName)
	}
	volume, err := i.api.GetVolume(ctx, v.Volume)
	if err != nil {
		return v, fmt.Errorf("reading PersistentVolume %s, which needs ClusterRole etcdmember-agent-volumes: %w", v.Volume, err)
	}
	v.VolumeHandle = handleOf(volume)
	return v, nil
}

// claimOf returns the name of the PVC that contains the directory, or an empty string if there is none. The deepest mount above the
// directory in any container of the pod decides.
func claimOf(pod *corev1.Pod, dir string) string {
	dir = filepath.Clean(dir)
	var deepest, volume string
	containers := append(append([]corev1.Container{}, pod.Spec.InitContainers...), pod.Spec.Containers...)
	for _, container := range containers {
		for _, mount := range container.VolumeMounts {
			path := filepath.Clean(mount.MountPath)
			if contains(path, dir) && len(path) > len(deepest) {
				deepest, volume = path, mount.Name
			}
		}
	}
	for _, v := range pod.Spec.Volumes {
		if v.Name != volume {
			continue
		}
		switch {
		case v.PersistentVolumeClaim != nil:
			return v.PersistentVolumeClaim.ClaimName
		case v.Ephemeral != nil:
			return pod.Name + "-" + v.Name // The API defines this name for the PVC of an ephemeral volume.
		}
	}
	return ""
}

// contains says whether dir is parent or below it.
func contains(parent, dir string) bool {
	return parent == dir || parent == "/" || strings.HasPrefix(dir, parent+"/")
}

// handleOf returns the volume's name in the storage system, or an empty string if there is none.
func handleOf(pv *corev1.PersistentVolume) string {
	switch s := pv.Spec.PersistentVolumeSource; {
	case s.CSI != nil:
		return s.CSI.VolumeHandle
	case s.AWSElasticBlockStore != nil:
		return s.AWSElasticBlockStore.VolumeID
	case s.GCEPersistentDisk != nil:
		return s.GCEPersistentDisk.PDName
	case s.AzureDisk != nil:
		return s.AzureDisk.DataDiskURI
	case s.Cinder != nil:
		return s.Cinder.VolumeID
	case s.VsphereVolume != nil:
		return s.VsphereVolume.VolumePath
	case s.NFS != nil:
		return s.NFS.Server + ":" + s.NFS.Path
	case s.Local != nil:
		return s.Local.Path
	case s.HostPath != nil:
		return s.HostPath.Path
	default:
		return ""
	}
}
