package facts

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions answer from the observations which members there are, and which of them serve. Advice that restarts or replaces a member
// is safe only if the other members have a quorum. A ready pod does not always prove that, so the functions distinguish proof
// (IsQuorumProven) from likelihood (CanServe).

// SelectMembers returns the cluster's own members that meet the condition.
func (fs *Facts) SelectMembers(is func(model.Member) bool) []model.Member {
	return fs.SelectOthers(model.Member{}, is)
}

// IsQuorumProven reports whether any member is known to serve.
func (fs *Facts) IsQuorumProven() bool { return fs.IsQuorumProvenWithout(model.Member{}) }

// CanServe reports whether a member is known to serve, or enough members for a quorum are ready.
func (fs *Facts) CanServe() bool { return fs.CanServeWithout(model.Member{}) }

// SelectOthers returns the cluster's own members, other than m, that meet the condition.
func (fs *Facts) SelectOthers(m model.Member, is func(model.Member) bool) []model.Member {
	var all []model.Member
	for _, o := range fs.Cluster.Members {
		if o.Name != m.Name && !o.SourceCluster && is(o) {
			all = append(all, o)
		}
	}
	return all
}

// HasMember reports whether any observed member meets the condition.
func (fs *Facts) HasMember(is func(model.Member) bool) bool {
	return slices.ContainsFunc(fs.Cluster.Members, is)
}

// Size returns the desired number of members, or the observed number if the desired number is unknown.
func (fs *Facts) Size() int { return fs.Cluster.Wanted.Or(len(fs.Cluster.Members)) }

// IsAnyEtcdUnready reports whether the etcd of any member is known not to be ready.
func (fs *Facts) IsAnyEtcdUnready() bool {
	return slices.ContainsFunc(fs.Cluster.Members, func(m model.Member) bool {
		p, known := m.PodState.Get()
		if m.SourceCluster {
			return false
		}
		podUnready := known && (!p.Etcd.Ready || !p.Deleting.IsZero())
		notServing := m.Live.Known() && !m.Live.Value.Serves
		return m.NoPod || podUnready || notServing
	})
}

// IsAnyMemberDown reports whether a member is known to be down. It also reads the observations, because later members may not have been
// evaluated yet.
func (fs *Facts) IsAnyMemberDown() bool {
	return fs.IsAnyEtcdUnready() || fs.State.HasMember(func(m tally.Member) bool { return !m.IsReady() }) ||
		slices.ContainsFunc(fs.Cluster.Members, func(m model.Member) bool {
			// A member that is unready only because of an alarm still runs and votes.
			return m.Ready.Value.Status == "False" && m.Ready.Value.Reason != v1alpha1.ReadyReasonAlarm
		})
}

// HasProvenQuorum reports whether a member is known to respond to linearizable reads, which need a quorum.
// In saved etcdctl output, a voter that responded without an error also counts (see IsFollowingLeader).
func (fs *Facts) HasProvenQuorum(m model.Member) bool {
	if m.Live.Known() && !m.Live.Value.NotAsked {
		return m.Live.Value.Serves || fs.IsFollowingLeader(m)
	}
	// Without a query, readiness is proof only if a linearizable read is behind it, as with etcd-druid's probe and the agent. On a lost node,
	// the readiness is outdated.
	p := m.PodState.Value
	probeReads := p.ReadsWhenReady || fs.Cluster.Key.Kind == model.KindEtcd
	agentHasRead := !p.NoAgent && m.Ready.Value.Status == "True"
	return p.Etcd.Ready && (probeReads || agentHasRead) && fs.DescribeLostNode(m) == ""
}

// IsQuorumProvenWithout reports whether a member other than m is known to serve.
// The quorum may include m. Do not use this function to decide whether a serving member can be stopped.
func (fs *Facts) IsQuorumProvenWithout(m model.Member) bool {
	return len(fs.SelectOthers(m, fs.HasProvenQuorum)) > 0
}

// CanServeWithout reports whether a member other than m is known to serve, or enough other members for a quorum are ready. The quorum may
// include m. Do not use this function to decide whether a serving member can be stopped.
func (fs *Facts) CanServeWithout(m model.Member) bool {
	ready := fs.SelectOthers(m, func(o model.Member) bool {
		// For a member that was queried, the response counts instead of the readiness.
		return o.PodState.Value.Etcd.Ready && !o.Live.Known() && fs.DescribeLostNode(o) == ""
	})
	return fs.IsQuorumProvenWithout(m) || len(ready) >= model.Quorum(fs.Size())
}

// CountSourceMembers returns the number of members of the source cluster, which is the cluster that this cluster has joined.
func (fs *Facts) CountSourceMembers() int {
	n := 0
	for _, m := range fs.State.Members() {
		if m.SourceCluster && (m.IsListed || !fs.State.IsMemberListKnown()) {
			n++
		}
	}
	return n
}

// HasNoSpaceAlarm reports whether the alarm NOSPACE is raised, according to the members or to the message of a failed probe.
func (fs *Facts) HasNoSpaceAlarm() bool {
	return fs.HasAlarm("NOSPACE")
}

// HasAlarm reports whether an alarm is raised, according to the members or to the message of a failed probe.
func (fs *Facts) HasAlarm(alarm string) bool {
	return fs.State.HasMember(func(m tally.Member) bool {
		if m.Alarms.Known() {
			return slices.Contains(m.Alarms.Value, alarm)
		}
		return strings.Contains(m.PodState.Value.Trouble.Message, alarm)
	}) || fs.State.HasMember(func(m tally.Member) bool {
		return slices.ContainsFunc(ListAlarms(m), func(a model.Alarm) bool { return a.Type == alarm })
	})
}

// RespondsWithAlarm reports whether a member's response has an alarm for any member ID. A member that denies access only names the alarm.
func RespondsWithAlarm(m model.Member, alarm string) bool {
	isNamed := m.Alarms.Source == model.SourceLive && slices.Contains(m.Alarms.Value, alarm)
	return isNamed || slices.ContainsFunc(m.Live.Value.Alarms, func(a model.Alarm) bool { return a.Type == alarm })
}

// ListAlarms returns the alarms that a member currently reports for any member ID. The member's own alarms may be
// missing. The published list of a member that is down may be outdated, and is not used.
func ListAlarms(m tally.Member) []model.Alarm {
	isPublished := m.Basis == model.SourceAgent || m.Basis == model.SourceObserver
	if isPublished && m.Vote == tally.VoteUp {
		return m.OtherAlarms
	}
	return m.Live.Value.Alarms
}

// CountVoters returns the number of voters in the member list. Without that list, the published voters and Size decide.
func (fs *Facts) CountVoters() int {
	if list := fs.MemberList(); list != nil {
		return len(slices.DeleteFunc(slices.Clone(list), func(e model.Listed) bool { return e.Learner }))
	}
	voters := fs.Size()
	for _, m := range fs.Cluster.Members {
		voters = max(voters, len(m.Voters.Value))
	}
	return voters
}

// MemberList returns etcd's member list, preferably from a serving member. It returns nil if no member has reported the list.
func (fs *Facts) MemberList() (list []model.Listed) {
	for _, m := range fs.Cluster.Members {
		if l := m.Live.Value; l.List != nil && (list == nil || l.Serves) {
			list = l.List
		}
	}
	return list
}

// IsLearner reports whether a member is a learner according to any source, or has logged that it was added as a learner.
func (fs *Facts) IsLearner(m model.Member) bool {
	isListed := slices.ContainsFunc(fs.MemberList(), func(e model.Listed) bool { return e.Learner && (e.Name == m.Name || e.ID == m.ID.Value) })
	wasAdded := HasLogged(m, func(e model.LogEntry) bool {
		return phrase.Regexp(`Added member \w+ to cluster as a learner`).MatchString(e.Text) && fs.Now.Sub(e.Time) < SettlingTime
	})
	return isListed || wasAdded || m.Live.Value.Learner || m.SubState.Value == string(v1alpha1.SubStateLearner)
}

// CanRespond reports whether a member's etcd can be queried and is not a learner, as far as is known.
func (fs *Facts) CanRespond(m model.Member) bool {
	if l, asked := m.Live.Get(); asked && !l.NotAsked {
		return (l.Err == "" || l.Serves) && !l.Learner
	}
	if fs.Cluster.Unmanaged == model.NotInPods {
		// There is no pod to look at. k3s and RKE2 report the state of their member in a condition of the node.
		return m.Node.Value.Ready == "True" && m.Node.Value.Voter.Status != "False"
	}
	return m.PodState.Value.Etcd.State == "Running" && fs.DescribeLostNode(m) == ""
}

// HasResponded reports whether the member was queried and has returned its status.
func HasResponded(m model.Member) bool { return m.Live.Known() && m.Live.Value.Err == "" }

// IsProbablyReady reports whether the member's etcd container is ready. Without a readiness probe, a container is also ready while a start script waits.
// Readiness then does not count if the member was reached and did not respond.
func IsProbablyReady(m model.Member) bool {
	etcd := m.PodState.Value.Etcd
	return etcd.Ready && (etcd.Probed || !HasIgnoredQuery(m))
}

// VersionOf returns a member's etcd version, as reported or else from the image. It returns an empty string if the version is unknown.
func VersionOf(m model.Member) string {
	if tag := phrase.Regexp(`etcd[\w-]*:v?(3\.\d+\.\d+)`).FindStringSubmatch(m.PodState.Value.Etcd.Image); tag != nil {
		return m.Version.Or(tag[1])
	}
	return m.Version.Value
}

// HasInvalidCertificate reports whether a certificate that was seen on the way to a member, or on its machine, is not valid now.
func (fs *Facts) HasInvalidCertificate(m model.Member) bool {
	return slices.ContainsFunc(m.Live.Value.Certificates, func(c model.Certificate) bool { return fs.Now.After(c.NotAfter) || fs.Now.Before(c.NotBefore) })
}

// IsInOtherCluster reports whether two members have responded with different cluster IDs, or whether m serves with a member list of one
// entry while the other member lists several.
func IsInOtherCluster(m, other model.Member) bool {
	if m.ClusterID.Source != model.SourceLive || other.ClusterID.Source != model.SourceLive {
		return false
	}
	// A member that has forced a new cluster keeps the cluster ID. Only its member list, which has shrunk to one entry, shows the split.
	isAlone := m.Live.Value.Serves && len(m.Live.Value.List) == 1 && len(other.Live.Value.List) > 1
	return m.ClusterID.Value != other.ClusterID.Value || isAlone
}

// nodeLeaseValid is the duration of a node's Lease. Kubelets renew it every 10 s.
const nodeLeaseValid = 40 * time.Second

// HasStoredNodeLease reports whether this is Kubernetes' own etcd, and has just stored a node's Lease after the last failure of a member.
// Such a write proves a quorum.
func (fs *Facts) HasStoredNodeLease() bool {
	at := fs.Cluster.NodeRenewed
	if at.IsZero() || fs.FreshnessUnknown || fs.Now.Sub(at).Abs() > nodeLeaseValid {
		return false
	}
	return !slices.ContainsFunc(fs.Cluster.Members, func(m model.Member) bool {
		// A query of the members is better evidence than the Lease.
		asked := m.Live.Known() && !m.Live.Value.NotAsked
		return asked || (m.PodState.Value.Ready == "False" && m.PodState.Value.ReadySince.After(at))
	})
}

// HasIgnoredQuery reports whether a query has reached the member's own network, and has got no response from etcd.
func HasIgnoredQuery(m model.Member) bool {
	l := m.Live.Value
	hasRejected := l.Refused || l.Denied
	return l.Reached && l.Err != "" && !l.Serves && !hasRejected
}
