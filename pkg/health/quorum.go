package health

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// quorumJudge counts members and voters, and decides whether quorum holds.
type quorumJudge struct {
	*recorder
	ages      *claimAges
	diagnoser *diagnoser
	advisor   *advisor
	recovery  *recovery
	obstacle  *obstacleJudge
	// isNew: the cluster has never formed.
	isNew bool
	// scaleBack is the advice for a cluster that has lost its quorum by scaling down. Nil: it has not.
	scaleBack advice.Steps
	// unexplained: the advice is only to find out whether the unknown members serve.
	unexplained bool
	// electing is how many voters answer and know no leader, if they are a quorum that may elect one.
	electing int
	// unjudged are the names of the unknown members.
	unjudged []string
	// unbounded: there can be voters that are not in the report, so quorum can't be called lost.
	unbounded bool
	// doubt says why quorum is unknown, where "may be lost" would mislead. Zero: it would not.
	doubt Finding
}

// quorum counts the voters, and the healthy ones among them.
func (j *quorumJudge) quorum() {
	j.countLostMembers()
	if j.membershipKnown {
		j.exactQuorum()
	} else {
		j.boundQuorum()
	}
	if n := j.report.leaderless(j.Now); j.report.Quorum.State == QuorumIsLost && n > 0 && n >= j.report.Quorum.Needed {
		j.report.Quorum.State, j.electing = QuorumIsUnknown, n
	}
	if q := &j.report.Quorum; q.State == QuorumIsUnknown && q.Healthy+q.Unknown >= q.Needed && j.leaseWritten() {
		q.State = QuorumHeld
	}
	if j.saved() && j.report.Quorum.Healthy > 0 {
		j.report.Quorum.State = QuorumHeld // one member that serves proves it, also without the member list
	}
	if j.splitFound {
		// Voters of different clusters do not add up to a quorum.
		j.report.Quorum.State = QuorumIsUnknown
	}
}

// electionWithin is how long members may take to elect a leader: etcd accepts election timeouts up to 50 s, and waits up to twice as long.
const electionWithin = 2 * time.Minute

// leaderless counts the voters that answer but serve no reads, for no longer than an election may take: they know no leader, or still the one that was
// just lost. If they are a quorum, they may elect one at any moment, so their quorum is not lost.
func (r *Report) leaderless(now time.Time) int {
	n := 0
	for _, m := range r.Members {
		waits, since := m.Reason == v1alpha1.ReadyReasonNoLeader || m.Reason == v1alpha1.ReadyReasonReadFailed, m.Ready.Value.Since
		if m.Live.Known() {
			waits, since = m.Live.Value.Err == "" || m.Live.Value.Denied, time.Time{}
			if p := m.PodState.Value; p.Ready == "False" {
				since = p.ReadySince
			}
		}
		if m.vote == voteDown && waits && (since.IsZero() || now.Sub(since) < electionWithin) {
			n++
		}
	}
	return n
}

// boundQuorum counts voters if no member has reported the member list. The number of voters is then between the
// members that have started and all members but the learners.
func (j *quorumJudge) boundQuorum() {
	q := &j.report.Quorum
	surely := 0
	for i := range j.report.Members {
		m := &j.report.Members[i]
		if m.vote == voteNone {
			continue
		}
		q.Voters++
		if m.SourceCluster {
			if !j.scales(model.BootstrapMembersRemoval) {
				surely++
			}
			continue
		}
		// A member that is not desired can have been removed from the membership, unless it still serves.
		if m.vote == voteUp || (j.started(m.Member) && !m.surplus) {
			surely++
		}
		switch m.vote {
		case voteUp:
			q.Healthy++
		case voteDown, voteNone:
		case voteUnknown:
			q.Unknown++
			j.unjudged = append(j.unjudged, m.Name)
		}
	}
	q.Needed = model.Quorum(q.Voters)
	least := model.Quorum(surely)
	if n := j.sources(); n > 0 {
		j.quorumWithSources(n, least)
		return
	}
	switch {
	case q.Voters > 0 && q.Healthy >= q.Needed:
		q.State = QuorumHeld
	case q.Unknown == 0 && q.Healthy > 0 && q.Healthy >= least:
		// All possible voters are known, and one has answered a linearizable read, which takes a quorum.
		q.State = QuorumHeld
		q.Voters, q.Needed = surely, least
	case q.Healthy+q.Unknown < least && !j.unbounded:
		q.State = QuorumIsLost
	default:
		q.State = QuorumIsUnknown
	}
}

// exactQuorum counts the voters in the member list.
func (j *quorumJudge) exactQuorum() {
	q := &j.report.Quorum
	for _, m := range j.report.Members {
		if !m.listed || m.vote == voteNone {
			continue
		}
		q.Voters++
		if m.SourceCluster {
			continue
		}
		switch m.vote {
		case voteUp:
			q.Healthy++
		case voteDown, voteNone:
		case voteUnknown:
			q.Unknown++
			j.unjudged = append(j.unjudged, m.Name)
		}
	}
	q.Needed = model.Quorum(q.Voters)
	if n := j.sources(); n > 0 {
		j.quorumWithSources(n, q.Needed)
		return
	}
	switch {
	case q.Healthy > 0:
		// One linearizable read takes a quorum, even if the other members can't be reached from here.
		q.State = QuorumHeld
	case q.Unknown < q.Needed:
		q.State = QuorumIsLost
	default:
		q.State = QuorumIsUnknown
	}
}

// started reports whether a member has been a voter. A restarted voter begins by validating its data.
func (j *quorumJudge) started(m model.Member) bool {
	state := v1alpha1.MemberState(m.State.Or(""))
	statePublished := m.HasEtcdMember && !observerBlind(m) && !awaitsObserver(m)
	switch {
	case j.saved():
		return true
	case state == v1alpha1.StateStarted, state == v1alpha1.StateInitializing, m.LeaseRole.Known():
		return true // druid's sidecar has reported it: it has joined
	case j.isLostVoter(m):
		return true
	case statePublished || j.report.Key.Kind == model.KindEtcd:
		return false
	}
	// Its pod was ready once, and that took a read from a quorum.
	p := m.PodState.Value
	if p.ReadsWhenReady && beenReady(p) {
		return true
	}
	// The claims of a bootstrap are created together.
	c, began := m.Claim.Value, j.began()
	awaitsPod := m.NoPod || p.Phase == "Pending"
	return awaitsPod && c.Phase == "Bound" && j.ages.dataSince(c).Sub(began) < claimYounger && j.Now.Sub(j.ages.dataSince(c)) > claimYounger
}

// quorumFinding reports a quorum that is lost or unknown.
func (j *quorumJudge) quorumFinding() {
	r := &j.report
	switch {
	case len(r.Members) == 0, j.onlyLogs() && r.Quorum.State == QuorumIsUnknown:
	case j.doubt.Code != "":
		j.find(j.doubt.Code, j.doubt.Severity, "", j.doubt.Message, j.doubt.steps())
	case j.isNew && r.Quorum.State == QuorumIsLost:
		j.find(QuorumLost, Critical, "", j.neverFormedText()+", so nothing is lost", advice.Do("resolve what keeps the members from starting, as the findings below say; they then form the cluster by themselves"))
	case j.scaleBack != nil && r.Quorum.State == QuorumIsLost:
		j.find(QuorumLost, Critical, "", "quorum is lost: no member has been ready"+j.lasted(r.Members[0].PodState.Value.ReadySince), j.scaleBack)
	case j.isNew:
		j.find(QuorumUnknown, Critical, "", "the cluster may not have formed yet: no member has been ready since it was created"+j.ago(j.began()), advice.Do("resolve what keeps the members unready, as the findings below say"))
	case r.Quorum.State == QuorumIsLost:
		lost := "quorum is lost"
		if since := j.lostSince(); !since.IsZero() {
			lost = "quorum has been lost" + j.lasted(since)
		}
		first := "first bring members back with their own data; only if the data of a quorum is lost"
		if j.diagnoser.isQuorumDataLost() {
			first = "too few members have usable data, so delete nothing, and restore"
		}
		next := advice.Lead(first, j.restore("plan restore", ""))
		switch {
		case j.size() > 1 && j.diagnoser.areAllVolumesNew():
			next = j.recovery.restoreBackup("plan restore")
		case j.canComeBack():
			next = advice.Do("keep all volumes, and bring the members back with their own data, as the findings below say")
		}
		j.find(QuorumLost, Critical, "", fmt.Sprintf("%s: %d of %d voters healthy, %d needed", lost, r.Quorum.Healthy, r.Quorum.Voters, r.Quorum.Needed), j.recovery.orRebuild(next))
	case j.electing > 0 && !j.splitFound:
		r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool { return f.Code == NoLeaderKnown }) // this one says more
		j.find(NoLeaderKnown, Critical, "", fmt.Sprintf("there is no leader now: %d of %d voters answer, and none of them reaches one", j.electing, r.Quorum.Voters), advice.Do("ask again in some seconds: they may be electing one; if it lasts, they do not reach each other at their peer URLs"))
	case r.Quorum.State == QuorumIsUnknown && !j.splitFound:
		if _, unproven := j.onlyUnproven(); unproven {
			return // NotProven says all that is known
		}
		if nodes := j.silentNodes(); len(nodes) > 0 {
			j.find(QuorumUnknown, Critical, "", fmt.Sprintf("quorum is lost unless members still run on %s (not reporting): %d of at most %d voters healthy, %d needed", strings.Join(nodes, " and "), r.Quorum.Healthy, r.Quorum.Voters, r.Quorum.Needed),
				j.recovery.orRebuild(advice.Do("find out whether these machines are off, and restart no other member until then")))
			return
		}
		who := ""
		if len(j.unjudged) > 0 {
			who = ": " + strings.Join(j.unjudged, ", ")
		}
		j.find(QuorumUnknown, Critical, "", fmt.Sprintf("quorum may be lost: %d of at most %d voters healthy, %d needed, %d unknown%s", r.Quorum.Healthy, r.Quorum.Voters, r.Quorum.Needed, r.Quorum.Unknown, who), j.recovery.orRebuild(j.askUnknown()))
	}
}

const findUnknown = "find out whether the unknown members serve"

// askUnknown says how to learn whether the unknown members serve.
func (j *quorumJudge) askUnknown() advice.Steps {
	if j.report.Unmanaged == model.NotInPods {
		return advice.Do("restart no server until you know whether the unknown members serve")
	}
	if unknown := j.others(model.Member{}, func(m model.Member) bool { return slices.Contains(j.unjudged, m.Name) }); len(unknown) > 0 &&
		!slices.ContainsFunc(unknown, func(m model.Member) bool { return m.PodState.Value.Etcd.Ready || j.diagnoser.diagnose(m).name == "" }) {
		return advice.Do("keep all volumes, and resolve what keeps the members unready, as the findings below say").Then(askLive("--live asks them"))
	}
	j.unexplained = true
	return advice.Do(findUnknown).Then(askLive("--live asks them"))
}

// canComeBack reports whether a quorum is only down for known causes that leave its data alone. Then a restore would be the wrong thing to think of.
func (j *quorumJudge) canComeBack() bool {
	explained, sound := 0, 0
	for _, m := range j.report.Members {
		d := j.diagnoser.diagnose(m.Member)
		sparesData := d.name != "" && !d.is(unusable|symptom) && !strings.HasPrefix(d.name, "Volume") && d.name != "RestoreFails"
		// Members that all run, and miss each other, lack only the network.
		cutOff := d.aboutPeers() && j.hasWorkload() && j.size() > 1 && !j.anyMember(j.diagnoser.stands)
		known := m.explained || sparesData || cutOff || d.name == "VolumeFull"
		switch {
		case j.diagnoser.hasNoData(m.Member):
		case j.diagnoser.dataGone(m.Member), j.lostNode(m.Member) != "", j.ages.isYoung(m.Claim.Value) && j.report.Key.Kind != model.KindEtcd, !m.Claim.Value.Deleting.IsZero():
		case j.ages.isYoung(m.Claim.Value) && j.size() > 1, m.Claim.Value.Phase == "Pending":
		case known, podEnded(m.PodState.Value), m.NoPod && m.Claim.Known() && j.createdBefore(m.Member) != "":
			explained++
		case m.PodState.Value.Etcd.State == "Running":
			sound++
		}
	}
	return explained > 0 && explained+sound >= j.report.Quorum.Needed
}

// ready reports whether the member serves, or is ready without a proof of that.
func (m MemberReport) ready() bool { return m.vote == voteUp || m.Reason == string(NotProven) }

// onlyUnproven reports whether quorum is unknown only because ready pods do not prove it: with them it would be held. It also returns their number.
func (j *quorumJudge) onlyUnproven() (ready int, only bool) {
	q := j.report.Quorum
	for _, m := range j.report.Members {
		if m.vote == voteUnknown && m.Reason == string(NotProven) {
			ready++
		}
	}
	return ready + q.Healthy, q.State == QuorumIsUnknown && !j.splitFound && ready > 0 && ready+q.Healthy >= q.Needed
}

// lostSince is when the last member went down that the quorum could not spare. Zero: unknown.
func (j *quorumJudge) lostSince() time.Time {
	var since []time.Time
	for _, m := range j.report.Members {
		p := m.PodState.Value
		switch {
		case m.vote == voteUp || m.vote == voteNone:
		case p.Ready != "False" || p.ReadySince.IsZero():
			return time.Time{}
		default:
			since = append(since, p.ReadySince)
		}
	}
	slices.SortFunc(since, time.Time.Compare)
	if spare := j.report.Quorum.Voters - j.report.Quorum.Needed; spare >= 0 && spare < len(since) {
		return since[spare]
	}
	return time.Time{}
}
