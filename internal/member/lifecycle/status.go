package lifecycle

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ChangedField compares the fields that both the agent and the observer publish immediately. It returns the name of the first field that
// differs, or an empty string. Revision, raft and small changes of the sizes occur constantly, and so wait for the next refresh.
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
	case !equality.Semantic.DeepEqual(want.Certificates, seen.Certificates):
		return "certificates"
	case want.Version != seen.Version:
		return "version"
	case !slices.Equal(slices.Sorted(slices.Values(want.Alarms)), slices.Sorted(slices.Values(seen.Alarms))):
		return "alarms"
	case !slices.Equal(want.OtherAlarms, seen.OtherAlarms):
		return "otherAlarms"
	case !equality.Semantic.DeepEqual(want.DBSizeQuota, seen.DBSizeQuota):
		return "dbSizeQuota"
	case !slices.Equal(want.Voters, seen.Voters):
		return "voters"
	case isLargeSizeChange(want, seen):
		return "dbSize"
	}
	return ""
}

// largeSizeChange is a change of the database's size that is large for any quota.
const largeSizeChange = 64 << 20

// isLargeSizeChange reports whether the database's size has changed by largeSizeChange or by a twentieth of the quota, or has crossed
// the share of the quota at which reports warn.
func isLargeSizeChange(want, seen *v1alpha1.EtcdMemberStatus) bool {
	if want.DBSize == nil || seen.DBSize == nil {
		return false
	}
	quota := int64(model.DefaultQuota)
	if want.DBSizeQuota != nil {
		quota = want.DBSizeQuota.Value()
	}
	is, was := want.DBSize.Value(), seen.DBSize.Value()
	isNearQuota := func(size int64) bool { return float64(size) >= model.QuotaWarning*float64(quota) }
	return max(is-was, was-is) > min(largeSizeChange, quota/20) || isNearQuota(is) != isNearQuota(was)
}

// Voters returns status.voters for a member list, in the order of the IDs.
func Voters(list []model.Listed) []v1alpha1.Voter {
	var voters []v1alpha1.Voter
	for _, e := range list {
		if e.Learner {
			continue
		}
		voter := v1alpha1.Voter{ID: v1alpha1.EtcdID(e.ID)}
		// The API server would reject a longer name, and would replace invalid bytes, so that the status would always differ.
		if len(e.Name) <= validation.DNS1123SubdomainMaxLength && utf8.ValidString(e.Name) {
			voter.Name = e.Name
		}
		voters = append(voters, voter)
	}
	slices.SortFunc(voters, func(a, b v1alpha1.Voter) int { return cmp.Compare(a.ID, b.ID) })
	return voters[:min(len(voters), v1alpha1.MaxVoters)]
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
