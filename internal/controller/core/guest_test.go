package core

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// bareHost is a manager that has only the address of an API server, and keeps the last runnable that was added.
type bareHost struct {
	manager.Manager
	url   string
	added manager.Runnable
}

func (h *bareHost) GetConfig() *rest.Config   { return &rest.Config{Host: h.url} }
func (*bareHost) GetHTTPClient() *http.Client { return http.DefaultClient }

func (h *bareHost) Add(r manager.Runnable) error {
	h.added = r
	return nil
}

func TestRecordExpiresAfterReconcilersStop(t *testing.T) {
	broken := errors.New("broken")
	for name, fail := range map[string]func(*bareHost, *guestManager) error{
		"a reconciler stops": func(host *bareHost, guest *guestManager) error {
			added := guest.Add(manager.RunnableFunc(func(context.Context) error { return broken }))
			return errors.Join(added, host.added.Start(t.Context()))
		},
		"the setup fails": func(_ *bareHost, guest *guestManager) error {
			return (&lateSetup{mgr: guest, register: func() error { return broken }}).Start(t.Context())
		},
	} {
		var renewals atomic.Int32
		api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			renewals.Add(1)
			w.Header().Set("Content-Type", "application/json")
			_, _ = w.Write([]byte(`{"apiVersion":"v1","kind":"ConfigMap"}`))
		}))
		t.Cleanup(api.Close)
		host := &bareHost{url: api.URL}
		guest := &guestManager{Manager: host}
		recorder := &hostRecorder{mgr: guest, user: "system:serviceaccount:garden:host"}
		err := errors.Join(recorder.write(t.Context()), fail(host, guest), recorder.write(t.Context()))
		if err != nil || renewals.Load() != 1 {
			t.Errorf("%s: got %d renewals and the error %v, want only the renewal before the failure", name, renewals.Load(), err)
		}
	}
}
