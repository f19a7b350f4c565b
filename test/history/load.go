package history

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

const (
	// requestTimeout is the timeout of each client request.
	requestTimeout = 3 * time.Second
	// inFlight limits the pending requests of one writer.
	inFlight = 64
	// operationsPerKey limits the history of one key. Clients then switch to a new key.
	operationsPerKey = 200
	// settleTimeout limits each wait after the load has stopped.
	settleTimeout = 2 * time.Minute
)

// Options configure the load. Only Cluster is required. The defaults give a light load of 50 operations per second.
type Options struct {
	Cluster
	// Prefix is the parent of the recording's unique key prefix. The default is "history/".
	Prefix string
	// Writers is the number of clients that write, and sometimes read, their own keys. Writers do not wait for responses, so gaps depend on
	// the cluster and not on the request timeout. The default is 4.
	Writers int
	// Registers is the number of clients that read, write and compare-and-swap shared keys, one request at a time. The default is 4.
	Registers int
	// Watchers is the number of clients that watch all keys. The watchers start on different members. Every second watcher switches members
	// every 5 s, and the others switch when the watch ends or is silent. The default is 2.
	Watchers int
	// Rate is the total number of operations per second. The default is 50.
	Rate float64
	// SampleInterval is how often each member is queried for the leader and the membership. The default is 100 ms.
	SampleInterval time.Duration
	// MaxOperations limits the recorded operations, which take about half a kilobyte each. At the limit, the load stops and Check returns
	// an error. The default of 200,000 lasts for more than an hour.
	MaxOperations int
}

func (o *Options) complete(t testing.TB) {
	t.Helper()
	if len(o.Endpoints) == 0 {
		t.Fatal("recording a history: no endpoints were given")
	}
	if o.Prefix == "" {
		o.Prefix = "history/"
	}
	for _, n := range []*int{&o.Writers, &o.Registers} {
		if *n == 0 {
			*n = 4
		}
	}
	if o.Watchers == 0 {
		o.Watchers = 2
	}
	if o.Rate == 0 {
		o.Rate = 50
	}
	if o.SampleInterval == 0 {
		o.SampleInterval = 100 * time.Millisecond
	}
	if o.MaxOperations == 0 {
		o.MaxOperations = 200_000
	}
}

// Report holds the statistics of a recording.
type Report struct {
	// Started is the start of the recording. Durations are relative to this time.
	Started time.Time
	// Acknowledged, Failed and Unknown count writes by outcome, excluding compare-and-swaps that did not swap.
	Acknowledged, Failed, Unknown int
	// Reads counts successful reads, including compare-and-swaps that did not swap.
	Reads int
	// Skipped counts requests that were not sent because too many requests were pending.
	Skipped int
	// LongestGap is the longest time in which no write was acknowledged.
	LongestGap Gap
	// JudgedGap is the longest gap after subtracting stalls of the machine. Tests apply their limits to this value.
	JudgedGap time.Duration
	// Resumed is how often watchers switched to another member.
	Resumed int
	// Revision is the revision of the last write.
	Revision int64
	// Sampled holds the leaders and the membership during the recording.
	Sampled Sampled
}

func (r *Report) String() string {
	gap := r.LongestGap.String()
	if r.JudgedGap != r.LongestGap.Length() {
		gap += fmt.Sprintf(" (%s without the time in which the machine stood still)", r.JudgedGap.Round(time.Millisecond))
	}
	return fmt.Sprintf("%d writes were acknowledged up to revision %d, %d were refused, %d had no answer, %d were not sent; %d reads; longest gap %s; watchers resumed %d times; %s",
		r.Acknowledged, r.Revision, r.Failed, r.Unknown, r.Skipped, r.Reads, gap, r.Resumed, r.Sampled.String())
}

// Recorder loads a cluster, and records what its clients do and see.
type Recorder struct {
	options Options
	prefix  string
	started time.Time
	sampler *Sampler
	witness *Witness

	stopClients, stopWatchers context.CancelFunc
	clients, watching         sync.WaitGroup
	watchers                  []*watcher
	registers                 struct {
		sync.Mutex
		operations int
	}

	mu         sync.Mutex
	operations []Operation
	skipped    int
	full       bool

	once     sync.Once
	ended    time.Duration
	sampled  Sampled
	revision int64
	stopErr  error
}

// Start begins to load a cluster, until Stop, Check or the end of the test.
func Start(t testing.TB, o Options) *Recorder {
	t.Helper()
	o.complete(t)
	started := time.Now()
	// A unique prefix is empty, regardless of earlier recordings.
	r := &Recorder{options: o, prefix: fmt.Sprintf("%s%x/", o.Prefix, started.UnixNano()), started: started, witness: StartWitness(t)}
	clients, stopClients := context.WithCancel(context.Background())
	watchers, stopWatchers := context.WithCancel(context.Background())
	r.stopClients, r.stopWatchers = stopClients, stopWatchers
	var all []*clientv3.Client
	connect := func() *clientv3.Client {
		client, err := o.Client(o.Endpoints...)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, client)
		return client
	}
	t.Cleanup(func() {
		stopClients()
		stopWatchers()
		r.clients.Wait()
		r.watching.Wait()
		for _, c := range all {
			_ = c.Close() // Close reports the cancelled context as an error
		}
	})
	r.sampler = StartSampler(t, o.Cluster, o.SampleInterval)
	for i := range o.Watchers {
		w := newWatcher(fmt.Sprintf("watcher-%d", i), o.Cluster, r.prefix, i)
		w.restless = i%2 == 1
		r.watchers = append(r.watchers, w)
		r.watching.Go(func() { w.run(watchers) })
	}
	interval := time.Duration(float64(time.Second) * float64(o.Writers+o.Registers) / o.Rate)
	seed := seeds.One(t)
	for i := range o.Writers {
		client, name := connect(), fmt.Sprintf("writer-%d", i)
		r.clients.Go(func() { r.write(clients, client, name, interval, rand.New(rand.NewPCG(seed, uint64(i)))) })
	}
	for i := range o.Registers {
		client, name := connect(), fmt.Sprintf("register-%d", i)
		r.clients.Go(func() { r.swap(clients, client, name, interval, rand.New(rand.NewPCG(seed, uint64(o.Writers+i)))) })
	}
	return r
}

// pace calls do at each interval, beginning at a random time within the first, until ctx ends or the history is full.
func (r *Recorder) pace(ctx context.Context, interval time.Duration, random *rand.Rand, do func(n int)) {
	select {
	case <-ctx.Done():
		return
	case <-time.After(time.Duration(random.Int64N(int64(interval)))):
	}
	ticks := time.NewTicker(interval)
	defer ticks.Stop()
	for n := 0; ctx.Err() == nil && !r.isFull(); n++ {
		do(n)
		select {
		case <-ctx.Done():
		case <-ticks.C:
		}
	}
}

func (r *Recorder) isFull() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.full = r.full || len(r.operations) >= r.options.MaxOperations
	return r.full
}

// write is the loop of a writer.
func (r *Recorder) write(ctx context.Context, client *clientv3.Client, name string, interval time.Duration, random *rand.Rand) {
	const readEvery = 5
	slots := make(chan struct{}, inFlight)
	var requests sync.WaitGroup
	r.pace(ctx, interval, random, func(n int) {
		select {
		case slots <- struct{}{}:
		default:
			r.mu.Lock()
			r.skipped++
			r.mu.Unlock()
			return
		}
		requests.Go(func() {
			defer func() { <-slots }()
			o := Operation{Client: name, Kind: Put, Key: fmt.Sprintf("%s%s/%d", r.prefix, name, n/operationsPerKey), Value: fmt.Sprintf("%s.%d", name, n)}
			if n%readEvery == readEvery-1 {
				o.Kind, o.Value = Get, ""
			}
			r.do(client, o)
		})
	})
	requests.Wait()
}

// swap is the loop of a register client.
func (r *Recorder) swap(ctx context.Context, client *clientv3.Client, name string, interval time.Duration, random *rand.Rand) {
	var key string
	var known Version
	r.pace(ctx, interval, random, func(n int) {
		o := Operation{Client: name, Kind: Get, Key: r.register()}
		if o.Key != key {
			key, known = o.Key, Version{}
		}
		switch dice := random.IntN(10); {
		case dice < 3:
		case dice < 5:
			o.Kind, o.Value = Put, fmt.Sprintf("%s.%d", name, n)
		default:
			o.Kind, o.Value, o.Expected = CompareAndSwap, fmt.Sprintf("%s.%d", name, n), known
		}
		o = r.do(client, o)
		switch {
		case o.read():
			known = o.Found
		case o.wrote():
			known = Version{Value: o.Value, Revision: o.Revision}
		}
	})
}

// register returns the current register key. All clients use the same key, so that their requests conflict.
func (r *Recorder) register() string {
	r.registers.Lock()
	defer r.registers.Unlock()
	r.registers.operations++
	return fmt.Sprintf("%sregister/%d", r.prefix, r.registers.operations/operationsPerKey)
}

// do carries out an operation, and records it.
func (r *Recorder) do(client *clientv3.Client, o Operation) Operation {
	// Use a separate context, so that a pending request still gets a response when the load stops.
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	o.Call = time.Since(r.started)
	err := ask(ctx, client, &o)
	o.Return = time.Since(r.started)
	o.Outcome = outcomeOf(err)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.operations = append(r.operations, o)
	return o
}

// ask sends the request and stores the response in o.
func ask(ctx context.Context, client *clientv3.Client, o *Operation) error {
	switch o.Kind {
	case Put:
		answer, err := client.Put(ctx, o.Key, o.Value)
		if err != nil {
			return err
		}
		o.Revision = answer.Header.Revision
	case Get:
		answer, err := client.Get(ctx, o.Key)
		if err != nil {
			return err
		}
		o.Revision, o.Found = answer.Header.Revision, versionIn(answer)
	case CompareAndSwap:
		// Values are unique, so both comparisons are equivalent. Use both, because etcd implements them differently.
		compare := clientv3.Compare(clientv3.ModRevision(o.Key), "=", o.Expected.Revision)
		if o.Expected.Revision%2 == 1 {
			compare = clientv3.Compare(clientv3.Value(o.Key), "=", o.Expected.Value)
		}
		answer, err := client.Txn(ctx).If(compare).Then(clientv3.OpPut(o.Key, o.Value)).Else(clientv3.OpGet(o.Key)).Commit()
		if err != nil {
			return err
		}
		o.Revision, o.Swapped = answer.Header.Revision, answer.Succeeded
		if !o.Swapped {
			o.Found = versionIn((*clientv3.GetResponse)(answer.Responses[0].GetResponseRange()))
		}
	}
	return nil
}

func versionIn(answer *clientv3.GetResponse) Version {
	if len(answer.Kvs) == 0 {
		return Version{}
	}
	return Version{Value: string(answer.Kvs[0].Value), Revision: answer.Kvs[0].ModRevision}
}

// outcomeOf classifies a request by the error. A request has certainly failed only if etcd refused it before the raft proposal. "No space"
// is not such an error, because etcd can apply a write and still report that the quota is exceeded.
func outcomeOf(err error) Outcome {
	if err == nil {
		return Acknowledged
	}
	// Compare messages, because the codes differ between etcd versions.
	for _, refusal := range []error{rpctypes.ErrGRPCNotSupportedForLearner, rpctypes.ErrGRPCRequestTooManyRequests} {
		if rpctypes.ErrorDesc(err) == rpctypes.ErrorDesc(refusal) {
			return Failed
		}
	}
	return Unknown
}

// Stop ends the load. It waits until all requests have returned, and until the watchers have caught up or timed out. Later calls do
// nothing.
func (r *Recorder) Stop() {
	r.once.Do(func() {
		ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
		defer cancel()
		r.stopClients()
		r.ended = time.Since(r.started)
		r.clients.Wait()
		r.sampled = r.sampler.Stop()
		r.stopErr = r.settle(ctx)
		r.stopWatchers()
		r.watching.Wait()
	})
}

// settle writes a last key, and waits until all watchers have seen it.
func (r *Recorder) settle(ctx context.Context) error {
	client, err := r.options.Client(r.options.Endpoints...)
	if err != nil {
		return err
	}
	defer client.Close()
	for n := 0; r.revision == 0; n++ {
		o := r.do(client, Operation{Client: "the recorder", Kind: Put, Key: r.prefix + "end", Value: fmt.Sprintf("end.%d", n)})
		if o.Outcome == Acknowledged {
			r.revision = o.Revision
		} else if ctx.Err() != nil {
			return fmt.Errorf("%w: no last write was acknowledged within %s", ErrIncomplete, settleTimeout)
		}
	}
	var errs []error
	for _, w := range r.watchers {
		if !w.wait(ctx, r.revision) {
			_, err := w.seen()
			errs = append(errs, fmt.Errorf("%w: %s has not seen revision %d within %s (%w)", ErrIncomplete, w.watch.Name, r.revision, settleTimeout, errors.Join(err, ctx.Err())))
		}
	}
	return errors.Join(errs...)
}

// History calls Stop, reads the final keys, replays the events from each member, and returns the recording. The result is a copy, so a test
// can modify it to inject faults.
func (r *Recorder) History(ctx context.Context) (*History, error) {
	r.Stop()
	h := &History{Operations: slices.Clone(r.operations), Revision: r.revision}
	for _, w := range r.watchers {
		watch, _ := w.seen()
		watch.Events = slices.Clone(watch.Events)
		h.Watches = append(h.Watches, watch)
	}
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	final, err := r.final(ctx)
	h.Final = final
	replays, replayErr := r.replay(ctx)
	h.Watches = append(h.Watches, replays...)
	return h, errors.Join(r.stopErr, err, replayErr)
}

// final reads all keys.
func (r *Recorder) final(ctx context.Context) (map[string]Version, error) {
	client, err := r.options.Client(r.options.Endpoints...)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	var answer *clientv3.GetResponse
	for {
		get, cancel := context.WithTimeout(ctx, requestTimeout)
		answer, err = client.Get(get, r.prefix, clientv3.WithPrefix())
		cancel()
		if err == nil {
			break
		}
		select {
		case <-ctx.Done():
			return nil, fmt.Errorf("%w: reading the keys at the end: %w", ErrIncomplete, err)
		case <-time.After(retryInterval):
		}
	}
	final := map[string]Version{}
	for _, kv := range answer.Kvs {
		final[string(kv.Key)] = Version{Value: string(kv.Value), Revision: kv.ModRevision}
	}
	return final, nil
}

// replay watches from the first revision on each member, to check that the member still serves what the clients saw.
func (r *Recorder) replay(ctx context.Context) ([]Watch, error) {
	var watches []Watch
	var errs []error
	for _, endpoint := range r.options.Endpoints {
		cluster := r.options.Cluster
		cluster.Endpoints = []string{endpoint}
		w := newWatcher("a replay from "+endpoint, cluster, r.prefix, 0)
		watching, cancel := context.WithCancel(ctx)
		var done sync.WaitGroup
		done.Go(func() { w.run(watching) })
		complete := w.wait(ctx, r.revision)
		cancel()
		done.Wait()
		watch, err := w.seen()
		if !complete {
			errs = append(errs, fmt.Errorf("%w: %s did not get to revision %d (%w)", ErrIncomplete, watch.Name, r.revision, errors.Join(err, ctx.Err())))
		}
		watches = append(watches, watch)
	}
	return watches, errors.Join(errs...)
}

// Check stops the load, and checks the history, the members' hashes and the samples. The report is valid even if the error is not nil.
func (r *Recorder) Check(ctx context.Context) (*Report, error) {
	h, err := r.History(ctx)
	report := r.report(h)
	errs := []error{err, h.Check(), report.Sampled.Check(), r.checkHashes(ctx)}
	if r.full {
		errs = append(errs, fmt.Errorf("%w: the load ended at %d operations: give a lower rate, or a higher bound", ErrIncomplete, r.options.MaxOperations))
	}
	if report.Acknowledged < 2 { // The recorder's own final write does not count.
		errs = append(errs, fmt.Errorf("%w: nothing was acknowledged", ErrIncomplete))
	}
	if err := errors.Join(errs...); err != nil {
		return report, fmt.Errorf("the history of %s: %w", strings.TrimSuffix(r.prefix, "/"), err)
	}
	return report, nil
}

func (r *Recorder) report(h *History) *Report {
	report := &Report{Started: r.started, Skipped: r.skipped, Revision: r.revision, Sampled: r.sampled}
	for _, gap := range gaps(h.Operations, 0, r.ended) {
		report.LongestGap = report.LongestGap.longer(gap)
		report.JudgedGap = max(report.JudgedGap, r.witness.Ran(r.started.Add(gap.Begin), r.started.Add(gap.End)))
	}
	for i := range h.Operations {
		switch o := &h.Operations[i]; {
		case o.read():
			report.Reads++
		case o.wrote():
			report.Acknowledged++
		case o.Kind == Get:
		case o.Outcome == Failed:
			report.Failed++
		default:
			report.Unknown++
		}
	}
	for _, w := range h.Watches {
		report.Resumed += w.Resumed
	}
	return report
}

func (r *Recorder) checkHashes(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	// Computing a hash reads the whole database.
	members, stop, err := r.options.askers(requestTimeout)
	if err != nil {
		return err
	}
	defer stop()
	return EqualHashes(ctx, members)
}
