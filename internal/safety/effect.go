package safety

// Effect is a set of dangerous things that a step does. Each has one gate.
type Effect uint8

const (
	// StopsMember: see Stop.
	StopsMember Effect = 1 << iota
	// MakesVolume: a claim is created, by the step or by the StatefulSet's controller after it.
	MakesVolume
	// DeletesSet and ChangesPods: see Change.
	DeletesSet
	ChangesPods
	// DiscardsData: a member gives up its data, and gets that of the others. See Discard.
	DiscardsData
)

// Has reports whether the set has any of these effects.
func (e Effect) Has(other Effect) bool { return e&other != 0 }
