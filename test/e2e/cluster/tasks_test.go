package cluster

import (
	"context"
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestTaskCommands: plan, move-leader, roll-pods and roll-volumes as a person types them, on a live cluster, to their ends: what
// is planned is what is done, and what proves the effect is printed.
func TestTaskCommands(t *testing.T) {
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{TLS: true})
	plugin := func(args ...string) e2e.Result {
		t.Helper()
		out := e2e.Invocation{Kubeconfig: r.lab.Kubeconfig()}.Run(t, append(args, "-n", r.namespace())...)
		t.Logf("%s:\n%s%s", strings.Join(args, " "), out.Stdout, out.Stderr)
		return out
	}
	plan := func(code int, args ...string) document.TaskPlan {
		t.Helper()
		var p document.TaskPlan
		out := plugin(append(append([]string{"plan"}, args...), e2e.Patiently, "-o", "json")...)
		if err := json.Unmarshal([]byte(out.Stdout), &p); err != nil || out.Code != code {
			t.Fatalf("%v: %+v", err, out)
		}
		return p
	}
	leader := func() string {
		t.Helper()
		var s printer.ClusterStatus
		out := plugin("status", "main", "--live", e2e.Patiently, "-o", "json")
		if err := json.Unmarshal([]byte(out.Stdout), &s); err != nil || s.Leader == "" {
			t.Fatalf("%v: %+v", err, out)
		}
		return s.Leader
	}
	// kinds are the steps of one name, by their members.
	kinds := func(p document.TaskPlan, name string) string {
		var members []string
		for _, s := range p.Steps {
			if s.Name == name {
				members = append(members, s.Member)
			}
		}
		return strings.Join(members, " ")
	}

	// Who leads comes last; which of the others is first, nobody cares.
	leads := leader()
	p := plan(0, "roll-volumes", "main", "--renew", "--method=rejoin")
	if deleted := strings.Fields(kinds(p, "DeleteClaim")); len(deleted) != 3 || deleted[2] != leads || kinds(p, "TransferLeader") != leads || p.End.Kind != "Done" {
		t.Fatalf("%s leads, and the plan is %+v", leads, p)
	}

	to := "main-0"
	if leads == to {
		to = "main-1"
	}
	if p := plan(0, "move-leader", "main", "--to", to); kinds(p, "TransferLeader") != leads || p.Steps[0].To != to {
		t.Errorf("%+v", p)
	}
	plugin("move-leader", "main", "--to", to, e2e.Patiently, "--yes", "--timeout=2m").Contains(t, 0, "Succeeded", leads+": handing the leadership to "+to)
	if now := leader(); now != to {
		t.Errorf("%s leads, want %s", now, to)
	}
	plugin("move-leader", "main", "--to", to, e2e.Patiently, "--yes").Contains(t, 0, "nothing to do; no task was created")
	plugin("roll-pods", "main", e2e.Patiently, "--yes").Contains(t, 0, "SkipMember", "nothing to do; no task was created")
	plugin("defrag", "main", "main-2", e2e.Patiently, "--yes", "--minimum-free=100").Contains(t, 0, "nothing to do; no task was created")

	before := r.claims(t)
	out := plugin("roll-volumes", "main", "main-2", "--renew", "--soak=1s", e2e.Patiently, "--yes", "--timeout=5m")
	out.Contains(t, 0, "copy, since that is the default", "main-2: copying the data", "main-2: done in ", " (1 of 1 members done)", "Evidence:", "Linearizable reads:", "equal on all members: hash ", "Archives, kept until you delete them:")
	after := r.claims(t)
	for name, c := range before {
		kept := "main-2  RetainVolume  " + c.Spec.VolumeName
		if changed := after[name].UID != c.UID; changed != (name == r.etcd.Claim(2)) || strings.Contains(out.Stdout, kept) != changed {
			t.Errorf("claim %s: UID %s, and before %s", name, after[name].UID, c.UID)
		}
		if name == r.etcd.Claim(2) {
			volume := c.Spec.VolumeName
			t.Cleanup(func() {
				_ = r.lab.Client().CoreV1().PersistentVolumes().Delete(context.Background(), volume, metav1.DeleteOptions{})
			})
		}
	}
	if !regexp.MustCompile(`(?m)^main-2 +Done +\S+ +[0-9a-f]+ +` + r.etcd.Claim(2) + ` +\S+ -> \S+$`).MatchString(out.Stdout) {
		t.Errorf("it is not told what was and what is:\n%s", out.Stdout)
	}
	plugin("rollout", "history", "main").Contains(t, 0, "moveLeader", "rollVolumes", "Succeeded")
	r.wantEqual(t)
}

// TestTaskWithoutAdopt: on a cluster that has never had EtcdMembers or agents, the task's command is the only step.
func TestTaskWithoutAdopt(t *testing.T) {
	t.Parallel()
	a := newAgentPods(t)
	r := &rollingCluster{supervisedPods: &supervisedPods{
		Client: a.dynamic, Namespace: a.namespace, agentPods: a, etcd: a.lab.StartEtcd(t, a.namespace, lab.EtcdOptions{}),
	}}
	r.startController(t)
	before := r.etcd.Leader(t)
	e2e.Invocation{Kubeconfig: r.lab.Kubeconfig()}.Run(t, "move-leader", "main", "-n", r.namespace(), e2e.Patiently, "--yes", "--timeout=3m").
		Contains(t, 0, "etcdmember.druid.gardener.cloud/main-2 created", "Succeeded")
	if r.etcd.Leader(t) == before {
		t.Errorf("%s still leads", before)
	}
}
