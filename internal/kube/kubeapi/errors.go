package kubeapi

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilnet "k8s.io/apimachinery/pkg/util/net"
)

// Explain describes a failed request to the API server: what was tried, why it failed, and what to do next.
func Explain(err error, format string, a ...any) error {
	return fmt.Errorf("can't %s: %w%s", fmt.Sprintf(format, a...), err, Hint(err))
}

// Hint returns what the user can do about a failed request, or an empty string.
func Hint(err error) string {
	switch {
	case apierrors.IsForbidden(err):
		return "; request the permission from an administrator, or use another user with --context or --as"
	case apierrors.IsUnauthorized(err):
		return "; log in again, or use another --context"
	case Unreachable(err) && isAtDefaultAddress(err):
		return "; this default address is used when no kubeconfig is found, so set --kubeconfig or KUBECONFIG"
	case Unreachable(err):
		return "; check that the cluster is running and that --context is right"
	default:
		return ""
	}
}

// isAtDefaultAddress reports whether a request went to the address that client-go uses without a kubeconfig.
func isAtDefaultAddress(err error) bool {
	var request *url.Error
	return errors.As(err, &request) && strings.HasPrefix(request.URL, "http://localhost:8080/")
}

// Unreachable reports whether the error means that no API server responds at the address.
func Unreachable(err error) bool {
	return utilnet.IsConnectionRefused(err) || utilnet.IsConnectionReset(err) || errors.As(err, new(*net.DNSError))
}

// Unanswered reports whether a failed request may still have taken effect. That is the case if the request was sent and was not clearly
// rejected.
func Unanswered(err error) bool {
	var status apierrors.APIStatus
	if errors.As(err, &status) {
		return status.Status().Code >= http.StatusInternalServerError
	}
	var dial *net.OpError
	return !(errors.As(err, &dial) && dial.Op == "dial")
}
