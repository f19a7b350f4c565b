package executor

import (
	"context"
	"fmt"
	"slices"

	"go.etcd.io/etcd/api/v3/mvccpb"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file checks members that have started with their old data (safety rule 20), and keeps a bad outcome visible (safety rule 14).

// compareWithSurvey records as evidence whether a member still has the keys that the survey has found. If the keys cannot be read, the condition
// Verified says so.
func (e *restoreEngine) compareWithSurvey(ctx context.Context, step step.Step) error {
	member, surveyed := restart.FindHash(&e.view)
	switch hash, err := e.restorer.hashKeys(ctx, e.c, member, surveyed.Revision); {
	case err == nil && hash == surveyed.Hash:
		e.evidence().HashRevision = surveyed.Revision
	case err == nil:
		e.evidence().Difference = fmt.Sprintf("the keys of %s at revision %d differ from the keys that were on its volume", member, surveyed.Revision)
	case etcd.IsCompacted(err), etcd.IsPermissionDenied(err), e.isFailingPersistently():
		e.setVerified(metav1.ConditionFalse, v1alpha1.TaskReasonNotVerified, "the keys could not be compared with the survey: "+err.Error())
	default:
		return fmt.Errorf("reading the keys of %s: %w", member, err)
	}
	return e.saveStep(ctx, step)
}

// compareMembers records as evidence whether the members that serve have the same data, or why they cannot be compared.
func (e *restoreEngine) compareMembers(ctx context.Context, step step.Step) error {
	serving := *e.c
	serving.Members = slices.DeleteFunc(slices.Clone(serving.Members), func(m model.Member) bool { return !m.Live.Value.Serves })
	hashes, err := e.hash(ctx, &serving, step, compare.SpaceOf(e.c, e.now()), true)
	if err != nil && (etcd.IsPermissionDenied(err) || e.isFailingPersistently()) {
		return e.recordSkippedComparison(ctx, step, err)
	}
	return e.recordFinalComparison(ctx, step, hashes, nil, err)
}

func (h *clusterActuator) hashKeys(ctx context.Context, c *model.Cluster, member string, revision int64) (string, error) {
	m, err := h.member(c, member)
	if err != nil {
		return "", err
	}
	client, err := h.live.Client(ctx, c, m)
	if err != nil {
		return "", err
	}
	defer client.Close()
	var total uint64
	err = client.EachKey(ctx, revision, func(kv *mvccpb.KeyValue) {
		total += backend.KeySum(string(kv.GetKey()), kv.GetModRevision(), kv.GetLease(), backend.Sum(kv.GetValue()))
	})
	return fmt.Sprintf("%x", total), err
}

// listCopies returns the cluster's archives that can be restored. An error only makes the list incomplete, and the message names the command that
// lists all archives.
func (e *restoreEngine) listCopies(ctx context.Context) []model.Archive {
	all, _ := e.restorer.listArchives(ctx, *e.c)
	return slices.DeleteFunc(all, func(a model.Archive) bool {
		return a.Cluster.Name != e.c.Key.Name || a.State != model.ArchiveKept || safety.IsWorkVolume(a)
	})
}

// markUnfinished annotates the StatefulSet if the task leaves a danger behind, because the task itself expires. A successful restore removes the
// annotation.
func (e *restoreEngine) markUnfinished(ctx context.Context, last decision.Decision) error {
	switch {
	case !e.view.HasStoppedMembers() && !e.view.Started: // The task has not changed the cluster.
	case decide.MustStayVisible(&e.view, last.Reason):
		return e.restorer.MarkUnfinished(ctx, e.c, e.t.Name)
	case hasRightData(last) && e.c.Set.Value.UnfinishedRestore != "":
		return e.restorer.MarkUnfinished(ctx, e.c, "")
	}
	return nil
}
