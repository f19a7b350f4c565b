package process

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// rescued is what the plugin prints with -o json.
type rescued struct {
	Intact   bool
	Recovery struct {
		MinRevision, MaxRevision int64
		Method                   string
		Losses, Doubts           []string
	}
	Saved struct{ Revision int64 }
}

func plugin(t *testing.T, args ...string) e2e.Result {
	t.Helper()
	return e2e.Invocation{Kubeconfig: os.DevNull}.Run(t, args...)
}

// damage is one case: what happens to which file, whether etcd has deleted the log's first file, and whether there is a snapshot.
type damage struct {
	file, kind   string
	purged, base bool
}

func (d damage) String() string {
	return fmt.Sprintf("%-9s %-8s purged=%-5t base=%-5t", d.file, d.kind, d.purged, d.base)
}

func allDamage() (all []damage) {
	kinds := []string{"Missing"}
	for _, c := range []lab.Corruption{{Kind: lab.CorruptValue}, {Kind: lab.CorruptPages}, {Kind: lab.CorruptFlip}, {Kind: lab.CorruptMeta}, {Kind: lab.CorruptTruncate}, {Kind: lab.CorruptEmpty}} {
		kinds = append(kinds, string(c.Kind))
	}
	for _, kind := range append(kinds, "Older") {
		all = append(all, damage{"database", kind, false, false}, damage{"database", kind, true, false}, damage{"database", kind, true, true})
	}
	for _, kind := range kinds {
		all = append(all, damage{"last-log", kind, true, false}, damage{"older-log", kind, true, false}, damage{"both", kind, true, true})
	}
	return append(all, damage{"nothing", "", true, false})
}

// mustBeWhole says that the files have all the data.
func (d damage) mustBeWhole() bool {
	return d.file == "nothing" || d.file == "older-log" || (d.file == "database" && (!d.purged || d.base || d.kind == "Older"))
}

// apply returns a damaged copy of the directory.
func (k *crash) apply(t *testing.T, d damage, r *rand.Rand) string {
	dir := filepath.Join(t.TempDir(), "data")
	must(t, filepath.WalkDir(k.dir, func(path string, entry fs.DirEntry, err error) error {
		if to := dir + strings.TrimPrefix(path, k.dir); err == nil && entry.IsDir() {
			return os.Mkdir(to, 0o700)
		} else if err == nil {
			return os.Link(path, to)
		}
		return err
	}))
	log, database := logFiles(dir), filepath.Join(dir, "member/snap/db")
	if d.purged {
		must(t, os.Remove(log[0]))
	}
	last := log[len(log)-1]
	for _, file := range map[string][]string{"database": {database}, "last-log": {last}, "older-log": {log[1]}, "both": {database, last}}[d.file] {
		copyTo(t, file, file)
		c := lab.Corruption{Path: file}
		must(t, json.Unmarshal(fmt.Appendf(nil, "%q", d.kind), &c.Kind))
		switch d.kind {
		case "Missing":
			must(t, os.Remove(file))
			continue
		case "Older":
			copyTo(t, k.older, file)
			continue
		case string(lab.CorruptValue):
			content := e2e.MustGet[[]byte](t)(os.ReadFile(file))
			for !bytes.Contains(content, c.From) || len(c.From) == 0 {
				value := k.events[r.IntN(len(k.events))].Kv.Value
				c.From = value[:min(16, len(value))]
			}
			c.To = bytes.Repeat([]byte("?"), len(c.From))
		}
		must(t, lab.CorruptFile(c))
	}
	return dir
}

// restoredHash has etcdutl restore a snapshot, which verifies its checksum.
func restoredHash(t *testing.T, set, snapshot string) (hash uint32, compacted, revision int64) {
	dir := filepath.Join(t.TempDir(), "restored")
	if out, err := exec.Command(apiserver.Binary(t, set, "etcdutl"), "snapshot", "restore", snapshot, "--data-dir="+dir).CombinedOutput(); err != nil {
		t.Fatalf("etcdutl: %v\n%s", err, out)
	}
	hash, compacted, revision, err := datadir.Hash(t.Context(), datadir.Paths{Data: dir}, 0)
	must(t, err)
	return hash, compacted, revision
}

// rescue returns what has become of the data, and the part of the revisions that is back.
func (k *crash) rescue(t *testing.T, d damage, r *rand.Rand) (outcome string, share float64) {
	dir, to := k.apply(t, d, r), filepath.Join(t.TempDir(), "rescued.db")
	args := []string{"rescue", dir, "--to", to, "--etcd", apiserver.Binary(t, k.set, "etcd"), "-o", "json"}
	if d.base {
		args = append(args, "--base", k.snapshot)
	}
	run, outcome := plugin(t, args...), "whole"
	if run.Code == invocation.ExitRefused && strings.Contains(run.Stderr, "add --allow-data-loss") {
		run, outcome = plugin(t, append(args, "--allow-data-loss")...), "loss stated"
	}
	t.Log("\n" + run.Stderr)
	if d.mustBeWhole() && (run.Code != 0 || outcome != "whole") {
		t.Errorf("not all the data is back: exit code %d, %s", run.Code, outcome)
	}
	if run.Code == invocation.ExitRefused {
		return "refused", 0
	}
	var said rescued
	if err := json.Unmarshal([]byte(run.Stdout), &said); err != nil || run.Code != 0 {
		t.Fatalf("exit code %d, %v", run.Code, err)
	}
	hash, compacted, revision := restoredHash(t, k.set, to)
	if p := said.Recovery; revision != said.Saved.Revision || revision < p.MinRevision || revision > p.MaxRevision {
		t.Errorf("the snapshot has revision %d: %+v", revision, said)
	}
	if outcome == "whole" && revision < k.end {
		t.Errorf("revisions %d to %d are lost silently", revision+1, k.end)
	}
	// A changed value in the database is named, unless the files have no other copy of it. Then the result says that values are unchecked.
	changed := (d.file == "database" || d.file == "both") && d.kind == string(lab.CorruptValue) && !d.mustBeWhole()
	switch {
	case hash == k.hash(t, revision, compacted):
	case outcome == "loss stated" && said.Recovery.Method == "ReadablePages":
		outcome = "readable part"
	case changed && strings.Contains(run.Stderr, "The database is altered"):
		outcome = "changed value named"
	case changed && strings.Contains(run.Stderr, "changed bytes in those values would go unnoticed"):
		outcome = "changed value without a copy"
	default:
		t.Errorf("the hash at revision %d is not the original's", revision)
	}
	return outcome, min(1, float64(revision)/float64(k.end))
}

// TestRescue kills etcd under load, damages its files, and rescues them. Each result has the original's hash at its revision, says why not, or is refused.
func TestRescue(t *testing.T) {
	tier.In(t, tier.Local, tier.SoakMatrix)
	t.Parallel()
	seed := seeds.One(t)
	r, sets, rounds := rand.New(rand.NewPCG(seed, 0)), slices.Sorted(maps.Keys(snapshotsOften)), e2e.EnvNumber(t, "ROUNDS", 2)
	cases := allDamage()
	if !e2e.Soaking() {
		sets, rounds = []string{sets[r.IntN(len(sets))]}, 1
		cases = []damage{{"database", "Older", true, false}, {"database", "Meta", false, false}, {"database", "Value", true, true}, {"last-log", "Truncate", true, false}}
	}
	outcomes, shares, runs := map[damage]map[string]int{}, map[damage]float64{}, map[damage]float64{}
	for i, set := range sets {
		for round := range int(rounds) {
			t.Run(fmt.Sprint(set, "-", round), func(t *testing.T) {
				k := newCrash(t, set, 1+round%2*2, []string{rootPassword, ""}[(i+round)%2], r)
				for _, d := range cases {
					t.Run(strings.Join(strings.Fields(d.String()), ","), func(t *testing.T) {
						outcome, share := k.rescue(t, d, r)
						if outcomes[d] == nil {
							outcomes[d] = map[string]int{}
						}
						outcomes[d][outcome]++
						shares[d] += share
						runs[d]++
					})
				}
			})
		}
	}
	for _, d := range cases {
		t.Logf("%s %5.1f %% of the revisions: %v", d, 100*shares[d]/runs[d], outcomes[d])
	}
}

// alone starts a cluster of one member.
func alone(t *testing.T, set string) (*rawCluster, *rawMember, *clientv3.Client) {
	c := newRawCluster(t, set, "--bcrypt-cost=4")
	c.members = c.members[:1]
	c.startAll()
	return c, c.members[0], connect(t, c.members[0], "")
}

// TestRescueOtherHistory: clusters that are bootstrapped with the same flags have the same IDs, terms and indexes.
func TestRescueOtherHistory(t *testing.T) {
	t.Parallel()
	c, m, client := alone(t, "etcd36")
	dir := t.TempDir()
	history := func(name string, differs func(i int) bool) {
		for i := range 30 {
			e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), fmt.Sprint("key-", i), fmt.Sprint(i, differs(i))))
			if i == 19 {
				plugin(t, "snapshot", "--endpoints", m.client, "--to", filepath.Join(dir, name+".db")).Contains(t, 0)
			}
		}
		c.stop(m, syscall.SIGKILL)
		must(t, os.Rename(m.paths.Data, filepath.Join(dir, name)))
	}
	others := map[string]func(int) bool{"all": func(int) bool { return true }, "one": func(i int) bool { return i == 3 }}
	for name, differs := range others {
		history(name, differs)
		c.startAll()
	}
	history("own", func(int) bool { return false })
	own := filepath.Join(dir, "own")
	before := contentsOf(t, own)
	rescue := func(data string, args ...string) e2e.Result {
		return plugin(t, append([]string{"rescue", data, "--etcd", c.path, "--to", filepath.Join(t.TempDir(), "rescued.db")}, args...)...)
	}
	rescue(own, "--base", own+".db").Contains(t, 0, "saved: revision 31, 30 keys")
	for name := range others {
		ours := e2e.MustGet[*datadir.Survey](t)(datadir.Full(t.Context(), datadir.Paths{Data: own}))
		theirs := e2e.MustGet[*datadir.Survey](t)(datadir.Full(t.Context(), datadir.Paths{Data: filepath.Join(dir, name)}))
		if ours.ClusterID != theirs.ClusterID || ours.MemberID != theirs.MemberID || ours.Term != theirs.Term {
			t.Fatalf("IDs or terms tell the histories apart: %+v, %+v", ours, theirs)
		}
		rescue(own, "--base", filepath.Join(dir, name+".db"), "--allow-data-loss", "--trust-base").Contains(t, invocation.ExitRefused, "have different histories", `key "key-`)
	}
	if !maps.Equal(contentsOf(t, own), before) {
		t.Error("the directory has changed")
	}

	// In the place of the member's own database, it is passed over for the whole log.
	copyTo(t, filepath.Join(dir, "all.db"), filepath.Join(own, "member/snap/db"))
	rescue(own).Contains(t, 0, "an empty database plus entries 1 to", "saved: revision 31, 30 keys")
}

// TestRescueAltered: a changed value in the database is named wherever the log or the snapshot has the original, also beyond damage in the log.
func TestRescueAltered(t *testing.T) {
	t.Parallel()
	c, m, client := alone(t, "etcd36")
	base, value := filepath.Join(t.TempDir(), "base.db"), func(i int) string { return fmt.Sprintf("value-%02d", i) }
	for i := range 30 {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), fmt.Sprint("key-", i), value(i)))
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "heartbeat", "the same each time"))
		if i == 10 {
			must(t, os.WriteFile(base, snapshotOf(t, c), 0o600))
		}
	}
	// The last put keeps a value whose own entry may be lost.
	for _, op := range []clientv3.Op{
		clientv3.OpPut("key-0", value(30)), clientv3.OpPut("key-1", "later"), clientv3.OpPut("key-2", "later"), clientv3.OpPut("key-0", "", clientv3.WithIgnoreValue()),
	} {
		e2e.MustGet[clientv3.OpResponse](t)(client.Do(t.Context(), op))
	}
	c.stop(m, syscall.SIGTERM)
	for name, tc := range map[string]struct {
		database, log []int
		flags         []string
		code          int
		says          string
	}{
		"no change":       {log: []int{1, 3, 4, 20, 30}, says: "saved: revision 65, 31 keys"},
		"before a gap":    {database: []int{15}, log: []int{20}, code: invocation.ExitRefused, says: `"key-15" at revision 32 does not match any write in the WAL`},
		"between gaps":    {database: []int{15}, log: []int{10, 20, 25}, code: invocation.ExitRefused, says: `"key-15" at revision 32`},
		"in the snapshot": {database: []int{5}, log: []int{5, 20}, flags: []string{"--base", base}, code: invocation.ExitRefused, says: `"key-5" at revision 12 differs from the snapshot`},
		"in a snapshot that the log does not continue": {
			database: []int{5}, log: []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11}, flags: []string{"--base", base}, code: invocation.ExitRefused, says: "differs from the snapshot",
		},
		"no other copy": {database: []int{20}, log: []int{20}, says: "1 of the database's 64 values could not be compared"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			must(t, os.CopyFS(filepath.Join(dir, "member/snap"), os.DirFS(filepath.Join(m.paths.Data, "member/snap"))))
			must(t, os.CopyFS(filepath.Join(dir, "member/wal"), os.DirFS(m.paths.WALDir())))
			for file, values := range map[string][]int{filepath.Join(dir, "member/snap/db"): tc.database, logFiles(dir)[0]: tc.log} {
				for _, i := range values {
					must(t, lab.CorruptFile(lab.Corruption{Kind: lab.CorruptValue, Path: file, From: []byte(value(i)), To: []byte("????????")}))
				}
			}
			plugin(t, append([]string{"rescue", dir, "--etcd", c.path, "--to", filepath.Join(t.TempDir(), "rescued.db")}, tc.flags...)...).Contains(t, tc.code, tc.says)
		})
	}
}

// TestRescueUndo brings back keys that were deleted and compacted, and that the snapshot lacks.
func TestRescueUndo(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c, client := startAlone(t, "etcd37")
	m, dir := c.members[0], t.TempDir()
	base, undone, copied := filepath.Join(dir, "base.db"), filepath.Join(dir, "undone.db"), filepath.Join(dir, "copy")
	must(t, os.WriteFile(base, snapshotOf(t, c), 0o600))
	var revision int64
	for _, op := range []clientv3.Op{clientv3.OpPut("/orders/1", "tea"), clientv3.OpDelete("/orders/", clientv3.WithPrefix()), clientv3.OpPut("later", "")} {
		if put := e2e.MustGet[clientv3.OpResponse](t)(client.Do(t.Context(), op)).Put(); put != nil {
			revision = put.Header.Revision
		}
	}
	e2e.MustGet[*clientv3.CompactResponse](t)(client.Compact(t.Context(), revision, clientv3.WithCompactPhysical()))
	must(t, os.CopyFS(filepath.Join(copied, "member/wal"), os.DirFS(m.paths.WALDir())))
	row := regexp.MustCompile(`(?m)^(\d+) .* Prefix +/orders/$`).FindStringSubmatch(plugin(t, "rescue", copied, "--list").Stdout)
	if row == nil {
		t.Fatal("the deletion is not listed")
	}
	plugin(t, "rescue", copied, "--base", base, "--before", row[1], "--to", undone, "--etcd", c.path).Contains(t, 0, fmt.Sprint("saved: revision ", revision-2))
	fromSnapshot(t, "etcd37", e2e.MustGet[[]byte](t)(os.ReadFile(undone))).want("/orders/1", "a", "c")
}

// TestRescueRestored: the log of a restored cluster begins with entry 1, too, and does not have the keys of its snapshot.
func TestRescueRestored(t *testing.T) {
	t.Parallel()
	c, m, client := alone(t, "etcd35")
	lease := e2e.MustGet[*clientv3.LeaseGrantResponse](t)(client.Grant(t.Context(), 3600))
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "old", "value", clientv3.WithLease(lease.ID)))
	e2e.EnableAuthentication(t, client, rootPassword)
	dir := t.TempDir()
	rescue := func(to string, args ...string) e2e.Result {
		return plugin(t, append([]string{"rescue", m.paths.Data, "--etcd", c.path, "--to", filepath.Join(dir, to)}, args...)...)
	}
	rescue("early.db").Contains(t, invocation.ExitRefused, "is in use by a running etcd")
	must(t, os.Remove(filepath.Join(m.paths.Data, "member/snap/db")))
	rescue("early.db").Contains(t, invocation.ExitRefused, "is in use by a running etcd")
	c.stop(m, syscall.SIGKILL)
	rescue("wrong.db", "--etcd", apiserver.Binary(t, "etcd37", "etcd")).Contains(t, invocation.ExitRefused, "the data was written by etcd 3.5")
	rescue("first.db").Contains(t, 0, "saved: revision 2, 1 key")

	must(t, os.RemoveAll(m.paths.Data))
	must(t, exec.Command(apiserver.Binary(t, "etcd35", "etcdutl"), "snapshot", "restore", filepath.Join(dir, "first.db"), "--data-dir="+m.paths.Data,
		"--name="+m.name, "--initial-cluster="+m.name+"="+m.peer, "--initial-advertise-peer-urls="+m.peer).Run())
	c.startAll()
	if _, err := connect(t, m, "").Put(t.Context(), "new", "value"); err == nil {
		t.Error("authentication is off")
	}
	client = connect(t, m, rootPassword)
	if got, err := client.TimeToLive(t.Context(), lease.ID, clientv3.WithAttachedKeys()); err != nil || len(got.Keys) != 1 {
		t.Errorf("the lease: %v, %v", got, err)
	}
	base := filepath.Join(t.TempDir(), "base.db")
	stream, file := e2e.MustGet[*clientv3.SnapshotResponse](t)(client.SnapshotWithVersion(t.Context())), e2e.MustGet[*os.File](t)(os.Create(base))
	e2e.MustGet[int64](t)(file.ReadFrom(stream.Snapshot))
	must(t, file.Close())
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "new", "value"))
	c.stop(m, syscall.SIGKILL)
	must(t, os.Remove(filepath.Join(m.paths.Data, "member/snap/db")))
	rescue("second.db", "--allow-data-loss").Contains(t, invocation.ExitRefused, "there is no database to apply the WAL to", "The cluster was restored")
	rescue("second.db", "--base", base, "--allow-data-loss").Contains(t, invocation.ExitRefused, "with --trust-base")
	if left := e2e.MustGet[[]os.DirEntry](t)(os.ReadDir(dir)); len(left) != 1 {
		t.Errorf("beside the one snapshot: %v", left)
	}
	rescue("second.db", "--base", base, "--trust-base").Contains(t, 0, "Only --trust-base says", "saved: revision 3, 2 keys")
}
