package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func printed(t *testing.T, r health.Report) string {
	t.Helper()
	var b strings.Builder
	if err := printer.WriteFindings(&b, []health.Report{r}, printer.StatusOptions{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// TestVariants changes a situation into others of its kind.
func TestVariants(t *testing.T) {
	all := inputs(t)
	unschedulable := func(said string) func(*model.Cluster) {
		return func(c *model.Cluster) {
			c.Set.Value.UpdateStrategy = "OnDelete"
			c.Members[1].VolumeNodes, c.Members[1].PodState.Value.Message = nil, "0/3 nodes are available: "+said+". preemption: not helpful."
		}
	}
	onlyNode := func(n model.Node) func(*model.Cluster) {
		return func(c *model.Cluster) { c.Members[1].VolumeNodes = []model.Node{n} }
	}
	event := func(reason, message string) func(*model.Cluster) {
		return func(c *model.Cluster) {
			m, e := &c.Members[2], model.Event{Reason: reason, Message: message, Last: present}
			m.AttachedTo, m.Events, m.PodState.Value.Trouble = model.Node{}, []model.Event{e}, e
		}
	}
	each := func(change func(*model.Member)) func(*model.Cluster) {
		return func(c *model.Cluster) {
			for i := range c.Members {
				change(&c.Members[i])
			}
		}
	}
	// excluded is a rolling update whose new template excludes the node of the second member's volume.
	excluded := func(change func(*model.Cluster)) func(*model.Cluster) {
		return func(c *model.Cluster) {
			unschedulable("1 node(s) didn't match Pod's node affinity/selector, 2 node(s) didn't match PersistentVolume's node affinity")(c)
			c.Set.Value.UpdateStrategy, c.Set.Value.CurrentRevision, c.Set.Value.UpdateRevision = "RollingUpdate", "old", "new"
			for i, revision := range []string{"old", "new", "new"} {
				c.Members[i].PodState.Value.RevisionHash = revision
			}
			change(c)
		}
	}
	unreached := func(readyFor time.Duration) func(*model.Cluster) {
		return func(c *model.Cluster) {
			m := &c.Members[0]
			m.HasEtcdMember, m.PodState.Value.ReadySince = true, present.Add(-readyFor)
			m.Published = model.Known(present, model.SourceObserver, present)
			m.Heartbeat = m.Published
			m.Ready = model.Known(model.Condition{Status: "Unknown", Reason: "NotAnswering", Message: "timeout"}, model.SourceObserver, present)
		}
	}
	const pending, attached = "disk-pressure", "volume-still-attached"
	for name, tc := range map[string]struct {
		of        string
		change    func(*model.Cluster)
		want, not string
	}{
		"too little memory":                           {pending, unschedulable("1 Insufficient memory, 2 node(s) had volume node affinity conflict"), "next: free memory on a node", "preemption"},
		"anti-affinity":                               {pending, unschedulable("1 node(s) had untolerated taint {control-plane: }, 2 node(s) didn't match pod anti-affinity rules"), "next: add a node, or move other pods", "toleration"},
		"the template excludes the node":              {pending, excluded(func(*model.Cluster) {}), "etcd-main-1 etcd-main-0 --method rejoin --renew", "etcdmember replace"},
		"and the PVCs differ from their template":     {pending, excluded(func(c *model.Cluster) { c.ClaimIntent.Size = 1 << 30 }), "etcdmember replace etcd/etcd-main etcd-main-1", "rejoin"},
		"and the template is old":                     {pending, excluded(func(c *model.Cluster) { c.Set.Value.CurrentRevision = "new" }), "Keep the PVC", "on purpose"},
		"and undoing that would stop a second member": {pending, excluded(func(*model.Cluster) {}), "Do not change pods in the Etcd resource under RollingUpdate, which would stop etcd-main-2", "OnDelete"},
		"and the Pending pod is replaced first": {pending, excluded(func(c *model.Cluster) {
			c.Members[1].PodState, c.Members[2].PodState = c.Members[2].PodState, c.Members[1].PodState
		}), "let the pod run there", "would stop"},
		"and a StatefulSet can have OnDelete": {pending, excluded(func(c *model.Cluster) {
			c.Key.Kind, c.Set.Value.Owner = model.KindStatefulSet, ""
		}), "set updateStrategy to OnDelete until", "Etcd resource"},
		"and another member is down": {pending, excluded(func(c *model.Cluster) {
			c.Members[2].PodState.Value = c.Members[1].PodState.Value
		}), "add a node where the volume is", "on purpose"},
		"the controller cannot reach a new pod": {pending, unreached(10 * time.Second), "only just become ready", "network policies"},
		"the controller cannot reach a pod":     {pending, unreached(time.Hour), "Check the network policies", "only just become ready"},
		"a taint alone":                         {pending, unschedulable("3 node(s) had untolerated taint {dedicated: db}"), "does not tolerate taint dedicated", "describe pod"},
		"its only node is cordoned":             {pending, onlyNode(model.Node{Name: "b", Ready: "True", Leaving: true}), "kubectl uncordon b", "describe pod"},
		"its only node is silent":               {pending, onlyNode(model.Node{Name: "b", Ready: "Unknown"}), "bring node b back", "restore"},
		"its class does not exist": {pending, func(c *model.Cluster) {
			claim := &c.Members[1].Claim.Value
			claim.Phase, claim.StorageClass, claim.Trouble = "Pending", "fast", model.Event{Reason: "ProvisioningFailed", Message: `storageclass.storage.k8s.io "fast" not found`}
		}, "next: create storage class fast", "describe pod"},
		"attached to an unknown node": {attached, event("FailedAttachVolume", "Multi-Attach error for volume"), "kubectl get volumeattachments", "kubectl taint"},
		"no mount":                    {attached, event("FailedMount", "MountVolume.MountDevice failed: driver name x not found"), "can't be mounted on node rack2-n4", "describe pod"},
		"no network":                  {attached, event("FailedCreatePodSandBox", "no IP addresses available"), "check the network plugin", "describe pod"},
		"a budget that allows nothing": {"two-budgets", each(func(m *model.Member) { m.Budgets.Value = []model.PodBudget{{Name: "all", Never: true}} }),
			"kubectl patch pdb all", "delete pdb"},
		"pressure on a member that serves": {"two-budgets", func(c *model.Cluster) {
			c.Members[0].Node.Value.Trouble = model.Condition{Type: "MemoryPressure", Status: "True"}
		}, "WARNING QuorumAtRisk: vault-etcd-0: node blue-1 has had MemoryPressure", "Healthy"},
		"each is a cluster of its own": {"all-on-one-node", each(func(m *model.Member) { m.PodState.Value.Alone = true }), "3 independent single members", "Healthy"},
		"all are proxies":              {"all-on-one-node", each(func(m *model.Member) { m.PodState.Value.Proxy = true }), "Unknown. this is etcd's gRPC proxy", "quorum"},
		"one restart some hours ago": {"ready-between-oom-kills", each(func(m *model.Member) {
			c := &m.Restarted[0]
			c.Restarts, c.Last = 1, model.Termination{Reason: "Error", ExitCode: 1, Time: present.Add(-5 * time.Hour)}
		}), "NOTICE ContainerRestarts", "Degraded"},
		"the pods are new, and the claims are old": {"new-permission-denied", each(func(m *model.Member) { m.Claim.Value.Created = present.Add(-1000 * time.Hour) }),
			"no quorum", "never formed"},
		"two volumes are lost in the first hour": {"new-permission-denied", func(c *model.Cluster) {
			for _, m := range []*model.Member{&c.Members[1], &c.Members[2]} {
				m.Claim.Value.Created, m.PodState.Value.Created = present.Add(-time.Minute), present.Add(-time.Minute)
			}
		}, "the PVCs of routes-etcd-1, routes-etcd-2 were created 1m ago", "never formed"},
		"scaled down to one": {"two-budgets", func(c *model.Cluster) {
			c.LooseClaims, c.Members, c.Wanted.Value = []model.Claim{c.Members[1].Claim.Value, c.Members[2].Claim.Value}, c.Members[:1], 1
			p := &c.Members[0].PodState.Value
			p.Ready, p.ContainersReady, p.Etcd.Ready, p.ReadySince = "False", "False", false, present.Add(-time.Hour)
		}, "kubectl scale statefulset vault-etcd --replicas=3", "restore"},
		"scaled down to one, which lists the others": {"two-budgets", func(c *model.Cluster) {
			live := model.Live{Reached: true, ServeErr: "no leader"}
			for _, m := range c.Members {
				live.List = append(live.List, model.Listed{ID: m.Name[len(m.Name)-1:], Name: m.Name})
			}
			c.LooseClaims, c.Members, c.Wanted.Value = []model.Claim{c.Members[1].Claim.Value, c.Members[2].Claim.Value}, c.Members[:1], 1
			c.Members[0].ID, c.Members[0].Live = model.Known("0", model.SourceLive, present), model.Known(live, model.SourceLive, present)
		}, "kubectl scale statefulset vault-etcd --replicas=3", "remove-member"},
		"the template forces a new cluster": {"two-budgets", func(c *model.Cluster) { c.Set.Value.ForcesNewCluster = true },
			"WARNING BootstrapsAgain: etcd starts with --force-new-cluster", ": Healthy"},
		"a claim waits to grow": {"two-budgets", func(c *model.Cluster) {
			c.Members[0].Claim.Value.NeedsPod, c.Members[0].Claim.Value.NeedsPodSince = true, present.Add(-time.Hour)
		}, "FileSystemResizePending", "restore"},
		"the pod of a Deployment crashes": {"deployment-without-volume", func(c *model.Cluster) {
			p := &c.Members[0].PodState.Value
			p.Ready, p.ContainersReady, p.Etcd.Ready, p.Etcd.State = "False", "False", false, "Waiting"
		}, "Unhealthy.", "may be lost"},
		"a pod of druid has no agent": {pending, func(c *model.Cluster) {
			c.Members[1].HasEtcdMember, c.Members[1].PodState, c.Members[1].NoPod = true, model.Fact[model.Pod]{}, true
		}, "check etcdmember-controller", "-c agent"},
		"the members were asked already": {"two-budgets", each(func(m *model.Member) {
			m.Live = model.Known(model.Live{Err: "timeout"}, model.SourceLive, present)
		}), "find out whether the unknown members serve", "--live"},
	} {
		t.Run(name, func(t *testing.T) {
			in := all[slices.IndexFunc(all, func(in input) bool { return in.name == "cases/"+tc.of })]
			in.Cluster = shifted(in.Cluster, 0)
			tc.change(&in.Cluster)
			if got := printed(t, in.judge()); !strings.Contains(got, tc.want) || strings.Contains(got, tc.not) {
				t.Errorf("the answer must have %q, and not %q:\n%s", tc.want, tc.not, got)
			}
		})
	}
}

// TestEtcdOutsideOfPods: what only leads to an etcd is named, with the command that asks its members.
func TestEtcdOutsideOfPods(t *testing.T) {
	pod := func(command string) string {
		return "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: kube-system}, spec: {containers: [{name: c, command: [" + command + "]}]}}"
	}
	for objects, want := range map[string]string{
		pod(`kube-apiserver, "--etcd-servers=https://a:2379,https://b:2379", --etcd-cafile=/ca, --etcd-certfile=/crt, --etcd-keyfile=/key`): "--endpoints https://a:2379,https://b:2379 --cacert /ca --cert /crt --key /key",
		pod(`etcd, grpc-proxy, start, "--endpoints=http://a:2379"`):                                                                         "pod p is not a member, but a proxy",
		`{apiVersion: v1, kind: Node, metadata: {name: cp, labels: {node-role.kubernetes.io/control-plane: ""}},
  status: {nodeInfo: {osImage: Talos (v1.9.0)}, conditions: [{type: Ready, status: "True"}]}}`: "talosctl etcd status",
	} {
		set, err := source.ReadFiles([]string{"-"}, strings.NewReader("---\n"+objects))
		if err != nil {
			t.Fatal(err)
		}
		c, found := set.Outside("")
		if _, elsewhere := set.Outside("other"); !found || elsewhere {
			t.Fatalf("found %t, and in another namespace %t: %s", found, elsewhere, objects)
		}
		if got := printed(t, health.Judge(c, health.Options{Now: present, Offline: true})); !strings.Contains(got, want) || !strings.Contains(got, ": Unknown. ") || strings.Contains(got, "quorum") {
			t.Errorf("want Unknown and %q:\n%s", want, got)
		}
	}
}
