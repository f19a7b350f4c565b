package health

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// databaseJudge checks etcd's databases: alarms, quota, consistency and latency.
type databaseJudge struct {
	*recorder
	diagnoser *diagnoser
	advisor   *advisor
	curer     *curer
	recovery  *recovery
}

// database judges the database of a member: whether it is corrupt, and how much of its quota it fills.
func (j *databaseJudge) database(m *MemberReport) {
	if c := m.DataCorrupt.Value; c.Status == "True" && c.Reason != v1alpha1.DataCorruptReasonHashesDiffer { // see recordedDifferences
		m.set(MemberUnhealthy, string(DataCorrupt), cmp.Or(c.Message, "data is corrupt"))
		j.corruptFound = true
		next := advice.Do("replace its volume while the others hold quorum").That(advice.DiscardsData)
		corrupt := j.others(model.Member{}, func(o model.Member) bool { return o.DataCorrupt.Value.Status == "True" })
		switch n := j.report.Wanted.Or(0); {
		case n == 1:
			next = advice.Lead("no other member has the data, so ", j.restoreOnly(m.Member, "plan restore"))
		case n > 1 && n-len(corrupt) < model.Quorum(n) && j.hasWorkload():
			next = advice.Lead("too few members have sound data for a quorum, so delete nothing, and see what can be restored", j.restore("plan restore", ""))
		}
		j.find(DataCorrupt, Critical, m.Name, "data is corrupt: "+cmp.Or(c.Message, "no details were published"), next)
	}
	size, sizeKnown := m.DBSize.Get()
	quota, quotaKnown := m.DBSizeQuota.Get()
	if sizeKnown && quotaKnown && quota > 0 && float64(size) >= QuotaWarning*float64(quota) {
		message := fmt.Sprintf("database fills %d%% of its quota; at 100%% etcd refuses writes", percent(size, quota))
		if used, ok := m.DBSizeInUse.Get(); ok {
			message += fmt.Sprintf("; %d%% of the database is in use", percent(used, size))
			if v := m.Volume.Value; v.AvailableKnown && v.Available < used {
				message += "; the volume has too little free space to defragment"
			}
		}
		j.find(DatabaseNearQuota, Warning, m.Name, message, advice.Lead("compact and defragment, or ", j.advisor.changeTemplate(j.advisor.raiseQuota())).Then(j.advisor.seeUsage(m.Member)))
	}
}

// revisions compares members that have applied the same entries: they have the same revision, or their data differs
// (etcd-io/etcd#13766). During writes the two numbers of an answer can be of two moments, so only idle members prove it.
func (j *databaseJudge) revisions() {
	ahead, behind := j.report.Diverged()
	if ahead == nil {
		ahead, behind = j.divergedAsPublished()
	}
	if ahead != nil {
		message := fmt.Sprintf("%s has revision %d, and %s only %d, which no lag explains: they serve different data", ahead.Name, ahead.Revision.Value, behind.Name, behind.Revision.Value)
		j.corruptFound = true
		j.find(RevisionsDiffer, Critical, "", message, advice.Do("replace no member, since the majority may be wrong; save the data of "+ahead.Name+" first",
			j.advisor.saveSnapshot(*ahead)).Do("then see", advice.Plugin("explain RevisionsDiffer")))
		return
	}
	type point struct {
		cluster string
		applied int64
	}
	at, busy := map[point]map[int64][]string{}, map[point]bool{}
	for _, m := range j.report.Members {
		if m.Revision.Source != model.SourceLive || m.RaftAppliedIndex.Source != model.SourceLive || m.Lag.Value > 0 {
			continue
		}
		p := point{m.ClusterID.Value, m.RaftAppliedIndex.Value}
		if at[p] == nil {
			at[p] = map[int64][]string{}
		}
		at[p][m.Revision.Value] = append(at[p][m.Revision.Value], m.Name)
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
			severity, next := Notice, "compare their data: add --hash"
			if !busy[p] {
				severity, next = Warning, "their data differs, so save a snapshot of each member, and replace none until you know which data is right"
			}
			j.find(RevisionsDiffer, severity, "", fmt.Sprintf("members have different revisions at raft index %d: %s", p.applied, strings.Join(parts, "; ")), advice.Do(next))
		}
	}
}

// divergedAsPublished is Cluster.Diverged for published statuses. They may be from different times, because a revision is published together with
// its applied index. It returns nil if no two members prove different data.
func (j *databaseJudge) divergedAsPublished() (ahead, behind *model.Member) {
	var serving []*model.Member
	for i := range j.report.Members {
		m := &j.report.Members[i]
		isPublished := m.Basis == model.SourceAgent || m.Basis == model.SourceObserver
		isOneSample := m.Revision.Source == m.Basis && m.RaftAppliedIndex.Source == m.Basis && m.ClusterID.Source == m.Basis
		if isPublished && isOneSample && m.Health == MemberHealthy {
			serving = append(serving, &m.Member)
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
