package agent

import (
	"context"
	"time"

	"github.com/go-logr/logr"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// beatEvery is how often the Lease is renewed.
	beatEvery = 20 * time.Second
	// beatFor is how long a renewal is valid. Two renewals may fail before readers treat the status as stale.
	beatFor = 60 * time.Second
	// beatRetry is how soon a renewal that failed is tried again.
	beatRetry = 10 * time.Second
	// beatComplainEvery is how often a Lease that can't be renewed is logged.
	beatComplainEvery = time.Minute
)

// leaseRenewer renews a Lease that exists. It never creates one.
type leaseRenewer interface {
	RenewLease(ctx context.Context, name string, spec coordinationv1.LeaseSpec) error
}

// heartbeat renews the member's Lease. A fresh Lease shows that the publisher works and that the published status is current.
type heartbeat struct {
	core    *core
	api     leaseRenewer
	metrics *metrics
	log     logr.Logger
	// holder identifies the agent in the Lease: the pod and its UID.
	holder string

	// last is the Lease that was last renewed.
	last       string
	complained time.Time
}

// run renews until the context ends. It checks every second whether the status is current, so that readers need not wait for the next regular
// renewal.
func (h *heartbeat) run(ctx context.Context) {
	for withheld := false; ; {
		delay := time.Second
		member := h.core.member()
		switch current := member != "" && h.core.isCurrent(time.Now()); {
		case current:
			withheld, delay = false, h.beat(ctx, member)
		case member != "" && h.last != "" && !withheld:
			withheld = true
			h.metrics.renewed("withheld")
			h.log.Info("Not renewing the heartbeat: the published status is out of date", "lease", h.last)
		}
		if !sleep.For(ctx, delay) {
			return
		}
	}
}

// beat renews the Lease once, and returns the delay until the next renewal.
func (h *heartbeat) beat(ctx context.Context, member string) time.Duration {
	begun := time.Now()
	call, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	name := v1alpha1.HeartbeatLeaseName(member)
	now, seconds := metav1.NowMicro(), int32(beatFor/time.Second)
	err := h.api.RenewLease(call, name, coordinationv1.LeaseSpec{HolderIdentity: &h.holder, LeaseDurationSeconds: &seconds, RenewTime: &now})
	if err == nil || ctx.Err() == nil {
		h.core.setHeartbeat(err == nil)
	}
	switch {
	case err == nil:
		h.metrics.renewed("ok")
		h.last = name
	case ctx.Err() != nil:
	case apierrors.IsNotFound(err):
		h.metrics.renewed("missing")
		h.logFailure(err, name, "There is no heartbeat Lease. Create the Lease with: "+adoptCommand(h.core.namespace).String())
	default:
		h.metrics.renewed("error")
		h.logFailure(err, name, "Renewing the heartbeat failed")
		return jitter(beatRetry)
	}
	return beatEvery - time.Since(begun)
}

func (h *heartbeat) logFailure(err error, lease, text string) {
	if time.Since(h.complained) < beatComplainEvery {
		return
	}
	h.complained = time.Now()
	h.log.Error(err, text, "lease", lease)
}
