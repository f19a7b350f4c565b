package statefulset

import (
	"context"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// noteDataTemplate is an annotation that only the typed form of a manifest has, which is never written. It names the claim template of the database.
const noteDataTemplate = "data template"

// withDataTemplate notes which of several claim templates has the database, since that can take a ConfigMap to find out.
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

// ClaimTemplates are the templates of the claims that etcd's container uses, that of its data first.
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

// CorrectDataClaims makes the claim with the database each member's first. Clusters are read without ConfigMaps, so it may have been chosen by its name.
func CorrectDataClaims(cluster *model.Cluster, set *appsv1.StatefulSet) {
	for i := range cluster.Members {
		m := &cluster.Members[i]
		data := model.ClaimName(set.Annotations[noteDataTemplate], m.Pod)
		if k := slices.IndexFunc(m.OtherClaims, func(c model.Claim) bool { return c.Name == data }); k >= 0 && m.Claim.Known() {
			m.OtherClaims = slices.Clone(m.OtherClaims) // copies of the member share them
			m.Claim.Value, m.OtherClaims[k] = m.OtherClaims[k], m.Claim.Value
		}
	}
}
