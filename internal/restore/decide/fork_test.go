package decide

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// withEntries returns a stopped quorum whose second member has the given requests, and has lost the last 10 entries.
func withEntries(entries string) *world {
	w := stoppedQuorum()
	for name, d := range w.on {
		if d.Entries, d.Terms = "5:2:a 81:7:b 100:7:c", nil; name == "main-1" {
			d = sound(name, 7, 90)
			d.Entries = entries
		}
		w.on[name] = d
	}
	return w
}

func TestStartComparesLogs(t *testing.T) {
	for name, c := range map[string]struct{ entries, reason, words string }{
		"the same leader":          {"5:2:a 81:7:b 90:7:d", v1alpha1.TaskReasonSucceeded, "nothing is lost"},
		"two leaders in one term":  {"5:2:a 81:7:e 90:7:d", v1alpha1.TaskReasonSplitCluster, "--from member=main-1"},
		"only an earlier term":     {"5:2:a 90:7:d", v1alpha1.TaskReasonSucceeded, "is unknown"},
		"no request at all to see": {"", v1alpha1.TaskReasonSucceeded, "is unknown"},
	} {
		t.Run(name, func(t *testing.T) {
			_, d := withEntries(c.entries).run(t)
			wantEnd(t, d, c.reason, c.words)
		})
	}
}

func TestDamagedMemberHasForked(t *testing.T) {
	w := withEntries("5:2:a 81:7:e 90:7:d")
	damaged := w.on["main-1"]
	damaged.State, damaged.Recovery, damaged.WrittenAt = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryWhole, restore.OptionalTime(w.Now)
	w.on["main-1"] = damaged
	_, d := w.run(t)
	wantEnd(t, d, v1alpha1.TaskReasonNewerData, "main-1 has the data of a separate cluster", "--from member=main-1")
}

func TestStartedMembersAreCompared(t *testing.T) {
	const agreeing, uncompared = "81:7:b", "90:7:d"
	for name, c := range map[string]struct{ entries, unequal, skipped, reason, words string }{
		"different data":                {uncompared, "main-1 differs", "", v1alpha1.TaskReasonDataDiffers, "different data: main-1 differs"},
		"only the survey has compared":  {agreeing, "", "denied", v1alpha1.TaskReasonSucceeded, "nothing was restored"},
		"nothing has compared the data": {uncompared, "", "denied", v1alpha1.TaskReasonNotVerified, "could not be compared: denied"},
	} {
		t.Run(name, func(t *testing.T) {
			w := withEntries(c.entries)
			w.until(t, restore.StartMembers)
			w.MutualCheck, w.Unequal = &v1alpha1.TaskDataCheck{Skipped: c.skipped}, c.unequal
			_, d := w.run(t)
			wantEnd(t, d, c.reason, c.words)
		})
	}
}

func TestCommandIntoNewCluster(t *testing.T) {
	w := oneSurvivor()
	w.Request = v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", Path: "nightly/old", OldCluster: "old"}
	if got, want := choice.Command(&w.View).String(), "kubectl etcdmember restore old --into main --from pvc/backups/nightly"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
