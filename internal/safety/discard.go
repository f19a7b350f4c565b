package safety

import (
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 22: no copy of the data is given up for one that was not compared.

// Sides sorts members by their hashes at one revision. filled are those that the task has given the leader's data. They would only repeat the
// leader's word, so they decide no dispute.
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

// Discard describes a member that gives up its data for that of the others.
type Discard struct {
	Member, Namespace string
	Hashes            v1alpha1.TaskComparison
}

// Check is the gate. Where hashes differ, a majority must agree, and none of its members gives up its data.
func (d Discard) Check() *Objection {
	switch h := d.Hashes; {
	case len(h.Differing) == 0:
	case len(h.Majority) == 0:
		return object(22, v1alpha1.TaskReasonDataDiffers, "at revision %d the data of %s differ, and no majority shows which is right, so %s keeps its own: "+
			"see '%s'", h.Revision, strings.Join(h.Differing, ", "), d.Member, advice.Plugin("explain HashesDiffer"))
	case slices.Contains(h.Majority, d.Member):
		return object(22, v1alpha1.TaskReasonDataDiffers, "at revision %d the data of %s differs from that of the majority (%s), and could spread to %s: "+
			"first run '%s'",
			h.Revision, strings.Join(h.Differing, ", "), strings.Join(h.Majority, ", "), d.Member, advice.Plugin("replace", h.Differing[0]).In(d.Namespace))
	}
	return nil
}

// Continued reports whether the new volume of a member that has rejoined is proven to have the data of its old one: each had the majority's hash.
func Continued(m v1alpha1.TaskMemberStatus, task *v1alpha1.EtcdMemberTaskStatus) bool {
	agreed := func(c *v1alpha1.TaskComparison) bool { return c != nil && slices.Contains(c.Majority, m.Name) }
	agreedAtEnd := task.Evidence != nil && task.Evidence.Hash != ""
	agreedLater := slices.ContainsFunc(task.Members, func(next v1alpha1.TaskMemberStatus) bool {
		return next.Name != m.Name && agreed(next.Comparison) && !next.Comparison.ComparedAt.Before(m.FinishedAt)
	})
	return agreed(m.Comparison) && (agreedAtEnd || agreedLater)
}
