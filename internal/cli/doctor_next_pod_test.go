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

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// Binding retained volumes to new PVCs stops all members, which must be able to start again.
func TestDoctorTriesNextPod(t *testing.T) {
	const volume = "\n---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-N}, spec: {persistentVolumeReclaimPolicy: Retain, " +
		"nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-N]}]}]}}}}" +
		"\n---\n{apiVersion: v1, kind: Node, metadata: {name: node-N, labels: {kubernetes.io/hostname: node-N}}, spec: {unschedulable: false}, " +
		"status: {conditions: [{type: Ready, status: 'True'}]}}"
	const owner = "uid: pod-N, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: plain, uid: set, controller: true}],"
	objects := strings.Replace(setOfServingPods, "command: [etcd]", "command: [etcd], envFrom: [{configMapRef: {name: settings}}]", 1) +
		servingPods(`, deletionTimestamp: "2027-01-05T09:59:00Z"`)
	for _, n := range []string{"0", "1", "2"} {
		objects = strings.Replace(objects, "uid: pod-"+n+",", strings.ReplaceAll(owner, "-N", "-"+n), 1) + strings.ReplaceAll(volume, "-N", "-"+n)
	}
	const stop = "bind the volumes"
	file, server := saveAndServe(t, objects)
	cluster, intact := serveConfigMap(t, server, http.StatusNotFound), serveConfigMap(t, server, http.StatusOK)
	_, cordoned := saveAndServe(t, strings.ReplaceAll(objects, "unschedulable: false", "unschedulable: true"))
	for name, tc := range map[string]struct{ source, want, forbidden string }{
		"a missing ConfigMap":   {cluster, "the replacement pod lacks ConfigMap settings", stop},
		"an existing ConfigMap": {intact, stop, "NextPodFails"},
		"cordoned nodes":        {serveConfigMap(t, cordoned, http.StatusOK), "no node fits plain-0", stop},
		"a file":                {file, "(this needs new pods to start, which is not confirmed)", "NextPodFails"},
	} {
		got := given(t, "", "doctor", "plain", "-n", "ns", "-o", "wide", tc.source)
		if text := strings.Join(strings.Fields(got.stdout), " "); !strings.Contains(text, tc.want) || strings.Contains(text, tc.forbidden) {
			t.Errorf("with %s, want %q and not %q in:\n%s%s", name, tc.want, tc.forbidden, got.stdout, got.stderr)
		}
	}
}

// Two members have their old volumes on new PVCs, and the third member has a new volume that is older than those PVCs.
func TestDataIsAsOldAsItsVolume(t *testing.T) {
	objects := setOfServingPods + servingPods("")
	for n, times := range map[string][2]string{"0": {"09:59", "08:00"}, "1": {"09:50", "09:50"}, "2": {"09:59", "08:00"}} {
		uid := "earlier-" + n
		if times[0] == times[1] {
			uid = "claim-" + n
		}
		objects = strings.Replace(objects, "claim-"+n+`, creationTimestamp: "2026-12-01T10:00`, "claim-"+n+`, creationTimestamp: "2027-01-05T`+times[0], 1)
		objects = strings.Replace(objects, "pv-"+n, "pvc-"+uid, 1) +
			"\n---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: pvc-" + uid + `, creationTimestamp: "2027-01-05T` + times[1] + `:00Z"}}`
	}
	objects = strings.ReplaceAll(objects, "2026-12-01T10:00", "2027-01-05T08:00")
	for label, isReported := range map[string]bool{"": false, "labels: {" + v1alpha1.LabelArchiveOf + ": plain}, ": true} {
		_, cluster := saveAndServe(t, strings.ReplaceAll(objects, "{name: pvc-earlier", "{"+label+"name: pvc-earlier"))
		got := given(t, "", "doctor", "plain", "-n", "ns", "-o", "wide", "--live=false", cluster)
		if text := strings.Join(strings.Fields(got.stdout), " "); strings.Contains(text, "no longer has the earlier data") != isReported {
			t.Errorf("with the volumes' %q, got:\n%s%s", label, got.stdout, got.stderr)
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
