package source

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// LogOf identifies the log of a container. Previous selects the run before the last restart.
type LogOf struct {
	Namespace, Pod, Container string
	Previous                  bool
}

// addLog parses the last logs.MaxBytes of a log, and keeps only a few kilobytes. An earlier log of the same run is replaced.
func (s *Set) addLog(of LogOf, text []byte) {
	s.putLog(of, model.Log{Entries: logs.Parse(string(text[max(0, len(text)-logs.MaxBytes-1):]))})
}

// addUnreadLog notes why a log could not be read.
func (s *Set) addUnreadLog(of LogOf, why string) { s.putLog(of, model.Log{Unread: logs.Quote(why)}) }

func (s *Set) putLog(of LogOf, log model.Log) {
	if s.logs == nil {
		s.logs = map[string][]model.Log{}
	}
	log.Container, log.Previous = of.Container, of.Previous
	pod := of.Namespace + "/" + of.Pod
	others := slices.DeleteFunc(s.logs[pod], func(l model.Log) bool { return l.Container == of.Container && l.Previous == of.Previous })
	s.logs[pod] = append(others, log)
}

// withLogs adds the pods' logs to the members. Members from a report keep the logs with which they were originally evaluated.
func (s *Set) withLogs(clusters []model.Cluster) []model.Cluster {
	isOfInit := map[LogOf]bool{}
	for i := range s.pods {
		for _, of := range s.pods[i].logsOfCompletedInit() {
			isOfInit[of] = true
		}
	}
	for _, c := range clusters {
		for i := range c.Members {
			m := &c.Members[i]
			if len(m.Logs)+len(m.InitLogs) > 0 {
				continue
			}
			for _, l := range slices.SortedFunc(slices.Values(s.logs[c.Key.Namespace+"/"+m.Pod]), compareLogs) {
				if isOfInit[LogOf{Namespace: c.Key.Namespace, Pod: m.Pod, Container: l.Container}] {
					m.InitLogs = append(m.InitLogs, l)
				} else {
					m.Logs = append(m.Logs, l)
				}
			}
		}
	}
	return clusters
}

func compareLogs(a, b model.Log) int {
	return cmp.Compare(a.Container+strconv.FormatBool(a.Previous), b.Container+strconv.FormatBool(b.Previous))
}

// logsOfCompletedInit returns the logs of the init containers that have succeeded.
func (o *podObject) logsOfCompletedInit() (all []LogOf) {
	for _, status := range o.Status.Value.InitContainerStatuses {
		if c := withState(model.Container{}, status); c.State == "Terminated" && c.Last.ExitCode == 0 {
			all = append(all, LogOf{Namespace: o.Metadata.Namespace.Value, Pod: o.Metadata.Name.Value, Container: c.Name})
		}
	}
	return all
}

const (
	// logsTimeout is the timeout for reading all logs, so that an unresponsive kubelet does not block the verdict.
	logsTimeout = 5 * time.Second
	// recentRestartWindow is how long after a restart the logs of a running container are still read.
	recentRestartWindow = time.Hour
)

// logsOfTrouble returns the logs that can explain why a pod is not ready, or why containers have restarted.
func (o *podObject) logsOfTrouble(now time.Time) []LogOf {
	p, st := o.pod(), o.Status.Value
	if !p.Deleting.IsZero() || (p.Ready != "True" && p.ContainersReady == "True") { // The pod is terminating, or the kubelet is gone.
		return nil
	}
	var all []LogOf
	for _, status := range slices.Concat(st.InitContainerStatuses, st.ContainerStatuses) {
		c := withState(model.Container{}, status)
		of := LogOf{Namespace: o.Metadata.Namespace.Value, Pod: o.Metadata.Name.Value, Container: c.Name}
		if c.State == "Terminated" && c.Last.ExitCode == 0 && c.Name != p.Etcd.Name {
			continue // an init container that has succeeded
		}
		// Ready containers of an unready pod are included, because the unready container may be waiting for them, as with etcd-druid's
		// sidecar.
		runsAgain := c.State == "Running" && now.Sub(c.Last.Time) < recentRestartWindow
		restarted := !c.Last.Time.IsZero() && (c.State == "Waiting" || runsAgain)
		if c.State == "Terminated" || (c.State == "Running" && (p.Ready != "True" || restarted)) {
			all = append(all, of)
		}
		if of.Previous = true; restarted {
			all = append(all, of)
		}
	}
	// An init container can succeed and still leave etcd unable to start.
	if len(all) > 0 && !p.Etcd.Ready {
		all = append(all, o.logsOfCompletedInit()...)
	}
	return all
}

// log reads the end of a log.
func (r *causeReading) log(ctx context.Context, of LogOf) {
	const most = 8 * logs.MaxBytes
	text, err := r.Log(ctx, of, logs.MaxLines, most)
	if len(text) >= most { // The byte limit cut off the newest lines, so request fewer lines.
		text, err = r.Log(ctx, of, 30, most)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case apierrors.IsForbidden(err):
		r.skipIfDenied(err, "Logs", of.Namespace, "errors in the members' logs")
		r.set.addUnreadLog(of, "you may not get pods/log in namespace "+of.Namespace)
	case err != nil && ctx.Err() != nil:
		r.set.addUnreadLog(of, "the kubelet did not send the log within "+logsTimeout.String())
	case err != nil:
		r.set.addUnreadLog(of, errors.Unwrap(err).Error())
	case bytes.HasPrefix(text, []byte("unable to retrieve container logs")), bytes.HasPrefix(text, []byte("failed to try resolving symlinks")):
		// The kubelet reports these errors with status 200.
		r.set.addUnreadLog(of, "the kubelet no longer has the log")
	default:
		r.set.addLog(of, text)
	}
}

// Log reads the last lines of a log, truncated to limit bytes.
func (c *Server) Log(ctx context.Context, of LogOf, lines, limit int64) ([]byte, error) {
	request := c.client.Get().AbsPath("/"+apiCore).Namespace(of.Namespace).Resource("pods").Name(of.Pod).SubResource("log").
		Param("container", of.Container).Param("tailLines", strconv.FormatInt(lines, 10)).Param("limitBytes", strconv.FormatInt(limit, 10))
	if of.Previous {
		request.Param("previous", "true")
	}
	result := request.Do(ctx)
	raw, err := result.Raw()
	if err != nil {
		return nil, fmt.Errorf("can't read the log of container %s in pod %s/%s: %w", of.Container, of.Namespace, of.Pod, result.Error())
	}
	return raw, nil
}

// Version returns the version of Kubernetes.
func (c *Server) Version(ctx context.Context) (string, error) {
	raw, err := c.client.Get().AbsPath("/version").Do(ctx).Raw()
	var version struct {
		GitVersion string `json:"gitVersion"`
	}
	if err == nil {
		err = json.Unmarshal(raw, &version)
	}
	if err != nil {
		return "", fmt.Errorf("can't read the version of Kubernetes: %w", err)
	}
	return version.GitVersion, nil
}
