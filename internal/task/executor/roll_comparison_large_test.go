package executor

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// newLargeSim returns a task on three members whose databases are just above the threshold.
func newLargeSim(t *testing.T, task string) (s *sim) {
	switch task {
	case "copy":
		s = copySims["three members"](t)
		s.task.Spec.Config.RollVolumes.Size = nil
	case "rejoin":
		s = rejoining(t, 3)
	case "roll-pods":
		s = newSim(t, 3, v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{Soak: soak(2)}})
		s.set.strategy, s.revision = "OnDelete", "r2"
	case "upgrade":
		s = newSim(t, 3, v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: newImage, Version: "3.7.3", Soak: soak(2)}})
		startsUpgrade(s, true)
	case "defrag":
		s = newSim(t, 3, v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}})
	case "replace serving":
		s = newJoinSim(t, joinSims["healthy, and the leader"])
	case "replace down":
		s = newJoinSim(t, joinSims["on a dead node"])
	}
	for pod := range s.db {
		s.db[pod] = safety.LargeDatabase + 1
	}
	return s
}

// rhythm has a C for each comparison, and an M for each member that was disrupted.
func (s *sim) rhythm() (text string) {
	var disrupted []string
	for _, chosen := range s.task.Status.Steps {
		switch name := step.Name(chosen.Name); {
		case name == step.CompareHashes:
			text += "C"
		case name.Disrupts() && !slices.Contains(disrupted, chosen.Member):
			text, disrupted = text+"M", append(disrupted, chosen.Member)
		}
	}
	return text
}

func TestLargeDatabases(t *testing.T) {
	const allPruned, nonePruned = "Succeeded, wrong [], pruned [main-0 main-1 main-2]", "Succeeded, wrong [], pruned []"
	unreported := func(free int64) func(*sim) {
		return func(s *sim) { s.measuring, s.free = map[string]time.Time{}, free }
	}
	conditions := map[string]func(*sim){
		"first":        func(s *sim) { s.task.Spec.CompareFirst = new(true) },
		"small":        func(s *sim) { s.db = map[string]int64{"main-0": safety.LargeDatabase, "main-1": mega, "main-2": mega} },
		"busy":         func(s *sim) { s.entriesPerTick = 4000 },
		"calm":         func(s *sim) { s.entriesPerTick = 100 },
		"bad-leader":   func(s *sim) { s.differ("bad", s.leader) },
		"enlarging":    func(s *sim) { s.task.Spec.Config.RollVolumes.Size = new(resource.MustParse("2Gi")) },
		"full":         unreported(0),
		"spacious":     unreported(100 * mega),
		"unmeasurable": unreported(-1),
		"slow":         func(s *sim) { s.passUntil(s.at(step.FinishMember)); s.clock = s.clock.Add(time.Hour) },
		"aborted":      func(s *sim) { s.passUntil(s.at(step.FinishMember)); s.abort() },
	}
	for _, c := range []struct{ task, conditions, rhythm, outcome string }{
		{"copy", "", "MMMC", allPruned},
		{"copy", "calm", "MMMC", allPruned},
		{"copy", "small", "CMMMC", allPruned},
		{"copy", "first", "CMMMC", allPruned},
		{"copy", "busy", "MCMMC", allPruned},
		{"copy", "bad-leader", "MMMC", "Failed, wrong [main-0], pruned []"},
		{"copy", "busy bad-leader", "MC", "Failed, wrong [main-0 main-1], pruned []"},
		{"copy", "aborted", "M", "Aborted, wrong [], pruned [main-1]"},
		{"copy", "busy aborted", "M", "Aborted, wrong [], pruned []"},
		{"copy", "unmeasurable", "MMMC", allPruned},
		{"copy", "small enlarging full", "MMMC", allPruned},
		{"copy", "enlarging full busy", "MCMMC", nonePruned},
		{"copy", "enlarging unmeasurable busy", "MCMMC", nonePruned},
		{"copy", "enlarging spacious busy", "MCMMC", allPruned},
		{"rejoin", "", "CMMMC", allPruned},
		{"rejoin", "busy slow", "CMMMC", allPruned},
		{"rejoin", "first", "CMCMCMC", allPruned},
		{"rejoin", "bad-leader", "C", "Rejected, wrong [main-0], pruned []"},
		{"rejoin", "enlarging full", "CMMMC", nonePruned},
		{"rejoin", "enlarging spacious", "CMMMC", allPruned},
		{"roll-pods", "", "MMM", nonePruned},
		{"roll-pods", "busy", "MCMM", nonePruned},
		{"roll-pods", "busy bad-leader", "MC", "Failed, wrong [main-0 main-1], pruned []"},
		{"upgrade", "", "MMMC", nonePruned},
		{"upgrade", "first", "CMMMC", nonePruned},
		{"upgrade", "busy bad-leader", "MC", "Waiting, wrong [main-0 main-1], pruned []"},
		{"defrag", "busy", "MMM", nonePruned},
		{"defrag", "first", "CMMM", nonePruned},
		{"replace serving", "", "CMC", "Succeeded, wrong [], pruned [main-1]"},
		{"replace down", "", "MC", nonePruned},
		{"replace down", "first", "CMC", nonePruned},
		{"replace down", "bad-leader", "MC", "Failed, wrong [main-0 main-1], pruned []"},
	} {
		t.Run(c.task+"/"+c.conditions, func(t *testing.T) {
			s := newLargeSim(t, c.task)
			for name := range strings.FieldsSeq(c.conditions) {
				conditions[name](s)
			}
			e := s.executor()
			hasEnded := s.passes(e, 300)
			st := s.task.Status
			if rhythm, outcome := s.rhythm(), s.outcome(); rhythm != c.rhythm || outcome != c.outcome {
				t.Fatalf("got %s and %s (%s), want %s and %s", rhythm, outcome, st.Message, c.rhythm, c.outcome)
			}
			if isVerified := st.Evidence != nil && st.Evidence.Hash != ""; c.outcome == allPruned && !isVerified {
				t.Errorf("the evidence %+v has no hash", st.Evidence)
			}
			if strings.Contains(c.outcome, "wrong [main-0 main-1]") && !strings.Contains(st.Message, "Do not count main-1") {
				t.Errorf("the message %q lets main-1 outvote the last good copy", st.Message)
			}
			if !hasEnded { // The message names this way out.
				s.abort()
				s.finish(e, v1alpha1.TaskAborted)
			}
			s.wantQuiet()
		})
	}
}

// TestLargeDatabaseKeepsGoodCopy tries each leader, each corrupt member and each moment at which the clients become busy.
func TestLargeDatabaseKeepsGoodCopy(t *testing.T) {
	for _, task := range []string{"copy", "roll-pods", "upgrade", "rejoin"} {
		for n := range 27 {
			s, calmMembers := newLargeSim(t, task), n/9
			s.leader = fmt.Sprint("main-", n%3)
			s.differ("bad", fmt.Sprint("main-", n/3%3))
			s.onObserve = func(int) {
				if s.entriesPerTick == 0 && strings.Count(s.rhythm(), "M") > calmMembers {
					s.entriesPerTick = 4000
					for pod := range s.members {
						s.applied[pod] = int64(s.ticks) * s.entriesPerTick
					}
				}
			}
			s.passes(s.executor(), 150)
			outcome := s.outcome()
			if strings.Contains(outcome, "wrong [main-0 main-1 main-2]") || (!strings.Contains(outcome, "wrong []") && !strings.HasSuffix(outcome, "pruned []")) {
				t.Errorf("%s, case %d: got %s, want a good copy to remain, and no pruning while data is wrong", task, n, outcome)
			}
		}
	}
}

func TestRecordedDifferenceIsComparedFirst(t *testing.T) {
	for _, task := range []string{"copy", "roll-pods", "upgrade", "defrag", "replace down"} {
		s := newLargeSim(t, task)
		s.differ("bad", "main-0")
		e := s.executor()
		e.reader = reportsOtherwise{s, s.markDisputed}
		if s.finish(e, v1alpha1.TaskRejected, v1alpha1.TaskFailed); s.rhythm() != "C" {
			t.Errorf("%s: got %s, want only a comparison", task, s.rhythm())
		}
	}
}

func TestUnexpectedRestartIsRecorded(t *testing.T) {
	s := newLargeSim(t, "copy")
	s.passUntil(s.at(step.StartCopy))
	e, pod := s.executor(), s.pods["main-2"].uid
	e.reader = reportsOtherwise{s, func(m *model.Member) {
		if m.PodState.Value.UID == pod {
			m.PodState.Value.Etcd.Last.Time = s.clock
		}
	}}
	if s.finish(e); !slices.Equal(s.task.Status.RestartedMembers, []string{"main-2"}) {
		t.Errorf("got %v, want only main-2, although the task has replaced all pods", s.task.Status.RestartedMembers)
	}
}

// TestDisputedMajority replaces main-1, which two members outvote only since one of them has received the other's data.
func TestDisputedMajority(t *testing.T) {
	for isAccepted, want := range map[bool]v1alpha1.TaskPhase{false: v1alpha1.TaskRejected, true: v1alpha1.TaskSucceeded} {
		s := newLargeSim(t, "replace serving")
		s.task.Spec.Config.Replace.AllowDataLoss = &isAccepted
		s.differ("bad", "main-0", "main-2")
		e := s.executor()
		e.reader = reportsOtherwise{s, s.markDisputed}
		s.finish(e, want)
	}
}

func (s *sim) markDisputed(m *model.Member) {
	m.PublishedComparison = &model.Comparison{Result: model.ComparisonDisputed, At: s.clock, MemberID: m.ID.Value}
}

// TestHashersStartEarly checks that the pods exist before the final comparison, and never while the task disrupts a member.
func TestHashersStartEarly(t *testing.T) {
	for _, task := range []string{"copy", "rejoin", "upgrade", "replace down"} {
		for _, aborts := range []bool{false, true} {
			s := newLargeSim(t, task)
			s.change = func(method string, effect func() error) error {
				if len(s.hashed) > 0 && s.stepNow().Disrupts() && method != "EndMeasurement" && method != "PrepareHashers" {
					t.Errorf("%s: %s is called in step %s beside the hashers of %v", task, method, s.stepNow(), s.hashed)
				}
				return effect()
			}
			s.until(task+" has hashers", func() bool { return s.hasPreparedHashers })
			if len(s.hashed) != 3 {
				t.Errorf("%s: %v have hashers", task, s.hashed)
			}
			if aborts {
				s.abort()
			}
			if s.finish(s.executor(), v1alpha1.TaskSucceeded, v1alpha1.TaskAborted); len(s.hashed) > 0 {
				t.Errorf("%s: the hashers of %v are left", task, s.hashed)
			}
		}
	}
}
