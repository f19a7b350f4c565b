package restore

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Bump is the amount by which a restore raises the revision above the highest published revision. No client can have seen that many further writes.
// Revisions must not go back, because Kubernetes compares revisions as numbers, and because etcd-druid's sidecar treats the snapshot with the highest
// revision as the latest.
const Bump = history.Bump

// MaxMembers is the number of members that the task's status can list, including surplus members.
const MaxMembers = 15

// MaxFailures is the number of failures of one worker after which the task fails. More attempts would not help, because the worker's input does not
// change.
const MaxFailures = 5

// TransientErrorTimeout is how long a task waits for a problem that may go away, such as an unreachable member or an unschedulable pod. Kubernetes
// notices a dead node slightly earlier.
const TransientErrorTimeout = 55 * time.Second

// Room returns the free space in bytes that a new volume needs for a database of the given size.
func Room(database int64) int64 { return model.CopyRoom(database) }
