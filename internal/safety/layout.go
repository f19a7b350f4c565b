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

// DeclareLayout is the way out if LayoutOf fails.
const DeclareLayout = "declare etcd's directories in annotation " + v1alpha1.AnnotationEtcdFlags + " of the StatefulSet, for example '--data-dir=/data/$(HOSTNAME)'"

// MemberLayout is what is known of one member's directories.
type MemberLayout struct {
	Pod string
	// Declared is what the settings of its pod say.
	Declared model.DeclaredLayout
	// Found is where files were found on its volumes. Zero: nowhere, or nothing has looked.
	Found model.DataLayout
	// LogMissing says that Found lacks the log's directory, because the log may be lost.
	LogMissing bool
}

// LayoutOf returns the directories of the member with that pod, without their owner. In this order it takes settings that are certain, what was
// found on its own volumes, settings that nothing found contradicts, and what follows from the volumes of the others. It fails if a volume contradicts
// certain settings, unless a person has declared these.
//
// A task that prepares volumes must know them: etcd starts without data, and founds a cluster, if its files are anywhere else.
func LayoutOf(pod string, all []MemberLayout) (model.DataLayout, error) {
	i := slices.IndexFunc(all, func(m MemberLayout) bool { return m.Pod == pod })
	if i < 0 {
		return model.DataLayout{}, fmt.Errorf("pod %s does not belong to a member", pod)
	}
	own, witnesses := all[i], witnessesOf(all)
	contrary := slices.IndexFunc(witnesses, MemberLayout.contradicts)
	switch declared := own.Declared; {
	case declared.Certain && declared.Data == "":
		return model.DataLayout{}, errors.New(declared.Why)
	case declared.Certain && !declared.Annotated && contrary >= 0: // the template was changed since, or a webhook changes the pods
		w := witnesses[contrary]
		return model.DataLayout{}, fmt.Errorf("the settings of %s specify %s, but the member's files are in %s", w.Pod, w.Declared.DataLayout, w.Found)
	case declared.Certain:
		return declared.DataLayout, nil
	case own.Found.Data != "" && !own.LogMissing:
		return dirs(own.Found), nil
	case declared.Data != "" && contrary < 0:
		return declared.DataLayout, nil
	case len(witnesses) == 0:
		return model.DataLayout{}, fmt.Errorf("%s, and the directory was not found on any member's volume", cmp.Or(declared.Why, "etcd's --data-dir is unknown"))
	}
	return byAnalogy(pod, witnesses)
}

// witnessesOf are the members with files. Those without a log count only if there are no others.
func witnessesOf(all []MemberLayout) []MemberLayout {
	found := slices.DeleteFunc(slices.Clone(all), func(m MemberLayout) bool { return m.Found.Data == "" })
	if whole := slices.DeleteFunc(slices.Clone(found), func(m MemberLayout) bool { return m.LogMissing }); len(whole) > 0 {
		return whole
	}
	return found
}

func (m MemberLayout) contradicts() bool {
	return m.Declared.Data != "" && (m.Declared.Data != m.Found.Data || (m.Declared.WAL != m.Found.WAL && !m.LogMissing))
}

func dirs(l model.DataLayout) model.DataLayout { return model.DataLayout{Data: l.Data, WAL: l.WAL} }

// byAnalogy returns the directories if those of the witnesses differ only in their pods' names, or in their ordinals.
func byAnalogy(pod string, witnesses []MemberLayout) (model.DataLayout, error) {
	var seen []string
	for _, w := range witnesses {
		seen = append(seen, fmt.Sprintf("%s (%s)", w.Pod, w.Found))
	}
	// A single witness does not show whether a number in its path is the same for all members.
	first := witnesses[0]
	if len(witnesses) > 1 || first.Pod == pod || !hasNumber(first.Found.Renamed(first.Pod, "pod")) {
		for _, rename := range []func(l model.DataLayout, from, to string) model.DataLayout{model.DataLayout.Renamed, renumbered} {
			l := rename(dirs(first.Found), first.Pod, pod)
			if !slices.ContainsFunc(witnesses, func(w MemberLayout) bool { return rename(dirs(w.Found), w.Pod, pod) != l }) {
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

// renumbered replaces the ordinal of one pod by that of another.
func renumbered(l model.DataLayout, from, to string) model.DataLayout {
	ordinal := func(pod string) string { return pod[strings.LastIndex(pod, "-")+1:] }
	for _, dir := range []*string{&l.Data, &l.WAL} {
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
