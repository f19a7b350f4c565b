package health

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// liveMember judges a member by its answer. If it could not be asked, it is judged by other sources.
func (j *memberJudge) liveMember(m *MemberReport) vote {
	l := m.Live.Value
	l.Serves = l.Serves || j.followsLeader(m.Member)
	switch {
	case l.Denied:
		return j.deniedMember(m)
	case l.NoCredentials && j.report.Unmanaged == "" && !j.invalidClient(l):
		return j.memberWithoutCredentials(m)
	case l.Serves && l.Err != "":
		// Only a voter answers a linearizable read. The status is not permitted, or came too late.
		m.set(MemberHealthy, "", "")
		j.find(MemberNotAsked, Notice, m.Name, "serves, but its status could not be read: "+l.Err, nil)
		return voteUp
	case l.Refused && l.Err != "":
		m.set(MemberUnknown, "PermissionDenied", "access denied: "+l.Err)
		next := "give the certificate of a user with role root by --cert and --key"
		if j.invalidClient(l) {
			next = "renew your client certificate"
		}
		j.find(MemberNotAsked, Warning, m.Name, "access denied, so its health is unknown: "+l.Err, advice.Do(next))
		return voteUnknown
	case l.NotAsked && j.report.Unmanaged == model.ByEndpoints:
		m.set(MemberUnknown, string(MemberNotAsked), "could not be asked: "+l.Err)
		j.find(MemberNotAsked, Warning, m.Name, m.Message, nil)
		if m.PodState.Source == model.SourceLog {
			j.loggedMember(m) // the log can be old, so it decides no vote
		}
		return voteUnknown
	case l.NotAsked:
		v := j.publishedMember(m)
		if v == voteUp {
			// The user requested the member's own answer.
			m.set(MemberUnknown, string(MemberNotAsked), "could not be asked: "+l.Err)
			v = voteUnknown
		}
		j.find(MemberNotAsked, Warning, m.Name, "could not be asked: "+l.Err, nil)
		return v
	case l.Err != "" && m.PodState.Value.Phase == "Pending":
		// Nothing runs there that could answer or log. The kubelet knows why.
		return j.pods.seenMember(m)
	case l.Err != "" && j.heldByAction(m.Member):
		return j.freshMember(m)
	case l.Err != "":
		message := "does not answer: " + l.Err
		switch etcd := m.PodState.Value.Etcd; {
		case etcd.Name != "" && etcd.State != "Running":
			message += "; its container " + j.containerState(etcd)
		case etcd.Restarts > 0 && !etcd.Since.IsZero():
			message += fmt.Sprintf("; its container started %s ago, and was restarted %s", age(j.Now, etcd.Since), plural.Of(etcd.Restarts, "time"))
		}
		if j.mayStart(m.Member) {
			message += "; after a start etcd answers only when it has reached a quorum"
		}
		m.set(MemberUnhealthy, "NotAnswering", message)
		next := advice.Do("read etcd's log", j.logs(m.Pod, m.PodState.Value.Etcd.Name))
		if m.Address != "" {
			next = advice.Do("read etcd's log at " + m.Address)
		}
		j.find(MemberNotServing, Warning, m.Name, message, next)
		j.brief("does not answer")
		// The member itself is silent if its kubelet says so, or if another member answered in the same way, at the
		// same time, at the same port. Otherwise the route can be slow or broken, or the port wrong.
		if started := m.PodState.Value.Etcd.Since; j.mayStart(m.Member) && !started.IsZero() && j.Now.Sub(started) <= StartGrace {
			return voteUnknown // it may complete a quorum at any moment
		}
		if j.podDown(m.Member) || (l.Reached && j.someAnswer) {
			return voteDown
		}
		return voteUnknown
	case l.Learner:
		return j.liveLearner(m)
	case l.Serves && slices.ContainsFunc(m.Alarms.Value, func(a string) bool { return a != "" }):
		m.set(MemberUnhealthy, v1alpha1.ReadyReasonAlarm, "raises alarm "+strings.Join(m.Alarms.Value, " and "))
		return voteUp
	case l.Serves:
		m.set(MemberHealthy, "", "")
		return voteUp
	default:
		reason, message := "NotServing", "answers, but a linearizable read fails: "+l.ServeErr
		if l.Leader == "" && (!j.saved() || strings.Contains(l.ServeErr, "no leader")) {
			reason, message = "NoLeader", "knows no leader, so it serves nothing: "+l.ServeErr
		}
		m.set(MemberUnhealthy, reason, message)
		j.find(MemberNotServing, Warning, m.Name, message, nil)
		if reason == "NotServing" {
			j.brief(servesNoReads)
		}
		return voteDown
	}
}

const servesNoReads = "serves no reads"

// liveLearner judges a member that has answered as a learner.
func (j *memberJudge) liveLearner(m *MemberReport) vote {
	m.set(MemberSyncing, string(v1alpha1.SubStateLearner), "does not vote yet")
	j.find(MemberNotVoting, Warning, m.Name, "is a learner, which does not vote yet"+j.progress(m.Member),
		j.pods.advisor.promote(m.Member))
	return voteNone
}

// mayStart reports whether a silent member may have started and wait for a quorum: it was reached, no member serves, and it has not been ready since. A
// single member needs no other for a quorum, and no quorum can form if its data is lost.
func (j *memberJudge) mayStart(m model.Member) bool {
	etcd := m.PodState.Value.Etcd
	mayRunUnready := !etcd.Ready && (etcd.Name == "" || etcd.State == "Running")
	mayAwaitQuorum := j.report.Cluster.Wanted.Value != 1 && m.Live.Value.Reached && !j.someServe
	return mayAwaitQuorum && mayRunUnready && !j.diagnoser.isQuorumDataLost()
}

// podDown reports whether the member's pod certainly runs no etcd, according to its kubelet.
func (j *memberJudge) podDown(m model.Member) bool {
	p, known := m.PodState.Get()
	notRunning := podEnded(p) || p.Phase == "Pending"
	etcdUnready := p.Etcd.Name != "" && !p.Etcd.Ready && p.ContainersReady == "False"
	return m.NoPod || (known && (notRunning || etcdUnready))
}

// progress says how many entries a learner has applied.
func (j *memberJudge) progress(m model.Member) string {
	applied, ok := m.RaftAppliedIndex.Get()
	last := j.lastIndex(m.ClusterID.Value)
	if !ok || last == 0 {
		return ""
	}
	text := fmt.Sprintf(": %d of %d entries applied", applied, last)
	if t := lastTransition(m); v1alpha1.MemberSubState(t.SubState) == v1alpha1.SubStateLearner && !t.Time.IsZero() {
		text += " in " + age(j.Now, t.Time)
	}
	return text
}

// lag sets how many entries each member is behind. Only answers of the same moment are comparable.
func (j *memberJudge) lag() {
	for i := range j.report.Members {
		m := &j.report.Members[i]
		applied, ok := m.RaftAppliedIndex.Get()
		last := j.lastIndex(m.ClusterID.Value)
		if !ok || m.RaftAppliedIndex.Source != model.SourceLive || last == 0 {
			continue
		}
		m.Lag = model.Known(max(0, last-applied), model.SourceLive, m.RaftAppliedIndex.Time)
		if m.Lag.Value > SnapshotCatchUp && m.vote != voteNone {
			j.find(MemberLagging, Warning, m.Name, fmt.Sprintf("is %d raft entries behind: more than a leader keeps, so it may need a snapshot of the whole database", m.Lag.Value), advice.Do("wait until it has caught up; restart no other member until then"))
		}
	}
}

// lastIndex is the highest raft index that a member of the cluster reports as committed.
func (j *memberJudge) lastIndex(clusterID string) int64 {
	var last int64
	for _, m := range j.report.Cluster.Members {
		if m.RaftIndex.Source == model.SourceLive && m.ClusterID.Value == clusterID {
			last = max(last, m.RaftIndex.Value)
		}
	}
	return last
}

// SnapshotCatchUp is the least number of log entries that a leader keeps for followers that are behind
// (DefaultSnapshotCatchUpEntries of etcd). A follower further behind is sent a snapshot of the whole database.
const SnapshotCatchUp = 5000
