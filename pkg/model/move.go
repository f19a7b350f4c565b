package model

// Place is the zone or the node in which to create and mount a volume. The zero value means any node.
type Place struct{ Zone, Node string }

func (p Place) String() string {
	switch {
	case p.Zone != "":
		return "zone " + p.Zone
	case p.Node != "":
		return "node " + p.Node
	default:
		return "any node"
	}
}

// Move has the facts about the node or zone to which a task moves its member. Except for Arrived, the facts are read before the task
// begins, and again when the new volumes exist.
type Move struct {
	// Arrived is true if the member's pod is known to be in that place.
	Arrived bool
	// Unread is true if the permission to read nodes or volumes is missing.
	Unread bool
	// Unfit says why the member cannot run or would not stay in that place, and what to do. It is empty if no reason is known.
	Unfit string
	// Node is the node in that place that fits the member and has the fewest other members. It is empty if no such node is known.
	Node string
	// OnNode is the number of members on that node after the move. MostOnNode is the highest number of members on any node now.
	OnNode, MostOnNode int
	// Zone is the zone that the member enters, and InZone is the number of members there after the move. Both are zero if the member
	// stays in its zone.
	Zone   string
	InZone int
}
