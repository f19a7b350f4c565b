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

// inTrouble is a set of three: main-0 serves, main-1 is on a node that is gone, main-2 waits for a volume of another one, and main-3 is missing.
const inTrouble = `{"apiVersion": "v1", "kind": "List", "items": [
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "main", "namespace": "ns"},
 "spec": {"replicas": 4, "template": {"spec": {"containers": [{"name": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}, "status": {"replicas": 3}},
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "main-0", "namespace": "ns"}, "spec": {"nodeName": "well", "containers": [{"name": "etcd"}]},
 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}},
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "main-1", "namespace": "ns"}, "spec": {"nodeName": "gone", "containers": [{"name": "etcd"}]},
 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}]}},
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "main-2", "namespace": "ns"},
 "spec": {"containers": [{"name": "etcd"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-main-2"}}]}, "status": {"phase": "Pending"}},
{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-main-2", "namespace": "ns"}, "spec": {"volumeName": "pv2"}}]}`

// TestReadCauses: only what is in trouble is asked about, by narrow queries, and without the right to ask there is an answer all the same.
func TestReadCauses(t *testing.T) {
	answers := map[string]string{
		"/api/v1/namespaces/ns/events involvedObject.kind=StatefulSet,involvedObject.name=main,type=Warning": `{"items": [{"type": "Warning", "reason": "FailedCreate", "message": "exceeded quota: q",
			"involvedObject": {"kind": "StatefulSet", "namespace": "ns", "name": "main"}, "lastTimestamp": "2026-12-01T12:00:00Z"}]}`,
		"/api/v1/namespaces/ns/events involvedObject.kind=Pod,involvedObject.name=main-1": `{"items": []}`,
		"/api/v1/namespaces/ns/events involvedObject.kind=Pod,involvedObject.name=main-2": `{"items": []}`,
		"/api/v1/nodes/gone": "",
		"/api/v1/persistentvolumes/pv2": `{"metadata": {"name": "pv2"}, "spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [
			{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["bm-03"]}]}]}}}}`,
		"/api/v1/nodes kubernetes.io/hostname in (bm-03)": `{"items": []}`,
	}
	for _, allowed := range []bool{true, false} {
		var mu sync.Mutex
		var asked []string
		api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			what := r.URL.Path
			if selector := r.URL.Query().Get("fieldSelector") + r.URL.Query().Get("labelSelector"); selector != "" {
				what += " " + selector
			}
			mu.Lock()
			asked = append(asked, what)
			mu.Unlock()
			w.Header().Set("Content-Type", "application/json")
			answer, known := answers[what]
			switch {
			case !allowed:
				w.WriteHeader(http.StatusForbidden)
				fmt.Fprint(w, `{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Forbidden", "code": 403}`)
			case !known || answer == "":
				w.WriteHeader(http.StatusNotFound)
				fmt.Fprint(w, `{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404}`)
			default:
				fmt.Fprint(w, answer)
			}
		}))
		defer api.Close()
		c, err := NewServer(&rest.Config{Host: api.URL, QPS: -1})
		if err != nil {
			t.Fatal(err)
		}
		key := model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
		s := &Set{at: time.Now(), podsRead: map[model.Key]bool{key: true}, claimsRead: map[model.Key]bool{key: true}}
		if err := s.addJSON([]byte(inTrouble), "test"); err != nil {
			t.Fatal(err)
		}
		c.readCauses(t.Context(), s, map[model.Key]string{key: ""}, false)
		cluster := s.Clusters(key)[0]
		if len(cluster.Members) != 3 || cluster.Members[0].NoNode || cluster.Members[1].NoNode != allowed || cluster.Members[2].Claim.Value.NoNode != allowed ||
			(cluster.Set.Value.Trouble.Message == "exceeded quota: q") != allowed {
			t.Errorf("allowed %v: %+v", allowed, cluster)
		}
		slices.Sort(asked)
		if want := len(answers); allowed && len(asked) != want {
			t.Errorf("%d requests, want %d: %q", len(asked), want, asked)
		}
	}
}

// TestReadLogs: logs are read only on request, and only those of a container that fails. Without the right, the member has the reason instead.
func TestReadLogs(t *testing.T) {
	const objects = `{"apiVersion": "v1", "kind": "List", "items": [
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "main", "namespace": "ns"},
 "spec": {"replicas": 2, "template": {"spec": {"containers": [{"name": "etcd"}]}}}, "status": {"replicas": 2}},
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "main-0", "namespace": "ns"}, "spec": {"containers": [{"name": "etcd"}]},
 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}], "containerStatuses": [{"name": "etcd", "ready": true, "state": {"running": {}}}]}},
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "main-1", "namespace": "ns"}, "spec": {"containers": [{"name": "etcd"}]},
 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}], "containerStatuses": [{"name": "etcd", "restartCount": 4,
  "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": {"exitCode": 1, "finishedAt": "2026-12-01T12:00:00Z"}}}]}}]}`
	const previous = "/api/v1/namespaces/ns/pods/main-1/log true"
	for name, tc := range map[string]struct {
		withLogs, allowed bool
		asked, got        string
	}{
		"not requested, as by the controller": {false, true, "", ""},
		"allowed":                             {true, true, previous, "panic: gremlins"},
		"forbidden":                           {true, false, previous, "you may not get pods/log in namespace ns"},
	} {
		t.Run(name, func(t *testing.T) {
			var mu sync.Mutex
			asked := ""
			api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				isLog := strings.HasSuffix(r.URL.Path, "/log")
				mu.Lock()
				defer mu.Unlock()
				if isLog {
					asked += r.URL.Path + " " + r.URL.Query().Get("previous")
				}
				if isLog && tc.allowed {
					fmt.Fprintln(w, "panic: gremlins")
				} else {
					w.WriteHeader(http.StatusForbidden)
				}
			}))
			defer api.Close()
			c, err := NewServer(&rest.Config{Host: api.URL, QPS: -1})
			if err != nil {
				t.Fatal(err)
			}
			key := model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
			s := &Set{at: time.Now(), podsRead: map[model.Key]bool{key: true}}
			if err := s.addJSON([]byte(objects), "test"); err != nil {
				t.Fatal(err)
			}
			c.readCauses(t.Context(), s, map[model.Key]string{key: ""}, tc.withLogs)
			got := ""
			for _, log := range s.Clusters(key)[0].Members[1].Logs {
				got += log.Unread
				for _, e := range log.Entries {
					got += e.Text
				}
			}
			mu.Lock()
			defer mu.Unlock()
			if asked != tc.asked || got != tc.got {
				t.Errorf("asked for %q and got %q, want %q and %q", asked, got, tc.asked, tc.got)
			}
		})
	}
}
