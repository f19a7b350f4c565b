package roll

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The rules that only concern versions of etcd. They have the shape of those in rules.go.

// Rule 2: no member stays behind with the old version.
func allMembersInTask(s *state, _ *Member) *Decision {
	for _, m := range s.Members {
		if m.Wanted && !m.Task && !s.Task.Image.Recorded { // one that was added since has the new image
			return refuse(2, v1alpha1.TaskReasonNotAMember, "an upgrade is for all members, and the task does not name %s", m.Name)
		}
	}
	return nil
}

// Rule 7: image and flags can be changed, and nothing else changes with them.
func templateCanChange(s *state, _ *Member) *Decision {
	switch t := s.Workload.Template; {
	case s.Workload.Set != SetPresent: // statefulSetReplacesPods tells
	case t.Problem != "":
		return refuse(7, v1alpha1.TaskReasonNotSupported, "%s", t.Problem)
	case !s.Task.Image.Recorded && t.State != model.TemplateNew && s.anyOutdated():
		return refuse(6, v1alpha1.TaskReasonOtherRevision, "the StatefulSet's pod template was changed before, and some pods do not have that change: run roll-pods first")
	}
	return nil
}

// Rule 10: etcd can be upgraded by one minor version at a time, and does not go back.
func oneMinorVersion(s *state, _ *Member) *Decision {
	to := s.Task.Image.Version
	if to == "" {
		return refuse(7, v1alpha1.TaskReasonVersionNotKnown, "the image's tag does not say which version of etcd it has: name it with --version")
	}
	if _, known := minorSteps[minorOf(to)]; !known {
		return refuse(10, v1alpha1.TaskReasonNotSupported, "this version of kubectl-etcdmember does not know how to upgrade to etcd %s", minorOf(to))
	}
	if why := KnownBad(to); why != "" {
		return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "etcd %s is no version to upgrade to: %s", to, why)
	}
	for i := range s.Members {
		m := &s.Members[i]
		switch steps := minorNumber(to) - minorNumber(m.Version); {
		case !m.Wanted, !m.Answers: // checkAll waits until it does
		case m.Version == "":
			return wait(7, v1alpha1.TaskReasonVersionNotKnown, "%s does not report its version", m.Name)
		case steps < 0:
			return refuse(10, v1alpha1.TaskReasonWrongVersion, "%s runs etcd %s, and an upgrade does not go back to %s", m.Name, m.Version, to)
		case steps > 1:
			return refuse(10, v1alpha1.TaskReasonWrongVersion, "%s runs etcd %s, and no minor version can be skipped: upgrade to 3.%d first", m.Name, m.Version, minorNumber(m.Version)+1)
		}
	}
	return nil
}

// Rule 10: each member runs a patch release from which the new version starts, and has converted its data.
func readyForVersion(s *state, _ *Member) *Decision {
	to := s.Task.Image.Version
	for i := range s.Members {
		m := &s.Members[i]
		if !m.Wanted || !m.Answers || minorNumber(to)-minorNumber(m.Version) != 1 {
			continue
		}
		if oldest := minorSteps[minorOf(to)].oldest; oldest != "" && semver.Compare("v"+m.Version, "v"+oldest) < 0 {
			return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "%s runs etcd %s: upgrade to %s or a newer patch release before %s", m.Name, m.Version, oldest, minorOf(to))
		}
		if minorNumber(m.Version) >= 6 && !s.Task.Image.Recorded && !sameMinor(m.StorageVersion, m.Version) {
			return wait(10, v1alpha1.TaskReasonVersionsMixed, "%s runs etcd %s, and its storage version is %s: the upgrade to %s is not complete", m.Name, m.Version, cmp.Or(m.StorageVersion, "unknown"), minorOf(m.Version))
		}
	}
	return nil
}

// Rule 10: the new version knows all flags: it would not start with another one.
func flagsRemain(s *state, _ *Member) *Decision {
	var unknown []string
	for _, f := range s.Workload.Template.Flags {
		if removedIn(minorOf(s.Task.Image.Version), f) {
			unknown = append(unknown, "--"+f)
		}
	}
	if len(unknown) == 0 {
		return nil
	}
	return refuse(10, v1alpha1.TaskReasonFlagsRemoved, "etcd %s does not know %s: remove them in the same change with --remove-flag, and set their successors with --set-flag", minorOf(s.Task.Image.Version), strings.Join(unknown, ", "))
}

// Rule 2: etcd is not on its way back.
func noDowngrade(s *state, _ *Member) *Decision {
	for _, m := range s.Members {
		if m.Downgrade != "" {
			return refuse(2, v1alpha1.TaskReasonDowngradeEnabled, "%s reports that a downgrade to %s is enabled: finish it, or cancel it with 'etcdctl downgrade cancel'", m.Name, m.Downgrade)
		}
	}
	return nil
}

// Rule 10: members with different minor versions are not added or removed.
func versionsNotMixed(s *state, _ *Member) *Decision {
	var first *Member
	for i := range s.Members {
		m := &s.Members[i]
		switch {
		case !m.Wanted || !m.Answers || m.Version == "":
		case first == nil:
			first = m
		case !sameMinor(m.Version, first.Version):
			return refuse(10, v1alpha1.TaskReasonVersionsMixed, "%s runs etcd %s and %s %s: finish the upgrade first", first.Name, first.Version, m.Name, m.Version)
		}
	}
	return nil
}

// Notes say what a plan can't check, and what a person should do before.
func Notes(v View) []string {
	if v.Task.Type != Upgrade || v.Workload.Druid {
		return nil
	}
	notes := []string{"the task takes no snapshot: save one first with 'kubectl etcdmember snapshot CLUSTER --to FILE'"}
	to := minorOf(v.Task.Image.Version)
	if ask := minorSteps[to].ask; ask != "" && slices.ContainsFunc(v.Members, func(m Member) bool { return m.Version != "" && minorOf(m.Version) != to }) {
		notes = append(notes, ask)
	}
	if from := v.Workload.Template.Elsewhere; from != "" {
		notes = append(notes, fmt.Sprintf("etcd may have more settings in %s, which can't be checked for %s", from, cmp.Or(to, "the new version")))
	}
	return notes
}
