package safety

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// SameStorage reports whether two volumes have the same handle, or the same directory on one host. That happens with provisioners that name
// a directory after its PVC.
func SameStorage(a, b *corev1.PersistentVolume) bool {
	return a != nil && b != nil && containsStorage(a, b) && containsStorage(b, a)
}

// containsStorage reports whether all data of b is on a.
func containsStorage(a, b *corev1.PersistentVolume) bool {
	x, y := storageOf(a), storageOf(b)
	if x.system == "" || x.system != y.system {
		return false
	}
	if x.handle != "" && x.handle == y.handle {
		return true
	}
	nested := x.dir != "" && strings.HasPrefix(y.dir, x.dir)
	return nested && (x.system != onNode || !areOnDifferentNodes(a, b))
}

// SharedStorage finds the volumes whose deletion would delete all data of another volume. It maps each such volume to one affected volume.
// A volume in a subdirectory of another volume is not included, because provisioners mount their whole export as a volume.
func SharedStorage(volumes []corev1.PersistentVolume) map[string]string {
	// A fleet has too many volumes to compare each pair.
	index := map[storage][]*corev1.PersistentVolume{}
	for i := range volumes {
		at := storageOf(&volumes[i])
		for _, key := range []storage{{system: at.system, handle: at.handle}, {system: at.system, dir: at.dir}} {
			if key.handle != "" || key.dir != "" {
				index[key] = append(index[key], &volumes[i])
			}
		}
	}
	shared := map[string]string{}
	for i := range volumes {
		pv, at := &volumes[i], storageOf(&volumes[i])
		near := slices.Clone(index[storage{system: at.system, handle: at.handle}])
		for end, c := range at.dir {
			if c == '/' {
				near = append(near, index[storage{system: at.system, dir: at.dir[:end+1]}]...)
			}
		}
		for _, other := range near {
			if other != pv && containsStorage(other, pv) {
				shared[other.Name] = pv.Name
			}
		}
	}
	return shared
}

// NamedAfterClaim reports whether the next volume for a PVC of the same name is likely to get this volume's directory.
func NamedAfterClaim(pv *corev1.PersistentVolume) bool {
	dir, claim := storageOf(pv).dir, pv.Spec.ClaimRef
	return claim != nil && strings.Contains(dir, claim.Name) && !strings.Contains(dir, pv.Name)
}

const onNode = "node"

// storage is where a volume's data is in a storage system. dir ends with a slash.
type storage struct{ system, handle, dir string }

func storageOf(pv *corev1.PersistentVolume) storage {
	dir := func(parts ...string) string {
		return strings.TrimSuffix(path.Clean("/"+path.Join(parts...)), "/") + "/"
	}
	switch s := &pv.Spec; {
	case s.CSI != nil:
		at := storage{system: s.CSI.Driver, handle: s.CSI.VolumeHandle}
		// The handles of the NFS and SMB drivers contain the volume's name, and so differ for one directory.
		for key, value := range s.CSI.VolumeAttributes {
			if has := s.CSI.VolumeAttributes; strings.EqualFold(key, "subdir") && value != "" {
				at.dir = dir(has["server"], has["share"], has["source"], value)
			}
		}
		return at
	case s.HostPath != nil:
		return storage{system: onNode, dir: dir(s.HostPath.Path)}
	case s.Local != nil:
		return storage{system: onNode, dir: dir(s.Local.Path)}
	case s.NFS != nil:
		return storage{system: "nfs", dir: dir(s.NFS.Server, s.NFS.Path)}
	case s.AWSElasticBlockStore != nil:
		return storage{system: "ebs.csi.aws.com", handle: path.Base(s.AWSElasticBlockStore.VolumeID)}
	case s.AzureDisk != nil:
		return storage{system: "disk.csi.azure.com", handle: s.AzureDisk.DataDiskURI}
	case s.Cinder != nil:
		return storage{system: "cinder.csi.openstack.org", handle: s.Cinder.VolumeID}
	case s.GCEPersistentDisk != nil:
		return storage{system: "gce", handle: s.GCEPersistentDisk.PDName}
	case s.VsphereVolume != nil:
		return storage{system: "vsphere", handle: s.VsphereVolume.VolumePath}
	case s.PortworxVolume != nil:
		return storage{system: "pxd.portworx.com", handle: s.PortworxVolume.VolumeID}
	}
	return storage{}
}

// areOnDifferentNodes reports whether no node can have both volumes. A volume without a node affinity may be on any node.
func areOnDifferentNodes(a, b *corev1.PersistentVolume) bool {
	terms := func(pv *corev1.PersistentVolume) []corev1.NodeSelectorTerm {
		if affinity := pv.Spec.NodeAffinity; affinity != nil && affinity.Required != nil {
			return affinity.Required.NodeSelectorTerms
		}
		return []corev1.NodeSelectorTerm{{}}
	}
	for _, x := range terms(a) {
		for _, y := range terms(b) {
			if !areDisjoint(x.MatchExpressions, y.MatchExpressions) && !areDisjoint(x.MatchFields, y.MatchFields) {
				return false
			}
		}
	}
	return true
}

// areDisjoint reports whether both lists restrict the same key, and allow no common value.
func areDisjoint(a, b []corev1.NodeSelectorRequirement) bool {
	for _, x := range a {
		for _, y := range b {
			lists := x.Key == y.Key && x.Operator == corev1.NodeSelectorOpIn && y.Operator == corev1.NodeSelectorOpIn
			if lists && !slices.ContainsFunc(x.Values, func(v string) bool { return slices.Contains(y.Values, v) }) {
				return true
			}
		}
	}
	return false
}
