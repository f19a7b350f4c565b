package process

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// What the plugin and the agent take for granted of etcd, tried with real ones.

func startRawCluster(t *testing.T, set string, args ...string) *rawCluster {
	t.Helper()
	c := newRawCluster(t, set, args...)
	for _, m := range c.members {
		c.start(m)
	}
	for _, m := range c.members {
		c.ready(m)
	}
	return c
}

func (c *rawCluster) asker(m *rawMember) *etcdclient.Client {
	c.t.Helper()
	client, err := etcdclient.New(etcdclient.Config{Endpoint: m.client})
	must(c.t, err)
	c.t.Cleanup(func() { _ = client.Close() })
	return client
}

// TestLongElection: while two of three members look for a new leader for seconds, no quorum is called lost.
func TestLongElection(t *testing.T) {
	t.Parallel()
	c := startRawCluster(t, "etcd37", "--election-timeout=5000")
	var leader *rawMember
	for _, m := range c.members {
		if s, err := c.asker(m).Status(t.Context()); err == nil && s.IsLeader() {
			leader = m
		}
	}
	c.stop(leader, syscall.SIGKILL)
	seen := map[string]int{}
	e2e.Eventually(t, e2e.Settled, func() error {
		a := c.status("--member-timeout=1s")
		seen[a.Verdict+" "+a.Reason]++
		if slices.Contains(a.Codes(""), "QuorumLost") {
			t.Fatalf("quorum is called lost: %+v", a)
		}
		if a.Quorum.State != "Held" {
			return fmt.Errorf("%s: %s", a.Verdict, a.Message)
		}
		return nil
	})
	if seen["Unknown NoLeaderKnown"] == 0 {
		t.Errorf("it was never said that there is no leader: %v", seen)
	}
}

// TestStartedWithoutQuorum: a member that was started alone answers nothing, not even its status, and the plugin says why.
func TestStartedWithoutQuorum(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := startRawCluster(t, "etcd37")
	for _, m := range c.members {
		c.stop(m, syscall.SIGTERM)
	}
	m := c.members[0]
	c.start(m)
	e2e.Eventually(t, e2e.Settled, func() error {
		a := c.status()
		for _, row := range a.Members {
			if strings.Contains(row.Message, "After a start, etcd does not respond until there is a quorum") {
				return nil
			}
		}
		return fmt.Errorf("%+v", a)
	})
	if s, err := c.asker(m).Status(t.Context()); err == nil {
		t.Errorf("it has answered: %+v", s)
	}
	c.start(c.members[1])
	c.ready(m)
}

// TestCorruptServesReads: with alarm CORRUPT etcd refuses writes and answers reads.
func TestCorruptServesReads(t *testing.T) {
	t.Parallel()
	for _, set := range []string{"etcd35", "etcd37"} {
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			c := startRawCluster(t, set)
			client, m := c.client(), c.asker(c.members[0])
			s, err := m.Status(t.Context())
			must(t, err)
			_, err = client.Put(t.Context(), "key", "value")
			must(t, err)
			_, err = pb.NewMaintenanceClient(client.ActiveConnection()).Alarm(t.Context(), &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: uint64(s.MemberID), Alarm: pb.AlarmType_CORRUPT})
			must(t, err)
			if _, err := client.Put(t.Context(), "key", "other"); err == nil {
				t.Error("it accepts a write")
			}
			if r, err := client.Get(t.Context(), "key"); err != nil || len(r.Kvs) != 1 || string(r.Kvs[0].Value) != "value" {
				t.Errorf("a read returns %+v, %v", r, err)
			}
			a := c.status()
			if a.Verdict != "Unhealthy" || a.Reason != "DataCorrupt" || a.Quorum.State != "Held" || a.Quorum.Healthy != 3 {
				t.Errorf("%s %s %+v", a.Verdict, a.Reason, a.Quorum)
			}
		})
	}
}

// TestListOf34: etcd 3.4 returns its own member list when it is asked for the cluster's. Only with a quorum that counts as confirmed.
func TestListOf34(t *testing.T) {
	t.Parallel()
	c := startRawCluster(t, "etcd34")
	m := c.asker(c.members[0])
	if _, members, err := m.MemberList(t.Context(), etcdclient.Linearizable); err != nil || len(members) != 3 {
		t.Fatalf("%+v, %v", members, err)
	}
	c.stop(c.members[1], syscall.SIGKILL)
	c.stop(c.members[2], syscall.SIGKILL)
	e2e.Eventually(t, e2e.Settled, func() error {
		if _, _, err := m.MemberList(t.Context(), etcdclient.Linearizable); err == nil {
			return errors.New("it confirms the member list without a quorum")
		}
		return nil
	})
	if _, members, err := m.MemberList(t.Context(), etcdclient.Serializable); err != nil || len(members) != 3 {
		t.Errorf("its own list: %+v, %v", members, err)
	}
}

// TestRequestsForRoot: docs/reference/query-members.md says which requests need etcd's role root, by version. These are the newest patch releases.
func TestRequestsForRoot(t *testing.T) {
	t.Parallel()
	for _, set := range []string{"etcd35", "etcd36", "etcd37"} {
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			authority, err := pki.NewAuthority("users")
			must(t, err)
			files := func(user string) etcdclient.TLSFiles {
				pair, err := authority.Issue(pki.Subject{CommonName: user, Names: pki.LocalNames(), Server: true, Client: true})
				must(t, err)
				f := etcdclient.TLSFiles{CA: filepath.Join(dir, "ca.crt"), Cert: filepath.Join(dir, user+".crt"), Key: filepath.Join(dir, user+".key")}
				for path, content := range map[string][]byte{f.CA: authority.Cert, f.Cert: pair.Cert, f.Key: pair.Key} {
					must(t, os.WriteFile(path, content, 0o600))
				}
				return f
			}
			root, reader := files("root"), files("reader")
			c := newRawCluster(t, set, "--client-cert-auth", "--trusted-ca-file="+root.CA, "--cert-file="+root.Cert, "--key-file="+root.Key)
			as := func(user etcdclient.TLSFiles) *etcdclient.Client {
				client, err := etcdclient.New(etcdclient.Config{Endpoint: c.members[0].client, TLS: user, Timeout: 10 * time.Second})
				must(t, err)
				t.Cleanup(func() { _ = client.Close() })
				return client
			}
			c.members = c.members[:1]
			c.members[0].client = strings.Replace(c.members[0].client, "http:", "https:", 1)
			c.start(c.members[0])
			e2e.Eventually(t, e2e.Settled, func() error { _, err := as(root).LinearizableRead(t.Context()); return err })

			config, err := root.TLSConfig()
			must(t, err)
			admin, err := clientv3.New(clientv3.Config{Endpoints: []string{c.members[0].client}, TLS: config})
			must(t, err)
			defer admin.Close()
			for _, user := range []string{"root", "reader"} {
				_, err := admin.UserAddWithOptions(t.Context(), user, "", &clientv3.UserAddOptions{NoPassword: true})
				must(t, err)
			}
			_, err = admin.RoleAdd(t.Context(), "root")
			must(t, err)
			_, err = admin.UserGrantRole(t.Context(), "root", "root")
			must(t, err)
			_, err = admin.AuthEnable(t.Context())
			must(t, err)

			for _, request := range []struct {
				name string
				root bool
				make func(context.Context, *etcdclient.Client) error
			}{
				{"status", false, func(ctx context.Context, c *etcdclient.Client) error { _, err := c.Status(ctx); return err }},
				{"member list", false, func(ctx context.Context, c *etcdclient.Client) error {
					_, _, err := c.MemberList(ctx, etcdclient.Linearizable)
					return err
				}},
				{"linearizable read", false, func(ctx context.Context, c *etcdclient.Client) error { _, err := c.LinearizableRead(ctx); return err }},
				{"hash", true, func(ctx context.Context, c *etcdclient.Client) error { _, err := c.HashKV(ctx, 0); return err }},
				{"defragmentation", true, func(ctx context.Context, c *etcdclient.Client) error { return c.Defragment(ctx, 10*time.Second) }},
				{"a new learner", true, func(ctx context.Context, c *etcdclient.Client) error {
					_, err := c.AddLearner(ctx, []string{"http://127.0.0.1:1"})
					return err
				}},
			} {
				if err := request.make(t.Context(), as(reader)); etcdclient.IsPermissionDenied(err) != request.root || err != nil && !request.root {
					t.Errorf("%s by a user without role root: %v, want denied: %t", request.name, err, request.root)
				}
				if err := request.make(t.Context(), as(root)); err != nil {
					t.Errorf("%s by root: %v", request.name, err)
				}
			}
		})
	}
}

// TestCompactFreesPages: right after a compaction a member reports what it has freed, although nothing is written any more.
func TestCompactFreesPages(t *testing.T) {
	t.Parallel()
	for _, set := range []string{"etcd35", "etcd37"} {
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			c := startRawCluster(t, set)
			writer, err := clientv3.New(clientv3.Config{Endpoints: []string{c.members[0].client}})
			must(t, err)
			defer func() { _ = writer.Close() }()
			var revision int64
			for range 16 {
				r, err := writer.Put(t.Context(), "key", strings.Repeat("x", 256<<10))
				must(t, err)
				revision = r.Header.Revision
			}
			for _, m := range c.members {
				asker := c.asker(m)
				must(t, asker.Compact(t.Context(), revision, time.Minute))
				s, err := asker.Status(t.Context())
				must(t, err)
				if s.DBSizeInUse > 2<<20 {
					t.Errorf("%s has %d of %d bytes in use, for one key of 256 KiB", m.client, s.DBSizeInUse, s.DBSize)
				}
			}
		})
	}
}

// TestActivePeers: members that listen on another port than the member list has serve through the third, and only the metrics show it.
func TestActivePeers(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := startWhole(t, "etcd37")
	want := func(m *rawMember, n int) {
		t.Helper()
		client := e2e.MustGet[*etcdclient.Client](t)(etcdclient.New(etcdclient.Config{Endpoint: m.client}))
		defer client.Close()
		e2e.Eventually(t, e2e.Settled, func() error {
			if ids, err := client.ActivePeers(t.Context()); ids == nil || len(ids) != n {
				return fmt.Errorf("%s has the peers %v (%v), want %d", m.name, ids, err, n)
			}
			return nil
		})
	}
	for i, m := range c.members[1:] {
		c.stop(m, syscall.SIGTERM)
		m.peer = "http://127.0.0.1:0"
		c.start(m)
		want(m, 2-i)
	}
	want(c.members[1], 1)
	c.stop(c.members[0], syscall.SIGKILL)
	want(c.members[1], 0)
}
