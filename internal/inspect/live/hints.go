package live

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// startupGrace is how long a new pod or container may take to get a DNS record and to open the client port.
const startupGrace = time.Minute

const (
	dnsHint  = ": the name resolves only inside the cluster, and only if the Service publishes pods that are not ready"
	portHint = ". If etcd listens on another port, annotate the StatefulSet with " + v1alpha1.AnnotationEtcdFlags + "=--advertise-client-urls=http://HOST:PORT"
)

// addHints appends advice to connection errors that a wrong configuration may have caused. The same errors are normal while a pod starts or
// stops, and the advice would then be misleading.
func (l *Querier) addHints(c *model.Cluster, members []*query) {
	// Only the plugin has flags, and a user can pass --in-cluster outside the cluster. No name resolves there, whatever state the pods are in.
	mayRunOutside := l.o.TimeoutFlag != "" && !slices.ContainsFunc(members, func(m *query) bool { return m.live.Reached })
	// The port is a guess if the workload has no client URL. All members use the same port, so one response confirms the guess.
	mayBeWrongPort := !c.Access.TLSKnown && !slices.ContainsFunc(members, func(m *query) bool { return m.status != nil || m.live.Refused })
	for _, m := range members {
		pod := &m.PodState.Value
		isSettled := !isStartingOrStopping(pod, m.at)
		switch {
		case m.isUnresolved && m.Address == "" && (isSettled || mayRunOutside):
			m.live.Err += dnsHint
		case mayBeWrongPort && isSettled && pod.Ready == "True" && strings.Contains(m.live.Err, "connection refused"):
			m.live.Err += portHint
		}
	}
}

// isStartingOrStopping reports whether a pod is expected to be unreachable. The result is false if nothing is known about the pod.
// Readiness does not decide this, because a container without a probe is ready before etcd listens.
func isStartingOrStopping(pod *model.Pod, now time.Time) bool {
	hasJustStarted := pod.Etcd.State == "Running" && now.Sub(pod.Etcd.Since) < startupGrace
	return hasJustStarted || pod.Phase == "Pending" || now.Sub(pod.Created) < startupGrace || !pod.Deleting.IsZero()
}
