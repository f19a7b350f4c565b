package safety

// Effect is a set of dangerous things that a step does. The effects determine the step's preconditions.
type Effect uint8

const (
	// StopsMember means that a member's etcd stops. See Stop.
	StopsMember Effect = 1 << iota
	// MakesVolume means that a PVC is created, by the step or afterwards by the StatefulSet controller. See Volume.
	MakesVolume
	// DeletesSet means that the StatefulSet is deleted and recreated. ChangesPods means that the pod template changes. See Change.
	DeletesSet
	ChangesPods
	// DiscardsData means that a member gives up its data, and receives the other members' data. See Discard.
	DiscardsData
)

// Has reports whether the set has any of these effects.
func (e Effect) Has(other Effect) bool { return e&other != 0 }
