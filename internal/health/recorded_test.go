package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestRecordedFacts checks that no report is better than a recorded fact, and that an outdated fact raises nothing.
func TestRecordedFacts(t *testing.T) {
	earlier, later := now.Add(-10*time.Minute), now.Add(-time.Minute)
	foreignAlarm := func(m *model.Member) { m.OtherAlarms = []model.Alarm{{MemberID: "dead", Type: "NOSPACE"}} }
	damaged := at(1, func(m *model.Member) {
		m.Verification = &model.Verification{IsDamaged: true, Message: "page 16 is malformed", At: earlier, MemberID: "a1"}
		m.DataCorrupt = known(model.Condition{Status: "True", Reason: "VerifyFoundDamage"})
	})
	inSnapshot := func(c *model.Cluster) {
		c.SnapshotDamage = []model.Verification{
			{IsDamaged: true, Message: "page 16 is malformed", At: earlier, MemberID: "a1", SnapshotPod: "job", Host: c.Members[1].Pod + ".peers"},
		}
	}
	newClaim := func(filledBy string) func(*model.Cluster) {
		return at(1, func(m *model.Member) { m.Claim = known(model.Claim{Created: later, FilledBy: filledBy}) })
	}
	withoutID := at(1, func(m *model.Member) { m.ID = model.Fact[string]{} })
	had := func(revision int64) func(*model.Cluster) {
		return at(2, func(m *model.Member) { m.HighestRevision = model.Known(revision, model.SourceObserver, earlier) })
	}
	restored := func(kind string) func(*model.Member) {
		return func(m *model.Member) {
			m.Restoration = &model.Restoration{Type: kind, Status: "Succeeded", Start: later, End: later}
		}
	}
	scaledIn := func(c *model.Cluster) {
		c.Wanted.Value = 3
		c.Members[3].Stalled = known(model.Condition{Status: "True", Message: "scaled in, but the Secret cannot be read"})
	}
	lists := func(ids ...string) func(*model.Member) {
		return func(m *model.Member) {
			m.Voters = known([]model.Listed{})
			for _, id := range ids {
				m.Voters.Value = append(m.Voters.Value, model.Listed{ID: id})
			}
		}
	}
	three, four := lists("a0", "a1", "a2"), lists("a0", "a1", "a2", "dead")
	for name, tc := range map[string]struct {
		cluster model.Cluster
		code    finding.Code
		// want has parts of the finding. It is nil if there must be no such finding.
		want []string
	}{
		"the alarm of a removed member": {
			cluster(3, at(0, foreignAlarm), at(1, foreignAlarm)), finding.AlarmOfRemovedMember,
			[]string{"Critical", "refuses writes", "kubectl etcdmember defrag sts/main --disarm"},
		},
		"an alarm that only a member which is down lists": {
			cluster(3, at(1, foreignAlarm), at(1, notServing("NotAnswering"))), finding.AlarmOfRemovedMember, nil,
		},
		"an alarm that was disarmed since its publication": {asked(3, at(1, foreignAlarm)), finding.AlarmOfRemovedMember, nil},

		"a published voter without a pod": {
			cluster(3, at(0, four), at(1, four), at(2, four)), finding.MemberWithoutPod, []string{"Warning dead", "remove-member sts/main dead"},
		},
		"a voter that one member has seen removed": {cluster(3, at(0, four), at(1, three), at(2, four)), finding.MemberWithoutPod, nil},
		"a voter that only a member which is down lists": {
			cluster(3, at(1, four), at(1, notServing("NotAnswering"))), finding.MemberWithoutPod, nil,
		},
		"a voter that may be a member with a new ID":     {cluster(3, at(0, lists("a0", "a1", "b2"))), finding.MemberWithoutPod, nil},
		"a voter that was removed since its publication": {asked(3, at(0, four), at(1, four), at(2, four)), finding.MemberWithoutPod, nil},

		"damage": {
			cluster(3, damaged), finding.DataCorrupt,
			[]string{"Critical main-1", "page 16", "kubectl etcdmember replace sts/main main-1"},
		},
		"damage of a member that was replaced": {cluster(3, damaged, at(1, func(m *model.Member) { m.ID = known("b1") })), finding.DataCorrupt, nil},
		"damage of data that was restored":     {cluster(3, damaged, at(1, restored("FromSnapshot"))), finding.DataCorrupt, nil},
		"damage before an equal comparison": {cluster(3, damaged, at(1, func(m *model.Member) {
			m.PublishedComparison = &model.Comparison{Result: model.ComparisonEqual, At: later, MemberID: "a1"}
		})), finding.DataCorrupt, nil},

		"damage in a snapshot": {
			cluster(3, inSnapshot), finding.DataCorrupt, []string{"Critical main-1", "a snapshot Job found damage", "kubectl etcdmember replace sts/main main-1"},
		},
		"the same without an ID":       {cluster(3, inSnapshot, withoutID), finding.DataCorrupt, []string{"Critical main-1"}},
		"the same after a copy":        {cluster(3, inSnapshot, newClaim("main-roll-x")), finding.DataCorrupt, []string{"Critical main-1"}},
		"the same on a new PVC":        {cluster(3, inSnapshot, newClaim("")), finding.DataCorrupt, nil},
		"the same on a new PVC, no ID": {cluster(3, inSnapshot, newClaim("main-replace-x"), withoutID), finding.DataCorrupt, nil},
		"the same after a replacement": {cluster(3, inSnapshot, at(1, func(m *model.Member) { m.ID = known("b1") })), finding.DataCorrupt, nil},

		"a leader below a published revision": {
			asked(3, had(159)), finding.DataRestored, []string{"Critical", "at revision 100, but etcd-main-2 had revision 159"},
		},
		"the same with an archive": {
			asked(3, had(159), func(c *model.Cluster) {
				c.Key.Kind = model.KindStatefulSet
				c.Archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: c.Key, Member: c.Members[1].Name}}
			}), finding.DataRestored, []string{"the command also reads the archives", "kubectl etcdmember restore sts/"},
		},
		"the same after a rejoin":              {asked(3, had(159), at(1, restored("FromLeader"))), finding.DataRestored, []string{"159"}},
		"a leader at the published revision":   {asked(3, had(100)), finding.DataRestored, nil},
		"a revision from before a restoration": {asked(3, had(159), at(0, restored("FromSnapshot"))), finding.DataRestored, nil},
		"a leader that has not applied its log": {
			asked(3, had(159), at(0, func(m *model.Member) { m.RaftIndex.Value += 60 })), finding.DataRestored, nil,
		},
		"a revision that another member still has": {
			asked(3, had(159), at(2, func(m *model.Member) { m.Revision.Value = 159 })), finding.DataRestored, nil,
		},

		"a scale-in that has stalled": {
			cluster(4, scaledIn), finding.MembersSurplus,
			[]string{"main-3 is scaled in, but the Secret cannot be read", "kubectl etcdmember remove-member sts/main main-3"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := findingsOf(tc.cluster, tc.code)
			if tc.want == nil && got != "" {
				t.Errorf("got %s, want no %s", got, tc.code)
			}
			for _, part := range tc.want {
				if !strings.Contains(got, part) {
					t.Errorf("got %q, want a finding with %q", got, part)
				}
			}
		})
	}
}
