package rescue

import (
	"bytes"
	"encoding/binary"
	"slices"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// denial determines which of a database's applied requests may have been denied by authentication or by an alarm.
type denial struct {
	// until is the last entry at which an alarm may have been active, or authentication may have differed from the setting in the database.
	until uint64
	// With authentication, only the users with role root are sure to be allowed, and only with a token of the current authRevision.
	authenticates bool
	roots         []string
	authRevision  []byte
}

func newDenial(c *backend.Contents, q *requests) denial {
	auth := c.Buckets[bucketAuth]
	d := denial{authenticates: bytes.Equal(auth[keyAuth], []byte{1}), authRevision: auth[keyAuthRevision]}
	if len(c.Alarms) > 0 {
		d.until = c.ConsistentIndex
	} else if len(q.switches) > 0 {
		d.until = q.switches[len(q.switches)-1]
	}
	for name, value := range c.Buckets[bucketUsers] {
		var user authpb.User
		if proto.Unmarshal(value, &user) == nil && slices.Contains(user.GetRoles(), "root") {
			d.roots = append(d.roots, name)
		}
	}
	return d
}

func (d denial) isPossible(index uint64, by *pb.RequestHeader) bool {
	allowed := slices.Contains(d.roots, by.GetUsername()) && bytes.Equal(binary.BigEndian.AppendUint64(nil, by.GetAuthRevision()), d.authRevision)
	return index <= d.until || (d.authenticates && !allowed)
}
