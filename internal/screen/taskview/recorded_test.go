package taskview_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// frame is the state of a task at one moment. The files in testdata were recorded from the lab, and have one frame on each line.
type frame struct {
	Now  time.Time
	Task *v1alpha1.EtcdMemberTask
	// Members are the EtcdMembers of a task that an action has requested.
	Members []*v1alpha1.EtcdMember
}

var jobs = []string{"roll", "aborted-roll", "replace", "restore-survivor", "restore-file", "act-roll-volume"}

// readFrames returns the frames of a job. The task has ended in the last frame.
func readFrames(t *testing.T, job string) []frame {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", job+".jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	return parseFrames(t, string(text))
}

func parseFrames(t *testing.T, text string) (all []frame) {
	t.Helper()
	for line := range strings.Lines(text) {
		var f frame
		if err := json.Unmarshal([]byte(line), &f); err != nil {
			t.Fatal(err)
		}
		all = append(all, f)
	}
	return all
}

func lastFrame(t *testing.T, job string) frame {
	t.Helper()
	all := readFrames(t, job)
	return all[len(all)-1]
}

// result returns the ending as a command prints it that has followed the task.
func (f frame) result(width int) string {
	details := advice.Plugin("rollout status").For(task.Key(f.Task)).With("-o wide")
	return taskview.Result(f.Task, details, taskview.Options{Width: width, Now: f.Now})
}

// unwrapped joins the lines of a view.
func unwrapped(view string) string { return strings.Join(strings.Fields(view), " ") }
