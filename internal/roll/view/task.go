package view

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// Type is the type of a task: the name of its field in spec.config. Package task has the table of all types.
type Type string

const (
	RollPods    = Type(task.RollPods)
	RollVolumes = Type(task.RollVolumes)
	Defragment  = Type(task.Defragment)
	MoveLeader  = Type(task.MoveLeader)
	Upgrade     = Type(task.Upgrade)
	Replace     = Type(task.Replace)
	Archive     = Type(task.Archive)
)

// Task contains what the user has requested, and how far the task has come.
type Task struct {
	Type Type
	// Desired is Run, Paused or Aborted.
	Desired v1alpha1.TaskDesired
	// Begun: the first step was recorded. From then on the task waits, or fails, where it was refused before.
	Begun bool
	// Created is zero for a plan. Reason is that of the last decision, and GaveUp the obstacle that the task has recorded.
	Created time.Time
	Reason  string
	GaveUp  Obstacle
	// AllowDowntime permits stopping a single member.
	AllowDowntime bool
	// MaxDowntime is how long a copy may keep a member down. 0: any time.
	MaxDowntime time.Duration
	// Soak is how long a member must be a healthy voter before the next one begins.
	Soak time.Duration
	// MoveTo is the future leader, for MoveLeader. Empty: any other member.
	MoveTo string
	// Compact is how old a revision must be before Defragment compacts to it. Nil: it does not compact. Disarm: it disarms NOSPACE.
	Compact *time.Duration
	Disarm  bool
	// Revision is the one that the task compacts to, noted at RevisionAt. Compacted, Disarmed and Probed: these steps are done.
	Revision                    int64
	RevisionAt                  time.Time
	Compacted, Disarmed, Probed bool
	// MinimumFree is the fraction of a database, 0 to 1, that must be free before Defragment stops its member.
	MinimumFree float64
	// Image is what Upgrade leads to, and how far it is. Finish: it may change the last member.
	Image  Image
	Finish bool
	// Archive is how the data is kept, for tasks of type Archive.
	Archive v1alpha1.ArchiveMode
	// ForAction is true if the task carries out the action of an EtcdMember. Such a task may retain the volumes of a running member.
	ForAction bool
	// Fenced: a person has confirmed that the member to replace is stopped for good, although its node can't be reached.
	Fenced bool
	// AllowDataLoss is true if the user accepts that the member to replace may have data that the other members lack.
	AllowDataLoss bool
	// Proved: a test volume was created and mounted in every zone, and was deleted again.
	Proved bool
	// Compared: the members' hashes were compared at the end. Unequal says how they differ.
	Compared bool
	Unequal  string
	// IntentNoted: the step RecordIntent was taken without an error.
	IntentNoted bool
	// FileCheckBegun: a pod was created that looks for the files of a single member, or none can be.
	FileCheckBegun bool
	// Baseline is what etcd reported before the first step. Nil: it had no quorum, or an earlier release has begun the task.
	Baseline *v1alpha1.TaskBaseline
}

// Image contains the target of an upgrade, and how far the upgrade has come.
type Image struct {
	// Version is etcd's version in the new image. Empty: unknown.
	Version string
	// Recorded: the step that changes the StatefulSet's image was recorded. Changed: it is done. Undone: the old image was, or is about
	// to be, set again.
	Recorded, Changed, Undone bool
	// Compared, Logged and Proven: the members' data were compared before the first stop, each has written a snapshot to disk, and all agree on
	// the new version.
	Compared, Logged, Proven bool
}

// Obstacle is a problem that prevents a task from working until a person fixes the problem. The zero value means that there is none.
type Obstacle struct{ Reason, Message string }
