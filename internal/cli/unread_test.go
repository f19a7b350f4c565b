package cli

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// plugin runs the plugin against a server.
func plugin(ctx context.Context, kubeconfig string, stdout, stderr *clitest.Buffer, args ...string) int {
	f := &invocation.Factory{
		In: strings.NewReader(""), Out: stdout, ErrOut: stderr,
		Config: genericclioptions.NewConfigFlags(true), Now: time.Now,
	}
	*f.Config.KubeConfig = kubeconfig
	return Main(ctx, f, args)
}

// TestNotReadIsNotAbsent: a cluster is not reported as absent if objects that could show it can't be read.
func TestNotReadIsNotAbsent(t *testing.T) {
	tests := map[string]struct {
		objects string
		refused []string
		empty   []string
		args    string
		code    int
		stderr  string
	}{
		"nothing may be listed": {
			refused: []string{"etcdmembers", "etcds", "statefulsets", "leases"}, args: "status main",
			code: 2, stderr: "error: can't list EtcdMembers in namespace ns: etcdmembers is refused; request the permission from an administrator",
		},
		"EtcdMembers are unread": {
			objects: clitest.ASet, refused: []string{"etcdmembers"}, args: "status nosuch",
			code: 2, stderr: "error: can't check whether etcd cluster nosuch exists in namespace ns: can't list EtcdMembers in namespace ns: etcdmembers is refused; request the permission from an administrator",
		},
		"Etcds are unread": {
			objects: clitest.ASet, refused: []string{"etcds"}, args: "status nosuch",
			code: 2, stderr: "error: can't check whether etcd cluster nosuch exists in namespace ns: can't list Etcds in namespace ns: etcds is refused; request the permission from an administrator",
		},
		"StatefulSets are unread": {
			objects: clitest.AnEtcd, refused: []string{"statefulsets"}, args: "status sts/nosuch",
			code: 2, stderr: "error: can't check whether etcd cluster sts/nosuch exists in namespace ns: can't list StatefulSets in namespace ns: statefulsets is refused; request the permission from an administrator",
		},
		"StatefulSets tell of no Etcd": {
			objects: clitest.AnEtcd, refused: []string{"statefulsets"}, args: "status etcd/nosuch",
			code: 2, stderr: "error: no etcd cluster etcd/nosuch in namespace ns",
		},
		"all was read": {
			objects: clitest.AnEtcd + clitest.ASet, args: "status nosuch",
			code: 2, stderr: "error: no etcd cluster nosuch in namespace ns",
		},
		"no EtcdMembers, and Etcds may not be listed": {
			refused: []string{"etcds"}, empty: []string{"etcdmembers"}, args: "status",
			code: 2, stderr: "error: can't list Etcds in namespace ns: etcds is refused; request the permission from an administrator",
		},
		"no Etcds, and EtcdMembers may not be listed": {
			refused: []string{"etcdmembers"}, empty: []string{"etcds"}, args: "status",
			code: 2, stderr: "error: can't list EtcdMembers in namespace ns: etcdmembers is refused; request the permission from an administrator",
		},
		"there are none": {
			empty: []string{"etcds", "etcdmembers"}, args: "status",
			code: 0, stderr: "No resources found in ns namespace.\n",
		},
		"what must be named": {
			objects: clitest.ASet + clitest.APod, empty: []string{"etcds", "etcdmembers"}, args: "status",
			code: 0, stderr: "No resources found in ns namespace.\nnote: If a StatefulSet runs etcd but was not recognized, name the StatefulSet: kubectl etcdmember status sts/NAME -n ns\n",
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := listserver.Start(t, tc.objects)
			for _, r := range tc.refused {
				s.Refuse(r, http.StatusForbidden)
			}
			for _, r := range tc.empty {
				s.Refuse(r, 0)
			}
			var stdout, stderr clitest.Buffer
			code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, strings.Fields(tc.args)...)
			if code != tc.code || !strings.Contains(stderr.String(), tc.stderr) || strings.Contains(stdout.String()+stderr.String(), "No resources") != strings.HasPrefix(tc.stderr, "No resources") {
				t.Errorf("exit code %d, stdout %q, stderr %q, want %d and %q", code, &stdout, &stderr, tc.code, tc.stderr)
			}
		})
	}
}

// TestWatchThroughAnOutage: a cluster that can't be read any more is not said to be gone.
func TestWatchThroughAnOutage(t *testing.T) {
	for _, args := range []string{"status -w", "status main -w"} {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			s := listserver.Start(t, clitest.AnEtcd+clitest.EtcdsSet())
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			var stdout, stderr clitest.Buffer
			done := make(chan int)
			go func() { done <- plugin(ctx, s.Kubeconfig(t), &stdout, &stderr, strings.Fields(args)...) }()
			stdout.Await(t, "etcd/main: ")
			s.Refuse("etcds", http.StatusForbidden)
			stderr.Await(t, "etcds is refused; request the permission from an administrator, or use another user with --context or --as; retrying")
			s.Stop()
			stderr.Await(t, "connection refused")
			cancel()
			if code := <-done; code != invocation.ExitInterrupted {
				t.Errorf("exit code %d", code)
			}
			for _, never := range []string{"no longer exists", "there is no", "no etcd cluster", "No resources"} {
				if strings.Contains(stdout.String()+stderr.String(), never) {
					t.Errorf("what could not be read is %q:\n%s\n%s", never, &stdout, &stderr)
				}
			}
		})
	}
}

// TestNamedByItsStatefulSet: an Etcd's StatefulSet names the Etcd's cluster, or itself where Etcds can't be read; and a plain
// StatefulSet's member can be described.
func TestNamedByItsStatefulSet(t *testing.T) {
	tests := map[string]struct {
		objects string
		refused string
		args    string
		stdout  string
	}{
		"the Etcd's":                     {objects: clitest.AnEtcd + clitest.EtcdsSet() + clitest.APod, args: "status sts/main -o name", stdout: "etcd.druid.gardener.cloud/main\n"},
		"StatefulSets may not be listed": {objects: clitest.AnEtcd + clitest.EtcdsSet() + clitest.APod, refused: "statefulsets", args: "status sts/main -o name", stdout: "etcd.druid.gardener.cloud/main\n"},
		"Etcds may not be listed":        {objects: clitest.AnEtcd + clitest.EtcdsSet() + clitest.APod, refused: "etcds", args: "status sts/main -o jsonpath={.metadata.name}{.members[*].name}{.members[*].podStatus.phase}", stdout: "mainmain-0"},
		"a plain one's":                  {objects: clitest.ASet + clitest.APod, args: "status main -o name", stdout: "statefulset.apps/main\n"},
		"a plain one's member":           {objects: clitest.ASet + clitest.APod, args: "describe main-0", stdout: "sts/main"},
		"a plain one's timeline":         {objects: clitest.ASet + clitest.APod, args: "timeline sts/main main-0 -o jsonpath={.kind}", stdout: "TransitionList"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := listserver.Start(t, tc.objects)
			if tc.refused != "" {
				s.Refuse(tc.refused, http.StatusForbidden)
			}
			var stdout, stderr clitest.Buffer
			if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, strings.Fields(tc.args)...); code != 0 || !strings.Contains(stdout.String(), tc.stdout) {
				t.Errorf("exit code %d, stdout %q, stderr %q, want %q", code, &stdout, &stderr, tc.stdout)
			}
		})
	}
}

// TestWatchPrintsOnce: what could not be read is told once, and again when it is something else; what was found counts as a change.
func TestWatchPrintsOnce(t *testing.T) {
	t.Parallel()
	s := listserver.Start(t, clitest.AnEtcd+clitest.EtcdsSet()+clitest.APod)
	s.Refuse("pods", http.StatusForbidden)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var stdout, stderr clitest.Buffer
	done := make(chan int)
	go func() { done <- plugin(ctx, s.Kubeconfig(t), &stdout, &stderr, "status", "-w") }()
	const refused = "warning: Pods in namespace ns: can't be listed"
	stderr.Await(t, refused)
	// The first request may belong to a round that began earlier. The third proves that the second round has printed its result.
	awaitWholeRound := func() {
		s.Requests()
		for seen := 0; seen < 3; time.Sleep(50 * time.Millisecond) {
			for _, r := range s.Requests() {
				if r == "etcds in ns" { // listed once in each
					seen++
				}
			}
		}
	}
	awaitWholeRound()
	if n := strings.Count(stderr.String(), refused); n != 1 {
		t.Errorf("it is told %d times:\n%s", n, &stderr)
	}
	s.Refuse("persistentvolumeclaims", http.StatusForbidden)
	stderr.Await(t, "warning: PersistentVolumeClaims in namespace ns: can't be listed")
	s.Refuse("pods", 0)
	awaitWholeRound()
	s.Refuse("pods", http.StatusForbidden)
	awaitWholeRound()
	if n := strings.Count(stderr.String(), refused); n != 2 {
		t.Errorf("it was well in between, and is told %d times:\n%s", n, &stderr)
	}
	cancel()
	<-done
}

// TestMemberOrCluster: who names the one where the other is asked for is told what it is.
func TestMemberOrCluster(t *testing.T) {
	const member = "apiVersion: druid.gardener.cloud/v1alpha1\nkind: EtcdMember\nmetadata: {name: main-0, namespace: ns}\nspec: {clusterRef: {kind: StatefulSet, name: main}}\n---\n"
	const isMember = "error: main-0 is a member of sts/main, not a cluster\nFor the whole cluster:\n"
	for objects, what := range map[string]string{clitest.ASet + clitest.APod: "a plain StatefulSet", clitest.ASet + clitest.APod + member: "one with EtcdMembers"} {
		s := listserver.Start(t, objects)
		for args, want := range map[string]string{
			"status main-0":      isMember,
			"status main-0 -A":   isMember,
			"doctor main-0":      isMember,
			"plan defrag main-0": isMember,
			"status sts/main-0":  "error: no etcd cluster sts/main-0 in namespace ns\n",
			"status main-7":      "error: no etcd cluster main-7 in namespace ns\n",
			"describe main":      "error: main is a cluster, not a member\n",
			"describe sts/main":  "error: sts/main is a cluster, not a member\n",
			"describe other":     "error: no member other in namespace ns\n",
		} {
			var stdout, stderr clitest.Buffer
			if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, strings.Fields(args)...); code != invocation.ExitError || stdout.String() != "" || !strings.HasPrefix(stderr.String(), want) {
				t.Errorf("%s, %s: exit code %d, stdout %q, stderr %q, want %q", what, args, code, &stdout, &stderr, want)
			}
		}
	}
}
