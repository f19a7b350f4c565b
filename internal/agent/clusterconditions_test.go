package agent

import (
	"context"
	"errors"
	"strconv"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// conditionsServer has a Lease that is renewed while version grows, and keeps the conditions that were written.
type conditionsServer struct {
	version int
	err     error
	reads   int
	written []metav1.Condition
}

func (s *conditionsServer) GetLease(_ context.Context, namespace, name string) (*coordinationv1.Lease, error) {
	s.reads++
	return &coordinationv1.Lease{Namespace: namespace, Name: name, ResourceVersion: strconv.Itoa(s.version)}, s.err
}

func (s *conditionsServer) ReplaceConditions(_ context.Context, _ *v1alpha1.EtcdMember, conditions []metav1.Condition) error {
	s.written = conditions
	return nil
}

// TestControllerLost: the cluster's conditions are withdrawn only by a member that is not ready, and only when the controller's Lease has not
// changed for a minute by the agent's clock.
func TestControllerLost(t *testing.T) {
	type minute struct {
		renewed bool
		err     error
	}
	gone, alive := []minute{{}, {}, {}}, []minute{{renewed: true}, {renewed: true}, {renewed: true}}
	for name, tc := range map[string]struct {
		ready, cluster, all metav1.ConditionStatus
		minutes             []minute
		want                []string
	}{
		"gone":                          {"False", "True", "True", gone, []string{"ClusterReady", "ClusterAllMembersReady"}},
		"gone, one member was down":     {"False", "True", "False", gone, []string{"ClusterReady"}},
		"alive":                         {"False", "True", "False", alive, nil},
		"the member serves":             {"True", "True", "True", gone, nil},
		"nothing is claimed":            {"False", "False", "False", gone, nil},
		"withdrawn before":              {"False", "Unknown", "Unknown", gone, nil},
		"the Lease may not be read":     {"False", "True", "True", []minute{{err: errors.New("forbidden")}, {err: errors.New("forbidden")}}, nil},
		"it returns, and is gone again": {"False", "True", "True", []minute{{}, {renewed: true}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			o := object("uid-1")
			for kind, status := range map[string]metav1.ConditionStatus{"Ready": tc.ready, "ClusterReady": tc.cluster, "ClusterAllMembersReady": tc.all} {
				meta.SetStatusCondition(&o.Status.Conditions, metav1.Condition{Type: kind, Status: status, Reason: "Test"})
			}
			c := &core{version: "v1"}
			c.setObject(o, t0)
			server := &conditionsServer{}
			g := &conditionsGuard{core: c, api: server, lease: types.NamespacedName{Namespace: "system", Name: "controller"}, log: testLog(t)}
			for i, m := range tc.minutes {
				server.err = m.err
				if m.renewed {
					server.version++
				}
				if err := g.check(t.Context(), t0.Add(time.Duration(i)*time.Minute)); !errors.Is(err, m.err) {
					t.Errorf("minute %d: %v, want %v", i, err, m.err)
				}
			}
			if len(server.written) != len(tc.want) {
				t.Fatalf("wrote %+v: want %v", server.written, tc.want)
			}
			for _, kind := range tc.want {
				if w := meta.FindStatusCondition(server.written, kind); w == nil || w.Status != metav1.ConditionUnknown || w.Reason != v1alpha1.ClusterReasonControllerLost {
					t.Errorf("%s is %+v", kind, w)
				}
			}
			if tc.ready == metav1.ConditionTrue && server.reads > 0 {
				t.Error("a member that serves reads the Lease")
			}
		})
	}
}

func TestControllerLeaseFlag(t *testing.T) {
	for value, want := range map[string]types.NamespacedName{"": {}, "a/b": {Namespace: "a", Name: "b"}} {
		if got, err := parseControllerLease(value); err != nil || got != want {
			t.Errorf("%q is %+v, %v: want %+v", value, got, err, want)
		}
	}
	for _, value := range []string{"a", "/b", "a/", "a/b/c"} {
		if _, err := parseControllerLease(value); err == nil {
			t.Errorf("%q is accepted", value)
		}
	}
}
