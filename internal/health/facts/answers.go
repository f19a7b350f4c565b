package facts

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Good news about a running cluster needs etcd's own answer, now or published. This file decides which clusters lack a published
// answer, and what remains to be evaluated if a query has reached nobody.

// NeedsQuery reports whether a member may be running, and has no current published status that comes from etcd. With ChecksPublished,
// the status does not matter.
func (fs *Facts) NeedsQuery() bool {
	return !fs.IsScaledToZero() && fs.HasMember(func(m model.Member) bool {
		return MayRun(m) && (fs.ChecksPublished || !fs.hasPublishedAnswer(m))
	})
}

// hasPublishedAnswer reports whether a member has a current published status that comes from etcd.
func (fs *Facts) hasPublishedAnswer(m model.Member) bool {
	return IsPublished(m) && fs.DescribeStaleness(m) == "" && !IsObserverBlind(m) && !fs.HasEndedSincePublished(m)
}

// fallBackToPublished removes the result of each query that says less than the member's published status.
func (fs *Facts) fallBackToPublished() {
	fs.Cluster.Members = slices.Clone(fs.Cluster.Members)
	for i := range fs.Cluster.Members {
		m := &fs.Cluster.Members[i]
		l := m.Live.Value
		// A read needs no login, so a read that has failed counts even if the status request was denied.
		lacksAccess := l.NotAsked || (l.Refused && (!l.Denied || l.Serves))
		// Silence refutes a status that is Ready. Any other status also says why the member does not respond.
		confirmsFailure := l.Err != "" && !l.Serves && (m.Ready.Value.Status == "False" || !MayRun(*m))
		hasStatus := fs.hasPublishedAnswer(*m) || (IsPublished(*m) && !MayRun(*m))
		if hasStatus && (lacksAccess || confirmsFailure) {
			dropResponse(m)
		}
	}
}

// dropResponse makes a member look as if nobody had queried it. The certificates of a failed handshake may have expired, and are still checked.
func dropResponse(m *model.Member) {
	m.Live = model.Fact[model.Live]{Value: model.Live{Certificates: m.Live.Value.Certificates}}
}

// forgetOldCertificates removes the published certificates that may have been renewed since, because the member is stopped or nobody
// publishes its status.
func (fs *Facts) forgetOldCertificates() {
	isOld := func(m model.Member) bool {
		return len(m.PublishedCertificates) > 0 && (fs.IsScaledToZero() || !MayRun(m) || fs.DescribeStaleness(m) != "")
	}
	if !fs.HasMember(isOld) {
		return
	}
	fs.Cluster.Members = slices.Clone(fs.Cluster.Members)
	for i := range fs.Cluster.Members {
		if m := &fs.Cluster.Members[i]; isOld(*m) {
			m.PublishedCertificates = nil
		}
	}
}

// MayRun reports whether a member's etcd runs, or whether that is unknown.
func MayRun(m model.Member) bool {
	p, isKnown := m.PodState.Get()
	isStopped := p.Phase == "Pending" || HasPodEnded(p) || p.Etcd.State == "Waiting" || p.Etcd.State == "Terminated"
	return !m.SourceCluster && !m.NoPod && !(isKnown && isStopped)
}

// setFailedQueryAside removes the results of a query that has reached no running member, so that the other sources decide.
func (fs *Facts) setFailedQueryAside() {
	hasFailed := func(m model.Member) bool {
		l := m.Live.Value
		return l.NotAsked || (l.Refused && !l.Denied)
	}
	// A closed port says nothing new about a container that is not ready.
	isReached := func(m model.Member) bool {
		l := m.Live.Value
		hasResponded := HasResponded(m) || l.Serves || l.Denied
		return hasResponded || (m.Live.Known() && !hasFailed(m) && m.PodState.Value.Etcd.Ready)
	}
	i := slices.IndexFunc(fs.Cluster.Members, func(m model.Member) bool { return MayRun(m) && hasFailed(m) })
	if i < 0 || fs.HasMember(isReached) {
		return
	}
	fs.FailedQuery = new(fs.Cluster.Members[i].Live.Value)
	fs.Cluster.Members = slices.Clone(fs.Cluster.Members)
	for i := range fs.Cluster.Members {
		dropResponse(&fs.Cluster.Members[i])
	}
}

// IsQueryUseless reports whether --live would add nothing, because the members were just queried, or because none runs.
func (fs *Facts) IsQueryUseless() bool {
	wasQueried := fs.FailedQuery != nil || fs.HasMember(func(m model.Member) bool { return m.Live.Known() })
	return wasQueried || !fs.HasMember(MayRun)
}
