package health

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// replicas compares the members with the desired ones by the names of their pods: the right number can still be the
// wrong members.
func (j *quorumJudge) replicas() {
	r := &j.report
	n, known := r.Wanted.Get()
	if r.Unmanaged != "" {
		j.unbounded = !j.diagnoser.allPodsKnown() && !known
		return
	}
	if !known {
		j.unbounded = len(r.Members) < 2 || j.diagnoser.peersNamed() != len(r.Members)
		if len(r.Members) > 0 {
			j.find(WantedMembersUnsure, Warning, "", fmt.Sprintf("the desired number of members is unknown, so there may be more than the %d found", len(r.Members)), advice.Do("allow reading the StatefulSet or Etcd, or add it to the files"))
		}
		return
	}
	if n == 0 {
		return
	}
	surplus, have, adopted := 0, map[string]bool{}, map[string]bool{}
	for i := range r.Members {
		m := &r.Members[i]
		if m.SourceCluster {
			m.surplus = true // in no way missing, nor too many
			continue
		}
		if m.Address != "" {
			have[m.Name] = true
		} else if r.IsDesired(m.Pod) {
			have[m.Pod] = true
			if m.HasEtcdMember {
				adopted[m.Pod] = true
			}
		} else {
			m.surplus = true
			surplus++
		}
	}
	unread := j.Offline && !r.PodsRead // what is not in files can exist
	adopt := advice.Do("create the others", j.plugin("adopt", r.Key.Argument()))
	if missing := n - len(have); missing > 0 {
		j.missing(have)
		if unread {
			j.find(MembersMissing, Warning, "", fmt.Sprintf("nothing is known of %d of %d desired members: the files do not have all pods", missing, n), advice.Do("add them to the files", j.kubectl("get pods -o yaml")))
		} else if nothingSeen := len(have) == 0 && !r.PodsRead; len(adopted) > 0 || nothingSeen {
			j.find(MembersMissing, Warning, "", fmt.Sprintf("%d of %d desired members have an EtcdMember", len(adopted), n), adopt)
		} else {
			why, next := j.obstacle.notCreated()
			if j.scales(model.ScalingOut) {
				next = advice.Do("wait until druid has added them; restart no other member until then")
			}
			j.find(MembersMissing, Warning, "", fmt.Sprintf("%d of %d desired members have neither a pod nor a Lease%s", missing, n, why), next)
		}
		if missing > mostMissing {
			j.unbounded = true
		}
	} else if len(adopted) > 0 && len(adopted) < n && !unread {
		j.find(EtcdMembersMissing, Notice, "", fmt.Sprintf("%d of %d desired members have an EtcdMember", len(adopted), n), adopt)
	}
	if surplus > 0 && !j.scales(model.ScalingIn) {
		if len(adopted) > 0 {
			j.find(MembersSurplus, Warning, "", fmt.Sprintf("EtcdMembers beyond the desired members: %d", surplus), advice.Do("remove those that are gone for good, first from etcd's membership (etcdctl member remove), where they count for the quorum, then their EtcdMembers", j.plugin("adopt --prune", r.Key.Argument())))
		} else {
			j.find(MembersSurplus, Warning, "", fmt.Sprintf("members beyond the desired ones: %d", surplus), askLive("check whether they are still in the membership: add --live"))
		}
	}
}

// missing adds a row for each missing member, since a gap in a table is easily overlooked.
func (j *quorumJudge) missing(have map[string]bool) {
	r := &j.report
	prefix := ""
	for _, m := range r.Members {
		if p, ok := strings.CutSuffix(m.Name, m.Pod); ok && m.Pod != "" {
			prefix = p // all members of a cluster have the same prefix: Etcd.spec.memberNamePrefix
		}
	}
	leased := slices.ContainsFunc(r.Members, func(m MemberReport) bool { return m.Lease.Known() })
	added := 0
	for pod := range r.DesiredPods() {
		if have[pod] {
			continue
		}
		if added++; added > mostMissing {
			break
		}
		m := MemberReport{
			Member: model.Member{Name: prefix + pod, Pod: pod}, Health: MemberMissing,
			Reason: string(MembersMissing), Message: "desired, but nothing of it exists",
		}
		switch {
		case r.PodsRead:
			m.vote = voteDown
		case j.scales(model.ScalingOut) && leased:
			m.vote = voteNone // druid creates the Lease before the pod, so it has never started
		}
		r.Members = append(r.Members, m)
	}
	slices.SortStableFunc(r.Members, func(a, b MemberReport) int { return model.CompareNatural(a.Name, b.Name) })
}

// mostMissing limits the rows of missing members, in case the number of replicas is mistyped.
const mostMissing = 15

// scaledDown reports a StatefulSet that has so few replicas left that they are no quorum of the members that it had. Kubernetes removes pods, and no members.
func (j *quorumJudge) scaledDown() {
	r := &j.report
	n := r.Wanted.Or(0)
	setAtSize := r.Key.Kind == model.KindStatefulSet && n != 0 && len(r.Members) == n
	begins := j.isNew || j.doubt.Code != ""
	if !setAtSize || r.Quorum.State == QuorumHeld || begins || j.splitFound {
		return
	}
	had := 0
	for had < n || slices.ContainsFunc(r.LooseClaims, func(c model.Claim) bool { return strings.HasSuffix(c.Name, fmt.Sprintf("-%d", r.FirstOrdinal+had)) }) {
		had++
	}
	if n >= model.Quorum(had) || slices.ContainsFunc(r.Members, func(m MemberReport) bool {
		d := j.diagnoser.diagnose(m.Member)
		otherCause := m.explained || (d.weight() >= 5 && !d.is(symptom))
		return m.ready() || otherCause || !ran(m.PodState.Value.Etcd) || m.NoPod
	}) {
		return
	}
	r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool { return f.Code == ClaimWithoutMember })
	for i := range r.Findings {
		if slices.Contains(explained, r.Findings[i].Code) {
			r.Findings[i].Steps = nil
		}
	}
	j.scaleBack = advice.Do("delete no claim, and bring the others back; to shrink, remove each member first (etcdctl member remove)", j.scale(had))
	r.Findings = slices.Insert(r.Findings, 0, Finding{
		Code: MembersMissing, Severity: Warning, Steps: &j.scaleBack, rank: isObserved, brief: fmt.Sprintf("scaled down from %d members", had),
		Message: fmt.Sprintf("the StatefulSet was scaled down to %d, and has claims of %d members: unless those were removed from the member list, %d are needed for a quorum", n, had, model.Quorum(had)),
	})
	if !slices.ContainsFunc(r.Members, func(m MemberReport) bool { return m.vote == voteUnknown && !m.PodState.Value.ReadsWhenReady }) {
		r.Quorum.State = QuorumIsLost
	}
}
