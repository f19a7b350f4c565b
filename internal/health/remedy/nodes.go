package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A node with a full disk, too little memory or a wrong clock causes several different findings. These findings share the advice here,
// which repairs the node and leaves etcd alone.

// Nodes advises on the nodes of the members.
type Nodes struct {
	*facts.Facts
}

// ExplainNodeTrouble says what is wrong with a node that still reports, and what to do. Both results are empty if nothing is wrong.
func (nd *Nodes) ExplainNodeTrouble(n model.Node) (state string, next advice.Steps) {
	if n.Trouble.Type == "" {
		return "", nil
	}
	c, describe := n.Trouble, advice.Kubectl("describe node", n.Name)
	state = "node " + n.Name + " has had " + c.Type + nd.DescribeDuration(c.Since)
	switch c.Type {
	case "Ready":
		return "node " + n.Name + " has been NotReady" + nd.DescribeDuration(c.Since) + phrase.InBrackets("", phrase.OneLine(c.Message)), advice.Do("repair node "+n.Name+". Do not restart any other member. To inspect the node", describe)
	case "DiskPressure":
		return state, advice.Do("free space on the disk of node "+n.Name+" (images, logs), or expand the disk. Do not delete etcd's data. To inspect the node", describe)
	case "MemoryPressure":
		return state, advice.Do("free memory on node "+n.Name+", and give etcd a memory request and a priority class", describe)
	}
	return state + phrase.InBrackets("", phrase.OneLine(c.Message)), advice.Do("repair node "+n.Name+". Do not restart any other member. To inspect the node", describe)
}

// SetClock returns the advice for a node whose clock may be wrong.
func SetClock(n model.Node) string {
	if n.ClockAhead == 0 {
		return "compare the clock of the member's node with the clocks of other nodes"
	}
	return "synchronise the clock of node " + n.Name + " (NTP); etcd needs no restart"
}
