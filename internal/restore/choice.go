package restore

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// choice says what is restored, and what is known to be missing in it.
func (v *View) choice(d *v1alpha1.RestoreData) string {
	if v.RestoresBackup() {
		return v.chosenBackup(d) + v.omitted()
	}
	if v.Elsewhere() {
		text := "the snapshot file is complete, and etcd can start with it"
		if v.Request.Source != v1alpha1.RestoreFromFile {
			text = "etcd can start with " + v.origin()
		}
		if v.ArchiveRevision > 0 {
			text += fmt.Sprintf(", whose last known revision is %d", v.ArchiveRevision)
		} else if v.Request.Source == v1alpha1.RestoreFromArchive {
			text += ", whose revision was not recorded ('archive verify' reads it)"
		}
		if text += v.besideSnapshot() + keptAlarms(v.Reported()); v.Fresh() {
			return text + "; this cluster has never had data"
		}
		if d != nil && !damaged(d) {
			text += fmt.Sprintf("; later writes are lost, although %s has data of revision %d", d.Member, d.Revision)
		}
		if v.Store && v.Announced > 0 {
			text += fmt.Sprintf("; it supersedes the backup, which has revision %d and may have later writes (--from backup)", v.Announced)
		}
		return text + v.omitted() + v.found()
	}
	if damaged(d) {
		return v.chosenDamaged(d)
	}
	text := fmt.Sprintf("the data of %s is the newest: revision %d", d.Member, d.Revision)
	switch {
	case d.Revision == 0:
		return fmt.Sprintf("the data of %s is used by a running etcd, and its revision is known when that is stopped%s", d.Member, v.omitted()+v.found())
	case v.Request.Member != "" || compareLogs(v.newest(), d) > 0:
		text = fmt.Sprintf("the data of %s has revision %d", d.Member, d.Revision)
	}
	if d.WrittenAt != nil {
		text += ", last written " + utc(d.WrittenAt.Time)
	}
	switch {
	case v.split(): // published revisions may be those of either side
		text += v.omitted()
	case v.Published > d.Revision:
		text += fmt.Sprintf("; revision %d was published, so up to %s may be lost", v.Published, plural.Of(v.Published-d.Revision, "later write"))
	case v.Published > 0:
		text += "; nothing newer was ever published"
	}
	if isTrue(d.V2Keys) {
		text += "; its keys of the v2 API are lost"
	}
	return text + v.besides() + v.found()
}

func utc(t time.Time) string { return t.UTC().Format(time.DateTime) + " UTC" }

// found lists the data of all members that can't be used.
func (v *View) found() string {
	var words []string
	for _, d := range v.Data {
		if !usable(&d) {
			words = append(words, strings.TrimSuffix(fmt.Sprintf("%s: %s, %s", d.Member, strings.ToLower(string(d.State)), d.Message), ", "))
		}
	}
	if len(words) == 0 {
		return ""
	}
	return " (" + strings.Join(words, "; ") + ")"
}

// origin is what is restored, other than a member's data.
func (v *View) origin() string {
	switch r := v.Request; {
	case v.RestoresBackup():
		return "the backup"
	case r.Source == v1alpha1.RestoreFromClaim:
		return strings.TrimSuffix("the snapshot on claim "+r.ClaimName+"/"+r.Path, "/")
	case r.Source == v1alpha1.RestoreFromArchive:
		return "the data of volume " + r.ArchiveName
	default:
		return "the snapshot file"
	}
}

// receive creates a pod that receives the snapshot file or reads another source, creates the first member's new data from it, and sends it to the other
// members' pods later.
func (v *View) receive() *roll.Decision {
	first := v.first()
	if d := failed(first.Name, first.Maker); d != nil {
		return d
	}
	file := v.Request.Source == v1alpha1.RestoreFromFile
	switch {
	case !first.Maker.Exists && file:
		return act(RebuildSource, first.Name, "", "create a pod that receives the snapshot file")
	case !first.Maker.Exists:
		return act(RebuildSource, first.Name, "", "make a new cluster from %s", v.origin())
	case !first.Maker.Ready && file:
		return wait(0, v1alpha1.TaskReasonAwaitingFile, "%s", strings.TrimSuffix("waiting for the snapshot file: "+first.Maker.Message, ": "))
	case !first.Maker.Ready:
		return wait(0, v1alpha1.TaskReasonRebuilding, "%s", strings.TrimSuffix("reading "+v.origin()+": "+first.Maker.Message, ": "))
	}
	return nil
}

// fileGone says that the only copy of the snapshot file in the cluster is gone.
func (v *View) fileGone() *roll.Decision {
	return refuse(6, v1alpha1.TaskReasonNoSource, "the pod with the snapshot is gone: create the task again")
}
