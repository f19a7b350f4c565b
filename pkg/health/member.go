package health

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// memberJudge decides whether a member serves, by the best source that there is.
type memberJudge struct {
	*recorder
	diagnoser *diagnoser
	pods      *podJudge
	// someAnswer: at least one member has answered a status request, if only by a denial.
	someAnswer bool
}

// serves decides whether a member serves: by its answer, else by its published status, else by its pod and Lease.
func (j *memberJudge) serves(r *MemberReport) {
	m := r.Member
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
	if j.saved() && !m.Live.Known() {
		r.vote = j.loggedMember(r)
		return
	}
	if m.Live.Known() {
		r.Basis = model.SourceLive
		r.vote = j.liveMember(r)
		if m.Live.Value.NotAsked {
			r.Role = ""
		}
	} else {
		r.vote = j.publishedMember(r)
	}
}

// set sets the member's health.
func (r *MemberReport) set(h MemberHealth, reason, message string) {
	r.Health, r.Reason, r.Message = h, reason, message
}

// complaints reports errors that etcd itself reports.
func (j *memberJudge) complaints(m *MemberReport) {
	for _, c := range m.Live.Value.Complaints {
		if !strings.Contains(c, "no leader") { // MemberNotServing reports it
			j.find(EtcdComplains, Notice, m.Name, "etcd reports: "+c, nil)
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
