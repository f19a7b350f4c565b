package install

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A namespace that has left the limit must neither let the controller read etcd's keys, nor show conditions that nothing updates. Every limited
// installation checks all other namespaces, because an interrupted command has already recorded the new limit.

func (o *Installer) limitsController() bool {
	return len(o.Limit()) > 0 && slices.Contains(o.Parts, manifests.Controller)
}

// addGrantsOutside adds the grants for Secrets outside the limit to the objects that are deleted. Pull Secrets stay, because pods may use them.
func (o *Installer) addGrantsOutside(ctx context.Context) error {
	if !o.limitsController() {
		return nil
	}
	grants, err := o.findGrants(ctx, o.Namespace, func(namespace string) bool { return !o.Covers(namespace) })
	slices.Reverse(grants) // The last stale object is deleted first.
	o.stale = append(o.stale, grants...)
	return err
}

// withdrawConditionsOutside sets the cluster conditions of the EtcdMembers outside the limit to Unknown. A failure is only reported, because the
// installation is complete.
func (o *Installer) withdrawConditionsOutside(ctx context.Context) {
	if !o.limitsController() || o.HasForeignMembers || o.DryRun != kubeapi.DryRunNone {
		return
	}
	const stale = "warning: the conditions ClusterReady and ClusterAllMembersReady are no longer updated %s, and could not be set to Unknown. " +
		"Do not rely on those conditions: %v"
	members, err := kubeapi.ListAll(ctx, o.Client.Resource(v1alpha1.EtcdMemberResource), "")
	if err != nil && !apierrors.IsNotFound(err) {
		o.Report.Printf(stale, "outside the limit", err)
	}
	var done, failed []string
	for i := range members {
		m := &members[i]
		if o.Covers(m.GetNamespace()) || !hasKnownClusterConditions(m) {
			continue
		}
		if failure := o.withdrawConditions(ctx, m); failure != nil {
			failed, err = append(failed, m.GetNamespace()), failure
		} else {
			done = append(done, m.GetNamespace())
		}
	}
	if len(done) > 0 {
		o.Report.Printf("The clusters' conditions are now Unknown in these namespaces: %s.", strings.Join(slices.Compact(done), ", "))
	}
	if len(failed) > 0 {
		o.Report.Printf(stale, "in "+strings.Join(slices.Compact(failed), ", "), err)
	}
}

var clusterConditions = []string{v1alpha1.ConditionClusterReady, v1alpha1.ConditionClusterAllMembersReady}

func hasKnownClusterConditions(m *unstructured.Unstructured) bool {
	conditions, _, _ := unstructured.NestedSlice(m.Object, "status", "conditions")
	return slices.ContainsFunc(conditions, func(c any) bool {
		fields, _ := c.(map[string]any)
		return slices.Contains(clusterConditions, fmt.Sprint(fields["type"])) && fields["status"] != string(metav1.ConditionUnknown)
	})
}

// withdrawConditions writes as the controller's field manager, so that the controller takes over again if the namespace returns.
func (o *Installer) withdrawConditions(ctx context.Context, m *unstructured.Unstructured) error {
	var conditions []any
	for _, kind := range clusterConditions {
		conditions = append(conditions, map[string]any{
			"type": kind, "status": string(metav1.ConditionUnknown), "reason": v1alpha1.ClusterReasonControllerLost,
			"message": "the controller is limited to other namespaces", "lastTransitionTime": time.Now().UTC().Format(time.RFC3339),
		})
	}
	obj := newObject(m.GetAPIVersion(), m.GetKind(), m.GetNamespace(), m.GetName())
	obj.Object["status"] = map[string]any{"conditions": conditions}
	_, err := o.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(m.GetNamespace()).
		ApplyStatus(ctx, m.GetName(), obj, metav1.ApplyOptions{FieldManager: v1alpha1.FieldManagerConditions, Force: true})
	if apierrors.IsNotFound(err) {
		return nil
	}
	return err
}
