package kubeclient

import (
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// IsDenied reports whether an admission webhook or policy has refused a change, for example etcd-druid's component protection. A
// missing right and an invalid object are no denials.
func IsDenied(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return false
	}
	// There is no status reason for it: webhooks choose their code and reason themselves. Only the wording is always the same
	// (k8s.io/apiserver/pkg/admission/plugin/webhook/errors, .../policy/validating).
	message := status.Status().Message
	byWebhook := strings.Contains(message, "admission webhook ") && strings.Contains(message, " denied the request")
	byPolicy := strings.Contains(message, "ValidatingAdmissionPolicy ") && strings.Contains(message, " denied request")
	return byWebhook || byPolicy
}

// ErrNoAgentImage says that no short-lived pod can be built.
var ErrNoAgentImage = fmt.Errorf("the image of the agent is unknown: run '%s', "+
	"or start the controller with --agent-image", advice.Plugin("install --agent-image IMAGE"))

// IsRefusal reports whether a request fails until a person changes something: a right, a quota, a policy, or the agent's image. For some seconds after
// such a change the API server may still refuse it.
func IsRefusal(err error) bool {
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) || apierrors.IsTooManyRequests(err) {
		return false // the first ends a task by itself, and with the second a webhook asks for patience
	}
	ours := errors.Is(err, ErrNoAgentImage) || errors.As(err, &unsafeError{})
	return ours || apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || IsDenied(err)
}

// unsafeError is a refusal of our own.
type unsafeError struct{ error }

// Refuse makes an error a refusal.
func Refuse(err error) error { return unsafeError{err} }

// PolicyAdvice is for a policy that reads tasks and is not in force. Admission looks up their kind only every 30 seconds.
var PolicyAdvice = "if the API server has just started, try again in 30 seconds; otherwise run " +
	advice.Plugin("install").Quoted() + " (Kubernetes 1.30 or later)"
