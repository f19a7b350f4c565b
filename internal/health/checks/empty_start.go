package checks

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A cluster whose members have all started empty looks healthy. These checks find the signs of older data where the ages of the PVCs show
// nothing. Only the user knows whether the empty start was intended, so the warnings end after a day.

// warnOfEmptyStart adds a warning that the headline of the verdict can show.
func (ck *Checker) warnOfEmptyStart(at time.Time, message string, next advice.Steps) {
	ck.found.Add(finding.ClaimYoung, finding.Warning, "", message, next)
	ck.found.SetBrief("all members started without data" + ck.DescribeAgo(at))
}

// listDataTimes returns when each member's data began. It returns nil if a time is unknown, or if a restore has written the data.
func (ck *Checker) listDataTimes() (times []time.Time) {
	for _, m := range ck.State.Members() {
		c := m.Claim.Value
		if c.Created.IsZero() || c.RestoredBy != "" {
			return nil
		}
		times = append(times, ck.DataSince(c))
	}
	return times
}

// reportOlderData reports a cluster that has started empty beside retained volumes or archives of the same name, and returns whether that
// is so.
func (ck *Checker) reportOlderData() bool {
	times := ck.listDataTimes()
	if len(times) == 0 {
		return false
	}
	since := slices.MinFunc(times, time.Time.Compare)
	retained := ck.listRetained()
	earlier := slices.DeleteFunc(slices.Clone(retained), func(a model.Archive) bool { return a.Time.Sub(since) > safety.CreatedTogether })
	// If the PVCs were replaced one after the other, each member has copied the data, and only the first volume is earlier.
	if mayHaveCopied := len(earlier) < len(retained) || ck.WereReplacedOneByOne(times); mayHaveCopied && len(earlier) < model.Quorum(ck.Size()) {
		return false
	}
	for _, a := range ck.advisor.Restoration.ListArchives() {
		if isOfTask := a.Task != "" || a.Snapshot; isOfTask && a.Time.Before(since) {
			earlier = append(earlier, a)
		}
	}
	if len(earlier) == 0 || ck.Now.Sub(since) >= facts.NewClaimReportedFor {
		return false
	}
	message := fmt.Sprintf("the cluster started on new PVCs %s ago, without the data of %s", phrase.Age(ck.Now, since), plural.Of(len(earlier), "archive"))
	next := advice.Lead("if you need that data, stop the clients, and restore the data", ck.advisor.Restoration.Restore("--from "+ck.advisor.Restoration.SomeSnapshot()))
	mayHaveData := ck.HasMember(func(m model.Member) bool { return m.Claim.Value.MayHaveBroughtData() })
	if mayHaveData || ck.Now.Sub(since) >= facts.EmptyStartWarnedFor {
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", message, next)
		return true
	}
	ck.warnOfEmptyStart(since, message, next.Then(advice.Do("otherwise, delete the archives that this command lists, or wait a day",
		ck.advisor.Commands.Plugin("archive list", ck.Cluster.Key.Argument()))))
	return true
}

// reportRecreatedClaims reports that the StatefulSet has created all PVCs a second time. This needs no permission to list volumes.
func (ck *Checker) reportRecreatedClaims() {
	times := ck.listDataTimes()
	isOther := func(m model.Member) bool {
		return !m.Claim.Value.Recreated || m.Claim.Value.FilledBy != "" || !m.Claim.Value.DataSince.IsZero()
	}
	if len(times) == 0 || ck.HasMember(isOther) || ck.WereReplacedOneByOne(times) {
		return
	}
	if since := slices.MinFunc(times, time.Time.Compare); ck.Now.Sub(since) < facts.EmptyStartWarnedFor {
		ck.warnOfEmptyStart(since, "all members started without data"+ck.DescribeAgo(since)+", because their PVCs were deleted and created again",
			advice.Do("if the cluster had data, stop the clients, and do not delete anything. Look for the old volumes with this command, "+
				"and then follow 'explain ClaimYoung'", remedy.ListReleasedVolumes()))
	}
}

// reportEmptyStart reports a serving cluster whose members have all found no data on PVCs that are older than their pods. A changed data
// directory or mount has that effect.
func (ck *Checker) reportEmptyStart() {
	var started []time.Time
	hasJoined := false
	for _, m := range ck.State.Members() {
		p, c := m.PodState.Value, m.Claim.Value
		isReused := !c.Created.IsZero() && p.Created.Sub(c.Created) > safety.CreatedTogether
		isEmpty := m.StartedEmpty || facts.HasLogged(*m.Member, func(e model.LogEntry) bool { return e.NoData })
		if !isReused || !isEmpty {
			return
		}
		started = append(started, p.Created)
		// A task may create the PVC of a member that rejoins some time before the pod.
		hasJoined = hasJoined || (c.FilledBy != "" && p.Created.Sub(c.Created) < facts.ReplacedClaimGap)
	}
	if len(started) == 0 || !ck.CanServe() || ck.WereReplacedOneByOne(started) {
		return
	}
	first, last := slices.MinFunc(started, time.Time.Compare), slices.MaxFunc(started, time.Time.Compare)
	if ck.Now.Sub(last) >= facts.EmptyStartWarnedFor {
		return
	}
	message := "all members started without data" + ck.DescribeAgo(last) + ", although their PVCs are older than their pods"
	next := advice.Do("if the cluster had data, stop the clients, and do not delete anything. Check whether the template has changed --data-dir or a volume mount")
	// The first pods of a StatefulSet may use PVCs that were created in advance, and that never had data.
	if areFirstPods := first.Sub(ck.Cluster.Set.Value.Created).Abs() <= safety.CreatedTogether; areFirstPods || hasJoined {
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", message, next)
		return
	}
	ck.warnOfEmptyStart(last, message, next)
}
