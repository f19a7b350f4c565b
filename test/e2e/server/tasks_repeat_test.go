package server

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testTaskInGit applies the output of a dry run repeatedly, as a GitOps tool does.
func testTaskInGit(t *testing.T, s *apiServer) {
	for i, c := range []struct{ notAfter, apply string }{{"10m", "--server-side=false"}, {"0", "--server-side"}, {"720h", "--server-side=false"}} {
		ns, file := rollable(t, s, fmt.Sprint("git-", i)), filepath.Join(t.TempDir(), "task.yaml")
		manifest := s.plugin(t, "roll-volumes", "main", "-n", ns, "--renew", "--not-after", c.notAfter, "--dry-run", "client", "-o", "yaml").Stdout
		e2e.NoError(t, os.WriteFile(file, []byte(strings.Replace(manifest, "generateName: main-roll-volumes-", "name: renew", 1)), 0o600))
		s.kubectl(t, t.TempDir(), "apply", c.apply, "-f", file).Contains(t, 0)
		s.plugin(t, "rollout", "pause", "main", "-n", ns, "--wait=false").Contains(t, 0)
		s.kubectl(t, t.TempDir(), "apply", c.apply, "--force-conflicts="+fmt.Sprint(c.apply == "--server-side"), "-f", file).Contains(t, 0)
		spec := s.tasks(t, ns)[0].Spec
		if spec.Desired != v1alpha1.DesiredPaused {
			t.Errorf("--not-after %s: applying the manifest has changed the pause to %s", c.notAfter, spec.Desired)
		}
		startableUntil := time.Now().AddDate(50, 0, 0)
		if spec.NotAfter != nil {
			startableUntil = spec.NotAfter.Time
		}
		if ttl := spec.TTLAfterFinished.Duration; time.Now().Add(ttl).Before(startableUntil) {
			t.Errorf("--not-after %s: the task is deleted after %s, and would then run again", c.notAfter, ttl)
		}
	}
}

// killAfterWrites runs a command, and kills it at its first request after a number of writes. It reports whether the command was killed.
func (s *apiServer) killAfterWrites(t *testing.T, limit int, args ...string) (isKilled bool) {
	writes := 0
	e2e.Invocation{Kubeconfig: s.Kubeconfig, KillBefore: func(r *http.Request, _ string) bool {
		isKilled = writes >= limit
		if r.Method != http.MethodGet && !r.URL.Query().Has("dryRun") && !strings.HasSuffix(r.URL.Path, "reviews") {
			writes++
		}
		return isKilled
	}}.Run(t, args...)
	return isKilled
}

// testKilledCommands kills each command after each of its writes, and repeats the command. The repeat must do the work, or follow
// the work. No controller runs, so commands that wait end with a timeout. TestCIRoles kills replace, which needs running members.
func testKilledCommands(t *testing.T, s *apiServer) {
	const task = " --yes --grant --timeout=300ms"
	type command struct {
		before, args string
		code         int
		// needsVolumes is true if the command refuses PVCs that are not bound.
		needsVolumes bool
	}
	commands := []command{{args: "roll-pods main" + task, code: 124}, {before: "adopt main", args: "act verify main --timeout=2s", code: 124}}
	if e2e.Soaking() {
		commands = append(commands, []command{
			{args: "adopt main"},
			{args: "roll-volumes main --renew" + task, code: 124},
			{args: "defrag main" + task, code: 124},
			{args: "move-leader main" + task, code: 124},
			{args: "archive main" + task, code: 124, needsVolumes: true},
			{args: "upgrade main --image=registry.example/etcd:v3.7.3" + task, code: 124},
			{args: "defrag main --schedule=@daily --yes --grant"},
			{before: "adopt main", args: "act hold main --allow-downtime --yes --timeout=2s", code: 124},
			{before: "adopt main", args: "act roll-volume main --renew --yes --timeout=2s", code: 124},
			{before: "adopt main; act verify main --timeout=1s", args: "act clear main --yes --timeout=1s"},
			{before: "roll-pods main --yes --grant --wait=false", args: "rollout abort main --yes --wait=false"},
		}...)
	}
	for i, c := range commands {
		for writes, isKilled := 1, true; isKilled; writes++ {
			ns := rollable(t, s, fmt.Sprintf("killed-%d-%d", i, writes), withTLS("main-tls"))
			s.kubectl(t, t.TempDir(), "delete", "etcdmembers", "main-1", "main-2", "-n", ns).Contains(t, 0)
			if c.needsVolumes {
				for member := range 3 {
					claim := fmt.Sprint("data-main-", member)
					s.merge(t, ns, claimResource, claim, fmt.Sprintf(`{"spec":{"volumeName":"%s-%d"}}`, ns, member))
					s.merge(t, ns, claimResource, claim, `{"status":{"phase":"Bound"}}`, "status")
				}
			}
			for before := range strings.SplitSeq(c.before, "; ") {
				s.plugin(t, append(strings.Fields(before), "-n", ns)...)
			}
			args := append(strings.Fields(c.args), "-n", ns)
			isKilled = s.killAfterWrites(t, writes, args...)
			r := s.plugin(t, args...)
			t.Logf("%s, killed after %d writes (%t): exit code %d", c.args, writes, isKilled, r.Code)
			if r.Code != c.code || len(s.tasks(t, ns)) > 1 {
				t.Errorf("%s, killed after %d writes: %+v", c.args, writes, r)
				break
			}
			if strings.HasPrefix(c.args, "act ") && c.code != 0 {
				s.wantOneAction(t, ns)
			}
			if strings.Contains(r.Stderr, "already has the same request") {
				break // The command only waits after it has created the task.
			}
		}
	}
}

// wantOneAction checks that all members have the same action.
func (s *apiServer) wantOneAction(t *testing.T, namespace string) {
	t.Helper()
	first := s.memberOf(t, namespace, "main-0").Spec.Action
	for _, name := range []string{"main-0", "main-1", "main-2"} {
		if got := s.memberOf(t, namespace, name).Spec.Action; got == nil || first == nil || got.ID != first.ID {
			t.Errorf("%s has the action %+v, and main-0 has %+v", name, got, first)
		}
	}
}
