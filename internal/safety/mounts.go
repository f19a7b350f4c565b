package safety

import "slices"

// AnnotationProvisioner names the storage driver on a PVC.
const AnnotationProvisioner = "volume.kubernetes.io/storage-provisioner"

// singleMountDrivers lists drivers with which a second pod cannot read a member's volume. Some drivers refuse any second mount. Other
// drivers mount the device separately for each pod, so that a read-only mount fails beside the member's mount.
var singleMountDrivers = []string{
	"topolvm.io", "topolvm.cybozu.com", "csi.hetzner.cloud", "linstor.csi.linbit.com", "local.csi.openebs.io", "zfs.csi.openebs.io",
}

// MountsOnce reports whether a storage driver is known to allow no second mount.
func MountsOnce(driver string) bool { return slices.Contains(singleMountDrivers, driver) }
