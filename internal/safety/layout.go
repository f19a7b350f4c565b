package safety

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// DeclareLayout tells the user what to do if LayoutOf fails.
const DeclareLayout = "declare etcd's directories in annotation " + v1alpha1.AnnotationEtcdFlags + " of the StatefulSet, for example '--data-dir=/data/$(HOSTNAME)'"

// MemberLayout contains what is known about one member's directories.
type MemberLayout struct {
	Pod string
	// Declared has the directories in the pod's settings.
	Declared model.DeclaredLayout
	// Found says where files were found on the member's volumes. It is zero if there were no files, or if the volumes were not read.
	Found model.DataLayout
	// LogMissing is true if Found lacks the WAL directory because the WAL may be lost.
	LogMissing bool
}

// LayoutOf returns the directories of the member in the given pod, without the files' owner. A task that prepares volumes must know these
// directories. If the files are anywhere else, etcd starts without data and bootstraps a cluster.
//
// LayoutOf uses the first of these sources: settings that are certain, files on the member's own volumes, settings that no volume
// contradicts, and files on the other members' volumes. It fails if a volume contradicts settings that are certain, unless the user has
// declared those settings in an annotation.
func LayoutOf(pod string, all []MemberLayout) (model.DataLayout, error) {
	i := slices.IndexFunc(all, func(m MemberLayout) bool { return m.Pod == pod })
	if i < 0 {
		return model.DataLayout{}, fmt.Errorf("pod %s does not belong to a member", pod)
	}
	l, err := directoriesOf(all[i], selectMembersWithFiles(all))
	if err == nil && all[i].Declared.MayNeedFiles {
		l = WithScriptFiles(l, pod, append([]MemberLayout{all[i]}, all...))
	}
	return l, err
}

func directoriesOf(own MemberLayout, witnesses []MemberLayout) (model.DataLayout, error) {
	contrary := slices.IndexFunc(witnesses, MemberLayout.hasConflictingSettings)
	switch declared := own.Declared; {
	case declared.Certain && declared.Data == "":
		return model.DataLayout{}, errors.New(declared.Why)
	case declared.Certain && !declared.Annotated && contrary >= 0: // The template has changed, or a webhook changes the pods.
		w := witnesses[contrary]
		return model.DataLayout{}, fmt.Errorf("the settings of %s specify %s, but the member's files are in %s", w.Pod, w.Declared.DataLayout, w.Found)
	case declared.Certain:
		return declared.DataLayout, nil
	case own.Found.Data != "" && !own.LogMissing:
		return onlyDirectories(own.Found), nil
	case declared.Data != "" && contrary < 0:
		return declared.DataLayout, nil
	case len(witnesses) == 0:
		return model.DataLayout{}, fmt.Errorf("%s, and the directory was not found on any member's volume", cmp.Or(declared.Why, "etcd's --data-dir is unknown"))
	}
	return inferFromOtherMembers(own.Pod, witnesses)
}

// selectMembersWithFiles returns the members on whose volumes files were found. Members without a WAL are returned only if no member has a WAL.
func selectMembersWithFiles(all []MemberLayout) []MemberLayout {
	found := slices.DeleteFunc(slices.Clone(all), func(m MemberLayout) bool { return m.Found.Data == "" })
	if whole := slices.DeleteFunc(slices.Clone(found), func(m MemberLayout) bool { return m.LogMissing }); len(whole) > 0 {
		return whole
	}
	return found
}

func (m MemberLayout) hasConflictingSettings() bool {
	return m.Declared.Data != "" && (m.Declared.Data != m.Found.Data || (m.Declared.WAL != m.Found.WAL && !m.LogMissing))
}

func onlyDirectories(l model.DataLayout) model.DataLayout {
	return model.DataLayout{Data: l.Data, WAL: l.WAL}
}

// renames are the ways in which the paths of two members can differ.
var renames = []func(l model.DataLayout, from, to string) model.DataLayout{model.DataLayout.Renamed, replaceOrdinal}

// inferFromOtherMembers infers a pod's directories from the members with files. Their directories must differ only in the pod name or in the ordinal.
func inferFromOtherMembers(pod string, witnesses []MemberLayout) (model.DataLayout, error) {
	var seen []string
	for _, w := range witnesses {
		seen = append(seen, fmt.Sprintf("%s (%s)", w.Pod, w.Found))
	}
	// A single member does not show whether a number in its path is the same for all members.
	first := witnesses[0]
	if len(witnesses) > 1 || first.Pod == pod || !hasNumber(first.Found.Renamed(first.Pod, "pod")) {
		for _, rename := range renames {
			l := rename(onlyDirectories(first.Found), first.Pod, pod)
			if !slices.ContainsFunc(witnesses, func(w MemberLayout) bool { return rename(onlyDirectories(w.Found), w.Pod, pod) != l }) {
				return l, nil
			}
		}
	}
	return model.DataLayout{}, fmt.Errorf("the directories cannot be derived from the directories of %s", strings.Join(seen, " and "))
}

var number = regexp.MustCompile(`\d+`)

func hasNumber(l model.DataLayout) bool {
	_, data, _ := strings.Cut(l.Data, "/")
	_, log, _ := strings.Cut(l.WAL, "/")
	return number.MatchString(data + log)
}

// replaceOrdinal replaces one pod's ordinal with another pod's ordinal in the directories.
func replaceOrdinal(l model.DataLayout, from, to string) model.DataLayout {
	ordinal := func(pod string) string { return pod[strings.LastIndex(pod, "-")+1:] }
	for _, dir := range []*string{&l.Data, &l.WAL, &l.IDFile} {
		if template, below, ok := strings.Cut(*dir, "/"); ok {
			*dir = template + "/" + number.ReplaceAllStringFunc(below, func(n string) string {
				if n == ordinal(from) {
					return ordinal(to)
				}
				return n
			})
		}
	}
	return l
}
