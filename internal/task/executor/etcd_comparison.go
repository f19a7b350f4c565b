package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file runs one comparison within the free space of the members' volumes (rule 25), and publishes the progress.

// comparisonProgressInterval is the time between two updates of the task's message.
const comparisonProgressInterval = 5 * time.Second

// hash hashes the members of a cluster. If the comparison could fill a volume, helper pods first measure the unknown free space.
// For large databases, these pods also hash the members' files.
func (p *pass) hash(ctx context.Context, c *model.Cluster, step step.Step, space compare.Space, mayMeasure bool) (dataHashes, error) {
	couldFill := compare.IsLong(c) || space.Risk != ""
	// The comparison fails at once if a member does not serve, and each retry would create the pods again.
	allServe := !slices.ContainsFunc(c.Members, func(m model.Member) bool { return !m.NoPod && !m.Live.Value.Serves })
	options := compare.Options{NeedsAll: true, Space: space, Progress: p.progressReporter(ctx, step)}
	if members := listForHashers(c); mayMeasure && allServe && len(members) > 0 {
		hashers, err := p.measurer.StartHashers(ctx, c, p.t, members)
		if err == nil {
			for name, free := range hashers.Free {
				space.Add(c.Member(name), free)
			}
			options.Space, options.Files = space, hashers.Hash
			hashes, err := p.comparer.hash(ctx, c, options)
			return hashes, errors.Join(err, p.endHashers(ctx))
		}
		p.event(p.t, false, string(step.Name), "the members send their databases, because no pods can read the files: "+err.Error())
		if err := p.endHashers(ctx); err != nil {
			return dataHashes{}, err
		}
	}
	if unknown := space.ListUnknown(c); mayMeasure && couldFill && allServe && len(unknown) > 0 {
		measured, err := p.measurer.FreeSpace(ctx, c, p.t, unknown)
		if err != nil {
			return dataHashes{}, err
		}
		for name, free := range measured {
			space.Add(c.Member(name), free)
		}
	}
	options.Space = space
	return p.comparer.hash(ctx, c, options)
}

// listForHashers returns the members that are compared, in their order. It returns nil unless all their databases are large.
func listForHashers(c *model.Cluster) (members []string) {
	for _, m := range c.Members {
		switch {
		case m.NoPod:
		case m.DBSize.Value <= estimate.LargestStreamedDatabase:
			return nil
		default:
			members = append(members, m.Name)
		}
	}
	return members
}

// endHashers deletes the pods even if the task is paused or aborted, because they would block the deletion of the members' PVCs.
func (p *pass) endHashers(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()
	return p.measurer.EndMeasurement(ctx, p.t, "")
}

// mayHavePreparedHashers reports whether steerHashers can have started pods. The databases' size is 0 if the cluster cannot be read any more.
func (p *pass) mayHavePreparedHashers() bool {
	config, size := p.t.Spec.Config, estimate.LargestDatabase(p.c, p.t)
	comparesLast := config.RollVolumes != nil || config.Replace != nil || config.Upgrade != nil
	mayBeLarge := size == 0 || size > estimate.LargestStreamedDatabase
	return p.measurer != nil && p.t.Status.StartedAt != nil && comparesLast && mayBeLarge
}

// steerHashers starts the pods of the final comparison while the last member starts. It deletes them as soon as they could keep a volume from
// its member. These pods only save time, so errors are left to the next pass and to the comparison.
func (e *rollEngine) steerHashers(ctx context.Context, hashed []string, d decision.Decision) {
	isLarge := estimate.LargestDatabase(e.c, e.t) > estimate.LargestStreamedDatabase
	isWanted := e.measurer != nil && isLarge && e.t.Status.Refusal == nil && engine.IsFinalComparisonNear(e.view)
	var missing []string
	for _, m := range e.view.Members {
		if pod := podOf(e.c, m.Name); !slices.Contains(hashed, pod) && m.Wanted {
			missing = append(missing, m.Name)
		} else if slices.Contains(hashed, pod) && !isWanted {
			_ = e.measurer.EndMeasurement(ctx, e.t, pod)
		}
	}
	if isWanted && len(missing) > 0 && d.Step.Name != step.CompareHashes {
		_ = e.measurer.PrepareHashers(ctx, e.c, e.t, missing)
	}
}

// hashMembers calls hash with what a roll knows about the volumes.
func (e *rollEngine) hashMembers(ctx context.Context, c *model.Cluster, step step.Step) (dataHashes, error) {
	space, s := compare.SpaceOf(e.c, e.now()), procedure.NewState(&e.view)
	if s.Find(s.AwaitsLargerVolume) != nil {
		space.Risk = "the task has not enlarged all volumes yet"
	}
	for _, m := range e.view.Members {
		if m.Free >= 0 && m.Answers {
			space.Add(e.c.Member(m.Name), m.Free)
		}
	}
	delaysRepair := e.view.Task.Type == view.Replace && step.Member != "" && !e.isServingVoter(step.Member)
	return e.hash(ctx, c, step, space, e.measurer != nil && !delaysRepair)
}

// progressReporter returns a function that adds the progress of a comparison to the task's message. The pass is blocked during each call.
func (p *pass) progressReporter(ctx context.Context, step step.Step) func(read, total int64) {
	began := p.now()
	reported := began
	return func(read, total int64) {
		if p.now().Sub(reported) < comparisonProgressInterval {
			return
		}
		reported = p.now()
		progress := step
		progress.Message = fmt.Sprintf("comparing the members' data: %d of %d MiB", read>>20, total>>20)
		if left, ok := estimate.PassLeft(read, total, reported.Sub(began)); ok {
			progress.Message += ", about " + estimate.Format(left) + " left"
		}
		_ = p.saveStep(ctx, progress) // The comparison does not depend on its progress being stored.
	}
}
