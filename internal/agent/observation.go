package agent

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// observation is what one poll of the member has returned.
type observation struct {
	// at is when the poll ended.
	at time.Time
	// status is nil if statusErr is not.
	status    *etcd.Status
	statusErr error
	// readErr is the error of the linearizable read. No read is sent if the status request failed, the member is a learner, or the member
	// has no leader.
	readErr error
	// peerTLS is nil if the member list was not requested or not returned. A learner returns no member list.
	peerTLS *bool
	// voters is nil if the member list was not requested or not returned.
	voters []v1alpha1.Voter
	// quota is the quota in bytes, for members whose status does not include one. Zero means unknown.
	quota int64
	// volume is nil if the file system was not read.
	volume *fileSystem
}

// fileSystem is the data directory's file system as the agent sees it.
type fileSystem struct {
	// capacity is the size, and available what is left for unprivileged users, in bytes.
	capacity, available int64
	// readOnly is true if the file system itself is read-only, and not just the agent's mount.
	readOnly bool
}

// isServing reports whether a linearizable read succeeded after the status request.
func (o *observation) isServing() bool {
	return o.status != nil && !o.status.Learner && o.status.Leader != 0 && o.readErr == nil
}

// stage is the stage that the member's status implies, or unknown.
func (o *observation) stage() stage {
	switch {
	case o.status == nil:
		return lifecycle.Unknown
	case o.status.Learner:
		return lifecycle.Learner
	case o.status.IsLeader():
		return lifecycle.Leader
	default:
		return lifecycle.Follower
	}
}
