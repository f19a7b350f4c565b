package taskview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// changes adds what a task has changed in the members that are done. It adds nothing if no setting has changed.
func (p *page) changes(t *v1alpha1.EtcdMemberTask) {
	// Objects with the same change share a line.
	var changes []string
	objects := map[string][]string{}
	add := func(object, change string) {
		if change == "" {
			return
		}
		if !slices.Contains(changes, change) {
			changes = append(changes, change)
		}
		objects[change] = append(objects[change], object)
	}
	for _, m := range t.Status.Members {
		if m.Phase != v1alpha1.TaskMemberDone {
			continue
		}
		add(m.Name, imageChange(t, m.Name))
		for _, claim := range m.Claims {
			add(claim.Name, claimChange(claim.OldSettings, claim.NewSettings))
		}
	}
	if len(changes) == 0 {
		return
	}
	p.WriteString("Changed:\n")
	for _, change := range changes {
		p.line("  ", "    ", strings.Join(objects[change], ", ")+": "+change)
	}
}

// claimChange lists the settings of a PVC that differ. It returns an empty string if none does, or if the task has not recorded them.
func claimChange(before, after *v1alpha1.TaskClaimSettings) string {
	if before == nil || after == nil {
		return ""
	}
	var parts []string
	compare := func(setting, from, to string) {
		if from != to {
			parts = append(parts, fmt.Sprintf("%s %s -> %s", setting, cmp.Or(from, "none"), cmp.Or(to, "none")))
		}
	}
	compare("class", before.StorageClassName, after.StorageClassName)
	if before.Size != nil && after.Size != nil {
		compare("size", before.Size.String(), after.Size.String())
	}
	compare("attributes class", before.VolumeAttributesClassName, after.VolumeAttributesClassName)
	return strings.Join(parts, ", ")
}

// imageChange describes the upgrade of a member. It returns an empty string unless the task is an upgrade that has succeeded, because an
// aborted upgrade restores the old image.
func imageChange(t *v1alpha1.EtcdMemberTask, member string) string {
	upgrade := t.Spec.Config.Upgrade
	if upgrade == nil || t.Status.Phase != v1alpha1.TaskSucceeded {
		return ""
	}
	version := unknown
	if baseline := t.Status.Baseline; baseline != nil {
		if i := slices.IndexFunc(baseline.Voters, func(v v1alpha1.TaskVoter) bool { return v.Name == member }); i >= 0 {
			version = cmp.Or(baseline.Voters[i].Version, unknown)
		}
	}
	return "etcd " + version + " -> image " + upgrade.Image
}
