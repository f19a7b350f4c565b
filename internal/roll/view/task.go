package view

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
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
	// Begun is true once the first step is recorded. From then on, a failed precondition makes the task wait or fail instead of rejecting the task.
	Begun bool
	// Created is zero for a plan. Reason is the reason of the last decision. GaveUp is the problem that the step GiveUp has recorded.
	Created time.Time
	Reason  string
	GaveUp  Obstacle
	// Refusal is the recorded reason why the task fails. It is the zero value until the task has begun to clean up after a refusal.
	Refusal safety.Objection
	// Outvoted is a member that the task's last comparison has found damaged or different, while an undisputed majority agrees.
	Outvoted string
	// AllowDowntime permits stopping a single member.
	AllowDowntime bool
	// CompareFirst is true if the user requests every comparison before a change, whatever the size of the database.
	CompareFirst bool
	// MaxDowntime is how long a copy may keep a member down. It is 0 if there is no limit.
	MaxDowntime time.Duration
	// Soak is how long each changed member must be a healthy voter. If it is nil, State.SoakOf chooses the time.
	Soak *time.Duration
	// MoveTo is the new leader for MoveLeader. It is empty if any other member will do.
	MoveTo string
	// Compact is how old a revision must be before Defragment compacts to that revision, or nil for no compaction. Disarm is true if the task disarms
	// NOSPACE even if no member reports the alarm. See State.MustDisarm.
	Compact *time.Duration
	Disarm  bool
	// Revision is the target of the compaction, which was noted at RevisionAt. Compacted, Disarmed and Probed are true once those steps are done.
	Revision                    int64
	RevisionAt                  time.Time
	Compacted, Disarmed, Probed bool
	// DisarmBegun is true once disarming is recorded. The alarm may be gone from then on, but writes have yet to be verified.
	DisarmBegun bool
	// MinimumFree is the fraction of a database, 0 to 1, that must be free before Defragment stops its member.
	MinimumFree float64
	// Image has the target and the progress of an upgrade. Finish is true if the user allows upgrading the last member.
	Image  Image
	Finish bool
	// Archive is how the data is kept, for tasks of type Archive.
	Archive v1alpha1.ArchiveMode
	// ForAction is true if the task carries out the action of an EtcdMember. Such a task may retain the volumes of a running member.
	ForAction bool
	// Fenced is true if the user has confirmed that the member to replace is permanently stopped, although its node is unreachable.
	Fenced bool
	// AllowDataLoss is true if the user accepts that the member to replace may have data that the other members lack.
	AllowDataLoss bool
	// Automatic is nil unless the controller has created the task on a standing order.
	Automatic *v1alpha1.AutomaticReplacement
	// Proved is true if test volumes were mounted in every zone and deleted again, or if no such test is needed.
	Proved bool
	// Compared is true if the members' hashes were compared at the end. Unequal says how the hashes differ.
	Compared bool
	Unequal  string
	// IntentNoted is true if the step RecordIntent was taken without an error.
	IntentNoted bool
	// CopiesPrepared is true once the step PrepareCopies is done.
	CopiesPrepared bool
	// FileCheckBegun is true if the task has created, or has tried to create, the pod that looks for the files of a single member.
	FileCheckBegun bool
	// Baseline is what etcd reported before the first step. It is nil if the cluster had no quorum, or if an earlier release began the task.
	Baseline *v1alpha1.TaskBaseline
}

// Image contains the target of an upgrade, and how far the upgrade has come.
type Image struct {
	// Version is etcd's version in the new image, or empty if unknown.
	Version string
	// Recorded is true once the step ChangeImage is recorded, and Changed is true once that step is done. Undone is true once RestoreImage is recorded.
	Recorded, Changed, Undone bool
	// ChangedAt is when the step ChangeImage was recorded. It is zero in a plan.
	ChangedAt time.Time
	// StrategyReverted is true if the task has had to set OnDelete again since then.
	StrategyReverted bool
	// Compared is true if the data was compared before the first stop, which other tasks than upgrades also do. Logged is true if each member has
	// written a snapshot to disk. Proven is true if all members agree on the new version.
	Compared, Logged, Proven bool
}

// Obstacle is a problem that prevents a task from working until a person fixes the problem. The zero value means that there is none.
type Obstacle struct{ Reason, Message string }

// IsWithdrawn reports whether an automatic replacement has recorded that it ends without changing its member.
func (t *Task) IsWithdrawn() bool { return t.GaveUp.Reason == v1alpha1.TaskReasonWithdrawn }
