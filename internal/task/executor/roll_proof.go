package executor

import (
	"context"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// What a roll records before it changes members: etcd's own account of the cluster (rule 20), and the members' hashes (rule 22).

// maxVoters is how many voters the schema of a task's status allows.
const maxVoters = 15

// baselineOf is nil if no quorum answers.
func baselineOf(v *roll.View) *v1alpha1.TaskBaseline {
	if !v.Membership.Known {
		return nil
	}
	b := &v1alpha1.TaskBaseline{}
	var revisions []int64
	for _, m := range v.Members {
		if m.Listed != roll.Voter || len(b.Voters) == maxVoters {
			continue
		}
		voter := v1alpha1.TaskVoter{Name: m.Name}
		if m.Answers {
			voter.Version = truncate(m.Version, 64)
		}
		b.Voters, revisions = append(b.Voters, voter), append(revisions, m.Revision)
	}
	// The highest one may be that of a member which has diverged, and is to be replaced.
	slices.Sort(revisions)
	if i := len(revisions) - v.Membership.Quorum(); i >= 0 {
		b.Revision = revisions[i]
	}
	return b
}

// dataHashes are the hashes of at least one member at one revision, by name.
type dataHashes struct {
	revision int64
	of       map[string]string
}

// common returns the hash that all have, or else how two differ.
func (h dataHashes) common() (hash, difference string) {
	names := slices.Sorted(maps.Keys(h.of))
	hash = h.of[names[0]]
	for _, name := range names {
		if h.of[name] != hash {
			return "", fmt.Sprintf("at revision %d %s has hash %s and %s has %s: their data differ", h.revision, names[0], hash, name, h.of[name])
		}
	}
	return hash, ""
}

// checkHashes records the comparison before an upgrade or the first stop, or before the step's member gives up its data.
func (e *rollEngine) checkHashes(ctx context.Context, step roll.Step) error {
	switch {
	case e.view.Task.Type == roll.Upgrade:
		return e.compareHashes(ctx, e.c, step)
	case step.Member == "":
		return e.checkBeforeStop(ctx, step)
	}
	hashes, err := e.hashesBefore(ctx, step.Member)
	if err != nil {
		return err
	}
	c := &v1alpha1.TaskComparison{ComparedAt: metav1.NewTime(e.now()), Revision: hashes.revision}
	var filled []string
	for i := range e.t.Status.Members {
		switch m := &e.t.Status.Members[i]; {
		case m.Name == step.Member:
			m.Comparison = c
		case m.Phase == v1alpha1.TaskMemberDone:
			filled = append(filled, m.Name)
		default:
			m.Comparison = nil // the order has changed, and it needs a new one in its turn
		}
	}
	c.Majority, c.Differing = safety.Sides(hashes.of, e.view.Membership.Voters, filled)
	e.t.Status.Steps[len(e.t.Status.Steps)-1].DoneAt = new(v1alpha1.NewMicroTime(e.now()))
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	if !slices.ContainsFunc(e.t.Status.Members, func(m memberStatus) bool { return m.Comparison != nil }) {
		e.t.Status.Steps[len(e.t.Status.Steps)-1].DoneAt = nil
		return fmt.Errorf("the API server has not kept the result: install this version's CustomResourceDefinitions (%s)", advice.Plugin("crd install"))
	}
	return nil
}

// checkBeforeStop does without hashes that can't be had, unless old volumes will get successors. The step's message then says so.
func (e *rollEngine) checkBeforeStop(ctx context.Context, step roll.Step) error {
	hashes, err := e.hashServing(ctx, "")
	switch {
	case err == nil:
		return e.saveHashes(ctx, hashes, step)
	case e.view.Task.Type == roll.RollVolumes, e.now().Sub(e.lastStepAt()) <= roll.ObstacleGrace:
		return err
	}
	step.Message = truncate("continue without a comparison: "+err.Error(), 512)
	e.t.Status.Steps[len(e.t.Status.Steps)-1].Message = step.Message
	return e.saveStep(ctx, step)
}

func (e *rollEngine) serves(member string) bool {
	return slices.ContainsFunc(e.view.Members, func(m roll.Member) bool { return m.Name == member && m.Listed == roll.Voter && m.Serves })
}

// hashServing hashes the voters that serve.
func (e *rollEngine) hashServing(ctx context.Context, except string) (dataHashes, error) {
	c := *e.c
	c.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m model.Member) bool { return m.Name == except || !e.serves(m.Name) })
	return e.comparer.hash(ctx, &c)
}

// hashesBefore does without hashes that a repair can't wait for.
func (e *rollEngine) hashesBefore(ctx context.Context, member string) (dataHashes, error) {
	hashes, err := e.hashServing(ctx, "")
	switch {
	case err == nil:
	case !e.serves(member) && e.now().Sub(e.lastStepAt()) > roll.ObstacleGrace:
		return dataHashes{}, ctx.Err()
	case e.serves(member) && e.view.Task.Type == roll.Replace:
		return e.hashServing(ctx, member) // one that has diverged may have no revision in common with the others
	}
	return hashes, err
}

// onlyCompared reports whether a task has found different data before it changed anything of the cluster.
func (e *rollEngine) onlyCompared(d roll.Decision) bool {
	changes := func(s v1alpha1.TaskStep) bool {
		return !slices.Contains([]roll.Name{roll.CheckHashes, roll.CreateBudget, roll.DeleteBudget}, roll.Name(s.Name))
	}
	return d.Kind == roll.Refuse && d.Rule == 22 && !slices.ContainsFunc(e.t.Status.Steps, changes)
}
