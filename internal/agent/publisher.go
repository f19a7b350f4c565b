package agent

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// These limits of the publisher apply regardless of what the member and the API server do.
const (
	// publishBurst is how many writes may be sent without delay. The burst is enough for a member that loses its data and rejoins.
	publishBurst = 20
	// publishEvery sets the long-term rate of 240 writes per hour.
	publishEvery = 15 * time.Second
	// retryFirst and retryMost bound the delay after a failed write. It doubles, and is shortened by up to a half at random.
	retryFirst, retryMost = 500 * time.Millisecond, 30 * time.Second
	// callTimeout limits one call to the API server.
	callTimeout = 10 * time.Second
)

// statusWriter applies the status of one EtcdMember, and returns the resulting object.
type statusWriter interface {
	ApplyStatus(ctx context.Context, member *v1alpha1.EtcdMember) (*v1alpha1.EtcdMember, error)
}

// publisher writes the status when core says so.
type publisher struct {
	core    *core
	api     statusWriter
	metrics *metrics
	log     logr.Logger
	// wake is signalled when core may have something new.
	wake <-chan struct{}
	// gone is called when the object is gone or was replaced.
	gone func()

	// lost names a field that the API server dropped from the last write.
	lost string
}

// run publishes until the context ends. Changes that occur during a write or an outage of the API server are combined into one later write,
// which includes all their transitions.
func (p *publisher) run(ctx context.Context) {
	limiter := rate.NewLimiter(rate.Every(publishEvery), publishBurst)
	failures := 0
	for {
		why, before := p.core.plan(time.Now())
		if why == "" {
			failures = 0 // The change that could not be published has been reverted, or another writer has published it.
			if !sleep.Until(ctx, p.wake, before) {
				return
			}
			continue
		}
		// The draft is made after waiting, and so has the newest changes.
		if err := limiter.Wait(ctx); err != nil {
			return
		}
		err := p.publish(ctx, why)
		switch {
		case err == nil:
			if failures > 0 {
				p.log.Info("Publishing works again", "failures", failures)
			}
			failures = 0
		case ctx.Err() != nil:
			return
		default:
			failures++
			delay := backoff(failures)
			p.logFailure(err, failures, delay)
			if !sleep.For(ctx, delay) {
				return
			}
		}
	}
}

// publish makes one write.
func (p *publisher) publish(ctx context.Context, why string) error {
	draft, ok := p.core.draft(time.Now())
	if !ok {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	begun := time.Now()
	result, err := p.api.ApplyStatus(ctx, draft)
	p.metrics.published(why, err, time.Since(begun))
	switch {
	case apierrors.IsNotFound(err):
		p.forget(draft)
		return nil
	case err != nil:
		return fmt.Errorf("publishing the status of EtcdMember %s/%s: %w", draft.Namespace, draft.Name, err)
	case result.UID != draft.UID:
		p.forget(draft)
		return nil
	}
	if lost := p.core.published(draft, result, time.Now()); lost != p.lost {
		p.lost = lost
		if lost != "" {
			p.log.Error(nil, "The API server does not keep what is published, because the CustomResourceDefinition does not match this agent. "+
				"Update the CustomResourceDefinition", "member", draft.Name, "lost", lost)
		}
	}
	p.log.V(1).Info("Published", "member", draft.Name, "because", why, "state", draft.Status.State, "subState", draft.Status.SubState)
	return nil
}

// forget makes the follower read the object again, because the object was deleted or recreated. A write to a recreated object succeeds,
// because the API server ignores the UID when a status is applied. That is harmless, because the new object also belongs to this member.
func (p *publisher) forget(draft *v1alpha1.EtcdMember) {
	p.log.Info("The EtcdMember is gone or was replaced", "member", draft.Name)
	p.core.setObject(nil, time.Now())
	p.gone()
}

// logFailure logs the first failure, and then the second, fourth, eighth and so on.
func (p *publisher) logFailure(err error, failures int, delay time.Duration) {
	if failures&(failures-1) != 0 {
		return
	}
	hint := "retrying"
	switch {
	case apierrors.IsForbidden(err):
		hint = "the agent's ServiceAccount lacks permissions. Bind ClusterRole etcdmember-agent to the ServiceAccount in this namespace"
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		hint = "the CustomResourceDefinition does not match this agent. Update the CustomResourceDefinition"
	}
	p.log.Error(err, "Publishing failed", "hint", hint, "failures", failures, "retryIn", delay.Round(time.Millisecond).String())
}

// backoff returns the delay after the given number of consecutive failures.
func backoff(failures int) time.Duration {
	d := retryMost
	if shift := failures - 1; shift < 10 {
		d = min(retryFirst<<shift, retryMost)
	}
	return d - rand.N(d/2)
}

// signal wakes a receiver, unless a signal is pending already.
func signal(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}
