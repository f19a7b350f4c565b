package bench

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/controlplane"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// BenchmarkRescue rescues a member of 2 GiB whose database lacks the log's last 32 MiB, against 'etcdutl snapshot restore' of its snapshot. First that
// database is the member's own, then its last commit is damaged, then it is destroyed and the snapshot is the base.
// Target: 3 times as long as etcdutl takes.
func BenchmarkRescue(b *testing.B) {
	dir := b.TempDir()
	plugin := build(b, ".", "github.com/etcdmember/kubectl-etcdmember/cmd/kubectl-etcdmember", filepath.Join(dir, "kubectl-etcdmember"))
	c := controlplane.Options{Names: []string{"cp-1"}, Quota: 4 << 30}.Start(b)
	m, snapshot, out := c.Members[0], filepath.Join(dir, "snapshot.db"), filepath.Join(dir, "out")
	fillWith(b, m.Client, restoredMiB)
	run(b, append([]string{plugin, "snapshot", "--to", snapshot}, c.Flags()...)...)
	fillWith(b, m.Client, 32)
	m.Kill()
	database := filepath.Join(m.DataDir, "member", "snap", "db")
	run(b, "cp", snapshot, database)

	timed := func(b *testing.B, command ...string) time.Duration {
		run(b, "sync")
		begun := time.Now()
		run(b, command...)
		took := time.Since(begun)
		if err := os.RemoveAll(out); err != nil {
			b.Fatal(err)
		}
		return took
	}
	measure := func(flags ...string) func(*testing.B) {
		return func(b *testing.B) {
			var ours, rival time.Duration
			for b.Loop() {
				rival += timed(b, apiserver.Binary(b, "etcd37", "etcdutl"), "snapshot", "restore", snapshot, "--data-dir="+out)
				ours += timed(b, append([]string{plugin, "rescue", m.DataDir, "--to", out, "--etcd", m.Args[0]}, flags...)...)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(ours.Seconds()/float64(b.N), "rescue-s")
			b.ReportMetric(rival.Seconds()/float64(b.N), "etcdutl-s")
			b.ReportMetric(ours.Seconds()/rival.Seconds(), "time-ratio")
		}
	}
	b.Run("older-database", measure())
	dropCommit(b, database)
	b.Run("previous-commit", measure())
	if err := lab.CorruptFile(lab.Corruption{Kind: lab.CorruptEmpty, Path: database}); err != nil {
		b.Fatal(err)
	}
	b.Run("base", measure("--base", snapshot))
}

// dropCommit adds a commit to a database, and zeroes its root page.
func dropCommit(b *testing.B, database string) {
	db, err := bbolt.Open(database, 0o600, &bbolt.Options{NoFreelistSync: true})
	if err != nil {
		b.Fatal(err)
	}
	f, err := os.OpenFile(database, os.O_WRONLY, 0)
	err = errors.Join(err, db.Update(func(tx *bbolt.Tx) error { return tx.Bucket([]byte("meta")).SetSequence(1) }), db.View(func(tx *bbolt.Tx) error {
		_, err := f.WriteAt(make([]byte, os.Getpagesize()), int64(tx.Cursor().Bucket().Root())*int64(os.Getpagesize()))
		return err
	}), db.Close(), f.Close())
	if err != nil {
		b.Fatal(err)
	}
}
