package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"

	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// supervisedPods is an etcd in pods of the lab, run by agents. It is watched all the time.
type supervisedPods struct {
	e2e.Members
	*agentPods
	etcd *lab.Etcd
	life *life
}

// startSupervisedPods starts a cluster, and waits until it serves unless the options say otherwise. Its members are adopted and may
// found it, unless the options adopt otherwise.
func startSupervisedPods(t *testing.T, o lab.EtcdOptions) *supervisedPods {
	t.Helper()
	a := newAgentPods(t)
	k := &supervisedPods{Client: a.dynamic, Namespace: a.namespace, agentPods: a}
	o.Supervisor, o.TLS = true, true
	if o.Adopt == nil {
		o.Adopt = func(testing.TB, *lab.Etcd) { a.adopt(t, "--bootstrap") }
	}
	wait := !o.NoWait
	o.NoWait = true
	k.etcd = a.lab.StartEtcd(t, a.namespace, o)
	t.Cleanup(func() {
		if t.Failed() {
			k.logAgents(t)
		}
	})
	k.life = watchLife(t, k)
	if wait {
		k.serving(t, "all members serve")
	}
	return k
}

// logAgents logs what the agents have said, in their last two lives each.
func (k *supervisedPods) logAgents(t *testing.T) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for _, pod := range k.etcd.Pods() {
		for _, which := range []string{"--previous=true", "--previous=false"} {
			out, err := k.lab.TryKubectl(ctx, "logs", "-n", k.namespace(), pod, "-c", lab.EtcdContainer, which)
			if err != nil {
				continue // It has not been restarted.
			}
			for line := range strings.Lines(out) {
				// etcd's own lines are JSON.
				if !strings.HasPrefix(line, "{") || strings.Contains(line, `"level":"fatal"`) || strings.Contains(line, `"level":"panic"`) {
					t.Logf("%s: %s", pod, strings.TrimSpace(line))
				}
			}
		}
	}
}

// get reads an EtcdMember.
func (k *supervisedPods) get(ctx context.Context, name string) (*v1alpha1.EtcdMember, error) {
	return k.Members.Get(ctx, name)
}

// serving waits until all members serve, by their own word and by that of their pods' readiness.
func (k *supervisedPods) serving(t *testing.T, what string) []*v1alpha1.EtcdMember {
	t.Helper()
	objects := k.WantServing(t, 2*time.Minute, what, k.etcd.Pods()...)
	k.etcd.WaitReady(t)
	return objects
}

// scale changes the number of members: those of more replicas are adopted.
func (k *supervisedPods) scale(t *testing.T, replicas int) {
	t.Helper()
	k.etcd.Scale(t, replicas)
	if replicas > 0 {
		k.adopt(t)
	}
}

// ordinal is the number of a member.
func (k *supervisedPods) ordinal(pod string) int { return slices.Index(k.etcd.Pods(), pod) }

// followers are the members that don't lead, by etcd's word.
func (k *supervisedPods) followers(t *testing.T) []string {
	t.Helper()
	leader := k.etcd.Leader(t)
	return slices.DeleteFunc(k.etcd.Pods(), func(pod string) bool { return pod == leader })
}

// fixedTLS is a TLS configuration that never changes.
type fixedTLS struct{ config *tls.Config }

func (f fixedTLS) TLSConfig() (*tls.Config, error) { return f.config.Clone(), nil }

// asker returns a client of one member, which is closed when the test ends. It asks past the API server.
func (k *supervisedPods) asker(t *testing.T, pod string) *etcdclient.Client {
	t.Helper()
	return k.askerWithin(t, pod, etcdclient.DefaultTimeout)
}

// patientAsker is an asker for a member that must answer, however slow the machine is. One that listens no more fails at once.
func (k *supervisedPods) patientAsker(t *testing.T, pod string) *etcdclient.Client {
	t.Helper()
	return k.askerWithin(t, pod, 30*time.Second)
}

func (k *supervisedPods) askerWithin(t *testing.T, pod string, timeout time.Duration) *etcdclient.Client {
	t.Helper()
	client, err := etcdclient.New(etcdclient.Config{Endpoint: k.etcd.Endpoint(pod), TLS: fixedTLS{k.etcd.TLSConfig(t)}, Dialer: k.lab.Dial, Timeout: timeout})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// wantEqual waits until all members have the same keys at one revision.
func (k *supervisedPods) wantEqual(t *testing.T) {
	t.Helper()
	members := map[string]*etcdclient.Client{}
	for _, pod := range k.etcd.Pods() {
		members[pod] = k.asker(t, pod)
	}
	e2e.WantEqualHashes(t, members)
}

// record begins to load the cluster by way of all members, and to record what clients see of it.
func (k *supervisedPods) record(t *testing.T) *history.Recorder {
	t.Helper()
	return e2e.Record(t, k.endpoints(t))
}

// endpoints says how a recorder reaches all members.
func (k *supervisedPods) endpoints(t *testing.T) history.Cluster {
	t.Helper()
	cluster := history.Cluster{TLS: k.etcd.TLSConfig(t), Dialer: k.lab.Dial}
	for _, pod := range k.etcd.Pods() {
		cluster.Endpoints = append(cluster.Endpoints, k.etcd.Endpoint(pod))
	}
	return cluster
}

// waitDecided waits until the agent of a stopped member has decided again whether to start it. The agent answers an action just before each
// decision, so a whole decision lies between two answers. A stopped member has nothing to do for a StepDown.
func (k *supervisedPods) waitDecided(t *testing.T, pod string) {
	t.Helper()
	for range 2 {
		id := fmt.Sprintf("decide-%d", time.Now().UnixNano())
		k.Act(t, pod, `{"id":"`+id+`","type":"StepDown"}`)
		k.WantAction(t, pod, id, v1alpha1.OutcomeSucceeded, "NotRunning")
		k.Act(t, pod, "null")
	}
}

// writePause is the time between the writes of a test's client: longer where several clusters share the processor.
func writePause() time.Duration {
	if e2e.Soaking() {
		return 50 * time.Millisecond
	}
	return 150 * time.Millisecond
}

// write begins to write to the cluster by way of these members, or of all.
func (k *supervisedPods) write(t *testing.T, pods ...string) *e2e.Writer {
	t.Helper()
	return e2e.StartWriter(t, k.etcd.Client(t, pods...), writePause())
}

// finish stops a writer, and wants what it has written on every member.
func (k *supervisedPods) finish(t *testing.T, w *e2e.Writer) {
	t.Helper()
	members := map[string]*clientv3.Client{}
	for _, pod := range k.etcd.Pods() {
		members[pod] = k.etcd.Client(t, pod)
	}
	w.Finish(t, members)
}

// read begins to ask one member for linearizable reads, which take a quorum, and returns when the test ends.
func (k *supervisedPods) read(t *testing.T, pod string) *e2e.Gaps {
	t.Helper()
	client, g := k.etcd.Client(t, pod), &e2e.Gaps{Witness: history.StartWitness(t)}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			get, cancel := context.WithTimeout(ctx, e2e.GiveUp)
			_, err := client.Get(get, "reader")
			cancel()
			if err == nil {
				g.Succeed(time.Now())
			}
			time.Sleep(writePause())
		}
	}()
	t.Cleanup(func() { cancel(); <-done })
	return g
}

// health asks the agent in a pod, past the API server.
func (k *supervisedPods) health(ctx context.Context, pod, path string) (int, string, error) {
	transport := &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return k.lab.Dial(ctx, address) }}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+net.JoinHostPort(pod+"."+k.etcd.PeerService()+"."+k.namespace()+".svc", "9980")+path, nil)
	if err != nil {
		return 0, "", err
	}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return 0, "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return response.StatusCode, string(text), err
}

func (k *supervisedPods) namespace() string { return k.agentPods.namespace }

// kill sends SIGKILL to programs of a pod's container, or to all.
func (k *supervisedPods) kill(t *testing.T, pod string, programs ...string) {
	t.Helper()
	k.running(t, pod)
	k.lab.Kill(t, k.namespace(), pod, lab.EtcdContainer, syscall.SIGKILL, programs...)
}

// stopCleanly has a member end in order and come back, as a restart of its container does.
func (k *supervisedPods) stopCleanly(t *testing.T, pod string) {
	t.Helper()
	k.running(t, pod)
	k.lab.Kill(t, k.namespace(), pod, lab.EtcdContainer, syscall.SIGTERM, lab.AgentProgram)
}

// harmless is a signal that a process which runs takes no notice of.
const harmless = syscall.SIGCONT

// running waits until a pod's agent runs: a container may be between two lives.
func (k *supervisedPods) running(t *testing.T, pod string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the agent in "+pod+" runs", func(ctx context.Context) error {
		return k.lab.TryKill(ctx, k.namespace(), pod, lab.EtcdContainer, harmless, lab.AgentProgram)
	})
}

// crash keeps a member down, whatever is started.
func (k *supervisedPods) crash(t *testing.T, pod string) *lab.Fault {
	t.Helper()
	k.running(t, pod)
	return k.lab.Crash(t, k.namespace(), pod, lab.EtcdContainer)
}

// dataDir is etcd's data directory as a node sees it.
func (k *supervisedPods) dataDir(t *testing.T, pod string) string {
	t.Helper()
	return filepath.Join(k.lab.VolumeOf(t, k.namespace(), "data-"+pod).Path, "data")
}

// aside are the copies of data that are kept on a member's volume.
func (k *supervisedPods) aside(t *testing.T, pod string) []string {
	t.Helper()
	return strings.Fields(k.lab.Exec(t, "sh", "-c", "ls "+filepath.Join(k.dataDir(t, pod), ".etcdmember", "aside")+" 2>/dev/null || true"))
}

// wipe deletes all that is on a member's volume, while the member is down, and lets it come back.
func (k *supervisedPods) wipe(t *testing.T, pod string) {
	t.Helper()
	down := k.crash(t, pod)
	dir := k.dataDir(t, pod)
	k.lab.Exec(t, "find", dir, "-mindepth", "1", "-delete")
	down.Heal(t)
}

// runsNoEtcd fails the test if a pod has an etcd process.
func (k *supervisedPods) runsNoEtcd(t *testing.T, pod string) {
	t.Helper()
	err := k.lab.TryKill(t.Context(), k.namespace(), pod, lab.EtcdContainer, harmless, lab.EtcdProgram)
	if err == nil || !strings.Contains(err.Error(), "has no process of "+lab.EtcdProgram) {
		t.Errorf("in pod %s an etcd runs: %v", pod, err)
	}
}

// transitionsSince are the stages that a member has been in after a time, by all that was ever seen of it.
func (k *supervisedPods) transitionsSince(name string, since time.Time) []string {
	var all []string
	for _, t := range k.life.of(name) {
		if t.TransitionTime.After(since) {
			all = append(all, e2e.StageOf(t))
		}
	}
	return all
}

// wantSequence waits until a member's stages since a time are just these.
func (k *supervisedPods) wantSequence(t *testing.T, name string, since time.Time, want ...string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the transitions of "+name, func(context.Context) error {
		if got := k.transitionsSince(name, since); !slices.Equal(got, want) {
			return fmt.Errorf("they are %v: want %v", got, want)
		}
		return nil
	})
}

// wantAnotherID waits until a member has become another one.
func (k *supervisedPods) wantAnotherID(t *testing.T, name string, old v1alpha1.EtcdID) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, name+" is another member", func(ctx context.Context) error {
		m, err := k.get(ctx, name)
		if err != nil {
			return err
		}
		if m.Status.ID == "" || m.Status.ID == old {
			return fmt.Errorf("its ID is %q, and it is %s: %s", m.Status.ID, e2e.ReadyCondition(m), e2e.ReadyMessage(m))
		}
		return nil
	})
}

// The stages of DEP-04's ways.
const (
	wayBootstrapped = "Started/Leader:ClusterFounded"
	wayPending      = "Starting/PendingLearner:WaitingToJoinAsLearner"
	wayLearner      = "Starting/Learner:JoinedAsLearner"
	wayPromoted     = "Started/Follower:PromotedAsVotingMember"
	wayClean        = "Initializing/DBValidationSanity:DetectedPreviousCleanExit"
	wayUnclean      = "Initializing/DBValidationFull:DetectedPreviousUncleanExit"
	wayCorrupt      = "New:DBCorruptionDetected"
	wayFollowsAgain = "Started/Follower:DBValidationSucceeded"
	wayLost         = "Started/Follower:LostClusterLeadership"
	wayGained       = "Started/Leader:GainedClusterLeadership"
)

// life is what is seen of a cluster's members all the time, by a watch and by asking each etcd: more transitions than the API
// keeps, and every cluster ID. It fails its test when there are two, or when a transition is illegal or has been lost.
type life struct {
	mu          sync.Mutex
	transitions map[string][]v1alpha1.Transition
	// clusters are the cluster IDs, and who was seen with it first.
	clusters map[string]string
	// restorations are how often the cluster may have got another ID.
	restorations int
	// learners are those that were seen at once in one member list.
	learners int
	problems []string
}

// of are all transitions of a member so far, oldest first.
func (l *life) of(name string) []v1alpha1.Transition {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.transitions[name])
}

// trouble notes something that must not be. It is told once.
func (l *life) trouble(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(l.problems, text) {
		l.problems = append(l.problems, text)
	}
}

func (l *life) sawCluster(id, who string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if id != "" && l.clusters[id] == "" {
		l.clusters[id] = who + " at " + time.Now().Format(e2e.Clock)
	}
	if len(l.clusters) > 1+l.restorations {
		l.trouble("there is more than one cluster ID: %v", l.clusters)
	}
}

// expectRestored permits one more cluster ID.
func (l *life) expectRestored() {
	if l == nil { // The cluster has no agents.
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.restorations++
}

func (l *life) sawMembers(learners int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.learners = max(l.learners, learners)
	if learners > 1 {
		l.trouble("there were %d learners at once", learners)
	}
}

// sawMember takes an EtcdMember into account. before is what was seen of it last.
func (l *life) sawMember(m *v1alpha1.EtcdMember) {
	l.sawCluster(string(m.Status.ClusterID), m.Name+"'s status")
	l.mu.Lock()
	defer l.mu.Unlock()
	published := m.Status.Transitions
	if err := lifecycle.Check(published); err != nil {
		l.trouble("transitions of %s: %v: %v", m.Name, err, e2e.StagesOf(m))
	}
	known := l.transitions[m.Name]
	at := func(all []v1alpha1.Transition, t v1alpha1.Transition) bool {
		return slices.ContainsFunc(all, func(o v1alpha1.Transition) bool {
			return e2e.StageOf(o) == e2e.StageOf(t) && o.TransitionTime.Equal(&t.TransitionTime)
		})
	}
	for i, t := range published {
		if at(known, t) {
			continue
		}
		if i == 0 && len(known) > 0 {
			l.trouble("between %s and %s of %s transitions were lost", e2e.StageOf(known[len(known)-1]), e2e.StageOf(t), m.Name)
		}
		l.transitions[m.Name] = append(l.transitions[m.Name], t)
	}
	if n := len(known); n > 0 && len(published) < v1alpha1.MaxTransitions && !at(published, known[n-1]) {
		l.trouble("%s of %s was published at %s, and then was gone", e2e.StageOf(known[n-1]), m.Name, known[n-1].TransitionTime.Format(e2e.Clock))
	}
}

// forget is for an EtcdMember that is deleted: the next one of its name begins anew.
func (l *life) forget(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.transitions, name)
}

// watchLife watches until the test ends.
func watchLife(t *testing.T, k *supervisedPods) *life {
	t.Helper()
	l := &life{transitions: map[string][]v1alpha1.Transition{}, clusters: map[string]string{}}
	factory := dynamicinformer.NewFilteredDynamicSharedInformerFactory(k.Client, 0, k.namespace(), nil)
	see := func(object any) {
		m := &v1alpha1.EtcdMember{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.(*unstructured.Unstructured).Object, m); err != nil {
			t.Error(err)
			return
		}
		l.sawMember(m)
	}
	_, err := factory.ForResource(v1alpha1.EtcdMemberResource).Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    see,
		UpdateFunc: func(_, object any) { see(object) },
		DeleteFunc: func(object any) {
			if tombstone, ok := object.(cache.DeletedFinalStateUnknown); ok {
				object = tombstone.Obj
			}
			l.forget(object.(metav1.Object).GetName())
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var loops sync.WaitGroup
	factory.Start(ctx.Done())
	for ordinal := range lab.MaxReplicas {
		pod := k.etcd.Pod(ordinal)
		client := k.asker(t, pod)
		loops.Go(func() {
			for ctx.Err() == nil {
				if len(l.of(pod)) > 0 {
					l.askEtcd(ctx, pod, client)
				}
				select {
				case <-ctx.Done():
				case <-time.After(time.Second):
				}
			}
		})
	}
	t.Cleanup(func() {
		cancel()
		loops.Wait()
		factory.Shutdown()
		for _, p := range l.problems {
			t.Error(p)
		}
		var who []string
		for id, first := range l.clusters {
			who = append(who, id+" (first "+first+")")
		}
		t.Logf("cluster IDs that were seen: %v", who)
		if t.Failed() {
			for name, all := range l.transitions {
				for _, transition := range all {
					t.Logf("%s %s %s %s", name, transition.TransitionTime.Format(e2e.Clock), e2e.StageOf(transition), transition.Message)
				}
			}
		}
	})
	return l
}

// askEtcd asks an etcd which cluster it is of, and how many learners that has. One that does not answer says nothing.
func (l *life) askEtcd(ctx context.Context, pod string, client *etcdclient.Client) {
	s, err := client.Status(ctx)
	if err != nil {
		return
	}
	l.sawCluster(s.ClusterID.String(), pod+"'s etcd")
	if !s.IsLeader() {
		return
	}
	_, members, err := client.MemberList(ctx, etcdclient.Linearizable)
	if err != nil {
		return
	}
	learners := 0
	for _, m := range members {
		if m.Learner {
			learners++
		}
	}
	l.sawMembers(learners)
}

// condition waits for a condition of a member, and returns its message.
func (k *supervisedPods) wantCondition(t *testing.T, name, kind string, status metav1.ConditionStatus, message string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, fmt.Sprintf("%s of %s is %s", kind, name, status), func(ctx context.Context) error {
		m, err := k.get(ctx, name)
		if err != nil {
			return err
		}
		for _, c := range m.Status.Conditions {
			if c.Type == kind && c.Status == status && strings.Contains(c.Message, message) {
				return nil
			}
			if c.Type == kind {
				err = fmt.Errorf("it is %s %s: %s", c.Status, c.Reason, c.Message)
			}
		}
		return errors.Join(err, e2e.ErrNotYet)
	})
}
