package server

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// servingAt gives a StatefulSet's template the flags by which its members are asked.
func servingAt(t *testing.T, scheme string) func(*unstructured.Unstructured) {
	return func(o *unstructured.Unstructured) {
		set(t, o, "main-peer", "spec", "serviceName")
		set(t, o, []any{map[string]any{"name": "etcd", "image": "etcd:3.7.3", "args": []any{
			"--advertise-client-urls=" + scheme + "://$(POD_NAME).main-peer.$(POD_NAMESPACE).svc:2379",
		}}}, "spec", "template", "spec", "containers")
	}
}

// withAgentInstalled shows in a template that its pods have agents. Otherwise the observer takes over from one that is silent.
func withAgentInstalled(t *testing.T) func(*unstructured.Unstructured) {
	return func(o *unstructured.Unstructured) {
		set(t, o, []any{map[string]any{"name": "agent", "image": "agent:dev", "args": []any{"sidecar"}}}, "spec", "template", "spec", "initContainers")
	}
}

// dialPods connects to where the members of pods really serve, by their pods' names.
func dialPods(clientURL func(pod string) string) etcdclient.Dialer {
	return func(ctx context.Context, address string) (net.Conn, error) {
		pod, _, _ := strings.Cut(address, ".")
		u, err := url.Parse(clientURL(pod))
		if err != nil || u.Host == "" {
			return nil, fmt.Errorf("there is no %s", address)
		}
		return new(net.Dialer).DialContext(ctx, "tcp", u.Host)
	}
}

// testControllerEtcd tells the story of a StatefulSet of etcd with agents, whose members the controller keeps.
func testControllerEtcd(t *testing.T, p *processes) {
	c, story := newSupervisedCluster(t, p, "controlled"), t
	s, ns := c.server, c.Namespace
	cfg := rest.CopyConfig(s.Config)
	startController(t, cfg, controller.ManagerOptions{Namespaces: []string{ns}}, controller.Options{
		PublisherLostAfter: 30 * time.Second,
		Dialer: dialPods(func(pod string) string {
			for _, m := range c.members {
				if m.name == pod {
					return m.client
				}
			}
			return ""
		}),
	})
	membership := func(t *testing.T) []string {
		t.Helper()
		client, err := etcdclient.New(etcdclient.Config{Endpoint: c.members[0].client})
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		var names []string
		e2e.Eventually(t, e2e.Settled, func() error {
			_, list, err := client.MemberList(t.Context(), etcdclient.Linearizable)
			names = nil
			for _, m := range list {
				names = append(names, m.Name)
			}
			slices.Sort(names)
			return err
		})
		return names
	}
	wantMembership := func(t *testing.T, want ...string) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error {
			if got := membership(t); !slices.Equal(got, want) {
				return fmt.Errorf("the membership is %v, want %v", got, want)
			}
			return nil
		})
	}

	e2e.Step(t, "bootstrapped by an annotation", func(t *testing.T) {
		s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 3, withBootstrap, servingAt(t, "http"), withAgentInstalled(t)))
		for range 3 {
			c.add(story)
		}
		members := c.wantServing(t, 2*time.Minute, "all members serve")
		e2e.Eventually(t, e2e.Settled, func() error {
			if id, _, _ := unstructured.NestedString(s.get(t, ns, e2e.ConfigMaps, e2e.RecordName).Object, "data", v1alpha1.BootstrapKeyClusterID); id != string(members[0].Status.ClusterID) {
				return fmt.Errorf("cluster %q is recorded, and it is %s", id, members[0].Status.ClusterID)
			}
			return nil
		})
		s.wantCondition(t, ns, "main-2", v1alpha1.ConditionClusterReady, "True/Quorate")
		s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterAllMembersReady, "True/AllMembersReady")
		for _, m := range members {
			if len(m.Annotations) > 0 {
				t.Errorf("%s, an initial member, has %v", m.Name, m.Annotations)
			}
			for _, e := range m.ManagedFields {
				if e.Manager == v1alpha1.FieldManagerObserver {
					t.Errorf("%s, which has an agent, was observed", m.Name)
				}
			}
		}
	})

	e2e.Step(t, "scaled out", func(t *testing.T) {
		s.scale(t, ns, e2e.StatefulSets, "main", "5")
		s.wantMembers(t, ns, "main-0", "main-1", "main-2", "main-3", "main-4")
		for _, name := range []string{"main-3", "main-4"} {
			if a := s.memberOf(t, ns, name).Annotations[v1alpha1.AnnotationCreateAsLearner]; a != "true" {
				t.Errorf("create-as-learner on %s: %q", name, a)
			}
			s.wantPermit(t, ns, name, nil)
		}
		c.add(story)
		c.add(story)
		c.wantServing(t, 2*time.Minute, "all members serve")
		e2e.Eventually(t, e2e.Settled, func() error {
			for _, name := range []string{"main-3", "main-4"} {
				if a := s.memberOf(t, ns, name).Annotations[v1alpha1.AnnotationCreateAsLearner]; a != "" {
					return fmt.Errorf("%s votes, and has create-as-learner", name)
				}
			}
			return nil
		})
		s.wantCondition(t, ns, "main-4", v1alpha1.ConditionClusterAllMembersReady, "True/AllMembersReady")
	})

	e2e.Step(t, "not scaled in while a member is down", func(t *testing.T) {
		c.members[1].stop(syscall.SIGTERM)
		s.scale(t, ns, e2e.StatefulSets, "main", "4")
		c.members[4].stop(syscall.SIGTERM)
		s.wantCondition(t, ns, "main-4", v1alpha1.ConditionStalled, "True/MembersNotHealthy")
		s.reconcile(t, membersReconciler, ns)
		if got := membership(t); len(got) != 5 {
			t.Fatalf("with two of five down, the membership became %v", got)
		}
		s.wantCondition(t, ns, "main-0", v1alpha1.ConditionStalled, "")
		c.members[1].start()
		wantMembership(t, "main-0", "main-1", "main-2", "main-3")
		s.wantMembers(t, ns, "main-0", "main-1", "main-2", "main-3")
		s.wantEvent(t, ns, "MemberRemoved", "main-4")
	})

	e2e.Step(t, "not scaled in while a task goes on", func(t *testing.T) {
		c.members[3].stop(syscall.SIGTERM)
		task := newTask("busy", "rollPods")
		set(t, task, []any{map[string]any{"name": "main-0", "uid": string(s.memberOf(t, ns, "main-0").UID)}}, "spec", "members")
		set(t, task, "Paused", "spec", "desired")
		s.in(t, ns, taskResource, task)
		s.scale(t, ns, e2e.StatefulSets, "main", "3")
		s.wantCondition(t, ns, "main-3", v1alpha1.ConditionReconciling, "True/TaskUnfinished")
		s.reconcile(t, membersReconciler, ns)
		if got := membership(t); len(got) != 4 {
			t.Fatalf("with a task that is not finished, the membership became %v", got)
		}
		s.merge(t, ns, taskResource, "busy", `{"spec":{"desired":"Aborted"}}`)
		wantMembership(t, "main-0", "main-1", "main-2")
		s.wantMembers(t, ns, "main-0", "main-1", "main-2")
		c.members = c.members[:3]
		c.wantServing(t, time.Minute, "the others serve")
		s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterAllMembersReady, "True/AllMembersReady")
	})

	e2e.Step(t, "an agent is frozen", func(t *testing.T) {
		m := c.members[2]
		m.mu.Lock()
		pid := m.command.Process.Pid
		m.mu.Unlock()
		if err := syscall.Kill(pid, syscall.SIGSTOP); err != nil {
			t.Fatal(err)
		}
		resume := func() { _ = syscall.Kill(pid, syscall.SIGCONT) }
		defer resume()
		begun := time.Now()
		e2e.WaitFor(t, e2e.Settled, "its publisher is lost", func(ctx context.Context) error {
			if got := e2e.ReadyCondition(s.memberOf(t, ns, m.name)); got != "Unknown/PublisherLost" {
				return fmt.Errorf("ready is %s", got)
			}
			return nil
		})
		if after := time.Since(begun); after < 10*time.Second {
			t.Errorf("that was said after %s", after)
		}
		s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterReady, "True/Quorate")
		s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterAllMembersReady, "Unknown/MembersUnknown")
		resume()
		c.wantServing(t, time.Minute, "it takes Ready back")
		s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterAllMembersReady, "True/AllMembersReady")
	})
}

// TestControllerObserves: a member that has no agent, and then has one.
func TestControllerObserves(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.controllerPlace(t)
	member := newBareEtcd(t, "main-0")
	member.start(t, member)
	ns, secret := s.Namespace(t, "observed"), s.Namespace(t, "secret")
	s.in(t, ns, e2e.StatefulSets, keptSet(t, "main", 1, servingAt(t, "http")))
	s.in(t, secret, e2e.StatefulSets, keptSet(t, "main", 1, servingAt(t, "https"), func(o *unstructured.Unstructured) {
		o.SetAnnotations(map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"})
	}))
	startController(t, s.controllerConfig(t, "first"), controller.ManagerOptions{}, controller.Options{
		SamplingInterval: time.Second, PublisherLostAfter: 5 * time.Second, Dialer: dialPods(func(string) string { return member.client }),
	})

	s.wantCondition(t, ns, "main-0", v1alpha1.ConditionReady, "True/Serving")
	truth, err := member.Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	m := s.memberOf(t, ns, "main-0")
	st := m.Status
	switch {
	case st.PublishedBy.Type != v1alpha1.PublisherObserver || st.PublishedBy.SamplingInterval == nil || st.PublishedBy.SamplingInterval.Duration != time.Second:
		t.Errorf("published by %+v", st.PublishedBy)
	case string(st.ID) != truth.MemberID.String() || string(st.ClusterID) != truth.ClusterID.String() || st.Version != truth.Version:
		t.Errorf("it is %s of %s, %s, and publishes %+v", truth.MemberID, truth.ClusterID, truth.Version, st)
	case st.State != v1alpha1.StateStarted || st.SubState != v1alpha1.SubStateLeader || st.Raft == nil || st.DBSize == nil || st.PeerTLSEnabled == nil || *st.PeerTLSEnabled:
		t.Errorf("it publishes %+v", st)
	case len(st.Transitions) != 1 || st.Transitions[0].Reason != v1alpha1.ReasonMemberObserved:
		t.Errorf("an observer can't know of earlier transitions: %+v", st.Transitions)
	}
	s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterReady, "True/Quorate")
	before := s.memberOf(t, ns, "main-0").ResourceVersion
	waitReconciledAgain(t, observerReconciler, s.memberOf(t, ns, "main-0"), 4)
	if after := s.memberOf(t, ns, "main-0").ResourceVersion; after != before {
		t.Errorf("nothing has changed significantly, and it was written")
	}

	// The template has no agent, so one that has published and is lost was removed. What only it knew goes, except for its permit.
	s.publishAs(t, ns, "main-0", strings.Replace(votingStatus("a1", "Leader"), "{", `{"volume":{"claimUID":"old"},"bootstrapPermitUsed":"used",`, 1))
	e2e.Eventually(t, e2e.Settled, func() error {
		now := s.memberOf(t, ns, "main-0").Status
		if by := now.PublishedBy; by.Type != v1alpha1.PublisherObserver || by.SchemaVersion != v1alpha1.SchemaVersion || now.ID != st.ID ||
			now.Volume != nil || now.BootstrapPermitUsed != "used" {
			return fmt.Errorf("after the agent was removed: %+v", now)
		}
		return nil
	})
	s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterReady, "True/Quorate")

	// Its certificates are in a Secret that the controller may not read.
	s.wantCondition(t, secret, "main-0", v1alpha1.ConditionReady, "Unknown/PermissionDenied")
	if st := s.memberOf(t, secret, "main-0").Status; st.State != "" || st.ID != "" {
		t.Errorf("of a member that was not asked it is published: %+v", st)
	}
	s.wantCondition(t, secret, "main-0", v1alpha1.ConditionClusterReady, "Unknown/MembersUnknown")

	member.stop()
	s.wantCondition(t, ns, "main-0", v1alpha1.ConditionReady, "Unknown/NotAnswering")
	if after := s.memberOf(t, ns, "main-0").Status; after.State != v1alpha1.StateStarted || after.ID != st.ID {
		t.Errorf("it does not answer, and became %+v", after)
	}
	s.wantCondition(t, ns, "main-0", v1alpha1.ConditionClusterReady, "Unknown/MembersUnknown")

	// An agent takes over: what only the observer had is gone.
	e2e.Eventually(t, e2e.Settled, func() error {
		s.publishAs(t, ns, "main-0", strings.Replace(votingStatus("a1", "Leader"), "{", `{"bootstrapPermitUsed":"used",`, 1))
		m := s.memberOf(t, ns, "main-0")
		if slices.ContainsFunc(m.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == v1alpha1.FieldManagerObserver }) {
			return errors.New("the observer has not given up what it has published")
		}
		if m.Status.Raft != nil || m.Status.DBSize != nil || m.Status.PublishedBy.SamplingInterval != nil {
			return fmt.Errorf("what the observer knew is still there: %+v", m.Status)
		}
		if m.Status.ID != "a1" || m.Status.PublishedBy.Type != v1alpha1.PublisherAgent || !meta.IsStatusConditionTrue(m.Status.Conditions, v1alpha1.ConditionReady) {
			return fmt.Errorf("what the agent knows is not there: %+v", m.Status)
		}
		return nil
	})
	s.wantCondition(t, ns, "main-0", v1alpha1.ConditionReady, "Unknown/PublisherLost") // it does not beat for long
}
