package health

import (
	"regexp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Where we can't log in to etcd, members are judged by what needs no user: their pods, and with --live a linearizable read. The missing access is only a
// notice, since it says nothing about the cluster.

// deniedMember judges a member whose authentication has denied its status.
func (j *memberJudge) deniedMember(m *MemberReport) vote {
	l := m.Live.Value
	j.find(MemberNotAsked, Notice, m.Name, "denies its status, so its role, size and alarms are unknown: "+l.Err, advice.Do(j.report.route.Message(l.Cure)))
	switch etcd := m.PodState.Value.Etcd; {
	case l.Learner:
		return j.liveLearner(m)
	case !l.Serves:
		v := j.down(MemberNotServing, m, "NotServing", "answers, but a linearizable read fails: "+l.ServeErr, nil)
		j.brief(servesNoReads)
		return v
	case etcd.Name != "" && !etcd.Ready:
		j.pods.seenMember(m) // Its probe may see an alarm, which a read does not.
	default:
		m.set(MemberHealthy, "", "")
	}
	return voteUp
}

// memberWithoutCredentials judges a member for which we have no certificate as without --live.
func (j *memberJudge) memberWithoutCredentials(m *MemberReport) vote {
	l := m.Live.Value
	v := j.publishedMember(m)
	j.find(MemberNotAsked, Notice, m.Name, "could not be asked: "+l.Err, advice.Do(j.report.route.Message(l.Cure)))
	return v
}

// observerDenied reports whether all that the controller has published of a member is that it has no access.
func observerDenied(m model.Member) bool {
	return m.Published.Source == model.SourceObserver && m.Ready.Value.Reason == v1alpha1.ReadyReasonPermissionDenied
}

// observerBlind reports whether all that the controller has published of a member is that it can't see it.
func observerBlind(m model.Member) bool {
	readinessUnknown := m.Published.Source == model.SourceObserver && m.Ready.Value.Status == "Unknown"
	return observerDenied(m) || readinessUnknown
}

// podDecides reports whether the member's pod shows that it serves, or that it does not, or why it may not.
func (j *memberJudge) podDecides(m MemberReport) bool {
	// Only the vote is wanted: the findings of this trial are dropped.
	findings := j.report.Findings
	j.report.Findings = nil
	v := j.pods.seenMember(&m)
	j.report.Findings = findings
	if v != voteUnknown {
		return true
	}
	return m.Reason == reasonNotReady && j.diagnoser.diagnose(m.Member).name != ""
}

// unobservedMember judges a member that the controller can't see by its pod.
func (j *memberJudge) unobservedMember(m *MemberReport) vote {
	m.Basis, m.Role = model.SourcePod, j.pods.leaseRole(m.Member)
	message, next := j.report.route.Message(m.Ready.Value.Message), advice.Steps(nil)
	if denial := secretDenied.FindStringSubmatch(message); denial != nil {
		message, next = "the controller may not get Secret "+denial[1]+", which it needs to ask etcd", j.grantSecrets(denial[1], denial[2])
	}
	if m.PodState.Value.Etcd.Ready && !observerDenied(m.Member) && !advice.NoPodsRequested(m.Member) && j.lostNode(m.Member) == "" {
		next = advice.Do("let " + j.controllerName() + " reach the client port of the pods: check the network policies")
	}
	j.find(MemberNotAsked, Notice, m.Name, "is judged by its pod: "+message, next)
	return j.pods.seenMember(m)
}

var secretDenied = regexp.MustCompile(`secrets "([^"]+)" is forbidden: User "system:serviceaccount:([^"]+)"`)

// grantSecrets says how a service account gets the right to read the cluster's Secrets for clients.
func (j *memberJudge) grantSecrets(denied, account string) advice.Steps {
	secrets := append(j.report.Access.Secrets(), denied)
	slices.Sort(secrets)
	role := "etcdmember-secrets-" + j.report.Key.Name + "-" + denied // the role for a Secret from before a rotation may exist
	args := []string{role, "--verb=get", "--resource=secrets"}
	for _, name := range slices.Compact(secrets) {
		args = append(args, "--resource-name="+name)
	}
	return advice.Do("grant it that right", j.kubectl("create role", args...), j.kubectl("create rolebinding", role, "--role="+role, "--serviceaccount="+account))
}

// accessNote says for the first line that the verdict rests on less than was asked for. Empty: it does not.
func (j *verdictJudge) accessNote() string {
	switch {
	case j.listDenied():
		return "etcd denies access, so its member list is unknown"
	case slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return m.Live.Value.Denied && !m.Live.Value.LoginUnanswered }):
		return "etcd denies access"
	case j.report.Unmanaged == "" && slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return m.Live.Value.NoCredentials }):
		return "etcd was not asked, for lack of a certificate"
	case slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return m.Basis == model.SourcePod && observerDenied(m.Member) }):
		return "the controller has no access to etcd"
	}
	return ""
}

// listDenied reports whether only the given endpoints are known, since etcd has denied the member list. There can be more voters.
func (j *verdictJudge) listDenied() bool {
	return j.report.Unmanaged == model.ByEndpoints && !j.membershipKnown && slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return m.Live.Value.Denied })
}
