package plan

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions give each step of a plan its time. Package estimate has all figures.

// pageCache is an assumption about the members' databases. A plan cannot see the page cache of the nodes.
type pageCache bool

const warmCache, coldCache pageCache = true, false

// has reports whether the database of a member counts as cached.
func (c pageCache) has(m *view.Member) bool {
	return c == warmCache && !estimate.ExceedsMemory(m.DB, m.MemoryLimit)
}

// estimateStep estimates the time for a step of a plan, including the wait that the step ends. It is called before the step is simulated.
func estimateStep(s *state.State, st step.Step, cache pageCache) time.Duration {
	switch st.Name {
	case step.CompareHashes:
		return estimateComparison(s, cache)
	case step.PrepareCopies:
		return estimate.Step + estimateTurns(s, cache)
	case step.ProveStorage:
		return estimate.Member{Attachable: s.Find(func(m *view.Member) bool { return m.Attachable }) != nil}.NewVolume()
	case step.MeasureVolume:
		return estimate.HelperPod / time.Duration(len(s.Members)) // The volumes are measured at the same time.
	case step.RemoveProof, step.CheckFiles:
		return estimate.HelperPod
	case step.CreateSet:
		return estimate.RecreateSet
	case step.CompactRevision:
		// The task first waits until the noted revision is old enough.
		return *cmp.Or(s.Task.Compact, new(time.Duration)) + estimate.Compaction(s.LargestDB)
	}
	if m := s.Member(st.Member); m != nil {
		return max(estimateMemberStep(s, st.Name, m, cache), estimate.Step)
	}
	return estimate.Step
}

// estimateTurns estimates how long the early copies take turns. Copies run at the same time only if they read from the page cache.
func estimateTurns(s *state.State, cache pageCache) (total time.Duration) {
	for _, m := range s.Queue() {
		if member := s.EstimateFor(m); !cache.has(m) {
			total += member.BackgroundCopy() - member.NewVolume()
		}
	}
	return total
}

// estimateComparison estimates the time for comparing the members' data. Pods hash the files quickly only if the files are cached.
func estimateComparison(s *state.State, cache pageCache) time.Duration {
	var databases []int64
	isSlow := s.Local
	for i := range s.Members {
		m := &s.Members[i]
		databases = append(databases, s.DatabaseSize(m))
		isSlow = isSlow || m.SingleMount || !cache.has(m)
	}
	if isSlow {
		return estimate.Comparison(databases...)
	}
	return estimate.ComparisonWithPods(databases...)
}

// estimateMemberStep estimates the time for a step of one member. It returns 0 for a step that takes no time of its own.
func estimateMemberStep(s *state.State, st step.Name, m *view.Member, cache pageCache) time.Duration {
	member := s.EstimateFor(m)
	switch st {
	case step.StartCopy:
		return member.BackgroundCopy()
	case step.CompleteCopy:
		return member.FinalCopy()
	case step.PrepareVolumes:
		// The directories are looked up meanwhile. The same pod later writes the learner's ID.
		if m.Copy.Copier.Completed == "" {
			return member.NewVolume()
		}
	case step.GrowClaim:
		return member.Expansion()
	case step.DefragmentMember:
		// DBInUse is 0 after a simulated compaction, because a plan cannot know what the compaction leaves.
		// Half of the database is within a factor of two for most results.
		inUse := cmp.Or(m.DBInUse, m.DB/2)
		if cache == coldCache {
			return estimate.ColdDefragmentation(inUse)
		}
		return estimate.Defragmentation(inUse, m.MemoryLimit)
	case step.BeginSoak:
		return estimateReturn(s, m, member)
	case step.FinishMember:
		// A member that was not restarted, as after a defragmentation, has no soak.
		if !m.Record.VotingSince.IsZero() {
			return s.SoakOf(m)
		}
	}
	return 0
}

// estimateReturn estimates the time from the stop of a member until it votes again, apart from the steps in between.
func estimateReturn(s *state.State, m *view.Member, member estimate.Member) time.Duration {
	switch {
	case s.Storage.Copy:
		return member.RestartOnCopy()
	case s.Storage.Join != "":
		return member.Rejoin() // The step PrepareVolumes has counted the new volumes.
	case s.HasEffect(state.ReplacesData):
		return member.NewVolume() + estimateAgentComparison(s, m) + member.Rejoin()
	case m.Pod.UID != m.Record.OldPod:
		return member.Restart()
	}
	return 0
}

// estimateAgentComparison estimates how long the agent of a member compares the data of the other voters before the member joins.
func estimateAgentComparison(s *state.State, m *view.Member) time.Duration {
	if s.Workload.Keeper != string(model.KeeperAgent) || s.LargestDB > safety.LargeDatabase {
		return 0
	}
	return estimate.Comparison(slices.Repeat([]int64{s.DatabaseSize(m)}, max(len(s.Members)-1, 0))...)
}

// sumTimes returns the estimated time for steps of a plan.
func sumTimes(steps []step.Step) (total time.Duration) {
	for _, s := range steps {
		total += s.Takes
	}
	return total
}
