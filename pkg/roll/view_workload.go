package roll

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// set looks at what runs the pods.
func (l *viewBuilder) set() {
	w, c := &l.Workload, l.cluster
	if set, ok := c.Set.Get(); ok {
		w.Set, w.SetUID = SetPresent, set.UID
		if !set.Deleting.IsZero() {
			w.Set = SetDeleting
		}
		w.Parallel, w.RollingUpdate = set.PodManagement == "Parallel", set.UpdateStrategy != "OnDelete"
		w.Partitioned = w.RollingUpdate && set.Partition > 0
		w.Seen, w.Denied = set.ObservedGeneration >= set.Generation, set.Trouble.Message
	} else if c.NoSet {
		w.Set = SetAbsent
	}
	if w.Gone = l.gone(); w.Gone != "" {
		return
	}
	if e, ok := c.Etcd.Get(); ok {
		l.druid(e)
	}
	l.recreation()
	kept := l.task.Status.Workload
	if kept != nil {
		w.OldSetUID = string(kept.OldSetUID)
	}
	rolls := l.Task.Type == RollPods || l.renews() || l.Task.Type == Upgrade
	if l.objects == nil {
		w.Spare = -1
		if rolls {
			l.Unread = "the workload could not be read"
		}
		return
	}
	w.Owner = l.objects.Owner
	manifest := l.objects.Manifest
	w.Kept = manifest != nil && !manifest.Stale && kept != nil && manifest.SetUID == string(kept.OldSetUID)
	if kept != nil && l.madeOnDelete() {
		held, own := w.Set == SetPresent && !w.RollingUpdate, kept.UpdateStrategy != "" && kept.UpdateStrategy != "OnDelete"
		// Where nothing is kept, somebody else has made it OnDelete before us, or has deleted what was. Where OnDelete is, and the task has
		// held the set all the same, its owner had changed it meanwhile.
		manifestLost := own && manifest == nil
		changedByOwner := !own && l.recorded(HoldStrategy)
		w.StrategyHeld, w.StrategyLost = held && own && manifest != nil, held && (manifestLost || changedByOwner)
	}
	if l.objects.Template != nil {
		w.Template = *l.objects.Template
	}
	w.Keeper, w.ReadinessProbe, w.LearnersReady = l.keeper(), l.objects.ReadinessProbe, l.objects.LearnersReady
	w.LivenessPatience, w.ClaimTemplates = l.objects.LivenessPatience, len(l.objects.ClaimTemplates)
	for _, b := range l.objects.Budgets.Or(nil) {
		w.Spare, w.BudgetUser = b.Spare, b.Other
		if b.Task != "" && b.Task == string(l.task.UID) {
			w.Budgets, w.OwnBudget = slices.Insert(w.Budgets, 0, b.Name), true
		} else {
			w.Budgets = append(w.Budgets, b.Name)
		}
	}
	// Budgets are found by the set's pods. If the set is gone, report that instead of missing budgets.
	if rolls && w.Set != SetAbsent && !l.objects.Budgets.Known() {
		l.Unread = "the PodDisruptionBudgets could not be read"
	}
	if !l.Storage.KeepTemplate {
		w.Wrong = l.wrongTemplates()
	} else if w.SizeDiffers {
		w.Wrong = fmt.Sprintf("the claim template requests %s, and the Etcd %s", bytes(l.templateSize()), bytes(l.druidSize()))
	}
	w.Right = w.Wrong == ""
}

// recreation reads from the task's record how far it is with recreating the StatefulSet. That begins anew after YieldTemplate.
func (l *viewBuilder) recreation() {
	w := &l.Workload
	for _, s := range l.task.Status.Steps {
		switch name := Name(s.Name); {
		case name == OrphanSet:
			w.Orphaned = true
		case name == CreateSet:
			w.RecreatedAt = s.RecordedAt.Time
		case name == YieldTemplate && s.DoneAt != nil:
			w.Orphaned, w.YieldedAt = false, s.DoneAt.Time
		}
	}
}

// keeper is what adds a member to the cluster again after it lost its data. The backup sidecar knows that it was a member only by its
// Lease: without one, and with an empty store, it would start a new cluster.
func (l *viewBuilder) keeper() string {
	if l.objects.Keeper != model.KeeperBackupSidecar {
		return string(l.objects.Keeper)
	}
	for i := range l.cluster.Members {
		if m := &l.cluster.Members[i]; l.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known() {
			return ""
		}
	}
	return string(l.objects.Keeper)
}

// gone says why the Etcd is not, or is not to be any more, that the task was begun on. Its etcd's cluster ID does not tell: druid
// gives all clusters of one name the same token.
func (l *viewBuilder) gone() string {
	e, known := l.cluster.Etcd.Get()
	begun := l.task.Status.Workload
	switch {
	case l.cluster.NoEtcd:
		return "the Etcd was deleted"
	case known && !e.Deleting.IsZero():
		return "the Etcd is being deleted"
	case known && begun != nil && begun.EtcdUID != "" && string(begun.EtcdUID) != e.UID:
		return "the Etcd was deleted and created again"
	default:
		return ""
	}
}

// recorded reports whether a step is in the task's record, be it taken or not.
func (l *viewBuilder) recorded(name Name) bool {
	return slices.ContainsFunc(l.task.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(name) })
}

// madeOnDelete reports whether the task has made the set OnDelete, and not given it its own strategy back. If it is OnDelete afterwards,
// somebody wants that.
func (l *viewBuilder) madeOnDelete() bool {
	for _, s := range slices.Backward(l.task.Status.Steps) {
		switch Name(s.Name) {
		case CreateSet, HoldStrategy:
			return true
		case RestoreStrategy:
			return s.DoneAt == nil
		}
	}
	return false
}

// wrongTemplates says what about the set is not as the task wants it.
func (l *viewBuilder) wrongTemplates() string {
	if !l.renews() || l.Workload.Set != SetPresent {
		return ""
	}
	want := l.target()
	var wrong []string
	for i, t := range l.objects.ClaimTemplates {
		if want.class != "" && t.StorageClass != want.class {
			wrong = append(wrong, fmt.Sprintf("the class of claim template %s is %s, not %s", t.Name, cmp.Or(t.StorageClass, "the default"), want.class))
		}
		if want.attributes != "" && t.AttributesClass != want.attributes {
			wrong = append(wrong, fmt.Sprintf("the attributes class of claim template %s is %s, not %s", t.Name, cmp.Or(t.AttributesClass, "unset"), want.attributes))
		}
		if i == 0 && want.size > 0 && t.Size != want.size {
			wrong = append(wrong, fmt.Sprintf("claim template %s requests %s, not %s", t.Name, bytes(t.Size), bytes(want.size)))
		}
	}
	if !l.Workload.Parallel && l.Storage.Join != JoinByTask && !l.Storage.Copy && !l.Storage.Expand {
		wrong = append(wrong, "podManagementPolicy is OrderedReady, not Parallel")
	}
	return strings.Join(wrong, ", ")
}

// operation finds a change of the cluster by somebody else that is going on now.
func (l *viewBuilder) operation() {
	if e, ok := l.cluster.Etcd.Get(); ok {
		l.Operation = l.druidOperation(e)
	}
	if set, ok := l.cluster.Set.Get(); ok && l.Operation == "" {
		l.Operation = l.setOperation(set)
	}
}

func (l *viewBuilder) setOperation(set model.StatefulSet) string {
	switch {
	case set.ObservedGeneration < set.Generation:
		return "the StatefulSet was changed, and its controller has not observed it yet"
	case l.Task.Type != RollPods && l.Task.Type != Replace && set.UpdateStrategy != "OnDelete" && l.anyOutdated():
		return "the StatefulSet's controller is replacing pods, because its template was changed"
	case set.Replicas != l.Wanted:
		return fmt.Sprintf("the StatefulSet requests %d replicas and the cluster %d members", set.Replicas, l.Wanted)
	}
	return ""
}
