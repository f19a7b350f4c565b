// Package verify carries out the action Verify. It is separate from package action, so that a members-only controller need not link the
// code that reads databases.
package verify

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Running hashes the keys of a running member, which keeps serving its clients meanwhile.
func Running(ctx context.Context, member *etcd.Client, space compare.Space) action.Result {
	hashed := compare.Hashes(ctx, []*etcd.Client{member}, compare.Options{Space: space})[0]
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
