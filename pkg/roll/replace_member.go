package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// replaceMember gives one member that does not work a new volume, as replaceVolumes does. Nothing of the member needs to work: its claim
// may be missing, and its node may be dead.
var replaceMember = procedure{
	evicts:              true,
	replacesData:        true,
	compares:            true,
	remakesSet:          true,
	before:              beforeReplace,
	due:                 func(_ *state, _ *Member) bool { return true },
	pastPointOfNoReturn: replaceVolumes.pastPointOfNoReturn,
	advance:             replaceClaims,
	conclude:            (*state).disarmCorrupt,
}

// forgetPod deletes a pod whose node is out of service. Only the kubelet could end it otherwise, and the StatefulSet creates no new one
// until then.
func (s *state) forgetPod(m *Member) *Decision {
	if d := s.evaluate(beforeForce, m); d != nil {
		return asWait(d)
	}
	return act(Step{Name: ForceDeletePod, Member: m.Name, UID: m.Pod.UID}, "delete the pod of %s without its kubelet, because node %s is out of service", m.Name, m.Pod.Node)
}

// disarmCorrupt disarms the alarm of a member that was corrupt, after all data was found to be equal: etcd keeps the alarm of a removed
// member, and refuses writes until then. Nil: nothing to do.
func (s *state) disarmCorrupt() *Decision {
	i := slices.IndexFunc(s.Members, func(m Member) bool { return m.Task && m.Corrupt })
	if i < 0 {
		return nil
	}
	return s.harmless(Step{Name: DisarmCorrupt, Member: s.Members[i].Name}, "disarm the alarm CORRUPT of the former "+s.Members[i].Name+", because all members have equal data")
}

func (v *View) replaceCommand(m *Member) advice.Command {
	return advice.Plugin("replace", m.Name).In(v.Key.Namespace)
}
