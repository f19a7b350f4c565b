package process

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/test/dbfile"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestSnapshotDamaged zeroes a page in the databases of both followers, which serve on. Their snapshots have the right checksum, and are not kept.
func TestSnapshotDamaged(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := startWhole(t, "etcd37")
	client := c.client()
	_, err := client.Put(t.Context(), "first", "the page to damage")
	must(t, err)
	c.writeKeys(40, c.members...)
	dbfile.WaitWritten(t, client, dbfile.In(c.members[0].paths.Data), dbfile.In(c.members[1].paths.Data), dbfile.In(c.members[2].paths.Data))
	var endpoints []string
	var leader, follower *rawMember
	for _, m := range c.members {
		endpoints = append(endpoints, m.client)
		s, err := client.Status(t.Context(), m.client)
		must(t, err)
		if s.Leader == s.Header.MemberId {
			leader = m
			continue
		}
		follower = m
		path := filepath.Join(m.paths.Data, "member", "snap", "db")
		content, size := e2e.MustGet[[]byte](t)(os.ReadFile(path)), os.Getpagesize()
		file := e2e.MustGet[*os.File](t)(os.OpenFile(path, os.O_WRONLY, 0))
		for at := 0; at < len(content); at += size {
			if bytes.Contains(content[at:at+size], []byte("the page to damage")) {
				e2e.MustGet[int](t)(file.WriteAt(make([]byte, size), int64(at)))
			}
		}
		must(t, file.Close())
	}

	file := filepath.Join(t.TempDir(), "etcd.db")
	save := func(args ...string) e2e.Result {
		args = append(args, "--endpoints", strings.Join(endpoints, ","), "--to", file, e2e.Patiently)
		return e2e.Invocation{Kubeconfig: "/nonexistent/kubeconfig"}.Run(t, append([]string{"snapshot"}, args...)...)
	}
	save("--member", follower.name).Contains(t, 2, "the snapshot is damaged")
	save().Contains(t, 0, follower.name+": the snapshot is damaged", "bytes of "+leader.name)
	if keys, err := datadir.CountKeys(t.Context(), file); err != nil || keys != 42 { // with that of WaitWritten
		t.Errorf("%d keys, %v", keys, err)
	}
	saved, err := (&snapshots.Job{Cluster: "main", Endpoints: endpoints, Dir: t.TempDir(), Keep: 1}).Save(t.Context())
	if err != nil || saved.Endpoint != leader.client || len(saved.Warnings) != 2 {
		t.Errorf("on a claim: %+v, %v", saved, err)
	}
}

// TestSnapshotOfSplit: a Job can't know which side has the data, so it saves neither.
func TestSnapshotOfSplit(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := startWhole(t, "etcd37")
	alone := c.members[0]
	c.stop(alone, syscall.SIGTERM)
	c.args = []string{"--force-new-cluster"}
	alone.peer = "http://127.0.0.1:0" // or it would tell the others that they are removed
	c.start(alone)
	c.ready(alone)
	c.ready(c.members[1])
	job := &snapshots.Job{Cluster: "main", Endpoints: []string{alone.client, c.members[1].client}, Dir: t.TempDir()}
	if saved, err := job.Save(t.Context()); saved != nil || !strings.Contains(err.Error(), "may be split") {
		t.Errorf("got %+v and %v, want an error that names the split", saved, err)
	}
}

// TestSnapshotsOfSeveralMembers: one member's silent corruption must not get into all snapshots that are kept.
func TestSnapshotsOfSeveralMembers(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := startWhole(t, "etcd37")
	endpoints, asked := []string{c.members[0].client, c.members[1].client, c.members[2].client}, map[string]bool{}
	for range 40 {
		saved, err := (&snapshots.Job{Cluster: "main", Endpoints: endpoints, Dir: t.TempDir(), RetryFor: e2e.Settled}).Save(t.Context())
		must(t, err)
		if asked[saved.Endpoint] = true; len(asked) > 1 {
			return
		}
	}
	t.Errorf("all snapshots are from %v", asked)
}
