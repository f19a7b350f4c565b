package facts

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// While the API server is down, users have only etcd's logs and the output of etcdctl. These functions say what such files can show. The
// files prove less than a live query does, so the stages use these functions to avoid claiming too much.

// IsFromEtcdFiles reports whether the facts are from bare logs or the output of etcdctl. Unlike a saved report, these files have responses
// without a time.
func (fs *Facts) IsFromEtcdFiles() bool {
	dated := func(m model.Member) bool { return !m.Live.Time.IsZero() }
	return fs.Offline && fs.Cluster.Unmanaged == model.ByEndpoints && !slices.ContainsFunc(fs.Cluster.Members, dated)
}

// HasOnlyLogs reports whether the facts are from logs alone.
func (fs *Facts) HasOnlyLogs() bool {
	return fs.IsFromEtcdFiles() && !slices.ContainsFunc(fs.Cluster.Members, func(m model.Member) bool { return m.Live.Known() })
}

// HasOnlyStatus reports whether the files lack both the member list and a health check. 'endpoint status' has no row for a member that is down.
func (fs *Facts) HasOnlyStatus() bool {
	return fs.IsFromEtcdFiles() && fs.IsAnyServing && fs.MemberList() == nil && !fs.HasMember(func(m model.Member) bool { return m.Live.Value.Serves })
}

// IsFollowingLeader reports whether a saved status shows a voter that has a leader. Package etcdfiles sets ServeErr if the status has the
// error "no leader", so the absence of errors is enough. Such a member counts as serving even without a read, because a leader without a
// quorum steps down within seconds.
func (fs *Facts) IsFollowingLeader(m model.Member) bool {
	l := m.Live.Value
	return fs.IsFromEtcdFiles() && m.Live.Known() && l.Err+l.ServeErr == "" && !l.Learner
}
