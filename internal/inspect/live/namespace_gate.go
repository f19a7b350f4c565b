package live

import (
	"sync/atomic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// namespaceGate keeps a user who may not port-forward from filling the audit log with denials. The clusters of a namespace wait until
// the first has been queried.
type namespaceGate struct {
	// tried is closed when the first cluster has been queried.
	tried  chan struct{}
	denial atomic.Pointer[error]
}

// throughGate returns a function that calls ask, unless a port-forward in the cluster's namespace was denied. In that case, the function
// records the denial for each member, and releases the slots.
func (l *Querier) throughGate(gates map[string]*namespaceGate, c *model.Cluster, slots int, ask func() error) func() error {
	gate, isLater := gates[c.Key.Namespace]
	if !isLater {
		gate = &namespaceGate{tried: make(chan struct{})}
		gates[c.Key.Namespace] = gate
	}
	return func() error {
		if isLater {
			<-gate.tried
		} else {
			defer close(gate.tried)
		}
		if denial := gate.denial.Load(); denial != nil {
			for i := range c.Members {
				m := query{Member: &c.Members[i]}
				m.notAsked(*denial)
				set(&m.Live, m.live, m.at)
			}
			l.slots.Release(int64(slots))
			return *denial
		}
		denial := ask()
		if denial != nil {
			gate.denial.Store(&denial)
		}
		return denial
	}
}
