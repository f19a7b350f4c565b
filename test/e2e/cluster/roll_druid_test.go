package cluster

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// startRollingDruid starts an etcd that the stand-in for druid runs, with our controller beside it. Its objects are protected
// as druid's webhook does it.
func startRollingDruid(t *testing.T, e druid.EtcdOptions) (*rollingCluster, *druidPods) {
	t.Helper()
	l := lab.Get(t)
	e2e.Install(t, l)
	p := startDruidPods(t, druid.Options{AutoReconcile: true, Timing: druid.Fast(), Logf: t.Logf}, e)
	if err := druid.Protect(t.Context(), l.RESTConfig(), p.Namespace); err != nil {
		t.Fatal(err)
	}
	r := &rollingCluster{supervisedPods: &supervisedPods{
		Client: p.dynamic, Namespace: p.Namespace,
		agentPods: &agentPods{lab: l, namespace: p.Namespace, pods: p.Pods(), dynamic: p.dynamic},
		etcd:      p.Etcd,
	}}
	r.secrets = []string{p.Name + "-client", p.Name + "-ca"}
	r.startController(t)
	e2e.WaitFor(t, e2e.Settled, "the controller has made an EtcdMember of each replica", func(ctx context.Context) error {
		for _, pod := range p.Pods() {
			if _, err := r.get(ctx, pod); err != nil {
				return err
			}
		}
		return nil
	})
	p.wellSaid(t)
	r.startWitness(t)
	return r, p
}

func ofEtcd(task *v1alpha1.EtcdMemberTask) { task.Spec.ClusterRef.Kind = "Etcd" }

// TestRollDruid rolls the volumes of an Etcd to another size, for which its StatefulSet is made anew while druid is suspended. The
// soak also makes them anew as they are, and completes a change of the Etcd at which druid has failed.
func TestRollDruid(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakRolls)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard})
	record := func() *history.Recorder {
		cluster := history.Cluster{TLS: p.TLSConfig(t), Dialer: r.lab.Dial}
		for _, pod := range p.Pods() {
			cluster.Endpoints = append(cluster.Endpoints, p.Endpoint(pod))
		}
		return e2e.Record(t, cluster)
	}
	type druidRoll struct {
		name, config, size string
		etcdFirst          bool
	}
	rolls := []druidRoll{{name: "another size", config: `{"rollVolumes": {"method": "Rejoin", "size": "384Mi", "soak": "1s"}}`, size: "384Mi"}}
	if e2e.Soaking() {
		rolls = append(rolls,
			druidRoll{name: "anew", config: `{"rollVolumes": {"method": "Rejoin", "renew": true, "soak": "1s"}}`, size: "384Mi"},
			druidRoll{name: "storageCapacity was changed first", config: `{"rollVolumes": {"method": "Rejoin", "size": "448Mi", "soak": "1s"}}`, size: "448Mi", etcdFirst: true})
	}
	for _, roll := range rolls {
		t.Run(roll.name, func(t *testing.T) {
			if roll.etcdFirst {
				e2e.NoError(t, p.patchEtcd(t, `{"spec":{"storageCapacity":"`+roll.size+`"}}`))
				p.says(t, "druid fails to change the claim template", func(s said) bool { return s.LastOperation.State == "Error" })
			}
			before, recorder := r.claims(t), record()
			suspended := false
			task := r.follow(t, r.ask(t, roll.config, ofEtcd).Name, 8*time.Minute, func(*v1alpha1.EtcdMemberTask) {
				_, is := p.mustGet(t, e2e.Etcds, p.Name).GetAnnotations()[druid.AnnotationSuspend]
				suspended = suspended || is
			})
			evidence(t, task)
			r.wantRolled(t, task, before, "lab-standard", roll.size)
			if !suspended {
				t.Error("druid was not suspended")
			}
			for name := range p.mustGet(t, e2e.Etcds, p.Name).GetAnnotations() {
				if strings.Contains(name, "suspend") || name == druid.AnnotationUnprotected {
					t.Errorf("the Etcd still has annotation %s", name)
				}
			}
			r.wantHistory(t, recorder, 1)
			// Released, druid finds nothing to change.
			ids := map[string]string{}
			for _, pod := range p.Pods() {
				ids[pod] = string(p.GetPod(t, pod).UID)
			}
			p.wellSaid(t)
			for _, pod := range p.Pods() {
				if now := string(p.GetPod(t, pod).UID); now != ids[pod] {
					t.Errorf("%s was replaced after the roll", pod)
				}
			}
		})
	}
	t.Run("rejoining on another class is refused", func(t *testing.T) {
		task := r.follow(t, r.ask(t, `{"rollVolumes": {"storageClassName": "lab-expandable", "method": "Rejoin"}}`, ofEtcd).Name, e2e.Settled, nil)
		if task.Status.Phase != v1alpha1.TaskRejected || task.Status.Reason != v1alpha1.TaskReasonImmutable {
			t.Errorf("the task is %s: %s: %s", task.Status.Phase, task.Status.Reason, task.Status.Message)
		}
	})
	// As in the state that was captured: the sidecar of one member hangs, its Lease has no holder any more.
	t.Run("a short list of members is refused", func(t *testing.T) {
		victim := p.Pods()[2]
		frozen := r.lab.Freeze(t, p.Namespace, victim, druid.BackupRestoreContainer)
		if err := p.patchEtcd(t, `{"metadata":{"annotations":{"`+druid.AnnotationUnprotected+`":""}}}`); err != nil {
			t.Fatal(err)
		}
		e2e.WaitFor(t, e2e.Settled, "the Lease has no holder", func(ctx context.Context) error {
			_, err := r.lab.Client().CoordinationV1().Leases(p.Namespace).Patch(ctx, victim, types.MergePatchType, []byte(`{"spec":{"holderIdentity":null}}`), metav1.PatchOptions{})
			return err
		})
		p.says(t, "druid lists two members", func(s said) bool { return len(s.Members) == 2 })
		sets := r.lab.Client().AppsV1().StatefulSets(p.Namespace)
		set, err := sets.Get(t.Context(), p.Name, metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		task := r.follow(t, r.ask(t, `{"rollVolumes": {"size": "512Mi", "soak": "1s"}}`, ofEtcd).Name, e2e.Settled, nil)
		if task.Status.Phase != v1alpha1.TaskRejected || task.Status.Reason != v1alpha1.TaskReasonStatusMembersShort || !strings.Contains(task.Status.Message, "2 of 3 members") {
			t.Errorf("the task is %s: %s: %s", task.Status.Phase, task.Status.Reason, task.Status.Message)
		}
		if now, err := sets.Get(t.Context(), p.Name, metav1.GetOptions{}); err != nil || now.UID != set.UID {
			t.Error(fmt.Errorf("the StatefulSet was touched: %w", err))
		}
		frozen.Heal(t)
	})
}
