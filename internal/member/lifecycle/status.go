package lifecycle

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ChangedField compares the fields that both the agent and the observer publish immediately. It returns the name of the first field that
// differs, or an empty string. Sizes, revision and raft change constantly, and so wait for the next refresh.
func ChangedField(want, seen *v1alpha1.EtcdMemberStatus) string {
	switch {
	case want.ID != seen.ID:
		return "id"
	case want.ClusterID != seen.ClusterID:
		return "clusterID"
	case want.State != seen.State || want.SubState != seen.SubState:
		return "state"
	case !slices.EqualFunc(want.Transitions, seen.Transitions, Same):
		return "transitions"
	case !equality.Semantic.DeepEqual(want.PeerTLSEnabled, seen.PeerTLSEnabled):
		return "peerTLSEnabled"
	case want.Version != seen.Version:
		return "version"
	case !slices.Equal(slices.Sorted(slices.Values(want.Alarms)), slices.Sorted(slices.Values(seen.Alarms))):
		return "alarms"
	case !slices.Equal(want.OtherAlarms, seen.OtherAlarms):
		return "otherAlarms"
	case !equality.Semantic.DeepEqual(want.DBSizeQuota, seen.DBSizeQuota):
		return "dbSizeQuota"
	}
	return ""
}

// OtherAlarms returns status.otherAlarms, given all alarms that the member with the ID reports. An alarm without an ID
// belongs to status.alarms. The result is sorted, because etcd lists alarms in a different order each time.
func OtherAlarms(all []v1alpha1.MemberAlarm, id v1alpha1.EtcdID) []v1alpha1.MemberAlarm {
	var others []v1alpha1.MemberAlarm
	for _, a := range all {
		if a.MemberID != id && a.MemberID != "" {
			others = append(others, a)
		}
	}
	slices.SortFunc(others, func(a, b v1alpha1.MemberAlarm) int {
		return cmp.Or(cmp.Compare(a.MemberID, b.MemberID), cmp.Compare(a.Type, b.Type))
	})
	return others[:min(len(others), v1alpha1.MaxOtherAlarms)]
}
