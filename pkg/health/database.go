package health

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// databaseJudge checks etcd's databases: alarms, quota, consistency and latency.
type databaseJudge struct {
	*recorder
	diagnoser *diagnoser
	advisor   *advisor
	curer     *curer
}

// database judges the database of a member: whether it is corrupt, and how much of its quota it fills.
func (j *databaseJudge) database(m *MemberReport) {
	if c := m.DataCorrupt.Value; c.Status == "True" {
		m.set(MemberUnhealthy, string(DataCorrupt), cmp.Or(c.Message, "data is corrupt"))
		j.corruptFound = true
		next := advice.Do("replace its volume while the others hold quorum")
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
	if ahead, behind := j.report.Diverged(); ahead != nil {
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

// hashes compares checksums of keys. They are comparable only at the same revision and compaction, and then between all versions: newer ones skip
// what older ones delete earlier (kvHasher.WriteKeyValue of etcd).
func (j *databaseJudge) hashes() {
	type point struct{ revision, compacted int64 }
	groups := map[point]map[uint32][]string{}
	asked, compactions := 0, map[int64]bool{}
	for _, m := range j.report.Members {
		h := m.Live.Value.Hash
		if h == nil {
			if err := m.Live.Value.HashErr; err != "" {
				asked++
				j.find(HashesNotCompared, Notice, m.Name, "no hash of its keys: "+err, nil)
			}
			continue
		}
		asked++
		p := point{h.Revision, h.CompactRevision}
		compactions[p.compacted] = true
		if groups[p] == nil {
			groups[p] = map[uint32][]string{}
		}
		groups[p][h.Hash] = append(groups[p][h.Hash], m.Name)
	}
	if len(groups) > 1 {
		severity := Notice
		if len(compactions) > 1 {
			severity = Warning // they were asked twice, and a member with other data may reject a compaction
		}
		j.find(HashesNotCompared, severity, "", "hashes can't be compared: members were hashed at different revisions, or compacted at different ones", advice.Do("run it again in a minute"))
	}
	points := slices.SortedFunc(maps.Keys(groups), func(a, b point) int {
		return cmp.Or(cmp.Compare(a.revision, b.revision), cmp.Compare(a.compacted, b.compacted))
	})
	for _, p := range points {
		by := groups[p]
		if len(by) < 2 {
			continue
		}
		var parts []string
		for hash, names := range by {
			parts = append(parts, fmt.Sprintf("%s: %x", strings.Join(names, ", "), hash))
		}
		slices.Sort(parts)
		j.corruptFound = true
		compacted := "never compacted"
		if p.compacted > 0 {
			compacted = fmt.Sprint("compacted at ", p.compacted)
		}
		j.find(HashesDiffer, Critical, "", fmt.Sprintf("members hold different data at revision %d, %s: %s", p.revision, compacted, strings.Join(parts, "; ")), j.hashAdvice(by))
	}
	j.report.HashesCompared = asked > 0 && len(groups) == 1
}

// hashAdvice says what to do about different data. Two against one is a hint; one against one is none.
func (j *databaseJudge) hashAdvice(by map[uint32][]string) advice.Steps {
	most, total := 0, 0
	for _, names := range by {
		most, total = max(most, len(names)), total+len(names)
	}
	keep := "copy the data of every member, and replace none until you know which data is right"
	if 2*most > total {
		next := keep + "; most likely it is the majority's. Then replace the members that differ, one at a time, while the others hold quorum"
		differ := j.others(model.Member{}, func(m model.Member) bool {
			h := m.Live.Value.Hash
			return h != nil && slices.Contains(by[h.Hash], m.Name) && len(by[h.Hash]) < most
		})
		switch {
		case j.onHosts():
			return advice.Lead(next, j.advisor.hosts().Rejoin(j.advisor.host(differ[0])))
		case safety.KnownBad(versionOf(differ[0])) != "": // a task makes its exception only for a member that is down
			return advice.Lead(next, j.advisor.rejoinPod(differ[0]))
		}
		return advice.Lead(next, j.advisor.replace(differ[0]))
	}
	return advice.Do(keep + "; no majority agrees")
}
