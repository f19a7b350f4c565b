package diagnosis

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The same error needs different advice depending on the other members. A member without a leader needs no repair if its peers are down,
// and members that share a cause need only one fix. Without --live there is no member list, so this file infers from pods and logs which
// other members exist and run.

// SelectAlike returns the members that fail for the same cause, including the diagnosed member.
func (dg *Diagnoser) SelectAlike(d Diagnosis) []model.Member {
	all := dg.SelectMembers(func(o model.Member) bool {
		if o.Name == d.Member.Name {
			return true
		}
		if !o.PodState.Known() || o.PodState.Value.Etcd.Ready {
			return false
		}
		name := dg.Diagnose(o).Name
		removedToo := d.Name == MemberRemoved && name == "" && dg.IsRemovalImplied(o)
		return name == d.Name || removedToo
	})
	if len(all) == 0 {
		return []model.Member{d.Member}
	}
	return all
}

// IsStopped reports whether a member's etcd does not run, or fails in a way that keeps it from voting.
func (dg *Diagnoser) IsStopped(m model.Member) bool {
	p, known := m.PodState.Get()
	if !known {
		return m.NoPod
	}
	d := dg.Diagnose(m)
	// A container that a probe kills still runs, and can vote, between the kills.
	stopped := p.Etcd.State != "Running" && d.KilledBy == ""
	failsFatally := !p.Etcd.Ready && d.Weight() >= WeightFatal && !d.Has(Survivable)
	return stopped || failsFatally || dg.DescribeLostNode(m) != ""
}

// MayHang reports whether a member that has served since its start runs without responding. Another member must respond over the same route.
func (dg *Diagnoser) MayHang(m model.Member) bool {
	p := m.PodState.Value
	isSilent := facts.HasIgnoredQuery(m) && len(dg.SelectOthers(m, facts.HasResponded)) > 0
	return (isSilent || dg.isPublishedAsSilent(m)) && p.Etcd.State == "Running" && facts.HasServedSinceStart(p)
}

// isPublishedAsSilent reports whether a member that was not queried has ignored its publisher, while another member has responded.
func (dg *Diagnoser) isPublishedAsSilent(m model.Member) bool {
	hasReason := func(o model.Member, reasons ...string) bool {
		isCurrent := o.Ready.Value.Status != "Unknown" && dg.DescribeStaleness(o) == ""
		return slices.Contains(reasons, o.Ready.Value.Reason) && isCurrent
	}
	responds := func(o model.Member) bool {
		return hasReason(o, v1alpha1.ReadyReasonServing, v1alpha1.ReadyReasonAlarm, v1alpha1.ReadyReasonNoLeader, v1alpha1.ReadyReasonReadFailed)
	}
	// The controller cannot reach a member that is cut off either, but such a member keeps logging.
	isLogQuiet := len(m.Logs) > 0 && !facts.HasLogged(m, func(e model.LogEntry) bool { return dg.Now.Sub(e.Time) <= peerErrorsRepeatWithin })
	isSilent := !m.Live.Known() && !dg.Offline && hasReason(m, v1alpha1.ReadyReasonNotAnswering)
	return isSilent && isLogQuiet && len(dg.SelectOthers(m, responds)) > 0
}

// SelectCutOffQuorum returns the members that run with their data and only fail to reach their peers, if these members are enough for a
// quorum. The network is then the cause of the outage, whatever the other members lack. Otherwise it returns nil.
func (dg *Diagnoser) SelectCutOffQuorum() []model.Member {
	cutOff := dg.SelectMembers(func(m model.Member) bool {
		return !dg.HasProvenQuorum(m) && dg.Diagnose(m).IsAboutPeers() && !dg.IsStopped(m) && !dg.HasNoData(m)
	})
	if dg.Size() < 2 || len(cutOff) < model.Quorum(max(dg.Size(), dg.CountVoters())) {
		return nil
	}
	return cutOff
}

// IsAnyOtherDown reports whether another member has no pod, or has an etcd container that is not ready.
func (dg *Diagnoser) IsAnyOtherDown(m model.Member) bool {
	return len(dg.SelectOthers(m, func(o model.Member) bool {
		unready := o.PodState.Known() && !o.PodState.Value.Etcd.Ready
		return o.NoPod || unready
	})) > 0
}

// isPeerRecordMissing reports whether a message rejects a certificate that has the right name for a member that is down. etcd resolves the names in
// a peer's certificate to check the peer's address, and a pod that is not ready often has no DNS record.
func (dg *Diagnoser) isPeerRecordMissing(m model.Member, message string) bool {
	if !strings.Contains(message, "DNSNames") || !matchesAnyCause(message, NamesUnresolved) {
		return false
	}
	domain := `\.` + regexp.QuoteMeta(dg.Cluster.Access.Service) + `(?:\.` + regexp.QuoteMeta(dg.Cluster.Key.Namespace) + `(?:\.svc[\w.-]*)?)?[^\w.-]`
	return len(dg.SelectOthers(m, func(o model.Member) bool {
		isDown := o.NoPod || (o.PodState.Known() && !o.PodState.Value.Etcd.Ready)
		return isDown && regexp.MustCompile(`[" ]`+regexp.QuoteMeta(o.Pod)+domain).MatchString(message)
	})) > 0
}

// IsQuorumRunning reports whether enough members run for a quorum.
func (dg *Diagnoser) IsQuorumRunning() bool {
	return dg.Size()-len(dg.SelectMembers(dg.IsStopped)) >= model.Quorum(dg.Size()) || dg.IsQuorumProven()
}

// IsRemovalImplied reports whether a member must have been removed from the member list. That is so if fewer members than a quorum of the
// desired size have served for longer than any probe could be wrong. For example, if one of three pods serves alone, the member list must
// have shrunk to that member.
func (dg *Diagnoser) IsRemovalImplied(m model.Member) bool {
	p, running := m.PodState.Value, dg.SelectRunning()
	doubtful := slices.ContainsFunc(running, func(s model.Member) bool {
		// ReadySince is the last change of the condition Ready. For s, that is when s became ready. For the failing pod p, that is when p
		// became unready. If s was ready first, s has kept serving through the failure.
		since := s.PodState.Value.ReadySince
		// After a restart, a member may serve a cluster of its own, unless a hook explains why the others are gone.
		continues := !since.IsZero() && (since.Before(p.ReadySince) || p.Etcd.LeavesOnStop)
		long := continues && dg.Now.Sub(facts.Later(since, p.ReadySince)) > 5*time.Minute
		// A member that was queried reports the real member list, so nothing is inferred from that member.
		return s.Name == m.Name || !dg.HasProvenQuorum(s) || s.Live.Known() || !long
	})
	return len(running) > 0 && len(running) < model.Quorum(dg.Size()) && !doubtful && facts.HasRun(p.Etcd)
}

// AreAllPodsKnown reports whether a cluster without a StatefulSet certainly has no further members, such as on lost nodes or at other URLs.
// Only then can the known pods prove that quorum or all data is lost.
func (dg *Diagnoser) AreAllPodsKnown() bool {
	members := dg.Cluster.Members
	if dg.Cluster.Unmanaged != model.OwnPods {
		return false
	}
	// Either --initial-cluster names as many members as there are pods, or no pod suggests a further member.
	return dg.CountNamedPeers() == len(members) || !slices.ContainsFunc(members, func(m model.Member) bool {
		p := m.PodState.Value
		// A pod of a Deployment counts as a single member unless its flags name peers. Any other pod may have peers unless its flags rule that
		// out.
		mayHavePeers := !p.Alone && (!dg.IsDeployment() || len(p.PeerNames()) > 1)
		// A pod that has ended after it found no peers or no leader does not suggest that members run elsewhere.
		return mayHavePeers && (!facts.HasPodEnded(p) || !dg.IsMissingPeers(m))
	})
}

// CountNamedPeers returns the largest number of members in any --initial-cluster. The flag of the member that joined last names all
// members.
func (dg *Diagnoser) CountNamedPeers() (most int) {
	for _, m := range dg.Cluster.Members {
		most = max(most, len(m.PodState.Value.PeerNames()))
	}
	return most
}

// IsMissingPeers reports whether a member has logged that its peers do not exist, or that it finds no leader.
func (dg *Diagnoser) IsMissingPeers(m model.Member) bool {
	return slices.Contains([]string{NamesUnresolved, NoQuorum}, dg.Diagnose(m).Name)
}

// SelectRunning returns the members for which IsStopped is false.
func (dg *Diagnoser) SelectRunning() []model.Member {
	return dg.SelectMembers(func(o model.Member) bool { return !dg.IsStopped(o) })
}

// ListMissedPeers returns a log entry for each peer that a member is still trying to reach at the end of its log.
func ListMissedPeers(m model.Member) (missed []model.LogEntry) {
	for _, l := range m.Logs {
		if !l.Previous && l.Container == m.PodState.Value.Etcd.Name {
			missed = append(missed, logs.MissedPeers(l.Entries)...)
		}
	}
	// A few failed attempts are normal while a peer restarts.
	return slices.DeleteFunc(missed, func(e model.LogEntry) bool { return e.Repeats+1 < OftenLogged })
}

// missesOnlyUnlistedPeers reports whether no peer that a member fails to reach is in the member list. The network is then not at fault.
func (dg *Diagnoser) missesOnlyUnlistedPeers(m model.Member) bool {
	missed, list := ListMissedPeers(m), dg.MemberList()
	isListed := func(e model.LogEntry) bool {
		return e.Peer.ID == "" || slices.ContainsFunc(list, func(l model.Listed) bool { return l.ID == e.Peer.ID })
	}
	isListCurrent := list != nil && (dg.IsAnyServing || dg.IsFromEtcdFiles())
	return isListCurrent && len(missed) > 0 && !slices.ContainsFunc(missed, isListed)
}

// IsRestarting reports whether a member's pod is being replaced on the same PVC, and nothing shows that the replacement fails.
func (dg *Diagnoser) IsRestarting(m model.Member) bool {
	p, claim := m.PodState.Value, m.Claim.Value
	switch {
	case claim.Phase != "Bound", !claim.Deleting.IsZero(), claim.NoNode, dg.DescribeLostNode(m) != "", p.Etcd.LeavesOnStop:
		return false
	case m.NoPod:
		return dg.Cluster.Set.Known() && dg.Cluster.IsDesired(m.Pod) && dg.Cluster.Set.Value.Trouble.Reason == ""
	case !p.Deleting.IsZero():
		return dg.Now.Sub(p.Deleting) < facts.TerminationOverdue
	}
	hasFailed := facts.HasExited(p.Etcd) || facts.HasExited(p.Init) || p.Stuck() != "" || dg.Diagnose(m).Weight() >= WeightFatal
	return p.Phase == "Pending" && dg.HasNewPod(m) && facts.WasClaimUsedBefore(m) && !hasFailed
}
