package live

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"
)

// A port-forward takes several round trips to open, and each request through it takes some more. That time says nothing about etcd. The
// route therefore has a timeout of its own, and a member's time begins when the route is open.

const (
	// RouteTimeouts is how many member timeouts the API server may take to return a Secret, or to open the first port-forward.
	RouteTimeouts = 5
	// roundTripFactor estimates the round trips of a query from those of its port-forward. A port-forward takes at least three round trips
	// to open, and the longest chain of requests to a member takes about six.
	roundTripFactor = 2
	// openingCheckInterval is how often a port-forward that is not open yet is compared with the others.
	openingCheckInterval = 50 * time.Millisecond
)

// secondTimeout returns the member's time for a second attempt. Both attempts and a fast route take less than two timeouts.
func (o Options) secondTimeout() time.Duration { return o.Timeout * 3 / 4 }

// routeTimeout returns how long the API server may take for one step towards a member.
func (o Options) routeTimeout() time.Duration {
	if o.InCluster {
		return o.Timeout
	}
	return RouteTimeouts * o.Timeout
}

// routeTooSlow returns the cause for a step of the route that has taken too long.
func (o Options) routeTooSlow(limit time.Duration) error {
	limit = limit.Round(time.Millisecond)
	if o.TimeoutFlag == "" {
		return fmt.Errorf("not done within %s", limit)
	}
	return fmt.Errorf("not done within %s (a larger %s allows more time)", limit, o.TimeoutFlag)
}

// withRouteTimeout returns a context for requests to the API server.
func (l *Querier) withRouteTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	limit := l.o.routeTimeout()
	return context.WithTimeoutCause(ctx, limit, l.o.routeTooSlow(limit))
}

// openings remembers how long port-forwards take to open. The zero value is ready to use.
type openings struct {
	mu      sync.Mutex
	slowest time.Duration
}

func (p *openings) add(took time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.slowest = max(p.slowest, took)
}

// limit returns how long a port-forward may take to open. Once any port-forward has opened, the speed of the route is known, and an
// unreachable node delays a command no longer than a member that hangs.
func (p *openings) limit(o Options) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.slowest == 0 {
		return o.routeTimeout()
	}
	return min(o.routeTimeout(), o.Timeout+o.secondTimeout()+roundTripFactor*p.slowest)
}

// limitOpening calls reach, and cancels a port-forward that takes too long to open.
func (l *Querier) limitOpening(ctx context.Context, reach func(context.Context) route) route {
	began := time.Now()
	ctx, release := l.withRouteTimeout(ctx)
	ctx, giveUp := context.WithCancelCause(ctx)
	r := reach(ctx)
	go func() {
		defer release()
		defer giveUp(nil)
		forward, isForwarded := r.(*forwardRoute)
		if !isForwarded {
			return
		}
		tick := time.Tick(openingCheckInterval)
		for {
			select {
			case <-forward.tunnel.opened:
				l.openings.add(forward.tunnel.took)
				return
			case <-tick:
				if limit := l.openings.limit(l.o); time.Since(began) >= limit {
					giveUp(l.o.routeTooSlow(limit))
				}
			}
		}
	}()
	return r
}

// routeCost waits until a route is open or has failed. It returns the time that the route adds to a query, which is 0 for a direct connection.
func routeCost(r route) time.Duration {
	forward, isForwarded := r.(*forwardRoute)
	if !isForwarded {
		return 0
	}
	<-forward.tunnel.opened
	return roundTripFactor * forward.tunnel.took
}

// askInTime calls ask within the member's time. If the member has not responded in time, askInTime calls ask once more with a new client,
// because a busy machine can delay a single response. The second attempt uses the same port-forward.
func (l *Querier) askInTime(ctx context.Context, m *query, ask func(context.Context)) {
	attempt := func(timeout time.Duration) {
		ctx, cancel := context.WithTimeout(ctx, timeout+m.routeCost)
		defer cancel()
		ask(ctx)
	}
	again := *m
	attempt(l.o.Timeout)
	if !m.hasTimedOut || !l.o.AsksTwice || ctx.Err() != nil {
		return
	}
	if old, isForwarded := m.route.(*forwardRoute); isForwarded {
		// The runtime may report an error for the abandoned connections, which must not count against the route.
		again.route = &forwardRoute{tunnel: old.tunnel, port: old.port}
		again.config.Dialer = again.route.Dial
	}
	if m.client != nil {
		// The old client would repeat the error of a connection that has timed out.
		if again.open(again.config) != nil {
			return
		}
		_ = m.client.Close()
	}
	*m = again
	attempt(l.o.secondTimeout())
}

// excuseSlowRoute marks ready members as not queried if the route is slow, and no member has responded. Nothing then shows that the route
// can deliver a response in time.
func (l *Querier) excuseSlowRoute(members []*query) {
	if slices.ContainsFunc(members, func(m *query) bool { return m.hasResponded() }) {
		return
	}
	for _, m := range members {
		isSlow := m.routeCost >= l.o.Timeout
		if isSlow && m.hasTimedOut && m.PodState.Value.Etcd.Ready {
			m.live.NotAsked, m.live.Reached, m.live.ServeErr, m.live.ListErr = true, false, "", ""
			m.live.Err += fmt.Sprintf(". The route is slow: the port-forward took %s to open", (m.routeCost / roundTripFactor).Round(100*time.Millisecond))
		}
	}
}

// hasResponded reports whether etcd has sent any response, including a denial.
func (m *query) hasResponded() bool {
	return m.status != nil || m.live.OverHTTP || m.live.Refused || m.live.Serves
}
