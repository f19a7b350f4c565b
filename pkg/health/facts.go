package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// facts answers questions about the cluster, from what was read and what has been judged so far. It makes no findings.
type facts struct {
	Options
	report Report
	// someServe: at least one member has answered a linearizable read.
	someServe bool
	// membershipKnown: members have reported the member list, so voters can be counted exactly.
	membershipKnown bool
}

// began is when the cluster was created: the oldest of its workload and its claims. Zero: unknown.
func (fs *facts) began() time.Time {
	oldest := fs.report.Etcd.Value.Created
	for _, t := range append([]time.Time{fs.report.Set.Value.Created}, claimTimes(fs.report.Members)...) {
		if older := !t.IsZero() && t.Before(oldest); oldest.IsZero() || older {
			oldest = t
		}
	}
	return oldest
}

// containerState describes a container that does not run: how it last ended, or what it waits for.
func (fs *facts) containerState(c model.Container) string {
	text := "is " + cmp.Or(c.State, "not started") + because(c.Reason, c.Message)
	switch last := c.Last; {
	case last.Time.IsZero():
		if strings.Contains(c.Reason, "Image") && c.Image != "" {
			text = "can't start, since its image " + c.Image + " can't be used" + because(c.Reason, c.Message)
		}
	case last.Reason == outOfMemory:
		text = "was killed for memory" + fs.ago(last.Time) + " (OOMKilled)"
		if c.MemoryLimit > 0 {
			text = strings.TrimSuffix(text, ")") + ", its limit is " + quantity(c.MemoryLimit) + ")"
		}
	default:
		text = fmt.Sprintf("ended%s with exit code %d%s", fs.ago(last.Time), last.ExitCode, because(last.Reason, ""))
	}
	if c.Restarts > 0 {
		text += ", restarted " + plural.Of(c.Restarts, "time")
	}
	return text
}

// onEmptyDir reports whether members keep their data on an emptyDir, or on no volume at all.
func (fs *facts) onEmptyDir() bool {
	return slices.ContainsFunc(fs.report.Cluster.Members, func(m model.Member) bool { return fleeting(m.PodState.Value) })
}

func (fs *facts) onNoVolume() bool {
	return slices.ContainsFunc(fs.report.Cluster.Members, func(m model.Member) bool { return m.PodState.Value.NoVolume })
}

// sizeRefused reports whether druid fails because the Etcd and its StatefulSet specify different sizes.
func (fs *facts) sizeRefused() bool {
	e, has := fs.report.Etcd.Value, fs.report.Set.Value.ClaimSize
	sizesDiffer := has > 0 && e.StorageCapacity > 0 && has != e.StorageCapacity
	return e.LastOperation.State == "Error" && slices.ContainsFunc(e.LastErrors, model.Error.ClaimTemplatesRefused) && sizesDiffer
}

// unwell reports whether the etcd of any member is known not to be ready.
func (fs *facts) unwell() bool {
	return slices.ContainsFunc(fs.report.Cluster.Members, func(m model.Member) bool {
		p, known := m.PodState.Get()
		if m.SourceCluster {
			return false
		}
		podUnready := known && (!p.Etcd.Ready || !p.Deleting.IsZero())
		notServing := m.Live.Known() && !m.Live.Value.Serves
		return m.NoPod || podUnready || notServing
	})
}

// proves reports whether a member is known to answer linearizable reads, which takes a quorum.
func (fs *facts) proves(m model.Member) bool {
	if m.Live.Known() && !m.Live.Value.NotAsked {
		return m.Live.Value.Serves || fs.followsLeader(m)
	}
	p := m.PodState.Value
	probeReads := p.ReadsWhenReady || fs.report.Key.Kind == model.KindEtcd
	agentHasRead := !p.NoAgent && m.Ready.Value.Status == "True"
	return p.Etcd.Ready && (probeReads || agentHasRead) && fs.lostNode(m) == ""
}

// others are the other members for which something is true.
func (fs *facts) others(m model.Member, is func(model.Member) bool) []model.Member {
	var all []model.Member
	for _, o := range fs.report.Cluster.Members {
		if o.Name != m.Name && !o.SourceCluster && is(o) {
			all = append(all, o)
		}
	}
	return all
}

func (fs *facts) provenWithout(m model.Member) bool { return len(fs.others(m, fs.proves)) > 0 }

// size is the number of members that the cluster should have.
func (fs *facts) size() int { return fs.report.Wanted.Or(len(fs.report.Cluster.Members)) }

// servesWithout reports whether the other members serve, or are ready and enough for a quorum.
func (fs *facts) servesWithout(m model.Member) bool {
	ready := fs.others(m, func(o model.Member) bool {
		return o.PodState.Value.Etcd.Ready && !o.Live.Known() && fs.lostNode(o) == ""
	})
	return fs.provenWithout(m) || len(ready) >= model.Quorum(fs.size())
}

// lostNode says what is wrong with the node of the member's pod if its kubelet is gone. Empty: nothing is known to be.
func (fs *facts) lostNode(m model.Member) string {
	pod := m.PodState.Value
	switch n, known := m.Node.Get(); {
	case m.NoNode:
		return "its node " + pod.Node + " no longer exists"
	case known && n.Ready == "Unknown" && !n.Since.IsZero():
		return "its node " + pod.Node + " has not reported" + fs.lasted(n.Since)
	case known && n.Ready == "Unknown", !known && nodeLost(pod):
		return "its node " + pod.Node + " no longer reports"
	default:
		return ""
	}
}

// nodeTrouble says what is wrong with a node that still reports, and what to do. Empty: nothing is.
func (fs *facts) nodeTrouble(n model.Node) (state string, next advice.Steps) {
	if n.Trouble.Type == "" {
		return "", nil
	}
	c, describe := n.Trouble, advice.Kubectl("describe node", n.Name)
	state = "node " + n.Name + " has had " + c.Type + fs.lasted(c.Since)
	switch c.Type {
	case "Ready":
		return "node " + n.Name + " has been NotReady" + fs.lasted(c.Since) + because("", oneLine(c.Message)), advice.Do("repair node "+n.Name+", and restart no other member", describe)
	case "DiskPressure":
		return state, advice.Do("free space on the disk of node "+n.Name+" (images, logs), or grow it; keep etcd's data", describe)
	case "MemoryPressure":
		return state, advice.Do("free memory on node "+n.Name+", and give etcd a memory request and a priority class", describe)
	}
	return state + because("", oneLine(c.Message)), advice.Do("repair node "+n.Name+", and restart no other member", describe)
}

// sources are the members of the cluster that this one has joined.
func (fs *facts) sources() int {
	n := 0
	for _, m := range fs.report.Members {
		if m.SourceCluster && (m.listed || !fs.membershipKnown) {
			n++
		}
	}
	return n
}

// createdBefore is the member that the StatefulSet waits for before it creates another one's pod. Empty: it does not wait.
func (fs *facts) createdBefore(m model.Member) string {
	if fs.report.Set.Value.PodManagement != "OrderedReady" {
		return ""
	}
	for _, other := range fs.report.Cluster.Members {
		if p, known := other.PodState.Get(); known && p.Ready != "True" && model.CompareNatural(other.Pod, m.Pod) < 0 {
			return other.Name
		}
	}
	return ""
}

// noSpace reports whether alarm NOSPACE is raised, by the members or by the message of a failed probe.
func (fs *facts) noSpace() bool {
	const alarm = "NOSPACE"
	return slices.ContainsFunc(fs.report.Members, func(m MemberReport) bool {
		if m.Alarms.Known() {
			return slices.Contains(m.Alarms.Value, alarm)
		}
		return strings.Contains(m.PodState.Value.Trouble.Message, alarm)
	}) || slices.ContainsFunc(fs.report.Members, func(m MemberReport) bool {
		return slices.ContainsFunc(m.Live.Value.Alarms, func(a model.Alarm) bool { return a.Type == alarm })
	})
}

// outdated returns the members whose pods have an older template than the StatefulSet, and one of these pods in which
// etcd does not run.
func (fs *facts) outdated() (names []string, hangs string) {
	wanted := fs.report.Set.Value.UpdateRevision
	for _, m := range fs.report.Members {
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

// scaleText says what druid does to the number of members.
func (fs *facts) scaleText(c model.Condition) string {
	to := fmt.Sprintf("%d members", fs.report.Wanted.Value)
	if fs.report.Wanted.Value == 1 {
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
		return "druid is changing the members" + because(c.Reason, "")
	}
}

// scales reports whether druid is scaling for that reason.
func (fs *facts) scales(reason string) bool {
	c, scales := fs.report.Etcd.Value.Scaling()
	return scales && c.Reason == reason
}

// leaving reports whether druid is removing the member.
func (fs *facts) leaving(m model.Member) bool {
	return fs.scales(model.ScalingIn) && fs.report.Wanted.Known() && !fs.report.IsDesired(m.Pod)
}

func (fs *facts) inDeployment() bool { return strings.HasPrefix(fs.report.Owner, "Deployment/") }
