package archives

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestExplainKept prunes after two rolls. The second roll was made while the cluster was hibernated, so its archive needs no revision.
func TestExplainKept(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		revision int64
		// olderSuccessor is the volume that has taken over the data of the older archive.
		olderSuccessor string
		older, newer   string
	}{
		"both are pruned":              {11, "newer", "", ""},
		"the older archive must wait":  {0, "newer", "with --live", "an older archive is kept"},
		"the older archive is cut off": {11, "deleted", "not known to be in use", ""},
	} {
		all := []model.Archive{
			{Name: "newer", UID: "1", State: model.ArchiveKept, Recorded: true, Time: now.Add(-time.Hour), Successor: "used"},
			{Name: "older", UID: "2", State: model.ArchiveKept, Recorded: true, Time: now.Add(-2 * time.Hour), Successor: c.olderSuccessor, ClusterID: "c1", Revision: 10},
		}
		owner := Owner{Verdict: verdict.Healthy, Heir: safety.Heir{Volumes: []string{"used"}, ClusterID: "c1", Revision: c.revision}}
		ExplainKept(all, func(model.Archive) Owner { return owner }, now)
		for i, want := range []string{c.newer, c.older} {
			if got := all[i].KeptBecause; (got == "") != (want == "") || !strings.Contains(got, want) {
				t.Errorf("%s: archive %s is kept because %q, want %q", name, all[i].Name, got, want)
			}
		}
	}
}

// TestSourceOfRestoreOutlivesOlderArchives prunes after a roll, the loss of the roll's new volume, and a restore from another member.
func TestSourceOfRestoreOutlivesOlderArchives(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		change func(older *model.Archive)
		isKept bool
	}{
		"the older archive is kept":   {func(*model.Archive) {}, true},
		"the older archive is pruned": {func(a *model.Archive) { a.NoSuccessor = v1alpha1.ArchiveEmpty }, false},
		"of another cluster":          {func(a *model.Archive) { a.Cluster.Name = "other" }, false},
		"of the restore itself":       {func(a *model.Archive) { a.Task = "restore" }, false},
		"the kept archive is newer":   {func(a *model.Archive) { a.Time = now }, false},
	} {
		all := []model.Archive{
			{Name: "link", Task: "later", Time: now.Add(-time.Minute), Successor: "used"},
			{Name: "source", Task: "restore", Time: now.Add(-time.Hour), Successor: "link", RestoredClusterID: "c2", RestoredRevision: 20},
			{Name: "older", Task: "roll", Time: now.Add(-2 * time.Hour), Successor: "lost", SuccessorGone: true},
		}
		for i := range all {
			all[i].UID, all[i].State, all[i].Recorded = all[i].Name, model.ArchiveKept, true
		}
		c.change(&all[2])
		owner := Owner{Verdict: verdict.Healthy, Heir: safety.Heir{Volumes: []string{"used"}, ClusterID: "c2", Revision: 21}}
		ExplainKept(all, func(model.Archive) Owner { return owner }, now)
		for _, a := range all[:2] {
			if (a.KeptBecause != "") != c.isKept {
				t.Errorf("%s: archive %s is kept because %q", name, a.Name, a.KeptBecause)
			}
		}
	}
}

func TestKeep(t *testing.T) {
	now, heir := time.Now(), safety.Heir{ClusterID: "c1", Revision: 11}
	healthy := Owner{Verdict: verdict.Healthy, Heir: heir}
	for _, c := range []struct {
		change func(*model.Archive)
		owner  Owner
		want   string
	}{
		{nil, healthy, ""},
		{nil, Owner{NamespaceGone: true}, ""},
		{nil, Owner{}, "the cluster is missing; --deleted-namespaces deletes the archive if its namespace is gone"},
		{func(a *model.Archive) { a.NoSuccessor = v1alpha1.ArchiveInterrupted }, Owner{}, "the task ended before all volumes were changed"},
		{nil, Owner{Verdict: verdict.Degraded}, "the cluster is Degraded"},
		{nil, Owner{Verdict: verdict.Hibernated}, "the cluster is Hibernated"},
		{nil, Owner{Verdict: verdict.Healthy, Busy: true}, "the cluster has an unfinished task"},
		{nil, Owner{Verdict: verdict.Healthy, Heir: heir, NamespaceCreated: now.Add(-time.Hour)}, ""},
		{nil, Owner{Verdict: verdict.Healthy, NamespaceCreated: now}, "the namespace was created again, so the cluster may not have the data"},
		{nil, Owner{Verdict: verdict.Healthy}, "the cluster's revision is unknown; run prune with --live"},
		{func(a *model.Archive) { a.SharedWith = "live" }, healthy, "the archive needs a manual step, which 'archive delete' names"},
		{func(a *model.Archive) { a.Time = now.Add(time.Second) }, healthy, "too young"},
		{func(a *model.Archive) { a.Time = time.Time{} }, healthy, "the age is unknown"},
		{func(a *model.Archive) { a.State = model.ArchiveInUse }, healthy, "a PVC uses the volume"},
		{func(a *model.Archive) { a.NeededBy = "restore" }, healthy, "an unfinished task names the archive"},
		{func(a *model.Archive) { a.Recorded = false }, healthy, "the archive needs a manual step, which 'archive delete' names"},
	} {
		a := model.Archive{State: model.ArchiveKept, Recorded: true, ClusterID: "c1", Revision: 11, Time: now.Add(-time.Second)}
		if c.change != nil {
			c.change(&a)
		}
		if got := Keep(a, nil, c.owner, now); got != c.want {
			t.Errorf("%+v of %+v: %q, want %q", a, c.owner, got, c.want)
		}
	}
}
