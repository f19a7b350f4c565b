package lifecycle

import (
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
	case !equality.Semantic.DeepEqual(want.DBSizeQuota, seen.DBSizeQuota):
		return "dbSizeQuota"
	}
	return ""
}
