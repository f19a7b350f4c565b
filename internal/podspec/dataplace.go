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
var contents = [...]string{"database", "log"}

// DataPlace judges whether a member's next pod finds the database and the log of its running one. running is nil if there is none.
func DataPlace(running *Pod, next Pod) model.DataPlace {
	after := storageOf(next, "the next pod of "+next.Name)
	before := after
	if running != nil {
		before = storageOf(*running, "pod "+next.Name)
	}
	// The annotation is the same for both pods, so it must not hide a difference between them.
	if moved := before.movedTo(after); moved != "" {
		return model.DataPlace{Ephemeral: moved}
	}
	before, after = before.annotated(), after.annotated()
	for _, lost := range []string{before.unclaimed(), after.unclaimed(), before.movedTo(after)} {
		if lost != "" {
			return model.DataPlace{Ephemeral: lost}
		}
	}
	if before.places.known() && !after.places.known() { // a look at the running etcd would prove nothing
		return model.DataPlace{Ephemeral: "the template no longer names its directories, so they may have moved: " + after.whyUnknown()}
	}
	for _, s := range []storage{before, after} {
		if !s.places.known() {
			return model.DataPlace{Unknown: s.whyUnknown()}
		}
	}
	return model.DataPlace{}
}

// DatabaseDir is the directory on its volume in which a pod has its database, or the volume's root if that or the log's is unknown.
func DatabaseDir(p Pod) string {
	if at := storageOf(p, "").annotated().places; at.known() {
		return path.Join("/", at[0].within)
	}
	return "/"
}

// WALDir is the directory of a pod's WAL on the volume of its database. Empty: it is on another volume, or unknown.
func WALDir(p Pod) string {
	if at := storageOf(p, "").annotated().places; at.known() && at[0].volume == at[1].volume {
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

// annotated takes a person's word where the settings do not tell, or where a script or the image may correct them.
func (s storage) annotated() storage {
	if !s.places.known() || (!s.certain && s.unclaimed() != "") {
		s.places = Read(s.pod).places
	}
	return s
}

func (s storage) unclaimed() string {
	for i, at := range s.places {
		if at.known && s.pod.claim(at.volume) == "" {
			return fmt.Sprintf("%s has its %s in %s, which is on none of its claims", s.subject, contents[i], at.dir)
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
			return fmt.Sprintf("%s has its %s in %s, and its next pod would look in %s", s.subject, contents[i], was, will)
		}
	}
	return ""
}

// describe names a place independently of where its claim is mounted.
func (s storage) describe(at place) string {
	if claim := s.pod.claim(at.volume); claim != "" {
		return path.Join("/", at.within) + " on claim " + claim
	}
	return at.dir + " outside its claims"
}

// whyUnknown suggests no directory: restores put data wherever the annotation says.
func (s storage) whyUnknown() string {
	set := s.pod.Set
	var flags []string
	for a := range Arguments(strings.Fields(set.Annotations[v1alpha1.AnnotationEtcdFlags])) {
		if a.Name != flagDataDir {
			flags = append(flags, a.Words...)
		}
	}
	value := strings.Join(append(flags, "--data-dir=DIR"), " ")
	return fmt.Sprintf("etcd's directories in %s can't be read in the command, variables or ConfigMaps of container %s; "+
		"declare the data-dir that etcd has logged at its start as DIR, with $(HOSTNAME) for the pod's name, and add --wal-dir if it has one: %s",
		s.subject, s.pod.Container.Name, advice.Kubectl("annotate sts", set.Name).In(set.Namespace).With("--overwrite").Set(v1alpha1.AnnotationEtcdFlags, value))
}

// claim is the name of the claim behind a volume of the pod. Empty: it is of another kind.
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
