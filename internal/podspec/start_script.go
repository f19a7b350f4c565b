package podspec

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// A start script runs with access to the member's data, and may change that data before etcd reads it. This file says whether a pod has such a
// script, and recognizes the one script that is known to erase intact data.

// erasesWithoutMajority reports whether Bitnami's disaster recovery is on. A member with data then replaces its data with the last periodic snapshot,
// unless a majority of the members is healthy when the container starts. A value that cannot be read counts as on. complete is false if the
// container may have further variables.
func (s start) erasesWithoutMajority(complete bool) bool {
	const flag = "disaster-recovery" // The variable ETCD_DISASTER_RECOVERY is read like a flag.
	isOn := !s.given.Known(flag) || slices.Contains([]string{"1", "yes", "true"}, strings.ToLower(s.given[flag]))
	// The script leaves the data of a single member alone.
	listed := max(len(s.given.InitialMembers()), len(s.effective.InitialMembers()))
	isListUnknown := listed == 0 && (!complete || !s.given.Known("initial-cluster"))
	return isOn && (listed > 1 || isListUnknown)
}

// hasInitContainerOnClaim reports whether an init container can write to a PVC of the member.
func (p Pod) hasInitContainerOnClaim() bool {
	return slices.ContainsFunc(p.Set.Spec.Template.Spec.InitContainers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return !m.ReadOnly && p.hasTemplate(m.Name) })
	})
}
