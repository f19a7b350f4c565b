package state

// Effects is a set of what a task does to a cluster. The effects select the checks of precondition.Preflight.
type Effects uint64

// Has reports whether the set contains at least one of the given effects.
func (s Effects) Has(effects Effects) bool { return s&effects != 0 }

// These are the effects of a whole task. Each procedure declares them in its method Effects.
const (
	// InterruptsMembers means that the task takes working members out of service, one at a time.
	InterruptsMembers Effects = 1 << iota
	// RestartsPods means that the task stops the pod of each member that it changes.
	RestartsPods
	// CopiesVolumes means that a member gets new volumes with a copy of its data, and keeps its ID.
	CopiesVolumes
	// ExpandsVolumes means that PVCs grow in place.
	ExpandsVolumes
	// ReplacesData means that a member gets empty volumes and a new ID, and receives its data from the leader.
	ReplacesData
	// RepairsMember means that the task changes one member, which may be broken already.
	RepairsMember
	// CreatesEmptyClaims means that the task, and not the StatefulSet, creates the empty PVCs of a member.
	CreatesEmptyClaims
	// JoinsMember means that the task itself removes, adds and promotes the member in etcd.
	JoinsMember
	// AppliesTemplate means that pods are replaced to give them the newest pod template.
	AppliesTemplate
	// UpgradesImage means that the task sets a new etcd image in the pod template.
	UpgradesImage
	// RevertsImage means that an aborted upgrade sets the old image again.
	RevertsImage
	// Defragments means that members rewrite their databases.
	Defragments

	endOfTaskEffects
)

const (
	// None is declared by a task that changes no member, such as a transfer of leadership.
	None Effects = 0
	// AnyTask contains all effects of whole tasks.
	AnyTask = endOfTaskEffects - 1
	// ChangesImage matches an upgrade and its rollback.
	ChangesImage = UpgradesImage | RevertsImage
)
