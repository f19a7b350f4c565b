package executor

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Members read their whole databases for an expensive step. After such a step has failed, the task backs off, so that the members have time for
// their clients. The passes continue during a backoff. They renew the lock and the task's status, which shows that a controller is running.

const (
	// backoffFactor is the ratio of a backoff to the duration of the failed attempt.
	backoffFactor = 4
	// firstBackoffLimit is short, because the usual cause of a single failure is the restart of a member.
	firstBackoffLimit = time.Minute
)

// startBackoff delays the next attempt of the step that has just failed, and returns the delay. It returns 0 after an attempt so short that the
// usual interval between passes is enough.
func (p *pass) startBackoff(attempt time.Duration, isRepeated bool) time.Duration {
	delay := (backoffFactor * attempt).Round(time.Second)
	if delay <= idleInterval {
		return 0
	}
	if !isRepeated {
		delay = min(delay, firstBackoffLimit)
	}
	p.backoffs.Store(p.t.UID, p.now().Add(delay))
	return delay
}

// continueBackoff reports whether the task must postpone the decision d. Otherwise it ends the backoff. A request of the user, another step, the
// need for a repair and the end of the task are never postponed.
func (p *pass) continueBackoff(d roll.Decision) bool {
	until, isBackingOff := p.backoffs.Load(p.t.UID)
	isUnchanged := p.retries && p.t.Generation == p.t.Status.ObservedGeneration && !hasGivenUp(p.t)
	canWait := (d.Kind == roll.Wait && !d.NeedsPerson) || (d.Kind == roll.Act && p.isLast(d.Step))
	if isBackingOff && isUnchanged && canWait && p.now().Before(until.(time.Time)) {
		return true
	}
	p.backoffs.Delete(p.t.UID)
	return false
}
