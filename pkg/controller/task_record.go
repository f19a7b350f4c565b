package controller

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// maxSteps is how many steps the schema of a task's status allows.
const maxSteps = 256

// begin records the start of the task, and what holds for all of it.
func (p *pass) begin(now time.Time) {
	t, c, v := p.t, p.c, p.v
	t.Status.StartedAt = &metav1.Time{Time: now}
	for i := range c.Members {
		if id := c.Members[i].ClusterID; id.Source == model.SourceLive {
			t.Status.ClusterID = v1alpha1.EtcdID(id.Value)
		}
	}
	t.Status.Members = nil
	for _, m := range t.Spec.Members {
		t.Status.Members = append(t.Status.Members, v1alpha1.TaskMemberStatus{Name: m.Name, Phase: v1alpha1.TaskMemberPending})
	}
	t.Status.Workload = &v1alpha1.TaskWorkload{EtcdUID: v1alpha1.UID(c.Etcd.Value.UID)}
	if v.Task.Type == roll.RollVolumes {
		t.Status.Workload.Method = v1alpha1.VolumesReplaced
		if v.Storage.Expand {
			t.Status.Workload.Method = v1alpha1.VolumesExpanded
		}
	}
}

// markDone marks the last step as done when something else follows it.
func (p *pass) markDone(d roll.Decision) {
	t := p.t
	n := len(t.Status.Steps)
	if n == 0 {
		return
	}
	last := &t.Status.Steps[n-1]
	if last.Name == string(roll.RestoreStrategy) && p.v.Workload.Set != roll.SetAbsent && !p.v.Workload.RollingUpdate {
		return // It failed or was never sent: as long as it is not done, OnDelete counts as set by the task.
	}
	if roll.Name(last.Name).Acknowledged() {
		return // done when its call returned
	}
	if last.DoneAt == nil && !(d.Kind == roll.Act && same(*last, d.Step)) {
		last.DoneAt = new(v1alpha1.NewMicroTime(p.now()))
	}
}

// recordMember takes a step that only changes what the task records of a member.
func (p *pass) recordMember(step roll.Step, now time.Time) {
	t, v := p.t, p.v
	i := slices.IndexFunc(t.Status.Members, func(m v1alpha1.TaskMemberStatus) bool { return m.Name == step.Member })
	j := slices.IndexFunc(v.Members, func(m roll.Member) bool { return m.Name == step.Member })
	to, from := &t.Status.Members[i], &v.Members[j]
	switch step.Name {
	case roll.BeginMember:
		// A member that was done begins again if its new claim was deleted. Nothing of its former record holds then.
		*to = v1alpha1.TaskMemberStatus{
			Name: to.Name, Phase: v1alpha1.TaskMemberInProgress, StartedAt: &metav1.Time{Time: now},
			OldID: v1alpha1.EtcdID(from.ID), OldPodUID: v1alpha1.UID(from.Pod.UID),
		}
		if from.Listed == roll.Unstarted || from.Listed == roll.UnstartedLearner {
			to.OldID = "" // it never had data, and may start with that ID
		}
		for _, claim := range from.Claims {
			to.Claims = append(to.Claims, v1alpha1.TaskClaim{Name: claim.Name, OldUID: v1alpha1.UID(claim.UID), OldVolume: claim.Volume})
		}
		for _, name := range from.Missing {
			to.Claims = append(to.Claims, v1alpha1.TaskClaim{Name: name})
		}
	case roll.SkipMember:
		to.Phase, to.FinishedAt = v1alpha1.TaskMemberSkipped, &metav1.Time{Time: now}
	case roll.PostponeMember:
		*to = v1alpha1.TaskMemberStatus{Name: to.Name, Phase: v1alpha1.TaskMemberPending}
	case roll.BeginSoak:
		to.VotingSince = &metav1.Time{Time: now}
	case roll.RestartSoak:
		to.VotingSince = nil
	case roll.FinishMember:
		to.Phase, to.FinishedAt = v1alpha1.TaskMemberDone, &metav1.Time{Time: now}
		to.NewID, to.NewPodUID = v1alpha1.EtcdID(from.ID), v1alpha1.UID(from.Pod.UID)
		for k := range to.Claims {
			for _, claim := range from.Claims {
				if claim.Name == to.Claims[k].Name {
					to.Claims[k].NewUID, to.Claims[k].NewVolume = v1alpha1.UID(claim.UID), claim.Volume
				}
			}
		}
	}
}

// same reports whether a recorded step is the step.
func same(s v1alpha1.TaskStep, step roll.Step) bool {
	return s.Name == string(step.Name) && s.Member == step.Member && s.Object == object(step)
}

// object is what the record of a step names as its object.
func object(s roll.Step) string {
	if s.To != "" {
		return s.To
	}
	return s.UID
}

// isLast reports whether the step is the last one in the record.
func (p *pass) isLast(step roll.Step) bool {
	n := len(p.t.Status.Steps)
	return n > 0 && same(p.t.Status.Steps[n-1], step)
}

// recordStep records a step that is about to be taken. repeated: it was recorded in an earlier pass, and its effect is not seen yet.
func (p *pass) recordStep(step roll.Step, now time.Time) (repeated bool) {
	t, number := p.t, int32(1)
	if n := len(t.Status.Steps); n > 0 {
		if p.isLast(step) && t.Status.Steps[n-1].DoneAt == nil {
			return true
		}
		number = t.Status.Steps[n-1].Number + 1
	}
	t.Status.Steps = append(t.Status.Steps, v1alpha1.TaskStep{
		Number: number, Name: string(step.Name), Member: step.Member, Object: object(step),
		RecordedAt: v1alpha1.NewMicroTime(now), Message: truncate(step.Message, 512),
	})
	t.Status.Steps = forgetOldest(t.Status.Steps)
	p.recordBefore(step, now)
	return false
}

// recordBefore records what can't be observed any more after the step.
func (p *pass) recordBefore(step roll.Step, now time.Time) {
	switch step.Name {
	case roll.HoldStrategy:
		// For a StatefulSet that was created again, the kept manifest has the strategy. If that was deleted and the set is as
		// requested, the set has it.
		if w, now := p.t.Status.Workload, p.v.Workload; w.OldSetUID == "" || string(w.OldSetUID) == step.UID || !now.Kept && now.Right {
			w.OldSetUID, w.UpdateStrategy = v1alpha1.UID(step.UID), p.c.Set.Value.UpdateStrategy
		}
	case roll.DefragmentMember:
		countDefragmentation(p.t, step, 1)
	case roll.DeleteClaim, roll.EvictPod, roll.DeletePod, roll.ForceDeletePod:
		if m := memberOf(p.c, step.Member); m != nil {
			p.recordKept(m, step, now)
		}
	}
}

// countDefragmentation changes how often a member was defragmented, if the step does that.
func countDefragmentation(t *v1alpha1.EtcdMemberTask, step roll.Step, by int32) {
	for i := range t.Status.Members {
		if m := &t.Status.Members[i]; step.Name == roll.DefragmentMember && m.Name == step.Member {
			n := ptr.Deref(m.Defragmentations, 0) + by
			m.Defragmentations = nil
			if n > 0 {
				m.Defragmentations = &n
			}
		}
	}
}

// recordKept records the volumes that are kept when a claim of a member, or its pod, is deleted.
func (p *pass) recordKept(m *model.Member, step roll.Step, now time.Time) {
	for _, claim := range claimsOf(m) {
		if claim.Volume == "" || claim.Phase == "Lost" {
			continue // a lost claim still names its volume, which no longer exists
		}
		// Claims that another client has deleted disappear with the pod. Their volumes were retained before.
		if claim.UID != step.UID && (claim.Deleting.IsZero() || claim.ReclaimPolicy != "Retain") {
			continue
		}
		a := v1alpha1.TaskArchive{
			Name: claim.Volume, Member: m.Name, Mode: v1alpha1.ArchiveRetainVolume, Location: claim.Volume,
			CreatedAt: &metav1.Time{Time: now}, VerifiedAt: &metav1.Time{Time: now}, Revision: m.Revision.Or(0),
		}
		if claim.Capacity > 0 {
			a.Size = resource.NewQuantity(claim.Capacity, resource.BinarySI)
		}
		if !slices.ContainsFunc(p.t.Status.Archives, func(b v1alpha1.TaskArchive) bool { return b.Name == a.Name }) {
			p.t.Status.Archives = append(p.t.Status.Archives, a)
		}
	}
}

// dropUsed removes volumes from the list of kept ones whose claims are not being deleted after all: people delete what is on that
// list.
func (p *pass) dropUsed() {
	used := map[string]bool{}
	for i := range p.c.Members {
		for _, claim := range claimsOf(&p.c.Members[i]) {
			used[claim.Volume] = used[claim.Volume] || claim.Deleting.IsZero()
		}
	}
	p.t.Status.Archives = slices.DeleteFunc(p.t.Status.Archives, func(a v1alpha1.TaskArchive) bool { return used[a.Location] })
}

// forgetOldest keeps as many steps as the schema allows. The last one of those that later decisions depend on always stays.
func forgetOldest(steps []v1alpha1.TaskStep) []v1alpha1.TaskStep {
	last := map[string]int32{}
	for _, name := range []roll.Name{roll.OrphanSet, roll.CreateSet, roll.HoldStrategy, roll.RemoveProof, roll.SetCapacity,
		roll.NoteRevision, roll.CompactRevision, roll.DisarmAlarms, roll.ProbeWrites,
		roll.ChangeImage, roll.RestoreImage, roll.CheckHashes, roll.GrowLog, roll.ProveVersion} {
		last[string(name)] = 0
	}
	for _, s := range steps {
		if _, remembered := last[s.Name]; remembered {
			last[s.Name] = s.Number
		}
	}
	for len(steps) > maxSteps {
		i := slices.IndexFunc(steps, func(s v1alpha1.TaskStep) bool { return last[s.Name] != s.Number })
		steps = slices.Delete(steps, i, i+1)
	}
	return steps
}
