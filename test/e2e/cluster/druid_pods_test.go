package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// druidPods is an etcd that a stand-in for druid has made on the lab.
type druidPods struct {
	*lab.Etcd
	lab     *lab.Lab
	druid   *druid.Lab
	dynamic dynamic.Interface
}

func startDruidPods(t *testing.T, o druid.Options, e druid.EtcdOptions) *druidPods {
	t.Helper()
	l := lab.Get(t)
	p := &druidPods{lab: l, druid: druid.OnLab(t, l, l.Namespace(t), o)}
	var err error
	if p.dynamic, err = dynamic.NewForConfig(l.RESTConfig()); err != nil {
		t.Fatal(err)
	}
	p.Etcd = p.druid.CreateEtcd(t, e)
	p.WaitReady(t)
	return p
}

// get reads an object of the cluster's namespace.
func (p *druidPods) get(ctx context.Context, r schema.GroupVersionResource, name string) (*unstructured.Unstructured, error) {
	return p.dynamic.Resource(r).Namespace(p.Namespace).Get(ctx, name, metav1.GetOptions{})
}

func (p *druidPods) mustGet(t *testing.T, r schema.GroupVersionResource, name string) *unstructured.Unstructured {
	t.Helper()
	o, err := p.get(t.Context(), r, name)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// patchEtcd changes the Etcd.
func (p *druidPods) patchEtcd(t *testing.T, patch string) error {
	t.Helper()
	_, err := p.dynamic.Resource(e2e.Etcds).Namespace(p.Namespace).Patch(t.Context(), p.Name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	return err
}

// said is what druid says of the cluster.
type said struct {
	Generation int64 `json:"-"`
	Conditions []struct{ Type, Status, Reason, Message string }
	Members    []struct{ Name, ID, Role, Status, Reason string }

	ObservedGeneration int64
	LastOperation      struct{ Type, State, Description string }
	LastErrors         []struct{ Code, Description string }
	ReadyReplicas      int64
}

func (s said) condition(kind string) string {
	for _, c := range s.Conditions {
		if c.Type == kind {
			return c.Status + " " + c.Reason
		}
	}
	return ""
}

func (p *druidPods) said(ctx context.Context) (s said, err error) {
	o, err := p.get(ctx, e2e.Etcds, p.Name)
	if err != nil {
		return s, err
	}
	text, err := json.Marshal(o.Object["status"])
	if err != nil {
		return s, err
	}
	s.Generation = o.GetGeneration()
	return s, json.Unmarshal(text, &s)
}

// says waits until druid says something.
func (p *druidPods) says(t *testing.T, what string, is func(said) bool) (s said) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, what, func(ctx context.Context) (err error) {
		if s, err = p.said(ctx); err == nil && !is(s) {
			err = fmt.Errorf("it says %+v", s)
		}
		return err
	})
	return s
}

// wellSaid waits until druid says that all is well and that nothing is left to do.
func (p *druidPods) wellSaid(t *testing.T) {
	t.Helper()
	p.says(t, "druid says that all is well", func(s said) bool {
		return s.condition("Ready") == "True Quorate" && s.condition("AllMembersReady") == "True AllMembersReady" && s.condition("AllMembersUpdated") == "True AllMembersUpdated" &&
			s.condition("ClusterIDMismatch") == "False NoClusterIDMismatchDetected" && s.LastOperation.State == "Succeeded" && s.ObservedGeneration == s.Generation &&
			len(s.Members) == p.Replicas
	})
}

// wantNothingToChange has druid reconcile, and wants the StatefulSet to stay as it is.
func (p *druidPods) wantNothingToChange(t *testing.T) {
	t.Helper()
	before := p.mustGet(t, e2e.StatefulSets, p.Name).GetGeneration()
	e2e.NoError(t, p.patchEtcd(t, `{"metadata":{"annotations":{"`+druid.AnnotationOperation+`":"reconcile"}}}`))
	p.says(t, "druid has reconciled", func(said) bool {
		return p.mustGet(t, e2e.Etcds, p.Name).GetAnnotations()[druid.AnnotationOperation] == ""
	})
	p.wellSaid(t)
	if now := p.mustGet(t, e2e.StatefulSets, p.Name).GetGeneration(); now != before {
		t.Errorf("druid has changed the StatefulSet from generation %d to %d", before, now)
	}
}

// unprotected makes a change that druid's component protection would deny.
func (p *druidPods) unprotected(t *testing.T, change func()) {
	t.Helper()
	annotate := func(value string) {
		e2e.NoError(t, p.patchEtcd(t, `{"metadata":{"annotations":{"`+druid.AnnotationUnprotected+`":`+value+`}}}`))
	}
	annotate(`""`)
	change()
	annotate("null")
}

// snapshot has druid take a snapshot now, full or delta.
func (p *druidPods) snapshot(t *testing.T, kind string) {
	t.Helper()
	o := e2e.ParseObject(t, "{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdOpsTask, metadata: {generateName: snapshot-}, spec: {etcdName: "+p.Name+", config: {onDemandSnapshot: {type: "+kind+"}}}}")
	o, err := p.dynamic.Resource(e2e.OpsTasks).Namespace(p.Namespace).Create(t.Context(), o, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	e2e.WaitFor(t, e2e.Settled, "there is a "+kind+" snapshot", func(ctx context.Context) error {
		now, err := p.get(ctx, e2e.OpsTasks, o.GetName())
		if err != nil {
			return err
		}
		if state, _, _ := unstructured.NestedString(now.Object, "status", "state"); state != "Succeeded" {
			return fmt.Errorf("%v", now.Object["status"])
		}
		return nil
	})
}

// status asks the plugin.
func (p *druidPods) status(t *testing.T, args ...string) (s printer.ClusterStatus) {
	t.Helper()
	r := e2e.Invocation{Kubeconfig: p.lab.Kubeconfig()}.Run(t, append([]string{"status", "etcd/" + p.Name, "-n", p.Namespace, "-o", "json"}, args...)...)
	if err := json.Unmarshal([]byte(r.Stdout), &s); err != nil {
		t.Fatalf("%+v: %v", r, err)
	}
	return s
}

// healthy waits until the plugin says so, by Leases and pods, and by asking the members.
func (p *druidPods) healthy(t *testing.T) {
	t.Helper()
	for _, args := range [][]string{nil, {"--live"}} {
		e2e.Eventually(t, e2e.Settled, func() error {
			if s := p.status(t, args...); s.Verdict != "Healthy" || s.Quorum.Healthy != p.Replicas || len(s.Members) != p.Replicas {
				return fmt.Errorf("status %v: %s, %+v, %+v", args, s.Verdict, s.Quorum, s.Findings)
			}
			return nil
		})
	}
}

// orphan deletes the StatefulSet and leaves its pods.
func (p *druidPods) orphan(t *testing.T) {
	t.Helper()
	propagation := metav1.DeletePropagationOrphan
	if err := p.dynamic.Resource(e2e.StatefulSets).Namespace(p.Namespace).Delete(t.Context(), p.Name, metav1.DeleteOptions{PropagationPolicy: &propagation}); err != nil {
		t.Fatal(err)
	}
}

// holder is what a member's Lease says: its ID, its cluster's, and its role.
func (p *druidPods) holder(ctx context.Context, pod string) (string, error) {
	lease, err := p.lab.Client().CoordinationV1().Leases(p.Namespace).Get(ctx, pod, metav1.GetOptions{})
	if err != nil || lease.Spec.HolderIdentity == nil {
		return "", err
	}
	return *lease.Spec.HolderIdentity, nil
}

// leases are the UIDs of the members' Leases.
func (p *druidPods) leases(t *testing.T) map[string]types.UID {
	t.Helper()
	uids := map[string]types.UID{}
	for _, pod := range p.Pods() {
		uids[pod] = e2e.MustGet[*coordinationv1.Lease](t)(p.lab.Client().CoordinationV1().Leases(p.Namespace).Get(t.Context(), pod, metav1.GetOptions{})).UID
	}
	return uids
}

// uids are those of the members' pods.
func (p *druidPods) uids(t *testing.T) map[string]types.UID {
	t.Helper()
	uids := map[string]types.UID{}
	for _, pod := range p.Pods() {
		uids[pod] = p.GetPod(t, pod).UID
	}
	return uids
}
