package controller

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// reasonNotLabelled is the reason of the Event for a kept volume without labels.
const reasonNotLabelled = "ArchiveNotLabelled"

// labelArchives labels each kept volume with its cluster and member, because the task itself is eventually deleted. The volumes are also kept if that
// fails, for example because older admission policies deny it.
func (p *pass) labelArchives(ctx context.Context) {
	for _, a := range p.t.Status.Archives {
		if a.Mode != v1alpha1.ArchiveRetainVolume {
			continue
		}
		if err := p.hands.labelArchive(ctx, p.t.Namespace, a.Location, p.archiveRecord(a)); err != nil {
			p.tell(p.t, true, reasonNotLabelled, fmt.Sprintf("volume %s is kept, but could not be labelled with its cluster and member: %v", a.Location, err))
		}
	}
}

func (p *pass) archiveRecord(a v1alpha1.TaskArchive) v1alpha1.ArchiveRecord {
	t, st := p.t, &p.t.Status
	r := v1alpha1.ArchiveRecord{Cluster: t.Spec.ClusterRef, Member: a.Member, ClusterID: st.ClusterID, Revision: a.Revision, Task: t.Name}
	if a.CreatedAt != nil {
		r.Time = *a.CreatedAt
	}
	if i := slices.IndexFunc(st.Members, func(m v1alpha1.TaskMemberStatus) bool { return m.Name == a.Member }); i >= 0 {
		r.MemberID = st.Members[i].OldID
	}
	if st.Restore != nil {
		if d := restore.DataOf(st.Restore.Data, a.Member); d != nil {
			r.ClusterID, r.Revision = d.ClusterID, d.Revision
		}
	}
	return r
}

// archive keeps the data of a claim, which stays, and records where it is.
func (p *pass) archive(ctx context.Context, step roll.Step) error {
	now := metav1.NewTime(p.now())
	a := v1alpha1.TaskArchive{Member: step.Member, Mode: v1alpha1.ArchiveRetainVolume, CreatedAt: &now}
	if m := memberOf(p.c, step.Member); m != nil {
		a.Revision = m.Revision.Or(0)
	}
	var err error
	if step.Name == roll.KeepVolume {
		var size resource.Quantity
		a.Location, size, err = p.hands.retain(ctx, p.t.Namespace, step.Claim, step.UID)
		a.Size = &size
	} else {
		a.Mode = v1alpha1.ArchiveVolumeSnapshot
		a.Location, err = p.hands.snapshotClaim(ctx, p.t, step.Claim, step.UID, p.archiveRecord(a))
	}
	if err != nil {
		return err
	}
	a.Name = a.Location
	archives := &p.t.Status.Archives
	if !slices.ContainsFunc(*archives, func(b v1alpha1.TaskArchive) bool { return b.Name == a.Name }) {
		*archives = append(*archives, a)
	}
	return p.saveStep(ctx, step)
}
