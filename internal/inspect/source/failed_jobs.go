package source

import (
	"cmp"
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/backups"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A CronJob's status shows only that snapshots are late. The log of the last failed Job says why.

// labelJobName is the label with which Kubernetes marks the pods of a Job.
const labelJobName = "job-name"

// maxExplainedCronJobs is the maximum number of late CronJobs whose Jobs are read.
const maxExplainedCronJobs = 10

// scheduledJob matches the name of a Job that a CronJob has created. The group is the CronJob's name.
var scheduledJob = regexp.MustCompile(`^(.+)-\d+$`)

// mayTakeSnapshots reports whether a CronJob can be the snapshot schedule of a cluster.
func (o *cronJobObject) mayTakeSnapshots() bool {
	isOwn := o.Metadata.Annotations.Value[v1alpha1.AnnotationSnapshotOf] != ""
	return isOwn || (othersSnapshots.MatchString(o.Metadata.Name.Value) && o.mentionsEtcd())
}

// isPodOf reports whether the pod belongs to a scheduled Job of the CronJob.
func (o *podObject) isPodOf(namespace, cronJob string) bool {
	job := scheduledJob.FindStringSubmatch(cmp.Or(o.Metadata.Labels.Value[labelJobName], o.Metadata.controller().Name))
	return job != nil && job[1] == cronJob && o.Metadata.Namespace.Value == namespace
}

// logsOfFailure returns the logs of the containers whose last run has failed. A Job with restartPolicy OnFailure keeps its pod.
func (o *podObject) logsOfFailure() (all []LogOf) {
	st := o.Status.Value
	for _, status := range slices.Concat(st.InitContainerStatuses, st.ContainerStatuses) {
		if c := withState(model.Container{}, status); c.Last.ExitCode != 0 {
			all = append(all, LogOf{o.Metadata.Namespace.Value, o.Metadata.Name.Value, c.Name, c.State == "Running"})
		}
	}
	return all
}

// findFailedPod returns the newest pod of a CronJob that has failed since the last success, or nil.
func (s *Set) findFailedPod(namespace string, schedule model.SnapshotSchedule) (newest *podObject) {
	since := schedule.Last
	for _, pods := range [][]podObject{s.jobPods, s.pods} {
		for i := range pods {
			o := &pods[i]
			created := time.Time(o.Metadata.CreationTimestamp.Value)
			if created.After(since) && o.isPodOf(namespace, schedule.CronJob) && len(o.logsOfFailure()) > 0 {
				newest, since = o, created
			}
		}
	}
	return newest
}

// failedJob returns the last failed Job of a schedule, with the logs that were read.
func (s *Set) failedJob(namespace string, schedule model.SnapshotSchedule) model.FailedJob {
	if o := s.findFailedPod(namespace, schedule); o != nil {
		read := slices.DeleteFunc(slices.SortedFunc(slices.Values(s.logs[o.Metadata.key()]), compareLogs), func(l model.Log) bool {
			return len(l.Entries) == 0
		})
		if len(read) > 0 {
			return model.FailedJob{Pod: o.Metadata.Name.Value, Logs: read}
		}
	}
	return s.savedJobs[namespace+"/"+schedule.CronJob].FailedJob
}

// readFailedJobs reads the logs of the last failed Job of each late CronJob. A schedule that is on time costs no request. If a read
// fails, the cause stays unknown.
func (c *Server) readFailedJobs(ctx context.Context, s *Set) {
	ctx, cancel := context.WithTimeout(ctx, logsTimeout)
	defer cancel()
	r, isListed, late := &causeReading{Server: c, set: s}, map[string]bool{}, 0
	for i := range s.cronJobs {
		o := &s.cronJobs[i]
		namespace, schedule := o.Metadata.Namespace.Value, o.schedule()
		isLate := len(backups.FindDelays(backups.Timing{Schedule: &schedule}, s.at)) > 0
		if !o.mayTakeSnapshots() || schedule.Suspended || !isLate || !s.hasClusterOf(o) {
			continue
		}
		if late++; late > maxExplainedCronJobs {
			return
		}
		if !isListed[namespace] {
			isListed[namespace] = true
			// A separate Set takes the problems, because another application's Job must not make the cluster's facts incomplete.
			_ = collect(&Set{}, c.list(ctx, apiCore, namespace, "pods", labelJobName), &s.jobPods)
		}
		if pod := s.findFailedPod(namespace, schedule); pod != nil {
			for _, of := range pod.logsOfFailure() {
				r.log(ctx, of)
			}
		}
	}
}

// hasClusterOf reports whether the pods of the cluster that a CronJob saves were read.
func (s *Set) hasClusterOf(o *cronJobObject) bool {
	named := othersSnapshots.FindStringSubmatch(o.Metadata.Name.Value)
	for key := range s.podsRead {
		isOwn := o.Metadata.Annotations.Value[v1alpha1.AnnotationSnapshotOf] == key.Argument()
		if key.Namespace == o.Metadata.Namespace.Value && (isOwn || (named != nil && named[1] == key.Name)) {
			return true
		}
	}
	return false
}

// savedJob is the log of a Job whose pod is not in the files.
type savedJob struct {
	model.FailedJob
	// name orders the Jobs, because a Job's name ends with the time at which the Job was scheduled.
	name string
}

// jobSuffix matches what follows a CronJob's name in the name of a log file or its folder: the Job's time, the pod's suffix and extensions.
var jobSuffix = regexp.MustCompile(`^(?:-\d+(?:-[a-z0-9]{5})?)?(?:[._].*)?$`)

// addJobLog keeps a log that is named after a snapshot CronJob, or after one of its Jobs or pods. It reports whether the log is such a log.
func (f *fileSink) addJobLog(l *savedLog) bool {
	folders := strings.Split(filepath.ToSlash(l.File), "/")
	names := append([]string{l.Pod}, folders[max(0, len(folders)-2):]...)
	var owners []string
	var job string
	for i := range f.set.cronJobs {
		o := &f.set.cronJobs[i]
		for _, name := range names {
			if rest, ok := strings.CutPrefix(name, o.Metadata.Name.Value); ok && jobSuffix.MatchString(rest) && o.mayTakeSnapshots() {
				owners, job = append(owners, o.Metadata.key()), name
				break
			}
		}
	}
	if len(owners) > 1 {
		owners = slices.DeleteFunc(owners, func(key string) bool {
			namespace, _, _ := strings.Cut(key, "/")
			return namespace != l.Namespace && !slices.Contains(folders, namespace)
		})
	}
	if len(owners) != 1 {
		return false
	}
	if f.set.savedJobs == nil {
		f.set.savedJobs = map[string]savedJob{}
	}
	saved := f.set.savedJobs[owners[0]]
	if job > saved.name {
		saved = savedJob{name: job}
	}
	if job == saved.name && len(l.entries) > 0 {
		saved.Logs = append(saved.Logs, model.Log{Entries: l.entries})
	}
	f.set.savedJobs[owners[0]] = saved
	return true
}
