package facts

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Kubernetes keeps no history of a pod. These functions infer from the current status whether a member has ever run or served, and what
// stopping the pod would do. A member that has never served needs different advice than a member with data to lose.

// DescribeContainer returns a phrase about a container that does not run: how the last run ended, or what the container is waiting for.
func (fs *Facts) DescribeContainer(c model.Container) string {
	text := "is " + cmp.Or(c.State, "not started") + phrase.InBrackets(c.Reason, c.Message)
	switch last := c.Last; {
	case last.Time.IsZero():
		if strings.Contains(c.Reason, "Image") && c.Image != "" {
			text = "cannot start, because image " + c.Image + " cannot be used" + phrase.InBrackets(c.Reason, c.Message)
		}
	case last.Reason == OOMKilled:
		text = "ran out of memory" + fs.DescribeAgo(last.Time) + " (OOMKilled)"
		if c.MemoryLimit > 0 {
			text = strings.TrimSuffix(text, ")") + ", the limit is " + phrase.Quantity(c.MemoryLimit) + ")"
		}
	default:
		text = fmt.Sprintf("ended%s with exit code %d%s", fs.DescribeAgo(last.Time), last.ExitCode, phrase.InBrackets(last.Reason, ""))
	}
	if c.Restarts > 0 {
		text += ", restarted " + plural.Of(c.Restarts, "time")
	}
	return text
}

// OOMKilled is the kubelet's reason for a container that has exceeded its memory limit.
const OOMKilled = "OOMKilled"

// HasRun reports whether a container has ever run, and so has a log.
func HasRun(c model.Container) bool {
	return c.State != "Waiting" || HasExited(c)
}

// HasExited reports whether a container has ended at least once.
func HasExited(c model.Container) bool { return c.Restarts > 0 || !c.Last.Time.IsZero() }

// HasServedSinceStart reports whether the present run of etcd's container has been ready. For an unready pod, ReadySince is when the pod
// became unready.
func HasServedSinceStart(p model.Pod) bool {
	return p.Etcd.Ready || p.ReadySince.After(p.Etcd.Since.Add(SkewTolerated))
}

// HasPodEnded reports whether a pod is in a final phase.
func HasPodEnded(p model.Pod) bool { return p.Phase == "Succeeded" || p.Phase == "Failed" }

// HasBeenReady reports whether the condition Ready last changed more than a minute after the pod's creation. A pod begins unready, so such
// a change shows that the pod is or was ready. False proves nothing: the result is also false for a pod that became ready within its first
// minute, if the condition has not changed after that minute.
func HasBeenReady(p model.Pod) bool {
	// The margin allows for the time until the kubelet first reports the condition.
	return !p.ReadySince.IsZero() && p.ReadySince.Sub(p.Created) > time.Minute
}

// MayHaveBeenReady is like HasBeenReady, but also reports a pod whose readiness probe may have passed within the first minute. Use this
// function where a wrong "no" would give up the pod's data.
func MayHaveBeenReady(p model.Pod) bool {
	wasProbed := p.Etcd.Probed && HasRun(p.Etcd) && !p.ReadySince.IsZero()
	return HasBeenReady(p) || (wasProbed && !WasNeverReady(p))
}

// WasNeverReady reports whether a pod's condition Ready has been False since the kubelet first reported it.
func WasNeverReady(p model.Pod) bool {
	return p.Ready == "False" && !p.ReadySince.IsZero() && p.ReadySince.Sub(p.Created) < 5*time.Second
}

// HasNewPod reports whether the member's pod is younger than FormingTime.
func (fs *Facts) HasNewPod(m model.Member) bool {
	created := m.PodState.Value.Created
	return !fs.FreshnessUnknown && !created.IsZero() && fs.Now.Sub(created) < FormingTime
}

// HasRemovalHook reports whether stopping a member's pod runs a hook that removes the member.
func HasRemovalHook(m model.Member) bool {
	return m.PodState.Value.Etcd.LeavesOnStop && runsStopHook(m.PodState.Value)
}

// HasUnknownHook reports whether stopping a member's pod runs a hook that tasks refuse, because its effect is unknown.
func HasUnknownHook(m model.Member) bool {
	return m.PodState.Value.Etcd.HasUnknownStopHook && runsStopHook(m.PodState.Value)
}

// runsStopHook is false for a pod that is unscheduled or has ended. For a terminating pod, the hook has been started already.
func runsStopHook(p model.Pod) bool { return p.Node != "" && !HasPodEnded(p) && p.Deleting.IsZero() }

// CanRejoinAutomatically reports whether the pod has etcd-druid's sidecar or the agent. Both add a member again that has no data.
func (fs *Facts) CanRejoinAutomatically(m model.Member) bool {
	return safety.CanRejoinAutomatically(&fs.Cluster, &m)
}

// IsNeverEvictable reports whether PodDisruptionBudgets forbid every eviction of the member's pod. Kubernetes does not evict a pod that has several PDBs.
func IsNeverEvictable(m model.Member) bool {
	b := m.Budgets.Value
	return len(b) > 1 || (len(b) == 1 && b[0].Never)
}

// IsAwaitingFirstProbe reports whether the etcd container of etcd-druid's member has recently started, and has not been ready since. That container
// waits for the sidecar before it starts etcd, so the container's age does not show for how long etcd has served.
func (fs *Facts) IsAwaitingFirstProbe(m model.Member) bool {
	p := m.PodState.Value
	isYoung := p.Etcd.State == "Running" && !fs.FreshnessUnknown && fs.Now.Sub(p.Etcd.Since) <= FormingTime
	return fs.Cluster.Key.Kind == model.KindEtcd && isYoung && !HasServedSinceStart(p)
}

// IsAwaitingLease reports whether the member's pod is about to become ready or has just done so, and the sidecar has not renewed the Lease since.
// The sidecar renews the Lease only while etcd serves, so every start and every wake-up passes through this state.
func (fs *Facts) IsAwaitingLease(m model.Member) bool {
	p := m.PodState.Value
	hasJustBecomeReady := p.Ready == "True" && !fs.FreshnessUnknown && fs.Now.Sub(p.ReadySince).Abs() <= LeaseStaleAfter
	return fs.IsAwaitingFirstProbe(m) || (hasJustBecomeReady && m.Lease.Value.Before(p.ReadySince))
}
