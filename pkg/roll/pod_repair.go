package roll

import "github.com/etcdmember/kubectl-etcdmember/internal/advice"

// podRepair says what to do for a member whose pod cannot start for a cause that new volumes do not remove. It returns an empty string if no such
// cause is known.
func (s *state) podRepair(m *Member) string {
	recreate := ". If you change the pod template, also run " + advice.Kubectl("delete pod").With(m.Name).In(s.Key.Namespace).Quoted()
	switch {
	case m.Pod.LacksImage:
		return "Replacing the member does not help, because its new pod needs the same image. Correct the image or its pull secret, or " + makeImageAvailable + recreate
	case m.Pod.LacksConfig:
		return "Replacing the member does not help, because its new pod has the same template. Correct what " +
			advice.Kubectl("describe pod").With(m.Name).In(s.Key.Namespace).Quoted() + " reports" + recreate
	case m.Pod.Pending && m.Pod.Node == "" && !m.unbound():
		return "Add or free a node that fits the pod, or correct the requests and the placement in the pod template" + recreate +
			". Only if the node or zone of its volume is lost, run " + s.replaceCommand(m).Quoted()
	}
	return ""
}
