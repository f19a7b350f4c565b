package view

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Workload is the state of the StatefulSet or Etcd that runs the pods. It is derived from model.Workload.
type Workload struct {
	// Gone says why the cluster of the task no longer exists. Only Set is known then.
	Gone string
	// Druid: the workload is an Etcd of etcd-druid. StatusMembers is the number of members in its status. Suspended: its
	// reconciliation is suspended. CapacitySet: its spec requests the size that the task requests.
	Druid         bool
	StatusMembers int
	Suspended     bool
	CapacitySet   bool
	// SuspendedByUs: this task suspended it, and must resume it.
	SuspendedByUs bool
	// Unprotected: others may change druid's objects. HadSuspended and HadUnprotected: the task has recorded that it set these annotations.
	Unprotected, HadSuspended, HadUnprotected bool
	// SizeDiffers: the Etcd requests another size than the claim template. SizePinned: it would not take the task's.
	SizeDiffers, SizePinned bool
	// RecreatedAt is when the task last created the StatefulSet, and YieldedAt when it left the claim template to druid. Zero: never.
	RecreatedAt, YieldedAt time.Time
	// Owner is what else reconciles the StatefulSet.
	Owner model.Owner
	// Set is the state of the StatefulSet.
	Set SetState
	// SetUID is its UID, and OldSetUID the recorded one from before the task. Orphaned: the task recorded its deletion.
	SetUID, OldSetUID string
	Orphaned          bool
	// Kept: its manifest is saved in the cluster, and was read back.
	Kept bool
	// Right: claim templates and podManagementPolicy are as requested. Wrong says what is not.
	Right bool
	Wrong string
	// Seen: its controller has observed the latest spec. Parallel, RollingUpdate: its pod management policy and update strategy.
	Seen, Parallel, RollingUpdate bool
	// Partitioned is true if a rolling update has a partition. A pod below the partition is created again with its old template.
	Partitioned bool
	// Denied is the last warning that its controller could not create a pod.
	Denied string
	// StrategyHeld: the task set its update strategy to OnDelete, and must restore it. StrategyLost: the original one was not saved.
	StrategyHeld, StrategyLost bool
	// ClaimTemplates is how many claims a member needs.
	ClaimTemplates int
	// Template is the pod template, for Upgrade.
	Template model.Template
	// Keeper is what adds a member to the cluster again after it lost its data: Agent, BackupSidecar, or empty for nothing.
	Keeper string
	// LivenessPatience is how long etcd may not answer its liveness probe until the kubelet restarts it. 0: it has none.
	LivenessPatience time.Duration
	// ReadinessProbe: the etcd container has one. LearnersReady: it passes for learners.
	ReadinessProbe, LearnersReady bool
	// Budgets are the PodDisruptionBudgets that select the pods. Spare is how many evictions the only one allows at once. -1: unknown.
	Budgets []string
	Spare   int
	// OwnBudget: the first of Budgets is the one that the task supplies.
	OwnBudget bool
	// BudgetUser is a running pod that the only budget selects, too, and that will finish. Empty: there is none.
	BudgetUser string
}

// SetState is the state of a StatefulSet.
type SetState string

const (
	SetUnknown  SetState = ""
	SetPresent  SetState = "Present"
	SetDeleting SetState = "Deleting"
	SetAbsent   SetState = "Absent"
)
