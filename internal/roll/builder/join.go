package builder

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A replaced member needs empty PVCs and a new entry in etcd's member list. Normally the StatefulSet creates the PVCs, and a keeper (the agent
// or etcd-druid's sidecar) adds the entry. Without a keeper, the task does both. The task also creates the PVCs if the claim templates would
// lose a setting. This file makes that choice, and reads the progress from the recorded steps.

// chooseJoinMethod decides whether a replacement or a requested rejoin creates the PVCs itself. The choice is fixed once a member has begun.
func (b *viewBuilder) chooseJoinMethod() {
	b.Storage.RejoinRequested = b.task.Spec.Config.RequestsRejoin()
	if (b.Task.Type != view.Replace && !b.Storage.RejoinRequested) || b.objects == nil {
		return
	}
	members := b.task.Status.Members
	i := slices.IndexFunc(members, func(m v1alpha1.TaskMemberStatus) bool { return m.StartedAt != nil })
	// The first cases repeat the recorded choice. A record has peer URLs only if the task adds the member itself.
	switch s := &b.Storage; {
	case i >= 0 && members[i].Join == nil:
		// The member has begun with PVCs from the StatefulSet, for which Storage.Join stays empty.
	case i >= 0 && len(members[i].Join.PeerURLs) == 0:
		s.Join = view.JoinByKeeper
	case i >= 0, b.objects.Keeper == "" && b.cluster.Key.Kind == model.KindStatefulSet:
		s.Join = view.JoinByTask
	case s.IsMove():
		// The StatefulSet's pod could get its volumes on any node.
		s.Join = view.JoinByKeeper
	case s.RejoinRequested:
		// With a keeper, a roll changes the claim templates first, unless they must stay as they are.
		if b.cluster.Key.Kind == model.KindStatefulSet && b.deriveIntent(b.deriveTarget()) != (model.ClaimIntent{}) {
			s.Join = view.JoinByKeeper
		}
	case b.cluster.ClaimIntent != model.ClaimIntent{}, slices.ContainsFunc(b.listNewClaims(), func(c newClaim) bool { return b.describeLostSettings(c) != "" }):
		// The keeper can add the member, but the templates would undo a recorded class or size, or another setting of the old PVC.
		s.Join = view.JoinByKeeper
	}
}

// addJoinState adds the recorded progress of each member's join, and the peer URLs of a member that is not listed.
func (b *viewBuilder) addJoinState() {
	if b.Storage.Join == "" {
		return
	}
	for i := range b.Members {
		m := &b.Members[i]
		m.Locator = b.objects.Locators[b.findObserved(m.Name).Pod]
		m.Locator.Attempts = step.CountAttempts(b.task.Status.Steps, time.Time{}).On(step.LocateData, m.Name)
		if m.Task && m.Listed == view.NotListed {
			// The member was removed earlier, so there is no entry from which its peer URLs could be read.
			m.Join.PeerURLs = b.derivePeerURLs(m)
		}
		if r := b.findJoinRecord(m.Name); r != nil {
			m.Join = readJoin(r, b.task.Status.Steps)
		}
	}
}

// findJoinRecord returns the status of a member that has begun to join. It returns nil if the member has not begun.
func (b *viewBuilder) findJoinRecord(name string) *v1alpha1.TaskMemberStatus {
	return view.FindFirst(b.task.Status.Members, func(m *v1alpha1.TaskMemberStatus) bool { return m.Name == name && m.Join != nil })
}

// withJoinURLs returns the member with its recorded peer URLs, by which its entry in the member list is recognized. A learner has no name until it
// starts, and its URLs do not have to contain the pod's name.
func (b *viewBuilder) withJoinURLs(m *model.Member) *model.Member {
	r := b.findJoinRecord(m.Name)
	if r == nil {
		return m
	}
	with := *m
	with.URLs = slices.Concat(m.URLs, r.Join.PeerURLs)
	return &with
}

func readJoin(r *v1alpha1.TaskMemberStatus, steps []v1alpha1.TaskStep) view.Join {
	j := view.Join{PeerURLs: r.Join.PeerURLs, Located: r.Join.DataDir != ""}
	for _, s := range steps {
		isOfEarlierAttempt := r.StartedAt != nil && s.RecordedAt.Time.Before(r.StartedAt.Time)
		if isOfEarlierAttempt || (s.Member != "" && s.Member != r.Name) {
			continue
		}
		switch j.LastStep = step.Name(s.Name); j.LastStep {
		case step.DenyEvictions:
			j.EvictionsDenied = s.DoneAt != nil
		case step.RemoveMember, step.AddLearner:
			// A recorded step counts even if it is not marked as done, because the request may have reached etcd before a crash.
			j.Committed, j.Added = true, j.LastStep == step.AddLearner
		case step.ProvisionVolumes:
			j.ProvisionsEarly = true
		case step.PrepareVolumes:
			j.Learner, j.ProvisionsEarly = s.Object, false
		case step.SwitchVolumes:
			j.Committed, j.Switching = true, true
		case step.LeaveHeld:
			j.LeftHeld = true
		}
	}
	return j
}

// derivePeerURLs puts the member's name into the peer URLs of the other members. It returns nil if the results differ. Two members must give the same
// result, unless the host is the name that a StatefulSet gives its pod.
func (b *viewBuilder) derivePeerURLs(m *view.Member) view.URLs {
	var all []view.URLs
	for _, o := range b.Members {
		if o.Listed == view.NotListed {
			continue
		}
		urls := slices.Clone(o.Join.PeerURLs)
		for i := range urls {
			urls[i] = strings.ReplaceAll(urls[i], o.Name, m.Name)
		}
		all = append(all, urls)
	}
	otherHost := func(peerURL string) bool { return !strings.Contains(peerURL, "://"+m.Name+".") }
	unconfirmed := len(all) == 1 && slices.ContainsFunc(all[0], otherHost)
	if len(all) == 0 || unconfirmed || len(slices.CompactFunc(all, slices.Equal[view.URLs])) > 1 {
		return nil
	}
	return all[0]
}
