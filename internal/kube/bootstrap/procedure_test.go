package bootstrap

import (
	"errors"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	dynamicfake "k8s.io/client-go/dynamic/fake"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// procedure is the bootstrap of a cluster of one member, on an API server with these objects.
func procedure(objects ...runtime.Object) *Procedure {
	kinds := map[schema.GroupVersionResource]string{v1alpha1.EtcdMemberResource: "EtcdMemberList"}
	return &Procedure{
		Key: model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}, Members: []string{"main-0"},
		Writer: Writer{Client: dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), kinds, objects...), FieldManager: "test"},
	}
}

func object(kind schema.GroupVersionKind, name string, made time.Time, content map[string]any) *unstructured.Unstructured {
	o := &unstructured.Unstructured{Object: content}
	o.SetGroupVersionKind(kind)
	o.SetNamespace("n")
	o.SetName(name)
	o.SetCreationTimestamp(metav1.NewTime(made))
	return o
}

// inCluster is the EtcdMember of a member that has reported a cluster.
func inCluster() *unstructured.Unstructured {
	return object(v1alpha1.EtcdMemberKind, "main-0", time.Now(), map[string]any{
		"spec": map[string]any{"clusterRef": map[string]any{"kind": "StatefulSet", "name": "main"}}, "status": map[string]any{"id": "a", "clusterID": "c"},
	})
}

// TestRecordExisting: a bootstrap that was refused because there is a cluster does not continue when the EtcdMembers are gone.
func TestRecordExisting(t *testing.T) {
	for _, test := range []struct {
		name              string
		begun, unattended bool
		simulate          bool
		recorded          bool
	}{
		{"before it was begun", false, true, false, true},
		{"after it was begun", true, true, false, true},
		{"before a person has begun it", false, false, false, false},
		{"after a person has begun it", true, false, false, true},
		{"in a dry run", true, false, true, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			p := procedure(inCluster())
			p.Unattended = test.unattended
			if test.begun {
				if _, err := p.CreateRecord(t.Context(), time.Now()); err != nil {
					t.Fatal(err)
				}
			}
			p.Simulate = test.simulate
			refusal := p.Check(t.Context(), &appsv1.StatefulSet{})
			if !IsExisting(refusal) || !strings.Contains(refusal.Error(), "member a of cluster c") {
				t.Errorf("it is not refused for the member: %v", refusal)
			}
			if recorded, err := p.RecordExisting(t.Context(), refusal, time.Now()); recorded != test.recorded || err != nil {
				t.Errorf("recorded: %v, %v", recorded, err)
			}
			if err := p.ReadRecord(t.Context()); err != nil {
				t.Fatal(err)
			}
			if (p.Record != nil) != (test.begun || test.recorded) {
				t.Fatalf("the record is %v", p.Record)
			}
			if p.Record != nil && IsRefused(p.CheckRecord(p.Record)) != test.recorded {
				t.Errorf("it would continue: %v", !test.recorded)
			}
		})
	}

	// An error that reports no cluster leaves the bootstrap as it is.
	p := procedure()
	p.Unattended = true
	if recorded, err := p.RecordExisting(t.Context(), errors.New("no answer"), time.Now()); recorded || err != nil {
		t.Errorf("recorded: %v, %v", recorded, err)
	}
	if err := p.ReadRecord(t.Context()); p.Record != nil || err != nil {
		t.Errorf("there is a record: %v, %v", p.Record, err)
	}
}

// TestReadyPods: pods that wait for a permit are not ready. Those that are may serve a cluster that was never adopted.
func TestReadyPods(t *testing.T) {
	for _, test := range []struct {
		name    string
		ready   int32
		probe   *corev1.Probe
		refused bool
	}{
		{"none is ready", 0, &corev1.Probe{}, false},
		{"one is", 1, &corev1.Probe{}, true},
		{"without a probe that says nothing", 3, nil, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			set := &appsv1.StatefulSet{Name: "main", Status: appsv1.StatefulSetStatus{ReadyReplicas: test.ready}}
			set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "etcd", ReadinessProbe: test.probe}}
			for _, unattended := range []bool{false, true} {
				p := procedure()
				p.Unattended = unattended
				err := p.Check(t.Context(), set)
				if IsRefused(err) != test.refused || !test.refused && err != nil {
					t.Errorf("refused: %v, want %v", err, test.refused)
				}
			}
		})
	}
}

// TestLeftClaim: the claim of a member that was scaled in may hold the data of a cluster.
func TestLeftClaim(t *testing.T) {
	set := &appsv1.StatefulSet{Name: "main"}
	set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{Name: "data"}}
	for claim, refused := range map[string]bool{"none": false, "data-main-1": true, "data-main-4": true, "data-other-1": false, "log-main-1": false} {
		p := procedure(object(corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim"), claim, time.Now(), map[string]any{}))
		if err := p.Check(t.Context(), set); IsRefused(err) != refused || !refused && err != nil {
			t.Errorf("claim %q: %v", claim, err)
		}
	}
}

// TestOlder: what is older than the StatefulSet may be of a former cluster. Only where nobody confirms the bootstrap is it refused.
func TestOlder(t *testing.T) {
	made := time.Now().Add(-time.Hour)
	set := &appsv1.StatefulSet{Name: "main", CreationTimestamp: metav1.NewTime(made)}
	set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{Name: "data"}}
	for _, kind := range []string{"Pod", "PersistentVolumeClaim"} {
		name := map[string]string{"Pod": "main-0", "PersistentVolumeClaim": "data-main-0"}[kind]
		for _, older := range []bool{true, false} {
			at := made.Add(time.Minute)
			if older {
				at = made.Add(-time.Minute)
			}
			p := procedure(object(corev1.SchemeGroupVersion.WithKind(kind), name, at, map[string]any{}))
			if err := p.Check(t.Context(), set); err != nil {
				t.Errorf("%s: %v", kind, err)
			}
			p.Unattended = true
			if err := p.Check(t.Context(), set); IsRefused(err) != older || older && !strings.Contains(err.Error(), kind+" "+name) {
				t.Errorf("%s, older: %v: %v", kind, older, err)
			}
		}
	}
}

// TestSimulate: a client's dry run says what would be done, and does nothing.
func TestSimulate(t *testing.T) {
	p := procedure()
	p.Simulate = true
	if created, err := p.CreateRecord(t.Context(), time.Now()); !created || err != nil {
		t.Fatal(created, err)
	}
	member := object(v1alpha1.EtcdMemberKind, "main-0", time.Now(), map[string]any{"spec": map[string]any{}})
	permitted, err := p.GivePermits(t.Context(), map[string]*unstructured.Unstructured{"main-0": member})
	if err != nil || len(permitted) != 1 || !IsComplete(p.Record) {
		t.Errorf("%v, %v: %v", permitted, p.Record, err)
	}
	if _, has, _ := unstructured.NestedMap(permitted[0].Object, "spec", "bootstrap"); !has {
		t.Errorf("%v has no permit", permitted[0])
	}
	if err := p.ReadRecord(t.Context()); p.Record != nil || err != nil {
		t.Errorf("there is a record: %v, %v", p.Record, err)
	}
}
