package statefulset

import (
	"context"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// noteDataTemplate is an annotation that names the volume claim template of the database. The annotation exists only in Manifest.Set, which
// is never written to the API server.
const noteDataTemplate = "data template"

// withDataTemplate notes in the manifest which of several volume claim templates contains the database. Finding the template may require
// reading a ConfigMap.
func (c *Client) withDataTemplate(ctx context.Context, m *Manifest) (*Manifest, error) {
	if len(m.Set.Spec.VolumeClaimTemplates) < 2 {
		return m, nil
	}
	pod := m.Set.Name + "-" + strconv.Itoa(int(ptr.Deref(m.Set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start))
	settings, err := c.ReadSettings(ctx, &m.Set, []string{pod})
	if err != nil {
		return nil, err
	}
	if volume, _ := settings[pod].DataVolume(); volume != "" {
		metav1.SetMetaDataAnnotation(&m.Set.ObjectMeta, noteDataTemplate, volume)
	}
	return m, nil
}

// ClaimTemplates returns the volume claim templates that etcd's container uses. The template for the database comes first.
func ClaimTemplates(set *appsv1.StatefulSet) (used []corev1.PersistentVolumeClaim) {
	var names []string
	for _, t := range set.Spec.VolumeClaimTemplates {
		names = append(names, t.Name)
	}
	var settings podspec.Settings
	if c := etcd.ContainerIn(&set.Spec.Template.Spec); c != nil {
		settings = podspec.Read(podspec.Pod{Set: set, Container: c})
	}
	for _, name := range settings.UsedVolumes(names) {
		at := len(used)
		if name == set.Annotations[noteDataTemplate] {
			at = 0
		}
		used = slices.Insert(used, at, set.Spec.VolumeClaimTemplates[slices.Index(names, name)])
	}
	return used
}

// CorrectDataClaims sets each member's Claim to the PVC that contains the database. Clusters are read without their ConfigMaps, so Claim
// may have been guessed from the name.
func CorrectDataClaims(cluster *model.Cluster, set *appsv1.StatefulSet) {
	for i := range cluster.Members {
		m := &cluster.Members[i]
		data := model.ClaimName(set.Annotations[noteDataTemplate], m.Pod)
		if k := slices.IndexFunc(m.OtherClaims, func(c model.Claim) bool { return c.Name == data }); k >= 0 && m.Claim.Known() {
			m.OtherClaims = slices.Clone(m.OtherClaims) // Copies of the member share the slice.
			m.Claim.Value, m.OtherClaims[k] = m.OtherClaims[k], m.Claim.Value
		}
	}
}
