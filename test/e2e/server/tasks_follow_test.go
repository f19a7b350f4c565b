package server

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// before runs a command, and calls do once before the first request that matches.
func (s *apiServer) before(t *testing.T, matches func(*http.Request) bool, do func(), command string) e2e.Result {
	t.Helper()
	once := sync.OnceFunc(do)
	return e2e.Invocation{Kubeconfig: s.Kubeconfig, KillBefore: func(r *http.Request, _ string) bool {
		if matches(r) {
			once()
		}
		return false
	}}.Run(t, strings.Fields(command)...)
}

func isWrite(method, resource string) func(*http.Request) bool {
	return func(r *http.Request) bool {
		return r.Method == method && !r.URL.Query().Has("dryRun") && strings.Contains(r.URL.Path, "/"+resource)
	}
}

// testRepeatedCommands repeats commands while their work is unfinished. The test plays the controller.
func testRepeatedCommands(t *testing.T, s *apiServer) {
	run := func(t *testing.T, command string) e2e.Result { return s.plugin(t, strings.Fields(command)...) }
	// endWhenFollowing runs a command, and ends a task when the command says that it follows that task.
	endWhenFollowing := func(t *testing.T, i e2e.Invocation, namespace, command string, task *string, status string) e2e.Result {
		i.Kubeconfig, i.OnStderr = s.Kubeconfig, func(text string) {
			if strings.Contains(text, "task/"+*task+" already has the same request") {
				e2e.NoError(t, s.report(t.Context(), namespace, *task, status))
			}
		}
		return i.Run(t, strings.Fields(command+" --timeout=1m -n "+namespace)...)
	}

	t.Run("a task", func(t *testing.T) {
		ns := rollable(t, s, "repeated")
		name := s.ask(t, ns)
		other := run(t, "roll-pods main --soak=1s --yes -o json -n "+ns)
		other.Contains(t, 3, `"result": "Refused"`, `"reason": "OtherTask"`, `"otherTask": "`+name+`"`)
		wantSchema(t, "outcome", other.Stdout)
		if r := run(t, "roll-pods main main-0 --yes -o jsonpath={.kind} -n "+ns); r.Code != 3 || r.Stdout != "" {
			t.Errorf("a template gets the refusal: %+v", r)
		}

		run(t, "rollout pause main --wait=false -n "+ns).Contains(t, 0)
		run(t, "roll-pods main --timeout=300ms -n "+ns).Contains(t, 124, "rollout resume task/"+name)
		run(t, "roll-pods main --wait=false -n "+ns).Contains(t, 0, name+" unchanged")
		if tasks := s.tasks(t, ns); len(tasks) != 1 || tasks[0].Spec.Desired != v1alpha1.DesiredPaused {
			t.Errorf("the repeated commands have left %+v", tasks)
		}
		endWhenFollowing(t, e2e.Invocation{}, ns, "roll-pods main -o json", &name, "{phase: Failed}").Contains(t, 1, `"name": "`+name+`"`)

		name = s.ask(t, ns)
		run(t, "rollout abort main --yes --wait=false -n "+ns).Contains(t, 0)
		run(t, "roll-pods main --yes -o json -n "+ns).Contains(t, 3, `"otherTask": "`+name+`"`)
	})

	t.Run("two jobs create their tasks at once", func(t *testing.T) {
		ns, winner, isCreating := rollable(t, s, "together"), "", isWrite(http.MethodPost, "etcdmembertasks")
		race := e2e.Invocation{KillBefore: func(r *http.Request, _ string) bool {
			if isCreating(r) {
				winner = s.ask(t, ns)
			}
			for _, task := range s.tasks(t, ns) {
				if task.Name != winner && task.Status.Phase == "" {
					e2e.NoError(t, s.report(t.Context(), ns, task.Name, "{phase: Rejected, reason: OtherTask}"))
				}
			}
			return false
		}}
		r := endWhenFollowing(t, race, ns, "roll-pods main --yes -o json", &winner, "{phase: Succeeded}")
		if r.Contains(t, 0, `"name": "`+winner+`"`); strings.Contains(r.Stdout, "Rejected") {
			t.Errorf("the rejected task is printed too:\n%s", r.Stdout)
		}
	})

	t.Run("two jobs request an action at once", func(t *testing.T) {
		ns := rollable(t, s, "acting-together")
		act := "act archive main --yes --timeout=300ms -n " + ns
		s.before(t, isWrite(http.MethodPatch, "etcdmembers"), func() { run(t, act) }, act).Contains(t, 124, "already requested for main-0, main-1 and main-2")
		s.wantOneAction(t, ns)
		for _, other := range []string{" main-0", " --mode=VolumeSnapshot"} {
			r := run(t, act+other+" -o json")
			r.Contains(t, 3, `"reason": "OtherAction"`)
			wantSchema(t, "outcome", r.Stdout)
		}
	})

	t.Run("nothing to do", func(t *testing.T) {
		ns := rollable(t, s, "nothing")
		for _, command := range []string{"roll-volumes main --created-before=2020-01-01", "act clear main"} {
			r := run(t, command+" -o json -n "+ns)
			r.Contains(t, 0, `"result": "NothingToDo"`)
			wantSchema(t, "outcome", r.Stdout)
		}
	})

	t.Run("the task has ended", func(t *testing.T) {
		const members = "members: [{name: main-0, phase: Done}, {name: main-1, phase: Done}, {name: main-2, phase: Done}]"
		for _, phase := range []string{"Succeeded", "Failed"} {
			ns := rollable(t, s, "ended-"+strings.ToLower(phase))
			run(t, "roll-volumes main --renew --yes --wait=false -n "+ns).Contains(t, 0)
			name := s.tasks(t, ns)[0].Name
			e2e.NoError(t, s.report(t.Context(), ns, name, "{phase: "+phase+", "+members+"}"))
			r := run(t, "roll-volumes main --created-before=2020-01-01 --yes --wait=false -o json -n "+ns)
			if phase == "Succeeded" {
				r.Contains(t, 0, `"doneBy": "`+name+`"`, "rollout status task/"+name)
				wantSchema(t, "outcome", r.Stdout)
			} else if r.Contains(t, 0, `"kind": "EtcdMemberTask"`); strings.Contains(r.Stdout, `"renew"`) {
				t.Errorf("the task that verifies the result would replace the volumes:\n%s", r.Stdout)
			}
		}
	})

	t.Run("a restore", func(t *testing.T) {
		ns, dir := rollable(t, s, "restoring"), t.TempDir()
		for name, content := range map[string]string{"first.db": "data", "copy.db": "data", "other.db": "other"} {
			e2e.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
		}
		restore := func(file string) string { return "restore main --yes --from " + filepath.Join(dir, file) }
		s.killAfterWrites(t, 1, strings.Fields(restore("first.db")+" -n "+ns)...)
		name := s.tasks(t, ns)[0].Name
		s.merge(t, ns, taskResource, name, fmt.Sprintf(`{"metadata":{"annotations":{%q:"%x"}}}`, v1alpha1.AnnotationSnapshotDigest, sha256.Sum256([]byte("data"))))
		wantOwnTask := func(command string) {
			t.Helper()
			run(t, command+" --timeout=300ms -n "+ns).Contains(t, 124, "created. The task reads")
		}
		wantOwnTask(restore("first.db")) // The first task is not confirmed yet.
		s.merge(t, ns, taskResource, name, `{"spec":{"finish":true}}`)
		wantOwnTask(restore("other.db"))
		wantOwnTask(restore("first.db") + " --allow-data-loss")
		run(t, restore("copy.db")+" --timeout=300ms -n "+ns).Contains(t, 124, "task/"+name+" already has the same request")
		if desired := s.get(t, ns, taskResource, name).Object["spec"].(map[string]any)["desired"]; desired != string(v1alpha1.DesiredRun) {
			t.Errorf("after the follower's timeout, the task is %s", desired)
		}
		endWhenFollowing(t, e2e.Invocation{}, ns, restore("copy.db"), &name, "{phase: Succeeded}").Contains(t, 0)
	})
}
