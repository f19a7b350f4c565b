package process

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// contentsOf has the checksum of each file below a directory.
func contentsOf(t *testing.T, root string) map[string]string {
	t.Helper()
	all := map[string]string{}
	must(t, filepath.WalkDir(root, func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		all[path] = fmt.Sprintf("%x", sha256.Sum256(data))
		return err
	}))
	return all
}

// newest is the stopped member whose log is the newest. It has every write that was acknowledged.
func (c *rawCluster) newest() *rawMember {
	c.t.Helper()
	type found struct {
		*rawMember
		*datadir.Survey
	}
	var all []found
	for _, m := range c.members {
		s, err := datadir.Full(c.t.Context(), m.paths)
		must(c.t, err)
		all = append(all, found{m, s})
	}
	return slices.MaxFunc(all, func(a, b found) int {
		return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.LastIndex, b.LastIndex))
	}).rawMember
}

// TestRebuild kills all members of a cluster while it is written to, and makes a new cluster of the newest log: no write that was
// acknowledged is lost, and the old data is as it was.
func TestRebuild(t *testing.T) {
	tier.In(t, tier.Local, tier.SoakMatrix)
	t.Parallel()
	seed := seeds.One(t)
	kills := 2
	if e2e.Soaking() {
		kills = int(e2e.EnvNumber(t, "KILLS", 200)+2) / 3 // for each of three versions
	}
	for set, args := range snapshotsOften {
		if set == "etcd36" && !e2e.Soaking() {
			continue
		}
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			r := rand.New(rand.NewPCG(seed, uint64(len(set))))
			c := newRawCluster(t, set, args...)
			for _, m := range c.members {
				c.start(m)
			}
			for round := range kills {
				for _, m := range c.members {
					c.ready(m)
				}
				w := e2e.StartWriter(t, c.client(c.members...), time.Millisecond)
				time.Sleep(300*time.Millisecond + time.Duration(r.Int64N(int64(700*time.Millisecond))))
				for _, m := range c.members {
					c.stop(m, syscall.SIGKILL)
				}
				w.Stop()
				c.rebuild(set, fmt.Sprintf("round-%d", round))
				members := map[string]*clientv3.Client{}
				for _, m := range c.members {
					c.start(m)
				}
				for _, m := range c.members {
					c.ready(m)
					members[m.name] = c.client(m)
				}
				w.Finish(t, members)
				for _, client := range members {
					_ = client.Close()
				}
			}
		})
	}
}

// rebuild replaces all members' data by that of a new cluster.
func (c *rawCluster) rebuild(set, token string) {
	c.t.Helper()
	from := c.newest()
	old, err := datadir.Full(c.t.Context(), from.paths)
	must(c.t, err)
	source := datadir.Paths{Data: filepath.Join(c.dir, token), WAL: from.paths.WAL}
	must(c.t, os.Rename(from.paths.Data, source.Data))
	defer os.RemoveAll(source.Data)
	before := contentsOf(c.t, source.Data)
	begun := time.Now()
	database, err := rebuild.Replay(c.t.Context(), rebuild.Source{
		Paths: source, Etcd: apiserver.Binary(c.t, set, "etcd"), Work: filepath.Join(c.t.TempDir(), "work"),
	})
	must(c.t, err)
	published := old.Revision + 5000 // as of a line that an earlier restore has ended
	var all []rebuild.Member
	for _, m := range c.members {
		all = append(all, rebuild.Member{Name: m.name, PeerURLs: []string{m.peer}})
	}
	for i, m := range c.members {
		must(c.t, os.RemoveAll(m.paths.Data))
		target := rebuild.Target{Paths: m.paths, Member: all[i], Members: all, Token: token, Etcdutl: apiserver.Binary(c.t, set, "etcdutl"), Published: published}
		target.BootstrapToken = c.bootstrapToken
		if i == 0 {
			must(c.t, rebuild.Restore(c.t.Context(), database, target))
		} else {
			first, err := os.ReadFile(filepath.Join(c.members[0].paths.Data, "member", "snap", "db"))
			must(c.t, err)
			copied := filepath.Join(c.dir, "db")
			must(c.t, os.WriteFile(copied, first, 0o600))
			must(c.t, rebuild.Replicate(c.t.Context(), copied, target))
		}
		s, err := datadir.Full(c.t.Context(), m.paths)
		must(c.t, err)
		if s.ClusterID == old.ClusterID || s.Revision < published+1_000_000_000 || len(s.Members) != 0 && len(s.Members) != len(all) {
			c.t.Errorf("%s: %+v", m.name, s)
		}
	}
	if now := contentsOf(c.t, source.Data); fmt.Sprint(now) != fmt.Sprint(before) {
		c.t.Errorf("the source has changed: %v, before %v", now, before)
	}
	c.t.Logf("rebuilt of %s in %s", from.name, time.Since(begun).Round(time.Millisecond))
}

// TestRebuildAlarmed: a member was found corrupt before the cluster was lost. The new cluster, of another member's data, accepts writes.
func TestRebuildAlarmed(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := newRawCluster(t, "etcd37")
	c.startAll()
	client := c.client(c.members...)
	defer client.Close()
	_, err := pb.NewMaintenanceClient(client.ActiveConnection()).Alarm(t.Context(), &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: 7, Alarm: pb.AlarmType_CORRUPT})
	must(t, err)
	for _, m := range c.members {
		c.stop(m, syscall.SIGKILL)
	}
	c.rebuild("etcd37", "new")
	c.startAll()
	_, err = c.client(c.members...).Put(t.Context(), "key", "value")
	must(t, err)
}

// TestRebuildNamesMembers: a restored member is listed with its name before its first start. etcd 3.5 reads the names from the v2 store.
func TestRebuildNamesMembers(t *testing.T) {
	t.Parallel()
	c := newRawCluster(t, "etcd35")
	c.startAll()
	for _, m := range c.members {
		c.stop(m, syscall.SIGKILL)
	}
	c.rebuild("etcd35", "new")
	late, early := c.members[0], c.members[1:]
	for _, m := range early {
		c.start(m)
	}
	c.ready(early[0])
	list := e2e.MustGet[*clientv3.MemberListResponse](t)(c.client(early[0]).MemberList(t.Context()))
	if !slices.ContainsFunc(list.Members, func(m *pb.Member) bool { return m.Name == late.name && len(m.ClientURLs) == 0 }) {
		t.Errorf("%s is not listed by name and without client URLs: %v", late.name, list.Members)
	}
	c.start(late)
	c.ready(late)
}

// TestRebuildAsEtcdutl: the database in which only a few entries were changed has the same contents as the one that etcdutl restores as a whole.
func TestRebuildAsEtcdutl(t *testing.T) {
	t.Parallel()
	for set := range snapshotsOften {
		c := newRawCluster(t, set)
		c.startAll()
		client := c.client(c.members...)
		lease := e2e.MustGet[*clientv3.LeaseGrantResponse](t)(client.Grant(t.Context(), 600))
		for _, op := range []clientv3.Op{clientv3.OpPut("a", "1"), clientv3.OpPut("b", "2", clientv3.WithLease(lease.ID)), clientv3.OpDelete("a")} {
			e2e.MustGet[clientv3.OpResponse](t)(client.Do(t.Context(), op))
		}
		e2e.MustGet[*clientv3.AuthRoleAddResponse](t)(client.RoleAdd(t.Context(), "reader"))
		must(t, client.Close())
		for _, m := range c.members {
			c.stop(m, syscall.SIGKILL)
		}
		database, err := rebuild.Replay(t.Context(), rebuild.Source{Paths: c.newest().paths, Etcd: apiserver.Binary(t, set, "etcd"), Work: filepath.Join(c.dir, "work")})
		must(t, err)
		whole, ours, etcdutl := filepath.Join(c.dir, "whole"), filepath.Join(c.dir, "ours"), apiserver.Binary(t, set, "etcdutl")
		must(t, exec.Command(etcdutl, "snapshot", "restore", database.File, "--skip-hash-check", "--data-dir="+whole, "--bump-revision=1000000000", "--mark-compacted").Run())
		member := rebuild.Member{Name: "default", PeerURLs: []string{"http://localhost:2380"}} // etcdutl's defaults
		must(t, rebuild.Restore(t.Context(), database, rebuild.Target{
			Data: ours, Member: member, Members: []rebuild.Member{member}, Token: "etcd-cluster", Etcdutl: etcdutl,
		}))
		if got, want := entriesOf(t, ours), entriesOf(t, whole); !slices.Equal(got, want) || len(got) < 8 {
			t.Errorf("%s:\n%q, want\n%q", set, got, want)
		}
	}
}

// entriesOf lists all buckets of a data directory's database, with their keys and values.
func entriesOf(t *testing.T, data string) (all []string) {
	t.Helper()
	db := e2e.MustGet[*bbolt.DB](t)(bbolt.Open(filepath.Join(data, "member", "snap", "db"), 0, &bbolt.Options{ReadOnly: true}))
	defer db.Close()
	must(t, db.View(func(tx *bbolt.Tx) error {
		return tx.ForEach(func(name []byte, bucket *bbolt.Bucket) error {
			all = append(all, string(name))
			return bucket.ForEach(func(key, value []byte) error {
				all = append(all, string(key)+"="+string(value))
				return nil
			})
		})
	}))
	return all
}

// startAll starts all members, and waits until they serve.
func (c *rawCluster) startAll() {
	for _, m := range c.members {
		c.start(m)
	}
	for _, m := range c.members {
		c.ready(m)
	}
}

// TestRebuildRemoved: the only survivor was removed from its cluster, and has applied that. etcd does not start with such data.
func TestRebuildRemoved(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := newRawCluster(t, "etcd37")
	c.members[1].paths.WAL = ""
	c.startAll()
	client, survivor := c.client(c.members[:2]...), c.members[2]
	defer client.Close()
	_, err := client.Put(t.Context(), "key", "value")
	must(t, err)
	list, err := client.MemberList(t.Context())
	must(t, err)
	for _, m := range list.Members {
		if m.Name == survivor.name {
			// Until members have been connected for a while, etcd refuses that.
			e2e.Eventually(t, e2e.Settled, func() error {
				ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
				defer cancel()
				_, err := client.MemberRemove(ctx, m.ID)
				return err
			})
		}
	}
	_ = survivor.command.Wait() // it ends by itself
	for _, m := range c.members[:2] {
		c.stop(m, syscall.SIGKILL)
		must(t, os.RemoveAll(m.paths.Data))
	}

	old := filepath.Join(t.TempDir(), "old")
	must(t, os.MkdirAll(filepath.Join(old, "data"), 0o700))
	must(t, os.Rename(survivor.paths.Data, filepath.Join(old, "data", survivor.name)))
	found := rebuild.Survey(t.Context(), old, restore.Job{})
	if !found.Sound || !found.Removed || found.Unapplied != 0 || found.Layout.Data != "data/"+survivor.name || len(found.Voters) != 2 {
		t.Fatalf("%+v", found)
	}
	var peers []restore.Peer
	for _, m := range c.members {
		peers = append(peers, restore.Peer{Name: m.name, PeerURLs: []string{m.peer}})
	}
	address, certificate := apiserver.FreePort(t), t.TempDir()
	cert, key, err := transfer.NewCertificate(time.Now())
	must(t, err)
	must(t, os.WriteFile(filepath.Join(certificate, transfer.CertFile), cert, 0o600))
	must(t, os.WriteFile(filepath.Join(certificate, transfer.KeyFile), key, 0o600))
	pod := func(i int) *rebuild.Pod {
		return &rebuild.Pod{
			Job: restore.Job{Layout: restore.Layout{Data: "data"}, Member: peers[i], Members: peers, Token: "new"},
			Old: old, New: filepath.Join(c.dir, "new", peers[i].Name), Certificate: certificate,
			Programs: rebuild.Programs{Etcd: apiserver.Binary(t, "etcd37", "etcd"), Etcdutl: apiserver.Binary(t, "etcd37", "etcdutl")},
		}
	}
	source := pod(2)
	must(t, os.MkdirAll(source.New, 0o700))
	source.Job.Layout = found.Layout
	ctx, stop := context.WithCancel(t.Context())
	config, err := transfer.Config(certificate)
	must(t, err)
	listener, err := net.Listen("tcp", address)
	must(t, err)
	server, ended := &transfer.Server{}, make(chan error, 1)
	go func() { ended <- server.Serve(ctx, listener, config) }()
	// The drafts are from a time at which the database had other pages and another size. Only the second member starts without a draft.
	database := filepath.Join(old, found.Layout.Data, "member", "snap", "db")
	final, err := os.ReadFile(database)
	must(t, err)
	must(t, os.WriteFile(database, append([]byte("torn"), final...), 0o600))
	must(t, errors.Join(os.MkdirAll(filepath.Join(source.New, "data"), 0o700), os.MkdirAll(filepath.Join(pod(0).New, "data"), 0o700)))
	source.CopyDraft(ctx, server)
	pod(0).FetchDraft(ctx, address)
	drafts := filepath.Join(c.dir, "new", "*", "data", ".etcdmember-draft")
	if all, _ := filepath.Glob(drafts); len(all) != 2 {
		t.Fatalf("got the drafts %q, want two", all)
	}
	must(t, os.WriteFile(database, final, 0o600))
	first, err := source.BuildSource(ctx, server, func(dir string) error { survivor.paths.Data = dir; return nil })
	must(t, err)
	for i, m := range c.members[:2] {
		e2e.Eventually(t, e2e.Settled, func() error {
			made, dir, err := pod(i).BuildTarget(t.Context(), address)
			if err == nil && (made.ClusterID != first.ClusterID || made.Digest != first.Digest) {
				t.Errorf("%s has the data %+v, and the source has %+v", m.name, made, first)
			}
			m.paths.Data = dir
			return err
		})
	}
	stop()
	must(t, <-ended)
	if all, _ := filepath.Glob(drafts); len(all) > 0 {
		t.Errorf("the drafts %q are left", all)
	}
	for _, m := range c.members {
		m.command = nil
		c.start(m)
	}
	for _, m := range c.members {
		c.ready(m)
	}
	got, err := c.client(c.members...).Get(t.Context(), "key")
	if err != nil || len(got.Kvs) != 1 || string(got.Kvs[0].Value) != "value" {
		t.Errorf("%v, %v", got, err)
	}
}

// TestSurveyLocked: corrupt data does not count for a quorum just because a process has its lock.
func TestSurveyLocked(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := newRawCluster(t, "etcd37")
	c.startAll()
	m := c.members[0]
	client := c.client(m)
	for _, key := range []string{"first", "last"} {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), key, "value"))
	}
	must(t, client.Close())
	c.stop(m, syscall.SIGTERM)
	root := t.TempDir()
	must(t, os.Rename(m.paths.Data, filepath.Join(root, "data")))
	db := e2e.MustGet[*bbolt.DB](t)(bbolt.Open(filepath.Join(root, "data", "member", "snap", "db"), 0, nil))
	defer db.Close()
	if found := rebuild.Survey(t.Context(), root, restore.Job{Responds: true}); !found.InUse || len(found.IDs) == 0 || found.Entries == "" {
		t.Errorf("without a check of the pages: %+v", found)
	}
	if found := rebuild.Survey(t.Context(), root, restore.Job{}); !found.InUse || found.Revision != 3 {
		t.Errorf("sound: %+v", found)
	}
	must(t, db.Update(func(tx *bbolt.Tx) error {
		keys := tx.Bucket([]byte("key"))
		first, _ := keys.Cursor().First()
		return keys.Put(first, []byte{0xff})
	}))
	if found := rebuild.Survey(t.Context(), root, restore.Job{}); found.InUse || found.Corrupt == "" {
		t.Errorf("corrupt: %+v", found)
	}
}
