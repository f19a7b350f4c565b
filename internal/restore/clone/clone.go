// Package clone checks and adopts the target when one cluster's data is restored into a new StatefulSet. These checks run in the plugin,
// because the task itself knows only the new StatefulSet.
package clone

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/dynamic"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// With restore --into, a user rehearses a restore, copies a cluster, or brings back a deleted cluster. The target is often a copy of the source's
// manifest. These checks keep a wrong name or an incomplete edit from replacing data, or from taking over the source's clients and backups.

// Prepare checks that the named StatefulSet is new and is separate from the source cluster, and creates its EtcdMembers. The source cluster
// may no longer exist. Equal names mean that the StatefulSet was recreated.
func Prepare(ctx context.Context, a *adopt.Adopter, name, source string) error {
	c, _, err := adopt.Resolve(ctx, a.Client, model.Key{Namespace: a.Namespace, Kind: model.KindStatefulSet, Name: name})
	if err != nil {
		return fmt.Errorf("--into: %w", err)
	}
	if c.Set == nil {
		return failure.Refusef("StatefulSet %s belongs to %s, whose members are started by etcd-druid. Specify a StatefulSet that you manage yourself", name, c)
	}
	members, err := a.Existing(ctx, c)
	if err != nil {
		return err
	}
	isSuccessor, err := succeedsDeleted(ctx, a.Client, c.Set, members)
	if err != nil {
		return err
	}
	if isSuccessor {
		members = nil
	}
	// An EtcdMember keeps its cluster ID while the member is down, so this check also detects a used cluster that is scaled to zero.
	for _, m := range members {
		if id := clusterIDOf(m); id != "" {
			return failure.Refusef("%s in namespace %s has had data: EtcdMember %s was a member of cluster %s. "+
				"Restore into a new StatefulSet that has replicas: 0 and no PVCs", c, a.Namespace, m.GetName(), id)
		}
	}
	// A new cluster may be scaled to zero. Its size then comes from etcd's flags, or else from its EtcdMembers, or else from the old
	// cluster.
	c.Replicas = cmp.Or(c.Replicas, statefulset.InitialMembers(c.Set), len(members))
	var old *appsv1.StatefulSet
	if source != name {
		if old, err = adopt.GetStatefulSet(ctx, a.Client, a.Namespace, source); err != nil {
			return err
		}
	}
	if old != nil {
		if err := checkServices(ctx, a.Client, c.Set, old); err != nil {
			return err
		}
		if restorepods.SameStore(c.Set, old) {
			return failure.Refusef("the backup sidecars of StatefulSets %s and %s have the same store, so the backups of %[2]s would supersede the backups of "+
				"%[1]s. Give %[2]s another --store-prefix", old.Name, name)
		}
		c.Replicas = cmp.Or(c.Replicas, int(ptr.Deref(old.Spec.Replicas, 0)))
	}
	if c.Replicas <= 0 || c.Replicas > model.MaxReplicas {
		return fmt.Errorf("the number of members of %s in namespace %s is unknown. Set etcd's --initial-cluster in the pod template. "+
			"If the agent runs the members, you can set spec.replicas instead, because those members wait for the restore", c, a.Namespace)
	}
	if isSuccessor {
		if err := a.DeleteAll(ctx, c); err != nil {
			return err
		}
	}
	return a.Apply(ctx, c)
}

func clusterIDOf(member *unstructured.Unstructured) string {
	id, _, _ := unstructured.NestedString(member.Object, "status", "clusterID")
	return id
}

// succeedsDeleted reports whether the EtcdMembers describe a deleted cluster whose name the StatefulSet has taken. The
// StatefulSet's age alone does not show that, because a recreated StatefulSet adopts the pods and PVCs that are left.
func succeedsDeleted(ctx context.Context, client dynamic.Interface, set *appsv1.StatefulSet, members []*unstructured.Unstructured) (bool, error) {
	used := slices.DeleteFunc(slices.Clone(members), func(m *unstructured.Unstructured) bool { return clusterIDOf(m) == "" })
	isOwn := func(m *unstructured.Unstructured) bool {
		return !set.CreationTimestamp.After(m.GetCreationTimestamp().Time)
	}
	if len(used) == 0 || slices.ContainsFunc(used, isOwn) || ptr.Deref(set.Spec.Replicas, 1) > 0 || set.Status.Replicas > 0 {
		return false, nil
	}
	claims, err := kubeapi.ListAll(ctx, client.Resource(corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims")).Namespace(set.Namespace), "")
	if err != nil {
		return false, kubeapi.Explain(err, "list PVCs in namespace %s", set.Namespace)
	}
	// The earlier templates are unknown, but the name of a PVC ends with the name of the pod, which the member shares.
	return !slices.ContainsFunc(claims, func(claim unstructured.Unstructured) bool {
		return slices.ContainsFunc(members, func(m *unstructured.Unstructured) bool { return strings.HasSuffix(claim.GetName(), "-"+m.GetName()) })
	}), nil
}

// checkServices refuses if clients of the old cluster would reach the new cluster. That happens if the old manifest is copied and only the
// name is changed.
func checkServices(ctx context.Context, client dynamic.Interface, set, old *appsv1.StatefulSet) error {
	list, err := kubeapi.ListAll(ctx, client.Resource(corev1.SchemeGroupVersion.WithResource("services")).Namespace(set.Namespace), "")
	if err != nil {
		return kubeapi.Explain(err, "list Services in namespace %s", set.Namespace)
	}
	for _, s := range list {
		selector, _, _ := unstructured.NestedStringMap(s.Object, "spec", "selector")
		selects := labels.SelectorFromSet(selector)
		// A Service without a selector selects no pods, although an empty label selector would match all pods.
		if len(selector) > 0 && selects.Matches(labels.Set(set.Spec.Template.Labels)) && selects.Matches(labels.Set(old.Spec.Template.Labels)) {
			return failure.Refusef("Service %s selects the pods of both StatefulSets %s and %s, so clients could reach the wrong cluster. Give the pods of %s other labels",
				s.GetName(), old.Name, set.Name, set.Name)
		}
	}
	return nil
}

// CheckEmpty refuses if the task has found data in the new cluster. The error replaces a rejection for newer data, whose advice does not
// apply here.
func CheckEmpty(t *v1alpha1.EtcdMemberTask) error {
	// Before the survey, there is nothing to check. A task that has ended for another reason reports its own result.
	if t.Status.Restore == nil || (t.Status.Phase.Finished() && t.Status.Reason != v1alpha1.TaskReasonNewerData) {
		return nil
	}
	i := slices.IndexFunc(t.Status.Restore.Data, func(d v1alpha1.RestoreData) bool { return d.State != v1alpha1.RestoreDataLost })
	if i < 0 {
		return nil
	}
	d := t.Status.Restore.Data[i]
	return failure.Refusef("sts/%s in namespace %s may have data, so nothing was changed. The data of %s is %s%s. Restore into a new StatefulSet",
		t.Spec.ClusterRef.Name, t.Namespace, d.Member, strings.ToLower(string(d.State)), strings.TrimSuffix(", "+d.Message, ", "))
}
