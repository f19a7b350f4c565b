package source

import "github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"

// movedMember holds the volumes that a task has recorded for a member.
type movedMember struct {
	Claims lax[[]lenient[v1alpha1.TaskClaim]] `json:"claims"`
}

// filledClaims marks the PVCs that a task has filled but not annotated. Such a task is still running, or was carried out by an earlier
// release.
func (b *builder) filledClaims() {
	for i := range b.memberTasks {
		t := &b.memberTasks[i]
		c, config := b.clusters[b.resolve(t.clusterKey())], t.Spec.Value.Config.Value
		if c == nil || (config["rollVolumes"] == nil && config["replace"] == nil) {
			continue
		}
		for _, m := range c.members {
			if claim := &m.Claim.Value; claim.FilledBy == "" && claim.UID != "" && t.hasFilled(claim.UID) {
				claim.FilledBy = t.Metadata.Name.Value
			}
		}
	}
}

// hasFilled reports whether the task has completed a member whose PVC has the given UID and a new volume.
func (o *memberTaskObject) hasFilled(uid string) bool {
	for _, m := range o.Status.Value.Members.Value {
		for _, c := range m.Value.Claims.Value {
			if m.Value.Phase.Value == string(v1alpha1.TaskMemberDone) && string(c.Value.NewUID) == uid && c.Value.NewVolume != c.Value.OldVolume {
				return true
			}
		}
	}
	return false
}
