package restorepods

import (
	"cmp"
	"context"
	"encoding/json"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore never writes to the old volumes, so each PVC of a member needs a second volume. That volume is provisioned for a temporary PVC (StandIn
// in identifiers) with the settings of the member's PVC. This file creates those PVCs, and reads the facts that show whether the new volumes can
// work.

// annotationResources records the resources of the member's etcd container on a temporary PVC, because the member's pod is gone when the
// new data is built.
const annotationResources = "etcdmember.github.io/resources"

// origin returns the objects from which a member's new PVC takes its settings, such as the old PVC and the template.
func (r *objects) origin(member, claim string) safety.ClaimOrigin {
	return volumes.ClaimOrigin(&r.set.Set, r.claims, r.podName(member), claim, r.cluster.ClaimIntent)
}

// createClaims creates the temporary PVCs of all members. If a quota forbids a PVC, the task therefore fails before the members are
// stopped.
func (c *Client) createClaims(ctx context.Context, r *objects, source restore.Job) error {
	for _, name := range r.members {
		m, node := r.member(name), r.dataNode(name)
		// The sender's worker mounts the source's old volume and its own new volume, so one node must be able to mount both.
		if name == source.Member.Name {
			node = cmp.Or(r.requestedArchive().Data.Node, r.dataNode(dataOwner(source)))
		}
		if !m.Pod.Lost {
			node = cmp.Or(node, m.Pod.Node)
		}
		if err := c.createClaimsOf(ctx, r, m, node); err != nil {
			return c.withTotalNeed(ctx, r, err)
		}
	}
	return nil
}

// createClaimsOf creates the temporary PVCs of one member. If node is empty, the scheduler chooses the node.
func (c *Client) createClaimsOf(ctx context.Context, r *objects, m restore.Member, node string) error {
	for _, own := range m.Claims {
		claim := volumes.NewStandIn(&r.set.Set, r.origin(m.Name, own.Name), restoreMeta(r.t, volumes.RestoreStandIn(r.t, own.Name), roleVolume, m.Name))
		if resources := r.actualResources(m.Name); resources != nil {
			text, _ := json.Marshal(resources) // Quantities cannot fail.
			claim.Annotations[annotationResources] = string(text)
		}
		if err := c.volumes.CreateStandIn(ctx, claim, node); err != nil {
			return err
		}
	}
	return nil
}

// actualResources returns the resources that etcd has or had in a member's pod, or nil if they are unknown. They can differ from the
// template, which a VerticalPodAutoscaler does not change.
func (r *objects) actualResources(member string) *corev1.ResourceRequirements {
	for _, template := range r.templates() {
		var noted corev1.ResourceRequirements
		stand := r.claim(volumes.RestoreStandIn(r.t, model.ClaimName(template.Name, r.podName(member))))
		if stand != nil && json.Unmarshal([]byte(stand.Annotations[annotationResources]), &noted) == nil {
			return &noted
		}
	}
	if pod := r.pod(r.podName(member)); pod != nil {
		if runs := etcd.ContainerIn(&pod.Spec); runs != nil {
			return &runs.Resources
		}
	}
	return nil
}

// recordRestoredClaim returns a member's PVC for the new volume. The PVC is first recorded in the task, because the old and the temporary PVC are
// deleted before the new PVC is created.
func (c *Client) recordRestoredClaim(ctx context.Context, r *objects, member, name string) (volumes.ClaimRecord, error) {
	records, err := c.volumes.ReadClaimRecords(ctx, r.t)
	if record, ok := records[name]; err != nil || ok {
		return record, err
	}
	claim, stand := r.origin(member, name).Derive(), r.claim(volumes.RestoreStandIn(r.t, name))
	claim.Annotations[v1alpha1.AnnotationRestoredBy] = r.t.Name
	record := volumes.RecordOf(claim).ProvisionedFor(stand)
	// The scheduling gate keeps the member stopped, so this PVC does not need the admission policy that guards PVCs during a roll.
	record.Unguarded = true
	if stand != nil {
		_, err = c.volumes.ChangeClaimRecords(ctx, r.t, func(records volumes.ClaimRecords) { records[name] = record })
	}
	return record, err
}

// addVolumes adds the facts about the members' old and new volumes, which matter until the members are stopped.
func (c *Client) addVolumes(ctx context.Context, r *objects, o *restore.Objects) error {
	if o.Set.Gated {
		return nil
	}
	for i := range o.Members {
		m := &o.Members[i]
		for k := range m.Claims {
			claim := &m.Claims[k]
			// This comes first, because the advice below would delete the data of such a PVC.
			if len(m.TerminatingVolumes()) > 0 && m.Pod.IsScheduled() && !m.Pod.Deleting {
				m.Unreadable = cmp.Or(m.Unreadable, "a PVC is being deleted, so no other pod can mount the volume. Do not delete the member's pod")
			}
			// Some volumes, such as those with ReadWriteOncePod, cannot be mounted beside the member's pod. The survey must not wait for such a
			// mount.
			why, err := c.workers.ReadExclusive(ctx, r.claim(claim.Name))
			if err != nil {
				return err
			}
			if why == "" && m.Reader.IsMountRefused {
				why = "the volume cannot be mounted twice"
			}
			if claim.IsExclusive = why != ""; claim.IsExclusive && m.Pod.Node != "" {
				m.Unreadable = cmp.Or(m.Unreadable, why+", and the member's pod is using the volume. To let the task read the data first, scale the StatefulSet to zero")
			}
			if claim.New, err = c.readNewVolumeFacts(ctx, r, m.Name, claim.Name); err != nil {
				return err
			}
		}
	}
	o.ExceededLimits = c.explainLimits(ctx, r)
	return nil
}

// readNewVolumeFacts reads the facts for the preconditions of a new volume.
func (c *Client) readNewVolumeFacts(ctx context.Context, r *objects, member, name string) (v safety.Volume, err error) {
	o := r.origin(member, name)
	v = safety.Volume{Kind: safety.KindOf(o.Derive()), Workload: r.cluster.Key, Intent: r.cluster.ClaimIntent}
	// Once the temporary PVC exists, check the actual volume instead of predicting the result from the StorageClass.
	if stand := r.claim(volumes.RestoreStandIn(r.t, name)); stand != nil {
		v.Kind = safety.KindOf(stand)
		v.Shared, err = c.volumes.SharedByStandIn(ctx, stand)
		return v, err
	}
	if o.Old != nil {
		v.OldClass = safety.KindOf(o.Old).StorageClass
	}
	if v.Kind.StorageClass == "" {
		return v, nil
	}
	classes, err := c.volumes.ReadClasses(ctx, []string{v.Kind.StorageClass})
	if class, exists := classes.Value[v.Kind.StorageClass]; exists || !classes.Known() {
		v.Class = class
		v.Class.Static = class.Static && class.Available.Known() // If the available volumes are unknown, the trial decides.
		return v, err
	}
	// Volumes that an administrator creates do not need a StorageClass object.
	left, err := c.volumes.Available(ctx, v.Kind.StorageClass)
	v.ClassMissing = left.Known() && left.Value == 0
	return v, err
}
