package embed

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/controller/members"
	"github.com/etcdmember/kubectl-etcdmember/test/embed/minimal"
)

// TestMinimalOperator runs the example of embedding.md on a real API server, with only the kind and the role that the page names.
func TestMinimalOperator(t *testing.T) {
	s := newSeed(t)
	start := func() (stop func()) {
		mgr, err := minimal.NewManager(s.as("minimal"), s.managerOptions(), members.Options{SamplingInterval: time.Second, PublisherLostAfter: time.Second, Dialer: noMembers})
		s.must(err)
		return s.run(mgr)
	}

	// The operator starts without the kind and without any permission.
	stop := start()
	s.plugin(0, "crd install etcdmembers")
	s.bind("minimal", s.sampleRole("members-only"))
	s.wantObserved("main")
	s.wantConditions("main-0", v1alpha1.ConditionReady)
	stop()

	// The option MembersOnly takes over the same EtcdMember, and adds the conditions of the cluster.
	stop = s.start("minimal", controller.Options{MembersOnly: true})
	s.wantConditions("main-0", v1alpha1.ConditionClusterAllMembersReady, v1alpha1.ConditionClusterReady, v1alpha1.ConditionReady)
	want := s.takeRecord(stop)

	// The small package removes these conditions, because it does not update them. Its record is the same.
	stop = start()
	s.wantConditions("main-0", v1alpha1.ConditionReady)
	s.waitForRecord("minimal")
	s.plugin(3, "roll-pods etcd/main -n default --yes --timeout=30s", "no task was created", "call controller.Setup")
	s.wantDeleted("main")
	if got := s.takeRecord(stop); got != want || !got.MembersOnly || got.ServiceAccount != "minimal" {
		t.Errorf("the record is %+v, want %+v, with MembersOnly and ServiceAccount minimal", got, want)
	}
}

// wantConditions waits until a member has exactly these conditions about readiness, in alphabetical order.
func (s *seed) wantConditions(member string, want ...string) {
	s.Helper()
	until(s.T, func(ctx context.Context) error {
		m := &v1alpha1.EtcdMember{}
		if err := s.admin.Get(ctx, client.ObjectKey{Namespace: "default", Name: member}, m); err != nil {
			return err
		}
		var got []string
		for _, c := range m.Status.Conditions {
			if strings.HasSuffix(c.Type, "Ready") {
				got = append(got, c.Type)
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			return fmt.Errorf("EtcdMember %s has conditions %v, want %v", member, got, want)
		}
		return nil
	})
}

// takeRecord waits for the operator's record, stops the operator, and deletes the record. It returns the record without its time.
func (s *seed) takeRecord(stop func()) installscope.Record {
	s.Helper()
	object := &corev1.ConfigMap{}
	until(s.T, func(ctx context.Context) error {
		return s.admin.Get(ctx, client.ObjectKey{Namespace: installscope.Namespace, Name: installscope.Name}, object)
	})
	stop()
	s.must(s.admin.Delete(s.Context(), object))
	record, err := installscope.Parse(object.Data)
	s.must(err)
	record.RenewTime = time.Time{}
	return *record
}
