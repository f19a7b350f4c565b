package source

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// podAPI is an API server with pods and StatefulSets, and no resources of druid.
type podAPI struct {
	pods []corev1.Pod
	sets []appsv1.StatefulSet
	// forbidden are the resources that may not be listed.
	forbidden []string
	// onlyJSON is true if the server cannot respond in protobuf.
	onlyJSON bool

	mu       sync.Mutex
	requests []string
	sent     int
	// selected are the lists of pods by selector, which a real server finds in its cache.
	selected map[string][]byte
}

func (a *podAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	resource := r.URL.Path[strings.LastIndexByte(r.URL.Path, '/')+1:]
	selector, err := labels.Parse(r.URL.Query().Get("labelSelector"))
	a.mu.Lock()
	defer a.mu.Unlock()
	a.requests = append(a.requests, resource+"?"+selector.String())
	status := func(code int, reason metav1.StatusReason) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(code)
		_ = json.NewEncoder(w).Encode(metav1.Status{APIVersion: "v1", Kind: "Status", Status: "Failure", Message: resource + " is refused", Reason: reason, Code: int32(code)})
	}
	switch {
	case err != nil:
		status(http.StatusBadRequest, metav1.StatusReasonBadRequest)
	case slices.Contains(a.forbidden, resource):
		status(http.StatusForbidden, metav1.StatusReasonForbidden)
	case resource == "pods":
		if selector.String() != "" && strings.Contains(selector.String(), "!") && r.URL.Query().Get("resourceVersion") != "0" {
			status(http.StatusBadRequest, metav1.StatusReasonBadRequest) // it would read all pods from its etcd
			return
		}
		raw := a.selected[selector.String()]
		if raw == nil {
			list := corev1.PodList{}
			for i := range a.pods {
				if selector.Matches(labels.Set(a.pods[i].Labels)) {
					list.Items = append(list.Items, a.pods[i])
				}
			}
			raw, _ = json.Marshal(list)
			a.selected[selector.String()] = raw
		}
		a.sent += len(raw)
		_, _ = w.Write(raw)
	case resource == "persistentvolumeclaims":
		_, _ = w.Write([]byte(`{"items": []}`))
	case a.onlyJSON && !strings.Contains(r.Header.Get("Accept"), "application/json"):
		status(http.StatusNotAcceptable, metav1.StatusReasonNotAcceptable)
	case a.onlyJSON && resource == "statefulsets":
		_ = json.NewEncoder(w).Encode(appsv1.StatefulSetList{Items: a.sets})
	case a.onlyJSON && resource == "leases":
		_, _ = w.Write([]byte(`{"items": []}`))
	case resource == "statefulsets":
		list := appsv1.StatefulSetList{Items: a.sets}
		raw, _ := list.Marshal()
		u := runtime.Unknown{Raw: raw}
		raw, _ = u.Marshal()
		_, _ = w.Write(append([]byte(protobufPrefix), raw...))
	case resource == "leases":
		raw, _ := (&runtime.Unknown{}).Marshal()
		_, _ = w.Write(append([]byte(protobufPrefix), raw...))
	default:
		status(http.StatusNotFound, metav1.StatusReasonNotFound)
	}
}

func etcdPod(namespace, name string, labels map[string]string, owner metav1.OwnerReference) corev1.Pod {
	yes := true
	owner.Controller = &yes
	return corev1.Pod{
		Namespace: namespace, Name: name, Labels: labels, OwnerReferences: []metav1.OwnerReference{owner},
		Spec:   corev1.PodSpec{NodeName: "cp-1", Containers: []corev1.Container{{Name: "etcd", Command: []string{"etcd", "--advertise-client-urls=https://10.0.0.1:2379"}}}},
		Status: corev1.PodStatus{Phase: corev1.PodRunning},
	}
}

// anyEtcd has a plain StatefulSet, a static pod, and as many pods that run something else.
func anyEtcd(foreign int) *podAPI {
	name := map[string]string{"app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": "main"}
	ofSet := map[string]string{appsv1.StatefulSetPodNameLabel: "main-0", "app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": "main"}
	a := &podAPI{
		selected: map[string][]byte{},
		pods: []corev1.Pod{
			etcdPod("app", "main-0", ofSet, metav1.OwnerReference{Kind: "StatefulSet", Name: "main"}),
			etcdPod("kube-system", "etcd-cp-1", map[string]string{"component": "etcd", "tier": "control-plane"}, metav1.OwnerReference{Kind: "Node", Name: "cp-1"}),
		},
		sets: []appsv1.StatefulSet{{
			Namespace: "app", Name: "main",
			Spec: appsv1.StatefulSetSpec{Selector: &metav1.LabelSelector{MatchLabels: name}, Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "etcd", Command: []string{"etcd"}}}}}},
		}, {Namespace: "app", Name: "web"}},
	}
	for i := range foreign {
		a.pods = append(a.pods, corev1.Pod{Namespace: "web", Name: fmt.Sprint("web-", i), Labels: map[string]string{"app": "web"}})
	}
	return a
}

func (a *podAPI) discover(t testing.TB) (*Set, error) {
	t.Helper()
	api := httptest.NewServer(a)
	t.Cleanup(api.Close)
	server, err := NewServer(&rest.Config{Host: api.URL})
	if err != nil {
		t.Fatal(err)
	}
	return server.Read(t.Context(), ReadOptions{Discover: true, Now: time.Now})
}

func TestServerWithoutProtobuf(t *testing.T) {
	a := anyEtcd(0)
	a.onlyJSON = true
	s, err := a.discover(t)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(s.statefulSets, func(o statefulSetObject) bool { return o.Metadata.Name.Value == "main" }) {
		t.Errorf("got the StatefulSets %+v, want main", s.statefulSets)
	}
}

func TestDiscover(t *testing.T) {
	a := anyEtcd(1000)
	s, err := a.discover(t)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, c := range s.Clusters() {
		for _, m := range c.Members {
			got = append(got, fmt.Sprint(c.Key.Namespace, " ", c.Key.Argument(), " ", m.Name, " ", m.ListedAs, " ", c.Unmanaged, " ", c.Access.TLS, " ", c.PodsRead))
		}
	}
	want := []string{"app sts/main main-0   false true", "kube-system etcd etcd-cp-1 cp-1 static pods true false"}
	if !slices.Equal(got, want) || len(s.Problems) != 0 {
		t.Errorf("%q, %v\nwant %q", got, s.Problems, want)
	}
	if len(s.pods) != 2 || slices.Contains(a.requests, "pods?") {
		t.Errorf("%d pods were sent, by %q", len(s.pods), a.requests)
	}
}

// TestStaticPodsAreOneCluster, even in a dump without the names of their nodes.
func TestStaticPodsAreOneCluster(t *testing.T) {
	pod := func(name, more string) string {
		return "apiVersion: v1\nkind: Pod\nmetadata: {name: " + name + ", namespace: kube-system, annotations: {kubernetes.io/config.mirror: x}" + more + "}\nspec: {containers: [{name: etcd, command: [etcd]}]}\n---\n"
	}
	s := read(t, pod("etcd-cp-1", "")+pod("etcd-cp-2", ", ownerReferences: [{kind: Node, name: cp-2, controller: true}]"))
	if c := s.Clusters(); len(c) != 1 || c[0].Key.Name != "etcd" || len(c[0].Members) != 2 || c[0].Unmanaged != model.StaticPods {
		t.Errorf("%+v", c)
	}
}

// TestDiscoverForbidden: who may not list pods everywhere still sees the clusters of StatefulSets.
func TestDiscoverForbidden(t *testing.T) {
	a := anyEtcd(0)
	a.forbidden = []string{"pods"}
	s, err := a.discover(t)
	if err != nil || len(s.Clusters()) != 1 || s.Clusters()[0].Key != (model.Key{Namespace: "app", Kind: model.KindStatefulSet, Name: "main"}) {
		t.Fatalf("%+v, %v", s, err)
	}
	if len(s.Problems) == 0 || !strings.Contains(s.Problems[0].Subject, "Pods") {
		t.Errorf("nothing is said about the pods: %+v", s.Problems)
	}
}

// BenchmarkDiscover finds all etcd clusters beside pods of other software. These cost the API server a look at the labels in its cache, and the client
// nothing.
func BenchmarkDiscover(b *testing.B) {
	for _, foreign := range []int{0, 50_000} {
		b.Run(fmt.Sprintf("foreign=%d", foreign), func(b *testing.B) {
			a := anyEtcd(foreign)
			if _, err := a.discover(b); err != nil {
				b.Fatal(err)
			}
			a.sent, a.requests = 0, nil
			b.ResetTimer()
			for range b.N {
				if s, err := a.discover(b); err != nil || len(s.pods) != 2 {
					b.Fatalf("%v", err)
				}
			}
			b.ReportMetric(float64(a.sent)/float64(b.N), "pod-bytes/op")
			b.ReportMetric(float64(len(a.requests))/float64(b.N), "requests/op")
		})
	}
}
