package safety

import (
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file ensures that a member does not give up its data for data that was not compared (RuleCompareData).

// Sides uses the hashes at one revision to divide members into the majority and the differing members. The list filled names the members to
// which the task has given the leader's data. Those members only repeat the leader's hash, so they do not count if the hashes differ.
func Sides(hashes map[string]string, voters int, filled []string) (majority, differing []string) {
	names, votes := slices.Sorted(maps.Keys(hashes)), map[string]int{}
	disputed := slices.ContainsFunc(names, func(name string) bool { return hashes[name] != hashes[names[0]] })
	for _, name := range names {
		if !disputed || !slices.Contains(filled, name) {
			votes[hashes[name]]++
		}
	}
	for _, name := range names {
		if votes[hashes[name]] >= model.Quorum(voters) {
			majority = append(majority, name)
		} else if disputed {
			differing = append(differing, name)
		}
	}
	return majority, differing
}

// Discard describes a member that gives up its data, and receives the other members' data.
type Discard struct {
	Member  string
	Cluster model.Key
	Hashes  v1alpha1.TaskComparison
	// Older lists the members that have data from before a majority started empty.
	Older []string
	// AllowDataLoss is true if the user accepts that Member may have data that the others lack.
	AllowDataLoss bool
}

// Check returns nil if the member may give up its data. If hashes differ, a majority must agree, and the member must not belong to that
// majority. A majority that started empty is no evidence against an older member.
func (d Discard) Check() *Objection {
	switch h, original := d.Hashes, d.findOutvotedOriginal(); {
	case original != "" && !(d.AllowDataLoss && original == d.Member):
		return newObjection(RuleCompareData, v1alpha1.TaskReasonDataDiffers,
			"%s may have the only copy of the original data, because %s started empty and are not known to "+
				"have that data. For the steps that keep the original data, run %s. If the majority has the data that you need, run %s",
			original, strings.Join(h.Majority, " and "), advice.Plugin("doctor").For(d.Cluster).With("--hash").Quoted(),
			advice.Plugin("replace", original).In(d.Cluster.Namespace).With("--allow-data-loss").Quoted())
	case len(h.Differing) == 0:
	case len(h.Majority) == 0:
		return newObjection(RuleCompareData, v1alpha1.TaskReasonDataDiffers,
			"at revision %d the data of %s differs, and no majority shows which data is correct, so the data "+
				"of %s is not discarded. See '%s'", h.Revision, strings.Join(h.Differing, ", "), d.Member, advice.Plugin("explain HashesDiffer"))
	case slices.Contains(h.Majority, d.Member):
		return newObjection(RuleCompareData, v1alpha1.TaskReasonDataDiffers,
			"at revision %d the data of %s differs from the data of the majority (%s), and could spread to %s. First run '%s'",
			h.Revision, strings.Join(h.Differing, ", "), strings.Join(h.Majority, ", "), d.Member, advice.Plugin("replace", h.Differing[0]).In(d.Cluster.Namespace))
	}
	return nil
}

// findOutvotedOriginal returns an older member whose data is at stake, and that no older member outvotes. It returns an empty string if there is none.
func (d Discard) findOutvotedOriginal() string {
	isOlder := func(name string) bool { return slices.Contains(d.Older, name) }
	if len(d.Hashes.Majority) == 0 || slices.ContainsFunc(d.Hashes.Majority, isOlder) {
		return ""
	}
	atStake := append([]string{d.Member}, d.Hashes.Differing...)
	if i := slices.IndexFunc(atStake, isOlder); i >= 0 {
		return atStake[i]
	}
	return ""
}

// Continued reports whether the new volume of a rejoined member is proven to have the old volume's data. The proof is that both volumes had
// the majority's hash.
func Continued(m v1alpha1.TaskMemberStatus, task *v1alpha1.EtcdMemberTaskStatus) bool {
	agreed := func(c *v1alpha1.TaskComparison) bool { return c != nil && slices.Contains(c.Majority, m.Name) }
	agreedAtEnd := task.Evidence != nil && task.Evidence.Hash != ""
	agreedLater := slices.ContainsFunc(task.Members, func(next v1alpha1.TaskMemberStatus) bool {
		return next.Name != m.Name && agreed(next.Comparison) && !next.Comparison.ComparedAt.Before(m.FinishedAt)
	})
	return agreed(m.Comparison) && (agreedAtEnd || agreedLater)
}
