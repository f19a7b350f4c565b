package source

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestReadScriptLogs checks that the logs of a completed init container and of the last failed Job are read only if something fails.
func TestReadScriptLogs(t *testing.T) {
	const objects = `{"apiVersion": "v1", "kind": "List", "items": [
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "main", "namespace": "ns"},
 "spec": {"replicas": 1, "template": {"spec": {"containers": [{"name": "etcd"}]}}}, "status": {"replicas": 1}},
{"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "main-backup", "namespace": "ns"}, "status": {"lastSuccessfulTime": %q},
 "spec": {"schedule": "0 * * * *", "jobTemplate": {"spec": {"template": {"spec": {"containers": [{"name": "etcdctl"}]}}}}}},
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "main-0", "namespace": "ns"}, "spec": {"containers": [{"name": "etcd"}]},
 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": %q}],
  "initContainerStatuses": [{"name": "prepare", "ready": true, "state": {"terminated": {"exitCode": 0}}}],
  "containerStatuses": [{"name": "etcd", "ready": %v, "state": {"running": {}}}]}}]}`
	jobPod := func(job, created string) string {
		return fmt.Sprintf(`{"metadata": {"name": "%s-abcde", "namespace": "ns", "labels": {"job-name": %[1]q}, "creationTimestamp": "2026-12-01T%s:00Z"},
 "status": {"containerStatuses": [{"name": "etcdctl", "state": {"terminated": {"exitCode": 1}}}]}}`, job, created)
	}
	jobPods := []string{jobPod("main-backup-1", "10:00"), jobPod("main-backup-2", "11:00"), jobPod("shop-backup-3", "12:00")}
	for _, isHealthy := range []bool{true, false} {
		var mu sync.Mutex
		var requests []string
		api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			mu.Lock()
			defer mu.Unlock()
			requests = append(requests, r.URL.Path)
			switch {
			case strings.HasSuffix(r.URL.Path, "/log"):
				fmt.Fprintln(w, "the log of", r.URL.Query().Get("container"))
			case r.URL.Query().Get("labelSelector") == labelJobName:
				w.Header().Set("Content-Type", "application/json")
				fmt.Fprintf(w, `{"items": [%s]}`, strings.Join(jobPods, ","))
			default:
				w.WriteHeader(http.StatusNotFound)
			}
		}))
		defer api.Close()
		c, err := NewServer(&rest.Config{Host: api.URL, QPS: -1})
		if err != nil {
			t.Fatal(err)
		}
		key := model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
		s := &Set{at: time.Date(2026, 12, 1, 12, 30, 0, 0, time.UTC), podsRead: map[model.Key]bool{key: true}}
		text := fmt.Sprintf(objects, "2026-12-01T09:00:00Z", "False", false)
		if isHealthy {
			text = fmt.Sprintf(objects, "2026-12-01T12:00:00Z", "True", true)
		}
		if err := s.addJSON([]byte(text), "test"); err != nil {
			t.Fatal(err)
		}
		c.readCauses(t.Context(), s, map[model.Key]string{key: ""}, true)
		c.readFailedJobs(t.Context(), s)
		if isHealthy {
			if len(requests) > 0 {
				t.Errorf("a healthy cluster costs requests: %q", requests)
			}
			continue
		}
		cluster := s.Clusters(key)[0]
		has := func(all []model.Log, container string) bool {
			return len(all) == 1 && slices.Equal(all[0].Entries, []model.LogEntry{{Text: "the log of " + container}})
		}
		if m := cluster.Members[0]; !has(m.Logs, "etcd") || !has(m.InitLogs, "prepare") {
			t.Errorf("the member has the logs %+v and %+v", m.Logs, m.InitLogs)
		}
		if job := cluster.FailedSnapshot; job.Pod != "main-backup-2-abcde" || !has(job.Logs, "etcdctl") {
			t.Errorf("the failed Job is %+v", job)
		}
	}
}
