package step

import (
	"maps"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Trait is a property of a step that the executor must know.
type Trait uint16

const (
	// Disrupts marks a step that takes a member out of service.
	Disrupts Trait = 1 << iota
	// Rechecked marks a step for which the cluster is observed again after the step is recorded. The step is only taken if the decision is still the
	// same.
	Rechecked
	// Records marks a step that only writes the task's own status.
	Records
	// Unlisted marks a step that does not change the cluster. The result is recorded instead of the step.
	Unlisted
	// Acknowledged marks a step that is done when the call succeeds, because the effect cannot be observed afterwards.
	Acknowledged
	// Counted marks a step that is done when the call returns, even with an error. Each attempt is therefore a separate step.
	Counted
	// Remembered marks a step on which later decisions depend. The latest record of such a step is never dropped from the task's status.
	Remembered
	// Expensive marks a step for which whole databases are read. Such a step is retried less often.
	Expensive
	// ByMemberID marks a step whose UID is the ID of an etcd member, and not the UID of a pod.
	ByMemberID
	// takesArgument marks a step that has Step.Argument instead of Step.UID.
	takesArgument
)

// Has reports whether a step has one of the traits. The steps of a restore have none.
func (n Name) Has(t Trait) bool { return lookUp(n).traits&t != 0 }

// Disrupts reports whether a step takes a member out of service.
func (n Name) Disrupts() bool { return n.Has(Disrupts) }

// Records reports whether a step only writes the task's own status.
func (n Name) Records() bool { return n.Has(Records) }

// Acknowledged reports whether a step is done when its call succeeds.
func (n Name) Acknowledged() bool { return n.Has(Acknowledged) }

// Names returns the names of all steps, sorted.
func Names() []Name { return slices.Sorted(maps.Keys(table)) }

// EffectsOf returns the dangerous effects that the table declares for a step.
func EffectsOf(n Name) safety.Effect { return table[n].effects }

// definition is the row of a step in the table.
type definition struct {
	traits Trait
	// effects select the lists of preconditions that precondition.Guard checks for the step.
	// Guard checks DiscardsData only if the procedure declares effect.ReplacesData. SwitchVolumes discards data in a replacement, but not in a
	// copy.
	effects safety.Effect
}

// lookUp returns the definition of a step that a task has recorded, possibly under the name of an earlier release.
func lookUp(n Name) definition {
	if n == CheckHashes {
		n = CompareHashes
	}
	return table[n]
}

// table defines every step.
var table = map[Name]definition{
	SuspendDruid:   {},
	UnprotectDruid: {},
	ReleaseDruid:   {},
	YieldTemplate:  {traits: Acknowledged | Remembered},
	SetCapacity:    {traits: Remembered},
	ProveStorage:   {effects: safety.MakesVolume},
	RemoveProof:    {traits: Remembered},
	CreateBudget:   {traits: Remembered},
	DeleteBudget:   {},
	GiveUp:         {traits: Remembered | takesArgument},

	KeepManifest:    {traits: Unlisted},
	OrphanSet:       {traits: Rechecked | Remembered, effects: safety.DeletesSet},
	CreateSet:       {traits: Remembered},
	HoldStrategy:    {traits: Remembered},
	RestoreStrategy: {},

	BeginMember:    {traits: Records},
	SkipMember:     {traits: Records},
	PostponeMember: {traits: Records},
	BeginSoak:      {traits: Records},
	RestartSoak:    {traits: Records},
	FinishMember:   {traits: Records},
	AwaitFinish:    {traits: Records},

	TransferLeader: {},
	EvictPod:       {traits: Disrupts | Rechecked, effects: safety.StopsMember},
	DeletePod:      {traits: Disrupts | Rechecked, effects: safety.StopsMember},
	DeleteOnlyPod:  {traits: Disrupts | Rechecked, effects: safety.StopsMember},
	CreatePod:      {traits: Rechecked},
	ForceDeletePod: {traits: Disrupts | Rechecked, effects: safety.StopsMember},

	RetainVolume:  {},
	DeleteClaim:   {traits: Disrupts | Rechecked, effects: safety.StopsMember | safety.MakesVolume | safety.DiscardsData},
	KeepVolume:    {},
	SnapshotClaim: {},
	GrowClaim:     {effects: safety.MakesVolume},
	DisarmCorrupt: {},
	CompareHashes: {traits: Acknowledged | Remembered | Expensive | takesArgument},

	StartCopy:          {effects: safety.MakesVolume},
	PrepareCopies:      {traits: Acknowledged | Remembered, effects: safety.MakesVolume},
	DiscardEarlyCopies: {},
	RetainCopy:         {},
	HoldMember:         {effects: safety.StopsMember},
	CompleteCopy:       {},
	SwitchVolumes:      {traits: Remembered, effects: safety.DiscardsData},
	RevertVolumes:      {},
	StartOnCopy:        {},
	ReleaseMember:      {},
	ResetReclaimPolicy: {traits: takesArgument},
	AbandonCopy:        {traits: Records | takesArgument},
	DiscardCopy:        {traits: Acknowledged | Remembered},
	RecordIntent:       {},

	MeasureVolume:  {traits: Remembered},
	CheckFiles:     {traits: Acknowledged | Remembered},
	EndMeasurement: {traits: takesArgument},

	LocateData:       {traits: takesArgument},
	RecordLayout:     {traits: Records | takesArgument},
	ProvisionVolumes: {effects: safety.MakesVolume},
	PrepareVolumes:   {traits: ByMemberID, effects: safety.MakesVolume},
	DenyEvictions:    {traits: Acknowledged | Remembered},
	RemoveMember:     {traits: Rechecked | Remembered | ByMemberID, effects: safety.DiscardsData},
	AddLearner:       {traits: Rechecked | Remembered},
	PromoteLearner:   {traits: ByMemberID},
	LeaveHeld:        {traits: Remembered},

	DefragmentMember: {traits: Disrupts | Rechecked | Counted | ByMemberID},
	NoteRevision:     {traits: Remembered | takesArgument},
	CompactRevision:  {traits: Acknowledged | Remembered | takesArgument},
	DisarmAlarms:     {traits: Acknowledged | Remembered},
	ProbeWrites:      {traits: Acknowledged | Remembered},

	GrowLog:      {traits: Acknowledged | Remembered | takesArgument},
	ProveVersion: {traits: Acknowledged | Remembered | takesArgument},
	ChangeImage:  {traits: Remembered, effects: safety.ChangesPods},
	RestoreImage: {traits: Remembered},
}
