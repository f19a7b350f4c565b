package server

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// bareEtcd is etcd as a process, without an agent.
type bareEtcd struct {
	name, client, peer string
	*etcdclient.Client
	stop func()
}

func newBareEtcd(t *testing.T, name string) *bareEtcd {
	t.Helper()
	m := &bareEtcd{name: name, client: "http://" + apiserver.FreePort(t), peer: "http://" + apiserver.FreePort(t)}
	var err error
	m.Client, err = etcdclient.New(etcdclient.Config{Endpoint: m.client, Timeout: 10 * time.Second})
	e2e.NoError(t, err)
	t.Cleanup(func() { _ = m.Close() })
	return m
}

// start starts it without data, as an initial member of a cluster.
func (m *bareEtcd) start(t *testing.T, all ...*bareEtcd) {
	t.Helper()
	var initial []string
	for _, o := range all {
		initial = append(initial, o.name+"="+o.peer)
	}
	command := &exec.Cmd{Path: apiserver.Binary(t, "etcd37", "etcd"), SysProcAttr: apiserver.DieWithParent(), Args: []string{"etcd",
		"--name=" + m.name, "--data-dir=" + t.TempDir(), "--unsafe-no-fsync", "--log-level=error", "--listen-client-urls=" + m.client,
		"--advertise-client-urls=" + m.client, "--listen-peer-urls=" + m.peer, "--initial-advertise-peer-urls=" + m.peer,
		"--initial-cluster=" + strings.Join(initial, ",")}}
	if len(all) > 1 {
		command.Args = append(command.Args, "--election-timeout=5000") // A busy machine must not cause elections.
	}
	e2e.NoError(t, command.Start())
	m.stop = sync.OnceFunc(func() { _ = command.Process.Kill(); _ = command.Wait() })
	t.Cleanup(m.stop)
}

// TestControllerObservesDruid: the controller, with its own rights, beside members of Etcds. Their sidecars answer what real ones did, and
// there are no pods, so no logs.
func TestControllerObservesDruid(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.controllerPlace(t)
	s.installDruidCRDs(t)
	three, one := []*bareEtcd{newBareEtcd(t, "main-0"), newBareEtcd(t, "main-1"), newBareEtcd(t, "main-2")}, newBareEtcd(t, "one-0")
	etcds := map[string]*bareEtcd{one.name: one}
	for _, m := range three {
		etcds[m.name] = m
		m.start(t, three...)
	}
	one.start(t, one)
	sidecar := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		file := map[string]string{"/metrics": "leader.metrics", "/snapshot/latest": "latest.json"}[r.URL.Path]
		if file == "" || r.Method != http.MethodGet {
			t.Errorf("the controller requests %s %s, which may act", r.Method, r.URL)
		}
		http.ServeFile(w, r, e2e.RepoPath("internal/member/observe/testdata/"+file))
	}))
	t.Cleanup(sidecar.Close)
	ns := s.Namespace(t, "observed")
	port := func(o *unstructured.Unstructured) { set(t, o, int64(8085), "spec", "backup", "port") }
	s.in(t, ns, e2e.Etcds, etcd(t, "main", 3, port))
	s.in(t, ns, e2e.Etcds, etcd(t, "one", 1, port))
	claim := s.in(t, ns, e2e.Claims, e2e.ParseObject(t, `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: one-one-0},
		spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 1Gi}}}}`))
	toEtcd, toSidecar := dialPods(func(pod string) string { return etcds[pod].client }), dialPods(func(string) string { return sidecar.URL })
	startController(t, s.controllerConfig(t, "first"), controller.ManagerOptions{}, controller.Options{
		SamplingInterval: time.Second,
		Dialer: func(ctx context.Context, address string) (net.Conn, error) {
			if strings.HasSuffix(address, ":8085") {
				return toSidecar(ctx, address)
			}
			return toEtcd(ctx, address)
		},
	})
	published := func(t *testing.T, name string, holds func(v1alpha1.EtcdMemberStatus) bool) (status v1alpha1.EtcdMemberStatus) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error {
			if status = s.memberOf(t, ns, name).Status; !holds(status) {
				return fmt.Errorf("%s publishes %+v, %+v", name, status, status.Observation)
			}
			return nil
		})
		return status
	}
	act := func(t *testing.T, name, id, action string) *v1alpha1.MemberActionStatus {
		t.Helper()
		s.merge(t, ns, v1alpha1.EtcdMemberResource, name, `{"spec":{"action":null}}`)
		s.merge(t, ns, v1alpha1.EtcdMemberResource, name, fmt.Sprintf(`{"spec":{"action":{"id":%q,%s}}}`, id, action))
		return published(t, name, func(st v1alpha1.EtcdMemberStatus) bool {
			return st.Action != nil && st.Action.ID == id && st.Action.State != v1alpha1.OutcomeInProgress
		}).Action
	}
	for name := range etcds {
		s.wantCondition(t, ns, name, v1alpha1.ConditionReady, "True/Serving")
	}

	t.Run("snapshots, volume and data", func(t *testing.T) {
		st := published(t, "one-0", func(st v1alpha1.EtcdMemberStatus) bool { return st.Snapshots != nil && st.Volume != nil })
		if st.Snapshots.LastFull == nil || st.Snapshots.LastDelta == nil || st.Volume.ClaimUID != v1alpha1.UID(claim.GetUID()) || st.Volume.StorageClass != "fast" {
			t.Errorf("it publishes %+v and %+v", st.Snapshots, st.Volume)
		}
		s.wantCondition(t, ns, "one-0", v1alpha1.ConditionDataCorrupt, "Unknown/NotObserved")
	})

	t.Run("actions", func(t *testing.T) {
		for i, c := range []struct{ action, want, says string }{
			{`"type":"Hold"`, "Failed/NotSupported", "kubectl etcdmember replace main-0 -n " + ns},
			{`"type":"Archive","archive":{"mode":"KeepAside"}`, "Failed/NotSupported", "RetainVolume or VolumeSnapshot"},
			{`"type":"Verify","notAfter":"2020-01-01T00:00:00Z"`, "Failed/Expired", "2020"},
		} {
			if got := act(t, "main-0", fmt.Sprint("a", i), c.action); string(got.State)+"/"+got.Reason != c.want || !strings.Contains(got.Message, c.says) {
				t.Errorf("%s: %+v, want %s with %q", c.action, got, c.want, c.says)
			}
		}
		s.wantEvent(t, ns, "ActionFailed", "etcdmember replace")
		hash, err := three[0].HashKV(t.Context(), 0)
		e2e.NoError(t, err)
		if got := act(t, "main-0", "verify", `"type":"Verify"`); got.State != v1alpha1.OutcomeSucceeded || got.Hash != fmt.Sprintf("%x", hash.Hash) {
			t.Errorf("Verify: %+v, and the hash is %x", got, hash.Hash)
		}
		s.wantEvent(t, ns, "ActionSucceeded", "Action verify (Verify) has succeeded")
		published(t, "main-0", func(st v1alpha1.EtcdMemberStatus) bool {
			return st.LastVerification != nil && st.LastVerification.Result == v1alpha1.VerificationIntact
		})
		var leader, next *bareEtcd
		e2e.Eventually(t, e2e.Settled, func() error {
			for i, m := range three {
				if status, err := m.Status(t.Context()); err == nil && status.IsLeader() {
					leader, next = m, three[(i+1)%3]
					return nil
				}
			}
			return e2e.ErrNotYet
		})
		if got := act(t, leader.name, "nobody", `"type":"StepDown","stepDown":{"to":"main-7"}`); got.Reason != "NoCandidate" || got.Hash != "" {
			t.Errorf("StepDown to no member: %+v", got)
		}
		if got := act(t, leader.name, "down", `"type":"StepDown","stepDown":{"to":"`+next.name+`"}`); got.Reason != "SteppedDown" {
			t.Errorf("StepDown: %+v", got)
		}
		published(t, next.name, func(st v1alpha1.EtcdMemberStatus) bool {
			return st.SubState == v1alpha1.SubStateLeader && st.Transitions[len(st.Transitions)-1].Reason == v1alpha1.ReasonGainedClusterLeadership
		})
	})

	t.Run("hibernated while a task has suspended etcd-druid", func(t *testing.T) {
		s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-0", `{"metadata":{"finalizers":["`+v1alpha1.FinalizerTask+`"]}}`)
		s.merge(t, ns, e2e.Etcds, "main", `{"spec":{"replicas":0}}`)
		waitReconciledAgain(t, observerReconciler, s.memberOf(t, ns, "main-0"), 12)
		s.wantCondition(t, ns, "main-0", v1alpha1.ConditionReady, "True/Serving")
	})

	t.Run("defragmented", func(t *testing.T) {
		for i := range 30 {
			e2e.NoError(t, one.ProbeWrite(t.Context(), fmt.Sprint(i, strings.Repeat("k", 10000))))
		}
		status, err := one.Status(t.Context())
		e2e.NoError(t, err)
		e2e.NoError(t, one.Compact(t.Context(), status.Revision, time.Minute))
		waitReconciledAgain(t, observerReconciler, s.memberOf(t, ns, "one-0"), 6)
		e2e.NoError(t, one.Defragment(t.Context(), time.Minute))
		d := published(t, "one-0", func(st v1alpha1.EtcdMemberStatus) bool {
			return st.LastDefragmentation != nil && st.LastDefragmentation.Status == v1alpha1.OutcomeSucceeded
		}).LastDefragmentation
		if d.InitialDBSize == nil || d.FinalDBSize == nil || d.EndTime == nil || d.Reconstructed == nil {
			t.Errorf("it publishes %+v", d)
		}
	})

	t.Run("started without its data", func(t *testing.T) {
		one.stop()
		if got := act(t, "one-0", "stopped", `"type":"Verify"`); got.State != v1alpha1.OutcomeFailed || got.Reason != "NotAnswering" {
			t.Errorf("Verify of a member that is down: %+v", got)
		}
		one.start(t, one)
		s.wantEvent(t, ns, "WritesMayBeLost", "at least 60 revisions")
		if r := s.plugin(t, "doctor", "-n", ns, "etcd/one"); r.Code == 0 || !strings.Contains(r.Stdout, "CRITICAL DataRestored") {
			t.Errorf("doctor: %+v", r)
		}
		if r := s.plugin(t, "timeline", "-n", ns, "one-0"); !strings.Contains(r.Stdout, "DefragmentationSucceeded") ||
			!strings.Contains(r.Stdout, "(reconstructed) the member serves other data") {
			t.Errorf("timeline: %+v", r)
		}
	})
}
