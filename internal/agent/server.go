package agent

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// newHandler serves /healthz, /readyz and /metrics. They report on the agent, which can be healthy while etcd is down. The exception is
// /readyz in run mode, which reports on the member and is the pod's readiness probe. A PodDisruptionBudget must not count learners or
// waiting members.
func newHandler(c *core, m *metrics, runsEtcd bool) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) {
		if !c.isObserving(time.Now()) {
			http.Error(w, fmt.Sprintf("no observation of etcd has ended within %s: the agent is stuck", observeWithin), http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, "ok")
	})
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		if runsEtcd {
			if ok, why := c.isServing(); !ok {
				http.Error(w, "the member does not serve: "+why, http.StatusServiceUnavailable)
				return
			} else if !c.isObserving(time.Now()) {
				http.Error(w, "the agent is stuck and cannot tell whether the member serves", http.StatusServiceUnavailable)
				return
			}
			fmt.Fprintln(w, "ok: the member votes and serves linearizable reads")
			return
		}
		switch name := c.member(); {
		case name == "":
			http.Error(w, "waiting for the EtcdMember of this pod. Create the EtcdMember with: "+adoptCommand(c.namespace).String(), http.StatusServiceUnavailable)
		case !c.isPublished():
			http.Error(w, fmt.Sprintf("nothing has been published to EtcdMember %s yet", name), http.StatusServiceUnavailable)
		case !c.isCurrent(time.Now()):
			http.Error(w, fmt.Sprintf("the status of EtcdMember %s is out of date: publishing fails", name), http.StatusServiceUnavailable)
		default:
			fmt.Fprintf(w, "ok: publishing to EtcdMember %s\n", name)
		}
	})
	mux.Handle("GET /metrics", promhttp.HandlerFor(m.registry, promhttp.HandlerOpts{}))
	return mux
}

// serve serves until the context ends.
func serve(ctx context.Context, listener net.Listener, handler http.Handler) error {
	server := &http.Server{Handler: handler, ReadHeaderTimeout: 5 * time.Second}
	stop := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stop()
	if err := server.Serve(listener); err != nil && !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving health and metrics: %w", err)
	}
	return nil
}
