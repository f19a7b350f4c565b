package process

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// copyMember copies a stopped member's data. The copy of the WAL omits most trailing zeros, and looks as it does after a repair by etcd.
func copyMember(t *testing.T, data string) string {
	dir := filepath.Join(t.TempDir(), "data")
	must(t, os.CopyFS(filepath.Join(dir, "member/snap"), os.DirFS(filepath.Join(data, "member/snap"))))
	must(t, os.Mkdir(filepath.Join(dir, "member/wal"), 0o700))
	for _, from := range logFiles(data) {
		to, records := dir+strings.TrimPrefix(from, data), bytes.TrimRight(e2e.MustGet[[]byte](t)(os.ReadFile(from)), "\x00")
		must(t, errors.Join(os.WriteFile(to, append(records, make([]byte, 64<<10)...), 0o600), os.WriteFile(to+".broken", nil, 0o600)))
	}
	return dir
}

// ignore returns nil for the error that a repeated request gets if its first attempt has succeeded.
func ignore(err, repeated error) error {
	if errors.Is(err, repeated) {
		return nil
	}
	return err
}

// lagAndCatchUp stops a follower until it needs the leader's database. It returns the follower's data from before and after, and the final state.
func lagAndCatchUp(t *testing.T, set string) (lagging, caughtUp string, truth state) {
	c, ctx := newRawCluster(t, set, append([]string{"--unsafe-no-fsync", "--election-timeout=2000"}, snapshotsOften[set]...)...), t.Context()
	c.startAll()
	follower, client := c.members[2], connect(t, c.members[0], "")
	// A busy machine causes elections, during which requests fail.
	retry := func(request func() error) { e2e.Eventually(t, time.Minute, request) }
	do := func(op clientv3.Op) (response clientv3.OpResponse) {
		retry(func() (err error) { response, err = client.Do(ctx, op); return err })
		return response
	}
	put := func(first, end int) (revision int64) {
		for i := first; i < end; i++ {
			revision = do(clientv3.OpPut(fmt.Sprintf("key-%04d", i), fmt.Sprint(i, strings.Repeat("v", 1500)))).Put().Header.Revision
		}
		return revision
	}
	leases := make([]*clientv3.LeaseGrantResponse, 10)
	for i := range leases {
		retry(func() (err error) { leases[i], err = client.Grant(ctx, 3600); return err })
	}
	put(0, 20)
	c.ready(follower)
	c.stop(follower, syscall.SIGTERM)
	lagging = copyMember(t, follower.paths.Data)

	c.ready(c.members[0])
	for _, lease := range leases[1:] {
		retry(func() error { _, err := client.Revoke(ctx, lease.ID); return ignore(err, rpctypes.ErrLeaseNotFound) })
	}
	put(20, 550)
	for i := 0; i < 550; i += 7 {
		do(clientv3.OpDelete(fmt.Sprintf("key-%04d", i)))
	}
	compacted := put(550, 551)
	put(551, 1200)
	retry(func() error {
		_, err := client.Compact(ctx, compacted, clientv3.WithCompactPhysical())
		return ignore(err, rpctypes.ErrCompacted)
	})
	c.start(follower)
	c.ready(follower)
	for i := range 3 { // Each write gets its own commit, so that the last two commits share the old pages.
		put(1200+i, 1201+i)
		c.ready(follower)
		time.Sleep(300 * time.Millisecond)
	}
	truth = (&recording{rawCluster: c, client: client}).ask()
	for _, m := range slices.Backward(c.members) {
		c.stop(m, syscall.SIGKILL)
	}
	return lagging, copyMember(t, follower.paths.Data), truth
}

// TestRescueFollower rescues a follower whose WAL has a gap, because the follower has received the leader's database.
func TestRescueFollower(t *testing.T) {
	t.Parallel()
	sets := []string{"etcd37"}
	if e2e.Soaking() {
		sets = slices.Sorted(maps.Keys(snapshotsOften))
	}
	for _, set := range sets {
		t.Run(set, func(t *testing.T) { testRescueFollower(t, set) })
	}
}

func testRescueFollower(t *testing.T, set string) {
	lagging, caughtUp, truth := lagAndCatchUp(t, set)
	etcd, database := newRawCluster(t, set).path, filepath.Join(caughtUp, "member/snap/db")
	db := e2e.MustGet[[]byte](t)(os.ReadFile(database))
	_, toFirst, _ := inspect(t, db)
	if len(toFirst) != 3 {
		t.Fatalf("bucket key has %d levels, want 3", len(toFirst))
	}
	root := page(db, toFirst[0])
	branch := func(i int) int { return int(binary.NativeEndian.Uint64(root[24+16*i:])) }
	withZeroPage := func(t *testing.T, id int) string {
		dir, damaged := copyMember(t, caughtUp), slices.Clone(db)
		clear(page(damaged, id))
		must(t, os.WriteFile(filepath.Join(dir, "member/snap/db"), damaged, 0o600))
		return dir
	}
	compare := func(t *testing.T, file string) (lost, revived []string) {
		for _, name := range truth.differences(stateIn(t, file)) {
			if truth[name] == "" {
				revived = append(revived, name)
			} else {
				lost = append(lost, name)
			}
		}
		t.Logf("of %d keys and leases, %d are lost and %d are revived", len(truth), len(lost), len(revived))
		return lost, revived
	}

	t.Run("killed before it uses the received database", func(t *testing.T) {
		index := e2e.MustGet[*datadir.Survey](t)(datadir.CheckFile(t.Context(), database)).ConsistentIndex
		copyTo(t, database, filepath.Join(lagging, fmt.Sprintf("member/snap/%016x.snap.db", index)))
		said, file := followDoctor(t, etcd, lagging)
		if lost, revived := compare(t, file); len(lost)+len(revived)+len(said.Recovery.Losses) > 0 {
			t.Errorf("got the losses %q, want all keys and no loss", said.Recovery.Losses)
		}
		plugin(t, "doctor", "--data-dir", lagging).Contains(t, 0, "etcd would start without the newer database", "rescue "+lagging)
	})
	t.Run("old leaf", func(t *testing.T) {
		dir := withZeroPage(t, toFirst[2])
		_, file := followDoctor(t, etcd, dir)
		if _, revived := compare(t, file); len(revived) > 0 {
			t.Errorf("got %q back, want no revoked lease and no deleted key", revived)
		}
		plugin(t, "rescue", dir, "--to", file+".2").Contains(t, invocation.ExitRefused, "If the disk has dropped the last records of the WAL")
	})
	t.Run("branch after the compaction", func(t *testing.T) {
		said, file := followDoctor(t, etcd, withZeroPage(t, branch(int(binary.NativeEndian.Uint16(root[10:]))-2)))
		if lost, revived := compare(t, file); len(lost)+len(revived) > 0 || said.Recovery.Method != "ReadablePages" {
			t.Errorf("got method %s, want all keys from the readable pages", said.Recovery.Method)
		}
	})
	t.Run("branch before the compaction", func(t *testing.T) {
		dir := withZeroPage(t, branch(1))
		plugin(t, "doctor", "--data-dir", dir).Contains(t, invocation.ExitFindings, dir+" --salvage --allow-data-loss --to", dir+" --allow-data-loss --to")
		_, file := followDoctor(t, etcd, dir)
		compare(t, file)
		for _, flag := range []string{"--salvage=false", "--salvage=true"} {
			plugin(t, "rescue", dir, flag, "--allow-data-loss", "--etcd", etcd, "--to", file+flag).Contains(t, 0)
		}
		if _, revived := compare(t, file+"--salvage=false"); len(revived) > 0 {
			t.Errorf("got %q back without --salvage, want no deleted key", revived)
		}
		if lost, _ := compare(t, file+"--salvage=true"); len(lost) > 0 {
			t.Errorf("got the lost keys %q with --salvage, want none", lost)
		}
	})
}
