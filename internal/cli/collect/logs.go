package collect

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// maxLog limits the bytes of one log in a report, and maxLogs limits the total.
	maxLog, maxLogs = 1 << 20, 256 << 20
	// logsAtOnce is how many logs are read at the same time.
	logsAtOnce = 8
)

// addLogs adds the log tail of every container in the pods of members and controllers. For a restarted container, the previous log is added
// too.
func (o *collector) addLogs(ctx context.Context, clusters []model.Cluster) {
	ctx, cancel := context.WithTimeoutCause(ctx, readTimeout, fmt.Errorf("all logs together took more than %s", readTimeout))
	defer cancel()
	var mu sync.Mutex
	var g errgroup.Group
	g.SetLimit(logsAtOnce)
	size := 0
	var files []report.File
	for _, of := range o.logs() {
		g.Go(func() error {
			log, err := o.Server.Log(ctx, of, o.LogLines, maxLog)
			if isController(o.Objects.all[objectID{"Pod", of.Namespace, of.Pod}]) {
				log = aboutClusters(log, clusters)
			}
			if err == nil {
				log = o.redact.Log(log)
			}
			mu.Lock()
			defer mu.Unlock()
			switch size += len(log); {
			case err != nil && ctx.Err() != nil:
				o.gaps = append(o.gaps, fmt.Sprintf("the log of container %s in pod %s: %v", of.Container, of.Pod, context.Cause(ctx)))
			case err != nil:
				o.gaps = append(o.gaps, err.Error())
			case size > maxLogs:
				o.gaps = append(o.gaps, fmt.Sprintf("the log of container %s in pod %s: all logs have more than %d MiB", of.Container, of.Pod, maxLogs>>20))
			default:
				files = append(files, report.File{Name: LogFile(of), Content: log})
			}
			return nil
		})
	}
	_ = g.Wait() // no request returns an error
	slices.SortFunc(files, func(a, b report.File) int { return strings.Compare(a.Name, b.Name) })
	slices.Sort(o.gaps)
	o.files = append(o.files, files...)
}

// namespaceField is the key and value with which operators log a namespace, as JSON or as text.
var namespaceField = regexp.MustCompile(`\bnamespace"?[:=] ?"([a-z0-9-]+)"`)

// aboutClusters drops the lines of an operator's log that concern only other namespaces. On a Gardener seed, those namespaces belong to
// other tenants.
func aboutClusters(log []byte, clusters []model.Cluster) (kept []byte) {
	ours := func(match [][]byte) bool {
		return slices.ContainsFunc(clusters, func(c model.Cluster) bool { return c.Key.Namespace == string(match[1]) })
	}
	for line := range bytes.Lines(log) {
		if named := namespaceField.FindAllSubmatch(line, -1); named == nil || slices.ContainsFunc(named, ours) {
			kept = append(kept, line...)
		}
	}
	return kept
}

// LogFile is the name of a log in a report.
func LogFile(of source.LogOf) string {
	name := "logs/" + of.Namespace + "/" + of.Pod + "/" + of.Container
	if of.Previous {
		name += ".previous"
	}
	return name + ".log"
}

// logs returns the logs that exist according to the container statuses.
func (o *collector) logs() []source.LogOf {
	var all []source.LogOf
	for _, id := range o.pods {
		status, _ := o.Objects.all[id]["status"].(map[string]any)
		for _, field := range []string{"initContainerStatuses", "containerStatuses"} {
			containers, _ := status[field].([]any)
			for _, c := range containers {
				container, _ := c.(map[string]any)
				name, _ := container["name"].(string)
				of := source.LogOf{Namespace: id.namespace, Pod: id.name, Container: name}
				if hasState(container, "state", "running") || hasState(container, "state", "terminated") {
					all = append(all, of)
				}
				if of.Previous = true; hasState(container, "lastState", "terminated") {
					all = append(all, of)
				}
			}
		}
	}
	return all
}

func hasState(container map[string]any, field, state string) bool {
	states, _ := container[field].(map[string]any)
	return states[state] != nil
}
