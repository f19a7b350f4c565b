package lifecycle

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// UnnamedVolume stands for a volume whose ID is unknown or that has no ID, such as a directory on the node.
	UnnamedVolume = "unnamed"
	// maxMismatches is the API's limit for status.volumeMismatches.
	maxMismatches = 20
)

// FixMismatches notes that the member has its own volume again.
func FixMismatches(all []v1alpha1.VolumeMismatch, at metav1.Time) {
	for i := range all {
		all[i].FixedAt = cmp.Or(all[i].FixedAt, &at)
	}
}

// CountMismatch counts one more start on a wrong volume.
func CountMismatch(all []v1alpha1.VolumeMismatch, volume string, at metav1.Time) []v1alpha1.VolumeMismatch {
	for i := range all {
		if m := &all[i]; m.VolumeID == volume {
			m.NumRestarts, m.FixedAt = new(ptr.Deref(m.NumRestarts, 0)+1), nil
			return all
		}
	}
	all = append(all, v1alpha1.VolumeMismatch{VolumeID: volume, IdentifiedAt: &at, NumRestarts: new(int32(0))})
	return all[max(0, len(all)-maxMismatches):]
}
