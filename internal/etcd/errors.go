package etcd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// CallError describes a failed call to a member. The functions in this file classify the error.
type CallError struct {
	// Op says what was requested, for example "its status".
	Op string
	// Endpoint is the member's client URL.
	Endpoint string
	// Err is the cause, usually a gRPC status.
	Err error
}

// Error says what was requested from which endpoint, and why it failed.
func (e *CallError) Error() string {
	return fmt.Sprintf("querying etcd at %s for %s: %s", e.Endpoint, e.Op, describeError(e.Err))
}

// Unwrap gives errors.Is and errors.As the cause.
func (e *CallError) Unwrap() error { return e.Err }

// describeError returns the error's text without gRPC's prefixes.
func describeError(err error) string {
	if login, ok := errors.AsType[*LoginError](err); ok {
		return login.Error()
	}
	st, ok := grpcStatus(err)
	if !ok {
		return err.Error()
	}
	if st.Code() == codes.DeadlineExceeded {
		return "the request timed out"
	}
	message := st.Message()
	if quoted, ok := strings.CutPrefix(message, "connection error: desc = "); ok {
		if cause, err := strconv.Unquote(quoted); err == nil {
			message = strings.TrimPrefix(strings.TrimPrefix(cause, "transport: "), "Error while dialing: ")
		}
	}
	return message
}

// IsTimeout reports whether a request got no response before its deadline.
func IsTimeout(err error) bool {
	st, ok := grpcStatus(err)
	return ok && st.Code() == codes.DeadlineExceeded
}

// grpcStatus finds the status in err's chain. Unlike status.FromError it keeps the server's message.
func grpcStatus(err error) (*status.Status, bool) {
	var carrier interface{ GRPCStatus() *status.Status }
	if err == nil || !errors.As(err, &carrier) {
		return nil, false
	}
	return carrier.GRPCStatus(), true
}

// isEtcdError reports whether the server returned one of the given etcd errors. Messages are compared, because codes differ between versions. For
// example, a learner's refusal is Unavailable in 3.4 and 3.5, and FailedPrecondition in later versions.
func isEtcdError(err error, known ...error) bool {
	st, ok := grpcStatus(err)
	if !ok {
		return false
	}
	return slices.ContainsFunc(known, func(k error) bool { return st.Message() == rpctypes.ErrorDesc(k) })
}

// IsNotSupportedForLearner reports whether the member refused the call because the member is a learner. The member has not failed.
func IsNotSupportedForLearner(err error) bool {
	return isEtcdError(err, rpctypes.ErrGRPCNotSupportedForLearner)
}

// IsPermissionDenied reports whether authentication is enabled, and the client has no user who may make the call. The requested facts are
// then unknown, and are neither good nor bad.
func IsPermissionDenied(err error) bool {
	st, ok := grpcStatus(err)
	denied := ok && (st.Code() == codes.PermissionDenied || st.Code() == codes.Unauthenticated || st.Message() == "auth: permission denied")
	// A request that needs root gets this error if the certificate names no etcd user, which is usual for server and peer certificates.
	stranger := isEtcdError(err, rpctypes.ErrGRPCUserNotFound) || hasServerMessage(err, "auth: user not found")
	return denied || stranger || isAnonymous(err) || isTokenInvalid(err)
}

// hasServerMessage reports whether the server returned one of the given messages. etcd 3.5 refuses hashes, snapshots and defragmentations without a
// code, and with the messages of its package auth.
func hasServerMessage(err error, messages ...string) bool {
	st, ok := grpcStatus(err)
	return ok && slices.Contains(messages, st.Message())
}

// isAnonymous reports whether the call had neither a token nor a certificate that names a user.
func isAnonymous(err error) bool {
	return isEtcdError(err, rpctypes.ErrGRPCUserEmpty) || hasServerMessage(err, "auth: user name is empty")
}

// isTokenInvalid reports whether the token was rejected. That happens when the token expires, when the member restarts, and when users or
// roles change.
func isTokenInvalid(err error) bool {
	return isEtcdError(err, rpctypes.ErrGRPCInvalidAuthToken, rpctypes.ErrGRPCAuthOldRevision) ||
		hasServerMessage(err, "auth: invalid auth token", "auth: revision in header is old")
}

// IsNotAnswering reports whether etcd did not respond: nothing listens, the connection broke, the TLS handshake failed, or the deadline
// passed. Errors that etcd itself returns, such as "no leader", do not count.
func IsNotAnswering(err error) bool {
	if errors.Is(err, context.DeadlineExceeded) {
		return true
	}
	st, ok := grpcStatus(err)
	if !ok {
		return false
	}
	switch st.Code() {
	case codes.DeadlineExceeded:
		return true
	case codes.Unavailable:
		return !strings.HasPrefix(st.Message(), "etcdserver: ")
	default:
		return false
	}
}

// IsNoLeader reports whether the member knows no leader, or lost the leader during the call.
func IsNoLeader(err error) bool {
	return isEtcdError(err, rpctypes.ErrGRPCNoLeader, rpctypes.ErrGRPCLeaderChanged,
		rpctypes.ErrGRPCTimeoutDueToLeaderFail, rpctypes.ErrGRPCTimeoutDueToConnectionLost)
}

// IsNotLeader reports whether a call that only the leader accepts was sent to another member.
func IsNotLeader(err error) bool { return isEtcdError(err, rpctypes.ErrGRPCNotLeader) }

// IsCompacted reports whether the requested revision has been compacted.
func IsCompacted(err error) bool { return isEtcdError(err, rpctypes.ErrGRPCCompacted) }

// IsFutureRevision reports whether the member has not reached the requested revision.
func IsFutureRevision(err error) bool { return isEtcdError(err, rpctypes.ErrGRPCFutureRev) }

// IsMemberNotFound reports whether the member list does not contain the requested ID.
func IsMemberNotFound(err error) bool { return isEtcdError(err, rpctypes.ErrGRPCMemberNotFound) }

// IsLearnerNotReady reports whether the learner has not yet copied enough of the leader's log. Try the call again later.
func IsLearnerNotReady(err error) bool { return isEtcdError(err, rpctypes.ErrGRPCLearnerNotReady) }

// IsNotLearner reports whether the member to promote is already a voter.
func IsNotLearner(err error) bool { return isEtcdError(err, rpctypes.ErrGRPCMemberNotLearner) }

// IsReconfigurationRefused reports whether etcd refused to change the member list because too few members are healthy, or because a member
// has just restarted (--strict-reconfig-check). Try the call again later.
func IsReconfigurationRefused(err error) bool {
	return isEtcdError(err, rpctypes.ErrGRPCUnhealthy, rpctypes.ErrGRPCMemberNotEnoughStarted)
}

// IsMemberExists reports whether a member already has the ID or one of the peer URLs. The IDs of removed members count too. etcd derives
// the ID from the peer URLs, the token and the time in seconds, so a call one second later gets another ID.
func IsMemberExists(err error) bool {
	return isEtcdError(err, rpctypes.ErrGRPCMemberExist, rpctypes.ErrGRPCPeerURLExist)
}
