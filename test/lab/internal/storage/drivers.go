package storage

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller"
)

// folderOf returns the directory name of a new volume. With "path: claim", a recreated PVC gets the directory of the previous PVC.
func folderOf(o controller.ProvisionOptions) string {
	if o.StorageClass.Parameters["path"] == "claim" {
		return o.PVC.Namespace + "_" + o.PVC.Name
	}
	return o.PVName
}

const reachParameter = "reach"

// reachOf selects the nodes that can mount a new volume, by a label of the selected node. All nodes share one file system, so "reach: zone"
// and "reach: all" can imitate network storage.
func reachOf(o controller.ProvisionOptions, node *corev1.Node) corev1.NodeSelectorRequirement {
	labels := map[string]string{"zone": corev1.LabelTopologyZone, "all": corev1.LabelOSStable}
	label := cmp.Or(labels[o.StorageClass.Parameters[reachParameter]], corev1.LabelHostname)
	return corev1.NodeSelectorRequirement{Key: label, Operator: corev1.NodeSelectorOpIn, Values: []string{node.Labels[label]}}
}

// onceSuffix names the file beside a volume's folder that forbids a second mount.
const onceSuffix = ".once"

func limitMounts(o controller.ProvisionOptions, folder string) error {
	if o.StorageClass.Parameters["mounts"] != "once" {
		return nil
	}
	return os.WriteFile(folder+onceSuffix, nil, 0o644)
}

// mountScript receives the source and the target as the last arguments. For each bind mount, the kubelet runs a mount and then a remount.
const mountScript = `#!/bin/sh
for argument; do source=$target target=$argument; done
case "$*" in
*remount*) ;;
*)
	if [ -e "$source%s" ] && grep -qF "local-volume/${target##*/} " /proc/self/mounts; then
		echo "mount: $target: $source already mounted or mount point busy." >&2
		exit 32
	fi
esac
exec %s "$@"
`

// WriteMount puts a program "mount" for kubelets into dir. It refuses a second mount of a volume whose class has "mounts: once".
func WriteMount(dir string) error {
	mount, err := exec.LookPath("mount")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "mount"), fmt.Appendf(nil, mountScript, onceSuffix, mount), 0o755)
}
