package agent

import (
	"context"
	"errors"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func (a *actor) verifyStopped(ctx context.Context, asked *v1alpha1.MemberAction) {
	contents, err := datadir.Look(*a.paths)
	if err == nil && contents != datadir.Present {
		a.publishResult(asked, action.Failed(action.ReasonFailed, "there is no data to verify"))
		return
	}
	_, err = datadir.Full(ctx, *a.paths)
	if ctx.Err() != nil {
		return // The action starts again after the restart.
	}
	var corrupt *datadir.CorruptError
	switch {
	case errors.As(err, &corrupt):
		a.core.setCorrupt(corrupt.Error(), time.Now())
		a.publishResult(asked, action.Failed(v1alpha1.ReasonDBCorruptionDetected, corrupt.Error()))
		return
	case err != nil:
		a.publishResult(asked, action.Failed(action.ReasonFailed, err.Error()))
		return
	}
	hash, compacted, revision, err := datadir.Hash(ctx, *a.paths, 0)
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		a.publishResult(asked, action.Failed(action.ReasonFailed, "the data is intact, but the keys could not be hashed: "+err.Error()))
		return
	}
	result := action.Succeeded(action.ReasonVerified, "every page, key and WAL record of the stopped member is intact. "+
		"One hash alone does not prove that the members have the same data")
	result.Hash = &etcd.Hash{Hash: hash, HashRevision: revision, CompactRevision: compacted}
	a.publishResult(asked, result)
}
