package planner

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// reasonNoneSelected is the reason at the end of a plan whose filter selects no member.
const reasonNoneSelected = "NoneSelected"

func noneSelected(f document.MemberFilter) string {
	if f.MinimumSize != nil {
		return fmt.Sprintf("no database has a size of at least %s", f.MinimumSize)
	}
	return "no volume is out of date"
}

// filter returns the members of a task that the filter selects.
func (p Planner) filter(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, f document.MemberFilter) ([]v1alpha1.TaskMember, error) {
	var classes model.Fact[map[string]model.StorageClass]
	if f.OtherProvisioner {
		w, err := p.workload(ctx, c, t)
		if err != nil {
			return nil, err
		}
		classes = w.Classes
	}
	var selected []v1alpha1.TaskMember
	for _, named := range t.Spec.Members {
		m := c.Member(named.Name)
		// A task must not succeed without members while the cluster refuses writes.
		due := f.MinimumSize == nil || Full(c) || !m.DBSize.Known() || m.DBSize.Value >= f.MinimumSize.Value()
		if f.CreatedBefore != nil || f.OtherProvisioner {
			var err error
			if due, err = hasOutdatedVolume(m, f, classes); err != nil {
				return nil, fmt.Errorf("can't tell whether the volumes of %s in namespace %s are out of date: %w", m.Name, c.Key.Namespace, err)
			}
		}
		if due {
			selected = append(selected, named)
		}
	}
	return selected, nil
}

// hasOutdatedVolume reports whether the filter selects any volume of a member. The age of the PVC is used, because a statically provisioned volume
// can be older than the PVC.
func hasOutdatedVolume(m *model.Member, f document.MemberFilter, classes model.Fact[map[string]model.StorageClass]) (bool, error) {
	if !m.Claim.Known() {
		return false, errors.New("the member's PVC is missing or cannot be read")
	}
	claims := append([]model.Claim{m.Claim.Value}, m.OtherClaims...)
	if f.CreatedBefore != nil && slices.ContainsFunc(claims, func(c model.Claim) bool { return c.Created.Before(*f.CreatedBefore) }) {
		return true, nil
	}
	for _, claim := range claims {
		class, exists := classes.Value[claim.StorageClass]
		switch {
		case !f.OtherProvisioner:
		case claim.ReclaimPolicy == "":
			return false, fmt.Errorf("PVC %s has no volume, or the permission to get PersistentVolumes is missing", claim.Name)
		case !classes.Known():
			return false, errors.New("the permission to get StorageClasses is missing")
		case claim.Provisioner == "": // An administrator has created the volume.
		case !exists, claim.Provisioner != class.Provisioner:
			return true, nil
		}
	}
	return false, nil
}

const noSpace = "NOSPACE"

func isNoSpace(a model.Alarm) bool { return a.Type == noSpace }

// Full reports whether a cluster refuses writes because of a NOSPACE alarm. The alarm may have been raised by a former member.
func Full(c *model.Cluster) bool {
	return slices.ContainsFunc(c.Members, func(m model.Member) bool {
		return slices.Contains(m.Alarms.Or(nil), noSpace) || slices.ContainsFunc(m.Live.Value.Alarms, isNoSpace)
	})
}
