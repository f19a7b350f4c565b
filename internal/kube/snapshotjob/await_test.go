package snapshotjob

import (
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestJobIsNotAwaitedForEver: a Job whose pod is not created or does not start says why.
func TestJobIsNotAwaitedForEver(t *testing.T) {
	job := &batchv1.Job{Name: "main-snapshot", UID: "job", CreationTimestamp: metav1.Now()}
	failed := job.DeepCopy()
	failed.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobFailed, Status: corev1.ConditionTrue, Message: "past its deadline"}}
	unscheduled := corev1.Pod{CreationTimestamp: job.CreationTimestamp}
	unscheduled.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "no node"}}
	c := &kubeclient.Clients{Core: fake.NewClientset(&corev1.Event{InvolvedObject: corev1.ObjectReference{UID: "job"}, Message: "exceeded quota"}).CoreV1()}
	for name, test := range map[string]struct {
		job   *batchv1.Job
		pods  []corev1.Pod
		age   time.Duration
		ends  bool
		words string
	}{
		"just created":       {job, nil, time.Second, false, ""},
		"its pod is refused": {job, nil, 30 * time.Second, true, "exceeded quota"},
		"no image":           {job, []corev1.Pod{*kubetest.WaitingFor("ErrImagePull", 0)}, 30 * time.Second, true, "cannot be pulled"},
		"no node yet":        {job, []corev1.Pod{unscheduled}, time.Minute, false, "no node"},
		"no node at all":     {job, []corev1.Pod{unscheduled}, 4 * time.Minute, true, "no node"},
		"its pod is gone":    {failed, nil, time.Second, true, "past its deadline"},
	} {
		o, stuck, err := New(c).evaluateJob(t.Context(), test.job, test.pods, time.Now().Add(test.age))
		if err != nil || (o.Ended || stuck) != test.ends || o.Succeeded || !strings.Contains(o.Message, test.words) {
			t.Errorf("%s: %+v, stuck %t: %v", name, o, stuck, err)
		}
	}
}
