// Package storage provisions and expands the lab's volumes. Each volume is a file system on a loop device, so sizes and expansions are
// real, and a full volume returns "no space left on device". The volumes are `local` volumes, bound to the pod's node. For local volumes,
// unlike hostPath volumes, the kubelet applies the fsGroup that a non-root container needs. The cloud driver offers the same file systems as
// CSI volumes.
package storage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	"sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller"
)

// Provisioner is the provisioner name in the lab's StorageClasses.
const Provisioner = "lab.etcdmember.local/loop"

// The lab's storage classes.
const (
	Standard   = "lab-standard"
	Expandable = "lab-expandable"
)

// nodeParameter is the StorageClass parameter that names the node if the scheduler has not selected one.
const nodeParameter = "node"

// smallest is the minimum size of a file system with a journal.
const smallest = 16 << 20

// large is the size from which volumes use direct I/O. Otherwise, the page cache would hold the data twice, for the files and for the
// image.
const large = 2 << 30

// The file systems of the StorageClasses. Expanding a mounted ext4 needs CAP_SYS_RESOURCE, which many containers and CI systems lack.
// Expanding a mounted XFS needs only root.
const (
	fsParameter = "fsType"
	ext4        = "ext4"
	xfs         = "xfs"
)

// Classes returns the StorageClasses. Standard is the default, and only the volumes of Expandable can grow.
func Classes() []storagev1.StorageClass {
	wait, reclaim, yes, no := storagev1.VolumeBindingWaitForFirstConsumer, corev1.PersistentVolumeReclaimDelete, true, false
	class := func(name, fs string, expandable *bool) storagev1.StorageClass {
		return storagev1.StorageClass{
			Name:                 name,
			Provisioner:          Provisioner,
			Parameters:           map[string]string{fsParameter: fs},
			VolumeBindingMode:    &wait,
			ReclaimPolicy:        &reclaim,
			AllowVolumeExpansion: expandable,
		}
	}
	standard := class(Standard, ext4, &no)
	standard.Annotations = map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}
	return []storagev1.StorageClass{standard, class(Expandable, xfs, &yes), CloudClass(CloudUsual, usualDelays), CloudClass(CloudSlow, slowDelays)}
}

// Run provisions, attaches, deletes and grows volumes in dir until ctx ends. kubelets has the root directory of each node's kubelet.
func Run(ctx context.Context, kubeconfig, dir string, kubelets map[string]string) error {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return fmt.Errorf("reading the kubeconfig: %w", err)
	}
	config.QPS, config.Burst = 200, 400
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("making a client of the cluster: %w", err)
	}
	ctx = klog.NewContext(ctx, klog.Background())
	volumes := loopVolumes{dir: dir, client: client}
	if err := volumes.prepare(ctx); err != nil {
		return fmt.Errorf("making room for volumes: %w", err)
	}
	go newResizer(client, volumes).run(ctx)
	attacher{client}.start(ctx)
	for node, kubeletDir := range kubelets {
		go func() {
			if err := (nodePlugin{node: node}).serve(ctx, kubeletDir); err != nil {
				klog.FromContext(ctx).Error(err, "The node cannot mount volumes of the cloud driver", "node", node)
			}
		}()
	}
	// Each PVC occupies a thread during its delay.
	go controller.NewProvisionController(ctx, client, CloudDriver, cloudVolumes{volumes}, controller.LeaderElection(false), controller.Threadiness(32)).Run(ctx)
	controller.NewProvisionController(ctx, client, Provisioner, volumes, controller.LeaderElection(false)).Run(ctx)
	return ctx.Err()
}

// loopVolumes keeps each volume as .images/NAME, mounted on NAME.
type loopVolumes struct {
	dir    string
	client kubernetes.Interface
}

func (v loopVolumes) images() string             { return filepath.Join(v.dir, ".images") }
func (v loopVolumes) image(volume string) string { return filepath.Join(v.images(), volume) }
func (v loopVolumes) mount(volume string) string { return filepath.Join(v.dir, volume) }

// prepare mounts the image directory as a volatile overlay, on which fsync does not wait for the disk. Durability is not needed, because
// the lab does not survive a reboot. All volumes share one disk. On a slow disk, one member's fsync would wait for all other writes, and
// stall the cluster for seconds.
func (v loopVolumes) prepare(ctx context.Context) error {
	if isMounted(v.images()) {
		return nil
	}
	lower, upper, work := filepath.Join(v.dir, ".lower"), filepath.Join(v.dir, ".upper"), filepath.Join(v.dir, ".work")
	for _, dir := range []string{v.images(), lower, upper, work} {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return err
		}
	}
	options := fmt.Sprintf("lowerdir=%s,upperdir=%s,workdir=%s,volatile", lower, upper, work)
	if err := run(ctx, "mount", "-t", "overlay", "-o", options, "images", v.images()); err != nil {
		// The mount fails, for example, in a container whose root is already an overlay.
		klog.FromContext(ctx).Info("Volumes wait for the disk", "err", err)
	}
	return nil
}

// Provision makes a volume on the node that the scheduler has selected.
func (v loopVolumes) Provision(ctx context.Context, o controller.ProvisionOptions) (*corev1.PersistentVolume, controller.ProvisioningState, error) {
	size := o.PVC.Spec.Resources.Requests[corev1.ResourceStorage]
	if o.SelectedNodeName = cmp.Or(o.SelectedNodeName, o.StorageClass.Parameters[nodeParameter]); o.SelectedNodeName == "" {
		return nil, controller.ProvisioningFinished, fmt.Errorf("no node is selected for claim %s/%s: its storage class must wait for the first consumer, or have the parameter node", o.PVC.Namespace, o.PVC.Name)
	}
	if size.Value() < smallest {
		return nil, controller.ProvisioningFinished, fmt.Errorf("claim %s/%s asks for %s, and the smallest file system has 16Mi", o.PVC.Namespace, o.PVC.Name, size.String())
	}
	node, err := v.client.CoreV1().Nodes().Get(ctx, o.SelectedNodeName, metav1.GetOptions{})
	if err != nil {
		return nil, controller.ProvisioningFinished, fmt.Errorf("reading the node of claim %s/%s: %w", o.PVC.Namespace, o.PVC.Name, err)
	}
	fs := o.StorageClass.Parameters[fsParameter]
	folder := folderOf(o)
	if err := errors.Join(v.create(ctx, folder, fs, size.Value()), limitMounts(o, v.mount(folder))); err != nil {
		return nil, controller.ProvisioningFinished, err
	}
	filesystem := corev1.PersistentVolumeFilesystem
	return &corev1.PersistentVolume{
		Name: o.PVName,
		Spec: corev1.PersistentVolumeSpec{
			PersistentVolumeReclaimPolicy: *o.StorageClass.ReclaimPolicy,
			AccessModes:                   o.PVC.Spec.AccessModes,
			VolumeMode:                    &filesystem,
			Capacity:                      corev1.ResourceList{corev1.ResourceStorage: size},
			PersistentVolumeSource:        corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: v.mount(folder)}},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
				MatchExpressions: []corev1.NodeSelectorRequirement{reachOf(o, node)},
			}}}},
		},
	}, controller.ProvisioningFinished, nil
}

// Delete removes a volume, including the data.
func (v loopVolumes) Delete(ctx context.Context, pv *corev1.PersistentVolume) error {
	folder := pv.Name
	if path := PathOf(pv); filepath.Dir(path) == v.dir {
		folder = filepath.Base(path)
	}
	mount := v.mount(folder)
	if isMounted(mount) {
		// The kubelet's mounts can remain for a moment after the PVC is released.
		if err := run(ctx, "umount", mount); err != nil {
			return err
		}
	}
	for _, path := range []string{v.image(folder), mount, mount + onceSuffix} {
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("deleting volume %s: %w", pv.Name, err)
		}
	}
	return nil
}

func (v loopVolumes) create(ctx context.Context, volume, fs string, size int64) error {
	image, mount := v.image(volume), v.mount(volume)
	if isMounted(mount) {
		return nil
	}
	if err := truncate(image, size); err != nil {
		return err
	}
	if err := format(ctx, image, fs); err != nil {
		return err
	}
	if err := os.MkdirAll(mount, 0o755); err != nil {
		return fmt.Errorf("making the mount point of volume %s: %w", volume, err)
	}
	// A loop device that mount creates is freed on unmount, including when the sandbox ends.
	if err := run(ctx, "mount", "-o", "loop", image, mount); err != nil {
		return err
	}
	if size >= large {
		if err := v.losetup(ctx, volume, "--direct-io=on"); err != nil {
			klog.FromContext(ctx).Info("The volume is cached twice", "volume", volume, "err", err)
		}
	}
	// A directory that only root can read causes errors in a non-root etcd.
	if err := os.Remove(filepath.Join(mount, "lost+found")); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("emptying volume %s: %w", volume, err)
	}
	return nil
}

func format(ctx context.Context, image, fs string) error {
	switch fs {
	case ext4:
		// No blocks are reserved for root, so that full means the same to every user. The journal is initialised at
		// once rather than by a kernel thread that would write during a test.
		return run(ctx, "mkfs.ext4", "-q", "-F", "-m", "0", "-E", "lazy_itable_init=0,lazy_journal_init=0,nodiscard", image)
	case xfs:
		// --unsupported allows sizes below 300 MiB, which are slow but work. Reverse mapping and large extent counters, which are the
		// default in Debian 13, would need a larger log.
		return run(ctx, "mkfs.xfs", "-q", "-f", "-K", "--unsupported", "-m", "rmapbt=0", "-i", "nrext64=0", "-l", "size=8m", image)
	default:
		return fmt.Errorf("storage class parameter %s is %q; there are %s and %s", fsParameter, fs, ext4, xfs)
	}
}

// grow expands a mounted volume of the expandable class.
func (v loopVolumes) grow(ctx context.Context, volume string, size int64) error {
	image := v.image(volume)
	info, err := os.Stat(image)
	if err != nil {
		return fmt.Errorf("growing volume %s: %w", volume, err)
	}
	if info.Size() < size {
		if err := truncate(image, size); err != nil {
			return err
		}
	}
	if err := v.losetup(ctx, volume, "--set-capacity"); err != nil {
		return err
	}
	return run(ctx, "xfs_growfs", "-d", v.mount(volume))
}

// losetup changes the loop device of a volume.
func (v loopVolumes) losetup(ctx context.Context, volume, flag string) error {
	out, err := exec.CommandContext(ctx, "losetup", "--noheadings", "--output", "NAME", "--associated", v.image(volume)).Output()
	if err != nil {
		return fmt.Errorf("finding the loop device of volume %s: %w", volume, err)
	}
	device := strings.TrimSpace(string(out))
	if device == "" || strings.Contains(device, "\n") {
		return fmt.Errorf("volume %s has loop devices %q, not one", volume, device)
	}
	return run(ctx, "losetup", flag, device)
}

func truncate(path string, size int64) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("making a volume's image: %w", err)
	}
	defer f.Close()
	if err := f.Truncate(size); err != nil {
		return fmt.Errorf("making a volume's image %s long: %w", strconv.FormatInt(size, 10), err)
	}
	return nil
}

// isMounted reports whether a directory and the parent directory are on different devices.
func isMounted(path string) bool {
	inner, err := deviceOf(path)
	if err != nil {
		return false
	}
	outer, err := deviceOf(filepath.Dir(path))
	return err == nil && inner != outer
}

func run(ctx context.Context, name string, args ...string) error {
	out, err := exec.CommandContext(ctx, name, args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s %s: %w: %s", name, strings.Join(args, " "), err, strings.TrimSpace(string(out)))
	}
	return nil
}
