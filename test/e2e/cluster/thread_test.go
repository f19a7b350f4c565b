package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestThread is the whole way from a running etcd to what a person sees: agents publish, and status tells the truth, also
// while members are frozen, cut off and killed.
func TestThread(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	l := lab.Get(t)
	e2e.Install(t, l)
	ns := l.Namespace(t)
	e := l.StartEtcd(t, ns, lab.EtcdOptions{TLS: true, Agent: true})
	plugin := func(args ...string) e2e.Result { return e2e.Invocation{Kubeconfig: l.Kubeconfig()}.Run(t, args...) }
	if r := plugin("adopt", "-n", ns, "sts/"+e.Name); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	status := func() (s printer.ClusterStatus, err error) {
		r := plugin("status", "-n", ns, e.Name, "-o", "json")
		if r.Code != 0 {
			return s, fmt.Errorf("%+v", r)
		}
		return s, json.Unmarshal([]byte(r.Stdout), &s)
	}
	// is wants a verdict, and of one member a health and a reason.
	is := func(verdict, member, health, reason string) func() error {
		return func() error {
			s, err := status()
			if err != nil {
				return err
			}
			for _, m := range s.Members {
				if m.Name == member && (m.Health != health || (reason != "" && m.Reason != reason)) {
					return fmt.Errorf("%s is %s (%s)", member, m.Health, m.Reason)
				}
			}
			if s.Verdict != verdict {
				return fmt.Errorf("%s: %s", s.Verdict, s.Message)
			}
			return nil
		}
	}
	e2e.Eventually(t, e2e.Settled, is("Healthy", "", "", ""))

	e2e.Step(t, "the table is what etcd says", func(t *testing.T) {
		s, err := status()
		if err != nil {
			t.Fatal(err)
		}
		truth := endpointStatus(t, e)
		leaders := 0
		for _, m := range s.Members {
			real := truth[m.Name]
			if m.ID != real.member || m.ClusterID != real.cluster {
				t.Errorf("%s: ID %s of cluster %s, etcd says %s of %s", m.Name, m.ID, m.ClusterID, real.member, real.cluster)
			}
			if (m.Role == "Leader") != (real.leader == real.member) {
				t.Errorf("%s: role %s, etcd says that %s leads", m.Name, m.Role, real.leader)
			}
			if m.Role == "Leader" {
				leaders++
			}
			if m.PeerTLSEnabled == nil || !*m.PeerTLSEnabled {
				t.Errorf("%s: peer TLS is not shown as on", m.Name)
			}
			if m.Version != lab.Etcd37 || m.Volume == nil || m.Volume.Claim == "" || m.Volume.CapacityBytes == nil {
				t.Errorf("%s: version %q, volume %+v", m.Name, m.Version, m.Volume)
			}
		}
		if len(s.Members) != 3 || leaders != 1 {
			t.Errorf("%d members, %d leaders", len(s.Members), leaders)
		}
	})
	e2e.Step(t, "kubectl wait and get", func(t *testing.T) {
		l.Kubectl(t, "wait", "-n", ns, "--for=condition=Ready", "--timeout=10s", e2e.MembersCRD, "--all")
		if out := l.Kubectl(t, "get", "-n", ns, e2e.MembersCRD, "--no-headers"); strings.Count(out, " True ") != 3 {
			t.Errorf("kubectl get:\n%s", out)
		}
	})
	follower := func() string {
		s, err := status()
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range s.Members {
			if m.Role == "Follower" {
				return m.Name
			}
		}
		t.Fatal("there is no follower")
		return ""
	}
	e2e.Step(t, "a frozen member", func(t *testing.T) {
		pod := follower()
		f := l.Freeze(t, ns, pod, lab.EtcdContainer)
		e2e.Eventually(t, e2e.Settled, is("Degraded", pod, "Unhealthy", "NotAnswering"))
		if r := plugin("status", "-n", ns, e.Name, "--exit-code"); r.Code != 1 {
			t.Errorf("exit code %d", r.Code)
		}
		f.Heal(t)
		e2e.Eventually(t, e2e.Settled, is("Healthy", pod, "Healthy", ""))
	})
	e2e.Step(t, "a frozen leader", func(t *testing.T) {
		pod := e.Leader(t)
		f := l.Freeze(t, ns, pod, lab.EtcdContainer)
		e2e.Eventually(t, e2e.Settled, func() error {
			s, err := status()
			if err == nil && (s.Verdict != "Degraded" || s.Leader == pod || s.Leader == "") {
				err = fmt.Errorf("%s, leader %s", s.Verdict, s.Leader)
			}
			return err
		})
		f.Heal(t)
		e2e.Eventually(t, e2e.Settled, is("Healthy", pod, "Healthy", ""))
	})
	e2e.Step(t, "a member that is cut off, and its agent with it, is unknown after a minute", func(t *testing.T) {
		pod := follower()
		f := l.BlackHole(t, ns, pod)
		e2e.Eventually(t, e2e.Settled, is("Degraded", pod, "Unknown", "PublisherGone"))
		f.Heal(t)
		e2e.Eventually(t, e2e.Settled, is("Healthy", pod, "Healthy", ""))
	})
	e2e.Step(t, "a killed leader", func(t *testing.T) {
		pod := e.Leader(t)
		before := restarts(t, e, pod)
		down := l.Crash(t, ns, pod, lab.EtcdContainer)
		e2e.Eventually(t, e2e.Settled, func() error {
			if e.Leader(t) == pod {
				return errors.New("it still leads")
			}
			return nil
		})
		down.Heal(t)
		e2e.Eventually(t, e2e.Settled, func() error {
			if restarts(t, e, pod) == before {
				return fmt.Errorf("the kubelet has not started etcd again")
			}
			return nil
		})
		e.WaitReady(t)
		e2e.Eventually(t, e2e.Settled, is("Healthy", pod, "Healthy", ""))
		if r := plugin("timeline", "-n", ns, e.Name, "--no-headers"); !strings.Contains(r.Stdout, "GainedClusterLeadership") {
			t.Errorf("no change of leadership in the timeline:\n%s", r.Stdout)
		}
	})
	e2e.Step(t, "quorum lost", func(t *testing.T) {
		pods := e.Pods()
		a, b := l.Freeze(t, ns, pods[0], lab.EtcdContainer), l.Freeze(t, ns, pods[1], lab.EtcdContainer)
		e2e.Eventually(t, e2e.Settled, is("Unhealthy", pods[2], "Unhealthy", ""))
		r := plugin("doctor", "-n", ns, e.Name)
		if r.Code != 1 || !strings.Contains(r.Stdout, "CRITICAL QuorumLost") {
			t.Errorf("%+v", r)
		}
		a.Heal(t)
		b.Heal(t)
		e2e.Eventually(t, e2e.Settled, is("Healthy", "", "", ""))
	})
}

// restarts is how often the kubelet has started a member's etcd again.
func restarts(t *testing.T, e *lab.Etcd, pod string) int32 {
	t.Helper()
	for _, c := range e.GetPod(t, pod).Status.ContainerStatuses {
		if c.Name == lab.EtcdContainer {
			return c.RestartCount
		}
	}
	t.Fatalf("pod %s has no container %s", pod, lab.EtcdContainer)
	return 0
}

// truth is what a member says of itself.
type truth struct{ member, cluster, leader string }

// endpointStatus asks every member by etcdctl.
func endpointStatus(t *testing.T, e *lab.Etcd) map[string]truth {
	t.Helper()
	all := map[string]truth{}
	for _, pod := range e.Pods() {
		var answers []struct {
			Status struct {
				Header struct {
					ClusterID uint64 `json:"cluster_id"`
					MemberID  uint64 `json:"member_id"`
				} `json:"header"`
				Leader uint64 `json:"leader"`
			} `json:"Status"`
		}
		if err := json.Unmarshal([]byte(e.EtcdctlIn(t, pod, "endpoint", "status", "-w", "json")), &answers); err != nil || len(answers) != 1 {
			t.Fatalf("etcdctl's status of %s can't be read: %v", pod, err)
		}
		s := answers[0].Status
		hex := func(n uint64) string { return strconv.FormatUint(n, 16) }
		all[pod] = truth{member: hex(s.Header.MemberID), cluster: hex(s.Header.ClusterID), leader: hex(s.Leader)}
	}
	return all
}
