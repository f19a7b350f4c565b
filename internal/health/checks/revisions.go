package checks

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members can serve different data without raising an alarm. Every status has a revision, so this check can find such a difference without
// the cost of --hash.

// checkRevisions compares members that have applied the same raft entries. Such members have the same revision unless their data differs
// (etcd-io/etcd#13766). During writes, the index and the revision in one response can be from different moments, so only idle members prove
// a difference.
func (ck *Checker) checkRevisions() {
	// Each raft entry creates at most one revision. A lead in revisions that lag cannot explain therefore proves different data. model.Outruns
	// allows for thousands of concurrent writes, so this proof also holds for busy members.
	ahead, behind := ck.Cluster.Diverged()
	if ahead == nil {
		ahead, behind = ck.findPublishedDivergence()
	}
	if ahead != nil {
		message := fmt.Sprintf("%s has revision %d, but %s has only %d: the members serve different data, because lag cannot explain the difference", ahead.Name, ahead.Revision.Value, behind.Name, behind.Revision.Value)
		// Restored members that lose their databases rebuild them from WALs that lack the restored keys. Such members can be the majority, so the
		// advice saves the member that is ahead, and no member is marked as the unhealthy one.
		ck.effects.IsCorrupt = true
		ck.found.Add(finding.RevisionsDiffer, finding.Critical, "", message, advice.Do("do not replace any member, because the majority may be wrong. Save the data of "+ahead.Name+" first",
			ck.advisor.Connection.SaveSnapshot(*ahead)).Do("then see", advice.Plugin("explain RevisionsDiffer")))
		return
	}
	// A smaller difference shows only between members of the same cluster that are at the same applied index.
	type point struct {
		cluster string
		applied int64
	}
	at, busy := map[point]map[int64][]string{}, map[point]bool{}
	for _, m := range ck.State.Members() {
		if m.Revision.Source != model.SourceLive || m.RaftAppliedIndex.Source != model.SourceLive || m.Lag.Value > 0 {
			continue
		}
		p := point{m.ClusterID.Value, m.RaftAppliedIndex.Value}
		if at[p] == nil {
			at[p] = map[int64][]string{}
		}
		at[p][m.Revision.Value] = append(at[p][m.Revision.Value], m.Name)
		// Idle needs a second query, which doctor and --hash make. A member that was queried only once counts as busy.
		busy[p] = busy[p] || !m.Live.Value.Idle
	}
	points := slices.SortedFunc(maps.Keys(at), func(a, b point) int {
		return cmp.Or(cmp.Compare(a.cluster, b.cluster), cmp.Compare(a.applied, b.applied))
	})
	for _, p := range points {
		if by := at[p]; len(by) > 1 {
			var parts []string
			for revision, names := range by {
				parts = append(parts, fmt.Sprintf("%s: %d", strings.Join(names, ", "), revision))
			}
			slices.Sort(parts)
			// A healthy cluster can show this difference during writes, so the finding must not change the verdict if a member is busy. Between
			// idle members the difference is real, and the warning keeps the cluster from being called Healthy. The warning does not set IsCorrupt,
			// so the cluster is only Degraded until a comparison of hashes confirms the difference.
			severity, next := finding.Notice, ck.advisor.Connection.AddHash()+" to compare the members' data"
			if !busy[p] {
				severity, next = finding.Warning, "the members have different data. Save a snapshot of each member. Do not replace any member until you know which data is right"
			}
			ck.found.Add(finding.RevisionsDiffer, severity, "", fmt.Sprintf("members have different revisions at raft index %d: %s", p.applied, strings.Join(parts, "; ")), advice.Do(next))
		}
	}
}

// findPublishedDivergence is Cluster.Diverged for published statuses. They may be from different times, because a revision is published together with
// its applied index. It returns nil if no two members prove different data.
func (ck *Checker) findPublishedDivergence() (ahead, behind *model.Member) {
	var serving []*model.Member
	for _, m := range ck.State.Members() {
		isPublished := m.Basis == model.SourceAgent || m.Basis == model.SourceObserver
		// A revision and an index from different sources are from different times, and the writes in between would look like different data.
		isOneSample := m.Revision.Source == m.Basis && m.RaftAppliedIndex.Source == m.Basis && m.ClusterID.Source == m.Basis
		if isPublished && isOneSample && m.Health == tally.Healthy {
			serving = append(serving, m.Member)
		}
	}
	for _, a := range serving {
		for _, b := range serving {
			if a.ClusterID.Value == b.ClusterID.Value && model.Outruns(a.Revision.Value-b.Revision.Value, a.RaftAppliedIndex.Value-b.RaftAppliedIndex.Value) {
				return a, b
			}
		}
	}
	return nil, nil
}
