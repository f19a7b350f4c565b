//go:build soak

package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

const sizesOfSetAndClaims = "jsonpath={..spec.resources.requests.storage}"

// TestThreeWays has the situations in which a roll changes volumes. Each way gets a new cluster, and a job with the documented roles.
func TestThreeWays(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	arrange := func(want string, start func(*testing.T) *rollingCluster) func(*testing.T, e2e.Way) e2e.Site {
		return func(t *testing.T, way e2e.Way) e2e.Site {
			r := start(t)
			roles := []string{"etcdmember-operator-restricted", "etcdmember-actor"}
			if way == e2e.ByCommand {
				roles[1] = "etcdmember-live"
			}
			j := r.startJob(t, roles...)
			run := func(args ...string) e2e.Result {
				return e2e.Invocation{Kubeconfig: j.kubeconfig}.Run(t, append(args, "-n", j.namespace)...)
			}
			state := func() string {
				got := r.lab.Kubectl(t, "get", "statefulsets,pvc", "-n", j.namespace, "-o", sizesOfSetAndClaims+"{..annotations.etcdmember\\.github\\.io/claims}")
				if got != want {
					t.Errorf("the template and the PVCs request %q, want %q", got, want)
				}
				return got
			}
			return e2e.Site{Client: r.dynamic, Namespace: j.namespace, Kind: v1alpha1.ClusterKindStatefulSet, Run: run, State: state}
		}
	}
	withSize := func(set *appsv1.StatefulSet) {
		set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests[corev1.ResourceStorage] = resource.MustParse("512Mi")
	}
	plain := func(t *testing.T) *rollingCluster { return startRollingPlain(t, lab.Etcd37, withSize) }
	// The first member is always the same one, so that an abort leaves equal clusters.
	withAgents := func(t *testing.T) *rollingCluster {
		r := startRolling(t, lab.EtcdOptions{Mutate: withSize})
		r.plugin(t, "move-leader", "main", "--to=main-2", "--yes", e2e.Patiently).Contains(t, 0)
		return r
	}
	withQuota := func(t *testing.T) *rollingCluster {
		r := plain(t)
		r.lab.Kubectl(t, "create", "quota", "storage", "-n", r.namespace(), "--hard=requests.storage=2300Mi")
		r.lab.Kubectl(t, "wait", "quota/storage", "-n", r.namespace(), `--for=jsonpath={.status.used.requests\.storage}=1536Mi`, "--timeout=2m")
		return r
	}
	all, shrink := []string{"main-0", "main-1", "main-2"}, map[string]string{"size": "320Mi", "soak": "1s"}

	for name, situation := range map[string]e2e.Situation{
		"shrinking": {
			Members: all, Settings: shrink, Arrange: arrange("320Mi 320Mi 320Mi 320Mi", plain),
			Says: []string{"may fill up", "Afterwards: in the StatefulSet's manifest or Helm values, set storage: 320Mi"},
		},
		"one member": {
			Members: all[1:2], Settings: shrink, Arrange: arrange("512Mi 512Mi 320Mi 512Mi", plain),
			Says: []string{"PVC data-main-1 requests 512Mi now", "Afterwards: leave the manifest as it is until you have also rolled main-0 and main-2"},
		},
		"a quota that suffices for one member": {
			Members: all, Settings: map[string]string{"size": "640Mi"}, Arrange: arrange("512Mi 512Mi 512Mi 512Mi", withQuota),
			Code: 3, Says: []string{"Raise that limit to at least 2432Mi"},
		},
		"an abort": {
			Members: all, Settings: map[string]string{"size": "640Mi", "soak": "20s", "method": "Rejoin"}, Arrange: arrange("640Mi 640Mi 512Mi 512Mi", withAgents),
			AbortWhen: func(task *v1alpha1.EtcdMemberTask) bool { return len(steps(task, step.EvictPod)) > 0 },
			Code:      1, Says: []string{"The task has already recreated the StatefulSet, so in the StatefulSet's manifest"},
		},
	} {
		t.Run(name, situation.Try)
	}
}

// TestTrialOnOneMember tries a smaller size on one member of an Etcd, lets the fake etcd-druid reconcile, and rolls the others.
func TestTrialOnOneMember(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, StorageCapacity: "448Mi"})
	j := r.startJob(t, "etcdmember-actor", "etcdmember-operator-restricted")
	sizes := func() string {
		return r.lab.Kubectl(t, "get", "etcds,statefulsets,pvc", "-n", j.namespace, "-o", "jsonpath={..spec.storageCapacity} {..spec.resources.requests.storage}")
	}
	old, _, _ := strings.Cut(sizes(), " ")

	j.run(t, "act roll-volume main-1 --size=320Mi --soak=1s --yes --timeout=10m").Contains(t, 0, "leave the manifest as it is")
	if got, want := sizes(), fmt.Sprintf("%s %[1]s %[1]s 320Mi %[1]s", old); got != want {
		t.Errorf("after the trial, the Etcd, the template and the PVCs request %s, want %s", got, want)
	}
	p.wellSaid(t)
	r.plugin(t, "doctor", "main").Contains(t, 0, "--size "+old, "--size 320Mi")

	j.run(t, "act roll-volume main-0 main-2 --size=320Mi --soak=1s --yes --timeout=10m").Contains(t, 0, "set storageCapacity: 320Mi")
	if got := sizes(); got != "320Mi 320Mi 320Mi 320Mi 320Mi" {
		t.Errorf("at the end, the Etcd, the template and the PVCs request %s", got)
	}
	p.wellSaid(t)

	// The Etcd is deleted during a copy.
	name := r.ask(t, `{"rollVolumes":{"method":"Copy","renew":true}}`, ofEtcd).Name
	r.reaches(t, name, "the copy is retained", func(task *v1alpha1.EtcdMemberTask) bool { return len(steps(task, step.RetainCopy)) > 0 })
	r.lab.Kubectl(t, "delete", "etcd", "main", "-n", j.namespace, "--wait=false")
	if task := r.follow(t, name, e2e.Settled, nil); task.Status.Reason != v1alpha1.TaskReasonClusterGone {
		t.Errorf("the task has ended with %s: %s", task.Status.Reason, task.Status.Message)
	}
	e2e.WaitFor(t, e2e.Settled, "the task's pods and PVCs are gone", func(context.Context) error {
		if owners := r.lab.Kubectl(t, "get", "pods,pvc", "-n", j.namespace, "-o", "jsonpath={..ownerReferences[*].name}"); strings.Contains(owners, name) {
			return fmt.Errorf("the owners are %s", owners)
		}
		return nil
	})
}

// TestRepairHeldMembers runs the command that replace and restore name for members that are fenced with Hold.
func TestRepairHeldMembers(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	j := r.startJob(t, "etcdmember-actor")
	repair := func(command, clear string) {
		t.Helper()
		earlier, ended := r.lab.Kubectl(t, "get", "etcdmembertasks", "-n", j.namespace, "-o", "name"), make(chan e2e.Result, 1)
		go func() { ended <- r.plugin(t, strings.Fields(command+" --yes --timeout=10m")...) }()
		e2e.WaitFor(t, 3*e2e.Settled, "the task names "+clear, func(context.Context) error {
			lines := r.lab.Kubectl(t, "get", "etcdmembertasks", "-n", j.namespace, "-o", `jsonpath={range .items[*]}{.metadata.name} {.status.message}{"\n"}{end}`)
			isAdvised := slices.ContainsFunc(strings.Split(lines, "\n"), func(line string) bool {
				name, message, _ := strings.Cut(line, " ")
				return !strings.Contains(earlier, name) && strings.Contains(message, clear)
			})
			if !isAdvised && len(ended) == 0 {
				return fmt.Errorf("the tasks say: %s", lines)
			}
			return nil
		})
		j.run(t, clear+" --yes").Contains(t, 0)
		(<-ended).Contains(t, 0)
	}
	j.run(t, "act hold main-2 --yes").Contains(t, 0)
	r.plugin(t, "roll-volumes", "main", "--renew", "--yes").Contains(t, 3, "act clear main-2")
	repair("replace main-2 --soak=1s", "act clear main-2")

	file := filepath.Join(t.TempDir(), "main.db")
	r.plugin(t, "snapshot", "main", "--to", file, e2e.Patiently).Contains(t, 0)
	j.run(t, "act hold main --allow-downtime --yes").Contains(t, 0)
	r.life.expectRestored()
	repair("restore main --allow-data-loss --from file="+file, "act clear main-0 main-1 main-2")
}

// TestReplaceBesideOnlyVoter repairs a cluster in which a preStop hook has removed two members whose PVCs were deleted.
func TestReplaceBesideOnlyVoter(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	r.plugin(t, "move-leader", "main", "--to=main-2", "--yes", e2e.Patiently).Contains(t, 0)
	sets := r.lab.Client().AppsV1().StatefulSets(r.namespace())
	e2e.Eventually(t, e2e.Settled, func() error {
		set := e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(t.Context(), "main", metav1.GetOptions{}))
		command := set.Spec.Template.Spec.Containers[0].Command
		command[slices.Index(command, "--initial-cluster-state=new")] = "--initial-cluster-state=existing"
		set.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{Type: appsv1.OnDeleteStatefulSetStrategyType}
		_, err := sets.Update(t.Context(), set, metav1.UpdateOptions{})
		return err
	})
	client := r.etcd.Client(t, "main-2")
	for _, m := range e2e.MustGet[*clientv3.MemberListResponse](t)(client.MemberList(t.Context())).Members {
		if m.Name != "main-2" {
			e2e.Eventually(t, e2e.Settled, func() error {
				_, err := client.MemberRemove(t.Context(), m.ID)
				return err
			})
		}
	}
	r.lab.Kubectl(t, "delete", "pvc/data-main-0", "pvc/data-main-1", "pod/main-0", "pod/main-1", "-n", r.namespace(), "--wait=false")
	e2e.WaitFor(t, e2e.Settled, "the members have new PVCs", func(context.Context) error {
		if got := r.lab.Kubectl(t, "get", "pvc", "-n", r.namespace(), "-o", "jsonpath={..deletionTimestamp}{..status.phase}"); got != "Bound Bound Bound" {
			return fmt.Errorf("the PVCs are %s", got)
		}
		return nil
	})
	for _, member := range []string{"main-0", "main-1"} {
		run := r.plugin(t, "replace", member, "--yes", "--soak=1s", "--timeout=5m", e2e.Patiently)
		t.Log(run.Stderr, run.Stdout)
		run.Contains(t, 0)
	}
	r.wantEqual(t)
}
