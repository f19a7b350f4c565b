package restorepods

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A volume outlives its namespace, and only the namespace's name links the two. A later tenant of that name must not read the earlier tenant's
// data. The admission policy etcdmember-tasks therefore requires the verb anyClaim for the field that lifts this check.

// FindForbiddenArchives says for each archive that a task must not read why that is so, by the archive's name.
func (c *Client) FindForbiddenArchives(ctx context.Context, t *v1alpha1.EtcdMemberTask, all []model.Archive) (map[string]string, error) {
	if restore.IsTrue(t.Spec.Config.Restore.ReadOlderArchives) || len(all) == 0 {
		return nil, nil
	}
	namespace, err := c.api.Core.Namespaces().Get(ctx, t.Namespace, metav1.GetOptions{})
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("reading namespace %s: %w", t.Namespace, err)
	}
	forbidden := map[string]string{}
	for _, a := range all {
		switch {
		case a.Snapshot:
		case err != nil:
			forbidden[a.Name] = "the volume may be older than namespace " + t.Namespace + ", which the controller lacks permission to get"
		case safety.PredatesNamespace(a, namespace.CreationTimestamp.Time):
			forbidden[a.Name] = "the volume is older than namespace " + t.Namespace + ". Reading such a volume requires the verb anyClaim, " +
				"as in ClusterRole etcdmember-restorer, and readOlderArchives in a manifest"
		}
	}
	return forbidden, nil
}

// explainForbiddenVolume says why a task must not read a volume. The text is empty if the task may read the volume.
func (c *Client) explainForbiddenVolume(ctx context.Context, t *v1alpha1.EtcdMemberTask, pv *corev1.PersistentVolume) (string, error) {
	released := ptr.Deref(pv.Status.LastPhaseTransitionTime, metav1.Time{}).Time
	if former, wasRead := safety.FormerClaimOf(pv.Annotations, ptr.Deref(pv.Spec.ClaimRef, corev1.ObjectReference{}).Name); wasRead {
		released = former.Released
	}
	a := model.Archive{Name: pv.Name, Time: cmp.Or(recordOf(pv).Time.Time, released), Created: pv.CreationTimestamp.Time}
	forbidden, err := c.FindForbiddenArchives(ctx, t, []model.Archive{a})
	return forbidden[pv.Name], err
}
