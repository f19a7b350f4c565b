package cluster

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

const (
	repository = "../../.."
	runbooks   = repository + "/docs/runbooks/"
)

// ownCluster are the runbooks that have a cluster, and a test, of their own.
var ownCluster = append([]string{"retain-volumes", "dead-node", "emptydir", "other-nodes", "fleet-volumes", "peer-tls", "undo-deletion", "control-plane-damaged-data"}, controlPlaneRunbooks...)

// controlPlaneRunbooks are in the order in which they are followed: the last two each leave one member fewer.
var controlPlaneRunbooks = []string{"control-plane-database-full", "control-plane-damaged-member", "control-plane-dead-node", "control-plane-quorum-lost"}

// TestRunbooks follows the pages of docs/runbooks as a person would, on one cluster and one after the other: each begins and ends with
// a healthy cluster. 'make runbooks' follows all of them, and 'make test-e2e' those that take seconds.
func TestRunbooks(t *testing.T) {
	t.Parallel()
	bin := t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	// A member that joins after this one replays its writes, and then has a nearly full database.
	const last = "database-full"
	names := []string{"bigger-volumes", "stuck-task"}
	if e2e.Soaking() {
		all, err := filepath.Glob(runbooks + "*.txtar")
		e2e.NoError(t, err)
		for _, file := range all {
			if name := strings.TrimSuffix(filepath.Base(file), ".txtar"); name != last && !slices.Contains(names, name) && !slices.Contains(ownCluster, name) {
				names = append(names, name)
			}
		}
	}
	// Few writes fill this quota. From a hundred on, doctor judges how long they took, and on a loaded machine the cluster would stay Degraded.
	r := startRolling(t, lab.EtcdOptions{Version: lab.Etcd36, StorageClass: lab.ClassExpandable, Size: "384Mi", QuotaBytes: 16 << 20, Mutate: func(set *appsv1.StatefulSet) {
		set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	}})
	for _, name := range append(names, last) {
		if !t.Run(name, func(t *testing.T) { followRunbook(t, r, bin, name) }) {
			return // the cluster is as nobody knows
		}
	}
}

// followRunbook follows a page about a cluster. The plugin is in bin.
func followRunbook(t *testing.T, r *rollingCluster, bin, name string) {
	b := newRunbook(t, runbooks+name, r.namespace(), r.lab.Kubeconfig(), "main")
	b.rollingCluster = r
	b.names["--size 16Gi"], b.names["fast-ssd"] = "--size 768Mi", lab.ClassExpandable
	b.useDocumentedRoles(r.lab)
	b.wantHealthy("before it begins")
	b.lead("main-0")
	b.run(bin)
	b.wantHealthy("in the end")
}

// run runs the page's script, which says when which part of the page is followed.
func (b *runbook) run(bin string) {
	defer b.finish()
	root, err := filepath.Abs(repository)
	e2e.NoError(b.t, err)
	testscript.RunT(oneAtATime{b.t}, testscript.Params{
		Files: []string{b.file},
		Setup: func(env *testscript.Env) error {
			path := strings.Join([]string{bin, filepath.Dir(lab.Get(b.t).KubectlPath()), os.Getenv("PATH")}, string(filepath.ListSeparator))
			for _, v := range [][2]string{{"HOME", env.WorkDir}, {"KUBECONFIG", b.kubeconfig}, {"PATH", path}, {"NAMESPACE", b.in}, {"TERM", "dumb"}} {
				env.Setenv(v[0], v[1])
			}
			env.Setenv("REPOSITORY", root)
			b.dir, b.env = env.WorkDir, env.Vars
			return b.nameFiles()
		},
		Cmds: b.commands(),
	})
}

// oneAtATime lets testscript run a script in this test, and not in parallel with those after it.
type oneAtATime struct{ *testing.T }

func (o oneAtATime) Run(_ string, f func(testscript.T)) { f(o) }
func (oneAtATime) Parallel()                            {}
func (oneAtATime) Verbose() bool                        { return testing.Verbose() }

// wantHealthy waits until doctor finds nothing that is worse than a notice.
func (b *runbook) wantHealthy(when string) {
	b.t.Helper()
	e2e.WaitFor(b.t, e2e.Settled, "the cluster is healthy "+when, func(context.Context) error {
		if run := b.plugin(b.t, "doctor", "sts/main", "--live", e2e.Patiently); run.Code != 0 {
			return errors.New(run.Stdout + run.Stderr)
		}
		return nil
	})
}

// lead moves leadership, so that a page can name the member that comes first or last.
func (b *runbook) lead(pod string) {
	b.t.Helper()
	e2e.WaitFor(b.t, e2e.Settled, pod+" leads", func(ctx context.Context) error {
		leader := b.etcd.Leader(b.t)
		if leader == pod {
			return nil
		}
		s, err := b.asker(b.t, pod).Status(ctx)
		if err != nil {
			return err
		}
		return errors.Join(e2e.ErrNotYet, b.asker(b.t, leader).MoveLeader(ctx, s.MemberID))
	})
}
