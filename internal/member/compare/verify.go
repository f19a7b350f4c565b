package compare

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// VerifyRunning hashes the keys of a running member, which keeps serving its clients meanwhile.
func VerifyRunning(ctx context.Context, member *etcd.Client, space Space) action.Result {
	hashed := Hashes(ctx, []*etcd.Client{member}, Options{Space: space})[0]
	switch {
	case hashed.Damage() != "":
		return action.Failed(v1alpha1.ReasonDBCorruptionDetected, hashed.Err.Error())
	case hashed.Err != nil:
		return action.Failed(action.ReasonFailed, hashed.Err.Error())
	}
	r := action.Succeeded(action.ReasonVerified, "hashed the keys of the running member. One hash alone does not prove that the members have the same data. "+
		"Compare the hash with another member's hash at the same revision and compactRevision")
	r.Hash = hashed.Hash
	return r
}
