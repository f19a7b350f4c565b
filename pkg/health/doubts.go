package health

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// doubts finds the states without a proven quorum that are better named than by "lost" or "may be lost".
func (j *quorumJudge) doubts() {
	r := &j.report
	if r.Quorum.State == QuorumHeld || j.splitFound || j.corruptFound || len(r.Members) == 0 {
		return
	}
	all := func(is func(MemberReport) bool) bool {
		return !slices.ContainsFunc(r.Members, func(m MemberReport) bool { return !is(m) })
	}
	d, implied := Finding{Code: QuorumUnknown, Severity: Warning}, []Code{NoLeaderKnown}
	switch {
	case r.Unmanaged == "" && len(j.others(model.Member{}, j.newPod)) > 0 && all(j.starts) && !all(MemberReport.ready):
		d.brief, d.Message = "starting", "the cluster is starting: its pods are less than "+duration(forming)+" old, and none has failed"
		d.Steps = new(advice.Do("change nothing, and check again in a minute"))
		if j.size() > 1 {
			implied = append(implied, ClaimYoung) // it would take members that start for members that fail
		}
	case !r.Wanted.Known() && all(j.leftOver):
		d.Code, d.brief = StatefulSetMissing, "no pods"
		d.Message = "there is no StatefulSet " + r.Key.Name + ", and no pod: its EtcdMembers are left over"
		d.Steps = new(advice.Do("if that was not intended, keep its claims and create it again; the controller deletes the EtcdMembers once the claims are gone"))
		implied = append(implied, MemberNotServing, WantedMembersUnsure, MemberNotAsked, PodMissing)
	case r.PartlyRead && !j.onlyLogs():
		d.brief, d.Message = "not checked", "quorum was not checked: the text that was not understood may show members that serve"
	case all(func(m MemberReport) bool { return m.Live.Value.Learner }):
		d.brief, d.Message = "not checked", "quorum was not checked: only a learner was asked, which answers no reads and gives no member list"
		d.Steps = new(advice.Do("give --endpoints the URL of another member, too"))
	case r.Quorum.State == QuorumIsLost:
		return
	case j.onlyLogs(), all(unseen):
		d.brief, d.Message = "not checked", "quorum was not checked: there is no answer or state of any member, and no sign of an outage"
	case r.Unmanaged == model.ByEndpoints && all(givesNoAnswer):
		d.Severity, d.brief, d.Steps = Critical, "nothing serves", new(j.askUnknown())
		d.Message = "nothing serves at " + plural.Of(len(r.Members), "endpoint") + ": quorum is lost, unless the URLs are wrong or the cluster has other members"
	default:
		return
	}
	r.Quorum.State, j.doubt = QuorumIsUnknown, d
	r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool { return slices.Contains(implied, f.Code) })
}

func (fs *facts) newPod(m model.Member) bool {
	created := m.PodState.Value.Created
	return !fs.FreshnessUnknown && !created.IsZero() && fs.Now.Sub(created) < forming
}

// starts reports whether a member is on its way up, and nothing is known to be in that way.
func (j *quorumJudge) starts(m MemberReport) bool {
	p, hasPod := m.PodState.Get()
	grows := j.scales(model.ScalingOut) || (j.report.Set.Known() && j.report.Set.Value.Replicas < j.size())
	if !hasPod {
		return grows && !m.LeaseRole.Known()
	}
	if m.ready() {
		return j.newPod(m.Member)
	}
	joins := j.report.Key.Kind == model.KindEtcd && j.size() > 1 && !m.ID.Known() && m.Name != j.report.Members[0].Name
	waitsFor := []string{v1alpha1.ReasonHeld, v1alpha1.ReasonNoPermit, v1alpha1.ReasonVolumeMismatch}
	switch {
	case !j.newPod(m.Member), !p.Deleting.IsZero(), podEnded(p), j.lostNode(m.Member) != "":
		return false
	case hasExited(p.Etcd), hasExited(p.Init), hasExited(p.Other), p.Stuck() != "", j.diagnoser.diagnose(m.Member).weight() >= 5:
		return false
	case m.explained && (!j.isNew || m.Claim.Value.Phase != "Pending"), slices.Contains(waitsFor, m.Reason), restorationFailed(m.Member):
		return false
	case j.diagnoser.dataGone(m.Member), j.ages.isYoung(m.Claim.Value) && !joins && !usedBefore(m.Member):
		return false
	}
	if p.Etcd.Ready { // it has served, unless its published status is behind
		return !m.Live.Known() && m.State.Value == string(v1alpha1.StateInitializing)
	}
	// A pod that became unready after etcd had started has been ready.
	return p.Etcd.State != "Running" || !p.ReadySince.After(p.Etcd.Since)
}

// leftOver reports whether a member is only the EtcdMember of a deleted StatefulSet. In files only the controller's message shows that.
func (j *quorumJudge) leftOver(m MemberReport) bool {
	deleted := (j.report.NoSet && m.NoPod) || advice.NoPodsRequested(m.Member)
	return j.report.Key.Kind == model.KindStatefulSet && len(j.report.MemberTasks) == 0 && !m.PodState.Known() && deleted
}

// unseen reports whether a member is unknown for a reason on our side.
func unseen(m MemberReport) bool {
	notAsked := m.Live.Value.NotAsked && m.Reason == string(NotProven)
	return m.vote == voteUnknown && (notAsked || slices.Contains([]Code{PodUnread, MembersMissing, MemberNotAsked}, Code(m.Reason)))
}

func givesNoAnswer(m MemberReport) bool { return m.Reason == "NotAnswering" }

// nodeLeaseValid is the duration of a node's Lease. Kubelets renew it every 10 s.
const nodeLeaseValid = 40 * time.Second

// leaseWritten reports whether this is Kubernetes' own etcd, and has stored a node's Lease just now, after the last failure of a member.
func (fs *facts) leaseWritten() bool {
	at := fs.report.NodeRenewed
	if at.IsZero() || fs.FreshnessUnknown || fs.Now.Sub(at).Abs() > nodeLeaseValid {
		return false
	}
	return !slices.ContainsFunc(fs.report.Cluster.Members, func(m model.Member) bool {
		asked := m.Live.Known() && !m.Live.Value.NotAsked
		return asked || (m.PodState.Value.Ready == "False" && m.PodState.Value.ReadySince.After(at))
	})
}
