package restorepods

import (
	"cmp"
	"encoding/json"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// A worker reports to the controller through its container's termination message. Kubernetes shows that message only after the container has
// exited. The sender must keep running to serve the data, so its container exits once with the report, and is restarted. This file distinguishes
// reports from failures.

// These constants name the init container that copies a snapshot as its owner, and the destination of the copy.
const (
	fetchContainer        = "fetch-snapshot"
	fetchVolume, fetchDir = "etcdmember-snapshot", "/fetched"
)

// unreadableReport is the failure of a sender without a report. The arguments are the names of the pod and of its node.
const unreadableReport = "pod %s has built the data, but its report cannot be read. " +
	"Check that node %s keeps the termination message of a restarted container"

// addReport adds a worker's report to the worker's state. The sender's container exits once in order to report, which does not count as a
// failure.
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
