package source

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type nodeObject struct {
	Metadata objectMeta               `json:"metadata"`
	Spec     lenient[corev1.NodeSpec] `json:"spec"`
	// Status is not a corev1.NodeStatus, whose long list of images would stay in memory.
	Status lax[struct {
		Conditions lax[[]lax[condition]]          `json:"conditions"`
		Addresses  lax[[]corev1.NodeAddress]      `json:"addresses"`
		Attached   lax[[]corev1.AttachedVolume]   `json:"volumesAttached"`
		Info       lenient[corev1.NodeSystemInfo] `json:"nodeInfo"`
	}] `json:"status"`
}

const (
	labelZone          = "topology.kubernetes.io/zone"
	rolePrefix         = "node-role.kubernetes.io/"
	nodeLeaseNamespace = "kube-node-lease"
)

// leavingTaints mark a node that is about to be drained. They are set by cordoning, by the cluster autoscaler, by Karpenter, and by cloud
// providers that reclaim a machine.
var leavingTaints = []string{
	"node.kubernetes.io/unschedulable", "ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted", "karpenter.sh/disruption",
	"cloud.google.com/impending-node-termination", "aws-node-termination-handler/spot-itn",
}

// troubleWords identify the condition types for which True indicates a problem. Other programs add conditions that are True on a healthy
// node.
var troubleWords = []string{"Pressure", "Unavailable", "Deadlock", "Readonly", "ReadOnly", "Frequent", "Corrupt", "Problem", "Unhealthy"}

func (o *nodeObject) node() model.Node {
	n := model.Node{
		Name: o.Metadata.Name.Value, Zone: o.Metadata.Labels.Value[labelZone],
		Leaving: o.Spec.Value.Unschedulable || o.Metadata.DeletionTimestamp.OK,
	}
	for _, l := range o.Status.Value.Conditions.Value {
		c := l.Value.model()
		switch {
		case c.Type == "Ready":
			n.Ready, n.Since = c.Status, c.Since
			if c.Status == "False" {
				n.Trouble = cmp.Or(n.Trouble, c)
			}
		case c.Type == "EtcdIsVoter":
			n.Voter = c
		case c.Status == "True" && slices.ContainsFunc(troubleWords, func(w string) bool { return strings.Contains(c.Type, w) }):
			n.Trouble = cmp.Or(n.Trouble, c)
		}
	}
	var taints []string
	for _, t := range o.Spec.Value.Taints {
		n.OutOfService = n.OutOfService || t.Key == "node.kubernetes.io/out-of-service"
		switch {
		case slices.Contains(leavingTaints, t.Key):
			n.Leaving, n.LeavingSince = true, ptr.Deref(t.TimeAdded, metav1.Time{}).Time
		case t.Effect != "PreferNoSchedule":
			taints = append(taints, t.Key)
		}
	}
	n.Taints = strings.Join(slices.Compact(taints), " ")
	return n
}

// hasRole reports whether the node has one of these roles.
func (o *nodeObject) hasRole(roles ...string) bool {
	return slices.ContainsFunc(roles, func(role string) bool {
		value, has := o.Metadata.Labels.Value[rolePrefix+role]
		return has && value != "false"
	})
}

// nodeFacts adds the state of the member's node, and of the nodes that a pending pod depends on.
func (b *builder) nodeFacts(namespace string, m *model.Member) {
	pod := m.PodState.Value
	if pod.Phase == "Pending" {
		b.volumeNodes(namespace, m)
	}
	if pod.Node == "" {
		return
	}
	if o := b.nodesByName[pod.Node]; o != nil {
		n := o.node()
		n.ClockAhead = b.clocks[pod.Node]
		m.Node = model.Known(n, model.SourceNode, b.readAt)
	} else {
		m.NoNode = b.missingNodes[pod.Node] || b.hasAllNodes()
	}
}

// maxVolumeNodes is the maximum length of Member.VolumeNodes. If more nodes can use a volume, no single node is the cause of a pending
// pod.
const maxVolumeNodes = 3

// volumeNodes adds the nodes that the volume of a pending pod can be used on, or is still attached to.
func (b *builder) volumeNodes(namespace string, m *model.Member) {
	claim, own := m.Claim.Value, m.PodState.Value.Node
	var at place
	if v := b.volumesByName[claim.Volume]; v != nil {
		at = v.place()
	}
	for i := range b.nodes {
		o := &b.nodes[i]
		name := o.Metadata.Name.Value
		if own == "" && at.has(o) && !slices.ContainsFunc(m.VolumeNodes, func(n model.Node) bool { return n.Name == name }) {
			m.VolumeNodes = append(m.VolumeNodes, o.node())
		}
		for _, v := range o.Status.Value.Attached.Value {
			if own != "" && name != own && claim.Volume != "" && strings.HasSuffix(string(v.Name), cmp.Or(claim.Handle, claim.Volume)) {
				m.AttachedTo = o.node()
			}
		}
	}
	if len(m.VolumeNodes) > maxVolumeNodes {
		m.VolumeNodes = nil
	}
	// Not every driver lists attached volumes in the Node. Fall back to the node on which the PVC was first used.
	if o := b.claimsByName[namespace+"/"+claim.Name]; o != nil && own != "" && m.AttachedTo.Name == "" {
		name := o.Metadata.Annotations.Value[annotationSelectedNode]
		if first := b.nodesByName[name]; first != nil && name != own && first.node().Ready == "Unknown" {
			m.AttachedTo = first.node()
		}
	}
}

// surroundings adds what the nodes say about the cluster as a whole.
func (b *builder) surroundings(c *cluster) {
	c.Zones = len(b.zones)
	if c.Unmanaged != model.StaticPods {
		return
	}
	for i := range b.leases {
		l := &b.leases[i]
		if slices.ContainsFunc(c.members, func(m *model.Member) bool { return m.PodState.Value.Node == l.Metadata.Name.Value }) {
			addNodeLease(&c.Cluster, l)
		}
	}
	// If any node has the role etcd, the other control plane nodes do not run etcd.
	roles := []string{"control-plane", "master"}
	if slices.ContainsFunc(b.nodes, func(n nodeObject) bool { return n.hasRole("etcd") }) {
		roles = []string{"etcd"}
	}
	for i := range b.nodes {
		name := b.nodes[i].Metadata.Name.Value
		if b.nodes[i].hasRole(roles...) && !slices.ContainsFunc(c.pods, func(p *podObject) bool { return p.Spec.Value.NodeName == name }) {
			c.PodlessNodes = append(c.PodlessNodes, name)
		}
	}
	slices.Sort(c.PodlessNodes)
	c.PodlessNodes = slices.Compact(c.PodlessNodes)
}

// has reports whether a node is in the place. The node's name is compared too, because a storage driver's label is missing until the driver
// has registered on the node.
func (p place) has(n *nodeObject) bool {
	if p.label == "" {
		return false
	}
	return slices.Contains(p.values, n.Metadata.Labels.Value[p.label]) || (p.isNode() && p.values[0] == n.Metadata.Name.Value)
}

// hasNoNodeIn reports whether the place is known to contain no node.
func (b *builder) hasNoNodeIn(p place) bool {
	if p.label == "" || (!b.missingNodes[p.selector()] && !b.hasAllNodes()) {
		return false
	}
	return !slices.ContainsFunc(b.nodes, func(n nodeObject) bool {
		return p.has(&n) || slices.Contains(p.values, n.Metadata.Labels.Value[labelZone])
	})
}

// selector returns a label selector for the nodes in the place.
func (p place) selector() string { return p.label + " in (" + strings.Join(p.values, ",") + ")" }

// hasAllNodes reports whether files contain all nodes. A list of several nodes counts as complete, unless a node's Lease shows another node.
func (s *Set) hasAllNodes() bool {
	isOfUnlistedNode := func(l leaseObject) bool {
		return l.Metadata.Namespace.Value == nodeLeaseNamespace &&
			!slices.ContainsFunc(s.nodes, func(n nodeObject) bool { return n.Metadata.Name.Value == l.Metadata.Name.Value })
	}
	return s.at.IsZero() && len(s.nodes) > 1 && !slices.ContainsFunc(s.leases, isOfUnlistedNode)
}

// maxLeaseSpread is the largest normal difference between the renewal times of ready nodes. Kubelets renew their Leases every 10 s, and a
// node becomes unready after 50 s.
const maxLeaseSpread = time.Minute

// nodeClocks compares the renewal times in the Leases of ready nodes. If most nodes agree, the results are the median time, and how far
// each deviating node is ahead.
func (s *Set) nodeClocks() (most time.Time, ahead map[string]time.Duration) {
	ready := map[string]bool{}
	for i := range s.nodes {
		ready[s.nodes[i].Metadata.Name.Value] = s.nodes[i].node().Ready == "True"
	}
	renewed := map[string]time.Time{}
	var all []time.Time
	for i := range s.leases {
		l := &s.leases[i]
		if name := l.Metadata.Name.Value; l.Metadata.Namespace.Value == nodeLeaseNamespace && ready[name] && l.Spec.Value.RenewTime.OK {
			renewed[name] = time.Time(l.Spec.Value.RenewTime.Value)
			all = append(all, renewed[name])
		}
	}
	if len(all) == 0 {
		return time.Time{}, nil
	}
	slices.SortFunc(all, time.Time.Compare)
	most, ahead = all[len(all)/2], map[string]time.Duration{}
	for name, t := range renewed {
		if d := t.Sub(most); d.Abs() > maxLeaseSpread {
			ahead[name] = d
		}
	}
	if 2*len(ahead) >= len(all) {
		return time.Time{}, nil
	}
	return most, ahead
}
