package newcluster

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// With the initial cluster state new, members that lose their volumes bootstrap a cluster. etcd refuses that only if a peer lists the member ID
// which the flags yield. Restored members therefore get those IDs (safety.RuleReplaceProtection). The cluster ID is still new, so that no member
// with old data can join.

// maxToken is the longest token that a task's status can record.
const maxToken = 1024

// BootstrapToken returns the token from which the IDs of the restored members are derived. It returns an empty string if the members need no
// particular IDs, or if the token is unknown.
func BootstrapToken(v *restore.View) string {
	if v.CanMembersRejoin() || restore.IsTrue(v.Request.VerifyOnly) || len(v.Members) == 0 {
		return ""
	}
	token := v.Members[0].BootstrapToken
	if len(token) > maxToken || slices.ContainsFunc(v.Members, func(m restore.Member) bool { return m.BootstrapToken != token }) {
		return ""
	}
	return token
}

// RefusesSecondBootstrap reports whether the running members are seen to list the ID with which each member would bootstrap a cluster.
func RefusesSecondBootstrap(v *restore.View) bool {
	return !slices.ContainsFunc(v.Members, func(m restore.Member) bool { return !slices.Contains(v.Live[m.Name].Listed, m.BootstrapID) })
}
