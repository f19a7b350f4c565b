// Package listserver is a fake API server for list requests. Tests use it to check which lists are requested, and how refusals are
// reported. For a real API server, use package apiserver.
package listserver

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"
)

// Server serves a given set of objects.
type Server struct {
	URL string
	// Log is returned as the log of every container.
	Log string

	mu       sync.Mutex
	objects  map[string][]map[string]any // by resource
	refused  map[string]int
	before   map[string]func()
	requests []string
	server   *httptest.Server
}

// Start serves the YAML objects until the test ends. A druid resource without objects is treated as not installed.
func Start(t testing.TB, objects string) *Server {
	t.Helper()
	s := &Server{objects: map[string][]map[string]any{}, refused: map[string]int{}, before: map[string]func(){}}
	s.Set(t, objects)
	s.server = httptest.NewServer(s)
	s.URL = s.server.URL
	t.Cleanup(s.Stop)
	return s
}

// Stop closes the listener.
func (s *Server) Stop() { s.server.Close() }

// Set replaces the objects.
func (s *Server) Set(t testing.TB, objects string) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.objects)
	for document := range strings.SplitSeq(objects, "\n---\n") {
		var o map[string]any
		if err := yaml.Unmarshal([]byte(document), &o); err != nil {
			t.Fatalf("%v: %s", err, document)
		}
		if kind, _ := o["kind"].(string); kind != "" {
			resource := strings.Replace(strings.ToLower(kind)+"s", "classs", "classes", 1)
			s.objects[resource] = append(s.objects[resource], o)
		}
	}
}

// Refuse makes list requests fail with an HTTP status. list is a resource, or a specific request such as "pods in all namespaces". Status 0
// makes the requests succeed, even for a resource that was not installed.
func (s *Server) Refuse(list string, status int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refused[list] = status
}

// Before calls a function when a resource is listed. The request then hangs until the client disconnects.
func (s *Server) Before(resource string, do func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.before[resource] = do
}

// Requests returns the sorted requests since the previous call, such as "pods in ns" or "pods in all namespaces".
func (s *Server) Requests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	requests := s.requests
	s.requests = nil
	slices.Sort(requests)
	return requests
}

// Kubeconfig writes a kubeconfig and returns the file's name.
func (s *Server) Kubeconfig(t testing.TB) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "kubeconfig")
	config := fmt.Sprintf("{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, namespace: ns}}], clusters: [{name: c, cluster: {server: %q}}]}", s.URL)
	if err := os.WriteFile(file, []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// ServeHTTP answers a request.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	resource, namespace, where := parts[len(parts)-1], "", "all namespaces"
	if i := slices.Index(parts, "namespaces"); i >= 0 && i+1 < len(parts) {
		namespace = parts[i+1]
		where = namespace
	}
	s.mu.Lock()
	before := s.before[resource]
	s.mu.Unlock()
	if before != nil {
		before()
		<-r.Context().Done()
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests = append(s.requests, resource+" in "+where)
	status, told := s.refused[resource+" in "+where]
	if !told {
		status, told = s.refused[resource]
	}
	all, installed := s.objects[resource]
	if !told && !installed && (strings.Contains(r.URL.Path, "druid") || strings.Contains(r.URL.Path, "operator.etcd.io")) {
		status = http.StatusNotFound
	}
	if status != 0 {
		refuse(w, status, resource)
		return
	}
	if len(parts) > 1 && parts[len(parts)-2] == "deployments" { // No test has more than one Deployment.
		if deployments := s.objects["deployments"]; len(deployments) > 0 {
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(deployments[0])
		} else {
			refuse(w, http.StatusNotFound, resource)
		}
		return
	}
	if resource == "log" {
		_, _ = w.Write([]byte(s.Log))
		return
	}
	selector, err := labels.Parse(r.URL.Query().Get("labelSelector"))
	if err != nil {
		refuse(w, http.StatusBadRequest, resource)
		return
	}
	list := map[string]any{"apiVersion": "v1", "kind": "List", "metadata": map[string]any{}}
	items := []any{}
	for _, o := range all {
		var meta struct {
			Metadata struct {
				Namespace string            `json:"namespace"`
				Labels    map[string]string `json:"labels"`
			} `json:"metadata"`
		}
		convert(o, &meta)
		if (namespace == "" || namespace == meta.Metadata.Namespace) && selector.Matches(labels.Set(meta.Metadata.Labels)) {
			items = append(items, o)
		}
	}
	list["items"] = items
	switch isProtobuf := strings.Contains(r.Header.Get("Accept"), "protobuf"); {
	case isProtobuf && resource == "leases":
		answer(w, list, &coordinationv1.LeaseList{})
	case isProtobuf && resource == "statefulsets":
		answer(w, list, &appsv1.StatefulSetList{})
	default:
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(list)
	}
}

func refuse(w http.ResponseWriter, status int, resource string) {
	reasons := map[int]string{http.StatusForbidden: "Forbidden", http.StatusNotFound: "NotFound", http.StatusBadRequest: "BadRequest"}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{
		"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": status, "reason": reasons[status],
		"message": resource + " is refused",
	})
}

// answer writes a protobuf response.
func answer(w http.ResponseWriter, list any, typed interface{ Marshal() ([]byte, error) }) {
	convert(list, typed)
	raw, err := typed.Marshal()
	if err == nil {
		raw, err = (&runtime.Unknown{Raw: raw}).Marshal()
	}
	if err != nil {
		w.WriteHeader(http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/vnd.kubernetes.protobuf")
	_, _ = w.Write(append([]byte("k8s\x00"), raw...))
}

// convert converts a value through JSON, and omits fields that do not fit.
func convert(from, to any) {
	raw, err := json.Marshal(from)
	if err == nil {
		_ = json.Unmarshal(raw, to)
	}
}
