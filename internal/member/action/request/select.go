// Package request decides which members get an action, and whether a request would do harm. It does no I/O.
package request

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Selection says which members the user has named.
type Selection struct {
	// Names are members or clusters. A name that a member has refers to that member.
	Names []Name
	// Selector must match the labels of each selected member.
	Selector labels.Selector
}

// Name is an argument. Kind is empty unless the user has named a cluster with its kind.
type Name struct {
	Kind model.Kind
	Name string
}

// Target has the selected members of one cluster.
type Target struct {
	Cluster model.Key
	// Members are the selected members, and Others are the cluster's remaining members.
	Members, Others []*v1alpha1.EtcdMember
}

// WithOthersFrom returns the target with the remaining members as they are in a newer list of all EtcdMembers.
func (t Target) WithOthersFrom(all []*v1alpha1.EtcdMember) Target {
	t.Others = slices.DeleteFunc(slices.Clone(all), func(m *v1alpha1.EtcdMember) bool {
		return action.ClusterOf(m) != t.Cluster || slices.Contains(Names(t.Members), m.Name)
	})
	return t
}

// Names returns the names of members.
func Names(members []*v1alpha1.EtcdMember) []string {
	names := make([]string, 0, len(members))
	for _, m := range members {
		names = append(names, m.Name)
	}
	return names
}

// Select returns the selected members by cluster, given all EtcdMembers of a namespace. If a cluster is named together with members, as for the task
// commands, only those members are selected.
func Select(namespace string, all []*v1alpha1.EtcdMember, s Selection) ([]Target, error) {
	members, clusters, err := resolve(namespace, all, s.Names)
	if err != nil {
		return nil, err
	}
	var targets []Target
	for _, m := range slices.SortedFunc(slices.Values(all), func(a, b *v1alpha1.EtcdMember) int { return model.CompareNatural(a.Name, b.Name) }) {
		key, isNamed := action.ClusterOf(m), slices.Contains(members, m.Name)
		isInCluster := len(clusters) == 0 || slices.Contains(clusters, key)
		if isNamed && !isInCluster {
			return nil, fmt.Errorf("%s is a member of %s, not of %s. Name either members or clusters", m.Name, key.Argument(), clusters[0].Argument())
		}
		i := slices.IndexFunc(targets, func(t Target) bool { return t.Cluster == key })
		if i < 0 {
			i, targets = len(targets), append(targets, Target{Cluster: key})
		}
		if isInCluster && (isNamed || len(members) == 0) && s.Selector.Matches(labels.Set(m.Labels)) {
			targets[i].Members = append(targets[i].Members, m)
		} else {
			targets[i].Others = append(targets[i].Others, m)
		}
	}
	if targets = slices.DeleteFunc(targets, func(t Target) bool { return len(t.Members) == 0 }); len(targets) == 0 {
		return nil, fmt.Errorf("no selected EtcdMember in namespace %s has labels %s", namespace, s.Selector)
	}
	return targets, nil
}

// resolve sorts names into members and clusters.
func resolve(namespace string, all []*v1alpha1.EtcdMember, names []Name) (members []string, clusters []model.Key, _ error) {
	for _, n := range names {
		if n.Kind == "" && slices.Contains(Names(all), n.Name) {
			members = append(members, n.Name)
			continue
		}
		var found []model.Key
		for _, m := range all {
			// An Etcd's StatefulSet has the Etcd's name.
			if key := action.ClusterOf(m); key.Name == n.Name && (n.Kind != model.KindEtcd || key.Kind == n.Kind) && !slices.Contains(found, key) {
				found = append(found, key)
			}
		}
		switch len(found) {
		case 0:
			return nil, nil, failure.Unknownf(failure.Cluster, n.Name, Names(all),
				"no EtcdMember in namespace %s has the name %s or belongs to a cluster of that name. To create a cluster's EtcdMembers, run %s",
				namespace, n.Name, advice.Plugin("adopt CLUSTER").In(namespace).Quoted())
		case 1:
			clusters = append(clusters, found[0])
		default:
			return nil, nil, fmt.Errorf("%s in namespace %s both have EtcdMembers, so name the members", plural.Enumerate([]string{found[0].Argument(), found[1].Argument()}), namespace)
		}
	}
	return members, clusters, nil
}

// LeaderLast returns the members that are not published as the leader, and those that are.
func LeaderLast(members []*v1alpha1.EtcdMember) (followers, leaders []*v1alpha1.EtcdMember) {
	for _, m := range members {
		if m.Status.SubState == v1alpha1.SubStateLeader {
			leaders = append(leaders, m)
		} else {
			followers = append(followers, m)
		}
	}
	return followers, leaders
}

// IsDownFollower reports whether a selected member is not ready, while another selected member is the ready leader. A StepDown has nothing to do for
// such a member. m is the member as it was last read.
func (t Target) IsDownFollower(m *v1alpha1.EtcdMember) bool {
	isReady := func(m *v1alpha1.EtcdMember) bool {
		return meta.IsStatusConditionTrue(m.Status.Conditions, v1alpha1.ConditionReady)
	}
	_, leaders := LeaderLast(t.Members)
	isOtherLeader := func(l *v1alpha1.EtcdMember) bool { return l.Name != m.Name && isReady(l) }
	return action.ClusterOf(m) == t.Cluster && !isReady(m) && slices.ContainsFunc(leaders, isOtherLeader)
}
