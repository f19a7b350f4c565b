package source

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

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
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		Schedule    lax[string] `json:"schedule"`
		TimeZone    lax[string] `json:"timeZone"`
		Suspend     lax[bool]   `json:"suspend"`
		JobTemplate lax[struct {
			Spec lax[struct {
				Template lax[struct {
					Spec lax[struct {
						Containers     lax[[]lax[jobContainer]] `json:"containers"`
						InitContainers lax[[]lax[jobContainer]] `json:"initContainers"`
						Volumes        lax[[]lax[struct {
							Claim lax[struct {
								ClaimName lax[string] `json:"claimName"`
							}] `json:"persistentVolumeClaim"`
						}]] `json:"volumes"`
					}] `json:"spec"`
				}] `json:"template"`
			}] `json:"spec"`
		}] `json:"jobTemplate"`
	}] `json:"spec"`
	Status lax[struct {
		LastSuccessfulTime lax[instant] `json:"lastSuccessfulTime"`
	}] `json:"status"`
}

// jobContainer is a container of a CronJob's pods.
type jobContainer struct {
	Name    lax[string]   `json:"name"`
	Image   lax[string]   `json:"image"`
	Command lax[[]string] `json:"command"`
	Args    lax[[]string] `json:"args"`
	Env     lax[[]struct {
		Name  lax[string] `json:"name"`
		Value lax[string] `json:"value"`
	}] `json:"env"`
}

// mentionsEtcd reports whether a container of the CronJob has a sign of etcd. Another application of the same release often has the cluster's name.
func (o *cronJobObject) mentionsEtcd() bool {
	pod := o.Spec.Value.JobTemplate.Value.Spec.Value.Template.Value.Spec.Value
	var words []string
	for _, container := range slices.Concat(pod.InitContainers.Value, pod.Containers.Value) {
		c := container.Value
		words = slices.Concat(words, []string{c.Name.Value, c.Image.Value}, c.Command.Value, c.Args.Value)
		for _, v := range c.Env.Value {
			words = append(words, v.Name.Value, v.Value.Value)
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
		CronJob: o.Metadata.Name.Value, Cron: spec.Schedule.Value, Suspended: spec.Suspend.Value,
		Created: time.Time(o.Metadata.CreationTimestamp.Value), Last: time.Time(o.Status.Value.LastSuccessfulTime.Value),
	}
	for _, v := range spec.JobTemplate.Value.Spec.Value.Template.Value.Spec.Value.Volumes.Value {
		if name := v.Value.Claim.Value.ClaimName.Value; name != "" {
			s.Claim = name
		}
	}
	for _, c := range spec.JobTemplate.Value.Spec.Value.Template.Value.Spec.Value.Containers.Value {
		for _, arg := range c.Value.Args.Value {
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
	s.Due, s.Interval, _ = estimate.NextRun(s.Cron, spec.TimeZone.Value, since) // Both stay unknown for an invalid schedule.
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
