package finding

import "github.com/etcdmember/kubectl-etcdmember/internal/advice"

// Urgency says how soon the advice of a finding should be followed. A higher urgency comes first.
type Urgency int

const (
	UrgencyOther Urgency = iota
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
	UrgencyIntegrity
	UrgencyProtectsData
)

const (
	// memberDown is what a member that is down takes away.
	memberDown = advice.MembersUp | advice.Quorum
	// memberFails adds what the diagnosed cause of a failure can take away.
	memberFails = memberDown | advice.PodsStart | advice.Login
	holdsLock   = advice.NoOtherTask | advice.FreeLock
)

// declaration is what is true of every finding with one code.
type declaration struct {
	urgency Urgency
	breaks  advice.Need
}

var declarations = map[Code]declaration{}

// declare returns a new code. breaks has the conditions that the fault can take away from the repairs of other findings.
func declare(code Code, u Urgency, breaks advice.Need) Code {
	declarations[code] = declaration{u, breaks}
	return code
}

// UrgencyOf returns the urgency that is declared for a code. Package revise adjusts the urgency to the advice.
func UrgencyOf(code Code) Urgency { return declarations[code].urgency }

// BrokenBy returns the conditions that a finding with a code can break. Package revise decides whether they are broken in a cluster.
func BrokenBy(code Code) advice.Need { return declarations[code].breaks }
