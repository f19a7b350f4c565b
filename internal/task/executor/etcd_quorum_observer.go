package executor

import (
	"cmp"
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// sampleEvery is the interval between linearizable reads on each member while a task runs. The interval is short enough to detect a gap
	// of one election timeout (1 s by default). The reads use about a thousandth of etcd's capacity.
	sampleEvery = 250 * time.Millisecond
	// sampleTimeout is how long a read may take.
	sampleTimeout = time.Second
	// servedWithin is how old a member's last response may be for the member to count as serving.
	servedWithin = 3 * time.Second
	// membershipEvery is the time between two reads of the member list.
	membershipEvery = 2 * time.Second
	// A linearizable read waits for the writes before it, so its delay shows slow writes without writing anything. slowDelay is etcd's limit for a
	// commit. Writes count as slow for slowFor after two delayed samples in a row.
	slowDelay, slowFor = 25 * time.Millisecond, time.Minute
)

// sample is the result of querying a cluster once.
type sample struct {
	// reads counts the voters that served a linearizable read in this sample. voters counts the voters that served one within servedWithin,
	// so that one slow response on a busy network does not count as a lost member.
	reads, voters int
	// leader is the leader's ID. It is empty if no member has reported a leader.
	leader string
	// quorum is the number of voters that the cluster needs, or 0 if the member list is unknown.
	quorum int
	// inconclusive means that the sample proves nothing, because the members could not be queried or are intentionally down.
	inconclusive bool
	// delay is the most by which a member's read took longer than that member's fastest read.
	delay time.Duration
}

// sampler samples a cluster. Each sample takes sampleTimeout at most.
type sampler interface {
	sample(ctx context.Context) sample
	// update passes on a later observation of the cluster. It may be called during a sample.
	update(c *model.Cluster)
	close()
}

// observers watches the quorum of clusters while tasks run, independently of the executor's passes. A nil pointer is valid, and watches
// nothing.
type observers struct {
	// open returns a sampler for a cluster. It returns nil if the members' addresses are unknown.
	open func(c *model.Cluster) sampler
	now  func() time.Time

	mu      sync.Mutex
	running map[string]*observer
}

// follow ensures that an observer runs for a running task, and writes the observer's evidence into the task.
func (o *observers) follow(t *v1alpha1.EtcdMemberTask, c *model.Cluster) {
	if o == nil || t.Status.StartedAt == nil {
		return
	}
	key := t.Namespace + "/" + t.Name
	o.mu.Lock()
	ob := o.running[key]
	if ob != nil && ob.task != string(t.UID) {
		ob.cancel()
		ob = nil
	}
	// A hibernated cluster is not expected to respond, so reads must not count as failed.
	if ob == nil && c != nil && c.Wanted.Or(-1) != 0 && !t.Status.Phase.Finished() {
		if sampler := o.open(c); sampler != nil {
			ctx, cancel := context.WithCancel(context.Background())
			ob = &observer{task: string(t.UID), sampler: sampler, leader: leaderOf(c), cancel: cancel, now: o.now, done: make(chan struct{})}
			ob.resume(t.Status.Evidence)
			if o.running == nil {
				o.running = map[string]*observer{}
			}
			o.running[key] = ob
			go ob.run(ctx)
		}
	}
	o.mu.Unlock()
	if ob == nil {
		return
	}
	if c != nil {
		ob.sampler.update(c)
	}
	if c != nil && t.Status.Phase.Finished() { // A task can finish before the next sample.
		ob.mu.Lock()
		ob.sawLeader(leaderOf(c))
		ob.mu.Unlock()
	}
	ob.report(t)
}

// areWritesSlow reports whether the observer of a task has recently seen clients wait for writes.
func (o *observers) areWritesSlow(t *v1alpha1.EtcdMemberTask) bool {
	if o == nil {
		return false
	}
	o.mu.Lock()
	ob := o.running[t.Namespace+"/"+t.Name]
	o.mu.Unlock()
	if ob == nil {
		return false
	}
	ob.mu.Lock()
	defer ob.mu.Unlock()
	return o.now().Before(ob.slowUntil)
}

// stop ends the observer of a task.
func (o *observers) stop(key string) {
	if o == nil {
		return
	}
	o.mu.Lock()
	ob := o.running[key]
	delete(o.running, key)
	o.mu.Unlock()
	if ob != nil {
		ob.cancel()
		<-ob.done
	}
}

// observer watches one cluster for one task.
type observer struct {
	task    string
	sampler sampler
	cancel  context.CancelFunc
	now     func() time.Time
	done    chan struct{}

	mu sync.Mutex
	// seen is the evidence so far, including evidence from before a restart of the controller.
	seen v1alpha1.TaskEvidence
	// lastSampleEnd is when the last sample ended. served is when a read last succeeded.
	lastSampleEnd, served time.Time
	leader                string
	// isFailing is true if no member served in the last sample.
	isFailing bool
	// wasDelayed is true if a read of the last sample was slow. Writes count as slow before slowUntil.
	wasDelayed bool
	slowUntil  time.Time
}

// resume continues from the evidence of the task's previous observer. The time between the two observers counts as unobserved, not as a gap
// in service.
func (o *observer) resume(e *v1alpha1.TaskEvidence) {
	if e == nil {
		return
	}
	o.seen = *e.DeepCopy()
	if e.LastSampleAt != nil {
		o.lastSampleEnd = e.LastSampleAt.Time
	}
}

func (o *observer) run(ctx context.Context) {
	defer close(o.done)
	defer o.sampler.close()
	tick := time.Tick(sampleEvery)
	for {
		at := o.now()
		got := o.sampler.sample(ctx)
		if ctx.Err() != nil {
			return
		}
		o.add(at, o.now(), got)
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
	}
}

// add adds a sample that was taken between these times.
func (o *observer) add(begun, ended time.Time, s sample) {
	o.mu.Lock()
	defer o.mu.Unlock()
	e := &o.seen
	e.LastSampleAt = new(v1alpha1.NewMicroTime(ended))
	if s.inconclusive {
		o.lastSampleEnd, o.served = cmp.Or(o.lastSampleEnd, begun), time.Time{}
		raiseDuration(&e.LongestUnobserved, ended.Sub(o.lastSampleEnd))
		return
	}
	increase(&e.Samples)
	if o.wasDelayed && s.delay > slowDelay {
		o.slowUntil = ended.Add(slowFor)
	}
	o.wasDelayed = s.delay > slowDelay
	if !o.lastSampleEnd.IsZero() {
		// The duration of a sample counts as observed, but the time between samples does not.
		if gap := begun.Sub(o.lastSampleEnd) - sampleTimeout; gap > 0 {
			raiseDuration(&e.LongestUnobserved, gap+sampleTimeout)
		}
	}
	o.lastSampleEnd = ended
	if !o.served.IsZero() {
		// Count a gap that is still ongoing, because the task may end or the controller may restart before the gap is over.
		raiseDuration(&e.LongestGap, ended.Sub(o.served))
	}
	if s.reads == 0 {
		increase(&e.Failures)
		o.served = cmp.Or(o.served, begun)
		// Earlier responses would hide a short loss of quorum. One failed sample proves no such loss, because a busy node or a
		// transfer of leadership fails a sample too.
		if o.isFailing {
			s.voters = 0
		}
	} else {
		if o.served.IsZero() {
			s.voters = max(s.voters, s.quorum) // A slow member has not responded yet, but a linearizable read proves quorum.
		}
		o.served = ended
	}
	o.isFailing = s.reads == 0
	if e.Failures == nil {
		e.Failures = new(int64)
	}
	o.sawLeader(s.leader)
	if e.MinimumVoters == nil && *e.Failures > 1 && e.LongestGap != nil && e.LongestGap.Duration > servedWithin {
		s.voters = 0 // The task began during an outage.
	}
	// Record 0 voters too. The quorum is known only after a member has served, so 0 means that quorum was lost since then.
	if s.quorum > 0 && (e.MinimumVoters == nil || int32(s.voters) < *e.MinimumVoters) {
		voters, quorum := int32(s.voters), int32(s.quorum)
		e.MinimumVoters, e.Quorum = &voters, &quorum
	}
}

// sawLeader counts a change of the leader. The caller holds the mutex.
func (o *observer) sawLeader(id string) {
	if o.seen.LeaderChanges == nil {
		o.seen.LeaderChanges = new(int32)
	}
	if id != "" {
		if o.leader != "" && o.leader != id {
			*o.seen.LeaderChanges++
		}
		o.leader = id
	}
}

// leaderOf returns the leader's ID, as reported by a serving member. It returns an empty string if no member serves.
func leaderOf(c *model.Cluster) string {
	for i := range c.Members {
		if live := c.Members[i].Live.Value; live.Serves {
			return live.Leader
		}
	}
	return ""
}

func increase(n **int64) {
	if *n == nil {
		*n = new(int64)
	}
	**n++
}

func raiseDuration(d **metav1.Duration, than time.Duration) {
	if *d == nil || (*d).Duration < than {
		*d = &metav1.Duration{Duration: than.Round(time.Millisecond)}
	}
}

// report writes the evidence into a task, and keeps the result of comparing hashes.
func (o *observer) report(t *v1alpha1.EtcdMemberTask) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.seen.LastSampleAt == nil {
		return
	}
	e := o.seen.DeepCopy()
	if old := t.Status.Evidence; old != nil {
		e.Hash, e.HashRevision, e.Difference = old.Hash, old.HashRevision, old.Difference
		e.ComparedBefore, e.ComparedAtEnd = old.ComparedBefore, old.ComparedAtEnd
	}
	t.Status.Evidence = e
}
