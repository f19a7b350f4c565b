package cluster

import (
	"net/http"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// killPoint reports whether to kill a command before a request. The arguments say what the command has sent before.
type killPoint func(r *http.Request, body string, isCreated, isConfirmed bool) bool

func beforeCreation(r *http.Request, _ string, _, _ bool) bool { return createsTask(r) }

func afterCreation(_ *http.Request, _ string, isCreated, _ bool) bool { return isCreated }

func beforeUpload(r *http.Request, _ string, isCreated, _ bool) bool {
	return isCreated && strings.HasSuffix(r.URL.Path, "/portforward")
}

func beforeConfirmation(_ *http.Request, body string, _, _ bool) bool { return confirmsTask(body) }

func createsTask(r *http.Request) bool {
	return r.Method == http.MethodPost && !r.URL.Query().Has("dryRun") && strings.HasSuffix(r.URL.Path, "/etcdmembertasks")
}

func confirmsTask(body string) bool { return strings.Contains(body, `"finish":true`) }

// kill runs a command, which must get as far as the point where it is killed. It returns the command's standard error.
func (a *account) kill(args []string, at killPoint) string {
	a.t.Helper()
	var isCreated, isConfirmed, isKilled bool
	r := e2e.Invocation{Kubeconfig: a.kubeconfig, KillBefore: func(r *http.Request, body string) bool {
		isKilled = at(r, body, isCreated, isConfirmed)
		isCreated, isConfirmed = isCreated || createsTask(r), isConfirmed || confirmsTask(body)
		return isKilled
	}}.Run(a.t, args...)
	if a.t.Logf("killed (%t):\n%s", isKilled, r.Stderr); !isKilled {
		a.t.Fatalf("%s has ended with exit code %d before it was killed", args[0], r.Code)
	}
	return r.Stderr
}

// killRestore kills a restore, which must have created its task by then.
func (a *account) killRestore(args []string, at killPoint) {
	a.t.Helper()
	if !strings.Contains(a.kill(args, at), "created. The task reads") {
		a.t.Fatal("the restore was killed before it had created its task")
	}
}
