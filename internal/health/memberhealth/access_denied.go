package memberhealth

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Without access to etcd, a member is evaluated by what needs no user: the pod and, with --live, a linearizable read. The missing access is
// only a notice, because it says nothing about the cluster.

// evaluateDenied evaluates a member whose authentication has denied the status request.
func (ev *Evaluator) evaluateDenied(m *tally.Member) tally.Vote {
	l := m.Live.Value
	ev.found.Add(finding.MemberNotAsked, finding.Notice, m.Name, "etcd denied the status request, so the member's role, size and alarms are unknown: "+l.Err, advice.Do(ev.Route.Message(l.Cure)))
	switch etcd := m.PodState.Value.Etcd; {
	case l.Learner:
		return ev.reportLearner(m)
	case !l.Serves:
		v := ev.reportDown(finding.MemberNotServing, m, "NotServing", "responds, but a linearizable read fails: "+l.ServeErr, advice.Do(fixReads))
		ev.found.SetBrief(servesNoReads)
		return v
	case etcd.Name != "" && !etcd.Ready:
		ev.evaluatePod(m) // The probe may see an alarm, which a read does not show.
	case ev.NeedsAnswer && m.Alarms.Source != model.SourceLive:
		ev.reportUnknown(finding.NotProven, m, tally.ReasonNotProven, "serves reads, but neither the status nor /health shows whether an alarm is raised",
			advice.Do("log in with --etcd-user"))
	default:
		m.SetHealth(tally.Healthy, "", "")
	}
	return tally.VoteUp
}

// evaluateWithoutCredentials evaluates a member for which there is no client certificate, in the same way as without --live.
func (ev *Evaluator) evaluateWithoutCredentials(m *tally.Member) tally.Vote {
	l := m.Live.Value
	v := ev.evaluatePublished(m)
	ev.found.Add(finding.MemberNotAsked, finding.Notice, m.Name, "could not be queried: "+l.Err, advice.Do(ev.Route.Message(l.Cure)))
	return v
}

// isPodConclusive reports whether the pod decides the member's vote, or shows a known cause for being unready.
func (ev *Evaluator) isPodConclusive(m tally.Member) bool {
	// Only the vote is needed, so the findings of this trial are dropped.
	findings := ev.found.Findings
	ev.found.Findings = nil
	v := ev.evaluatePod(&m)
	ev.found.Findings = findings
	if v != tally.VoteUnknown {
		return true
	}
	return m.Reason == reasonNotReady && ev.diagnoser.Diagnose(*m.Member).Name != ""
}

// reachableAfter is how long the controller may need to reach a pod that has become ready. DNS caches the absence of the pod's name for 30 seconds.
const reachableAfter = time.Minute

// evaluateUnobserved evaluates a member by its pod, because the controller cannot observe the member.
func (ev *Evaluator) evaluateUnobserved(m *tally.Member) tally.Vote {
	m.Basis, m.Role = model.SourcePod, ev.readLeaseRole(*m.Member)
	message, next := ev.Route.Message(m.Ready.Value.Message), advice.Steps(nil)
	if secret, grant := advice.GrantSecrets(ev.Cluster.Key, message, ev.Cluster.Access.Secrets()); grant != nil {
		message = "the controller lacks permission to get Secret " + secret + ", which is needed to query etcd" +
			advice.Prefixed(". ", advice.PreferClientCertificate(&ev.Cluster, secret))
		next = advice.Do("grant the controller that permission", grant...)
	}
	// etcd is ready on a working node, and has not denied access. The network between the controller and the pod is the remaining suspect.
	if m.PodState.Value.Etcd.Ready && !facts.IsObserverDenied(*m.Member) && !advice.NoPodsRequested(*m.Member) && ev.DescribeLostNode(*m.Member) == "" {
		next = advice.Do("let " + ev.ControllerName() + " reach the client port of the pods. Check the network policies")
		if ev.Now.Sub(m.PodState.Value.ReadySince) < reachableAfter {
			next = advice.Do("check again in a minute, because the pod has only just become ready")
		}
	}
	ev.found.Add(finding.MemberNotAsked, finding.Notice, m.Name, "only the pod was checked: "+message, next)
	return ev.evaluatePod(m)
}
