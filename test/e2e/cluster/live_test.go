package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// liveCluster is an etcd cluster of which nothing is known but its StatefulSet and what its members answer.
type liveCluster struct {
	*lab.Etcd
	lab  *lab.Lab
	args []string
}

func startLive(t *testing.T, o lab.EtcdOptions) *liveCluster {
	t.Helper()
	l := lab.Get(t)
	o.TLS = true
	c := &liveCluster{Etcd: l.StartEtcd(t, l.Namespace(t), o), lab: l}
	dir := t.TempDir()
	secret, err := l.Client().CoreV1().Secrets(c.Namespace).Get(t.Context(), c.Name+"-client-tls", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	c.args = []string{"-n", c.Namespace}
	for flag, key := range map[string]string{"--cacert": "ca.crt", "--cert": "tls.crt", "--key": "tls.key"} {
		file := filepath.Join(dir, key)
		if err := os.WriteFile(file, secret.Data[key], 0o600); err != nil {
			t.Fatal(err)
		}
		c.args = append(c.args, flag, file)
	}
	return c
}

func (c *liveCluster) run(t *testing.T, command string, args ...string) e2e.Result {
	t.Helper()
	return e2e.Invocation{Kubeconfig: c.lab.Kubeconfig()}.Run(t, slices.Concat([]string{command, "sts/" + c.Name, "--live"}, c.args, args)...)
}

func (c *liveCluster) ask(t *testing.T, args ...string) (a e2e.LiveStatus) {
	t.Helper()
	begun := time.Now()
	r := c.run(t, "status", append(args, "-o", "json", "--exit-code")...)
	a.Code, a.Took = r.Code, time.Since(begun)
	if err := json.Unmarshal([]byte(r.Stdout), &a.ClusterStatus); err != nil {
		t.Fatalf("%+v: %v", r, err)
	}
	return a
}

// unproven wants nothing to be concluded from a silence that is ours, and the reason to be told.
func (c *liveCluster) unproven(t *testing.T, a e2e.LiveStatus, why ...string) {
	t.Helper()
	if a.Verdict != "Unknown" || a.Code != 2 || a.Quorum.Healthy != 0 || a.Quorum.Unknown != 3 || a.NotAsked("") == "" {
		t.Errorf("%s, exit code %d, %+v, findings %+v", a.Verdict, a.Code, a.Quorum, a.Findings)
	}
	for _, pod := range c.Pods() {
		if m := a.Member(pod); m.Health != "Unknown" || m.Live == nil || !m.Live.NotAsked {
			t.Fatalf("%+v", m)
		}
		for _, w := range why {
			if got := a.Member(pod).Live.Error; !strings.Contains(got, w) {
				t.Errorf("%s: %q: want %q", pod, got, w)
			}
		}
	}
}

// wanted is what an answer has to be.
type wanted struct {
	verdict string
	code    int
	// member is the row that is looked at, with its health, its reason, and what is found of it.
	member, health, reason string
	found                  []string
	// cluster is what is found of the cluster.
	cluster []string
	// healthy voters, if not 0.
	healthy int
	// silent: members that do not answer cost the timeout once, and nobody waits for them twice.
	silent bool
}

func (w wanted) check(a e2e.LiveStatus) error {
	m := a.Member(w.member)
	// A silent member is queried twice. The third timeout is for reading the objects on a busy machine.
	if w.silent && (a.Took < e2e.MemberTimeout || a.Took >= 3*e2e.MemberTimeout) {
		return fmt.Errorf("it took %s: want at most two timeouts of %s", a.Took, e2e.MemberTimeout)
	}
	if w.healthy != 0 && a.Quorum.Healthy != w.healthy {
		return fmt.Errorf("%d healthy voters: want %d: %+v", a.Quorum.Healthy, w.healthy, a)
	}
	if a.Verdict != w.verdict || a.Code != w.code || m.Health != w.health || m.Reason != w.reason ||
		!slices.Equal(a.Codes(w.member), w.found) || (w.member != "" && !slices.Equal(a.Codes(""), w.cluster)) {
		return fmt.Errorf("verdict %s, exit code %d, %s %s (%s: %s), findings %v and %v\nwant %+v", a.Verdict, a.Code, w.member, m.Health, m.Reason, m.Message, a.Codes(w.member), a.Codes(""), w)
	}
	return nil
}

// becomes asks until the answer is what it has to be.
func (c *liveCluster) becomes(t *testing.T, w wanted) (a e2e.LiveStatus) {
	t.Helper()
	timeout := e2e.MemberTimeout
	if !w.silent {
		timeout *= 4 // on a busy machine, too, a member that can answer does
	}
	e2e.Eventually(t, e2e.Settled, func() error {
		a = c.ask(t, "--member-timeout="+timeout.String())
		return w.check(a)
	})
	return a
}

func (c *liveCluster) healthy(t *testing.T) e2e.LiveStatus {
	t.Helper()
	return c.becomes(t, wanted{verdict: "Healthy"})
}

func (c *liveCluster) follower(t *testing.T) string {
	t.Helper()
	leader := c.Leader(t)
	return c.Pods()[slices.IndexFunc(c.Pods(), func(p string) bool { return p != leader })]
}

// TestLive asks the members of a real cluster, while they are well, frozen, cut off, killed, and without a quorum.
func TestLive(t *testing.T) {
	t.Parallel()
	c := startLive(t, lab.EtcdOptions{})
	pods := c.Pods()

	t.Run("all is well, and as etcd says", func(t *testing.T) {
		a := c.healthy(t)
		truth := endpointStatus(t, c.Etcd)
		for _, m := range a.Members {
			real := truth[m.Name]
			if m.ID != real.member || m.ClusterID != real.cluster || (m.Role == "Leader") != (real.leader == real.member) {
				t.Errorf("%s: %s of cluster %s, role %s; etcd says %+v", m.Name, m.ID, m.ClusterID, m.Role, real)
			}
			if m.State != "Started" || m.Health != "Healthy" || m.Version != lab.Etcd37 || m.PeerTLSEnabled == nil || !*m.PeerTLSEnabled || m.Revision == nil ||
				m.DBSizeBytes == nil || m.DBSizeQuotaBytes == nil || m.RaftAppliedIndex == nil || m.Source != "Live" {
				t.Errorf("%+v", m)
			}
		}
		// Where the scheduler puts the pods, and whether one restarts until its peers exist, differs from run to run.
		a.Findings = slices.DeleteFunc(a.Findings, func(f printer.Finding) bool { return f.Code == "QuorumAtRisk" || f.Code == "ContainerRestarts" })
		if a.Leader != c.Leader(t) || a.Quorum.State != "Held" || a.Quorum.Voters != 3 || a.Quorum.Healthy != 3 || len(a.Members) != 3 ||
			len(a.Findings) != 1 || a.Findings[0].Code != "BootstrapsAgain" {
			t.Errorf("%+v", a)
		}
		if r := c.run(t, "doctor", e2e.Patiently); r.Code != 0 || r.Stderr != "" {
			t.Errorf("doctor: %+v", r)
		}
	})
	t.Run("hashes", func(t *testing.T) {
		if _, err := c.Client(t).Put(t.Context(), "key", "value"); err != nil {
			t.Fatal(err)
		}
		e2e.Eventually(t, e2e.Settled, func() error {
			a := c.ask(t, "--hash")
			if a.Verdict != "Healthy" || a.SameHashes == nil || !*a.SameHashes {
				return fmt.Errorf("%+v", a)
			}
			return nil
		})
	})
	t.Run("a frozen member", func(t *testing.T) {
		pod := c.follower(t)
		f := c.lab.Freeze(t, c.Namespace, pod, lab.EtcdContainer)
		a := c.becomes(t, wanted{verdict: "Degraded", code: 1, member: pod, health: "Unhealthy", reason: "NotAnswering", found: []string{"MemberNotServing"}, healthy: 2, silent: true})
		if a.Leader == "" || !strings.Contains(a.Member(pod).Message, "the request timed out") {
			t.Errorf("%+v", a)
		}
		f.Heal(t)
		c.healthy(t)
	})
	t.Run("a member in a black hole", func(t *testing.T) {
		pod := c.follower(t)
		f := c.lab.BlackHole(t, c.Namespace, pod)
		c.becomes(t, wanted{verdict: "Degraded", code: 1, member: pod, health: "Unhealthy", reason: "NotAnswering", found: []string{"MemberNotServing"}, silent: true})
		f.Heal(t)
		c.healthy(t)
	})
	t.Run("a member that is cut off from the others, and knows it", func(t *testing.T) {
		pod := c.follower(t)
		f := c.lab.Partition(t, c.Namespace, pod)
		a := c.becomes(t, wanted{verdict: "Degraded", code: 1, member: pod, health: "Unhealthy", reason: "NoLeader", found: []string{"MemberNotServing"}})
		// It is asked all the same, and says what it knows.
		if m := a.Member(pod); m.ID == "" || m.State != "Started" || m.Version == "" {
			t.Errorf("%+v", m)
		}
		f.Heal(t)
		c.healthy(t)
	})
	t.Run("a killed member", func(t *testing.T) {
		pod := c.follower(t)
		f := c.lab.Crash(t, c.Namespace, pod, lab.EtcdContainer)
		a := c.becomes(t, wanted{verdict: "Degraded", code: 1, member: pod, health: "Unhealthy", reason: "NotAnswering", found: []string{"MemberNotServing"}})
		if m := a.Member(pod); !strings.Contains(m.Message, "nothing listens on port 2379 of pod "+c.Namespace+"/"+pod+": connection refused") {
			t.Errorf("it is said to be down because %s", m.Message)
		}
		f.Heal(t)
		c.WaitReady(t)
		c.healthy(t)
	})
	t.Run("a killed leader", func(t *testing.T) {
		pod := c.Leader(t)
		f := c.lab.Crash(t, c.Namespace, pod, lab.EtcdContainer)
		a := c.becomes(t, wanted{verdict: "Degraded", code: 1, member: pod, health: "Unhealthy", reason: "NotAnswering", found: []string{"MemberNotServing"}, healthy: 2})
		if a.Leader == "" || a.Leader == pod || a.Member(a.Leader).Role != "Leader" {
			t.Errorf("leader %q", a.Leader)
		}
		f.Heal(t)
		c.WaitReady(t)
		c.healthy(t)
	})
	t.Run("quorum lost", func(t *testing.T) {
		one, two := c.lab.Freeze(t, c.Namespace, pods[0], lab.EtcdContainer), c.lab.Freeze(t, c.Namespace, pods[1], lab.EtcdContainer)
		a := c.becomes(t, wanted{verdict: "Unhealthy", code: 1, member: pods[2], health: "Unhealthy", reason: "NoLeader", found: []string{"MemberNotServing"}, cluster: []string{"QuorumLost", "NoLeaderKnown"}, silent: true})
		if a.Quorum.State != "Lost" || a.Reason != "QuorumLost" {
			t.Errorf("%+v", a.Quorum)
		}
		e2e.Eventually(t, e2e.Settled, func() error {
			if r := c.run(t, "doctor"); r.Code != 1 || !strings.Contains(r.Stdout, "CRITICAL QuorumLost") {
				return fmt.Errorf("doctor: %+v", r)
			}
			return nil
		})
		one.Heal(t)
		two.Heal(t)
		c.healthy(t)
	})
	t.Run("alarm NOSPACE", func(t *testing.T) {
		pod := c.follower(t)
		e2e.NoSpaceAlarm(t, c.Client(t, pod), pb.AlarmRequest_ACTIVATE)
		a := c.becomes(t, wanted{verdict: "Degraded", code: 1, member: pod, health: "Unhealthy", reason: "Alarm", found: []string{"AlarmRaised"}})
		if m := a.Member(pod); !slices.Equal(m.Alarms, []string{"NOSPACE"}) {
			t.Errorf("%+v", m)
		}
		for _, other := range pods {
			if m := a.Member(other); other != pod && (m.Health != "Healthy" || len(m.Alarms) != 0) {
				t.Errorf("%s is said to raise it, too: %+v", other, m)
			}
		}
		e2e.NoSpaceAlarm(t, c.Client(t, pod), pb.AlarmRequest_DEACTIVATE)
		c.healthy(t)
	})
	t.Run("rights", func(t *testing.T) { c.rights(t) })
	t.Run("from inside of the cluster alone", func(t *testing.T) {
		c.unproven(t, c.ask(t, "--in-cluster"), "the name resolves only inside the cluster")
	})
	t.Run("with the certificates that the pods mount", func(t *testing.T) {
		c := *c
		c.args = c.args[:2]
		if a := c.healthy(t); a.Leader == "" {
			t.Errorf("no member has answered: %+v", a)
		}
	})
}

// rights: what it takes to ask, and what becomes of those who may not.
func (c *liveCluster) rights(t *testing.T) {
	c.lab.Kubectl(t, "apply", "--server-side", "--force-conflicts", "-f", "../../../config/rbac/live.yaml")
	for user, roles := range map[string][]string{
		"all": {"--clusterrole=etcdmember-live"},
		// SPDY takes create alone; a websocket takes get as well.
		"create": {"--clusterrole=view", "--role=create"},
		"none":   {"--clusterrole=view"},
	} {
		for i, role := range roles {
			c.lab.Kubectl(t, "create", "rolebinding", "-n", c.Namespace, fmt.Sprintf("%s-%d", user, i), role, "--user="+user+"-"+c.Namespace)
		}
	}
	c.lab.Kubectl(t, "create", "role", "-n", c.Namespace, "create", "--verb=create", "--resource=pods/portforward")
	// The API server takes a moment to know what was just granted.
	may := func(user string, what ...string) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error {
			_, err := c.lab.TryKubectl(t.Context(), append([]string{"auth", "can-i", "-n", c.Namespace, "--as=" + user + "-" + c.Namespace}, what...)...)
			return err
		})
	}
	for _, user := range []string{"all", "create", "none"} {
		may(user, "list", "statefulsets.apps")
	}
	for _, user := range []string{"all", "create"} {
		may(user, "create", "pods", "--subresource=portforward")
	}
	as := func(user string) e2e.LiveStatus { return c.ask(t, e2e.Patiently, "--as="+user+"-"+c.Namespace) }
	for _, user := range []string{"all", "create"} {
		// What else this user may not read is reported, and is of no interest here.
		if a := as(user); a.Quorum.Healthy != 3 || a.Member(c.Pod(0)).Live == nil || a.Member(c.Pod(0)).ID == "" || (user == "all" && a.Verdict != "Healthy") {
			t.Errorf("%s: %+v", user, a)
		}
	}
	c.unproven(t, as("none"), "opening a port-forward to pod "+c.Namespace+"/", `cannot create resource "pods/portforward"`)
}

// TestLiveMembership asks a cluster with a learner, and one that a member has left for a cluster of its own.
func TestLiveMembership(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	c := startLive(t, lab.EtcdOptions{Mutate: func(s *appsv1.StatefulSet) { s.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType }})
	c.healthy(t)
	pod := c.Pod(2)
	client := c.Client(t, c.Pod(0), c.Pod(1))
	// restart gives the member an empty disk and other arguments.
	restart := func(t *testing.T, with ...string) {
		t.Helper()
		set, err := c.lab.Client().AppsV1().StatefulSets(c.Namespace).Get(t.Context(), c.Name, metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		command := set.Spec.Template.Spec.Containers[0].Command
		for _, argument := range with {
			flag, _, _ := strings.Cut(argument, "=")
			command = append(slices.DeleteFunc(command, func(s string) bool { return strings.HasPrefix(s, flag+"=") }), argument)
		}
		patch, err := json.Marshal([]map[string]any{{"op": "replace", "path": "/spec/template/spec/containers/0/command", "value": command}})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := c.lab.Client().AppsV1().StatefulSets(c.Namespace).Patch(t.Context(), c.Name, types.JSONPatchType, patch, metav1.PatchOptions{}); err != nil {
			t.Fatal(err)
		}
		c.LoseClaim(t, 2)
	}
	idOf := func(t *testing.T) uint64 {
		t.Helper()
		l, err := client.MemberList(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range l.Members {
			if m.Name == pod {
				return m.ID
			}
		}
		t.Fatalf("%s is not in the membership", pod)
		return 0
	}
	peer := fmt.Sprintf("https://%s.%s.%s.svc:2380", pod, c.PeerService(), c.Namespace)

	t.Run("a learner", func(t *testing.T) {
		id := idOf(t)
		// Until members have been connected for a while, etcd refuses to change the membership. A change that raft drops, since
		// another one is not applied yet, is never answered: it is asked for again, and may then have been made after all.
		change := func(made func(l *clientv3.MemberListResponse) bool, ask func(ctx context.Context) error) {
			t.Helper()
			e2e.Eventually(t, e2e.Settled, func() error {
				ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
				defer cancel()
				err := ask(ctx)
				if err == nil {
					return nil
				}
				if l, listErr := client.MemberList(ctx); listErr == nil && made(l) {
					return nil
				}
				return err
			})
		}
		listed := func(is func(m *pb.Member) bool) func(*clientv3.MemberListResponse) bool {
			return func(l *clientv3.MemberListResponse) bool { return slices.ContainsFunc(l.Members, is) }
		}
		removed := listed(func(m *pb.Member) bool { return m.ID == id })
		change(func(l *clientv3.MemberListResponse) bool { return !removed(l) }, func(ctx context.Context) error {
			_, err := client.MemberRemove(ctx, id)
			return err
		})
		var added uint64
		change(listed(func(m *pb.Member) bool {
			if m.IsLearner {
				added = m.ID
			}
			return m.IsLearner
		}), func(ctx context.Context) error {
			r, err := client.MemberAddAsLearner(ctx, []string{peer})
			if err == nil {
				added = r.Member.ID
			}
			return err
		})
		restart(t, "--initial-cluster-state=existing")
		a := c.becomes(t, wanted{verdict: "Degraded", code: 1, member: pod, health: "Syncing", reason: "Learner", found: []string{"MemberNotVoting"}})
		if m := a.Member(pod); m.Role != "Learner" || m.State != "Starting" || m.SubState != "Learner" || m.ID != fmt.Sprintf("%x", added) || a.Quorum.Voters != 2 || a.Quorum.Healthy != 2 {
			t.Errorf("%+v", a)
		}
		change(listed(func(m *pb.Member) bool { return m.ID == added && !m.IsLearner }), func(ctx context.Context) error {
			_, err := client.MemberPromote(ctx, added)
			return err
		})
		c.becomes(t, wanted{verdict: "Healthy", member: pod, health: "Healthy"})
	})
	t.Run("a member of another cluster", func(t *testing.T) {
		restart(t, "--initial-cluster-state=new", "--initial-cluster=$(POD_NAME)="+strings.Replace(peer, pod, "$(POD_NAME)", 1), "--initial-cluster-token=other")
		a := c.becomes(t, wanted{verdict: "Unhealthy", code: 1, member: pod, health: "Unhealthy", reason: "ClusterSplit", cluster: []string{"ClusterSplit", "MembershipDiffers"}})
		if a.Member(pod).ClusterID == a.Member(c.Pod(0)).ClusterID || a.Member(pod).ClusterID == "" {
			t.Errorf("%+v", a)
		}
	})
}

// TestLiveOldVersions: what older versions answer differently.
func TestLiveOldVersions(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	versions := []string{lab.Etcd35, lab.Etcd34}
	if e2e.Soaking() {
		versions = append(versions, lab.Etcd36)
	}
	for _, version := range versions {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			c := startLive(t, lab.EtcdOptions{Version: version, Replicas: 1})
			c.healthy(t)
			a := c.ask(t, e2e.Patiently)
			// Before 3.6 the quota is in the metrics alone; its default has never changed.
			if m := a.Member(c.Pod(0)); m.Version != c.Version || m.Role != "Leader" || m.DBSizeQuotaBytes == nil || *m.DBSizeQuotaBytes != 2<<30 {
				t.Errorf("%+v", m)
			}
			// There is a hash also at a revision that everything before has just been compacted away of.
			put, err := c.Client(t).Put(t.Context(), "key", "value")
			if err != nil {
				t.Fatal(err)
			}
			if _, err := c.Client(t).Compact(t.Context(), put.Header.Revision); err != nil {
				t.Fatal(err)
			}
			a = c.ask(t, "--hash", e2e.Patiently)
			live := a.Member(c.Pod(0)).Live
			if live == nil || live.Hash == nil {
				t.Fatalf("with hashes: %+v, %+v", a, live)
			}
			if a.Verdict != "Healthy" || live.Hash.Revision != put.Header.Revision {
				t.Errorf("with hashes: %s, put at %d: %+v", a.Verdict, put.Header.Revision, live.Hash)
			}
		})
	}
}
