package view

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Workload is the state of the StatefulSet or Etcd that runs the pods. It is derived from model.Workload.
type Workload struct {
	// Gone says why the cluster of the task no longer exists. Only Set is known then.
	Gone string
	// Druid is true if the workload is an Etcd of etcd-druid. StatusMembers is the number of members in the Etcd's status. Suspended is true if both
	// reconciliation and protection are off. CapacitySet is true if the size in the Etcd needs no change.
	Druid         bool
	StatusMembers int
	Suspended     bool
	CapacitySet   bool
	// StatusLags is true if the Etcd's status lacks members, and a member has started so recently that the status may still be catching up.
	StatusLags bool
	// SuspendedByUs is true if this task has suspended etcd-druid or turned off its protection, and must undo that.
	SuspendedByUs bool
	// DruidIdle is true if etcd-druid's last operation has succeeded, and only the task has changed the Etcd's spec since.
	DruidIdle bool
	// Unprotected is true if others may change etcd-druid's objects. HadSuspended and HadUnprotected are true if the task has recorded setting the
	// respective annotation.
	Unprotected, HadSuspended, HadUnprotected bool
	// SizeDiffers is true if the Etcd and the claim template request different sizes. SizePinned is true if a webhook would overwrite the task's size
	// in the Etcd.
	SizeDiffers, SizePinned bool
	// RecreatedAt is when the task last created the StatefulSet. YieldedAt is when the task left the claim template to etcd-druid. Each is zero if that
	// has not happened.
	RecreatedAt, YieldedAt time.Time
	// Owner is the operator or GitOps tool that reconciles the StatefulSet.
	Owner model.Owner
	// DeletesClaims is true if the PVCs are deleted together with the StatefulSet.
	DeletesClaims bool
	// Set is the state of the StatefulSet.
	Set SetState
	// SetUID is the StatefulSet's UID, and OldSetUID is the recorded UID from before the task. Orphaned is true if the task has recorded the
	// StatefulSet's deletion.
	SetUID, OldSetUID string
	Orphaned          bool
	// Kept is true if the StatefulSet's manifest is saved in the cluster, and was read back.
	Kept bool
	// Right is true if the claim templates and podManagementPolicy are as the task needs them. Wrong describes the difference.
	Right bool
	Wrong string
	// Seen is true if the StatefulSet's controller has observed the latest spec. Parallel and RollingUpdate report the pod management policy and the
	// update strategy.
	Seen, Parallel, RollingUpdate bool
	// Partitioned is true if a rolling update has a partition. A pod below the partition is created again with its old template.
	Partitioned bool
	// Script describes a start script that erases data.
	Script safety.ErasingScript
	// Denied is the last warning that the StatefulSet's controller could not create a pod.
	Denied string
	// StrategyHeld is true if the task has set the update strategy to OnDelete, and must restore the original strategy. StrategyLost is true if the
	// original strategy was not saved.
	StrategyHeld, StrategyLost bool
	// StrategyLeft is true if an earlier task has ended and left OnDelete.
	StrategyLeft bool
	// ClaimTemplates is how many PVCs a member needs.
	ClaimTemplates int
	// Template is the pod template, for Upgrade.
	Template model.Template
	// Keeper is the component that adds a member to the cluster again after a loss of data. It is Agent, BackupSidecar, or empty if there is none.
	Keeper string
	// LivenessPatience is how long the liveness probe may fail before the kubelet restarts etcd. It is 0 if there is no probe.
	LivenessPatience time.Duration
	// ReadinessProbe is true if the etcd container has a readiness probe. LearnersReady is true if that probe passes for learners.
	ReadinessProbe, LearnersReady bool
	// Budgets are the PodDisruptionBudgets that select the pods. If there is one PDB, Spare is how many concurrent evictions the PDB allows, or -1 if
	// unknown.
	Budgets []string
	Spare   int
	// OwnBudget is true if the first entry of Budgets is the PDB that the task has created.
	OwnBudget bool
	// BudgetUser names another running pod that the PDB selects, and that will finish. It is empty if there is none.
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
