package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestDruidStandIn has the stand-in for druid do what druid was observed to do.
func TestDruidStandIn(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	p := startDruidPods(t, druid.Options{AutoReconcile: true, Timing: druid.Fast()}, druid.EtcdOptions{
		Name: "etcd-main", StorageClass: lab.ClassStandard, Backups: true,
	})

	e2e.Step(t, "all is well", func(t *testing.T) {
		p.wellSaid(t)
		p.healthy(t)
		p.says(t, "there are backups", func(s said) bool { return s.condition("BackupReady") == "True BackupSucceeded" })
	})
	e2e.Step(t, "the objects are druid's", p.compareObjects)
	e2e.Step(t, "what can't be changed", func(t *testing.T) {
		for patch, want := range map[string]string{
			`{"spec":{"storageClass":"lab-expandable"}}`: "storageClass is an immutable field",
			`{"spec":{"storageClass":null}}`:             "storageClass field cannot be added or removed dynamically",
			`{"spec":{"volumeClaimTemplate":"data"}}`:    "volumeClaimTemplate field cannot be added or removed",
			`{"spec":{"memberNamePrefix":"a"}}`:          "memberNamePrefix is an immutable field",
		} {
			if err := p.patchEtcd(t, patch); !apierrors.IsInvalid(err) || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v: want %q", patch, err, want)
			}
		}
	})
	e2e.Step(t, "snapshots on demand", p.snapshots)
	e2e.Step(t, "more storage is forbidden, and a StatefulSet that has vanished has it", p.moreStorage)
	e2e.Step(t, "a member's volume is lost", p.loseVolume)
	e2e.Step(t, "a StatefulSet that has vanished has as many replicas as there are members in the status", p.membersShort)
}

// compareObjects compares what the stand-in has made with what druid had made.
func (p *druidPods) compareObjects(t *testing.T) {
	for _, captured := range e2e.ReadDump(t, "01-healthy-3", p.Namespace, time.Now()) {
		name, resource := captured.GetName(), schema.GroupVersionResource{}
		if !strings.HasPrefix(name, "etcd-main") {
			continue
		}
		for _, l := range e2e.Loadable {
			if l.Kind == captured.GetKind() && l.Namespaced {
				resource = l.Resource
			}
		}
		if resource.Resource == "" {
			continue
		}
		t.Run(captured.GetKind()+" "+name, func(t *testing.T) {
			made := p.mustGet(t, resource, name)
			want, got := shape(t, captured), shape(t, made)
			if d := cmp.Diff(want, got); d != "" {
				t.Errorf("(-druid +stand-in):\n%s", d)
			}
		})
	}
}

// shape is what of an object doesn't depend on where and when it was made.
func shape(t *testing.T, o *unstructured.Unstructured) map[string]any {
	t.Helper()
	field := func(path ...string) any {
		v, found, err := unstructured.NestedFieldNoCopy(o.Object, path...)
		if err != nil || !found {
			return nil
		}
		return v
	}
	var owners []string
	for _, r := range o.GetOwnerReferences() {
		owners = append(owners, fmt.Sprintf("%s %s %s %t", r.APIVersion, r.Kind, r.Name, *r.Controller))
	}
	labels := o.GetLabels()
	for _, own := range []string{"gardener.cloud/role", "controller-revision-hash", "topology.kubernetes.io/region", "topology.kubernetes.io/zone", "app"} {
		delete(labels, own)
	}
	s := map[string]any{"owners": owners, "labels": labels, "finalizers": o.GetFinalizers()}
	switch o.GetKind() {
	case "Etcd":
		s["labels"] = nil
		status := field("status").(map[string]any)
		var keys, conditions []string
		for k := range status {
			keys = append(keys, k)
		}
		slices.Sort(keys)
		for _, c := range status["conditions"].([]any) {
			c := c.(map[string]any)
			conditions = append(conditions, fmt.Sprint(c["type"], " ", c["status"], " ", c["reason"], " ", c["message"]))
		}
		var members []any
		leaders := 0
		for _, m := range status["members"].([]any) {
			m := m.(map[string]any)
			if m["role"] == "Leader" {
				leaders++
			}
			delete(m, "role")
			m["id"], m["lastTransitionTime"] = m["id"] != "", m["lastTransitionTime"] != ""
			members = append(members, m)
		}
		s["keys"], s["conditions"], s["members"], s["leaders"] = keys, conditions, members, leaders
		s["etcd"], s["selector"], s["ready"] = status["etcd"], status["selector"], status["ready"]
	case "Lease":
		holder, _ := field("spec", "holderIdentity").(string)
		s["parts"], s["renewed"], s["annotations"] = strings.Count(holder, ":"), field("spec", "renewTime") != nil, o.GetAnnotations()
	case "StatefulSet":
		for _, name := range []string{"podManagementPolicy", "replicas", "selector", "serviceName", "updateStrategy", "persistentVolumeClaimRetentionPolicy"} {
			s[name] = field("spec", name)
		}
		if strategy, ok := s["updateStrategy"].(map[string]any); ok {
			delete(strategy, "rollingUpdate") // which the server adds
		}
		template := (&unstructured.Unstructured{Object: field("spec", "volumeClaimTemplates").([]any)[0].(map[string]any)})
		s["template"] = template.GetName()
		s["containers"] = containers(field("spec", "template", "spec", "containers"))
	case "Pod":
		s["containers"], s["subdomain"] = containers(field("spec", "containers")), field("spec", "subdomain")
		for _, v := range field("spec", "volumes").([]any) {
			if claim, ok := v.(map[string]any)["persistentVolumeClaim"]; ok {
				s["claim"] = claim
			}
		}
	}
	return s
}

// containers are the names of containers, of their ports and of where they have their data.
func containers(list any) (all []string) {
	for _, c := range list.([]any) {
		c := c.(map[string]any)
		text := fmt.Sprint(c["name"])
		for _, port := range c["ports"].([]any) {
			text += fmt.Sprint(" ", port.(map[string]any)["name"], ":", port.(map[string]any)["containerPort"])
		}
		for _, m := range c["volumeMounts"].([]any) {
			if m := m.(map[string]any); m["mountPath"] == "/var/etcd/data" {
				text += fmt.Sprint(" ", m["name"])
			}
		}
		all = append(all, text)
	}
	return all
}

// snapshots are taken one at a time.
func (p *druidPods) snapshots(t *testing.T) {
	ask := func(name, kind string) {
		t.Helper()
		o := e2e.ParseObject(t, "{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdOpsTask, metadata: {name: "+name+"}, spec: {etcdName: "+p.Name+", ttlSecondsAfterFinished: 3600, config: {onDemandSnapshot: {type: "+kind+"}}}}")
		if _, err := p.dynamic.Resource(e2e.OpsTasks).Namespace(p.Namespace).Create(t.Context(), o, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	state := func(name, want string) *unstructured.Unstructured {
		t.Helper()
		var o *unstructured.Unstructured
		e2e.WaitFor(t, e2e.Settled, name+" is "+want, func(ctx context.Context) (err error) {
			if o, err = p.get(ctx, e2e.OpsTasks, name); err != nil {
				return err
			}
			if got, _, _ := unstructured.NestedString(o.Object, "status", "state"); got != want {
				return fmt.Errorf("%v", o.Object["status"])
			}
			return nil
		})
		return o
	}
	before := p.mustGet(t, e2e.Leases, p.Name+"-full-snap")
	ask("full", "full")
	done := state("full", "Succeeded")
	if after := p.mustGet(t, e2e.Leases, p.Name+"-full-snap"); after.GetResourceVersion() == before.GetResourceVersion() {
		t.Error("the Lease of full snapshots is as it was")
	}
	// While the sidecars don't answer, the first is not finished.
	var frozen []*lab.Fault
	for _, pod := range p.Pods() {
		frozen = append(frozen, p.lab.Freeze(t, p.Namespace, pod, druid.BackupRestoreContainer))
	}
	ask("first", "full")
	state("first", "InProgress")
	ask("second", "delta")
	rejected := state("second", "Rejected")
	for _, f := range frozen {
		f.Heal(t)
	}
	state("first", "Succeeded")
	for _, captured := range e2e.ReadDump(t, "13b-opstask-done", p.Namespace, time.Now()) {
		for name, o := range map[string]*unstructured.Unstructured{"snap-full-1": done, "snap-delta-dup": rejected} {
			if captured.GetKind() != "EtcdOpsTask" || captured.GetName() != name {
				continue
			}
			want := strings.ReplaceAll(fmt.Sprint(timeless(captured.Object["status"])), "snap-full-1", "first")
			if d := cmp.Diff(want, fmt.Sprint(timeless(o.Object["status"]))); d != "" {
				t.Errorf("%s (-druid +stand-in):\n%s", name, d)
			}
		}
	}
}

// timeless is a value without what differs each time.
func timeless(value any) any {
	switch v := value.(type) {
	case map[string]any:
		kept := map[string]any{}
		for k, inner := range v {
			if k != "runID" && !strings.HasSuffix(k, "Time") && !strings.HasSuffix(k, "At") {
				kept[k] = timeless(inner)
			}
		}
		return kept
	case []any:
		var kept []any
		for _, inner := range v {
			kept = append(kept, timeless(inner))
		}
		return kept
	default:
		return v
	}
}

// moreStorage asks for it as one would.
func (p *druidPods) moreStorage(t *testing.T) {
	was := p.uids(t)
	if err := p.patchEtcd(t, `{"spec":{"storageCapacity":"300Mi"}}`); err != nil {
		t.Fatal(err)
	}
	failed := p.says(t, "it can't be had", func(s said) bool { return s.LastOperation.State == "Error" })
	var want said
	for _, o := range e2e.ReadDump(t, "10a-storage-changed-forbidden", p.Namespace, time.Now()) {
		if o.GetKind() == "Etcd" {
			text, err := json.Marshal(o.Object["status"])
			if err != nil {
				t.Fatal(err)
			}
			if err := json.Unmarshal(text, &want); err != nil {
				t.Fatal(err)
			}
		}
	}
	// The end of a description is the API server's, and differs between its versions. The plugin must understand each.
	for _, s := range []said{want, failed} {
		for i, e := range s.LastErrors {
			if !(model.Error{Code: e.Code, Description: e.Description}).ClaimTemplatesRefused() {
				t.Errorf("this is not taken for a refused claim template: %s", e.Description)
			}
			s.LastErrors[i].Description, _, _ = strings.Cut(e.Description, " is invalid: ")
		}
	}
	if d := cmp.Diff(want.LastErrors, failed.LastErrors); d != "" {
		t.Errorf("lastErrors (-druid +stand-in):\n%s", d)
	}
	if d := cmp.Diff(want.LastOperation, failed.LastOperation); d != "" {
		t.Errorf("lastOperation (-druid +stand-in):\n%s", d)
	}
	if failed.ObservedGeneration != failed.Generation-1 || failed.condition("AllMembersUpdated") != "True AllMembersUpdated" {
		t.Errorf("generation %d: %+v", failed.Generation, failed)
	}

	before := p.mustGet(t, e2e.StatefulSets, p.Name).GetUID()
	p.orphan(t)
	e2e.WaitFor(t, e2e.Settled, "there is another StatefulSet, with all pods", func(ctx context.Context) error {
		set, err := p.lab.Client().AppsV1().StatefulSets(p.Namespace).Get(ctx, p.Name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		size := set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests.Storage().String()
		if set.UID == before || size != "300Mi" || *set.Spec.Replicas != 3 || set.Status.ReadyReplicas != 3 {
			return fmt.Errorf("it is %s, with %s, %d replicas of which %d are ready", set.UID, size, *set.Spec.Replicas, set.Status.ReadyReplicas)
		}
		for _, pod := range p.Pods() {
			if owner := metav1.GetControllerOf(p.GetPod(t, pod)); owner == nil || owner.UID != set.UID {
				return fmt.Errorf("pod %s is of %v", pod, owner)
			}
		}
		return nil
	})
	if d := cmp.Diff(was, p.uids(t)); d != "" {
		t.Errorf("pods were replaced:\n%s", d)
	}
	p.wellSaid(t)
}

// loseVolume takes a follower's volume by hand, and looks on while the member comes back as another one.
func (p *druidPods) loseVolume(t *testing.T) {
	ctx := t.Context()
	leader := p.Leader(t)
	ordinal := slices.IndexFunc(p.Pods(), func(pod string) bool { return pod != leader })
	pod, claim := p.Pod(ordinal), p.Claim(ordinal)
	old, err := p.holder(ctx, pod)
	if err != nil {
		t.Fatal(err)
	}
	was := p.mustGet(t, e2e.Claims, claim).GetUID()
	client := p.lab.Client().CoreV1()
	if err := client.PersistentVolumeClaims(p.Namespace).Delete(ctx, claim, metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	if err := client.Pods(p.Namespace).Delete(ctx, pod, metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	members := p.Client(t, leader)
	learner := ""
	e2e.WaitFor(t, e2e.Settled, pod+" is a learner", func(ctx context.Context) error {
		list, err := members.MemberList(ctx)
		if err != nil {
			return err
		}
		for _, m := range list.Members {
			if m.Name == pod && m.IsLearner {
				learner = fmt.Sprintf("%x", m.ID)
				return nil
			}
		}
		return fmt.Errorf("the members are %v", list.Members)
	})
	// druid says that all is well, and that the member is who it was.
	lease, err := client.Pods(p.Namespace).Get(ctx, pod, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if lab.Ready(lease) {
		t.Errorf("pod %s is ready, and it is a learner", pod)
	}
	if holder, err := p.holder(ctx, pod); err != nil || holder != old {
		t.Errorf("the Lease of a learner says %q (%v): want the old %q", holder, err, old)
	}
	s, err := p.said(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if s.condition("Ready") != "True Quorate" || s.Members[ordinal].ID != strings.Split(old, ":")[0] {
		t.Errorf("druid says of a learner: %+v", s)
	}
	if live := p.status(t, "--live"); live.Verdict != "Degraded" || live.Members[ordinal].ID != learner {
		t.Errorf("status --live: %s, %+v: want the learner %s", live.Verdict, live.Members[ordinal], learner)
	}
	e2e.WaitFor(t, e2e.Settled, "the Lease has the new ID", func(ctx context.Context) error {
		holder, err := p.holder(ctx, pod)
		if err == nil && !strings.HasPrefix(holder, learner+":") {
			err = fmt.Errorf("it says %q, and the learner is %s", holder, learner)
		}
		return err
	})
	list, err := members.MemberList(ctx)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range list.Members {
		if m.IsLearner || fmt.Sprintf("%x", m.ID) == strings.Split(old, ":")[0] || len(list.Members) != 3 {
			t.Errorf("the members are %v", list.Members)
		}
	}
	p.WaitReady(t)
	now := p.mustGet(t, e2e.Claims, claim)
	if size, _, _ := unstructured.NestedString(now.Object, "spec", "resources", "requests", "storage"); now.GetUID() == was || size != "300Mi" {
		t.Errorf("claim %s is %s with %s; it was %s", claim, now.GetUID(), size, was)
	}
	p.wellSaid(t)
	p.healthy(t)
}

// membersShort shows what a Lease without a holder costs.
func (p *druidPods) membersShort(t *testing.T) {
	ctx := t.Context()
	pod := p.Pod(2)
	was := p.GetPod(t, pod).UID
	old, err := p.holder(ctx, pod)
	if err != nil {
		t.Fatal(err)
	}
	frozen := p.lab.Freeze(t, p.Namespace, pod, druid.BackupRestoreContainer)
	if _, err := p.lab.Client().CoordinationV1().Leases(p.Namespace).Patch(ctx, pod, types.MergePatchType, []byte(`{"spec":{"holderIdentity":null}}`), metav1.PatchOptions{}); err != nil {
		t.Fatal(err)
	}
	s := p.says(t, "status.members is short", func(s said) bool { return len(s.Members) == 2 })
	if s.condition("Ready") != "True Quorate" || s.condition("AllMembersReady") != "False NotAllMembersReady" || s.condition("ClusterIDMismatch") != "Unknown UnableToParseLeaseHolderIdentity" {
		t.Errorf("%+v", s)
	}
	before := p.mustGet(t, e2e.StatefulSets, p.Name).GetUID()
	p.orphan(t)
	var deleting *corev1.Pod
	e2e.WaitFor(t, e2e.Settled, "the member loses its pod", func(ctx context.Context) error {
		now, err := p.lab.Client().CoreV1().Pods(p.Namespace).Get(ctx, pod, metav1.GetOptions{})
		if err == nil && (now.UID != was || now.DeletionTimestamp != nil) {
			deleting = now
			return nil
		}
		if apierrors.IsNotFound(err) {
			return nil
		}
		if err == nil {
			err = e2e.ErrNotYet
		}
		return err
	})
	if deleting != nil {
		t.Logf("pod %s: %v", pod, deleting.DeletionTimestamp)
	}
	if after := p.mustGet(t, e2e.StatefulSets, p.Name).GetUID(); after == before {
		t.Error("there is no other StatefulSet, and the pod goes")
	}
	frozen.Heal(t)
	// Ten seconds later druid wants three again, and the member comes back to its own volume.
	p.WaitReady(t)
	e2e.WaitFor(t, e2e.Settled, "the Lease has its holder", func(ctx context.Context) error {
		holder, err := p.holder(ctx, pod)
		if err == nil && strings.Split(holder, ":")[0] != strings.Split(old, ":")[0] {
			err = fmt.Errorf("it is %q, and was %q", holder, old)
		}
		return err
	})
	p.wellSaid(t)
}
