package server

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func TestTasks(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.Namespace(t, "without")
	s.plugin(t, "rollout", "history", "-n", "without").Contains(t, 2, "run 'kubectl etcdmember install'")
	t.Run("the admin of a namespace, before install", func(t *testing.T) { testAdminBeforeInstall(t, s) })
	if r := s.plugin(t, "crd", "install"); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	for _, class := range []string{"slow", "fast"} {
		if _, err := s.Dynamic.Resource(classResource).Create(t.Context(), e2e.ParseObject(t, `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: `+class+`}, provisioner: none}`), metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}

	// Nobody picks this one up. That is reported after half a minute, while the rest is tested.
	ns := rollable(t, s, "nobody")
	lonely := make(chan e2e.Result, 1)
	go func() {
		lonely <- e2e.Invocation{Kubeconfig: s.Kubeconfig}.Run(t, "move-leader", "main", "-n", ns, "--yes", "--timeout=35s")
	}()
	defer func() { // A cleanup would be too late: the test's context, by which it runs, has ended then.
		select {
		case r := <-lonely:
			r.Masked().Contains(t, 124,
				"warning: no controller has picked up task/main-move-leader-GEN for 30s; check that etcdmember-controller runs and watches namespace nobody. To install the controller: kubectl etcdmember install. The task has not started. To delete the task: kubectl delete etcdmembertasks main-move-leader-GEN -n nobody",
				"error: task/main-move-leader-GEN is not picked up by a controller after 35s, and waits for a controller.\nTo follow, pause or abort the task:\n  kubectl etcdmember rollout status task/main-move-leader-GEN -n nobody")
		case <-time.After(90 * time.Second):
			t.Error("the command does not end at --timeout")
		}
	}()

	t.Run("without EtcdMembers", func(t *testing.T) { testWithoutMembers(t, s) })
	t.Run("the controller's right to a Secret", func(t *testing.T) { testSecretGrant(t, s) })
	t.Run("granting it", func(t *testing.T) { testGrant(t, s) })
	t.Run("the roles of a namespace's admin", func(t *testing.T) { testAdminCommands(t, s) })

	t.Run("refused", func(t *testing.T) {
		ns := rollable(t, s, "refused")
		s.merge(t, ns, budgetResource, "main", `{"spec":{"maxUnavailable":0}}`)
		glance := "sts/main in namespace refused: replace the pods of main-0, main-1, main-2"
		says := "Refused by safety rule 5: PodDisruptionBudget main never allows an eviction"
		r := s.plugin(t, "plan", "roll-pods", "main", "-n", ns)
		r.Contains(t, 3, glance, says)
		if r.Stderr != "" {
			t.Errorf("a plan is data, and it is told on standard error: %q", r.Stderr)
		}
		if r := s.plugin(t, "roll-pods", "main", "-n", ns, "--yes"); r.Code != 3 || r.Stdout != "" || !strings.Contains(r.Stderr, says) {
			t.Errorf("%+v", r)
		}
		r = s.plugin(t, "plan", "roll-pods", "main", "-n", ns, "-o", "json")
		var p document.TaskPlan
		if err := json.Unmarshal([]byte(r.Stdout), &p); err != nil || r.Code != 3 || p.End.Rule != 5 || p.End.Reason != v1alpha1.TaskReasonDisruptionBudgetTooTight {
			t.Errorf("%v: %+v", err, r)
		}
		if tasks := s.tasks(t, ns); len(tasks) != 0 {
			t.Errorf("a task was created: %+v", tasks)
		}
	})

	t.Run("hibernated", func(t *testing.T) {
		ns := rollable(t, s, "hibernated")
		s.scale(t, ns, e2e.StatefulSets, "main", "0")
		s.plugin(t, "defrag", "main", "-n", ns, "--yes").Contains(t, 3, "error: sts/main in namespace hibernated is hibernated (spec.replicas is 0) and has no members")
	})

	t.Run("arguments", func(t *testing.T) {
		ns := rollable(t, s, "arguments")
		for _, c := range []struct {
			says string
			args []string
		}{
			{"name a cluster", []string{"roll-pods"}},
			{"no etcd cluster other in namespace arguments", []string{"roll-pods", "other"}},
			{"sts/main in namespace arguments has no member main-7. The cluster has main-0, main-1 and main-2", []string{"roll-pods", "main", "main-7"}},
			{"members can't be both named and selected with -l", []string{"roll-pods", "main", "main-0", "-l", "a=b"}},
			{"no member of sts/main in namespace arguments has labels a=b", []string{"roll-pods", "main", "-l", "a=b"}},
			{"takes one cluster, not 2 arguments", []string{"move-leader", "main", "main-0"}},
			{"nothing to change: set --storage-class", []string{"roll-volumes", "main"}},
			{`invalid --size "big": use a size like 25Gi`, []string{"roll-volumes", "main", "--size", "big"}},
			{"size is 1e30, but must be at most 1Ei", []string{"roll-volumes", "main", "--size", "1e30"}},
			{`invalid --archive "Burn"`, []string{"roll-volumes", "main", "--renew", "--archive", "Burn"}},
			{"--archive KeepAside takes no name", []string{"roll-volumes", "main", "--renew", "--archive", "KeepAside=x"}},
			{`invalid --minimum-free "most": use a percentage`, []string{"defrag", "main", "--minimum-free", "most"}},
			{`invalid --not-after "soon": use a duration`, []string{"defrag", "main", "--not-after", "soon"}},
			{"--not-after -1h is in the past", []string{"defrag", "main", "--not-after", "-1h"}},
			{"--not-after 2020-01-01T00:00:00Z is in the past", []string{"defrag", "main", "--not-after", "2020-01-01T00:00:00Z"}},
			{"spec.progressDeadline is 1s, but must be at least 10s", []string{"defrag", "main", "--progress-deadline", "1s"}},
			{"--timeout works only with --wait", []string{"defrag", "main", "--wait=false", "--timeout", "1s"}},
			{"--timeout must not be negative: -1s", []string{"defrag", "main", "--timeout", "-1s"}},
			{"--plan is empty", []string{"defrag", "main", "--plan", ""}},
			{"can't ask for confirmation to defragment the databases of sts/main in namespace arguments: standard input is not a terminal; confirm with --yes", []string{"defrag", "main"}},
			{"name exactly one cluster or task", []string{"rollout", "pause"}},
			{"unknown kind", []string{"rollout", "pause", "deploy/main"}},
			{"no task/nothing in namespace arguments", []string{"rollout", "abort", "task/nothing"}},
			{"no task on sts/main in namespace arguments", []string{"rollout", "status", "sts/main"}},
		} {
			s.plugin(t, append(c.args, "-n", ns)...).Contains(t, 2, c.says)
		}
		s.plugin(t, "roll-volumes", "main", "-n", ns, "--storage-class", "missing", "--yes").Contains(t, 3, "Refused by safety rule 16: StorageClass missing does not exist")
		s.plugin(t, "roll-volumes", "main", "-n", ns, "--renew", "--archive", "Store=s3", "--yes").Contains(t, 3, "archive mode Store is not supported yet")
		if tasks := s.tasks(t, ns); len(tasks) != 0 {
			t.Errorf("a task was created: %+v", tasks)
		}
	})

	t.Run("on a terminal", func(t *testing.T) {
		ns := rollable(t, s, "terminal")
		ask := "To replace the pods of sts/main in namespace terminal, type main: "
		s.pluginOn(t, e2e.Terminal(t, "yes\n"), "roll-pods", "main", "-n", ns).Contains(t, 3, ask, "error: not confirmed: nothing was changed")
		if tasks := s.tasks(t, ns); len(tasks) != 0 {
			t.Errorf("a task was created: %+v", tasks)
		}
		s.pluginOn(t, e2e.Terminal(t, "main\n"), "roll-pods", "main", "-n", ns, "--wait=false").Contains(t, 0, ask)
		if tasks := s.tasks(t, ns); len(tasks) != 1 {
			t.Errorf("no task was created: %+v", tasks)
		}
	})

	t.Run("dry run", func(t *testing.T) {
		ns := rollable(t, s, "dry")
		plan := lines("sts/main in namespace dry: replace the pods of main-0, main-1, main-2", waits+"; main-0 could not be queried: the member has no pod. "+
			"The task continues automatically when a quorum confirms the member list. If the wait does not end, run 'kubectl etcdmember doctor sts/main -n dry --live'")
		s.plugin(t, "roll-pods", "main", "-n", ns, "--dry-run=client").Want(t, 0, lines("etcdmembertask.druid.gardener.cloud/main-roll-pods-* created (dry run)"), plan)
		s.plugin(t, "roll-pods", "main", "-n", ns, "--dry-run=server").Masked().Want(t, 0, lines("etcdmembertask.druid.gardener.cloud/main-roll-pods-GEN created (server dry run)"), plan)
		r := s.plugin(t, "roll-pods", "main", "main-1", "-n", ns, "--dry-run=client", "-o", "yaml", "--soak=5s", "--allow-downtime", "--not-after=2099-01-01T00:00:00Z")
		m := s.get(t, ns, v1alpha1.EtcdMemberResource, "main-1")
		if d := cmp.Diff(lines(
			"apiVersion: druid.gardener.cloud/v1alpha1",
			"kind: EtcdMemberTask",
			"metadata:",
			"  generateName: main-roll-pods-",
			"  labels:",
			"    app.kubernetes.io/managed-by: kubectl-etcdmember",
			"    app.kubernetes.io/part-of: main",
			"  namespace: dry",
			"spec:",
			"  allowDowntime: true",
			"  clusterRef:",
			"    kind: StatefulSet",
			"    name: main",
			"  config:",
			"    rollPods:",
			"      soak: 5s",
			"  members:",
			"  - name: main-1",
			"    uid: "+string(m.GetUID()),
			`  notAfter: "2099-01-01T00:00:00Z"`,
			"  ttlAfterFinished: 876000h0m0s",
		), r.Stdout); d != "" {
			t.Errorf("(-want +got):\n%s", d)
		}
		if tasks := s.tasks(t, ns); len(tasks) != 0 {
			t.Errorf("a task was created: %+v", tasks)
		}
	})

	t.Run("each type", func(t *testing.T) {
		for i, c := range []struct {
			config string
			args   []string
		}{
			{`{"rollPods":{}}`, []string{"roll-pods", "main"}},
			{`{"rollVolumes":{"storageClassName":"fast","size":"25Gi","soak":"1m0s"}}`, []string{"roll-volumes", "sts/main", "--storage-class=fast", "--size=25Gi", "--soak=1m"}},
			{`{"rollVolumes":{"renew":true,"archive":{"mode":"RetainVolume"}}}`, []string{"roll-volumes", "main", "--renew", "--archive=RetainVolume"}},
			{`{"defragment":{"minimumFreePercent":10}}`, []string{"defrag", "main"}},
			{`{"defragment":{"minimumFreePercent":0}}`, []string{"defrag", "main", "--minimum-free=0%"}},
			{`{"moveLeader":{"to":"main-1"}}`, []string{"move-leader", "main", "--to=main-1"}},
			{`{"moveLeader":{}}`, []string{"move-leader", "main"}},
		} {
			ns := rollable(t, s, fmt.Sprintf("type-%d", i))
			r := s.plugin(t, append(c.args, "-n", ns, "--yes", "--wait=false", "--progress-deadline=45m")...)
			tasks := s.tasks(t, ns)
			if r.Code != 0 || len(tasks) != 1 || r.Stdout != "etcdmembertask.druid.gardener.cloud/"+tasks[0].Name+" created\n" {
				t.Fatalf("%v: %+v, %+v", c.args, r, tasks)
			}
			spec := tasks[0].Spec
			if config, err := json.Marshal(spec.Config); err != nil || string(config) != c.config {
				t.Errorf("%v: the config is %s, want %s (%v)", c.args, config, c.config, err)
			}
			if len(spec.Members) != 3 || spec.Desired != v1alpha1.DesiredRun || spec.ProgressDeadline.Duration != 45*time.Minute ||
				spec.ClusterRef != (v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}) || !strings.HasPrefix(tasks[0].Name, "main-"+c.args[0]+"-") {
				t.Errorf("%v: %+v", c.args, tasks[0])
			}
			for _, m := range spec.Members {
				if want := s.get(t, ns, v1alpha1.EtcdMemberResource, m.Name).GetUID(); string(m.UID) != string(want) {
					t.Errorf("%s has UID %s, want %s", m.Name, m.UID, want)
				}
			}
			if in := time.Until(spec.NotAfter.Time); in < 8*time.Minute || in > 10*time.Minute {
				t.Errorf("%v: it may be begun for %s", c.args, in)
			}
		}
	})

	t.Run("two at once", func(t *testing.T) {
		ns := rollable(t, s, "two")
		first := s.ask(t, ns)
		says := "Refused by safety rule 2: EtcdMemberTask " + first + " (rollPods) on sts/main has not finished. Follow that task with 'kubectl etcdmember rollout status task/" + first + " -n two'"
		s.plugin(t, "defrag", "main", "-n", ns, "--yes").Contains(t, 3, says)
		s.plugin(t, "plan", "defrag", "main", "-n", ns).Contains(t, 3, says)
		if err := s.report(t.Context(), ns, first, `{phase: Succeeded}`); err != nil {
			t.Fatal(err)
		}
		s.plugin(t, "defrag", "main", "-n", ns, "--yes", "--wait=false").Contains(t, 0, "created")
	})

	t.Run("an Etcd", func(t *testing.T) {
		s.installDruidCRDs(t)
		ns := s.Namespace(t, "druids")
		owner := s.in(t, ns, e2e.Etcds, etcd(t, "main", 3, func(o *unstructured.Unstructured) {
			set(t, o, "east", "spec", "memberNamePrefix")
			set(t, o, "slow", "spec", "storageClass")
		}))
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "main", "registry.example/etcd", func(o *unstructured.Unstructured) {
			o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: owner.GetAPIVersion(), Kind: "Etcd", Name: "main", UID: owner.GetUID(), Controller: new(true)}})
		}))
		if r := s.plugin(t, "adopt", "main", "-n", ns); r.Code != 0 {
			t.Fatal(r.Stderr)
		}
		// It is what the members are called that counts, and not their pods.
		r := s.plugin(t, "move-leader", "main", "-n", ns, "--yes", "--wait=false")
		tasks := s.tasks(t, ns)
		if r.Code != 0 || len(tasks) != 1 || tasks[0].Spec.ClusterRef != (v1alpha1.ClusterReference{Kind: "Etcd", Name: "main"}) || tasks[0].Spec.Members[2].Name != "east-main-2" {
			t.Errorf("%+v: %+v", r, tasks)
		}
		if err := s.report(t.Context(), ns, tasks[0].Name, `{phase: Aborted}`); err != nil {
			t.Fatal(err)
		}
		s.plugin(t, "rollout", "history", "sts/main", "-n", ns).Contains(t, 0, tasks[0].Name, "etcd/main", "moveLeader")
		s.plugin(t, "plan", "roll-pods", "etcd/main", "east-main-1", "-n", ns).Contains(t, 1, "etcd/main in namespace druids: replace the pods of east-main-1", "the StatefulSet's controller has not observed the latest change")
	})

	t.Run("a plan in a file", func(t *testing.T) { testPlanFile(t, s) })
	t.Run("a task in Git", func(t *testing.T) { testTaskInGit(t, s) })
	t.Run("killed commands", func(t *testing.T) { testKilledCommands(t, s) })
	t.Run("repeated commands", func(t *testing.T) { testRepeatedCommands(t, s) })
	t.Run("the end of a task", func(t *testing.T) { testTaskEnds(t, s) })
	t.Run("rollout", func(t *testing.T) { testRollout(t, s) })
	t.Run("rollout status after two jobs at once", func(t *testing.T) { testStatusOfTwoJobs(t, s) })
	t.Run("restore --into", func(t *testing.T) { testInto(t, s) })
	t.Run("completion", func(t *testing.T) {
		ns := rollable(t, s, "completion")
		name := s.ask(t, ns)
		complete := func(want string, args ...string) {
			t.Helper()
			if r := s.plugin(t, append([]string{"__complete", "-n", ns}, args...)...); r.Stdout != want {
				t.Errorf("%v: %q, want %q", args, r.Stdout, want)
			}
		}
		complete(lines("main", ":4"), "roll-pods", "")
		complete(lines("sts/main", ":4"), "plan", "roll-volumes", "sts/")
		complete(lines("main-0", "main-2", ":4"), "roll-volumes", "main", "main-1", "")
		complete(lines(":4"), "move-leader", "main", "")
		complete(lines("main-0", "main-1", "main-2", ":4"), "move-leader", "main", "--to", "")
		complete(lines("fast", "slow", ":4"), "roll-volumes", "main", "--storage-class", "")
		complete(lines("main", "task/"+name, ":4"), "rollout", "pause", "")
		complete(lines(":4"), "rollout", "pause", "main", "")
		complete(lines("main", ":4"), "rollout", "history", "")
	})
	t.Run("who may not", func(t *testing.T) {
		ns := rollable(t, s, "rights")
		s.rbac(t)
		s.role(t, "asker", rule("etcdmembertasks", "create", "patch"), rule("etcdmembertasks", "defragment"))
		s.bind(t, ns, "user:eve", "asker", "etcdmember-live")
		s.policies(t)
		s.plugin(t, "defrag", "main", "-n", ns, "--yes", "--wait=false", "--as=eve").Contains(t, 0, "created")
		for _, task := range s.tasks(t, ns) {
			if err := s.report(t.Context(), ns, task.Name, `{phase: Aborted}`); err != nil {
				t.Fatal(err)
			}
		}
		s.plugin(t, "move-leader", "main", "-n", ns, "--yes", "--as=eve").Contains(t, 2, "error: can't create a task of type moveLeader in namespace rights: ",
			"to create, pause, resume, abort or delete an EtcdMemberTask of type moveLeader requires the verb moveLeader on etcdmembertasks.druid.gardener.cloud; see ClusterRoles etcdmember-operator and etcdmember-restorer",
			"; request the permission from an administrator")
		s.bind(t, ns, "user:restricted", "etcdmember-operator-restricted", "etcdmember-live")
		e2e.Eventually(t, e2e.Settled, func() error {
			r := s.plugin(t, "upgrade", "main", "-n", ns, "--image=registry.example/etcd:v3.7.3", "--dry-run=server", "-o", "yaml", "--as=restricted")
			if r.Code != 0 || !strings.Contains(r.Stdout, "sameRepository: true") {
				return fmt.Errorf("%+v", r)
			}
			return nil
		})
	})
}
