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

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestJoinWithPreparedLog: a member whose flags say "new" joins as a learner if its volume has nothing but the files that PrepareJoin writes.
func TestJoinWithPreparedLog(t *testing.T) {
	t.Parallel()
	for set, often := range snapshotsOften {
		for _, by := range []string{"log", "snapshot"} {
			if !e2e.Soaking() && (set == "etcd36" || (set == "etcd35") != (by == "log")) {
				continue
			}
			t.Run(set+" by "+by, func(t *testing.T) {
				t.Parallel()
				args := []string{"--peer-auto-tls", "--bcrypt-cost=4", "--feature-gates=InitialCorruptCheck=true"}
				if set == "etcd35" {
					args[2] = "--experimental-initial-corrupt-check"
				}
				if by == "snapshot" {
					args = append(args, often...)
				}
				joinWithPreparedLog(t, newRawCluster(t, set, args...))
			})
		}
	}
}

func joinWithPreparedLog(t *testing.T, c *rawCluster) {
	t.Helper()
	m, root := c.members[1], filepath.Join(c.dir, "volumes")
	m.paths.Data, m.paths.WAL = filepath.Join(root, "data", "etcd", "m1.etcd"), filepath.Join(root, "journal", "wal")
	must(t, os.MkdirAll(filepath.Dir(m.paths.WAL), 0o700))
	for _, o := range c.members {
		o.peer = strings.Replace(o.peer, "http:", "https:", 1)
	}
	c.startAll()
	open := c.client(c.members[0])
	defer open.Close()
	for i := range 300 {
		e2e.MustGet[*clientv3.PutResponse](t)(open.Put(t.Context(), fmt.Sprint("key-", i), "value"))
	}
	old := e2e.MustGet[*clientv3.StatusResponse](t)(open.Status(t.Context(), m.client)).Header
	e2e.MustGet[*clientv3.AuthUserAddResponse](t)(open.UserAdd(t.Context(), "root", "secret"))
	e2e.MustGet[*clientv3.AuthUserGrantRoleResponse](t)(open.UserGrantRole(t.Context(), "root", "root"))
	e2e.MustGet[*clientv3.AuthEnableResponse](t)(open.AuthEnable(t.Context()))
	asRoot := func(o *rawMember, call func(context.Context, *clientv3.Client) error) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error {
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			defer cancel()
			client, err := clientv3.New(clientv3.Config{Context: ctx, Endpoints: []string{o.client}, Username: "root", Password: "secret", Logger: zap.NewNop()})
			if err != nil {
				return err
			}
			defer client.Close()
			return call(ctx, client)
		})
	}

	layout := e2e.MustGet[model.DataLayout](t)(rebuild.Locate(root))
	if layout.Data != "data/etcd/m1.etcd" || layout.WAL != "journal/wal" {
		t.Fatalf("located %+v", layout)
	}
	c.stop(m, syscall.SIGKILL)
	var id uint64
	asRoot(c.members[0], func(ctx context.Context, client *clientv3.Client) error {
		list, err := client.MemberList(ctx)
		if err == nil && len(list.Members) == 3 {
			_, err = client.MemberRemove(ctx, old.MemberId)
		}
		return err
	})
	asRoot(c.members[0], func(ctx context.Context, client *clientv3.Client) error {
		added, err := client.MemberAddAsLearner(ctx, []string{m.peer})
		if err == nil {
			id = added.Member.ID
		}
		return err
	})
	for _, volume := range []string{"data", "journal"} {
		must(t, os.RemoveAll(filepath.Join(root, volume)))
		must(t, os.Mkdir(filepath.Join(root, volume), 0o700))
	}
	for _, member := range []string{"", "1234", etcd.FormatID(id)} { // a test, and a learner that was removed again
		must(t, rebuild.PrepareJoin(root, model.JoinJob{Layout: layout, ClusterID: etcd.FormatID(old.ClusterId), MemberID: member}))
	}

	database := filepath.Join(m.paths.Data, "member", "snap", "db")
	prepared := e2e.MustGet[[]byte](t)(os.ReadFile(database))
	c.start(m)
	e2e.Eventually(t, e2e.Settled, func() error { // it is killed in its first start, with a database that has no members yet
		now, err := os.ReadFile(database)
		if slices.Equal(now, prepared) {
			return errors.New("etcd has not written to its database")
		}
		return err
	})
	c.stop(m, syscall.SIGKILL)
	c.start(m)
	asRoot(c.members[0], func(ctx context.Context, client *clientv3.Client) error {
		list, err := client.MemberList(ctx)
		if err != nil {
			return err
		}
		var leader string
		for _, o := range list.Members {
			if o.ID == id && o.Name == "" {
				return fmt.Errorf("%x has not started", id)
			}
			if s, err := client.Status(ctx, o.ClientURLs[0]); err == nil && s.Leader == s.Header.MemberId {
				leader = o.ClientURLs[0]
			}
		}
		client.SetEndpoints(leader)
		_, err = client.MemberPromote(ctx, id)
		return err
	})
	hashes := func() {
		var all []uint32
		for _, o := range c.members {
			asRoot(o, func(ctx context.Context, client *clientv3.Client) error {
				got, err := client.Get(ctx, "key-", clientv3.WithPrefix(), clientv3.WithCountOnly())
				if err != nil {
					return err
				}
				if got.Count != 300 || o == m && got.Header.MemberId != id {
					t.Errorf("%s has ID %x and %d keys", o.name, got.Header.MemberId, got.Count)
				}
				hash, err := client.HashKV(ctx, o.client, got.Header.Revision)
				if err == nil {
					all = append(all, hash.Hash)
				}
				return err
			})
		}
		if len(slices.Compact(all)) != 1 {
			t.Errorf("hashes %x", all)
		}
	}
	hashes()
	c.stop(m, syscall.SIGKILL)
	if err := rebuild.PrepareJoin(root, model.JoinJob{Layout: layout, ClusterID: "1", MemberID: "2"}); err == nil {
		t.Error("the log of a member that has started was replaced")
	}
	c.start(m)
	hashes()
}
