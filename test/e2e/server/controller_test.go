package server

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestController: a controller with the rights of config/rbac, by a token of a pod, under the policies of config/admission.
func TestController(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.controllerPlace(t)
	// Etcds come later than the controller. Agents that live beat every second, on a busy machine not quite.
	startController(t, s.controllerConfig(t, "first"), controller.ManagerOptions{}, controller.Options{PublisherLostAfter: 12 * time.Second})

	t.Run("members of a StatefulSet", func(t *testing.T) {
		t.Parallel()
		ns := s.Namespace(t, "sets")
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "other", "etcd:3.7.3")) // which does not ask for it
		s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 2, func(o *unstructured.Unstructured) { set(t, o, int64(3), "spec", "ordinals", "start") }))
		s.wantMembers(t, ns, "main-3", "main-4")
		m := s.get(t, ns, v1alpha1.EtcdMemberResource, "main-3")
		if len(m.GetOwnerReferences()) > 0 {
			t.Errorf("it is owned by %v", m.GetOwnerReferences())
		}
		want := map[string]string{v1alpha1.LabelPartOf: "main", v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelComponent: v1alpha1.ComponentMember, v1alpha1.LabelOwnedBy: "main"}
		if d := cmp.Diff(want, m.GetLabels()); d != "" {
			t.Errorf("labels (-want +got):\n%s", d)
		}
		if pod := s.get(t, ns, e2e.Leases, "etcdmember-main-3").GetAnnotations()[v1alpha1.AnnotationPodName]; pod != "main-3" {
			t.Errorf("the Lease is of pod %q", pod)
		}
		// What the plugin would make is the same.
		if r := s.plugin(t, "adopt", "-n", ns, "sts/main"); r.Stdout != lines(did("unchanged", "main-3", "main-4")...) {
			t.Errorf("adopt: %+v", r)
		}
		// It comes back, and a changed label, too.
		if err := s.Dynamic.Resource(e2e.Leases).Namespace(ns).Delete(t.Context(), "etcdmember-main-4", metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-3", `{"metadata":{"labels":{"gardener.cloud/owned-by":null}}}`)
		e2e.Eventually(t, e2e.Settled, func() error {
			if s.get(t, ns, v1alpha1.EtcdMemberResource, "main-3").GetLabels()[v1alpha1.LabelOwnedBy] != "main" {
				return errors.New("the label is not back")
			}
			return nil
		})
		s.wantMembers(t, ns, "main-3", "main-4")
		if n := len(s.names(t, ns, e2e.ConfigMaps)); n > 0 {
			t.Errorf("%d ConfigMaps were made, and no bootstrap was requested", n)
		}
		// No token of ours writes what is not ours: the policies hold for the controller as for anybody.
		s.wantEvent(t, ns, "MemberCreated", "main-3")
	})

	t.Run("what belongs to others", func(t *testing.T) {
		t.Parallel()
		ns := s.Namespace(t, "others")
		s.member(t, ns, "main-0", func(o *unstructured.Unstructured) { set(t, o, "another", "spec", "clusterRef", "name") })
		s.in(t, ns, e2e.Leases, e2e.ParseObject(t, `{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: etcdmember-main-1}}`))
		s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 3))
		s.wantEvent(t, ns, "NotOurs", "EtcdMember main-0 belongs to pod main-0 of StatefulSet another")
		e2e.Eventually(t, e2e.Settled, func() error {
			if !slices.Contains(s.names(t, ns, v1alpha1.EtcdMemberResource), "main-2") {
				return errors.New("the member that nobody is in the way of is not there")
			}
			return nil
		})
		// The Lease of the second is not seen by the controller's cache, which has heartbeats alone: the API server says so.
		s.wantEvent(t, ns, "NotOurs", "etcdmember-main-1")
	})

	t.Run("scale to 0, and a task", func(t *testing.T) {
		t.Parallel()
		ns := s.Namespace(t, "hibernated")
		s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 3))
		s.wantMembers(t, ns, "main-0", "main-1", "main-2")
		s.publishAs(t, ns, "main-0", votingStatus("a1", "Leader"))
		task := newTask("roll", "rollPods")
		set(t, task, []any{map[string]any{"name": "main-1", "uid": string(s.get(t, ns, v1alpha1.EtcdMemberResource, "main-1").GetUID())}}, "spec", "members")
		set(t, task, "Paused", "spec", "desired")
		s.in(t, ns, taskResource, task)
		s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-2", `{"metadata":{"finalizers":["`+v1alpha1.FinalizerTask+`"]}}`)
		s.in(t, ns, podResource, e2e.ParseObject(t, `{apiVersion: v1, kind: Pod, metadata: {name: main-0}, spec: {containers: [{name: c, image: x}]}}`))
		s.scale(t, ns, e2e.StatefulSets, "main", "0")
		// That there was a cluster is on record before the last EtcdMember goes.
		e2e.Eventually(t, e2e.Settled, func() error {
			if !slices.Contains(s.names(t, ns, e2e.ConfigMaps), e2e.RecordName) {
				return errors.New("no record")
			}
			return nil
		})
		if data, _, _ := unstructured.NestedString(s.get(t, ns, e2e.ConfigMaps, e2e.RecordName).Object, "data", v1alpha1.BootstrapKeyClusterID); data != "c1" {
			t.Errorf("the record has cluster %q", data)
		}
		s.wantMembers(t, ns, "main-0", "main-1", "main-2") // a pod, a task and a finalizer
		if err := s.Dynamic.Resource(podResource).Namespace(ns).Delete(t.Context(), "main-0", metav1.DeleteOptions{GracePeriodSeconds: new(int64(0))}); err != nil {
			t.Fatal(err)
		}
		s.wantMembers(t, ns, "main-1", "main-2")
		s.merge(t, ns, taskResource, "roll", `{"spec":{"desired":"Aborted"}}`)
		s.wantMembers(t, ns, "main-2")
		s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-2", `{"metadata":{"finalizers":null}}`)
		s.wantMembers(t, ns)
		// It wakes up: its members are not new to their cluster, and none gets a bootstrap permit.
		s.merge(t, ns, e2e.StatefulSets, "main", `{"metadata":{"annotations":{"`+v1alpha1.AnnotationBootstrap+`":"true"}},"spec":{"replicas":3}}`)
		s.wantMembers(t, ns, "main-0", "main-1", "main-2")
		for _, name := range []string{"main-0", "main-1", "main-2"} {
			if a := s.memberOf(t, ns, name).Annotations; len(a) > 0 {
				t.Errorf("%s has %v", name, a)
			}
			s.wantPermit(t, ns, name, nil)
		}
	})

	t.Run("a StatefulSet that is gone", func(t *testing.T) {
		t.Parallel()
		ns := s.Namespace(t, "gone")
		s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 1))
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "adopted", "etcd:3.7.3"))
		if r := s.plugin(t, "adopt", "-n", ns, "sts/adopted"); r.Code != 0 {
			t.Fatalf("adopt: %+v", r)
		}
		s.wantMembers(t, ns, "adopted-0", "adopted-1", "adopted-2", "main-0")
		s.in(t, ns, claimResource, e2e.ParseObject(t, `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-main-0}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`))
		for _, name := range []string{"main", "adopted"} {
			if err := s.Dynamic.Resource(e2e.StatefulSets).Namespace(ns).Delete(t.Context(), name, metav1.DeleteOptions{}); err != nil {
				t.Fatal(err)
			}
		}
		// A volume roll makes the set anew around its pods: a missing set is no deletion while there is a claim.
		look := func() {
			s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-0", `{"metadata":{"labels":{"look":"`+fmt.Sprint(time.Now().UnixNano())+`"}}}`)
		}
		for range 3 {
			look()
			waitReconciled(t, membersReconciler, s.memberOf(t, ns, "main-0"), 1)
		}
		s.wantMembers(t, ns, "adopted-0", "adopted-1", "adopted-2", "main-0")
		s.merge(t, ns, claimResource, "data-main-0", `{"metadata":{"finalizers":null}}`)
		if err := s.Dynamic.Resource(claimResource).Namespace(ns).Delete(t.Context(), "data-main-0", metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-0", `{"metadata":{"labels":{"look":"last"}}}`)
		s.wantMembers(t, ns, "adopted-0", "adopted-1", "adopted-2") // which are not the controller's
	})

	t.Run("bootstrap", func(t *testing.T) {
		t.Parallel()
		s.controllerBootstraps(t)
	})

	t.Run("scaling out", func(t *testing.T) {
		t.Parallel()
		ns := s.Namespace(t, "scaled")
		s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 1))
		s.wantMembers(t, ns, "main-0")
		s.publishAs(t, ns, "main-0", votingStatus("a1", "Leader"))
		e2e.Eventually(t, e2e.Settled, func() error { // The controller is to have seen it.
			if c := meta.FindStatusCondition(s.memberOf(t, ns, "main-0").Status.Conditions, v1alpha1.ConditionClusterReady); c == nil {
				return errors.New("no condition yet")
			}
			return nil
		})
		s.scale(t, ns, e2e.StatefulSets, "main", "2")
		s.wantMembers(t, ns, "main-0", "main-1")
		annotation := func(name string) string {
			return s.memberOf(t, ns, name).Annotations[v1alpha1.AnnotationCreateAsLearner]
		}
		if annotation("main-0") != "" || annotation("main-1") != "true" {
			t.Errorf("create-as-learner: %q and %q", annotation("main-0"), annotation("main-1"))
		}
		s.publishAs(t, ns, "main-1", strings.ReplaceAll(unservingStatus("a2"), `"Started","subState":"Follower"`, `"Starting","subState":"Learner"`))
		s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-1", `{"metadata":{"labels":{"gardener.cloud/owned-by":null}}}`)
		e2e.Eventually(t, e2e.Settled, func() error { // It has been applied anew.
			if s.memberOf(t, ns, "main-1").Labels[v1alpha1.LabelOwnedBy] != "main" {
				return errors.New("not yet")
			}
			return nil
		})
		if annotation("main-1") != "true" {
			t.Error("the annotation is gone before the member votes")
		}
		s.publishAs(t, ns, "main-1", votingStatus("a2", "Follower"))
		e2e.Eventually(t, e2e.Settled, func() error {
			if annotation("main-1") != "" {
				return errors.New("the annotation is still there")
			}
			return nil
		})
	})

	t.Run("conditions, and lost publishers", func(t *testing.T) {
		t.Parallel()
		s.controllerJudges(t)
	})

	t.Run("Etcds", func(t *testing.T) {
		t.Parallel()
		s.installDruidCRDs(t)
		ns := s.Namespace(t, "druids")
		made := s.in(t, ns, e2e.Etcds, etcd(t, "main", 3, func(o *unstructured.Unstructured) { set(t, o, "shoot", "spec", "memberNamePrefix") }))
		// Its set is not a cluster of its own.
		s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 3, func(o *unstructured.Unstructured) {
			o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "druid.gardener.cloud/v1alpha1", Kind: "Etcd", Name: "main", UID: made.GetUID(), Controller: new(true)}})
		}))
		e2e.Eventually(t, e2e.Settled, func() error { // It looks every 30 s whether there are Etcds.
			if n := len(s.names(t, ns, v1alpha1.EtcdMemberResource)); n != 3 {
				return fmt.Errorf("%d EtcdMembers", n)
			}
			return nil
		})
		s.wantMembers(t, ns, "shoot-main-0", "shoot-main-1", "shoot-main-2")
		for _, r := range []struct {
			resource schema.GroupVersionResource
			name     string
		}{{v1alpha1.EtcdMemberResource, "shoot-main-1"}, {e2e.Leases, "etcdmember-shoot-main-1"}} {
			owners := s.get(t, ns, r.resource, r.name).GetOwnerReferences()
			if len(owners) != 1 || owners[0].UID != made.GetUID() || owners[0].Kind != "Etcd" {
				t.Errorf("%s is owned by %v", r.name, owners)
			}
		}
		s.scale(t, ns, e2e.Etcds, "main", "1")
		s.wantMembers(t, ns, "shoot-main-0")
		if err := s.Dynamic.Resource(e2e.Etcds).Namespace(ns).Delete(t.Context(), "main", metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		s.wantMembers(t, ns) // no garbage is collected here: it is the controller
	})
}
