package cluster

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestDruidStandInManual has the stand-in wait until it is asked, as druid does by default, and protect what it has made.
func TestDruidStandInManual(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	p := startDruidPods(t, druid.Options{Timing: druid.Fast()}, druid.EtcdOptions{Replicas: 1})
	p.wellSaid(t)
	generation := func(s said) bool { return s.ObservedGeneration == s.Generation }

	e2e.Step(t, "a change waits until it is asked for", func(t *testing.T) {
		if err := p.patchEtcd(t, `{"spec":{"labels":{"asked":"no"}}}`); err != nil {
			t.Fatal(err)
		}
		p.quiet(t, func(s said) error {
			if generation(s) || s.LastOperation.State != "Succeeded" {
				return fmt.Errorf("%+v", s)
			}
			return nil
		})
		if err := p.patchEtcd(t, `{"metadata":{"annotations":{"druid.gardener.cloud/operation":"reconcile"}}}`); err != nil {
			t.Fatal(err)
		}
		p.says(t, "it is done", generation)
		e2e.WaitFor(t, e2e.Settled, "the annotation is gone", func(ctx context.Context) error {
			o, err := p.get(ctx, e2e.Etcds, p.Name)
			if err == nil && o.GetAnnotations()[druid.AnnotationOperation] != "" {
				err = e2e.ErrNotYet
			}
			return err
		})
		p.WaitReady(t)
		p.wellSaid(t)
	})
	e2e.Step(t, "what is suspended waits, despite requests", func(t *testing.T) {
		if err := p.patchEtcd(t, `{"metadata":{"annotations":{"druid.gardener.cloud/operation":"reconcile","druid.gardener.cloud/suspend-etcd-spec-reconcile":""}},"spec":{"labels":{"asked":"in-vain"}}}`); err != nil {
			t.Fatal(err)
		}
		p.orphan(t)
		e2e.WaitFor(t, e2e.Settled, "the StatefulSet is gone", func(ctx context.Context) error {
			_, err := p.get(ctx, e2e.StatefulSets, p.Name)
			if apierrors.IsNotFound(err) {
				return nil
			}
			return errors.Join(err, e2e.ErrNotYet)
		})
		p.quiet(t, func(s said) error {
			if _, err := p.get(t.Context(), e2e.StatefulSets, p.Name); !apierrors.IsNotFound(err) {
				return fmt.Errorf("the StatefulSet is back: %v", err)
			}
			if generation(s) {
				return fmt.Errorf("%+v", s)
			}
			return nil
		})
		p.says(t, "the status goes on", func(s said) bool { return s.condition("AllMembersUpdated") == "Unknown StatefulSetNotFound" })
		if err := p.patchEtcd(t, `{"metadata":{"annotations":{"druid.gardener.cloud/suspend-etcd-spec-reconcile":null}}}`); err != nil {
			t.Fatal(err)
		}
		p.says(t, "it is done", generation)
		p.WaitReady(t)
		p.wellSaid(t)
	})
	e2e.Step(t, "what druid has made is protected", p.protected)
}

// quiet looks on for some synchronizations, and wants nothing to happen.
func (p *druidPods) quiet(t *testing.T, check func(said) error) {
	t.Helper()
	for end, begun := p.druid.Reconciles()+3, time.Now(); ; time.Sleep(200 * time.Millisecond) {
		done := p.druid.Reconciles() >= end
		s, err := p.said(t.Context())
		if err == nil {
			err = check(s)
		}
		if err != nil {
			t.Fatal(err)
		}
		if done {
			return
		}
		if time.Since(begun) > e2e.Settled {
			t.Fatalf("the stand-in has not reconciled three times within %s", e2e.Settled)
		}
	}
}

func (p *druidPods) protected(t *testing.T) {
	const exempt, other = "system:serviceaccount:ours:controller", "system:serviceaccount:ours:other"
	if err := druid.Protect(t.Context(), p.lab.RESTConfig(), p.Namespace, exempt); err != nil {
		t.Fatal(err)
	}
	as := func(user string) dynamic.Interface {
		cfg := p.lab.RESTConfig()
		cfg.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: []string{"system:masters"}}
		client, err := dynamic.NewForConfig(cfg)
		if err != nil {
			t.Fatal(err)
		}
		return client
	}
	try := func(user string, r schema.GroupVersionResource, name string) error {
		if r == e2e.Claims {
			return as(user).Resource(r).Namespace(p.Namespace).Delete(t.Context(), name, metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}})
		}
		_, err := as(user).Resource(r).Namespace(p.Namespace).Patch(t.Context(), name, types.MergePatchType, []byte(`{"metadata":{"annotations":{"touched":"`+user+`"}}}`),
			metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
		return err
	}
	denied := func(err error) bool {
		return err != nil && strings.Contains(err.Error(), "changes from service account") && strings.Contains(err.Error(), druid.AnnotationUnprotected)
	}
	// The server takes a moment to know of the policy.
	e2e.Eventually(t, e2e.Settled, func() error {
		if err := try(other, e2e.StatefulSets, p.Name); !denied(err) {
			return fmt.Errorf("another's change of the StatefulSet: %v", err)
		}
		return nil
	})
	for _, tc := range []struct {
		user, name string
		resource   schema.GroupVersionResource
		denied     bool
	}{
		{other, p.Pod(0), e2e.Leases, true},
		{other, p.Claim(0), e2e.Claims, true},
		{other, p.Pod(0), e2e.Pods, false},
		{"system:serviceaccount:" + p.Namespace + ":" + p.Name, p.Pod(0), e2e.Leases, false},
		{"system:serviceaccount:" + p.Namespace + ":" + p.Name, p.Name, e2e.StatefulSets, true},
		{"system:serviceaccount:" + p.Namespace + ":etcd-druid", p.Name, e2e.StatefulSets, false},
		{"system:serviceaccount:kube-system:generic-garbage-collector", p.Name, e2e.StatefulSets, false},
		{exempt, p.Name, e2e.StatefulSets, false},
		{exempt, p.Claim(0), e2e.Claims, false},
	} {
		if err := try(tc.user, tc.resource, tc.name); tc.denied != denied(err) || !tc.denied && err != nil {
			t.Errorf("%s %s by %s: %v: want it denied: %t", tc.resource.Resource, tc.name, tc.user, err, tc.denied)
		}
	}
	// A reconciliation that has failed keeps those out who are exempt.
	if err := p.patchEtcd(t, `{"metadata":{"annotations":{"druid.gardener.cloud/operation":"reconcile"}},"spec":{"storageCapacity":"300Mi"}}`); err != nil {
		t.Fatal(err)
	}
	p.says(t, "it has failed", func(s said) bool { return s.LastOperation.State == "Error" })
	e2e.Eventually(t, e2e.Settled, func() error {
		if err := try(exempt, e2e.StatefulSets, p.Name); !denied(err) {
			return fmt.Errorf("a change of the StatefulSet while the reconciliation fails: %v", err)
		}
		return nil
	})
	if err := p.patchEtcd(t, `{"metadata":{"annotations":{"druid.gardener.cloud/disable-etcd-component-protection":""}}}`); err != nil {
		t.Fatal(err)
	}
	e2e.Eventually(t, e2e.Settled, func() error { return try(other, e2e.StatefulSets, p.Name) })
}
