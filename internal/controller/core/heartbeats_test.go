package core

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestHeartbeats: heartbeats are judged by our own clock, and only after they were watched for long enough.
func TestHeartbeats(t *testing.T) {
	now := time.Now()
	pass := func(d time.Duration) { now = now.Add(d) }
	h := &Heartbeats{now: func() time.Time { return now }}
	h.init()
	m := &v1alpha1.EtcdMember{Namespace: "n", Name: "main-0"}
	m.Status.PublishedBy = &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent}
	lease := &coordinationv1.Lease{Namespace: "n", Name: "etcdmember-main-0"}
	renew := func(at time.Time) {
		renewed := metav1.NewMicroTime(at)
		lease.Spec.RenewTime = &renewed
		h.recordLease(lease.DeepCopy())
	}
	want := func(what string, want Liveness) {
		t.Helper()
		if got, again := h.livenessOf(m); got != want || got != Lost && again < 0 {
			t.Errorf("%s: %d, again in %s, want %d", what, got, again, want)
		}
	}

	// The agent's clock is years behind, which must not matter.
	renew(now.AddDate(-3, 0, 0))
	want("not watched at all", Undecided)
	pass(time.Hour)
	want("and not after an hour", Undecided)
	h.recordProbe(now, true)
	want("just begun", Undecided)
	pass(59 * time.Second)
	h.recordLease(lease.DeepCopy()) // a relist brings the same again
	want("59 s without a change", Undecided)
	pass(2 * time.Second)
	want("61 s without a change", Lost)
	renew(now.AddDate(-3, 0, 1))
	want("a change, whatever it says", Alive)
	pass(time.Minute)
	want("a minute later", Alive)
	pass(time.Second)
	want("a minute and a second later", Lost)

	// While the API server is away no heartbeat can be renewed.
	renew(now)
	pass(30 * time.Second)
	h.recordProbe(now, false)
	want("while it is away", Undecided)
	pass(10 * time.Minute)
	h.recordProbe(now, true)
	pass(30 * time.Second)
	want("30 s after it is back", Undecided)
	pass(31 * time.Second)
	want("61 s after it is back", Lost)

	// An observer has no Lease: its samples count.
	m.Status.PublishedBy.Type = v1alpha1.PublisherObserver
	want("never sampled", Lost)
	h.recordSample(namespacedName(m), now)
	want("sampled", Alive)
	pass(61 * time.Second)
	want("sampled a minute ago", Lost)

	if !h.hasEverRenewed(namespacedName(m)) {
		t.Error("it was renewed")
	}
	other := m.DeepCopy()
	other.Name = "main-1"
	if h.hasEverRenewed(namespacedName(other)) {
		t.Error("it was never renewed")
	}
}

// TestHeartbeatsBegin: a publisher that has just published, or was not sampled yet, is not lost, however old its Lease is.
func TestHeartbeatsBegin(t *testing.T) {
	now := time.Now()
	h := &Heartbeats{now: func() time.Time { return now }}
	h.init()
	h.recordProbe(now, true)
	lease := &coordinationv1.Lease{Namespace: "n", Name: "etcdmember-main-0"}
	h.recordLease(lease.DeepCopy())
	observed := lease.DeepCopy()
	observed.Name = "etcdmember-main-1"
	h.recordLease(observed)
	m := &v1alpha1.EtcdMember{Namespace: "n", Name: "main-0"}
	publish := func(by v1alpha1.PublisherType) {
		at := v1alpha1.NewMicroTime(now)
		m.Status.PublishedAt, m.Status.PublishedBy = &at, &v1alpha1.Publisher{Type: by}
	}
	want := func(what string, want Liveness) {
		t.Helper()
		if got, again := h.livenessOf(m); got != want || got != Lost && again < 0 {
			t.Errorf("%s: %d, again in %s, want %d", what, got, again, want)
		}
	}

	// Creating the volume and pulling the image took ten minutes. An agent publishes first, and then renews its heartbeat.
	now = now.Add(10 * time.Minute)
	publish(v1alpha1.PublisherAgent)
	want("its agent has just begun", Undecided)
	now = now.Add(time.Second)
	renewed := metav1.NewMicroTime(now)
	lease.Spec.RenewTime = &renewed
	h.recordLease(lease.DeepCopy())
	want("and beats", Alive)
	now = now.Add(time.Hour)
	want("it is gone", Lost)
	publish(v1alpha1.PublisherAgent)
	want("it is back", Undecided)
	now = now.Add(heartbeatGracePeriod)
	want("it has published once, and not renewed anything", Lost)

	// A new leader has watched the Leases, but does not know the former leader's samples.
	m.Name = "main-1"
	publish(v1alpha1.PublisherObserver)
	m.Status.PublishedBy.SamplingInterval = &metav1.Duration{Duration: 3 * time.Minute}
	want("not sampled yet", Undecided)
	now = now.Add(time.Minute)
	want("nor a minute later", Undecided)
	h.recordSample(namespacedName(m), now)
	want("sampled", Alive)
	now = now.Add(3 * time.Minute)
	want("it is sampled every three minutes", Alive)
	now = now.Add(61 * time.Second)
	want("it is sampled no more", Lost)
}

// TestReadyzForbidden: a refused readiness request proves that the API server answers. Otherwise no publisher would
// ever be reported as lost, and no cluster's conditions written, without any message.
func TestReadyzForbidden(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write([]byte(`{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Forbidden","code":403}`))
	}))
	defer server.Close()
	ready, err := readyz(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	if err := ready(t.Context()); err != nil {
		t.Errorf("it counts as away, for ever: %v", err)
	}
}
