package health

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// member judges one member: by its answer, else by its published status, else by its pod and Lease.
func (j *judge) member(m model.Member) MemberReport {
	r, before := MemberReport{Member: m}, len(j.report.Findings)
	if m.SourceCluster {
		r.set(MemberNotJudged, reasonSourceCluster, "belongs to the source cluster, which this cluster has joined")
		return r
	}
	if j.report.Unmanaged == model.NotInPods {
		r.vote = j.nodeMember(&r)
		return r
	}
	switch v1alpha1.MemberSubState(m.SubState.Or("")) {
	case v1alpha1.SubStateLeader, v1alpha1.SubStateFollower, v1alpha1.SubStateLearner:
		r.Role = m.SubState.Value
	default: // the others are steps of its start
	}
	if m.Lease.Known() && m.Lease.Value.Before(m.PodState.Value.Etcd.Since) {
		// etcd has started since. On a new volume it is another member, and the Lease has the old ID for up to a
		// minute.
		if m.ID.Source == model.SourceMemberLease {
			r.ID = model.Fact[string]{}
		}
		if m.ClusterID.Source == model.SourceMemberLease {
			r.ClusterID = model.Fact[string]{}
		}
	}
	if m.Live.Known() {
		r.Basis = model.SourceLive
		r.vote = j.liveMember(&r)
		if m.Live.Value.NotAsked {
			r.Role = ""
		}
	} else {
		r.vote = j.publishedMember(&r)
	}
	for _, check := range memberChecks {
		check(j, &r)
	}
	if r.vote != voteUp && j.leaving(r.Member) {
		j.left(&r, before)
	}
	return r
}

// set sets the member's health.
func (r *MemberReport) set(h MemberHealth, reason, message string) {
	r.Health, r.Reason, r.Message = h, reason, message
}

// complaints reports errors that etcd itself reports.
func (j *judge) complaints(m *MemberReport) {
	for _, c := range m.Live.Value.Complaints {
		if !strings.Contains(c, "no leader") { // MemberNotServing reports it
			j.find(EtcdComplains, Notice, m.Name, "etcd reports: "+c, "")
		}
	}
}

func stateText(m model.Member) string {
	state := m.State.Or("unknown")
	if sub := m.SubState.Or(""); sub != "" {
		return state + "/" + sub
	}
	return state
}

func lastTransition(m model.Member) model.Transition {
	if n := len(m.Transitions); n > 0 {
		return m.Transitions[n-1]
	}
	return model.Transition{}
}
