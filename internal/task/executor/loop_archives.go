package executor

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// recordKept records the volumes that become archives when a member's PVC or pod is deleted.
func (p *pass) recordKept(m *model.Member, step step.Step, now time.Time) {
	for _, claim := range claimsOf(m) {
		if claim.Volume == "" || claim.Phase == "Lost" {
			continue // A Lost PVC names a volume that no longer exists.
		}
		// Also record PVCs that another client has deleted, which disappear with the pod. An earlier step has retained their volumes.
		if claim.UID != step.UID && (claim.Deleting.IsZero() || claim.ReclaimPolicy != "Retain") {
			continue
		}
		p.recordArchive(m.Name, claim, m.Revision.Or(0), now)
	}
}

// recordArchive adds the retained volume of a PVC to status.archives, unless the volume is already listed.
func (p *pass) recordArchive(member string, claim model.Claim, revision int64, now time.Time) {
	a := v1alpha1.TaskArchive{
		Name: claim.Volume, Member: member, Mode: v1alpha1.ArchiveRetainVolume, Location: claim.Volume,
		CreatedAt: &metav1.Time{Time: now}, VerifiedAt: &metav1.Time{Time: now}, Revision: revision,
	}
	if claim.Capacity > 0 {
		a.Size = safety.Quantity(claim.Capacity)
	}
	if !slices.ContainsFunc(p.t.Status.Archives, func(b v1alpha1.TaskArchive) bool { return b.Name == a.Name }) {
		p.t.Status.Archives = append(p.t.Status.Archives, a)
	}
}

// dropUsed removes the volumes that members still use from status.archives, because users delete the volumes on that list.
func (p *pass) dropUsed() {
	used := map[string]bool{}
	for i := range p.c.Members {
		for _, claim := range claimsOf(&p.c.Members[i]) {
			used[claim.Volume] = used[claim.Volume] || claim.Deleting.IsZero()
		}
	}
	p.t.Status.Archives = slices.DeleteFunc(p.t.Status.Archives, func(a v1alpha1.TaskArchive) bool { return used[a.Location] })
}

// claimsOf returns the PVCs of a member. The PVC with the database comes first.
func claimsOf(m *model.Member) []model.Claim {
	return append([]model.Claim{m.Claim.Value}, m.OtherClaims...)
}

// archive retains the volume of a PVC or creates a VolumeSnapshot, and records the location. The PVC is not deleted.
func (p *pass) archive(ctx context.Context, chosen step.Step) error {
	a := v1alpha1.TaskArchive{Member: chosen.Member, Mode: v1alpha1.ArchiveRetainVolume, CreatedAt: new(metav1.NewTime(p.now()))}
	if m := p.c.Member(chosen.Member); m != nil {
		a.Revision = m.Revision.Or(0)
	}
	var err error
	if chosen.Name == step.KeepVolume {
		var size resource.Quantity
		a.Location, size, err = p.claims.Retain(ctx, p.t.Namespace, chosen.Claim, chosen.UID)
		a.Size = &size
	} else {
		a.Mode = v1alpha1.ArchiveVolumeSnapshot
		a.Location, err = p.claims.SnapshotClaim(ctx, p.t, chosen.Claim, chosen.UID, p.archiveRecord(a))
	}
	if err != nil {
		return err
	}
	a.Name = a.Location
	archives := &p.t.Status.Archives
	if !slices.ContainsFunc(*archives, func(b v1alpha1.TaskArchive) bool { return b.Name == a.Name }) {
		*archives = append(*archives, a)
	}
	return p.saveStep(ctx, chosen)
}
