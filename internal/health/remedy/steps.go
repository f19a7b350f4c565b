package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Checks write advice without regard to how the user has reached the cluster. Each new finding passes its advice through this file, so that
// the user is not told to run a command that cannot work.

// Filter removes or rewords the advice that cannot work in the way in which the user has reached the cluster.
type Filter struct {
	*facts.Facts
}

// KeepPossible returns the steps that the user can take. Members cannot be queried from files, and there may be no API server if members
// were queried at their URLs.
func (fl *Filter) KeepPossible(steps advice.Steps) (left advice.Steps) {
	numbered := slices.ContainsFunc(steps, func(s advice.Step) bool { return s.Numbered })
	byEndpoints := fl.Cluster.Unmanaged == model.ByEndpoints
	isUseless := fl.IsQueryUseless()
	for _, s := range steps.PreparedOnce() {
		s = s.Reword(fl.AdaptText)
		// A step that queries members without a command is the hint to add --live, which the user may have no use for.
		isIdleHint := isUseless && len(s.Commands) == 0
		switch {
		case numbered: // A numbered procedure was written for this cluster.
			left = append(left, s)
		case s.Effect&advice.AsksMembers != 0 && (fl.Offline || byEndpoints || isIdleHint):
		case s.Effect&advice.UsesAPIServer == 0 || !byEndpoints:
			left = append(left, s)
		case s.Effect&advice.ReadsLog != 0 && !fl.Offline:
			// The remaining steps need the API server, and are dropped. Only 'kubectl logs' has a substitute on the node.
			left = left.Do("read etcd's log on the member's node with 'crictl logs' or 'journalctl -u etcd'").That(advice.OnMachine)
		}
	}
	return left
}

// AdaptText corrects a text about an emptyDir if the data is on no volume at all. The same prohibitions apply to both. It also corrects
// the request to keep a PVC in a cluster that has none.
func (fl *Filter) AdaptText(text string) string {
	hasClaim := func(m model.Member) bool { return m.Claim.Known() || (!m.Unclaimed && !fl.IsOnHosts()) }
	if len(fl.Cluster.Members) > 0 && !fl.HasMember(hasClaim) {
		text = withoutClaims.Replace(text)
	}
	if !fl.HasDataOnNoVolume() {
		return text
	}
	return strings.ReplaceAll(text, "on an emptyDir", "on no volume")
}

var withoutClaims = strings.NewReplacer("keep the PVC", "keep the data", "Keep the PVC", "Keep the data", "delete any PVC", "delete any data")

// waitFor returns advice that depends on the findings about other members.
func waitFor(text string, members []model.Member) advice.Steps {
	var names []string
	for _, m := range members {
		names = append(names, m.Name)
	}
	return advice.Do(text).That(advice.Waits, names...)
}

// numberSteps turns steps that were worded as parts of a sentence into a numbered procedure. KeepPossible never shortens such a procedure.
func numberSteps(steps advice.Steps) advice.Steps {
	steps = slices.Clone(steps)
	for i, s := range steps {
		if s.Numbered {
			continue
		}
		text, end := cmp.Or(strings.TrimLeft(s.Text, ",;. "), "then"), "."
		if len(s.Commands) > 0 {
			end = ":"
		}
		steps[i].Text = strings.ToUpper(text[:1]) + text[1:] + end
	}
	return steps.Numbered()
}
