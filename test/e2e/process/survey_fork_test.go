package process

import (
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestSurveyFindsFork starts a cluster twice from the same files. Both runs usually elect their leader in the same term.
func TestSurveyFindsFork(t *testing.T) {
	t.Parallel()
	surveyFork(t, "etcd37")
}

// TestSurveyFindsForkOfOldVersion covers a log that begins with requests of the v2 API.
func TestSurveyFindsForkOfOldVersion(t *testing.T) {
	t.Parallel()
	surveyFork(t, "etcd35")
}

func surveyFork(t *testing.T, set string) {
	before := time.Now().Truncate(time.Second)
	c := startWhole(t, set)
	c.writeKeys(5, c.members...)
	lagging, started := c.survey(c.members...)[0], time.Now()
	for _, m := range c.members {
		must(t, os.CopyFS(m.paths.Data+".copy", os.DirFS(m.paths.Data)))
	}
	c.startAll()
	c.writeKeys(3, c.members...)
	first := c.survey(c.members...)[0]
	for _, m := range c.members {
		must(t, os.RemoveAll(m.paths.Data))
		must(t, os.Rename(m.paths.Data+".copy", m.paths.Data))
	}
	c.startAll()
	c.writeKeys(10, c.members...)
	c.stop(c.members[1], syscall.SIGKILL)
	c.stop(c.members[2], syscall.SIGKILL)
	running := rebuild.Survey(t.Context(), c.members[0].paths.Data, restore.Job{})
	second := c.survey(c.members[0])[0]

	logOf := func(f restore.Found) *v1alpha1.RestoreData {
		return &v1alpha1.RestoreData{Entries: f.Entries, Terms: f.Terms}
	}
	for name, later := range map[string]restore.Found{"first": first, "second": second, "running": running} {
		if _, agree := history.CompareContents(logOf(lagging), logOf(later)); !agree {
			t.Errorf("the entries %q do not continue with the %s entries %q", lagging.Entries, name, later.Entries)
		}
		if later.Began.Before(before) || later.Began.After(started) {
			t.Errorf("the %s data has begun at %s, want a time between %s and %s", name, later.Began, before, started)
		}
	}
	copyOf := func(f restore.Found) history.Copy {
		d := logOf(f)
		d.State, d.ClusterID, d.Origin, d.BeganAt = v1alpha1.RestoreDataSound, v1alpha1.EtcdID(f.ClusterID), f.Origin, restore.OptionalTime(f.Began)
		d.Term, d.Index, d.Revision, d.Unapplied = int64(f.Term), int64(f.Index), f.Revision, f.Unapplied
		return history.Copy{RestoreData: d}
	}
	for name, later := range map[string]restore.Found{"second": second, "running": running} {
		if !history.Contains(copyOf(later), copyOf(lagging)) || history.Contains(copyOf(later), copyOf(first)) {
			t.Errorf("the %s data %+v must contain %+v, and not %+v", name, later, lagging, first)
		}
	}
	asked := rebuild.Survey(t.Context(), c.members[0].paths.Data, restore.Job{Indexes: []int64{int64(lagging.LastCommitted)}, Ends: []int64{lagging.Revision}})
	hasEnds := asked.EndEntries != "" && asked.EndCheckpoints != "" && asked.Auth == lagging.Auth
	if !hasEnds || !strings.Contains(lagging.Entries, asked.EndEntries) || !strings.HasSuffix(lagging.Checkpoints, asked.EndCheckpoints) {
		t.Errorf("at the end of %+v, the later data has %+v", lagging, asked)
	}
	if a, b := logOf(first), logOf(second); !history.Contradicts(nil, a, b) && !history.Contradicts(nil, b, a) {
		t.Errorf("the entries %q and %q show no fork", first.Entries, second.Entries)
	}
}
