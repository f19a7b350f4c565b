package builder

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Operators try new volumes on one member first. The claim templates, the Etcd's size and the note on the workload apply to all members, so they
// change only with the roll that leaves no member with the old settings.

// choosePartial decides whether a task that has not begun changes only the PVCs of its own members.
func (b *viewBuilder) choosePartial() {
	r, s := b.task.Spec.Config.RollVolumes, &b.Storage
	unchanged := b.listUnchangedMembers()
	if len(unchanged) == 0 {
		return
	}
	s.Unchanged = plural.Enumerate(unchanged)
	createsClaims := s.Copy || s.Expand || (b.task.Spec.Config.RequestsRejoin() && b.cluster.Key.Kind == model.KindStatefulSet)
	switch size := b.deriveTarget().size; {
	case s.KeepTemplate:
		s.Partial = true
	case r.KeepTemplate != nil:
		s.WhyTemplateFirst = "keepTemplate is false"
	case size == b.druidSize() && size != b.templateSize():
		s.WhyTemplateFirst = "the Etcd already has the new size"
	case !createsClaims:
		s.WhyTemplateFirst = "a member that rejoins gets its PVCs from the templates"
	default:
		s.Partial, s.KeepTemplate = true, true
	}
}

// listUnchangedMembers returns the members outside the task that lack a requested setting which the workload does not specify yet.
func (b *viewBuilder) listUnchangedMembers() (names []string) {
	if len(b.objects.ClaimTemplates) == 0 {
		return nil
	}
	want, intent, template := b.deriveTarget(), b.cluster.ClaimIntent, b.objects.ClaimTemplates[0]
	if want.class == cmp.Or(intent.StorageClass, template.StorageClass) {
		want.class = ""
	}
	if want.attributes == cmp.Or(intent.AttributesClass, template.AttributesClass) {
		want.attributes = ""
	}
	if want.size == cmp.Or(intent.Size, template.Size) && want.size == cmp.Or(intent.Size, b.druidSize()) {
		want.size = 0
	}
	for i := range b.cluster.Members {
		m := &b.cluster.Members[i]
		isOther := !slices.Contains(b.task.MemberNames(), m.Name) && (b.Hibernated || b.cluster.IsDesired(m.Pod))
		// A member without a PVC has nothing to change. A PVC that could not be read has no settings, and so differs.
		if isOther && !m.NoClaim && len(want.listDifferences(m.Claim.Value, true)) > 0 {
			names = append(names, m.Name)
		}
	}
	return names
}

// deriveReplacement returns the settings of the PVC that a later replacement would create for a member that this task has changed.
func (b *viewBuilder) deriveReplacement() model.ClaimIntent {
	claims := b.listNewClaims()
	if len(claims) == 0 {
		return model.ClaimIntent{}
	}
	later := safety.Origin{Intent: b.cluster.ClaimIntent, Old: claims[0].Derive(), Template: claims[0].Template}
	for i := range b.cluster.Members {
		later.Peers = max(later.Peers, b.cluster.Members[i].Claim.Value.Requested)
	}
	return later.Derive()
}
