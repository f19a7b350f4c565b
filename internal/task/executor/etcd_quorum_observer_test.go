package executor

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"path"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// calm is a sampler of a healthy cluster.
type calm struct{}

func (calm) sample(context.Context) sample {
	return sample{reads: 3, voters: 3, leader: "1", quorum: 2}
}
func (calm) update(*model.Cluster) {}
func (calm) close()                {}

// TestHashesAreRecorded: an observer's samples are saved from time to time, but the result of comparing hashes at once.
// Otherwise they would be compared again and again.
func TestHashesAreRecorded(t *testing.T) {
	s := newSim(t, 3, v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true), Soak: soak(1)}})
	e := s.executor()
	e.observers = &observers{open: func(*model.Cluster) sampler { return calm{} }, now: time.Now}
	t.Cleanup(func() { e.observers.stop(s.task.Namespace + "/" + s.task.Name) })
	compared := 0
	e.event = func(_ *v1alpha1.EtcdMemberTask, _ bool, reason, _ string) {
		if reason == string(step.CompareHashes) {
			compared++
		}
	}
	for range 2000 {
		if _, err := e.Reconcile(t.Context(), s.task.Namespace, s.task.Name); err != nil {
			t.Fatal(err)
		}
		if s.task.Status.Phase.Finished() {
			break
		}
		s.tick()
		time.Sleep(time.Millisecond) // for the observer, which uses the real clock
	}
	if s.task.Status.Phase != v1alpha1.TaskSucceeded || s.task.Status.Evidence == nil || s.task.Status.Evidence.Hash == "" || s.task.Status.Evidence.Samples == nil {
		t.Fatalf("it has ended as %s: %s; evidence %+v", s.task.Status.Phase, s.task.Status.Message, s.task.Status.Evidence)
	}
	if compared != 4 {
		t.Errorf("hashes were compared %d times, want once before each member and once at the end", compared)
	}
}

// TestFewestVoters: when the last two of three voters fail together, no sample has a single voter, but the quorum was
// lost.
func TestFewestVoters(t *testing.T) {
	o, at := &observer{}, time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	for i, s := range []sample{{}, {reads: 3, voters: 3, quorum: 2}, {reads: 2, voters: 2, quorum: 2}, {quorum: 2}, {reads: 3, voters: 3, quorum: 2}} {
		o.add(at, at, s)
		if want := []int32{-1, 3, 2, 0, 0}[i]; ptr.Deref(o.seen.MinimumVoters, -1) != want {
			t.Errorf("after look %d the fewest are %d, want %d", i, ptr.Deref(o.seen.MinimumVoters, -1), want)
		}
	}
}

// TestChanged: when the samples of an observer are saved.
func TestChanged(t *testing.T) {
	begun := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	seen := func(after time.Duration, hash, difference string) *v1alpha1.EtcdMemberTask {
		return &v1alpha1.EtcdMemberTask{Status: v1alpha1.EtcdMemberTaskStatus{Evidence: &v1alpha1.TaskEvidence{
			LastSampleAt: new(v1alpha1.NewMicroTime(begun.Add(after))), Hash: hash, Difference: difference,
		}}}
	}
	for _, c := range []struct {
		name string
		now  *v1alpha1.EtcdMemberTask
		news bool
	}{
		{"another sample", seen(time.Second, "", ""), false},
		{"samples of a while", seen(evidenceEvery, "", ""), true},
		{"a hash", seen(time.Second, "abc", ""), true},
		{"a difference", seen(time.Second, "", "main-0 has another"), true},
	} {
		p := &pass{stored: seen(0, "", ""), t: c.now}
		if got := p.hasUnsavedChanges(); got != c.news {
			t.Errorf("%s: news %t", c.name, got)
		}
	}
}

// TestObserverOfHibernatedCluster: the evidence has no failed reads of a cluster that is meant to be down, and begins when it wakes up.
func TestObserverOfHibernatedCluster(t *testing.T) {
	o := &observers{open: func(*model.Cluster) sampler { return calm{} }, now: time.Now}
	t.Cleanup(func() { o.stop("/") })
	task := &v1alpha1.EtcdMemberTask{Status: v1alpha1.EtcdMemberTaskStatus{StartedAt: new(metav1.Now())}}
	for _, replicas := range []int{0, 3} {
		o.follow(task, &model.Cluster{Wanted: model.Known(replicas, model.SourceWorkload, time.Time{})})
		if observes := len(o.running) > 0; observes != (replicas > 0) {
			t.Errorf("with %d replicas: observes %t", replicas, observes)
		}
	}
}

func TestEvidenceOfFailedSamples(t *testing.T) {
	healthy := sample{reads: 3, voters: 3, quorum: 2}
	for want, between := range map[string]sample{
		"1 failed, gap 2s, 3 voters, unobserved 0s": {voters: 3, quorum: 2},           // one slow read
		"0 failed, gap 1s, 1 voters, unobserved 0s": {reads: 1, voters: 1, quorum: 2}, // two are defragmented, and still vote
		"0 failed, gap 1s, 3 voters, unobserved 2s": {quorum: 2, inconclusive: true},
	} {
		o := &observer{}
		for i, s := range []sample{healthy, healthy, between, healthy} {
			at := time.Unix(int64(i), 0)
			o.add(at, at, s)
		}
		e := o.seen
		unobserved := ptr.Deref(e.LongestUnobserved, metav1.Duration{}).Duration
		if got := fmt.Sprintf("%d failed, gap %s, %d voters, unobserved %s", *e.Failures, e.LongestGap.Duration, *e.MinimumVoters, unobserved); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// TestEvidenceFollowsRotation: the observer reads the Secret that the workload names now, and one that it can't read is no outage.
func TestEvidenceFollowsRotation(t *testing.T) {
	var read sync.Map
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		read.Store(path.Base(r.URL.Path), true)
		http.NotFound(w, r)
	}))
	defer server.Close()
	a, err := newActuator(Options{Config: &rest.Config{Host: server.URL}, Dialer: func(context.Context, string) (net.Conn, error) { return nil, net.ErrClosed }})
	if err != nil {
		t.Fatal(err)
	}
	o, task := &observers{open: a.sampler, now: time.Now}, &v1alpha1.EtcdMemberTask{Status: v1alpha1.EtcdMemberTaskStatus{StartedAt: new(metav1.Now())}}
	defer o.stop("/")
	for _, secret := range []string{"old", "new"} {
		c := &model.Cluster{
			Key: model.Key{Namespace: "ns", Name: "main"}, Members: []model.Member{{Name: "main-0", Pod: "main-0"}},
			Access: model.Access{Service: "peer", TLS: true, TLSKnown: true, CASecret: secret},
		}
		if err := wait.PollUntilContextTimeout(t.Context(), 10*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
			o.follow(task, c)
			_, ok := read.Load(secret)
			return ok && task.Status.Evidence != nil, nil
		}); err != nil {
			t.Fatalf("Secret %s was not read: %v", secret, err)
		}
	}
	if e := task.Status.Evidence; e.Failures != nil || e.LongestUnobserved == nil {
		t.Errorf("got %+v, want time unobserved and no failure", e)
	}
}

func TestEvidenceBeginsInOutage(t *testing.T) {
	o := &observer{}
	for i, s := range []sample{5: {reads: 2, voters: 2, quorum: 2}} {
		at := time.Unix(int64(i), 0)
		o.add(at, at, s)
	}
	if got := *o.seen.MinimumVoters; got != 0 {
		t.Errorf("the fewest voters are %d, want 0", got)
	}
}

func TestAbsentControllerIsNoGap(t *testing.T) {
	at, o := time.Unix(1e9, 0), &observer{}
	o.resume(&v1alpha1.TaskEvidence{LastSampleAt: new(v1alpha1.NewMicroTime(at))})
	for _, after := range []time.Duration{74 * time.Second, 75 * time.Second} {
		o.add(at.Add(after), at.Add(after), sample{reads: 3, voters: 3, quorum: 2})
	}
	if gap, unobserved := o.seen.LongestGap.Duration, o.seen.LongestUnobserved.Duration; gap != time.Second || unobserved != 74*time.Second {
		t.Errorf("got a gap of %s and %s unobserved, want 1s and 1m14s", gap, unobserved)
	}
}

func TestOnlyConsecutiveFailuresCountAsNoVoters(t *testing.T) {
	healthy, failed := sample{reads: 3, voters: 3, quorum: 2}, sample{voters: 3, quorum: 2}
	for want, samples := range map[int32][]sample{3: {healthy, failed, healthy, failed, healthy}, 0: {healthy, failed, failed, healthy}} {
		o := &observer{}
		for i, s := range samples {
			at := time.Unix(int64(i), 0)
			o.add(at, at, s)
		}
		if got := *o.seen.MinimumVoters; got != want {
			t.Errorf("the fewest voters are %d, want %d", got, want)
		}
	}
}

func TestWritesAreSlowAfterTwoDelayedSamples(t *testing.T) {
	var now time.Time
	ob := &observer{}
	o, task := &observers{now: func() time.Time { return now }, running: map[string]*observer{"/": ob}}, &v1alpha1.EtcdMemberTask{}
	for i, c := range []struct {
		after, delay time.Duration
		isSlow       bool
	}{
		{time.Second, time.Second, false},
		{time.Second, 20 * time.Millisecond, false},
		{time.Second, 30 * time.Millisecond, false},
		{time.Second, 30 * time.Millisecond, true},
		{59 * time.Second, 0, true},
		{time.Second, 0, false},
	} {
		now = now.Add(c.after)
		ob.add(now, now, sample{reads: 3, voters: 3, quorum: 2, delay: c.delay})
		if got := o.areWritesSlow(task); got != c.isSlow {
			t.Errorf("after sample %d, areWritesSlow is %t, want %t", i, got, c.isSlow)
		}
	}
}
