package manual

import (
	"regexp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// serviceName matches the name of a Service, or of a pod behind a Service. The group is the namespace.
var serviceName = regexp.MustCompile(`\.([a-z0-9-]+)\.svc(?:\.cluster\.local)?\.?$`)

// podNamespace returns the namespace in the member's peer URL, or an empty string if the URL does not name a Service.
func (m Member) podNamespace() string {
	if found := serviceName.FindStringSubmatch(m.peer().Hostname()); found != nil {
		return found[1]
	}
	return ""
}

// inPods implements the repairs for members that run in a workload's pods. The paths in their logs do not exist on a node, and the repair depends
// on the workload.
type inPods struct{ namespace string }

func (p inPods) rejoin(Member) advice.Steps {
	return advice.Steps{Do("The members run in pods. Do not delete anything. Get the commands for the repair from their Kubernetes cluster:",
		advice.Plugin("doctor").In(p.namespace))}
}

func (p inPods) remove(m Member) advice.Steps  { return p.rejoin(m) }
func (p inPods) force(m Member) advice.Steps   { return p.rejoin(m) }
func (p inPods) restore(m Member) advice.Steps { return p.rejoin(m) }
