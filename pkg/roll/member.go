package roll

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// well says that a member is healthy and raises no alarm, so that it can lead.
func (m *Member) well() bool { return m.healthy() && len(m.Alarms) == 0 }

// dying says that a claim of the member is being deleted.
func (m *Member) dying() bool {
	for _, c := range m.Claims {
		if c.Terminating {
			return true
		}
	}
	return false
}

// lacksClaims says that the member runs without a claim, so that its data is nowhere that outlives its pod.
func (m *Member) lacksClaims() bool {
	started := m.Pod.Exists && !m.Pod.Pending
	return started && !m.ClaimsUnknown && len(m.Claims) == 0 && len(m.Missing) == 0
}

// unbound says that the member has no volume: a claim of its is missing or has none yet.
func (m *Member) unbound() bool {
	if m.ClaimsUnknown {
		return false
	}
	for _, c := range m.Claims {
		if !c.Bound {
			return true
		}
	}
	return false
}

// fresh says that a claim of the member was made so lately that its data may not have been copied to it yet.
func (m *Member) fresh() bool {
	for _, c := range m.Claims {
		if c.Fresh {
			return true
		}
	}
	return false
}

// unlisted is why a member is unhealthy that the member list does not have.
const unlisted = "is not in the member list"

// unhealthyReason says why a member is not healthy, to be read after its name.
func (m *Member) unhealthyReason() string {
	switch {
	case m.Pod.Unknown:
		return "can't be judged, because its pod could not be read"
	case !m.Pod.Exists:
		return "has no pod"
	case m.Pod.Terminating:
		return "is terminating"
	case m.ClaimsUnknown:
		return "can't be judged, because its claims could not be read"
	case m.dying():
		return "has a claim that is being deleted"
	case m.Pod.Pending:
		return "has a pod that has not started" + advice.Prefixed(": ", m.Pod.Message)
	case m.Unknown:
		return "could not be asked" + advice.Prefixed(": ", m.Why)
	case !m.Answers:
		return "does not answer" + advice.Prefixed(": ", m.Why)
	case m.Listed == NotListed:
		return unlisted
	case !m.Votes || m.Listed == Learner || m.Listed == UnstartedLearner:
		return "is a learner"
	case m.Listed == Unstarted:
		return "was added to the cluster and has never started"
	case !m.Serves:
		return "has not answered a linearizable read" + advice.Prefixed(": ", m.Why)
	case len(m.Alarms) > 0:
		return "has alarm " + strings.Join(m.Alarms, ", ")
	default:
		return "is healthy"
	}
}

func (m *Member) claim(name string) *Claim {
	return firstOf(m.Claims, func(c *Claim) bool { return c.Name == name })
}

// old sorts the member's claims: unchanged ones from before the task, old or new ones that are being deleted, and the number of old
// ones that are gone without a successor.
func (m *Member) old() (intact, dying []Claim, absent int) {
	for _, c := range m.Claims {
		switch {
		case c.Terminating:
			dying = append(dying, c)
		case m.Record.OldClaims[c.Name] == c.UID:
			intact = append(intact, c)
		}
	}
	for name := range m.Record.OldClaims {
		if m.claim(name) == nil {
			absent++
		}
	}
	return intact, dying, absent
}

// wrongClaim is a claim that is not as the task requests. Nil: none.
func (m *Member) wrongClaim() *Claim {
	return firstOf(m.Claims, func(c *Claim) bool { return !c.Right })
}

// blockedClaim is a claim that another object would keep if it were deleted. Nil: none.
func (m *Member) blockedClaim() *Claim {
	return firstOf(m.Claims, func(c *Claim) bool { return c.Held != "" && !c.Terminating })
}

// pending reports whether the task names the member and has not begun with it.
func (m *Member) pending() bool { return m.Task && m.Record.Phase == v1alpha1.TaskMemberPending }

// reportsVersion reports whether the member is desired and has just returned its version.
func (m *Member) reportsVersion() bool { return m.Wanted && m.Answers && m.Version != "" }

// firstOf points to the first item that matches. Nil: none does.
func firstOf[T any](items []T, matches func(*T) bool) *T {
	for i := range items {
		if matches(&items[i]) {
			return &items[i]
		}
	}
	return nil
}

func (v *View) find(matches func(*Member) bool) *Member { return firstOf(v.Members, matches) }

func (v *View) member(name string) *Member {
	return v.find(func(m *Member) bool { return m.Name == name })
}

// otherDown is a listed member other than m that does not answer. Nil: none.
func (v *View) otherDown(m *Member) *Member {
	return v.find(func(o *Member) bool { return o.Name != m.Name && o.Listed != NotListed && !o.Answers })
}

// tolerable is how many of the desired members can be down while the others are a quorum.
func (v *View) tolerable() int { return v.Wanted - model.Quorum(v.Wanted) }

// healthyWithout is the number of healthy voters other than m.
func (v *View) healthyWithout(m *Member) int {
	if m.healthy() {
		return v.healthyVoters() - 1
	}
	return v.healthyVoters()
}

func (v *View) healthyVoters() int {
	n := 0
	for i := range v.Members {
		if v.Members[i].healthy() {
			n++
		}
	}
	return n
}

// unhealthyReason says why a member is not healthy. If the member list is unknown, it does not call the member unlisted.
func (v *View) unhealthyReason(m *Member) string {
	if t := m.unhealthyReason(); t != unlisted || v.Membership.Known {
		return t
	}
	return "can't be judged, because the member list is unknown" + advice.Prefixed(": ", v.Membership.Why)
}
