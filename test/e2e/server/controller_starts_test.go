package server

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestControllerStarts: what a controller needs before it acts.
func TestControllerStarts(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	t.Run("without the kinds, and without rights", s.controllerBlind)
	s.controllerPlace(t)
	t.Run("beside another one", s.controllerLeads)
}

type roundTripFunc func(*http.Request) (*http.Response, error)

func (f roundTripFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// controllerLeads: of two controllers one acts, and the other when that has gone.
func (s *apiServer) controllerLeads(t *testing.T) {
	leading := controller.ManagerOptions{LeaderElection: true, LeaderElectionNamespace: controllerSystem}
	holder := func() string {
		lease, err := s.Dynamic.Resource(e2e.Leases).Namespace(controllerSystem).Get(t.Context(), controller.LeaderElectionID, metav1.GetOptions{})
		if err != nil {
			return ""
		}
		id, _, _ := unstructured.NestedString(lease.Object, "spec", "holderIdentity")
		return id
	}
	stopFirst := startController(t, s.controllerConfig(t, "first"), leading, controller.Options{})
	ns := s.Namespace(t, "led")
	s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 1, withBootstrap))
	s.wantMembers(t, ns, "main-0")
	first := holder()
	var attempts atomic.Int32
	second := s.controllerConfig(t, "second")
	second.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripFunc(func(r *http.Request) (*http.Response, error) {
			if r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, "/leases/"+controller.LeaderElectionID) {
				attempts.Add(1)
			}
			return next.RoundTrip(r)
		})
	})
	startController(t, second, leading, controller.Options{})
	e2e.WaitFor(t, e2e.Settled, "the second controller has tried to lead, and tries again", func(context.Context) error {
		if attempts.Load() < 2 {
			return e2e.ErrNotYet
		}
		return nil
	})
	if now := holder(); now != first || first == "" {
		t.Fatalf("%q leads, and then %q while that lives", first, now)
	}
	s.scale(t, ns, e2e.StatefulSets, "main", "2")
	s.wantMembers(t, ns, "main-0", "main-1")
	// Each object was written once: by one.
	list, err := kubernetes.NewForConfigOrDie(s.Config).CoreV1().Events(ns).List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	created := map[string]int{}
	for _, e := range list.Items {
		if e.Reason == "MemberCreated" && e.Type == corev1.EventTypeNormal {
			created[e.Message] += max(1, int(e.Count))
		}
	}
	for message, n := range created {
		if n != 1 {
			t.Errorf("%s: %d times", message, n)
		}
	}
	stopFirst()
	s.scale(t, ns, e2e.StatefulSets, "main", "3")
	s.wantMembers(t, ns, "main-0", "main-1", "main-2")
	if now := holder(); now == first {
		t.Errorf("%q has stopped, and leads", now)
	}
}

// controllerBlind: a controller that finds no such kinds says so and ends; one that may not list them is not ready, and
// ends when it is told to.
func (s *apiServer) controllerBlind(t *testing.T) {
	access, err := clientcmd.LoadFromFile(s.Kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	for _, user := range access.AuthInfos {
		user.Impersonate = "nobody"
	}
	nobody := filepath.Join(t.TempDir(), "nobody")
	if err := clientcmd.WriteToFile(*access, nobody); err != nil {
		t.Fatal(err)
	}
	probes := apiserver.FreePort(t)
	ctx, cancel := context.WithCancel(t.Context())
	start := func() <-chan error {
		command := controller.NewCommand()
		command.SetArgs([]string{"--kubeconfig=" + nobody, "--metrics-bind-address=0", "--health-probe-bind-address=" + probes})
		ended := make(chan error, 1)
		go func() { ended <- command.ExecuteContext(ctx) }()
		return ended
	}
	end := func(ended <-chan error) error {
		select {
		case err := <-ended:
			return err
		case <-time.After(time.Minute):
			t.Fatal("it goes on")
			return nil
		}
	}

	if err := end(start()); err == nil || !strings.Contains(err.Error(), "kubectl etcdmember crd install") {
		t.Errorf("without the kinds it ended with %v", err)
	}
	if r := s.plugin(t, "crd", "install"); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	ended := start()
	e2e.Eventually(t, e2e.Settled, func() error {
		for path, want := range map[string]int{"/healthz": http.StatusOK, "/readyz": http.StatusInternalServerError} {
			answer, err := http.Get("http://" + probes + path)
			if err != nil {
				return err
			}
			_ = answer.Body.Close()
			if answer.StatusCode != want {
				return fmt.Errorf("%s answers %s, want %d", path, answer.Status, want)
			}
		}
		return nil
	})
	cancel()
	if err := end(ended); err != nil {
		t.Errorf("it ended with %v", err)
	}
}
