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

// CallError is a failed call of a member. The predicates of this package classify it.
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
	return fmt.Sprintf("asking etcd at %s for %s: %s", e.Endpoint, e.Op, describe(e.Err))
}

// Unwrap gives errors.Is and errors.As the cause.
func (e *CallError) Unwrap() error { return e.Err }

// describe is the error without gRPC's prefixes.
func describe(err error) string {
	if login, ok := errors.AsType[*LoginError](err); ok {
		return login.Error()
	}
	st, ok := grpcStatus(err)
	if !ok {
		return err.Error()
	}
	if st.Code() == codes.DeadlineExceeded {
		return "no answer in time"
	}
	message := st.Message()
	if quoted, ok := strings.CutPrefix(message, "connection error: desc = "); ok {
		if cause, err := strconv.Unquote(quoted); err == nil {
			message = strings.TrimPrefix(strings.TrimPrefix(cause, "transport: "), "Error while dialing: ")
		}
	}
	return message
}

// IsTimeout reports whether a request has had no answer before its deadline.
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

// says reports whether the server's message is that of one of etcd's errors. It compares messages, because codes differ between versions (a learner's refusal
// was Unavailable in 3.4 and 3.5, and is FailedPrecondition since).
func says(err error, known ...error) bool {
	st, ok := grpcStatus(err)
	if !ok {
		return false
	}
	for _, k := range known {
		if st.Message() == rpctypes.ErrorDesc(k) {
			return true
		}
	}
	return false
}

// IsNotSupportedForLearner: the member is a learner, and learners refuse this call. The member has not failed.
func IsNotSupportedForLearner(err error) bool {
	return says(err, rpctypes.ErrGRPCNotSupportedForLearner)
}

// IsPermissionDenied: the member has authentication enabled, and denies this call to the client's user, or the client has none. The requested facts are then
// unknown, neither good nor bad.
func IsPermissionDenied(err error) bool {
	st, ok := grpcStatus(err)
	denied := ok && (st.Code() == codes.PermissionDenied || st.Code() == codes.Unauthenticated || st.Message() == "auth: permission denied")
	// A request that needs root says so if the certificate names no user of etcd, as those of servers and peers usually do not.
	stranger := says(err, rpctypes.ErrGRPCUserNotFound) || saysRaw(err, "auth: user not found")
	return denied || stranger || isAnonymous(err) || isTokenInvalid(err)
}

// saysRaw reports whether the server's message is one of these. etcd 3.5 refuses hashes, snapshots and defragmentations without a code, in the words of
// its package auth.
func saysRaw(err error, messages ...string) bool {
	st, ok := grpcStatus(err)
	return ok && slices.Contains(messages, st.Message())
}

// isAnonymous: the call had neither a token nor a certificate that names a user.
func isAnonymous(err error) bool {
	return says(err, rpctypes.ErrGRPCUserEmpty) || saysRaw(err, "auth: user name is empty")
}

// isTokenInvalid: the token has expired, the member has restarted since, or users or roles were changed.
func isTokenInvalid(err error) bool {
	return says(err, rpctypes.ErrGRPCInvalidAuthToken, rpctypes.ErrGRPCAuthOldRevision) ||
		saysRaw(err, "auth: invalid auth token", "auth: revision in header is old")
}

// IsNotAnswering: etcd has not answered in time: nothing listens, the connection broke, the TLS handshake failed, or the deadline passed. Errors that etcd
// itself returns (no leader, too many requests) don't count.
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

// IsNoLeader: the member knows no leader, or lost it during the call.
func IsNoLeader(err error) bool {
	return says(err, rpctypes.ErrGRPCNoLeader, rpctypes.ErrGRPCLeaderChanged,
		rpctypes.ErrGRPCTimeoutDueToLeaderFail, rpctypes.ErrGRPCTimeoutDueToConnectionLost)
}

// IsNotLeader: only the leader accepts this call, and the member is not the leader.
func IsNotLeader(err error) bool { return says(err, rpctypes.ErrGRPCNotLeader) }

// IsCorrupt: a member of the cluster, not necessarily this one, raises the alarm CORRUPT, so that all refuse writes. They still answer reads.
//
// Deprecated: use the Alarms of Status, which also name the member.
func IsCorrupt(err error) bool { return says(err, rpctypes.ErrGRPCCorrupt) }

// IsCompacted: the requested revision has been compacted.
func IsCompacted(err error) bool { return says(err, rpctypes.ErrGRPCCompacted) }

// IsFutureRevision: the member has not reached the requested revision.
func IsFutureRevision(err error) bool { return says(err, rpctypes.ErrGRPCFutureRev) }

// IsMemberNotFound: the membership has no member with that ID, or no longer has it.
func IsMemberNotFound(err error) bool { return says(err, rpctypes.ErrGRPCMemberNotFound) }

// IsTooManyLearners: the cluster has the maximum number of learners (--max-learners, 1 by default). Wait until they are promoted.
//
// Deprecated: look for learners in the member list before adding one.
func IsTooManyLearners(err error) bool { return says(err, rpctypes.ErrGRPCTooManyLearners) }

// IsLearnerNotReady: the learner has not copied enough of the leader's log yet. Try again.
func IsLearnerNotReady(err error) bool { return says(err, rpctypes.ErrGRPCLearnerNotReady) }

// IsNotLearner: the member to promote is a voter already.
func IsNotLearner(err error) bool { return says(err, rpctypes.ErrGRPCMemberNotLearner) }

// IsReconfigurationRefused: etcd does not change its membership now, because too few members are healthy, or one has just restarted
// (--strict-reconfig-check). Try again.
func IsReconfigurationRefused(err error) bool {
	return says(err, rpctypes.ErrGRPCUnhealthy, rpctypes.ErrGRPCMemberNotEnoughStarted)
}

// IsMemberExists: the membership has a member with that ID or with one of the peer URLs already. The IDs of removed members count, too: etcd derives the ID
// from peer URLs, token and time in seconds, so a call one second later gets another one.
func IsMemberExists(err error) bool {
	return says(err, rpctypes.ErrGRPCMemberExist, rpctypes.ErrGRPCPeerURLExist)
}
