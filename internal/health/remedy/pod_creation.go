package remedy

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions explain from a StatefulSet's events why the API server refuses to create a pod. A quota or an admission policy can block
// a member long after the installation, when the pod is recreated. There is then no pod or log to inspect.

var quotaName = regexp.MustCompile(`exceeded quota: ([^\s,]+)`)

// FindExceededQuota returns the name of the ResourceQuota that forbids a pod, or an empty string if the message names none.
func FindExceededQuota(message string) string {
	if m := quotaName.FindStringSubmatch(message); m != nil {
		return m[1]
	}
	return ""
}

// extractRefusal returns the API server's reason from the message of a FailedCreate event, without the names of the pod and the
// StatefulSet.
func extractRefusal(message string) string {
	if _, why, ok := strings.Cut(message, "is forbidden: "); ok {
		return logs.Quote(why)
	}
	if _, why, ok := strings.Cut(message, "failed error: "); ok {
		return logs.Quote(why)
	}
	return logs.Quote(message)
}

// refusal pairs a part of the API server's message with advice.
type refusal struct {
	part, fix string
	effect    advice.Effect
}

// refusals has the common reasons other than a quota.
var refusals = []refusal{
	{"security context constraint", "remove the fixed runAsUser and fsGroup from the template, so that OpenShift assigns them, or grant the pod's " +
		"service account an SCC that allows them", advice.ChangesTemplate},
	{"violates PodSecurity", "give the template the securityContext that the message asks for, or relax the namespace's label pod-security.kubernetes.io/enforce", advice.ChangesTemplate},
	{"failed calling webhook", "bring that webhook's pods back, or exempt this namespace from the webhook", 0},
	{"admission webhook", "change the template as that webhook asks, or exempt these pods from its policy", advice.ChangesTemplate},
	{"service account", "create that service account, or name one that exists in the template", advice.ChangesTemplate},
	{"no PriorityClass", "create that PriorityClass, or remove it from the template", advice.ChangesTemplate},
	{"must specify", "set the requests and limits that the quota needs in the template", advice.ChangesTemplate},
	{"usage per", "set requests and limits in the template that the namespace's LimitRange allows", advice.ChangesTemplate},
}

// createRetried is how old the last warning can be while the StatefulSet still cannot create a pod. The StatefulSet controller retries
// within 17 minutes.
const createRetried = 30 * time.Minute

// retryAnnotation has no meaning. The advice sets and removes it only to change the StatefulSet.
const retryAnnotation = "etcdmember.github.io/retry"

// isDeletionOver reports whether a warning is about the deletion of a PVC that has been replaced since.
func (pd *Pods) isDeletionOver(warning model.Event) bool {
	return pd.HasMember(func(m model.Member) bool {
		return slices.ContainsFunc(append([]model.Claim{m.Claim.Value}, m.OtherClaims...), func(c model.Claim) bool {
			return c.Deleting.IsZero() && strings.Contains(warning.Message, "pvc "+c.Name+" is being deleted")
		})
	})
}

// ExplainMissingPod says why the StatefulSet cannot create a pod, and what to do. why is empty if there is no recent warning.
func (pd *Pods) ExplainMissingPod() (why string, next advice.Steps) {
	if pd.Cluster.HasOperator() {
		return "", pd.BringPodBack()
	}
	t := pd.Cluster.Set.Value.Trouble
	if t.Reason == "" || pd.Now.Sub(t.Last) > createRetried || pd.isDeletionOver(t) {
		return "", advice.Do("find out why", pd.commands.Kubectl("describe statefulset", pd.Cluster.Key.Name)).That(advice.IsGeneric)
	}
	r := refusal{fix: "resolve that error"}
	if i := slices.IndexFunc(refusals, func(r refusal) bool { return strings.Contains(t.Message, r.part) }); i >= 0 {
		r = refusals[i]
	}
	if quota := FindExceededQuota(t.Message); quota != "" {
		r = refusal{fix: "raise the quota " + quota + ", or delete what is not needed"}
	}
	next = advice.Do(r.fix)
	// Any change to a StatefulSet ends the controller's backoff. etcd-druid denies such a change.
	if pd.Cluster.Key.Kind == model.KindStatefulSet {
		annotate := pd.commands.Kubectl("annotate statefulset", pd.Cluster.Key.Name)
		next = advice.Do(r.fix+". Then let the StatefulSet retry, which can otherwise take 17 minutes", annotate.With(retryAnnotation+"=now"), annotate.With(retryAnnotation+"-"))
	}
	return fmt.Sprintf(": the StatefulSet has been unable to create the pod%s: %s", pd.DescribeDuration(t.First), extractRefusal(t.Message)), next.That(r.effect)
}
