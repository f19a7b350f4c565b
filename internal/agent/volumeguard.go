package agent

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// usedBefore is appended to a message if the annotation already has the suggested value.
const usedBefore = " (the annotation has been used already, so remove the annotation first, with " + v1alpha1.AnnotationAcceptVolume + "-)"

// acceptCommand returns the command with which a user assigns a volume to a member, regardless of the volume's content.
func acceptCommand(namespace, member, volume string) string {
	return advice.Kubectl("annotate --overwrite etcdmembers.druid.gardener.cloud", member).In(namespace).
		With("", v1alpha1.AnnotationAcceptVolume+"="+volume).String()
}

// volumeGuard uses the marker in the volume's record to ensure that the member runs only on its own volume.
type volumeGuard struct {
	*localMember
	// reported is the mismatch that status.volumeMismatches was last changed for.
	reported string
}

// expected returns the marker that the member's own volume should have. Unknown fields are empty.
func (g *volumeGuard) expected(object *v1alpha1.EtcdMember) volumerecord.Marker {
	m := volumerecord.Marker{Namespace: g.namespace, Member: g.command.Name}
	if object != nil {
		m.Cluster = string(object.Spec.ClusterRef.Kind) + "/" + object.Spec.ClusterRef.Name
	}
	if v, _ := g.core.mounted(); v != nil {
		m.VolumeID = volumeID(v)
	}
	return m
}

// volumeID returns the volume's name in the storage system, or otherwise the best known name.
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

// mismatch explains why the volume does not belong to the member, and updates status.volumeMismatches. It returns an empty string if the
// volume matches.
func (g *volumeGuard) mismatch(object *v1alpha1.EtcdMember) string {
	expected := g.expected(object)
	if object == nil {
		_, why := g.compare(expected)
		return why
	}
	if !g.core.hasRespondedSinceStart() {
		// Compare the cluster ID only until etcd responds, because the ID of a running etcd is authoritative. A user may have installed
		// other data, such as a backup, and memberSyncer then updates the marker.
		expected.ClusterID = g.core.facts().ClusterID
	}
	accepted := object.Annotations[v1alpha1.AnnotationAcceptVolume]
	g.accept(accepted, expected)
	expected, why := g.compare(expected)
	if g.command.Name != g.pod && g.command.Name != object.Name {
		why = fmt.Sprintf("etcd's --name %s matches neither pod %s nor EtcdMember %s. Set --name to one of these names", g.command.Name, g.pod, object.Name)
	}
	g.report(why, expected.VolumeID)
	if why != "" && expected.VolumeID != "" && accepted == expected.VolumeID {
		why += usedBefore
	}
	return why
}

// accept assigns the volume to the member if a user has set the annotation. Each value of the annotation counts once.
func (g *volumeGuard) accept(accepted string, expected volumerecord.Marker) {
	rec := g.record.get()
	switch {
	case accepted == "" && (rec.Accepted != "" || rec.Spent != ""):
		if err := g.record.change(func(r *volumerecord.Record) { r.Accepted, r.Spent = "", "" }); err != nil && !errors.Is(err, errForeign) {
			g.log.Error(err, "Recording that the annotation is gone")
		}
	case accepted != "" && accepted == expected.VolumeID && accepted != rec.Accepted && rec.Marker.Differs(expected) != "":
		g.log.Info("Accepting the volume for this member, as the annotation requests", "annotation", v1alpha1.AnnotationAcceptVolume, "volume", accepted, "was", rec.Marker)
		g.record.takeOwnership()
		if err := g.record.change(func(r *volumerecord.Record) { r.Marker, r.Accepted = &expected, accepted }); err != nil {
			g.log.Error(err, "Writing the volume's marker")
		}
	}
}

// compare describes how the recorded marker differs from the expected marker, and returns the marker that was compared. The volume ID is
// left out if only one marker has the volume handle, because reading the handle needs permission for PersistentVolumes.
func (g *volumeGuard) compare(expected volumerecord.Marker) (compared volumerecord.Marker, why string) {
	if err := g.record.problem(); err != nil {
		return expected, err.Error()
	}
	found := g.record.get().Marker
	if found != nil && strings.HasPrefix(found.VolumeID, "volume:") != strings.HasPrefix(expected.VolumeID, "volume:") {
		expected.VolumeID = ""
	}
	if why = found.Differs(expected); why == "" {
		return expected, ""
	}
	why = "the volume belongs to another member. The volume's marker names " + why
	if expected.VolumeID != "" {
		why += ". Attach this member's own volume, or accept this volume with: " + acceptCommand(g.namespace, g.command.Name, expected.VolumeID)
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
			lifecycle.FixMismatches(s.VolumeMismatches, at)
		} else {
			s.VolumeMismatches = lifecycle.CountMismatch(s.VolumeMismatches, volume, at)
		}
	})
}
