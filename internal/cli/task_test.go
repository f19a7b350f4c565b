package cli

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/restorecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestEmptyFlags: an unset variable of a script does not make another task of it, on all members for example.
func TestEmptyFlags(t *testing.T) {
	s := listserver.Start(t, clitest.ASet+clitest.APod)
	for flag, args := range map[string][]string{
		"selector":      {"roll-pods", "main", "-l", "", "--yes"},
		"storage-class": {"roll-volumes", "main", "--storage-class=", "--size=2Gi", "--yes"},
		"size":          {"plan", "roll-volumes", "main", "--storage-class=fast", "--size="},
		"to":            {"move-leader", "main", "--to", "", "--yes"},
	} {
		var stdout, stderr clitest.Buffer
		if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, args...); code != invocation.ExitError || stderr.String() != "error: --"+flag+" is empty\n" {
			t.Errorf("%v: exit code %d, %s", args, code, &stderr)
		}
	}
}

// TestNewTask: each member that is named is in the task, or there is none.
func TestNewTask(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Members: []model.Member{
		{Name: "main-0", Pod: "main-0", UID: "u0"}, {Name: "main-1", Pod: "main-1", UID: "u1"}, {Name: "main-2", Pod: "main-2", UID: "u2"},
	}}
	for _, tc := range []struct {
		wanted int
		args   string
		says   string
	}{
		{2, "", ""},
		{2, "main-0 main-1", ""},
		{2, "main-0 main-2", "main-2 is not a desired member of sts/main in namespace ns. Either the member was removed by scaling in"},
		{-1, "main-0", "can't plan a task for sts/main in namespace ns: the desired number of members is unknown. Check that the StatefulSet or Etcd resource exists, and that you have permission to read it"},
		{2, "--progress-deadline=0", "spec.progressDeadline is 0s, but must be at least 10s"},
	} {
		c.Wanted = model.Fact[int]{}
		if tc.wanted >= 0 {
			c.Wanted = model.Known(tc.wanted, model.SourceWorkload, time.Time{})
		}
		o := taskcmd.NewOptions(&invocation.Factory{}, taskcmd.NewRollPodsType())
		o.TaskConfig.RollPods, o.ParsedSelector, o.Flags = &v1alpha1.RollPods{}, labels.Everything(), pflag.NewFlagSet("test", pflag.ContinueOnError)
		o.Flags.DurationVar(&o.ProgressDeadline, "progress-deadline", time.Minute, "")
		if err := o.Flags.Parse(strings.Fields(tc.args)); err != nil {
			t.Fatal(err)
		}
		o.MemberNames = o.Flags.Args()
		task, err := planner.Build(c, o.Request())
		switch {
		case tc.says != "" && (err == nil || !strings.Contains(err.Error(), tc.says)):
			t.Errorf("%q: %v, want %q", tc.args, err, tc.says)
		case tc.says == "" && (err != nil || len(task.Spec.Members) != 2):
			t.Errorf("%q: %v, %+v", tc.args, err, task)
		}
	}
}

// TestHistoryDocuments: one task is a list as well, with all that is known of it, in each of kubectl's formats.
func TestHistoryDocuments(t *testing.T) {
	s := listserver.Start(t, strings.Replace(clitest.ASet, "main", "other", 1)+`{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMemberTask, metadata: {name: roll, namespace: ns, creationTimestamp: "2026-12-01T12:00:00Z"},
		spec: {clusterRef: {kind: StatefulSet, name: main}, members: [{name: main-0, uid: u}], config: {rollPods: {}}}}`)
	for args, want := range map[string]string{
		"-o jsonpath={.items[*].metadata.creationTimestamp}": "2026-12-01T12:00:00Z",
		"-o custom-columns=NAME:.metadata.name":              "NAME\nroll\n",
		"-o name":                                            "etcdmembertask.druid.gardener.cloud/roll\n",
		"other -o jsonpath={.kind}{.items}":                  "List[]",
		"-o wide --no-headers main":                          "roll   sts/main   rollPods   <new>   <none>   0/1   <none>   ",
	} {
		var stdout, stderr clitest.Buffer
		if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, append([]string{"rollout", "history"}, strings.Fields(args)...)...); code != 0 || !strings.HasPrefix(stdout.String(), want) || stderr.String() != "" {
			t.Errorf("%s: exit code %d, %q, %s", args, code, &stdout, &stderr)
		}
	}
}

// TestHistoryOf: that a cluster has no tasks is something else than that there is none, which is an error as everywhere.
func TestHistoryOf(t *testing.T) {
	const task = "apiVersion: druid.gardener.cloud/v1alpha1\nkind: EtcdMemberTask\nmetadata: {name: %s, namespace: %s}\nspec: {clusterRef: {kind: StatefulSet, name: gone}, config: {rollPods: {}}}\n---\n"
	s := listserver.Start(t, clitest.ASet+fmt.Sprintf(task, "roll", "ns")+fmt.Sprintf(task, "other", "elsewhere"))
	for _, tc := range []struct {
		args   string
		code   int
		stdout string
		stderr string
	}{
		{"gone", invocation.ExitOK, "TASK   CLUSTER    TYPE       PHASE   REASON   DONE   TOOK     AGE\nroll   sts/gone   rollPods   <new>   <none>   0/0    <none>   <unknown>\n", ""},
		{"main", invocation.ExitOK, "", "No resources found in ns namespace.\n"},
		{"nix", invocation.ExitError, "", "error: no etcd cluster nix in namespace ns\n"},
		{"gone nix -o name", invocation.ExitError, "etcdmembertask.druid.gardener.cloud/roll\n", "error: no etcd cluster nix in namespace ns\n"},
		{"nix -o jsonpath={.items}", invocation.ExitError, "[]", "error: no etcd cluster nix in namespace ns\n"},
		{"-A --no-headers", invocation.ExitOK, "elsewhere   other   sts/gone   rollPods   <new>   <none>   0/0   <none>   <unknown>\nns          roll    sts/gone   rollPods   <new>   <none>   0/0   <none>   <unknown>\n", ""},
		{"main -A", invocation.ExitOK, "", "No resources found\n"},
		{"nix -A", invocation.ExitError, "", "error: no etcd cluster nix\n"},
	} {
		var stdout, stderr clitest.Buffer
		code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, append([]string{"rollout", "history"}, strings.Fields(tc.args)...)...)
		if code != tc.code || stdout.String() != tc.stdout || !strings.HasPrefix(stderr.String(), tc.stderr) || tc.stderr == "" && stderr.String() != "" {
			t.Errorf("%s: exit code %d, stdout\n%s\nstderr %s; want %d\n%s\n%s", tc.args, code, &stdout, &stderr, tc.code, tc.stdout, tc.stderr)
		}
	}
}

// TestTaskByItsName: who takes a task's name from the history is told how a task is named.
func TestTaskByItsName(t *testing.T) {
	s := listserver.Start(t, "{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMemberTask, metadata: {name: main-defrag-x, namespace: ns}, spec: {clusterRef: {kind: StatefulSet, name: main}}}")
	for arg, want := range map[string]string{
		"main-defrag-x": "error: main-defrag-x is a task, not a cluster: use task/main-defrag-x\n",
		"sts/main-defrag-x": "error: no task on sts/main-defrag-x in namespace ns; finished tasks are kept for a week\n" +
			"To list the clusters in all namespaces:\n  kubectl etcdmember clusters -A\n",
	} {
		var stdout, stderr clitest.Buffer
		if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, "rollout", "status", arg); code != invocation.ExitError || stdout.String() != "" || stderr.String() != want {
			t.Errorf("%s: exit code %d, %q, %q, want %q", arg, code, &stdout, &stderr, want)
		}
	}
}

// TestTasksOnOtherPods: the controller can't change pods without a StatefulSet. All are refused before a member is asked, and say what to use instead.
func TestTasksOnOtherPods(t *testing.T) {
	const pod = `{apiVersion: v1, kind: Pod, metadata: {name: etcd-%s, namespace: ns, labels: {component: etcd, app: etcd}, ownerReferences: [{apiVersion: v1, kind: %s, name: %s, controller: true}]},
		spec: {nodeName: cp-1, containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.4-0", command: [etcd]}]}, status: {phase: Running}}` + "\n---\n"
	for name, tc := range map[string]struct{ objects, cluster, says string }{
		"static pods":       {fmt.Sprintf(pod, "cp-1", "Node", "cp-1"), "etcd", " etcd in namespace ns: the members are static pods, which only the kubelets of their nodes start and stop: "},
		"an operator's own": {fmt.Sprintf(pod, "x7k2p", "EtcdCluster", "mine"), "mine", " mine in namespace ns: the pods belong to no StatefulSet. Use the tool that creates the pods"},
	} {
		s := listserver.Start(t, tc.objects)
		for _, kind := range append(taskTypes(), restorecmd.NewRestoreType(&restorecmd.RestoreFlags{})) {
			args := []string{kind.Task.Command(), tc.cluster, "-n", "ns"}
			args = append(args, map[string][]string{"upgrade": {"--image", "etcd:v3.6.5"}, "rollVolumes": {"--renew"}}[string(kind.Task)]...)
			if kind.Local && name == "static pods" {
				continue
			}
			if kind.StaticPods == "" && !kind.Local {
				t.Errorf("%s does not say what to use instead for static pods", kind.Task)
			}
			for _, args := range [][]string{append(args, "--yes"), append([]string{"plan"}, args...)} {
				var stdout, stderr clitest.Buffer
				code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, args...)
				want := "error: can't " + kind.Task.Does() + tc.says
				if name == "static pods" {
					want += kind.StaticPods
				} else if kind.Local && kind.Task.Command() != "remove-member" {
					want += ", or add --local to run the task in this process"
				}
				if code != invocation.ExitRefused || stderr.String() != want+"\n" || stdout.String() != "" {
					t.Errorf("%v: exit code %d, %s%s, want %s", args, code, &stdout, &stderr, want)
				}
			}
		}
	}
}
