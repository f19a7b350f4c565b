package worker

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
)

// Reports are the lines of a worker's log that are JSON. See helperpod.Log.
type Reports [][]byte

// ReadReports returns the reports among the last lines of a worker's log. It fails if the log is unreadable, or is silent although the agent repeats
// its last line. The timeout is for a kubelet that the API server cannot reach.
func (c *Client) ReadReports(ctx context.Context, pod *corev1.Pod, lines int64, timeout time.Duration) (Reports, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	options := &corev1.PodLogOptions{Container: pod.Annotations[AnnotationOwnContainer], TailLines: &lines, LimitBytes: new(int64(4 << 20))}
	running := ownStatus(pod).State.Running
	mustRepeat := agentVersion(pod) >= helperpod.RepeatingVersion && running != nil && time.Since(running.StartedAt.Time) > helperpod.MaxSilence
	if mustRepeat {
		options.SinceSeconds = new(int64(helperpod.MaxSilence / time.Second))
	}
	log, err := c.api.Core.Pods(pod.Namespace).GetLogs(pod.Name, options).DoRaw(ctx)
	reports := slices.DeleteFunc(slices.Collect(bytes.Lines(log)), func(line []byte) bool { return !json.Valid(line) })
	if err == nil && mustRepeat && len(reports) == 0 {
		err = fmt.Errorf("the log of pod %s/%s has been silent for %s", pod.Namespace, pod.Name, helperpod.MaxSilence)
	}
	return reports, err
}

// Last returns the last report that is of a type, and is wanted. It returns nil if there is none.
func Last[T any](reports Reports, isWanted func(T) bool) *T {
	for _, line := range slices.Backward(reports) {
		if report := new(T); json.Unmarshal(line, report) == nil && isWanted(*report) {
			return report
		}
	}
	return nil
}
