package agent

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// unnamedVolume stands for a volume that has no ID, such as a directory of its node's, or whose ID the agent can't find out.
	unnamedVolume = "unnamed"
	// usedBefore is for a person who would set the annotation to the value that it has already.
	usedBefore = " (the annotation has been used already: remove it first, with " + v1alpha1.AnnotationAcceptVolume + "-)"
	// maxMismatches is what the API allows.
	maxMismatches = 20
)

// acceptCommand is how a person gives a volume to a member, whatever is on it.
func acceptCommand(namespace, member, volume string) string {
	return advice.Kubectl("annotate --overwrite etcdmembers.druid.gardener.cloud", member).In(namespace).
		With("", v1alpha1.AnnotationAcceptVolume+"="+volume).String()
}

// volumeGuard makes sure that the member runs only on its own volume, by the marker in the volume's record.
type volumeGuard struct {
	*localMember
	// reported is the mismatch that status.volumeMismatches was last changed for.
	reported string
}

// expected is the marker that the member's own volume has, as far as that is known.
func (g *volumeGuard) expected(object *v1alpha1.EtcdMember) marker {
	m := marker{Namespace: g.namespace, Member: g.command.Name}
	if object != nil {
		m.Cluster = string(object.Spec.ClusterRef.Kind) + "/" + object.Spec.ClusterRef.Name
	}
	if v, _ := g.core.mounted(); v != nil {
		m.VolumeID = volumeID(v)
	}
	return m
}

// volumeID is what the storage system calls the volume, or the best name for it that is known.
func volumeID(v *v1alpha1.Volume) string {
	switch {
	case v.VolumeHandle != "":
		return v.VolumeHandle
	case v.Volume != "":
		return "volume:" + v.Volume
	default:
		return ""
	}
}

// mismatch says why the volume is not the member's, and keeps status.volumeMismatches up to date. Empty: it is the member's.
func (g *volumeGuard) mismatch(object *v1alpha1.EtcdMember) string {
	expected := g.expected(object)
	if object == nil {
		_, why := g.compare(expected)
		return why
	}
	if !g.core.answeredSinceStart() {
		// While etcd runs, its cluster ID is right: a person may have put other data in place, such as a backup's, and the
		// memberSyncer then updates the marker.
		expected.ClusterID = g.core.facts().ClusterID
	}
	accepted := object.Annotations[v1alpha1.AnnotationAcceptVolume]
	g.accept(accepted, expected)
	expected, why := g.compare(expected)
	if g.command.Name != g.pod && g.command.Name != object.Name {
		why = fmt.Sprintf("etcd's --name %s is neither that of pod %s nor of EtcdMember %s: set it to one of them", g.command.Name, g.pod, object.Name)
	}
	g.report(why, expected.VolumeID)
	if why != "" && expected.VolumeID != "" && accepted == expected.VolumeID {
		why += usedBefore
	}
	return why
}

// accept makes the volume the member's if a person has said so by the annotation. Each value of it counts once.
func (g *volumeGuard) accept(accepted string, expected marker) {
	rec := g.record.get()
	switch {
	case accepted == "" && (rec.Accepted != "" || rec.Spent != ""):
		if err := g.record.change(func(r *record) { r.Accepted, r.Spent = "", "" }); err != nil && !errors.Is(err, errForeign) {
			g.log.Error(err, "Recording that the annotation is gone")
		}
	case accepted != "" && accepted == expected.VolumeID && accepted != rec.Accepted && rec.Marker.differs(expected) != "":
		g.log.Info("Accepting the volume as this member's, by the annotation", "annotation", v1alpha1.AnnotationAcceptVolume, "volume", accepted, "was", rec.Marker)
		g.record.claim()
		if err := g.record.change(func(r *record) { r.Marker, r.Accepted = &expected, accepted }); err != nil {
			g.log.Error(err, "Writing the volume's marker")
		}
	}
}

// compare says how the marker in the record differs from the expected one, and returns what was compared. That lacks the volume
// if only one of the two has its handle: the agent can read a handle only with a right to PersistentVolumes.
func (g *volumeGuard) compare(expected marker) (compared marker, why string) {
	if err := g.record.problem(); err != nil {
		return expected, err.Error()
	}
	found := g.record.get().Marker
	if found != nil && strings.HasPrefix(found.VolumeID, "volume:") != strings.HasPrefix(expected.VolumeID, "volume:") {
		expected.VolumeID = ""
	}
	if why = found.differs(expected); why == "" {
		return expected, ""
	}
	why = "the volume belongs to another member by its marker: " + why
	if expected.VolumeID != "" {
		why += "; attach this member's own volume, or accept this one: " + acceptCommand(g.namespace, g.command.Name, expected.VolumeID)
	}
	return expected, why
}

// report counts a wrong volume once for each start of the agent, and notes when the right one is there again.
func (g *volumeGuard) report(why, volume string) {
	if (why == g.reported && why != "") || volume == "" {
		return
	}
	known := g.core.facts().VolumeMismatches
	if why == "" && !slices.ContainsFunc(known, func(m v1alpha1.VolumeMismatch) bool { return m.FixedAt == nil }) {
		return
	}
	g.reported = why
	at := metav1.NewTime(time.Now().UTC().Truncate(time.Second))
	g.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) {
		if why == "" {
			fixMismatches(s.VolumeMismatches, at)
		} else {
			s.VolumeMismatches = countMismatch(s.VolumeMismatches, volume, at)
		}
	})
}

// fixMismatches notes that the member has its own volume again.
func fixMismatches(all []v1alpha1.VolumeMismatch, at metav1.Time) {
	for i := range all {
		if all[i].FixedAt == nil {
			all[i].FixedAt = &at
		}
	}
}

// countMismatch counts one more start on a wrong volume.
func countMismatch(all []v1alpha1.VolumeMismatch, volume string, at metav1.Time) []v1alpha1.VolumeMismatch {
	for i := range all {
		if m := &all[i]; m.VolumeID == volume {
			restarts := int32(1)
			if m.NumRestarts != nil {
				restarts += *m.NumRestarts
			}
			m.NumRestarts, m.FixedAt = &restarts, nil
			return all
		}
	}
	none := int32(0)
	all = append(all, v1alpha1.VolumeMismatch{VolumeID: volume, IdentifiedAt: &at, NumRestarts: &none})
	return all[max(0, len(all)-maxMismatches):]
}
