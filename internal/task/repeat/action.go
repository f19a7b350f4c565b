package repeat

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A command sets one member's action at a time, and can be killed in between. The action's ID therefore ends with a digest of all members that
// the command has selected. So a repeated command can tell its own incomplete request from a request for fewer members.

// IDSuffix returns the end of the ID of an action that a command requests for these members.
func IDSuffix(targets []request.Target) string {
	var names []string
	for _, t := range targets {
		names = append(names, request.Names(t.Members)...)
	}
	slices.Sort(names)
	sum := sha256.Sum256([]byte(strings.Join(names, ",")))
	return fmt.Sprintf("-%x", sum[:3])
}

// FindAction returns the selected members that already have the requested action. isOpen reports whether a member's action belongs to a request
// that has not ended. The result is nil unless such a request has the same members and settings.
func FindAction(targets []request.Target, asked *v1alpha1.MemberAction, isOpen func(*v1alpha1.EtcdMember) bool) (found []*v1alpha1.EtcdMember) {
	var selected, others []*v1alpha1.EtcdMember
	for _, t := range targets {
		selected, others = append(selected, t.Members...), append(others, t.Others...)
	}
	ids := map[string]bool{}
	for _, m := range selected {
		if m.Spec.Action == nil || !isOpen(m) {
			continue
		}
		if !isSameAction(asked, m.Spec.Action) {
			return nil
		}
		ids[m.Spec.Action.ID] = true
	}
	isIncluded := func(m *v1alpha1.EtcdMember) bool {
		return m.Spec.Action != nil && ids[m.Spec.Action.ID] && isSameAction(asked, m.Spec.Action)
	}
	found = slices.DeleteFunc(slices.Clone(selected), func(m *v1alpha1.EtcdMember) bool { return !isIncluded(m) })
	isInterrupted := len(ids) == 1 && strings.HasSuffix(found[0].Spec.Action.ID, IDSuffix(targets))
	if slices.ContainsFunc(others, isIncluded) || (len(found) < len(selected) && !isInterrupted) {
		return nil
	}
	return found
}

// isSameAction reports whether a requested action a has the type and settings of a stored action b.
func isSameAction(a, b *v1alpha1.MemberAction) bool {
	settings := func(action *v1alpha1.MemberAction) v1alpha1.MemberAction {
		return v1alpha1.MemberAction{
			Type: action.Type, Archive: action.Archive, StepDown: action.StepDown,
			RollVolume: withDefaults(v1alpha1.TaskConfig{RollVolumes: action.RollVolume}).RollVolumes,
		}
	}
	return equality.Semantic.DeepEqual(settings(a), settings(b)) &&
		isSameSoak(v1alpha1.TaskConfig{RollVolumes: a.RollVolume}, v1alpha1.TaskConfig{RollVolumes: b.RollVolume})
}
