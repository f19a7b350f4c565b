package roll

import (
	"cmp"
	"fmt"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// newClaim is a claim that a member is to get (rule 16).
type newClaim struct {
	safety.Origin
	name   string
	member *model.Member
	// data: it has the database.
	data bool
}

func kindOf(c model.Claim) model.ClaimIntent {
	if c.Phase == "Pending" {
		return model.ClaimIntent{}
	}
	return model.ClaimIntent{StorageClass: c.StorageClass, AttributesClass: c.AttributesClass, Size: c.Requested}
}

// claimOf is a member's claim of a template. Zero: it has none.
func claimOf(m *model.Member, template string) model.Claim {
	named := func(c *model.Claim) bool { return c.Name == model.ClaimName(template, m.Pod) }
	return ptr.Deref(firstOf(append([]model.Claim{m.Claim.Value}, m.OtherClaims...), named), model.Claim{})
}

// origin is what the successor of a claim follows from.
func (l *viewBuilder) origin(old model.Claim, t model.ClaimTemplate, data bool) safety.Origin {
	o := safety.Origin{Intent: l.cluster.ClaimIntent, Old: kindOf(old)}
	o.Template = model.ClaimIntent{StorageClass: t.StorageClass, AttributesClass: t.AttributesClass, Size: t.Size}
	if r := l.task.Spec.Config.RollVolumes; r != nil {
		o.Asked, o.Intent.Size = model.ClaimIntent{StorageClass: r.StorageClassName, AttributesClass: r.VolumeAttributesClassName}, l.target().size
		if r.Size != nil {
			o.Asked.Size = r.Size.Value()
		}
	} else {
		for i := range l.cluster.Members {
			o.Peers = max(o.Peers, kindOf(claimOf(&l.cluster.Members[i], t.Name)).Size)
		}
	}
	if !data {
		o.Asked.Size, o.Intent.Size = 0, 0
	}
	return o
}

// newClaims are those of the members that the task names.
func (l *viewBuilder) newClaims() (all []newClaim) {
	for _, named := range l.task.Spec.Members {
		m := l.cluster.Member(named.Name)
		if m == nil {
			continue
		}
		for i, t := range l.objects.ClaimTemplates {
			all = append(all, newClaim{Origin: l.origin(claimOf(m, t.Name), t, i == 0), name: model.ClaimName(t.Name, m.Pod), member: m, data: i == 0})
		}
	}
	return all
}

// undone says how a claim would differ from the derived one if the StatefulSet created it. Empty: not at all.
func (l *viewBuilder) undone(c newClaim) string {
	want, got := c.Derive(), safety.Origin{Asked: c.Asked, Intent: c.Intent, Template: c.Template}.Derive()
	classes, read := l.objects.Classes.Get()
	byDefault := got.StorageClass == "" && (!read || classes[want.StorageClass].Default)
	switch {
	case want.Size != got.Size:
		return fmt.Sprintf("would request %s, not %s", bytes(got.Size), bytes(want.Size))
	case l.Task.Type == RollVolumes && l.Task.Begun:
		return "" // its method is fixed, and the rest endangers no member
	case want.StorageClass != got.StorageClass && !byDefault:
		return "would lose its class " + want.StorageClass
	case want.AttributesClass != "" && want.AttributesClass != cmp.Or(got.AttributesClass, c.Template.AttributesClass):
		return "would lose its attributes class " + want.AttributesClass
	}
	return l.objects.Undone[c.name]
}

// undoneByRejoining says why a member that needs new volumes must not get its claims from the templates. Empty: all may.
func (l *viewBuilder) undoneByRejoining() string {
	for _, c := range l.newClaims() {
		m := l.View.member(c.member.Name)
		due := m != nil && (l.Storage.Renew || m.wrongClaim() != nil)
		if why := l.undone(c); due && why != "" {
			return fmt.Sprintf("claim %s %s, because a member that rejoins gets its claims from the templates: use --method copy", c.name, why)
		}
	}
	return ""
}

// gateVolumes asks the gate for each new claim.
func (l *viewBuilder) gateVolumes() {
	s := &l.Storage
	if !l.objects.Classes.Known() {
		l.Unread = cmp.Or(l.Unread, "the StorageClasses could not be read")
	}
	s.Shared = l.objects.SharedStorage
	for _, c := range l.newClaims() {
		v := l.volumeOf(c)
		s.Static = s.Static || v.Class.Static
		o := v.Check()
		switch {
		case o == nil:
			continue
		case o.Reason == v1alpha1.TaskReasonNoVolume:
			s.NoVolume = cmp.Or(s.NoVolume, o.Message)
			continue // it matters only until a member has taken its volume
		case o.Reason == v1alpha1.TaskReasonTooSmall:
			s.TooSmall = cmp.Or(s.TooSmall, o.Message)
		case v.ClassMissing:
			s.ClassMissing = v.Kind.StorageClass
		}
		s.Objection = cmp.Or(s.Objection, *o)
	}
}

// volumeOf has the facts about a new claim for the gate.
func (l *viewBuilder) volumeOf(c newClaim) safety.Volume {
	m, rolls := c.member, l.Task.Type == RollVolumes
	v := safety.Volume{Member: m.Name, Kind: c.Derive(), NoAttributesClasses: l.objects.NoAttributesClasses, Intent: l.cluster.ClaimIntent}
	class, exists := l.objects.Classes.Value[v.Kind.StorageClass]
	v.Class, v.ClassMissing = class, l.objects.Classes.Known() && !exists && v.Kind.StorageClass != ""
	if !l.Storage.Expand && !l.Task.Begun { // later the claim may be the new one
		v.OldClass = c.Old.StorageClass
	}
	if !rolls {
		v.Workload = l.cluster.Key
	}
	switch {
	case c.data && rolls:
		v.Used = m.DBSize.Or(0)
		if fs, ok := m.Volume.Get(); ok && fs.AvailableKnown && fs.Capacity > 0 {
			v.Used = max(v.Used, fs.Capacity-fs.Available)
		}
		if !l.Storage.Expand {
			v.Needed = model.CopyRoom(m.DBSize.Or(0))
		}
		if l.cluster.Backups.Known() {
			v.Quota = m.DBSizeQuota.Or(0)
		}
	case c.data:
		for i := range l.cluster.Members {
			// A member on a claim that is no larger proves that its data fits, whatever the driver makes of the size.
			if peer := &l.cluster.Members[i]; peer != m && peer.Claim.Value.Requested > v.Kind.Size {
				v.Needed = max(v.Needed, model.CopyRoom(peer.DBSize.Or(0)))
			}
		}
	}
	return v
}

// unaskedShrinking objects to a smaller size that only the Etcd requests.
func (l *viewBuilder) unaskedShrinking(size int64) string {
	if l.task.Spec.Config.RollVolumes.Size != nil || l.cluster.ClaimIntent.Size > 0 || size >= l.templateSize() {
		return ""
	}
	m := firstOf(l.cluster.Members, func(m *model.Member) bool { return m.Claim.Value.Requested > size })
	if m == nil {
		return ""
	}
	return fmt.Sprintf("claim %s of %s requests %s, but new claims would request %s: set the size with --size",
		m.Claim.Value.Name, m.Name, bytes(m.Claim.Value.Requested), bytes(size))
}
