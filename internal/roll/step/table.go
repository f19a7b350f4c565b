package step

import (
	"maps"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Trait is a property of a step that the executor must know.
type Trait uint16

const (
	// Disrupts: the step takes a member out of service.
	Disrupts Trait = 1 << iota
	// Rechecked: after it was recorded, the cluster is observed again, and the step is taken only if it is still the next one.
	Rechecked
	// Records: it only writes the task's own status.
	Records
	// Unlisted: it changes nothing of the cluster, so its result is recorded instead of the step.
	Unlisted
	// Acknowledged: it is done when its call succeeds, because its effect can't be observed afterwards.
	Acknowledged
	// Counted: it is done when its call returns, even with an error, so that each attempt is a step of its own.
	Counted
	// Remembered: later decisions depend on its record, so the last one is never dropped from the task's status.
	Remembered
	// Expensive: members read their whole databases for it, so it is retried less often.
	Expensive
	// ByMemberID: Step.UID is the ID of an etcd member, and not the UID of its pod.
	ByMemberID
	// takesArgument: it has Step.Argument instead of Step.UID.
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

// HasObject reports whether a step has no Argument.
//
// Deprecated: Step.UID always identifies an object.
func (n Name) HasObject() bool { return !n.Has(takesArgument) }

// Names returns the names of all steps, sorted.
func Names() []Name { return slices.Sorted(maps.Keys(table)) }

// EffectsOf returns the dangerous effects that the table declares for a step.
func EffectsOf(n Name) safety.Effect { return table[n].effects }

// definition is the row of a step in the table.
type definition struct {
	traits Trait
	// effects select the preconditions that precondition.Guard checks for the step.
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

	LocateData:     {traits: takesArgument},
	RecordLayout:   {traits: Records | takesArgument},
	PrepareVolumes: {traits: ByMemberID, effects: safety.MakesVolume},
	DenyEvictions:  {traits: Acknowledged | Remembered},
	RemoveMember:   {traits: Rechecked | Remembered | ByMemberID, effects: safety.DiscardsData},
	AddLearner:     {traits: Rechecked | Remembered},
	PromoteLearner: {traits: ByMemberID},
	LeaveHeld:      {traits: Remembered},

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
