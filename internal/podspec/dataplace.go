package podspec

import (
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// contents names what is in each of the places.
var contents = [...]string{"database", "WAL"}

// DataPlace checks whether a member's replacement pod will find the database and the WAL of the running pod. running is nil if there is no
// such pod.
func DataPlace(running *Pod, next Pod) model.DataPlace {
	after := storageOf(next, "the replacement pod of "+next.Name)
	before := after
	if running != nil {
		before = storageOf(*running, "pod "+next.Name)
	}
	// The annotation is the same for both pods, so it must not hide a difference between them.
	if moved := before.movedTo(after); moved != "" {
		return model.DataPlace{Ephemeral: moved}
	}
	before, after = before.annotated(), after.annotated()
	for _, lost := range []string{before.describeOutsidePVCs(), after.describeOutsidePVCs(), before.movedTo(after)} {
		if lost != "" {
			return model.DataPlace{Ephemeral: lost}
		}
	}
	if before.places.isKnown() && !after.places.isKnown() { // Inspecting the running etcd would prove nothing.
		return model.DataPlace{Ephemeral: "the pod template no longer names etcd's directories, so they may have moved: " + after.whyUnknown()}
	}
	for _, s := range []storage{before, after} {
		if !s.places.isKnown() {
			return model.DataPlace{Unknown: s.whyUnknown()}
		}
	}
	return model.DataPlace{}
}

// DescribeMove says where a running pod has its data on a PVC, if the replacement pod would look elsewhere. Otherwise it returns an empty string.
func DescribeMove(running, next Pod) string {
	before := storageOf(running, "pod "+next.Name)
	if before.describeOutsidePVCs() != "" {
		return ""
	}
	return before.movedTo(storageOf(next, ""))
}

// DatabaseDir returns the directory of a pod's database, as a path on its volume. It returns the volume's root if the directory of the
// database or of the WAL is unknown.
func DatabaseDir(p Pod) string {
	if at := storageOf(p, "").annotated().places; at.isKnown() {
		return path.Join("/", at[0].within)
	}
	return "/"
}

// WALDir returns the directory of a pod's WAL on the database's volume. It returns an empty string if the WAL is on another volume, or if
// the directory is unknown.
func WALDir(p Pod) string {
	if at := storageOf(p, "").annotated().places; at.isKnown() && at[0].volume == at[1].volume {
		return path.Join("/", at[1].within)
	}
	return ""
}

// storage is where one pod has a member's files.
type storage struct {
	pod     Pod
	subject string
	places  places
	certain bool
}

func storageOf(p Pod, subject string) storage {
	s := read(p, "")
	return storage{pod: p, subject: subject, places: s.places, certain: s.Layout.Certain}
}

// annotated applies the user's annotation if the settings do not show the directories, or if a script or the image may override them.
func (s storage) annotated() storage {
	if !s.places.isKnown() || (!s.certain && s.describeOutsidePVCs() != "") {
		s.places = Read(s.pod).places
	}
	return s
}

func (s storage) describeOutsidePVCs() string {
	for i, at := range s.places {
		if at.known && s.pod.claim(at.volume) == "" {
			return fmt.Sprintf("%s has its %s in %s, which is on none of its PVCs", s.subject, contents[i], at.dir)
		}
	}
	return ""
}

func (s storage) movedTo(next storage) string {
	for i, from := range s.places {
		to := next.places[i]
		if !from.known || !to.known {
			continue
		}
		if was, will := s.describe(from), next.describe(to); was != will {
			return fmt.Sprintf("%s has its %s in %s, but the replacement pod would look in %s", s.subject, contents[i], was, will)
		}
	}
	return ""
}

// describe names a place independently of where its PVC is mounted.
func (s storage) describe(at place) string {
	if claim := s.pod.claim(at.volume); claim != "" {
		return path.Join("/", at.within) + " on PVC " + claim
	}
	return at.dir + " outside its PVCs"
}

// whyUnknown explains how to declare the directories. The text suggests no directory, because a restore puts the data wherever the
// annotation says.
func (s storage) whyUnknown() string {
	set := s.pod.Set
	var flags []string
	for a := range Arguments(strings.Fields(set.Annotations[v1alpha1.AnnotationEtcdFlags])) {
		if a.Name != flagDataDir {
			flags = append(flags, a.Words...)
		}
	}
	value := strings.Join(append(flags, "--data-dir=DIR"), " ")
	return fmt.Sprintf("etcd's directories in %s cannot be determined from the command, variables or ConfigMaps of container %s. "+
		"Declare them with the following command. Replace DIR with the data-dir that etcd logged at startup, write $(HOSTNAME) for the pod's "+
		"name, and add --wal-dir if etcd uses that flag: %s",
		s.subject, s.pod.Container.Name, advice.Kubectl("annotate sts", set.Name).In(set.Namespace).With("--overwrite").Set(v1alpha1.AnnotationEtcdFlags, value))
}

// claim returns the name of the PVC behind a volume of the pod, or an empty string for any other kind of volume.
func (p Pod) claim(volume string) string {
	if p.hasTemplate(volume) {
		return model.ClaimName(volume, p.Name)
	}
	for _, v := range p.Set.Spec.Template.Spec.Volumes {
		if v.Name == volume && v.PersistentVolumeClaim != nil {
			return v.PersistentVolumeClaim.ClaimName
		}
	}
	return ""
}

func (p Pod) hasTemplate(volume string) bool {
	return slices.ContainsFunc(p.Set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool { return t.Name == volume })
}
