package restore

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Statement is the source, size and loss of the restore, as far as they are known now. Once the task goes only forward or back, it is the recorded one.
// Nil: there is no source yet.
func (v *View) Statement() *v1alpha1.RestoreStatement {
	decided := v.Recorded || v.Started || v.Refused != nil || v.Desired == v1alpha1.DesiredAborted
	if decided || len(v.Data) == 0 || !v.hasSource() {
		return v.Stated
	}
	s := &v1alpha1.RestoreStatement{Source: v.origin(), Voters: int32(len(v.Members)), FormerVoters: int32(v.formerVoters()), Loss: v1alpha1.LossUnknown}
	s.Revision, _ = v.revisions()
	s.Identity, _ = v.identity()
	all := v.omissions()
	switch missing := mostMissing(all); {
	case len(all) == 0 && v.provenComplete(), v.startLosesNothing():
		s.Loss = v1alpha1.LossNone
	case missing > 0:
		s.Loss, s.LostWrites = v1alpha1.LossAtLeast, missing
	}
	return s
}

func (v *View) hasSource() bool { return v.Elsewhere() || v.Source() != nil }

// confirmation is the statement with its evidence. What decides comes first, because a long message is cut.
func (v *View) confirmation() string {
	s := v.Statement()
	parts := []string{v.describeSource()}
	if _, why := v.identity(); why != "" {
		parts = append(parts, why)
	}
	parts = append(parts, v.describeSize(s), describeLoss(s))
	namesNewer := false
	for _, o := range v.omissions() {
		if !o.newer || !namesNewer {
			parts, namesNewer = append(parts, o.what), namesNewer || o.newer
		}
	}
	return strings.Join(parts, "; ") + v.found()
}

func describeLoss(s *v1alpha1.RestoreStatement) string {
	switch {
	case s != nil && s.Loss == v1alpha1.LossNone:
		return "nothing is lost"
	case s != nil && s.Loss == v1alpha1.LossAtLeast:
		return "the loss is at least " + plural.Of(s.LostWrites, "write")
	}
	return "whether later writes are lost is unknown"
}

func (v *View) describeSource() string {
	text, d := v.origin(), v.Source()
	switch {
	case v.RestoresBackup():
		return strings.TrimSuffix(text+" can be restored: "+v.backup()+"; "+v.Stored.Message, "; ")
	case v.Elsewhere():
		return "etcd can start with " + text + v.describeSnapshot()
	case damaged(d):
		return fmt.Sprintf("%s is damaged, and is recovered up to entry %d: revision %d at most%s", text, d.Index, last(d), v.besides())
	case d.Revision == 0:
		return text + " is used by a running etcd, and its revision is known when that is stopped"
	case v.Request.Member == "" && len(v.storedOmissions()) == 0:
		text += fmt.Sprintf(" is the newest that is left: revision %d", d.Revision)
	default:
		text += fmt.Sprintf(" has revision %d", d.Revision)
	}
	if d.WrittenAt != nil {
		text += ", last written " + utc(d.WrittenAt.Time)
	}
	return text + v.besides()
}

// describeSnapshot says what is known of a snapshot or a kept volume, as the end of a sentence.
func (v *View) describeSnapshot() (text string) {
	if revision := v.snapshot().Revision; revision > 0 {
		text = fmt.Sprintf(", which has revision %d", revision)
	} else if v.ArchiveRevision > 0 {
		text = fmt.Sprintf(", whose last known revision is %d", v.ArchiveRevision)
	}
	text += v.besideSnapshot() + keptAlarms(v.Reported())
	if v.Store && v.Announced > 0 {
		text += fmt.Sprintf("; it supersedes the backup, which has revision %d", v.Announced)
	}
	return text
}

func utc(t time.Time) string { return t.UTC().Format(time.DateTime) + " UTC" }

// found lists the data of all members that can't be used.
func (v *View) found() string {
	var words []string
	for _, d := range v.Data {
		if !usable(&d) && !isTrue(d.Superseded) {
			words = append(words, strings.TrimSuffix(fmt.Sprintf("%s: %s, %s", d.Member, strings.ToLower(string(d.State)), d.Message), ", "))
		}
	}
	if len(words) == 0 {
		return ""
	}
	return " (" + strings.Join(words, "; ") + ")"
}

// origin is what is restored.
func (v *View) origin() string {
	switch r := v.Request; {
	case !v.Elsewhere():
		return "the data of " + v.Source().Member
	case r.BackupOf != "":
		return "the backup of " + r.BackupOf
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
