package backups

import (
	"path"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// doubtFailsFor is how long a fall in revisions or keys fails a verification. The fall may be intended, and a job that fails every night
// would hide the next fault.
const doubtFailsFor = 7 * 24 * time.Hour

// Circumstances are the facts about a snapshot that the files do not show.
type Circumstances struct {
	// Cluster is for printed commands.
	Cluster model.Key
	// Schedule is the CronJob that saves to the snapshot's directory, or nil. Its due time must follow from the snapshot's time.
	Schedule *model.SnapshotSchedule
	// IsStopped is true if the cluster has zero replicas.
	IsStopped bool
}

// Judge sets the fault and the warning of a snapshot that was checked. The snapshot passes the verification if the fault stays empty.
func Judge(s *v1alpha1.RestoreSnapshot, c Circumstances, now time.Time) {
	faults := describeDelays(s, c, now)
	switch isOld := s.DoubtSince != nil && now.Sub(s.DoubtSince.Time) > doubtFailsFor; {
	case s.State == v1alpha1.RestoreDataLost && ptr.Deref(s.Newest, false) && c.Schedule != nil && c.Schedule.Last.IsZero():
		faults = append(faults, "there is no snapshot yet, because CronJob "+c.Schedule.CronJob+" has not completed a run. To save a snapshot now, run "+
			advice.Kubectl("create job", c.Schedule.CronJob+"-now").In(c.Cluster.Namespace).With("", "--from=cronjob/"+c.Schedule.CronJob).Quoted())
	case s.State != v1alpha1.RestoreDataSound:
		faults = append(faults, s.Location+": "+s.Message+describeCandidates(s))
	case s.Doubt != "" && isOld:
		s.Warning = s.Message + ". That was more than a week ago. A restore must name its file until you delete or move the earlier snapshots"
	case s.Doubt == v1alpha1.DoubtLowerRevision, s.Doubt == v1alpha1.DoubtFewerKeys:
		faults = append(faults, s.Message+describeCandidates(s)+". If the change was intended, delete or move the earlier snapshots, or wait for a week")
	case s.Doubt != "":
		faults = append(faults, s.Message+describeCandidates(s))
	}
	s.Fault = strings.Join(faults, ". Also, ")
}

// VerdictOf returns the verdict about a snapshot that Judge has seen.
func VerdictOf(s *v1alpha1.RestoreSnapshot) v1alpha1.BackupVerdict {
	if s.Fault != "" {
		return v1alpha1.BackupFailed
	}
	return v1alpha1.BackupPassed
}

// describeDelays says why the newest snapshot of a directory is late, and what to do.
func describeDelays(s *v1alpha1.RestoreSnapshot, c Circumstances, now time.Time) (texts []string) {
	if !ptr.Deref(s.Newest, false) || s.TakenAt == nil {
		return nil
	}
	t := Timing{Schedule: c.Schedule, Newest: s.TakenAt.Time, Interval: time.Duration(s.IntervalSeconds) * time.Second, IsStopped: c.IsStopped}
	for _, d := range FindDelays(t, now) {
		next := "Check the CronJob or timer that saves them. To verify only the data, name the file in --from"
		switch d.Kind {
		case Suspended:
			next = "To resume the CronJob, run " +
				advice.Kubectl("patch cronjob", c.Schedule.CronJob).In(c.Cluster.Namespace).With("-p", `{"spec":{"suspend":false}}`).Quoted()
		case Scheduled:
			next = "To find the cause, run " + advice.Plugin("doctor").For(c.Cluster).Quoted()
		default:
		}
		texts = append(texts, d.Describe(t, now)+". "+next)
	}
	return texts
}

// DescribeLateStore says which of etcd-druid's snapshots are overdue. It returns an empty string if the backup is not late.
func DescribeLateStore(c *model.Cluster, now time.Time) string {
	var texts []string
	t := OfStore(c)
	for _, d := range FindDelays(t, now) {
		texts = append(texts, d.Describe(t, now))
	}
	return strings.Join(texts, ", and ")
}

// Candidates returns the locations of the snapshots among which a user must choose, in the form of --from.
func Candidates(s *v1alpha1.RestoreSnapshot) (locations []string) {
	dir, _ := path.Split(s.Location) // Unlike path.Dir, this keeps the two slashes of a URL.
	for _, name := range s.Candidates {
		locations = append(locations, dir+name)
	}
	return locations
}

func describeCandidates(s *v1alpha1.RestoreSnapshot) string {
	return advice.Prefixed(". To verify one file, use --from ", strings.Join(Candidates(s), " or --from "))
}

// Offer returns the refusal of a restore whose snapshot is damaged or in doubt. command returns the restore of one file.
func Offer(s *v1alpha1.RestoreSnapshot, command func(from string) advice.Command) string {
	var commands []string
	for _, from := range Candidates(s) {
		commands = append(commands, command(from).Quoted())
	}
	text := s.Message
	if s.State == v1alpha1.RestoreDataCorrupt {
		text = "the snapshot " + s.Location + " is damaged: " + text
	}
	return text + advice.Prefixed(". To restore one file, run ", strings.Join(commands, " or "))
}
