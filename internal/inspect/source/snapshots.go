package source

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	groupBatch = "batch"
	apiBatch   = "apis/batch/v1"
)

// cronJobObject is a CronJob that may save the snapshots of a cluster.
type cronJobObject struct {
	Metadata objectMeta                   `json:"metadata"`
	Spec     lenient[batchv1.CronJobSpec] `json:"spec"`
	Status   lax[struct {
		LastSuccessfulTime lax[instant] `json:"lastSuccessfulTime"`
	}] `json:"status"`
}

// mentionsEtcd reports whether a container of the CronJob has a sign of etcd. Another application of the same release often has the cluster's name.
func (o *cronJobObject) mentionsEtcd() bool {
	pod := o.Spec.Value.JobTemplate.Spec.Template.Spec
	var words []string
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		words = slices.Concat(words, []string{c.Name, c.Image}, c.Command, c.Args)
		for _, v := range c.Env {
			words = append(words, v.Name, v.Value)
		}
	}
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(strings.ToLower(word), "etcd") })
}

// listCronJobs starts listing CronJobs. There is no selector, because Bitnami's chart labels only the pods of its snapshot CronJob.
func (c *Server) listCronJobs(ctx context.Context, namespace string) *listing {
	return c.list(ctx, apiBatch, namespace, "cronjobs", "")
}

// bucketArg matches only URLs that need no shell quoting, because the URL appears in suggested commands.
var bucketArg = regexp.MustCompile(`^--bucket=(s3://[\w./=+@-]+)$`)

// schedule converts the CronJob to a snapshot schedule.
func (o *cronJobObject) schedule() model.SnapshotSchedule {
	spec := o.Spec.Value
	s := model.SnapshotSchedule{
		CronJob: o.Metadata.Name.Value, Cron: spec.Schedule, Suspended: ptr.Deref(spec.Suspend, false),
		Created: time.Time(o.Metadata.CreationTimestamp.Value), Last: time.Time(o.Status.Value.LastSuccessfulTime.Value),
	}
	for _, v := range spec.JobTemplate.Spec.Template.Spec.Volumes {
		s.Claim = cmp.Or(claimOf(v), s.Claim)
	}
	for _, c := range spec.JobTemplate.Spec.Template.Spec.Containers {
		for _, arg := range c.Args {
			if m := bucketArg.FindStringSubmatch(arg); m != nil {
				s.Bucket = m[1]
			}
		}
	}
	since := s.Last
	if since.IsZero() {
		since = s.Created
	}
	if since.IsZero() {
		return s
	}
	s.Due, s.Interval, _ = estimate.NextRun(s.Cron, ptr.Deref(spec.TimeZone, ""), since) // Both stay unknown for an invalid schedule.
	return s
}

// othersSnapshots matches the names of snapshot CronJobs from other software. The first group is the cluster's name.
var othersSnapshots = regexp.MustCompile(`^(.+)-(?:snapshot(?:s|ter)?|backups?)$`)

// schedules assigns the snapshot CronJobs to their clusters. If a cluster has several, the CronJob with the most recent success is used.
func (b *builder) schedules() {
	if len(b.cronJobs) == 0 {
		return
	}
	of := map[string]model.SnapshotSchedule{} // by NAMESPACE/CLUSTER
	for i := range b.cronJobs {
		o := &b.cronJobs[i]
		cluster := o.Metadata.Namespace.Value + "/" + o.Metadata.Annotations.Value[v1alpha1.AnnotationSnapshotOf]
		next := o.schedule()
		isOwn := o.Metadata.Annotations.Value[v1alpha1.AnnotationSnapshotOf] != ""
		if name := othersSnapshots.FindStringSubmatch(next.CronJob); name != nil && !isOwn && o.mentionsEtcd() {
			// The location and format of this CronJob's snapshots are unknown.
			cluster, next.Claim, next.Bucket = o.Metadata.Namespace.Value+"/other/"+name[1], "", ""
		}
		if s, known := of[cluster]; !known || next.Last.After(s.Last) {
			of[cluster] = next
		}
	}
	for key, c := range b.clusters {
		s, known := of[key.Namespace+"/"+key.Argument()]
		if !known {
			s, known = of[key.Namespace+"/other/"+key.Name]
			known = known && !s.Suspended // Some suspended CronJobs are only templates for Jobs.
		}
		if known {
			c.Schedule = model.Known(s, model.SourceWorkload, b.readAt)
			c.FailedSnapshot = b.failedJob(key.Namespace, s)
		}
	}
}
