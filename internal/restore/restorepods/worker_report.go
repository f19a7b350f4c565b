package restorepods

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// A worker that ends reports through its container's termination message. The sender must keep running to serve the data, so the sender
// answers in the log. If that log cannot be read, the sender's container exits once with the report, and is restarted. This file distinguishes reports from
// failures.

// senderLogLines is how many lines of the sender's log are searched for its answer. etcd's tools write to that log too.
const senderLogLines, logTimeout = 1000, 3 * time.Second

// These constants name the init container that copies a snapshot as its owner, and the destination of the copy.
const (
	fetchContainer        = "fetch-snapshot"
	fetchVolume, fetchDir = "etcdmember-snapshot", "/fetched"
)

// unreadableReport is the failure of a sender without a report. The arguments are the names of the pod and of its node.
const unreadableReport = "pod %s has built the data, but its report cannot be read. " +
	"Check that node %s keeps the termination message of a restarted container"

// addReport adds a worker's report to the worker's state. An exit in order to report does not count as a failure.
func addReport(w *restore.Worker, pod *corev1.Pod) {
	text := cmp.Or(w.Result, w.Message)
	// If the snapshot could not be copied, the main container never runs, and only the init container has the reason.
	for _, c := range pod.Status.InitContainerStatuses {
		if ended := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); c.Name == fetchContainer && ended != nil && ended.ExitCode != 0 {
			text, w.Message, w.Failures = ended.Message, ended.Message, max(w.Failures, int(c.RestartCount))
		}
	}
	switch made := &w.Made; {
	// Text that is not JSON, such as a message from the kubelet, is left unchanged.
	case json.Unmarshal([]byte(text), made) != nil:
	case made.Source:
		w.Message, w.Failures = "", max(0, w.Failures-1)
	case made.Final:
		// Another attempt would fail in the same way, so do not wait for the remaining restarts.
		w.Message, w.NoRoom, w.Failures = made.Err, made.NoRoom, restore.MaxFailures
	case made.Err != "":
		w.Message = made.Err
	}
}

// maker returns the state of a Maker, without the answer in its log.
func (r *objects) maker(pod *corev1.Pod) restore.Worker {
	w, request := r.worker(pod), requestOf(pod)
	switch {
	case w.Ending:
		return w
	case request.Number == 0: // The results of an earlier release's pod do not count.
		return restore.Worker{Exists: true}
	}
	w.Work, w.Sender, w.Draft, w.IsSender = request.Work, request.Sender, request.Draft, hasRole(pod, roleSource)
	w.OldVolumesOf, w.IsSmall = pod.Annotations[annotationOldVolumesOf], pod.Annotations[annotationSmall] != ""
	w.HasEmptyDir = pod.Annotations[annotationEmptyDir] != ""
	// A restarted sender becomes ready only after reporting, so waiting would not bring a missing report.
	if request.ExitsToReport && w.Ready && w.Failures > 0 && !w.Made.Source {
		w.Failures, w.Message = restore.MaxFailures, fmt.Sprintf(unreadableReport, pod.Name, pod.Spec.NodeName)
	}
	return w
}

// addAnswer adds the report from the sender's log. An answer counts only if it comes from the present pod, and belongs to the latest request.
func (c *Client) addAnswer(ctx context.Context, r *objects, members []restore.Member) {
	for i := range members {
		w := &members[i].Maker
		if !w.IsSender || !w.Running || w.Work != restore.Build {
			continue
		}
		pod := &r.workers[slices.IndexFunc(r.workers, func(p corev1.Pod) bool { return makerFor(&p) == members[i].Name && hasRole(&p, roleSource) })]
		request := requestOf(pod)
		if request.ExitsToReport {
			continue
		}
		reports, err := c.workers.ReadReports(ctx, pod, senderLogLines, logTimeout)
		w.IsMute = err != nil
		if a := worker.Last(reports, func(a restore.Answer) bool { return a.Pod == string(pod.UID) && a.Number == request.Number }); a != nil {
			w.Made, w.Message = a.Made, ""
		}
	}
}
