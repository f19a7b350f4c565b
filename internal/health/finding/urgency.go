package finding

// Urgency says how soon the advice of a finding should be followed. A higher urgency comes first.
type Urgency int

const (
	// UrgencyNone is for a notice, and for a finding without advice.
	UrgencyNone Urgency = iota
	// UrgencyWaits is for advice that depends on another finding.
	UrgencyWaits
	UrgencyOther
	// UrgencyLostData is for a loss that only a person can judge. Such advice stays after it was followed, so it yields to every repair.
	UrgencyLostData
	UrgencyAlarm
	// UrgencyNewData is for replacing a member, which waits for all members that can return with their own data.
	UrgencyNewData
	// UrgencyBlocksRepair is for what keeps a repair task from starting.
	UrgencyBlocksRepair
	// UrgencyMemberDown is for what can keep a member down. If the finding's member is ready, UrgencyOther applies instead.
	UrgencyMemberDown
	UrgencyOutage
	// UrgencyCostsQuorum is for members that would be a quorum if they could reach each other.
	UrgencyCostsQuorum
	UrgencyIntegrity
	UrgencyProtectsData
)

var urgencies = map[Code]Urgency{}

// declare returns a new code.
func declare(code Code, u Urgency) Code {
	urgencies[code] = u
	return code
}

// UrgencyOf returns the urgency that is declared for a code. Package revise adjusts the urgency to the advice and to the cluster.
func UrgencyOf(code Code) Urgency { return urgencies[code] }
