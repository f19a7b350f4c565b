package helperpod

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// EnvHashLater is set in a pod that starts before its comparison. That pod does not touch the volume until the first request, which has no Head.
const EnvHashLater = "ETCDMEMBER_HASH_LATER"

// HashRequest asks a pod to hash the database of a running member. The controller repeats the request to change the turn.
type HashRequest struct {
	Revision int64 `json:"revision"`
	// Head is the start of a snapshot that stays open until the pod has answered.
	Head []byte         `json:"head"`
	Turn model.ReadTurn `json:"turn"`
}

// HashReport is a line in the log of such a pod. The first line has only the free space.
type HashReport struct {
	// Free is the free space in bytes.
	Free int64 `json:"free"`
	// Read is how many bytes of the database have been read.
	Read int64 `json:"read,omitempty"`
	// The last line has either Result or Err.
	Result *keyhash.Result `json:"result,omitempty"`
	Err    string          `json:"error,omitempty"`
}
