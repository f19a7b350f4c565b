package cli

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"strings"
	"testing"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// Binding retained volumes to new PVCs stops all members, which must be able to start again.
func TestDoctorTriesNextPod(t *testing.T) {
	const volume = "\n---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-N}, spec: {persistentVolumeReclaimPolicy: Retain}}"
	const owner = "uid: pod-N, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: plain, uid: set, controller: true}],"
	objects := strings.Replace(setOfServingPods, "command: [etcd]", "command: [etcd], envFrom: [{configMapRef: {name: settings}}]", 1) +
		servingPods(`, deletionTimestamp: "2027-01-05T09:59:00Z"`)
	for _, n := range []string{"0", "1", "2"} {
		objects = strings.Replace(objects, "uid: pod-"+n+",", strings.ReplaceAll(owner, "-N", "-"+n), 1) + strings.ReplaceAll(volume, "-N", "-"+n)
	}
	const stop = "bind the volumes"
	file, server := saveAndServe(t, objects)
	cluster, intact := serveConfigMap(t, server, http.StatusNotFound), serveConfigMap(t, server, http.StatusOK)
	for name, tc := range map[string]struct{ source, want, forbidden string }{
		"a missing ConfigMap":   {cluster, "the replacement pod lacks ConfigMap settings", stop},
		"an existing ConfigMap": {intact, stop, "NextPodFails"},
		"a file":                {file, "(this needs new pods to start, which is not confirmed)", "NextPodFails"},
	} {
		got := given(t, "", "doctor", "plain", "-n", "ns", "-o", "wide", tc.source)
		if text := strings.Join(strings.Fields(got.stdout), " "); !strings.Contains(text, tc.want) || strings.Contains(text, tc.forbidden) {
			t.Errorf("with %s, want %q and not %q in:\n%s%s", name, tc.want, tc.forbidden, got.stdout, got.stderr)
		}
	}
}

// serveConfigMap returns the flag for a proxy that responds to requests for a ConfigMap with a status, and gives lists of pods their kind.
func serveConfigMap(t *testing.T, kubeconfigFlag string, status int) string {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", strings.TrimPrefix(kubeconfigFlag, "--kubeconfig="))
	if err != nil {
		t.Fatal(err)
	}
	target, err := url.Parse(config.Host)
	if err != nil {
		t.Fatal(err)
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		response := httptest.NewRecorder()
		httputil.NewSingleHostReverseProxy(target).ServeHTTP(response, r)
		code, body := response.Code, response.Body.Bytes()
		switch {
		case strings.Contains(r.URL.Path, "/configmaps/"):
			code, body = status, []byte(`{"apiVersion":"v1","kind":"ConfigMap"}`)
		case path.Base(r.URL.Path) == "pods":
			body = bytes.Replace(body, []byte(`"kind":"List"`), []byte(`"kind":"PodList"`), 1)
		}
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Date", response.Header().Get("Date"))
		w.WriteHeader(code)
		_, _ = w.Write(body)
	}))
	t.Cleanup(proxy.Close)
	return "--kubeconfig=" + (&listserver.Server{URL: proxy.URL}).Kubeconfig(t)
}
