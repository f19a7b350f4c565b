package facts

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions say what runs the members, and whether that workload is being scaled or updated. The workload decides where a fix must be
// made, and whether a missing pod is expected.

// HasWorkload reports whether the members are pods of an Etcd resource or a StatefulSet. Tasks can stop only such members.
func (fs *Facts) HasWorkload() bool {
	return fs.Cluster.Unmanaged == "" && len(fs.Cluster.External) == 0
}

// IsDeployment reports whether a Deployment owns the members' pods.
func (fs *Facts) IsDeployment() bool { return strings.HasPrefix(fs.Cluster.Owner, "Deployment/") }

// IsOnHosts reports whether the members run as static pods, run outside of pods, or are known only by their endpoints.
func (fs *Facts) IsOnHosts() bool {
	return fs.Cluster.Unmanaged != "" && fs.Cluster.Unmanaged != model.OwnPods
}

// Distribution returns the Kubernetes distribution that runs the members, or nil if it is unknown.
func (fs *Facts) Distribution() *distribution.Distribution {
	d := distribution.Of(&fs.Cluster)
	if !fs.IsOnHosts() || d != nil {
		return d
	}
	// The objects do not name the distribution, as with --endpoints. Each distribution has its own paths for certificates and data.
	paths := fs.Connection.CA
	for _, m := range fs.Cluster.Members {
		paths += " " + m.PodState.Value.Host.Cert + " " + m.PodState.Value.Host.DataDir
	}
	return distribution.ByPath(paths)
}

// FindAwaitedPredecessor returns the member that must become ready before the StatefulSet creates the pod of m. It returns an empty string
// if there is none.
func (fs *Facts) FindAwaitedPredecessor(m model.Member) string {
	if fs.Cluster.Set.Value.PodManagement != "OrderedReady" {
		return ""
	}
	for _, other := range fs.Cluster.Members {
		if p, known := other.PodState.Get(); known && p.Ready != "True" && model.CompareNatural(other.Pod, m.Pod) < 0 {
			return other.Name
		}
	}
	return ""
}

// ListOutdatedPods returns the members whose pods have an older template than the StatefulSet. hangs is the first of these pods that does not
// run etcd, and is empty if there is none. Such a pod can block a rollout until the pod is deleted, so a terminating pod does not count.
func (fs *Facts) ListOutdatedPods() (names []string, hangs string) {
	wanted := fs.Cluster.Set.Value.UpdateRevision
	for _, m := range fs.State.Members() {
		pod := m.PodState.Value
		if wanted == "" || pod.RevisionHash == "" || pod.RevisionHash == wanted {
			continue
		}
		names = append(names, m.Name)
		etcdStopped := pod.Etcd.Name != "" && pod.Etcd.State != "Running" && !pod.Etcd.Ready
		if hangs == "" && pod.Deleting.IsZero() && etcdStopped {
			hangs = m.Pod
		}
	}
	return names, hangs
}

// HasOldTemplateSameImage reports whether the member's pod cannot pull an image that the pods of the previous template also use. Undoing the rollout
// then creates a pod that needs this image again.
func (fs *Facts) HasOldTemplateSameImage(m model.Member) bool {
	p := m.PodState.Value
	return slices.ContainsFunc([]model.Container{p.Init, p.Etcd, p.Other}, func(c model.Container) bool {
		return strings.Contains(c.Reason, "Image") && fs.HasMember(func(o model.Member) bool {
			old := o.PodState.Value
			return old.RevisionHash != p.RevisionHash && slices.Contains(strings.Fields(old.Images), c.Image)
		})
	})
}

// IsSizeRefused reports whether druid fails because the Etcd and its StatefulSet specify different sizes.
func (fs *Facts) IsSizeRefused() bool {
	e, has := fs.Cluster.Etcd.Value, fs.Cluster.Set.Value.ClaimSize
	sizesDiffer := has > 0 && e.StorageCapacity > 0 && has != e.StorageCapacity
	return e.LastOperation.State == "Error" && slices.ContainsFunc(e.LastErrors, model.Error.ClaimTemplatesRefused) && sizesDiffer
}

// DescribeScaling says what druid does to the number of members.
func (fs *Facts) DescribeScaling(c model.Condition) string {
	to := fmt.Sprintf("%d members", fs.Cluster.Wanted.Value)
	if fs.Cluster.Wanted.Value == 1 {
		to = "1 member"
	}
	switch c.Reason {
	case model.ScalingIn:
		return "druid is scaling in to " + to
	case model.ScalingOut:
		return "druid is scaling out to " + to
	case model.BootstrapMembersRemoval:
		return "druid is removing the members of the source cluster"
	default:
		return "druid is changing the members" + phrase.InBrackets(c.Reason, "")
	}
}

// IsScaling reports whether druid is scaling for that reason.
func (fs *Facts) IsScaling(reason string) bool {
	c, scales := fs.Cluster.Etcd.Value.Scaling()
	return scales && c.Reason == reason
}

// IsLeaving reports whether druid is removing the member.
func (fs *Facts) IsLeaving(m model.Member) bool {
	return fs.IsScaling(model.ScalingIn) && fs.Cluster.Wanted.Known() && !fs.Cluster.IsDesired(m.Pod)
}

// IsScaledToZero reports whether the desired number of members is known to be 0.
func (fs *Facts) IsScaledToZero() bool {
	return fs.Cluster.Wanted.Known() && fs.Cluster.Wanted.Value == 0
}

// LacksHealthyMajority reports whether a member that starts now may find no majority that passes 'etcdctl endpoint health'. That command fails on
// every member during an alarm. Call LacksHealthyMajority only after the quorum was counted.
func (fs *Facts) LacksHealthyMajority() bool {
	hasAlarm := fs.HasNoSpaceAlarm() || fs.HasMember(func(m model.Member) bool { return len(m.Alarms.Value)+len(m.Live.Value.Alarms) > 0 })
	isQuorumInDoubt := fs.State.Quorum().State != tally.QuorumHeld && (fs.IsAnyMemberDown() || !fs.CanServe())
	return fs.IsScaledToZero() || hasAlarm || isQuorumInDoubt
}

// IsFullyHibernated reports whether the cluster is scaled to zero, and all members have stopped.
func (fs *Facts) IsFullyHibernated() bool {
	return fs.IsScaledToZero() && fs.CountRunning() == 0 && fs.Cluster.Set.Value.Replicas == 0
}

// CountRunning returns the number of members that have a pod, that serve, or that were reached.
func (fs *Facts) CountRunning() (n int) {
	for _, m := range fs.State.Members() {
		if m.PodState.Known() || m.Vote == tally.VoteUp || m.Live.Value.Reached {
			n++
		}
	}
	return n
}

// IsDruidRestartingMembers reports whether etcd-druid is applying a change, and has just replaced a pod. A change that fails replaces no
// further pod, so the result becomes false after a few minutes.
func (fs *Facts) IsDruidRestartingMembers() bool {
	state, set := fs.Cluster.Etcd.Value.LastOperation.State, fs.Cluster.Set.Value
	isUnfinished := state == "Processing" || state == "Requeue" || fs.HasMember(func(m model.Member) bool {
		hasOtherTLS := m.PeerTLS.Known() && fs.Cluster.PeerTLSWanted.Known() && m.PeerTLS.Value != fs.Cluster.PeerTLSWanted.Value
		revision := m.PodState.Value.RevisionHash
		return hasOtherTLS || (revision != "" && revision != set.UpdateRevision)
	})
	isReplaced := func(m model.Member) bool { return fs.HasNewPod(m) || !m.PodState.Value.Deleting.IsZero() }
	isOlder := fs.Now.Sub(fs.Cluster.Etcd.Value.Created) > FormingTime || set.CurrentRevision != set.UpdateRevision
	return fs.Cluster.Key.Kind == model.KindEtcd && isOlder && isUnfinished && fs.HasMember(isReplaced)
}

// IsAwaitingDruid reports whether etcd-druid has failed to apply a change before the change reached the StatefulSet.
func (fs *Facts) IsAwaitingDruid() bool {
	e := fs.Cluster.Etcd.Value
	set, known := fs.Cluster.Set.Get()
	return known && e.LastOperation.State == "Error" && e.Generation > e.ObservedGeneration && set.CurrentRevision == set.UpdateRevision
}

// AwaitsDeletion reports whether a member's pod has an older template, and stays until the user replaces the pod.
func (fs *Facts) AwaitsDeletion(m model.Member) bool {
	outdated, _ := fs.ListOutdatedPods()
	return slices.Contains(outdated, m.Name) && fs.Cluster.Set.Value.UpdateStrategy == advice.OnDelete && fs.Cluster.Key.Kind == model.KindStatefulSet
}
