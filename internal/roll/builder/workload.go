package builder

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task may recreate the StatefulSet and override its update strategy, while users and operators can change the same objects. This file
// compares the objects with the task's record, so that the task undoes only its own changes and waits for the changes of others.

// addWorkload adds the facts about the StatefulSet, the Etcd and the PodDisruptionBudgets.
func (b *viewBuilder) addWorkload() {
	w, c := &b.Workload, b.cluster
	if set, ok := c.Set.Get(); ok {
		w.Set, w.SetUID = view.SetPresent, set.UID
		if !set.Deleting.IsZero() {
			w.Set = view.SetDeleting
		}
		w.Parallel, w.RollingUpdate = set.PodManagement == "Parallel", set.UpdateStrategy != "OnDelete"
		w.Partitioned, w.Script = w.RollingUpdate && set.Partition > 0, safety.FindErasingScript(c)
		w.StrategyLeft = set.StrategyLeft
		w.Seen, w.Denied = set.ObservedGeneration >= set.Generation, set.Trouble.Message
	} else if c.NoSet {
		w.Set = view.SetAbsent
	}
	if w.Gone = b.explainGone(); w.Gone != "" {
		// The remaining objects are being deleted, or belong to a new cluster of the same name. Their facts stay empty, so that the cleanup does not
		// change those objects.
		return
	}
	if e, ok := c.Etcd.Get(); ok {
		b.addDruid(e)
	}
	b.addRecreation()
	kept := b.task.Status.Workload
	if kept != nil {
		w.OldSetUID = string(kept.OldSetUID)
	}
	// These tasks stop pods, so they must not mistake an unread workload for one without PDBs or hooks.
	rolls := b.Task.Type == view.RollPods || b.isVolumeTask() || b.Task.Type == view.Upgrade
	if b.objects == nil {
		w.Spare = -1
		if rolls {
			b.Unread = "the workload could not be read"
		}
		return
	}
	w.Owner, w.DeletesClaims = b.objects.Owner, b.objects.DeletesClaims
	manifest := b.objects.Manifest
	// The saved manifest only counts if it belongs to the StatefulSet that the task has recorded.
	w.Kept = manifest != nil && !manifest.Stale && kept != nil && manifest.SetUID == string(kept.OldSetUID)
	if w.Kept && b.Storage.Join == view.JoinByTask {
		w.Kept = kept.Manifest != "" // HoldStrategy also saves the manifest, but records no hash that would protect a recreation.
	}
	if kept != nil && b.hasSetOnDelete() {
		held, own := w.Set == view.SetPresent && !w.RollingUpdate, kept.UpdateStrategy != "" && kept.UpdateStrategy != "OnDelete"
		// The original strategy is lost in two cases. Either the saved manifest is missing, or the recorded strategy is OnDelete although the task had to
		// set OnDelete. In the second case, the StatefulSet's owner had changed the strategy in between.
		manifestLost := own && manifest == nil
		changedByOwner := !own && b.isRecorded(step.HoldStrategy)
		w.StrategyHeld, w.StrategyLost = held && own && manifest != nil, held && (manifestLost || changedByOwner)
	}
	if b.objects.Template != nil {
		w.Template = *b.objects.Template
	}
	w.Keeper, w.ReadinessProbe, w.LearnersReady = b.findKeeper(), b.objects.ReadinessProbe, b.objects.LearnersReady
	w.LivenessPatience, w.ClaimTemplates = b.objects.LivenessPatience, len(b.objects.ClaimTemplates)
	for _, budget := range b.objects.Budgets.Or(nil) {
		w.Spare, w.BudgetUser = budget.Spare, budget.Other
		if budget.Task != "" && budget.Task == string(b.task.UID) {
			w.Budgets, w.OwnBudget = slices.Insert(w.Budgets, 0, budget.Name), true
		} else {
			w.Budgets = append(w.Budgets, budget.Name)
		}
	}
	// PDBs are found through the StatefulSet's pods. If the StatefulSet is gone, report that instead of unread PDBs.
	if rolls && w.Set != view.SetAbsent && !b.objects.Budgets.Known() {
		b.Unread = "the PodDisruptionBudgets could not be read"
	}
	if !b.Storage.KeepTemplate {
		w.Wrong = b.describeWrongTemplates()
	} else if w.SizeDiffers {
		// etcd-druid fails to reconcile while the two sizes differ, so even a template that is to be kept needs the Etcd's size.
		w.Wrong = fmt.Sprintf("the claim template requests %s, but the Etcd requests %s", safety.Bytes(b.templateSize()), safety.Bytes(b.druidSize()))
	}
	w.Right = w.Wrong == ""
}

// addRecreation adds how far the task has come with recreating the StatefulSet. The recreation starts again after YieldTemplate.
func (b *viewBuilder) addRecreation() {
	w := &b.Workload
	for _, s := range b.task.Status.Steps {
		switch name := step.Name(s.Name); {
		case name == step.OrphanSet:
			w.Orphaned = true
		case name == step.CreateSet:
			w.RecreatedAt = s.RecordedAt.Time
		case name == step.YieldTemplate && s.DoneAt != nil:
			w.Orphaned, w.YieldedAt = false, s.DoneAt.Time
		}
	}
}

// findKeeper returns the component that adds a member to the cluster again after the member has lost its data. The backup sidecar only counts if every
// member has a Lease. Without a Lease and with an empty store, the sidecar would start a new cluster.
func (b *viewBuilder) findKeeper() string {
	if b.objects.Keeper != model.KeeperBackupSidecar {
		return string(b.objects.Keeper)
	}
	for i := range b.cluster.Members {
		if m := &b.cluster.Members[i]; b.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known() {
			return ""
		}
	}
	return string(b.objects.Keeper)
}

// explainGone says why the Etcd on which the task began is gone or going. It returns an empty string if the Etcd is still there. The cluster ID does
// not show a recreation, because etcd-druid gives all clusters of one name the same token.
func (b *viewBuilder) explainGone() string {
	e, known := b.cluster.Etcd.Get()
	begun := b.task.Status.Workload
	switch {
	case b.cluster.NoEtcd:
		return "the Etcd was deleted"
	case known && !e.Deleting.IsZero():
		return "the Etcd is being deleted"
	case known && begun != nil && begun.EtcdUID != "" && string(begun.EtcdUID) != e.UID:
		return "the Etcd was deleted and created again"
	default:
		return ""
	}
}

// hasSetOnDelete reports whether the task has set the update strategy to OnDelete, and has not restored the original strategy. If the strategy is
// OnDelete after that, someone else has chosen it.
func (b *viewBuilder) hasSetOnDelete() bool {
	for _, s := range slices.Backward(b.task.Status.Steps) {
		switch step.Name(s.Name) {
		case step.CreateSet, step.HoldStrategy:
			return true
		case step.RestoreStrategy:
			return s.DoneAt == nil
		}
	}
	return false
}

// describeWrongTemplates says how the StatefulSet differs from what the task needs. It returns an empty string if there is no difference.
func (b *viewBuilder) describeWrongTemplates() string {
	if !b.isVolumeTask() || b.Workload.Set != view.SetPresent {
		return ""
	}
	want := b.deriveTarget()
	var wrong []string
	for i, t := range b.objects.ClaimTemplates {
		if want.class != "" && t.StorageClass != want.class {
			wrong = append(wrong, fmt.Sprintf("the StorageClass of claim template %s is %s instead of the requested class %s", t.Name, cmp.Or(t.StorageClass, "the default"), want.class))
		}
		if want.attributes != "" && t.AttributesClass != want.attributes {
			wrong = append(wrong, fmt.Sprintf("the attributes class of claim template %s is %s, not %s", t.Name, cmp.Or(t.AttributesClass, "unset"), want.attributes))
		}
		if i == 0 && want.size > 0 && t.Size != want.size {
			wrong = append(wrong, fmt.Sprintf("claim template %s requests %s, not %s", t.Name, safety.Bytes(t.Size), safety.Bytes(want.size)))
		}
	}
	if workload.NeedsParallelPolicy(b.View) {
		wrong = append(wrong, "podManagementPolicy is OrderedReady, not Parallel")
	}
	return strings.Join(wrong, ", ")
}

// addOperation adds a change that another component is making to the cluster.
func (b *viewBuilder) addOperation() {
	if e, ok := b.cluster.Etcd.Get(); ok {
		b.Operation = b.describeDruidOperation(e)
	}
	if set, ok := b.cluster.Set.Get(); ok && b.Operation == "" {
		b.Operation = b.describeSetOperation(set)
	}
}

func (b *viewBuilder) describeSetOperation(set model.StatefulSet) string {
	switch {
	case set.ObservedGeneration < set.Generation:
		return "the StatefulSet was changed, and its controller has not observed the change yet"
	case b.Task.Type != view.RollPods && !b.mayUnblockRollout() && set.UpdateStrategy != "OnDelete" && b.HasOutdatedPod():
		// RollPods refuses a rolling update in its own precondition.
		operation := "the StatefulSet's controller is replacing pods, because its template was changed"
		if m := b.Find(isUnscheduled); m != nil {
			operation += ", and the pod of " + m.Name + " has no node yet"
		}
		return operation
	case set.Replicas != b.Wanted:
		return fmt.Sprintf("the StatefulSet requests %d replicas, but the cluster should have %d members", set.Replicas, b.Wanted)
	}
	return ""
}

// mayUnblockRollout reports whether a rolling update may be waiting for a member that the task repairs or moves. After a change of the node selector,
// the first updated pod fits no node that has its volume.
func (b *viewBuilder) mayUnblockRollout() bool {
	return b.Task.Type == view.Replace || (b.Storage.RejoinRequested && b.Task.Begun) || b.Find(b.movesUnscheduled) != nil
}

// movesUnscheduled reports whether the user has requested new volumes on any node for a member whose pod has no node.
func (b *viewBuilder) movesUnscheduled(m *view.Member) bool {
	return b.Storage.RejoinRequested && m.Task && isUnscheduled(m)
}

func isUnscheduled(m *view.Member) bool { return m.Pod.Pending && m.Pod.Node == "" }
