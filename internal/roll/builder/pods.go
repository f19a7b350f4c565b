package builder

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file reduces a pod's status to what decisions need: whether etcd is starting, running or failing permanently. A task changes failed
// members first, and advises a repair instead of waiting for a crash loop to end.

func (b *viewBuilder) buildPod(m *model.Member) view.Pod {
	from, ok := m.PodState.Get()
	if !ok {
		return view.Pod{Unknown: !m.NoPod}
	}
	p := view.Pod{
		Exists: true, UID: from.UID, Node: from.Node, Ready: from.Ready == "True", Terminating: !from.Deleting.IsZero(),
		Pending: from.Phase == "Pending", Message: cmp.Or(from.Message, from.Reason, from.Stuck()), Age: b.Now.Sub(from.Created), Class: view.PodAlive,
	}
	switch {
	case safety.IsEtcdDead(from):
		p.Class = view.PodDead
	case from.Etcd.State == "Waiting", from.Phase == "Pending":
		p.Class = view.PodStarting
	}
	p.StartedAgainAt = slices.MaxFunc([]time.Time{from.Created, from.Etcd.Last.Time}, time.Time.Compare)
	// Despite its name, ReadySince is the last transition of the Ready condition in either direction.
	if !p.Ready && !from.ReadySince.IsZero() {
		p.UnreadyFor = b.Now.Sub(from.ReadySince)
	}
	p.CrashLoops = safety.IsCrashLooping(from, b.Now)
	for _, c := range []model.Container{from.Init, from.Etcd, from.Other} {
		p.LacksImage, p.LacksConfig = p.LacksImage || model.IsPullFailure(c.Reason), p.LacksConfig || c.Reason == "CreateContainerConfigError"
	}
	if b.objects != nil {
		p.Hooks = b.objects.Hooks[m.Name]
	}
	if set, ok := b.cluster.Set.Get(); ok {
		p.Current = set.UpdateRevision != "" && from.RevisionHash == set.UpdateRevision
		p.Owned = from.OwnerUID == set.UID
	}
	return p
}

// addNode adds the state of the pod's node. Only the nodes of the task's members are read, so a missing node of another member does not count as
// deleted.
func (b *viewBuilder) addNode(m *view.Member) {
	if p := &m.Pod; m.Task && p.Node != "" && b.objects != nil && b.objects.Nodes.Known() {
		node, exists := b.objects.Nodes.Value[p.Node]
		p.Fenced = !exists || node.OutOfService
		p.Lost = p.Fenced || node.Ready == "Unknown"
	}
}

// addRestartFacts adds what decides whether a member may be stopped.
func (b *viewBuilder) addRestartFacts(m *view.Member, from *model.Member) {
	if b.objects == nil {
		return
	}
	m.Restart = b.objects.Restarts[from.Pod]
	found := func(s v1alpha1.TaskStep) bool {
		return s.Member == m.Name && s.Object == step.DatabaseInUse
	}
	// A helper pod has found the database on the PVC, which settles what the settings left open. The question stays open while the finished helper
	// pod exists, so that the step which deletes that pod is repeated.
	if slices.ContainsFunc(b.task.Status.Steps, found) && m.Measurement.State != model.MeasurementDone {
		m.Restart.Data.Unknown = ""
	}
	// A supervisor's container keeps running while its etcd crashes.
	// A reported full volume therefore counts as a crash too.
	reportedFull := m.Free >= 0 && m.Free < model.CopyRoom(0)
	crashes := m.Pod.Class == view.PodDead || (reportedFull && !m.Unknown)
	down := m.Pod.Exists && !m.Pod.Pending && !m.Pod.Ready && !m.Answers
	grows := b.Storage.Copy && from.Claim.Known() && b.deriveTarget().size > from.Claim.Value.Requested
	// A member with a full volume cannot become healthy until the volume is larger. OutOfRoom lets the task copy that member anyway.
	m.OutOfRoom = down && grows && (crashes || safety.HasJustCrashed(from.PodState.Value.Etcd, b.Now))
}

// addProvisionalTime adds for how long the member's start script may still restart etcd.
func (b *viewBuilder) addProvisionalTime(m *view.Member, from *model.Member) {
	if b.objects == nil || b.objects.Provisional[from.Pod] == 0 {
		return
	}
	m.ProvisionalFor = estimate.StartTimeout(b.objects.Provisional[from.Pod], b.LargestDB)
	pod, created := from.PodState.Value, b.cluster.Set.Value.Created
	m.ProvisionalUntil = pod.Etcd.Since.Add(m.ProvisionalFor)
	// The requests of a script succeed at once in a new cluster, which has no authentication yet.
	isCreatedWithSet := func(t time.Time) bool { return !t.Before(created) && t.Sub(created) < 5*time.Second }
	if pod.Etcd.Restarts == 0 && isCreatedWithSet(pod.Created) && isCreatedWithSet(from.Claim.Value.Created) {
		m.ProvisionalUntil = pod.Etcd.Since.Add(model.ShortProvisionalStart)
	}
}
