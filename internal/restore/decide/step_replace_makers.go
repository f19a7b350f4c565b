package decide

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
)

// A Maker that stays from the trial until the build only saves time. This file replaces a Maker that cannot do its next work.

// replaceUnfitMakers deletes the Makers that cannot do their next work. The steps that follow create the missing pods.
func replaceUnfitMakers(v *restore.View) *decision.Decision {
	sender := datasource.Sender(v)
	return removeMakers(v, "other pods take over the work", func(m restore.Member) bool {
		switch w := m.Maker; {
		case w.Work == "", w.IsSender != (m.Name == sender.Name):
			return true
		case w.IsSmall && w.Work == restore.Build && w.Failures > 0:
			return !w.Done && !w.Made.Source && !w.Made.Final // The pod may have had too little memory.
		case w.IsSender:
			return v.HasStoppedMembers() && !datasource.IsExternal(v) && w.OldVolumesOf != datasource.MemberData(v).Member
		default:
			// The failures concern a sender that is gone, and say nothing about the network.
			return w.Failures > 0 && !w.Done && w.Sender != "" && w.Sender != sender.Maker.Address
		}
	})
}

func removeMakers(v *restore.View, why string, isChosen func(restore.Member) bool) *decision.Decision {
	var names []string
	for _, m := range v.Members {
		if m.Maker.Exists && !m.Maker.Ending && isChosen(m) {
			names = append(names, m.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return restore.ActWithArgument(restore.RemoveMakers, strings.Join(names, ","), "delete the pods on the new volumes of %s, because %s",
		strings.Join(names, ", "), why)
}

// requestReport asks a sender whose log cannot be read to report in another way.
func requestReport(v *restore.View) *decision.Decision {
	for _, m := range v.Members {
		if m.Maker.IsMute {
			return restore.Act(restore.RequestReport, m.Name, "", "let the pod that builds the data report without its log, which cannot be read")
		}
	}
	return nil
}
