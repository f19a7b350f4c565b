package loss

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Nothing ranks histories, so these texts present each history alike: its best copy, the facts, and the command that restores that copy.

// ListHistories returns a sentence without a full stop that lists the histories of the members and the archives.
func ListHistories(v *restore.View) string {
	var copies []history.Copy
	for _, h := range history.Group(v.Data) {
		if datasource.MayHaveWrites(h) {
			copies = append(copies, history.Of(h[0]))
		}
	}
	for i := range v.Archives {
		if a := &v.Archives[i]; a == datasource.RequestedArchive(v) || slices.Contains(datasource.OtherArchives(v), a) {
			copies = append(copies, history.Of(&a.Data))
		}
	}
	return "Choose the data that you need: " + describeChoices(v, copies)
}

// MentionArchives names the archives that may have writes which the source lacks, although that is not proven. Without a source, all archives
// are named. MentionArchives returns an empty string if there is certainly no such archive.
func MentionArchives(v *restore.View) string {
	var copies []history.Copy
	lead := "the cluster's data may be in "
	if datasource.Exists(v) {
		lead = "other writes may be in "
	}
	for _, a := range datasource.OtherArchives(v) {
		if !datasource.Exists(v) || mayHaveOtherWrites(v, a) {
			copies = append(copies, history.Of(&a.Data))
		}
	}
	overlooked := advice.Prefixed("an archive with newer data may have been overlooked: ", v.ArchivesUnlisted)
	if len(copies) == 0 {
		return overlooked
	}
	if len(history.Partition(copies)) > 1 {
		lead += "archives that are not known to have one history: "
	}
	return lead + describeChoices(v, copies) + advice.Prefixed("; ", overlooked)
}

// MentionUnrelatedMembers warns if the requested archive is ranked above the members' data only by its revision. It returns an empty string if
// there is no such member.
func MentionUnrelatedMembers(v *restore.View) string {
	names := listUnrelatedMembers(v)
	if len(names) == 0 {
		return ""
	}
	return "nothing shows whether the archive continues the data of " + plural.Enumerate(names) + ", or belongs to an earlier installation. Compare the times"
}

// mayHaveOtherWrites leaves out an archive of unknown history that is behind the source, because most such archives are only old.
func mayHaveOtherWrites(v *restore.View, a *v1alpha1.RestoreArchive) bool {
	_, highest := datasource.Revisions(v)
	relation := relate(v, a)
	mayBeAhead := !datasource.IsArchiveRestorable(a) || history.MaxRevision(&a.Data) > highest
	return relation == history.Other || (relation == history.Unknown && mayBeAhead)
}

// describeChoices names the best copy of each history, with the command that restores the copy. The unread archives share one command, because a
// message has a limited length.
func describeChoices(v *restore.View, copies []history.Copy) string {
	var choices, unread []string
	var firstUnread *v1alpha1.RestoreArchive
	for _, group := range history.Partition(copies) {
		switch best, a := group[0], archiveOf(v, group[0]); {
		case a == nil:
			request := v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor, Member: best.Member}
			choices = append(choices, "the data of "+best.Member+" ("+describeData(best.RestoreData)+"), with "+commandFor(v, request, "member="+best.Member))
		case datasource.IsArchiveRestorable(a):
			request := v1alpha1.Restore{Source: v1alpha1.RestoreFromArchive, ArchiveName: a.Name}
			choices = append(choices, describeArchive(a)+", with "+commandFor(v, request, "archive="+a.Name))
		default:
			if unread = append(unread, describeArchive(a)); firstUnread == nil {
				firstUnread = a
			}
		}
	}
	if firstUnread != nil {
		choices = append(choices, strings.Join(unread, " or ")+", with "+datasource.ArchiveCommand(v, firstUnread).Quoted())
	}
	return strings.Join(choices, "; or ")
}

// commandFor returns the command for another source. The command has --allow-data-loss only if the other data would refuse the command, and
// no newer copy of the same history exists (safety.RuleCheckAdvice).
func commandFor(v *restore.View, request v1alpha1.Restore, from string) string {
	with := *v
	with.Request, with.Members = request, slices.Clone(v.Members)
	for i := range with.Members {
		with.Members[i].Maker = restore.Worker{} // The worker has read the present source.
	}
	command := datasource.Command(v, from)
	if all := FindInStoredData(&with); len(all) > 0 && !slices.ContainsFunc(all, func(o Omission) bool { return o.IsAvoidable }) {
		command = command.With("--allow-data-loss")
	}
	return command.Quoted()
}
