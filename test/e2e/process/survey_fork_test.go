package process

import (
	"os"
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
	running := rebuild.Survey(t.Context(), c.members[0].paths.Data)
	second := c.survey(c.members[0])[0]

	logOf := func(f restore.Found) *v1alpha1.RestoreData {
		return &v1alpha1.RestoreData{Entries: f.Entries, Terms: f.Terms}
	}
	for name, later := range map[string]restore.Found{"first": first, "second": second, "running": running} {
		if !history.AgreeAtEnd(logOf(lagging), logOf(later)) {
			t.Errorf("the entries %q do not continue with the %s entries %q", lagging.Entries, name, later.Entries)
		}
		if later.Began.Before(before) || later.Began.After(started) {
			t.Errorf("the %s data has begun at %s, want a time between %s and %s", name, later.Began, before, started)
		}
	}
	if a, b := logOf(first), logOf(second); !history.Contradicts(nil, a, b) && !history.Contradicts(nil, b, a) {
		t.Errorf("the entries %q and %q show no fork", first.Entries, second.Entries)
	}
}
