package process

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// rawCluster is a real etcd of three members, whose processes and data are the test's alone.
type rawCluster struct {
	// bootstrapToken is the token from which rebuild derives the member IDs. If it is empty, the members get new IDs.
	bootstrapToken string

	t       *testing.T
	path    string
	args    []string
	dir     string
	members []*rawMember
}

type rawMember struct {
	name, client, peer string
	paths              datadir.Paths
	command            *exec.Cmd
	log                *os.File
}

func newRawCluster(t *testing.T, set string, args ...string) *rawCluster {
	t.Helper()
	c := &rawCluster{t: t, path: apiserver.Binary(t, set, "etcd"), args: args, dir: t.TempDir()}
	for i := range 3 {
		name := fmt.Sprintf("m%d", i)
		m := &rawMember{name: name, client: "http://" + apiserver.FreePort(t), peer: "http://" + apiserver.FreePort(t), paths: datadir.Paths{Data: filepath.Join(c.dir, name)}}
		// One has its log elsewhere.
		if i == 1 {
			m.paths.WAL = filepath.Join(c.dir, "wals", name)
			must(t, os.MkdirAll(filepath.Dir(m.paths.WAL), 0o700))
		}
		c.members = append(c.members, m)
	}
	t.Cleanup(func() {
		for _, m := range c.members {
			c.stop(m, syscall.SIGKILL)
			if t.Failed() {
				text, _ := os.ReadFile(filepath.Join(c.dir, m.name+".log"))
				t.Logf("%s said at last:\n%s", m.name, text[max(0, len(text)-3000):])
			}
		}
	})
	return c
}

func (c *rawCluster) start(m *rawMember) {
	c.t.Helper()
	var initial []string
	for _, o := range c.members {
		initial = append(initial, o.name+"="+o.peer)
	}
	args := append([]string{"etcd", "--name=" + m.name, "--data-dir=" + m.paths.Data, "--log-level=warn", "--log-outputs=stderr",
		"--listen-client-urls=" + m.client, "--advertise-client-urls=" + m.client,
		"--listen-peer-urls=" + m.peer, "--initial-advertise-peer-urls=" + m.peer,
		"--initial-cluster=" + strings.Join(initial, ","), "--heartbeat-interval=50", "--election-timeout=500"}, c.args...)
	if m.paths.WAL != "" {
		args = append(args, "--wal-dir="+m.paths.WAL)
	}
	log, err := os.OpenFile(filepath.Join(c.dir, m.name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	must(c.t, err)
	m.log = log
	m.command = &exec.Cmd{Path: c.path, Args: args, Env: lowcpu.Environ(), Stderr: log, SysProcAttr: apiserver.DieWithParent()}
	must(c.t, lowcpu.Start(m.command))
}

func (c *rawCluster) stop(m *rawMember, signal syscall.Signal) {
	if m.command == nil {
		return
	}
	_ = m.command.Process.Signal(signal)
	_ = m.command.Wait()
	_ = m.log.Close()
	m.command = nil
}

// ready waits until a member answers linearizable reads.
func (c *rawCluster) ready(m *rawMember) {
	c.t.Helper()
	client, err := etcdclient.New(etcdclient.Config{Endpoint: m.client})
	must(c.t, err)
	defer client.Close()
	e2e.Eventually(c.t, time.Minute, func() error {
		_, err := client.LinearizableRead(c.t.Context())
		return err
	})
}

// quiet waits until all members have applied the same, and nothing more comes: what a client has given up may still be on its way.
func (c *rawCluster) quiet() {
	c.t.Helper()
	const still = 3 * time.Second
	last, since := "", time.Now()
	e2e.Eventually(c.t, 2*time.Minute, func() error {
		now, revisions := "", map[int64]bool{}
		for _, m := range c.members {
			client, err := etcdclient.New(etcdclient.Config{Endpoint: m.client})
			must(c.t, err)
			status, err := client.Status(c.t.Context())
			_ = client.Close()
			if err != nil {
				return err
			}
			revisions[status.Revision] = true
			now += fmt.Sprint(status.Revision, status.RaftAppliedIndex, " ")
		}
		if now != last {
			last, since = now, time.Now()
		}
		if len(revisions) > 1 || time.Since(since) < still {
			return fmt.Errorf("revisions and indexes are %s", now)
		}
		return nil
	})
}

// receiving waits, for a second, until a member has received a snapshot from the leader and has not put it in place.
func receiving(m *rawMember) {
	for deadline := time.Now().Add(time.Second); time.Now().Before(deadline); time.Sleep(100 * time.Microsecond) {
		if received, _ := filepath.Glob(filepath.Join(m.paths.Data, "member/snap/*.snap.db")); len(received) > 0 {
			return
		}
	}
}

// load writes, compacts and defragments until it is stopped.
func (c *rawCluster) load(seed uint64) (stop func()) {
	c.t.Helper()
	var endpoints []string
	for _, m := range c.members {
		endpoints = append(endpoints, m.client)
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop(), DialTimeout: time.Second})
	must(c.t, err)
	ctx, cancel := context.WithCancel(c.t.Context())
	var wg sync.WaitGroup
	loop := func(stream uint64, step func(ctx context.Context, r *rand.Rand)) {
		r := rand.New(rand.NewPCG(seed, stream))
		wg.Go(func() {
			for ctx.Err() == nil {
				call, cancel := context.WithTimeout(ctx, time.Second)
				step(call, r)
				cancel()
			}
		})
	}
	for i := range uint64(3) {
		loop(i, func(ctx context.Context, r *rand.Rand) {
			size := r.IntN(3000)
			if r.IntN(6) == 0 {
				size = r.IntN(700_000)
			}
			key := fmt.Sprintf("key-%d", r.IntN(200))
			if r.IntN(10) == 0 {
				_, _ = client.Delete(ctx, key)
				return
			}
			_, _ = client.Put(ctx, key, strings.Repeat(string(rune('a'+r.IntN(26))), size))
		})
	}
	loop(100, func(ctx context.Context, r *rand.Rand) {
		time.Sleep(time.Duration(r.IntN(400)) * time.Millisecond)
		if got, err := client.Get(ctx, "key-0"); err == nil && got.Header.Revision > 150 {
			_, _ = client.Compact(ctx, got.Header.Revision-100)
		}
		if r.IntN(3) == 0 {
			_, _ = client.Defragment(ctx, endpoints[r.IntN(len(endpoints))])
		}
	})
	return func() {
		cancel()
		wg.Wait()
		_ = client.Close()
	}
}

// snapshotsOften has, for each version of etcd, the flags for a snapshot every 50 entries.
var snapshotsOften = map[string][]string{
	"etcd35": {"--snapshot-count=50", "--experimental-snapshot-catchup-entries=20"},
	"etcd36": {"--snapshot-count=50", "--snapshot-catchup-entries=20"},
	"etcd37": {"--snapshot-count=50", "--snapshot-catchup-entries=20"},
}

// TestDataDirAfterKill kills healthy members at random moments: while they first start, write, make snapshots and receive
// them, compact, defragment, and begin new segments of the log. Nothing that they leave is called corrupt, all of it is taken
// up again, and in the end what a stopped member's data hashes to is what the running one said. etcd writes otherwise since 3.6, so
// that there are two kinds; the soak has all versions.
func TestDataDirAfterKill(t *testing.T) {
	tier.In(t, tier.Local, tier.SoakMatrix)
	t.Parallel()
	seed := seeds.One(t)
	kills := int(e2e.EnvNumber(t, "ETCDMEMBER_KILLS", 6))
	for set, args := range snapshotsOften {
		if set == "etcd36" && !e2e.Soaking() {
			continue
		}
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			t.Logf("ETCDMEMBER_KILLS=%d", kills)
			r := rand.New(rand.NewPCG(seed, uint64(len(set))))
			seen := map[string]int{}
			check := func(m *rawMember) datadir.Contents {
				t.Helper()
				contents, err := datadir.Look(m.paths)
				if err != nil {
					t.Fatalf("%s: %v", m.name, err)
				}
				seen[contents.String()]++
				if contents != datadir.Present {
					return contents
				}
				s, err := datadir.Full(t.Context(), m.paths)
				if err != nil {
					t.Fatalf("%s, seed %d: %v", m.name, seed, err)
				}
				for what, is := range map[string]bool{"torn": s.TornTail, "received": s.Received, "unlogged": s.Unlogged > 0, "not applied": s.LastIndex > s.ConsistentIndex, "one meta page": s.OneMetaPage} {
					if is {
						seen[what]++
					}
				}
				return contents
			}
			pause := func(most time.Duration) { time.Sleep(time.Duration(r.Int64N(int64(most)))) }

			var c *rawCluster
			for range max(4, kills/4) {
				c = newRawCluster(t, set, args...)
				for _, m := range c.members {
					c.start(m)
				}
				pause(300 * time.Millisecond)
				for _, m := range c.members {
					c.stop(m, syscall.SIGKILL)
					if check(m) == datadir.Fresh {
						// Whatever is there, it may be begun anew.
						must(t, os.RemoveAll(m.paths.Data))
					}
				}
			}
			for _, m := range c.members {
				c.start(m)
			}
			for _, m := range c.members {
				c.ready(m)
			}

			stop := sync.OnceFunc(c.load(seed))
			defer stop()
			for range kills {
				victims := c.members[:]
				if r.IntN(5) > 0 {
					i := r.IntN(len(victims))
					victims = victims[i : i+1]
				}
				pause(700 * time.Millisecond)
				for _, m := range victims {
					c.stop(m, syscall.SIGKILL)
				}
				for _, m := range victims {
					check(m)
				}
				if len(victims) == 1 && r.IntN(2) == 0 {
					// It falls behind, is sent a snapshot, and is killed meanwhile.
					pause(time.Second)
					c.start(victims[0])
					if r.IntN(2) == 0 {
						receiving(victims[0])
						pause(3 * time.Millisecond)
					} else {
						pause(500 * time.Millisecond)
					}
					c.stop(victims[0], syscall.SIGKILL)
					check(victims[0])
				}
				for _, m := range victims {
					c.start(m)
				}
				if r.IntN(3) > 0 {
					for _, m := range c.members {
						c.ready(m)
					}
				}
			}
			for _, m := range c.members {
				c.ready(m)
			}
			stop()
			for _, m := range c.members {
				log, err := filepath.Glob(filepath.Join(m.paths.Data, "member/wal/*.wal"))
				must(t, err)
				seen["segments"] += len(log)
			}
			t.Logf("seen: %v", seen)
			c.quiet()

			for _, m := range c.members {
				client, err := etcdclient.New(etcdclient.Config{Endpoint: m.client, Timeout: 30 * time.Second})
				must(t, err)
				status, err := client.Status(t.Context())
				must(t, err)
				want, err := client.HashKV(t.Context(), status.Revision)
				must(t, err)
				streamed := compare.Hashes(t.Context(), []*etcdclient.Client{client}, compare.Options{Revision: status.Revision})[0]
				must(t, streamed.Err)
				if h := streamed.Hash; h.Hash != want.Hash || h.CompactRevision != want.CompactRevision || h.HashRevision != want.HashRevision {
					t.Errorf("%s: the snapshot has hash %+v, and etcd has %+v", m.name, h, want)
				}
				must(t, client.Close())
				c.stop(m, syscall.SIGTERM)
				s, err := datadir.Sanity(t.Context(), m.paths)
				must(t, err)
				if s.ClusterID != want.ClusterID || s.MemberID != want.MemberID || len(s.Members) != 3 || s.Revision != status.Revision {
					t.Errorf("%s: %+v, and it said %+v", m.name, s, status)
				}
				hash, compacted, revision, err := datadir.Hash(t.Context(), m.paths, status.Revision)
				must(t, err)
				if hash != want.Hash || compacted != want.CompactRevision || revision != want.HashRevision {
					t.Errorf("%s: hash %d, compacted at %d, at %d; it said %+v", m.name, hash, compacted, revision, want)
				}
			}
		})
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
