package actioncmd

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A Hold in the spec is never checked, because a fence must work in every state. Only act hold protects the quorum (safety rule 1).

// checkHolds refuses Holds that could cost a cluster its quorum. It returns the report of each target, or nil if the request needs no such check.
func (o *actOptions) checkHolds(ctx context.Context, targets []request.Target) (reports []health.Report, _ error) {
	if o.kind.typ != v1alpha1.MemberActionHold || o.allowDowntime {
		return nil, nil
	}
	for _, t := range targets {
		reader := reading.NewReader(o.Factory)
		reader.Flags, reader.AllPods, reader.DeferWarnings = o.flags, true, true
		if err := reader.Complete([]string{t.Cluster.Argument()}); err != nil {
			return nil, err
		}
		found, err := reader.Read(ctx)
		if err == nil {
			err = reader.CheckClustersFound()
		}
		if err != nil {
			return nil, fmt.Errorf("can't check whether %s keeps its quorum: %w. To hold the members anyway, add --allow-downtime", t.Cluster.Argument(), err)
		}
		if err := o.checkOtherHolds(ctx, t, found[0]); err != nil {
			for _, text := range reader.Warnings { // What could not be read may be the reason.
				reader.Warn("%s", text)
			}
			return nil, err
		}
		reports = append(reports, found[0])
	}
	o.Missing.Forget() // The check has passed without those permissions.
	return reports, nil
}

// checkOtherHolds evaluates a report together with the Holds that the other members have now.
func (o *actOptions) checkOtherHolds(ctx context.Context, t request.Target, r health.Report) error {
	all, err := o.client.List(ctx)
	if err != nil {
		return err
	}
	return request.CheckHold(t.WithOthersFrom(all), r)
}

// withdrawUnsafeHolds repeats the check after the Holds are stored, and withdraws them if the check fails. Of two concurrent commands, at least one
// sees the other's Hold. The reports are from before the write, because a quorum that these Holds have broken must not count as lost already.
func (w *actionFollower) withdrawUnsafeHolds(ctx context.Context, targets []request.Target, reports []health.Report) error {
	// An interrupt must not leave a Hold unchecked.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), answerTimeout)
	defer cancel()
	var refusal error
	for i := 0; i < len(reports) && refusal == nil; i++ {
		refusal = w.checkOtherHolds(ctx, targets[i], reports[i])
	}
	if refusal == nil {
		return nil
	}
	ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), answerTimeout)
	defer cancel()
	for _, t := range targets {
		for _, m := range t.Members {
			if request.IsHeld(m) {
				continue // Removing the action would also end the earlier hold.
			}
			own := w.actions[slices.IndexFunc(w.actions, func(a *followedAction) bool { return a.member.Name == m.Name })]
			// Set refuses if the action is no longer this command's.
			if _, err := w.client.Set(ctx, own.requested, nil, kubeapi.DryRunNone); err != nil {
				refusal = errors.Join(refusal, fmt.Errorf("the Hold of %s was not withdrawn: %w. To let the member start, run %s", m.Name, err, request.Clear(m).Quoted()))
			} else {
				w.results.Printf("The Hold of %s was withdrawn, because the quorum check failed after the request", m.Name)
			}
		}
	}
	return refusal
}
