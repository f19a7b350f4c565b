package snapshotjob

import (
	"context"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// bucketArgs returns the agent's arguments for a bucket. The URL has a separate flag, because an agent of an earlier release would treat a
// URL in --to as a directory and report success.
func (s *Snapshots) bucketArgs() []string {
	return append([]string{"--bucket=" + s.Bucket.String(), "--origin=" + s.Origin}, s.S3.Args()...)
}

// bucketEnv returns the environment variables with the bucket's CA and credentials. The kubelet reads the credentials from their Secret.
func (s *Snapshots) bucketEnv() []corev1.EnvVar {
	var env []corev1.EnvVar
	for _, name := range slices.Sorted(maps.Keys(location.SecretKeys)) {
		if name == location.EnvCA && s.S3.CA != "" {
			env = append(env, corev1.EnvVar{Name: name, Value: s.S3.CA})
		} else if s.S3.Secret != "" {
			env = append(env, fromSecret(name, s.S3.Secret, location.SecretKeys[name]))
		}
	}
	return env
}

// Schedule is where and when a CronJob saves snapshots.
type Schedule struct {
	Cluster model.Key
	CronJob string
	To      location.Location
	S3      location.S3
	// Origin marks the CronJob's snapshots in a bucket.
	Origin string
	// Cron, TimeZone and Suspended are from the CronJob's spec.
	Cron, TimeZone string
	Suspended      bool
	// Image is the agent's image in the CronJob. PullSecret is the last of its pull Secrets, and may be empty.
	Image, PullSecret string
	// Keep is the number of snapshots that the CronJob keeps, or 0 if it keeps all.
	Keep int
	// Succeeded is when a run last succeeded, or zero if none has.
	Succeeded time.Time
}

// Following returns the schedule as it applies to a snapshot from a directory. It returns nil if the CronJob does not save there. Without a
// snapshot that has a time, the result says only when the CronJob last succeeded.
func (s Schedule) Following(dir location.Location, newest *v1alpha1.RestoreSnapshot) *model.SnapshotSchedule {
	if s.To.Kind == "" || s.To != dir {
		return nil
	}
	m := &model.SnapshotSchedule{CronJob: s.CronJob, Cron: s.Cron, Suspended: s.Suspended, Last: s.Succeeded}
	if newest.TakenAt != nil {
		m.Last = newest.TakenAt.Time
		m.Due, m.Interval, _ = estimate.NextRun(s.Cron, s.TimeZone, m.Last) // An invalid schedule has no due time.
	}
	return m
}

// ScheduleOf reads the CronJob of a cluster. To is zero if the CronJob does not save that cluster's snapshots.
func (c *Client) ScheduleOf(ctx context.Context, cluster model.Key) (Schedule, error) {
	s := Schedule{Cluster: cluster, CronJob: CronJobName(cluster)}
	job, err := c.readCronJob(ctx, cluster)
	if job == nil {
		return s, err
	}
	pod := &job.Spec.JobTemplate.Spec.Template.Spec
	s.To, s.S3, s.Origin = destination(pod)
	if s.Keep = keepIn(pod); job.Status.LastSuccessfulTime != nil {
		s.Succeeded = job.Status.LastSuccessfulTime.Time
	}
	if s.Image = worker.AgentImageIn(pod); len(pod.ImagePullSecrets) > 0 {
		s.PullSecret = pod.ImagePullSecrets[len(pod.ImagePullSecrets)-1].Name
	}
	s.Cron, s.TimeZone, s.Suspended = job.Spec.Schedule, ptr.Deref(job.Spec.TimeZone, ""), ptr.Deref(job.Spec.Suspend, false)
	return s, nil
}

// ReadScheduleOnClaim returns Schedule.Following for a directory on a PVC. It also returns nil if the CronJob is missing or may not be read.
func (c *Client) ReadScheduleOnClaim(ctx context.Context, cluster model.Key, claim, dir string,
	newest *v1alpha1.RestoreSnapshot) (*model.SnapshotSchedule, error) {
	s, err := c.ScheduleOf(ctx, cluster)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, nil
	}
	return s.Following(location.Location{Kind: location.Claim, Name: claim, Path: dir}, newest), err
}

// keepIn returns the value of --keep in a pod spec that newPod built, or 0 if there is no valid value.
func keepIn(pod *corev1.PodSpec) int {
	keep, _ := strconv.Atoi(flagOf(pod, "keep"))
	return max(0, keep)
}

func newArgsParser() *pflag.FlagSet {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	flags.SetOutput(io.Discard)
	return flags
}

// destination parses the location of the snapshots from a pod spec that newPod built.
func destination(pod *corev1.PodSpec) (to location.Location, s3 location.S3, origin string) {
	flags := newArgsParser()
	s3.AddFlags(flags)
	flags.StringVar(&origin, "origin", "", "")
	url, dir := flags.String("bucket", "", ""), flags.String("to", "", "")
	if flags.Parse(pod.Containers[0].Args) != nil {
		return to, s3, origin
	}
	for _, v := range pod.Volumes {
		if claim := v.PersistentVolumeClaim; claim != nil {
			*url = "pvc/" + claim.ClaimName + strings.TrimPrefix(*dir, snapshotDir)
		}
	}
	for _, v := range pod.Containers[0].Env {
		if v.Name == location.EnvCA {
			s3.CA = v.Value
		}
		if from := v.ValueFrom; v.Name == location.EnvKeyID && from != nil && from.SecretKeyRef != nil {
			s3.Secret = from.SecretKeyRef.Name
		}
	}
	to, _ = location.Parse(*url, location.Claim, location.Bucket) // Zero if a manual edit has made the location invalid.
	return to, s3, origin
}
