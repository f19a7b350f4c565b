package history

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/dbfile"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// patience is for what must happen in the end, on a machine however busy.
const patience = 2 * time.Minute

// processes is a real etcd of processes on this machine.
type processes struct {
	Cluster
	members []*process
}

type process struct {
	name, data, client, peer string
	binary                   string
	command                  *exec.Cmd
	log                      *os.File
}

// startProcesses starts a cluster, and waits until it serves.
func startProcesses(t *testing.T, n int) *processes {
	t.Helper()
	c, dir := &processes{}, t.TempDir()
	for i := range n {
		m := &process{name: fmt.Sprintf("m%d", i), client: "http://" + apiserver.FreePort(t), peer: "http://" + apiserver.FreePort(t), binary: apiserver.Binary(t, "etcd37", "etcd")}
		m.data = filepath.Join(dir, m.name)
		log, err := os.Create(filepath.Join(dir, m.name+".log"))
		if err != nil {
			t.Fatal(err)
		}
		m.log = log
		c.members = append(c.members, m)
		c.Endpoints = append(c.Endpoints, m.client)
	}
	t.Cleanup(func() {
		for _, m := range c.members {
			m.kill()
			if text, err := os.ReadFile(m.log.Name()); t.Failed() && err == nil {
				t.Logf("%s said at last:\n%s", m.name, text[max(0, len(text)-2000):])
			}
		}
	})
	for _, m := range c.members {
		m.start(t, "new", c.members)
	}
	c.serve(t)
	return c
}

// start starts a member: of a new cluster, or an existing one.
func (m *process) start(t *testing.T, state string, book []*process) {
	t.Helper()
	var peers []string
	for _, other := range book {
		peers = append(peers, other.name+"="+other.peer)
	}
	m.command = exec.Command(m.binary, "--name="+m.name, "--data-dir="+m.data, "--unsafe-no-fsync", "--log-level=warn",
		"--listen-client-urls="+m.client, "--advertise-client-urls="+m.client, "--listen-peer-urls="+m.peer, "--initial-advertise-peer-urls="+m.peer,
		"--initial-cluster="+strings.Join(peers, ","), "--initial-cluster-state="+state)
	m.command.Stdout, m.command.Stderr, m.command.SysProcAttr = m.log, m.log, apiserver.DieWithParent()
	if err := m.command.Start(); err != nil {
		t.Fatal(err)
	}
}

// kill ends a member by SIGKILL.
func (m *process) kill() {
	if m.command != nil && m.command.Process != nil {
		_ = m.command.Process.Kill()
		_ = m.command.Wait()
	}
}

// connect returns a client of some of the members, or of all.
func (c *processes) connect(t *testing.T, members ...*process) *clientv3.Client {
	t.Helper()
	endpoints := c.Endpoints
	if len(members) > 0 {
		endpoints = nil
	}
	for _, m := range members {
		endpoints = append(endpoints, m.client)
	}
	client, err := c.Client(endpoints...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// eventually tries until there is no error.
func eventually(t *testing.T, what string, try func(context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	for {
		attempt, done := context.WithTimeout(ctx, 3*time.Second)
		err := try(attempt)
		done()
		if err == nil {
			return
		}
		select {
		case <-ctx.Done():
			t.Fatalf("%s: %v", what, err)
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// serve waits until every member answers a linearizable read.
func (c *processes) serve(t *testing.T) {
	t.Helper()
	members, stop, err := c.askers(time.Second)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	eventually(t, "all members serve", func(ctx context.Context) error {
		for _, m := range members {
			if _, err := m.LinearizableRead(ctx); err != nil {
				return err
			}
		}
		return nil
	})
}

// leader is the member that leads.
func (c *processes) leader(t *testing.T) *process {
	t.Helper()
	members, stop, err := c.askers(time.Second)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	var leader *process
	eventually(t, "a member leads", func(ctx context.Context) error {
		for _, m := range c.members {
			s, err := members[m.client].Status(ctx)
			if err == nil && s.IsLeader() {
				leader = m
				return nil
			}
		}
		return errors.New("none does")
	})
	return leader
}

// replace is what a volume roll does to a member: it is removed, ends, loses its data, and comes back as a learner and then a voter.
func (c *processes) replace(t *testing.T, m *process, r *Recorder) {
	t.Helper()
	var others []*process
	for _, other := range c.members {
		if other != m {
			others = append(others, other)
		}
	}
	client := c.connect(t, others...)
	id := func(ctx context.Context) (uint64, error) {
		list, err := client.MemberList(ctx)
		if err != nil {
			return 0, err
		}
		for _, listed := range list.Members {
			if listed.PeerURLs[0] == m.peer {
				return listed.ID, nil
			}
		}
		return 0, errors.New("it is no member")
	}
	eventually(t, m.name+" is removed", func(ctx context.Context) error {
		old, err := id(ctx)
		if err != nil {
			return err
		}
		_, err = client.MemberRemove(ctx, old)
		return err
	})
	m.kill()
	if err := os.RemoveAll(m.data); err != nil {
		t.Fatal(err)
	}
	eventually(t, m.name+" is added", func(ctx context.Context) error {
		_, err := client.MemberAddAsLearner(ctx, []string{m.peer})
		return err
	})
	m.start(t, "existing", c.members)
	// It could be promoted between two samples.
	eventually(t, "the learner is seen", func(context.Context) error {
		if n := r.sampler.Seen().MostLearners; n != 1 {
			return fmt.Errorf("%d learners were", n)
		}
		return nil
	})
	eventually(t, m.name+" is promoted", func(ctx context.Context) error {
		learner, err := id(ctx)
		if err != nil {
			return err
		}
		_, err = client.MemberPromote(ctx, learner)
		return err
	})
}

// load loads the cluster more than is light, so that a short test sees enough.
func (c *processes) load(t *testing.T) *Recorder {
	t.Helper()
	return Start(t, Options{Cluster: c.Cluster, Rate: 200})
}

// wantAcknowledged waits until that many more writes are acknowledged.
func (r *Recorder) wantAcknowledged(t *testing.T, n int) {
	t.Helper()
	acknowledged := func() int {
		r.mu.Lock()
		defer r.mu.Unlock()
		found := 0
		for i := range r.operations {
			if r.operations[i].wrote() {
				found++
			}
		}
		return found
	}
	before := acknowledged()
	eventually(t, "writes are acknowledged", func(context.Context) error {
		if got := acknowledged() - before; got < n {
			return fmt.Errorf("%d are", got)
		}
		return nil
	})
}

// TestMembersAreReplaced: a cluster survives what a roll does to it, and then some, and nobody notices.
func TestMembersAreReplaced(t *testing.T) {
	tier.In(t, tier.Local)
	t.Parallel()
	c := startProcesses(t, 3)
	r := c.load(t)
	r.wantAcknowledged(t, 50)
	leader := c.leader(t)
	for _, m := range c.members {
		if m != leader {
			c.replace(t, m, r)
			r.wantAcknowledged(t, 50)
			break
		}
	}
	leader = c.leader(t)
	leader.kill()
	r.wantAcknowledged(t, 50)
	leader.start(t, "existing", c.members)
	c.serve(t)
	r.wantAcknowledged(t, 50)

	report, err := r.Check(t.Context())
	t.Log(report)
	if err != nil {
		t.Fatal(err)
	}
	if s := report.Sampled; report.Acknowledged < 200 || report.Reads < 50 || report.Resumed < 1 || s.LeaderChanges() < 1 || s.FewestVoters != 2 || s.MostVoters != 3 || s.MostLearners != 1 || len(s.Clusters) != 1 {
		t.Errorf("the report is %s", report)
	}
	if report.LongestGap.Length() <= 0 || report.JudgedGap > 10*time.Second {
		t.Errorf("the longest gap is %s, judged as %s", report.LongestGap, report.JudgedGap)
	}
	if err := c.hashes(t); err != nil {
		t.Error(err)
	}

	// What was recorded of a real cluster can be spoiled, too.
	h, err := r.History(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	lost := h.pick(t, (*Operation).wrote)
	for i := range h.Watches {
		h.Watches[i].drop(lost.Revision)
	}
	w := &h.Watches[0]
	w.Events[20], w.Events[21] = w.Events[21], w.Events[20]
	if err := h.Check(); !errors.Is(err, ErrLost) || !errors.Is(err, ErrWentBack) {
		t.Errorf("with a write that is lost and a revision that goes back: %v", err)
	}
}

func (c *processes) hashes(t *testing.T) error {
	t.Helper()
	members, stop, err := c.askers(2 * time.Second)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	return EqualHashes(ctx, members)
}

// TestDeletedBehindTheBack: somebody deletes a key, and compacts that away.
func TestDeletedBehindTheBack(t *testing.T) {
	tier.In(t, tier.Local)
	t.Parallel()
	c := startProcesses(t, 1)
	r := c.load(t)
	r.wantAcknowledged(t, 100)
	client := c.connect(t)
	deleted, err := client.Delete(t.Context(), r.prefix+"writer-0/0")
	if err != nil {
		t.Fatal(err)
	}
	r.Stop()
	if _, err := client.Compact(t.Context(), deleted.Header.Revision+1, clientv3.WithCompactPhysical()); err != nil {
		t.Fatal(err)
	}
	_, err = r.Check(t.Context())
	if !errors.Is(err, ErrNotWritten) || !strings.Contains(fmt.Sprint(err), "the deletion of "+r.prefix+"writer-0/0") {
		t.Errorf("the error is %v", err)
	}
}

// TestOlderDataRestored: what was acknowledged since is lost, and revisions go back.
func TestOlderDataRestored(t *testing.T) {
	tier.In(t, tier.Local)
	t.Parallel()
	c := startProcesses(t, 1)
	m := c.members[0]
	r := c.load(t)
	r.wantAcknowledged(t, 50)
	m.kill()
	older := filepath.Join(t.TempDir(), "older")
	if err := os.CopyFS(older, os.DirFS(m.data)); err != nil {
		t.Fatal(err)
	}
	m.start(t, "new", c.members)
	r.wantAcknowledged(t, 100)
	m.kill()
	if err := os.RemoveAll(m.data); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(m.data, os.DirFS(older)); err != nil {
		t.Fatal(err)
	}
	m.start(t, "new", c.members)
	// More than were lost, so that the cluster gets to where it was.
	r.wantAcknowledged(t, 200)
	_, err := r.Check(t.Context())
	for _, want := range []error{ErrLost, ErrWentBack} {
		if !errors.Is(err, want) {
			t.Errorf("the error is %v: want %v", err, want)
		}
	}
}

// changeValue changes one value in a database whose member is down.
func changeValue(t *testing.T, path string) {
	t.Helper()
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: patience})
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Update(func(tx *bbolt.Tx) error {
		cursor := tx.Bucket([]byte("key")).Cursor()
		for revision, stored := cursor.First(); revision != nil; revision, stored = cursor.Next() {
			if changed := bytes.Replace(stored, []byte("writer-0.3"), []byte("writer-0.?"), 1); !bytes.Equal(changed, stored) {
				return cursor.Bucket().Put(revision, changed)
			}
		}
		return errors.New("the value is not there")
	}); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

// TestUnequalMembers: one member's keys are changed where etcd does not look.
func TestUnequalMembers(t *testing.T) {
	tier.In(t, tier.Local)
	t.Parallel()
	c := startProcesses(t, 3)
	r := c.load(t)
	r.wantAcknowledged(t, 50)
	r.Stop()
	m := c.members[2]
	dbfile.WaitWritten(t, c.connect(t), dbfile.In(m.data))
	m.kill()
	changeValue(t, filepath.Join(m.data, "member", "snap", "db"))
	m.start(t, "existing", c.members)
	c.serve(t)
	if err := c.hashes(t); !errors.Is(err, ErrUnequal) || !strings.Contains(err.Error(), m.client) {
		t.Errorf("the error is %v", err)
	}
	_, err := r.Check(t.Context())
	for _, want := range []error{ErrUnequal, ErrMissed} {
		if !errors.Is(err, want) {
			t.Errorf("the error is %v: want %v", err, want)
		}
	}
}

// TestFull: a load that has reached its bound ends, and does not pass.
func TestFull(t *testing.T) {
	tier.In(t, tier.Local)
	t.Parallel()
	c := startProcesses(t, 1)
	r := Start(t, Options{Cluster: c.Cluster, Rate: 200, MaxOperations: 50})
	eventually(t, "it is full", func(context.Context) error {
		if !r.isFull() {
			return errors.New("it is not")
		}
		return nil
	})
	_, err := r.Check(t.Context())
	if !errors.Is(err, ErrIncomplete) || !strings.Contains(fmt.Sprint(err), "the load ended at 50 operations") {
		t.Errorf("the error is %v", err)
	}
}

// TestLearnerRefuses: what a learner refuses has surely had no effect.
func TestLearnerRefuses(t *testing.T) {
	tier.In(t, tier.Local)
	t.Parallel()
	c := startProcesses(t, 1)
	learner := &process{name: "m1", client: "http://" + apiserver.FreePort(t), peer: "http://" + apiserver.FreePort(t), binary: c.members[0].binary, data: filepath.Join(t.TempDir(), "m1"), log: c.members[0].log}
	if _, err := c.connect(t).MemberAddAsLearner(t.Context(), []string{learner.peer}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(learner.kill)
	learner.start(t, "existing", []*process{c.members[0], learner})
	client := c.connect(t, learner)
	eventually(t, "it refuses", func(ctx context.Context) error {
		o := Operation{Kind: Put, Key: "k", Value: "v"}
		err := ask(ctx, client, &o)
		if outcomeOf(err) != Failed {
			return fmt.Errorf("the outcome of %w is %d", err, outcomeOf(err))
		}
		return nil
	})
	if outcome := outcomeOf(context.DeadlineExceeded); outcome != Unknown {
		t.Errorf("without an answer the outcome is %d", outcome)
	}
}
