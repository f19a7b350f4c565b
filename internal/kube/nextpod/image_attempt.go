package nextpod

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A trial consists of attempts, and each attempt is a new pod. The kubelet would retry too, but waits for up to five minutes, and keeps
// reporting the old error during a slow pull.

const (
	// labelTrial has the key of the trial that a pod belongs to.
	labelTrial = "etcdmember.github.io/image-trial"
	// annotationSubject marks the pods that try something else than the replacement pods.
	annotationSubject = "etcdmember.github.io/image-trial-of"
	// annotationAttempt numbers the pods of a trial.
	annotationAttempt = "etcdmember.github.io/attempt"
	// annotationFailures counts the attempts that have failed in a row before this pod, and annotationFailure has the last error.
	annotationFailures = "etcdmember.github.io/failed-attempts"
	annotationFailure  = "etcdmember.github.io/last-failure"
)

const (
	// definiteFailures is how many attempts must fail in a row. A registry may fail once.
	definiteFailures = 2
	// firstRetryAfter and laterRetriesAfter are the age at which a failed attempt is repeated.
	firstRetryAfter, laterRetriesAfter = 5 * time.Second, 30 * time.Second
	// pullTimeout is how long a task waits for a result.
	pullTimeout = 2 * time.Minute
	// successValidFor is how long a pull counts after the task has begun. An image can be withdrawn during a roll.
	successValidFor = time.Minute
	// skipValidFor is how long an attempt without a result is not repeated, so that a task waits only once for each member.
	skipValidFor = 10 * time.Minute
)

// attempt is the state of one pod of a trial. The zero value means that there is no pod.
type attempt struct {
	pod  *corev1.Pod
	pull worker.Pull
	now  time.Time
	// number counts the pods of the trial, and failedBefore the failed attempts that directly precede this one.
	number, failedBefore int
}

func newAttempt(pod *corev1.Pod, now time.Time) attempt {
	a := attempt{pod: pod, pull: worker.PullOf(pod), now: now}
	a.number, _ = strconv.Atoi(pod.Annotations[annotationAttempt])
	a.failedBefore, _ = strconv.Atoi(pod.Annotations[annotationFailures])
	return a
}

// lastAttempt returns the newest attempt of a trial.
func lastAttempt(pods []corev1.Pod, key string, now time.Time) (last attempt) {
	for i := range pods {
		if a := newAttempt(&pods[i], now); pods[i].Labels[labelTrial] == key && (last.pod == nil || a.number > last.number) {
			last = a
		}
	}
	return last
}

func (a attempt) age() time.Duration { return a.now.Sub(a.pod.CreationTimestamp.Time) }

// hasEnded reports whether the pod will pull no more images, for example because the kubelet has rejected it on a full node.
func (a attempt) hasEnded() bool {
	return kubeclient.PodFinished(a.pod) || a.pod.DeletionTimestamp != nil
}

// failures returns how many attempts have failed in a row, including this one, and the last error.
func (a attempt) failures() (count int, last string) {
	switch {
	case a.pull.Done:
		return 0, ""
	case a.pull.Permanent:
		return max(a.failedBefore+1, definiteFailures), a.pull.Failure
	case a.pull.Failure != "":
		return a.failedBefore + 1, a.pull.Failure
	}
	return a.failedBefore, a.pod.Annotations[annotationFailure]
}

// next returns what the pod of the following attempt records.
func (a attempt) next() (number, failures int, failure string) {
	if a.pod == nil {
		return 1, 0, ""
	}
	failures, failure = a.failures()
	return a.number + 1, failures, failure
}

// needsRetry reports whether a new pod should replace this one. Before a task has begun, a success does not expire, because the task needs
// the successes of all nodes at once. On a slow control plane, the first would expire before the last is read.
func (a attempt) needsRetry(hasBegun bool) bool {
	switch failures, _ := a.failures(); {
	case a.pull.Done:
		return hasBegun && a.now.Sub(cmp.Or(a.pull.DoneAt, a.pod.CreationTimestamp.Add(pullTimeout))) > successValidFor
	case failures >= definiteFailures && (a.pull.Failure != "" || a.hasEnded()):
		return a.age() > laterRetriesAfter
	case a.pull.Failure != "":
		return a.age() > firstRetryAfter
	}
	return a.age() > skipValidFor
}

// result returns what the trial has shown. A definite failure stands until an attempt succeeds.
func (a attempt) result() model.ImageTrial {
	switch failures, failure := a.failures(); {
	case a.pull.Done:
		return model.ImageTrial{}
	case failures >= definiteFailures:
		return model.ImageTrial{Failure: failure}
	case a.hasEnded():
		return model.ImageTrial{Skipped: fmt.Sprintf("pod %s has ended: %s", a.pod.Name, cmp.Or(a.pod.Status.Message, a.pod.Status.Reason, "the pod was deleted"))}
	case a.age() > pullTimeout && a.pull.Failure == "":
		return model.ImageTrial{Skipped: fmt.Sprintf("pod %s has not pulled the images within %s", a.pod.Name, pullTimeout)}
	}
	return model.ImageTrial{Pod: a.pod.Name}
}

// resultWithoutRetry is the result of a failed attempt if no other pod can be created. The kubelet's own retry then counts as the second attempt.
func (a attempt) resultWithoutRetry() model.ImageTrial {
	if a.pull.Failure != "" && a.age() > worker.StartRetriedFor {
		return model.ImageTrial{Failure: a.pull.Failure}
	}
	return a.result()
}
