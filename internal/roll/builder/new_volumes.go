package builder

import (
	"cmp"
	"fmt"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// PVCs often differ from their claim templates, for example after a manual resize. A new PVC from the template could then be too small, or
// have another class. This file derives the settings of each new PVC, and finds such problems before a member gives up its old volume.

// newClaim is a PVC that a member will get. It has the settings of the old PVC, except for what the user changes (rule 16).
type newClaim struct {
	safety.Origin
	name   string
	member *model.Member
	// driver and provisioner are the old volume's. Each is empty if unknown.
	driver, provisioner string
	// data is true if the PVC has the database.
	data bool
}

// readClaimSettings returns the settings that a new PVC inherits. A pending PVC has no volume whose settings could be kept.
func readClaimSettings(c model.Claim) model.ClaimIntent {
	if c.Phase == "Pending" {
		return model.ClaimIntent{}
	}
	return model.ClaimIntent{StorageClass: c.StorageClass, AttributesClass: c.AttributesClass, Size: c.Requested}
}

// findClaimOfTemplate returns the member's PVC for a claim template. It returns the zero value if there is none.
func findClaimOfTemplate(m *model.Member, template string) model.Claim {
	named := func(c *model.Claim) bool { return c.Name == model.ClaimName(template, m.Pod) }
	return ptr.Deref(view.FindFirst(append([]model.Claim{m.Claim.Value}, m.OtherClaims...), named), model.Claim{})
}

// collectOrigin returns the sources from which the settings of a new PVC are derived. Origin.Derive takes each setting from the first
// source that has one: this task's request (Asked), the settings that are noted on the workload (Intent), the old PVC, and the claim template.
func (b *viewBuilder) collectOrigin(old model.Claim, t model.ClaimTemplate, data bool) safety.Origin {
	o := safety.Origin{Intent: b.cluster.ClaimIntent, Old: readClaimSettings(old)}
	o.Template = model.ClaimIntent{StorageClass: t.StorageClass, AttributesClass: t.AttributesClass, Size: t.Size}
	if b.task.Spec.Config.RollVolumes != nil {
		o.Asked, o.Intent.Size = b.readRequest(), b.deriveTarget().size
	} else {
		// The PVC of a replaced member may be lost. The peers' PVCs then show which size the data needs.
		for i := range b.cluster.Members {
			o.Peers = max(o.Peers, readClaimSettings(findClaimOfTemplate(&b.cluster.Members[i], t.Name)).Size)
		}
	}
	if !data {
		// A requested size applies only to the PVC with the database, and not to a separate PVC for the WAL.
		o.Asked.Size, o.Intent.Size = 0, 0
	}
	return o
}

// readRequest returns the settings that the user has named for a roll of volumes.
func (b *viewBuilder) readRequest() model.ClaimIntent {
	r := b.task.Spec.Config.RollVolumes
	asked := model.ClaimIntent{StorageClass: r.StorageClassName, AttributesClass: r.VolumeAttributesClassName}
	if r.Size != nil {
		asked.Size = r.Size.Value()
	}
	return asked
}

// listNewClaims returns the new PVCs of the members that the task names.
func (b *viewBuilder) listNewClaims() (all []newClaim) {
	for _, named := range b.task.Spec.Members {
		m := b.cluster.Member(named.Name)
		if m == nil {
			continue
		}
		for i, t := range b.objects.ClaimTemplates {
			old := findClaimOfTemplate(m, t.Name)
			all = append(all, newClaim{
				Origin: b.collectOrigin(old, t, i == 0), name: model.ClaimName(t.Name, m.Pod), member: m, data: i == 0,
				driver: old.Driver, provisioner: old.Provisioner,
			})
		}
	}
	return all
}

// describeLostSettings says which setting a new PVC would lose if the StatefulSet created the PVC. It returns an empty string if no setting would be
// lost.
func (b *viewBuilder) describeLostSettings(c newClaim) string {
	// want has all sources. got lacks the old PVC and the peers, which the StatefulSet controller does not consider.
	want, got := c.Derive(), safety.Origin{Asked: c.Asked, Intent: c.Intent, Template: c.Template}.Derive()
	classes, read := b.objects.Classes.Get()
	// A template without a class gets the default class, which may be the class of the old PVC.
	byDefault := got.StorageClass == "" && (!read || classes[want.StorageClass].Default)
	switch {
	case want.Size != got.Size:
		return fmt.Sprintf("would request %s, not %s", safety.Bytes(got.Size), safety.Bytes(want.Size))
	case b.Task.Type == view.RollVolumes && b.Task.Begun:
		return "" // The method is fixed, and the other settings endanger no member.
	case want.StorageClass != got.StorageClass && !byDefault:
		return "would lose its class " + want.StorageClass
	case want.AttributesClass != "" && want.AttributesClass != cmp.Or(got.AttributesClass, c.Template.AttributesClass):
		return "would lose its attributes class " + want.AttributesClass
	}
	return b.objects.Undone[c.name]
}

// explainUnfitTemplates says why a member that needs new volumes must not get its PVCs from the templates. It returns an empty string if the templates
// fit all members.
func (b *viewBuilder) explainUnfitTemplates() string {
	for _, c := range b.listNewClaims() {
		m := b.Member(c.member.Name)
		due := m != nil && (b.Storage.Renew || member.FindWrongClaim(m) != nil)
		if why := b.describeLostSettings(c); due && why != "" {
			return fmt.Sprintf("PVC %s %s, because a member that rejoins gets its PVCs from the templates. %s", c.name, why, copyOrReplace)
		}
	}
	return ""
}

// checkNewVolumes evaluates safety.Volume for each new PVC, and stores the failures for the precondition VolumesCanBeMade.
func (b *viewBuilder) checkNewVolumes() {
	s := &b.Storage
	if !b.objects.Classes.Known() {
		b.Unread = cmp.Or(b.Unread, "the StorageClasses could not be read")
	}
	s.Shared, s.AttributesClassUnread = b.objects.SharedStorage, b.objects.AttributesClass.Denied
	for _, c := range b.listNewClaims() {
		v := b.collectVolumeFacts(c)
		s.Static = s.Static || v.Class.Static
		o := v.Check()
		switch {
		case o == nil:
			continue
		case o.Reason == v1alpha1.TaskReasonNoVolume:
			s.NoVolume = cmp.Or(s.NoVolume, o.Message)
			continue // This failure only matters until the member has taken its volume.
		case o.Reason == v1alpha1.TaskReasonTooSmall:
			s.TooSmall = cmp.Or(s.TooSmall, o.Message)
		case v.ClassMissing:
			s.ClassMissing = v.Kind.StorageClass
		}
		s.Objection = cmp.Or(s.Objection, *o)
	}
}

// collectVolumeFacts returns the facts about a new PVC that safety.Volume evaluates.
func (b *viewBuilder) collectVolumeFacts(c newClaim) safety.Volume {
	m, rolls := c.member, b.Task.Type == view.RollVolumes
	v := safety.Volume{Member: m.Name, Kind: c.Derive(), NoAttributesClasses: b.objects.NoAttributesClasses, Intent: b.cluster.ClaimIntent}
	class, exists := b.objects.Classes.Value[v.Kind.StorageClass]
	v.Class, v.ClassMissing = class, b.objects.Classes.Known() && !exists && v.Kind.StorageClass != ""
	v.AttributesClass, v.Driver = b.objects.AttributesClass, class.Provisioner
	v.NeedsCSI = v.Kind.AttributesClass != "" && safety.IsBuiltIn(class.Provisioner)
	if b.Storage.Expand { // The volume may be older than its StorageClass.
		v.Driver = cmp.Or(c.driver, v.Driver)
		v.NeedsCSI = b.deriveTarget().attributes != "" && safety.IsBuiltIn(cmp.Or(c.provisioner, v.Driver))
	}
	if !b.Storage.Expand && !b.Task.Begun { // Later, the PVC may already be the new one.
		v.OldClass = c.Old.StorageClass
	}
	if !rolls {
		// replace has no flags for class and size, so a refusal advises an annotation on the workload instead.
		v.Workload = b.cluster.Key
	}
	switch {
	case c.data && rolls:
		v.Used = m.DBSize.Or(0)
		if fs, ok := m.Volume.Get(); ok && fs.AvailableKnown && fs.Capacity > 0 {
			v.Used = max(v.Used, fs.Capacity-fs.Available)
		}
		if !b.Storage.Expand {
			v.Needed = model.CopyRoom(m.DBSize.Or(0))
		}
		if b.cluster.Backups.Known() {
			// With backups, the volume must have three times the quota (gardener#11545).
			v.Quota = m.DBSizeQuota.Or(0)
		}
	case c.data:
		// A replaced member receives its data from a peer, so the peers' databases decide how much space is needed.
		for i := range b.cluster.Members {
			// A peer whose PVC is no larger proves that the data fits, however the driver rounds the size.
			if peer := &b.cluster.Members[i]; peer != m && peer.Claim.Value.Requested > v.Kind.Size {
				v.Needed = max(v.Needed, model.CopyRoom(peer.DBSize.Or(0)))
			}
		}
	}
	return v
}

// explainShrinking reports a smaller size that only the Etcd requests, and not the user. It returns an empty string if no PVC would shrink in that
// way.
func (b *viewBuilder) explainShrinking(size int64) string {
	if b.task.Spec.Config.RollVolumes.Size != nil || b.cluster.ClaimIntent.Size > 0 || size >= b.templateSize() {
		return ""
	}
	m := view.FindFirst(b.cluster.Members, func(m *model.Member) bool { return m.Claim.Value.Requested > size })
	if m == nil {
		return ""
	}
	return fmt.Sprintf("PVC %s of %s requests %s, but new PVCs would request %s. Set the size with --size",
		m.Claim.Value.Name, m.Name, safety.Bytes(m.Claim.Value.Requested), safety.Bytes(size))
}
