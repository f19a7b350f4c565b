package checks

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// fsyncLimit and commitLimit are the limits that etcd's FAQ gives for the 99th percentile.
const (
	fsyncLimit  = 10 * time.Millisecond
	commitLimit = 25 * time.Millisecond
	// enoughWrites is the number of writes that a 99th percentile needs.
	enoughWrites = 100
	// farTooSlow is the multiple of a limit at which the finding becomes a warning.
	farTooSlow = 25
)

// checkWriteLatency compares a member's write latency with etcd's limits. A small excess is only a notice, because the metrics cover the
// whole time since etcd started.
func (ck *Checker) checkWriteLatency(m tally.Member) {
	var parts []string
	severity, worst := finding.Notice, time.Duration(0)
	for _, w := range []struct {
		what  string
		took  model.Latency
		limit time.Duration
	}{{"WAL fsync", m.Live.Value.Fsync, fsyncLimit}, {"database commit", m.Live.Value.Commit, commitLimit}} {
		if w.took.Count >= enoughWrites && w.took.P99 > w.limit {
			parts = append(parts, fmt.Sprintf("%s %s (limit %s)", w.what, w.took.P99.Round(time.Millisecond), w.limit))
			worst = max(worst, w.took.P99)
			if w.took.P99 >= farTooSlow*w.limit {
				severity = finding.Warning
			}
		}
	}
	if len(parts) > 0 {
		ck.found.Add(finding.WritesSlow, severity, m.Name, "writes are slow. The 99th percentiles since etcd started are: "+strings.Join(parts, ", "), ck.advisor.Volumes.UseFasterDisk(*m.Member))
		ck.found.SetBrief("writes take up to " + worst.Round(time.Millisecond).String())
		ck.found.Last().Latency = worst
	}
}

// checkCorruption reports a member whose data was found corrupt by a validation or by the action Verify.
func (ck *Checker) checkCorruption(m tally.Member) {
	details, isCorrupt := ck.describeCorruption(*m.Member)
	if !isCorrupt {
		return
	}
	ck.markUnhealthy(m, string(finding.DataCorrupt), cmp.Or(details, "data is corrupt"))
	ck.effects.IsCorrupt = true
	next := advice.Do("replace the member's volume while the other members have quorum").That(advice.DiscardsData)
	corrupt := ck.SelectMembers(func(o model.Member) bool {
		return o.DataCorrupt.Value.Status == "True" || ck.Cluster.Damage(&o) != nil
	})
	switch n := ck.Cluster.Wanted.Or(0); {
	case n == 1:
		next = advice.Lead("no other member has the data, so ", ck.advisor.Restoration.RestoreSingleMember(*m.Member))
	case n > 1 && n-len(corrupt) < model.Quorum(n) && ck.HasWorkload():
		// A replaced member needs a quorum from which to copy the data. Without one, a replacement would only discard a copy.
		next = advice.Lead("too few members have intact data for a quorum. Do not delete anything. See what can be restored", ck.advisor.Restoration.Restore(""))
	case ck.Cluster.Damage(m.Member) != nil:
		next = ck.advisor.Replacement.ReplaceDiffering("", "replace this member while the other members have quorum", *m.Member)
	}
	ck.found.Add(finding.DataCorrupt, finding.Critical, m.Name, "data is corrupt: "+cmp.Or(details, "no details were published"), next)
}

// describeCorruption reports whether a member's data is known to be corrupt, with the details that were published.
func (ck *Checker) describeCorruption(m model.Member) (details string, isCorrupt bool) {
	// With --hash, the database has just been read, and checkHashes has the newer result.
	isReadNow := m.Live.Value.Hash != nil || m.Live.Value.Damaged
	if v := ck.Cluster.Damage(&m); v != nil && !isReadNow {
		finder := "action Verify"
		if v.SnapshotPod != "" {
			finder = "a snapshot Job"
		}
		return finder + " found damage" + ck.DescribeAgo(v.At) + advice.Prefixed(": ", v.Message), true
	}
	c := m.DataCorrupt.Value
	switch c.Reason {
	case v1alpha1.DataCorruptReasonHashesDiffer, v1alpha1.DataCorruptReasonVerifyFoundDamage:
		return "", false // The condition only repeats a record, and can lag behind. See also checkRecordedComparisons.
	}
	return c.Message, c.Status == "True"
}

// checkDatabase reports a database that is near its quota.
func (ck *Checker) checkDatabase(m tally.Member) {
	size, sizeKnown := m.DBSize.Get()
	quota, quotaKnown := m.DBSizeQuota.Get()
	if sizeKnown && quotaKnown && quota > 0 && float64(size) >= facts.QuotaWarning*float64(quota) {
		message := fmt.Sprintf("the database fills %d%% of the quota. At 100%%, etcd refuses writes", phrase.Percent(size, quota))
		if used, ok := m.DBSizeInUse.Get(); ok {
			message += fmt.Sprintf(". Of the database, %d%% is in use", phrase.Percent(used, size))
			// A defragmentation writes a second copy of the data in use before it frees any space.
			if v := m.Volume.Value; v.AvailableKnown && v.Available < used {
				message += ". The volume has too little free space to defragment"
			}
		}
		ck.found.Add(finding.DatabaseNearQuota, finding.Warning, m.Name, message, ck.advisor.Quota.FreeSpace(*m.Member))
	}
}
