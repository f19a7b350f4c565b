package actioncmd

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/repeat"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// findSameAction returns the members that have the requested action from an earlier or concurrent run of the same command. first has the members as
// the command has first read them. An action that was set since then counts even if it has already finished.
func findSameAction(targets, first []request.Target, asked *v1alpha1.MemberAction) []*v1alpha1.EtcdMember {
	ended := map[string]string{}
	for _, t := range first {
		for _, m := range t.Members {
			if m.Spec.Action != nil && action.Finished(m.Spec.Action, m.Status.Action) {
				ended[m.Name] = m.Spec.Action.ID
			}
		}
	}
	return repeat.FindAction(targets, asked, func(m *v1alpha1.EtcdMember) bool { return ended[m.Name] != m.Spec.Action.ID })
}

// followExisting follows the actions that members already have, and returns the targets without these members.
func (w *actionFollower) followExisting(targets []request.Target, has func(*v1alpha1.EtcdMember) bool) (remaining []request.Target) {
	for _, t := range targets {
		followed := slices.DeleteFunc(slices.Clone(t.Members), func(m *v1alpha1.EtcdMember) bool { return !has(m) })
		for _, m := range followed {
			w.add(m)
		}
		if len(followed) > 0 {
			w.results.Printf("The action %s is already requested for %s, so this command follows that request",
				w.kind.typ, plural.Enumerate(request.Names(followed)))
		}
		t.Members, t.Others = slices.DeleteFunc(slices.Clone(t.Members), has), slices.Concat(t.Others, followed)
		if len(t.Members) > 0 {
			remaining = append(remaining, t)
		}
	}
	return remaining
}
