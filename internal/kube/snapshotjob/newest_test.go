package snapshotjob

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestRecordedReport(t *testing.T) {
	key, noon := model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "main"}, time.Date(2027, 1, 5, 12, 0, 0, 0, time.UTC)
	report := Report{Cluster: "main", Location: "pvc/backups", File: "main.db", Revision: 7, Auth: "users", Started: noon, Finished: noon}
	after := func(seconds time.Duration) *metav1.Time { return new(metav1.NewTime(noon.Add(seconds * time.Second))) }
	for name, c := range map[string]struct {
		claim  string
		status batchv1.CronJobStatus
		want   string
	}{
		"the last success":        {"backups", batchv1.CronJobStatus{LastScheduleTime: after(-5), LastSuccessfulTime: after(3)}, "7 users "},
		"a later failure":         {"backups", batchv1.CronJobStatus{LastScheduleTime: after(55), LastSuccessfulTime: after(3)}, "7 users "},
		"a later success":         {"backups", batchv1.CronJobStatus{LastSuccessfulTime: after(3600)}, "0  the pod of its last Job is gone"},
		"a success within 1m":     {"backups", batchv1.CronJobStatus{LastScheduleTime: after(55), LastSuccessfulTime: after(59)}, "0  the pod of its last Job is gone"},
		"a report on another PVC": {"other", batchv1.CronJobStatus{LastSuccessfulTime: after(3)}, "0  the pod of its last Job is gone"},
	} {
		job := (&Snapshots{Cluster: key, Claim: c.claim, Image: "agent"}).CronJob("@hourly")
		text, _ := json.Marshal(report)
		job.Status, job.Annotations[v1alpha1.AnnotationNewestSnapshot] = c.status, string(text)
		s, err := New(kubetest.Answering(t, func(*http.Request) any { return job })).ReadNewest(t.Context(), key, nil)
		if err != nil || fmt.Sprintf("%d %s %s", s.Revision, s.Auth, s.Unknown) != c.want {
			t.Errorf("%s: got %+v and error %v, want %q", name, s, err, c.want)
		}
	}
}

func TestReadNewest(t *testing.T) {
	key, noon := model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "main"}, time.Date(2027, 1, 5, 12, 0, 0, 0, time.UTC)
	onClaim := &Snapshots{Cluster: key, Claim: "backups", Dir: "nightly", Image: "agent"}
	inBucket := &Snapshots{Cluster: key, Bucket: location.Location{Kind: location.Bucket, Name: "bucket", Path: "etcd"}, Image: "agent"}
	ended := func(s *Snapshots, hour int, code int32) corev1.Pod {
		template, at := s.Job().Spec.Template, metav1.NewTime(noon.Add(time.Duration(hour)*time.Hour))
		message := fmt.Sprintf(`{"file":"dir/main-%d.db","revision":%d}`, hour, 100+hour)
		end := &corev1.ContainerStateTerminated{ExitCode: code, Message: message, StartedAt: at, FinishedAt: at}
		pod := corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: container, State: corev1.ContainerState{Terminated: end}}}
		return pod
	}
	for name, c := range map[string]struct {
		schedule *Snapshots
		// succeeded is the hour of the CronJob's last success, or 0. code is the API server's error, or 0.
		succeeded int
		code      int32
		pods      []corev1.Pod
		want      string
	}{
		"the last success":  {onClaim, 2, 0, []corev1.Pod{ended(onClaim, 2, 0), ended(onClaim, 1, 0), ended(onClaim, 3, 1)}, "pvc/backups/nightly main-2.db 102 "},
		"a bucket":          {inBucket, 1, 0, []corev1.Pod{ended(inBucket, 1, 0), ended(onClaim, 2, 0)}, "s3://bucket/etcd main-1.db 101 "},
		"only an older pod": {onClaim, 2, 0, []corev1.Pod{ended(onClaim, 1, 0)}, "pvc/backups/nightly  0 the pod of its last Job is gone"},
		"no success so far": {onClaim, 0, 0, []corev1.Pod{ended(onClaim, 1, 1)}, ""},
		"no CronJob":        {onClaim, 0, http.StatusNotFound, []corev1.Pod{ended(onClaim, 1, 0)}, ""},
		"a denied request":  {onClaim, 0, http.StatusForbidden, nil, "  0 the controller may not get the CronJob"},
	} {
		api := kubetest.Answering(t, func(*http.Request) any {
			if c.code != 0 {
				return metav1.Status{APIVersion: "v1", Kind: "Status", Status: metav1.StatusFailure, Code: c.code}
			}
			job := c.schedule.CronJob("@hourly")
			if c.succeeded > 0 {
				job.Status.LastSuccessfulTime = new(metav1.NewTime(noon.Add(time.Duration(c.succeeded)*time.Hour + time.Second)))
			}
			return job
		})
		got := ""
		s, err := New(api).ReadNewest(t.Context(), key, c.pods)
		if s != nil {
			got = fmt.Sprintf("%s %s %d %s", s.Location, s.File, s.Revision, s.Unknown)
		}
		if got != c.want || err != nil {
			t.Errorf("%s: got %q and error %v, want %q", name, got, err, c.want)
		}
	}
}
