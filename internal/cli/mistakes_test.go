package cli

import (
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// checkGolden compares a text with a file. UPDATE_GOLDEN=1 writes the file.
func checkGolden(t *testing.T, file, got string) {
	t.Helper()
	if os.Getenv("UPDATE_GOLDEN") != "" {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", file, diff)
	}
}

// startMistakesServer serves the cluster plain in namespace prod, and a cluster shop in two other namespaces. The
// kubeconfig's namespace is ns, which is empty. serving is the number of ready members in each cluster.
func startMistakesServer(t *testing.T, serving int) *listserver.Server {
	t.Helper()
	const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: NAME, namespace: NS}, spec: {replicas: 3,
  selector: {matchLabels: {app: NAME}}, template: {spec: {containers: [{name: etcd, image: "etcd:v3.6.5", command: [etcd],
  readinessProbe: {httpGet: {path: /readyz, port: 2379}}}]}}}}`
	const pod = `{apiVersion: v1, kind: Pod, metadata: {name: NAME-%d, namespace: NS, labels: {app: NAME},
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: NAME, controller: true}]},
  spec: {containers: [{name: etcd, image: "etcd:v3.6.5", command: [etcd], readinessProbe: {httpGet: {path: /readyz, port: 2379}}}]},
  status: {phase: Running, conditions: [{type: Ready, status: "%s"}], containerStatuses: [{name: etcd, %s}]}}`
	all := []string{set}
	for i := range 3 {
		if i < serving {
			all = append(all, fmt.Sprintf(pod, i, "True", "ready: true, state: {running: {}}"))
		} else {
			all = append(all, fmt.Sprintf(pod, i, "False", "restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}"))
		}
	}
	var objects []string
	for _, key := range [][2]string{{"prod", "plain"}, {"east", "shop"}, {"west", "shop"}} {
		for _, o := range all {
			objects = append(objects, strings.NewReplacer("NS", key[0], "NAME", key[1]).Replace(o))
		}
	}
	for _, name := range []string{"ns", "prod", "east", "west"} {
		objects = append(objects, "{apiVersion: v1, kind: Namespace, metadata: {name: "+name+"}}")
	}
	for _, name := range []string{"standard", "expandable"} {
		objects = append(objects, "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: "+name+"}}")
	}
	objects = append(objects, `{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMemberTask, metadata: {name: roll, namespace: prod},
  spec: {clusterRef: {kind: StatefulSet, name: plain}, config: {rollPods: {}}}, status: {phase: Succeeded}}`)
	s := listserver.Start(t, strings.Join(objects, "\n---\n"))
	s.Refuse("etcdmembers", 0)
	return s
}

// TestMistakes runs each command in testdata/mistakes.txt, and compares what follows the command in that file. To add a
// mistake, add its command and run the test with UPDATE_GOLDEN=1.
func TestMistakes(t *testing.T) {
	const file = "testdata/mistakes.txt"
	transcript, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	kubeconfig := startMistakesServer(t, 3).Kubeconfig(t)
	var got strings.Builder
	for line := range strings.Lines(string(transcript)) {
		if strings.HasPrefix(line, "# ") {
			got.WriteString(line + "\n")
		}
		if command, is := strings.CutPrefix(line, "$ "); is {
			var stdout, stderr clitest.Buffer
			code := plugin(t.Context(), kubeconfig, &stdout, &stderr, strings.Fields(command)...)
			fmt.Fprintf(&got, "%s%s%s[exit code %d]\n\n", line, &stdout, &stderr, code)
			checkSuggestions(t, command, stderr.String())
		}
	}
	checkGolden(t, file, strings.TrimSuffix(got.String(), "\n"))
}

var (
	suggestedCommand = regexp.MustCompile(`(?m)^  (kubectl etcdmember.*)$`)
	neverSuggested   = regexp.MustCompile(` (-y|--yes|--force|--allow-data-loss|--fenced)\b|hunter2`)
)

// checkSuggestions checks the rules that hold for every suggested command.
func checkSuggestions(t *testing.T, typed, answer string) {
	t.Helper()
	for _, match := range suggestedCommand.FindAllStringSubmatch(answer, -1) {
		command := match[1]
		if err := parseCommand(command); err != nil {
			t.Errorf("%s: %q is not valid: %v", typed, command, err)
		}
		if neverSuggested.MatchString(command) {
			t.Errorf("%s: %q gives consent, or shows a secret", typed, command)
		}
		for _, flag := range []string{" -n ", " --context "} {
			isExample := strings.Contains(answer, "or example:\n  "+command+"\n") && !strings.Contains(command, "plain")
			needsNoFlag := isExample || strings.HasSuffix(command, " --help") || flag == " -n " && strings.Contains(command, " -A")
			if strings.Contains(typed, flag) && !strings.Contains(command, flag) && !needsNoFlag {
				t.Errorf("%s: %q lacks%s", typed, command, flag)
			}
		}
	}
}

func TestDeniedLookupsAreSilent(t *testing.T) {
	s := startMistakesServer(t, 3)
	for _, list := range []string{"namespaces", "statefulsets in all namespaces", "etcdmembers in all namespaces"} {
		s.Refuse(list, http.StatusForbidden)
	}
	var stdout, stderr clitest.Buffer
	code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, "status", "plain", "-n", "prdo")
	const want = "error: no etcd cluster plain in namespace prdo\nTo list the clusters in all namespaces:\n  kubectl etcdmember clusters -A\n"
	if code != invocation.ExitError || stderr.String() != want {
		t.Errorf("got exit code %d and %q, want %q", code, &stderr, want)
	}
}

func TestCorrectCommandLooksNothingUp(t *testing.T) {
	s := startMistakesServer(t, 3)
	var stdout, stderr clitest.Buffer
	if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, "status", "plain", "-n", "prod"); code != invocation.ExitOK {
		t.Fatalf("exit code %d: %s", code, &stderr)
	}
	for _, request := range s.Requests() {
		if slices.Contains([]string{"namespaces in all namespaces", "statefulsets in all namespaces"}, request) {
			t.Errorf("got a request for %s", request)
		}
	}
}

func TestRefusalPointsOutMistypedFlag(t *testing.T) {
	kubeconfig := startMistakesServer(t, 3).Kubeconfig(t)
	const command = "\n  kubectl etcdmember roll-volumes plain -n prod "
	for _, tc := range []struct{ flags, reason, want string }{
		{"--storage-class expandible --yes", "StorageClassMissing", "Did you mean expandable?" + command + "--storage-class expandable\n"},
		{"--storage-class gold", "StorageClassMissing", "Set --storage-class to standard or expandable.\n"},
		{"--storage-class standard", "StorageClassMissing", ""},
		{"--size 25", "TooSmall", "A size without a unit is a number of bytes. Did you mean 25Gi?" + command + "--size 25Gi\n"},
		{"--size 25M", "TooSmall", ""},
	} {
		f, _, stderr := clitest.NewFactory(kubeconfig)
		f.Guide = guideFor(f, NewRootCommand(f), strings.Fields("roll-volumes plain -n prod "+tc.flags))
		var p document.TaskPlan
		p.End.Kind, p.End.Reason = string(decision.KindRefuse), tc.reason
		if f.SuggestForRefusal(p); stderr.String() != tc.want {
			t.Errorf("%s: got %q, want %q", tc.flags, stderr, tc.want)
		}
	}
}

func TestReplaceSuggestsOnlyTheOneBrokenMember(t *testing.T) {
	const doctor = "\n  kubectl etcdmember doctor plain -n prod\n"
	for _, tc := range []struct {
		kind    *taskcmd.Type
		serving int
		want    string
	}{
		{taskcmd.NewReplaceType(), 3, "All members are healthy. To check the cluster for other problems:" + doctor},
		{taskcmd.NewReplaceType(), 2, "plain-2 is unhealthy. To see why:" + doctor + "To replace plain-2:\n  kubectl etcdmember replace plain-2 -n prod\n"},
		{taskcmd.NewReplaceType(), 1, sharedflags.FindBrokenMember + doctor},
		{taskcmd.NewRemoveMemberType(), 2, sharedflags.FindBrokenMember + doctor},
	} {
		f, _, _ := clitest.NewFactory(startMistakesServer(t, tc.serving).Kubeconfig(t))
		*f.Config.Namespace = "prod"
		o := taskcmd.NewOptions(f, tc.kind)
		o.Flags, o.AllPods = pflag.NewFlagSet("", pflag.ContinueOnError), true
		if err := o.Reader.Complete([]string{"plain"}); err != nil {
			t.Fatal(err)
		}
		c, err := o.Cluster(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		guide := guideFor(f, NewRootCommand(f), strings.Fields(tc.kind.Task.Command()+" plain -n prod --yes"))()
		if got := suggest.Format(guide.ForError(o.SuggestMember(c, planner.MissingMember(c, tc.kind.Task)))); got != tc.want {
			t.Errorf("%s with %d serving members: got %q, want %q", tc.kind.Task, tc.serving, got, tc.want)
		}
	}
}
