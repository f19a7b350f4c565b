package kubeclient

import (
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// IsDenied reports whether an admission webhook or policy has refused a change, for example etcd-druid's component protection. A missing
// permission or an invalid object does not count as a denial.
func IsDenied(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return false
	}
	// No status reason identifies a denial, because webhooks choose their own code and reason. Only the wording is always the same
	// (k8s.io/apiserver/pkg/admission/plugin/webhook/errors, .../policy/validating).
	message := status.Status().Message
	byWebhook := strings.Contains(message, "admission webhook ") && strings.Contains(message, " denied the request")
	byPolicy := strings.Contains(message, "ValidatingAdmissionPolicy ") && strings.Contains(message, " denied request")
	return byWebhook || byPolicy
}

// ErrNoAgentImage means that no helper pod can be built, because the agent's image is unknown.
var ErrNoAgentImage = fmt.Errorf("the image of the agent is unknown: run '%s', "+
	"or start the controller with --agent-image", advice.Plugin("install --agent-image IMAGE"))

// IsRefusal reports whether a request will keep failing until a person changes a permission, a quota, a policy or the agent's image. The
// API server may still refuse the request for a few seconds after such a change.
func IsRefusal(err error) bool {
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) || apierrors.IsTooManyRequests(err) {
		return false // A terminating namespace ends the task anyway. TooManyRequests asks for a retry.
	}
	ours := errors.Is(err, ErrNoAgentImage) || errors.As(err, &refusalError{})
	return ours || apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || IsDenied(err)
}

// refusalError is a refusal that comes from our own checks, not from the API server.
type refusalError struct{ error }

// Refuse wraps an error so that IsRefusal returns true.
func Refuse(err error) error { return refusalError{err} }

// PolicyAdvice is the advice for an admission policy that reads tasks and is not in effect. The API server's admission plugin looks up the
// tasks' kind only every 30 seconds.
var PolicyAdvice = "If the API server has just started, try again in 30 seconds. Otherwise run " +
	advice.Plugin("install").Quoted() + " (the policy requires Kubernetes 1.30 or later)"
