package safety

import "slices"

// AnnotationProvisioner names the driver on a claim.
const AnnotationProvisioner = "volume.kubernetes.io/storage-provisioner"

// singleMountDrivers mount the device itself for each pod, so a read-only mount fails beside the member's, or they refuse any second one.
var singleMountDrivers = []string{
	"topolvm.io", "topolvm.cybozu.com", "csi.hetzner.cloud", "linstor.csi.linbit.com", "local.csi.openebs.io", "zfs.csi.openebs.io",
}

// MountsOnce reports whether a storage driver is known to allow no second mount.
func MountsOnce(driver string) bool { return slices.Contains(singleMountDrivers, driver) }
