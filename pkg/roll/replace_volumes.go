package roll

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// stuckAfter is how long a pod may be pending without its claim before it is deleted, so that its set makes both anew
// (kubernetes#89910). A set's controller makes a missing claim within seconds.
const stuckAfter = 30 * time.Second

// replaceVolumes gives members new volumes: retain the old one, delete its claim and evict the pod, wait until the set has made both
// again and the member has copied its data and votes.
var replaceVolumes = procedure{
	evicts:       true,
	replacesData: true,
	compares:     true,
	remakesSet:   true,
	before:       beforeVolumes,
	due: func(s *state, m *Member) bool {
		return s.Storage.Renew || m.dying() || m.wrongClaim() != nil
	},
	pastPointOfNoReturn: func(_ *state, m *Member) bool {
		for name, uid := range m.Record.OldClaims {
			if c := m.claim(name); c == nil || c.UID != uid || c.Terminating {
				return true
			}
		}
		return m.ClaimsUnknown
	},
	advance: replaceClaims,
}

func replaceClaims(s *state, m *Member) *Decision {
	if o := (safety.Volume{Member: m.Name, Shared: s.Storage.Shared}).Check(); o != nil {
		return refusal(o)
	}
	intact, dying, absent := m.old()
	// Rule 4: the volume stays, even if somebody else deletes its claim.
	for _, c := range append(slices.Clone(dying), intact...) {
		if c.Volume != "" && !c.Retained {
			return retainVolume(m, c)
		}
	}
	podLacksClaim := absent > 0 && m.Pod.Exists && !m.Pod.Terminating
	switch {
	case len(intact) > 0:
		if d := s.evaluate(beforeStop, m); d != nil {
			return d
		}
		c := intact[0]
		return act(Step{Name: DeleteClaim, Member: m.Name, Claim: c.Name, UID: c.UID}, "delete claim %s of %s%s", c.Name, m.Name, kept(c))
	case m.Pod.Exists && m.Pod.Lost:
		return s.forgetPod(m)
	case len(dying) > 0 && m.Pod.Exists && !m.Pod.Terminating:
		// The claim stays as long as a pod uses it: the old one, or one that the set's controller has bound to it again.
		return s.removePod(m)
	case len(dying) > 0:
		return s.unsteady(m, v1alpha1.TaskReasonClaimTerminating, "claim %s of %s is terminating", dying[0].Name, m.Name)
	case podLacksClaim && m.Pod.Pending && m.Pod.Age > stuckAfter:
		return act(Step{Name: DeletePod, Member: m.Name, UID: m.Pod.UID}, "delete the pod of %s, which waits for a claim that is not created", m.Name)
	case podLacksClaim && !m.Pod.Pending && m.Pod.UID == m.Record.OldPod:
		return s.removePod(m) // it runs on a volume whose claim is gone
	case !m.Pod.Exists:
		return s.podMissing(m)
	case m.Pod.Terminating:
		return s.podTerminating(m)
	case absent > 0:
		return s.unsteady(m, v1alpha1.TaskReasonClaimMissing, "the StatefulSet has not created the new claim of %s yet", m.Name)
	}
	for _, c := range m.Claims {
		if !c.Bound {
			return s.unsteady(m, v1alpha1.TaskReasonVolumeNotBound, "claim %s of %s has no volume yet%s", c.Name, m.Name, advice.Prefixed(": ", m.Pod.Message))
		}
	}
	return s.finishMember(m)
}

func retainVolume(m *Member, c Claim) *Decision {
	return act(Step{Name: RetainVolume, Member: m.Name, Claim: c.Name, UID: c.UID}, "set volume %s of %s to Retain, so that it outlives its claim", c.Volume, m.Name)
}

// kept says where the data of a claim is after its deletion, as the end of a sentence.
func kept(c Claim) string {
	if c.Volume == "" {
		return ", which has no volume"
	}
	return "; its volume " + c.Volume + " is retained"
}
