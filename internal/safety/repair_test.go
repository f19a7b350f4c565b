package safety

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestRepairEnds(t *testing.T) {
	cluster := func(serving ...bool) *model.Cluster {
		c := &model.Cluster{}
		for i, serves := range serving {
			c.Members = append(c.Members, model.Member{Name: []string{"a", "b"}[i], Live: model.Known(model.Live{Serves: serves}, model.SourceLive, time.Time{})})
		}
		return c
	}
	healthy, degraded, down := cluster(true, true), cluster(true, false), cluster(false, false)
	replace, restore := Repair{RepairByReplace, "b"}, Repair{Type: RepairByRestore}
	task := func(typ, member, phase, reason string) model.MemberTask {
		return model.MemberTask{Type: typ, OnlyMember: member, Phase: phase, Reason: reason}
	}
	for name, c := range map[string]struct {
		repair  Repair
		other   model.MemberTask
		cluster *model.Cluster
		want    bool
	}{
		"no repair":                              {Repair{}, task("rollPods", "", "Pending", "QuorumAtRisk"), degraded, false},
		"a task that has changed nothing":        {replace, task("rollPods", "", "Pending", "QuorumAtRisk"), healthy, true},
		"a pending replace before a restore":     {restore, task("replace", "a", "Pending", "SplitCluster"), healthy, true},
		"the same replace twice at once":         {replace, task("replace", "b", "", ""), degraded, false},
		"the same replace while it tries images": {replace, task("replace", "b", "Pending", "TryingImages"), healthy, false},
		"the same restore twice at once":         {restore, task("restore", "", "Waiting", "Surveying"), down, false},
		"the same replace while it waits":        {replace, task("replace", "b", "Waiting", "Rejoining"), degraded, false},
		"a roll that waits for the member":       {replace, task("rollPods", "", "Waiting", "Rejoining"), degraded, true},
		"a roll that waits for another member":   {replace, task("rollPods", "", "Waiting", "Rejoining"), healthy, false},
		"a roll that takes a step":               {replace, task("rollPods", "", "Running", "EvictPod"), degraded, false},
		"a roll that copies":                     {restore, task("rollVolumes", "", "Waiting", "Copying"), down, false},
		"a paused roll":                          {replace, task("rollPods", "", "Paused", "Paused"), healthy, true},
		"a restore of a cluster that serves":     {restore, task("rollPods", "", "Paused", "Paused"), degraded, false},
		"a restore of a cluster without quorum":  {restore, task("rollPods", "", "Waiting", "MembershipNotKnown"), down, true},
		"a restore that nobody has confirmed":    {restore, task("restore", "", "Waiting", "FinishNotConfirmed"), down, true},
		"a confirmed restore":                    {restore, task("restore", "", "Waiting", "ClaimInUse"), down, false},
	} {
		if got := c.repair.Ends(c.other, c.cluster); got != c.want {
			t.Errorf("%s: the task ends: %t, want %t", name, got, c.want)
		}
	}
}

// TestEveryWaitHasAClass reads the packages that decide, so that a new wait cannot be added without a class.
func TestEveryWaitHasAClass(t *testing.T) {
	waits, found := regexp.MustCompile(`\b(?:Wait|AwaitMember)\((?:[\w.]+, )?v1alpha1\.TaskReason(\w+)`), 0
	for _, pattern := range []string{"../roll/*/*.go", "../roll/procedure/*/*.go", "../restore/*.go", "../restore/*/*.go"} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, match := range waits.FindAllSubmatch(source, -1) {
				if found++; ClassOfWait(string(match[1])) == WaitUnclassified {
					t.Errorf("%s waits with the reason %s, which has no class in waits.go", file, match[1])
				}
			}
		}
	}
	if found < 100 {
		t.Errorf("only %d waits were found, so the pattern is outdated", found)
	}
}
