package task

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Type is the type of a task: the name of its field in spec.config. It is also the verb on etcdmembertasks that the policies in
// config/admission require.
type Type string

// The types of the API. An executor rejects the types that it does not support.
const (
	RollPods    Type = "rollPods"
	RollVolumes Type = "rollVolumes"
	Archive     Type = "archive"
	Restore     Type = "restore"
	Defragment  Type = "defragment"
	MoveLeader  Type = "moveLeader"
	Snapshot    Type = "snapshot"
	Upgrade     Type = "upgrade"
	Replace     Type = "replace"
)

type config = v1alpha1.TaskConfig

// Trait is a property of a type of task that planning or output depends on.
type Trait uint16

const (
	// WholeCluster means that individual members cannot be selected.
	WholeCluster Trait = 1 << iota
	// OneMember means that the task works on exactly one member.
	OneMember
	// WhileStopped means that the task also works on a cluster that is scaled to zero.
	WhileStopped
	// NotByMember means that the task does not process the members one by one, so there is no progress to count.
	NotByMember
	// LeavesMembers means that the task changes no member, so the result does not list the members.
	LeavesMembers
	// ReplacesPods and ReplacesVolumes select whether the result shows each member's old and new pods or volumes.
	ReplacesPods
	ReplacesVolumes
	// NeedsFinish means that the task waits for spec.finish before a step that cannot be undone.
	NeedsFinish
	// Maintains means that the task disrupts serving members. Such a task can be part of a campaign, and waits in the controller's queue.
	Maintains
	// Repairs means that the task repairs a cluster, and therefore never waits in the controller's queue.
	Repairs
)

// Has reports whether the type has a trait.
func (t Type) Has(trait Trait) bool { return t.info().traits&trait != 0 }

// OnAbort describes what an aborted task of the type undoes. It is empty if finished members keep their changes.
func (t Type) OnAbort() string { return t.info().onAbort }

// typeInfo describes a type of task.
type typeInfo struct {
	typ Type
	// command is the command that creates such a task. does describes the task, in a phrase that a cluster's name completes.
	command, verbPhrase string
	traits              Trait
	onAbort             string
	// isSetIn reports whether the type's field is set in a configuration. The other functions are called only if the field is set.
	isSetIn func(config) bool
	// soak returns the soak time, and is nil if the type has no soak time.
	soak func(config) *metav1.Duration
	// validate checks the other settings as the API server does, and is nil if there is nothing to check.
	validate func(config, report)
}

// types lists all task types of the API.
var types = []typeInfo{
	{
		typ: RollPods, command: "roll-pods", verbPhrase: "replace the pods of", traits: ReplacesPods | Maintains,
		isSetIn: func(c config) bool { return c.RollPods != nil }, soak: func(c config) *metav1.Duration { return c.RollPods.Soak },
	},
	{
		typ: RollVolumes, command: "roll-volumes", verbPhrase: "replace the volumes of", traits: WhileStopped | ReplacesVolumes | Maintains, validate: validateRollVolumes,
		isSetIn: func(c config) bool { return c.RollVolumes != nil }, soak: func(c config) *metav1.Duration { return c.RollVolumes.Soak },
	},
	{
		typ: Archive, command: "archive", verbPhrase: "archive the data of", traits: WhileStopped | LeavesMembers,
		isSetIn: func(c config) bool { return c.Archive != nil }, validate: func(c config, bad report) { validateArchive("config.archive", *c.Archive, bad) },
	},
	{
		typ: Restore, command: "restore", verbPhrase: "restore", traits: WholeCluster | WhileStopped | ReplacesVolumes | NeedsFinish | Repairs,
		isSetIn:  func(c config) bool { return c.Restore != nil },
		validate: func(c config, bad report) { validateArchive("config.restore.archive", c.Restore.Archive, bad) },
	},
	{
		typ: Defragment, command: "defrag", verbPhrase: "defragment the databases of", traits: Maintains, validate: validateDefragment,
		isSetIn: func(c config) bool { return c.Defragment != nil },
	},
	{
		typ: MoveLeader, command: "move-leader", verbPhrase: "move the leadership of", traits: WholeCluster | NotByMember | LeavesMembers,
		isSetIn: func(c config) bool { return c.MoveLeader != nil },
	},
	{typ: Snapshot, command: "snapshot", verbPhrase: "take a backup of", isSetIn: func(c config) bool { return c.Snapshot != nil }},
	{
		typ: Upgrade, command: "upgrade", verbPhrase: "upgrade", traits: WholeCluster | ReplacesPods | NeedsFinish | Maintains, validate: validateUpgrade,
		onAbort: "rolls the members back to the old image, one at a time, unless the last member was already upgraded",
		isSetIn: func(c config) bool { return c.Upgrade != nil }, soak: func(c config) *metav1.Duration { return c.Upgrade.Soak },
	},
	{
		typ: Replace, command: "replace", verbPhrase: "replace a member of", traits: OneMember | ReplacesVolumes | Repairs,
		isSetIn: func(c config) bool { return c.Replace != nil }, soak: func(c config) *metav1.Duration { return c.Replace.Soak },
	},
}

// removeMember is not a task type of the API. Only the plugin carries out this operation.
var removeMember = typeInfo{typ: "removeMember", command: "remove-member", verbPhrase: "remove a member of", traits: OneMember | Repairs}

// info returns the description of the type, or the zero value for an unknown type.
func (t Type) info() typeInfo {
	if t == removeMember.typ {
		return removeMember
	}
	if i := slices.IndexFunc(types, func(known typeInfo) bool { return known.typ == t }); i >= 0 {
		return types[i]
	}
	return typeInfo{}
}

// Command returns the command that creates a task of the type, for example roll-volumes. For an unknown type it returns the type itself.
func (t Type) Command() string { return cmp.Or(t.info().command, string(t)) }

// Does describes a task of the type. A cluster's name completes the phrase, for example "replace the pods of main".
func (t Type) Does() string { return cmp.Or(t.info().verbPhrase, string(t)) }

// TypeOf returns the type of a task's configuration. ok is false unless exactly one field is set, as the API requires.
func TypeOf(c v1alpha1.TaskConfig) (typ Type, ok bool) {
	for _, t := range types {
		if !t.isSetIn(c) {
			continue
		}
		if ok {
			return "", false
		}
		typ, ok = t.typ, true
	}
	return typ, ok
}

// Soak returns how long each changed member must be a healthy voter. It returns nil if the task chooses that time.
func Soak(c v1alpha1.TaskConfig) *time.Duration {
	typ, _ := TypeOf(c)
	if soak := typ.info().soak; soak != nil && soak(c) != nil {
		return new(soak(c).Duration)
	}
	return nil
}
