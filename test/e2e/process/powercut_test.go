package process

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// The kinds of states that a disk can leave.
const (
	undamaged   = "undamaged"
	interrupted = "interrupted commit" // a sound disk leaves this one, too
	stalePage   = "one stale page"
	zeroPage    = "one zero page"
	stalePages  = "pages of 5 commits"
	tornWAL     = "torn WAL"
	tornAndPage = "torn WAL, stale page"
)

// The outcomes that pass.
const (
	exact      = "exact"
	lossStated = "loss stated"
	noTrace    = "lost without a trace"
	tornOff    = "torn end named"
)

// powerCut is one state.
type powerCut struct {
	kind, name string
	moment
	db, wal []byte
	// restarted: etcd has tried to start since. base: there is a snapshot.
	restarted, base bool
}

func (c powerCut) group() string {
	return fmt.Sprintf("%-20s restarted=%-5t base=%-5t", c.kind, c.restarted, c.base)
}

// cutsAt returns the states that a power cut can leave at a moment. Of a commit with more than most pages, that many are drawn.
func (k *recording) cutsAt(at, most int, r *rand.Rand) (all []powerCut) {
	m := k.moments[at]
	add := func(kind string, detail int, damage func(c *powerCut)) {
		c := powerCut{kind: kind, name: fmt.Sprint(at, "-", detail), moment: m, db: slices.Clone(k.commits[m.commit]), wal: slices.Clone(k.wal[:m.walEnd])}
		damage(&c)
		restarted := c
		restarted.restarted = true
		all = append(all, c, restarted)
	}
	drop := func(c *powerCut, commit, id int) {
		if bytes.Equal(page(c.db, id), page(k.commits[commit], id)) { // or a later write has arrived
			copy(page(c.db, id), page(k.commits[commit-1], id))
		}
	}
	dropSeveral := func(c *powerCut) {
		for commit := m.commit; commit > m.commit-5; commit-- {
			for _, id := range k.written(commit) {
				if r.IntN(6) == 0 {
					drop(c, commit, id)
				}
			}
		}
	}
	tear := func(c *powerCut) {
		const sector = 512
		from := k.moments[at-1-r.IntN(3)].walEnd
		at := (from + r.IntN(m.walEnd-from)) / sector * sector
		clear(c.wal[max(from, at):min(m.walEnd, []int{at + sector, m.walEnd}[r.IntN(2)])])
	}
	pages := k.written(m.commit)
	r.Shuffle(len(pages), func(i, j int) { pages[i], pages[j] = pages[j], pages[i] })
	add(undamaged, 0, func(*powerCut) {})
	// etcd finishes a commit before it records a raft snapshot, and does not start with a database that is older than that.
	if before := k.moments[at-1]; !m.compacted && before.commit != m.commit && !k.raftSnapshotAt(before.index, m.index) {
		add(interrupted, 0, func(c *powerCut) {
			for _, id := range append([]int{lastMeta(c.db)}, pages[:r.IntN(len(pages))]...) {
				drop(c, m.commit, id)
			}
		})
	}
	for _, id := range pages[:min(most, len(pages))] {
		add(stalePage, id, func(c *powerCut) { drop(c, m.commit, id) })
		add(zeroPage, id, func(c *powerCut) { clear(page(c.db, id)) })
	}
	for i := range 1 + most/4 {
		add(stalePages, i, dropSeveral)
	}
	add(stalePages, -1, func(c *powerCut) { dropSeveral(c); c.base = true })
	add(tornWAL, 0, tear)
	add(tornAndPage, 0, func(c *powerCut) { tear(c); drop(c, m.commit, pages[0]) })
	return all
}

func (k *recording) raftSnapshotAt(indexes ...uint64) bool {
	return slices.ContainsFunc(indexes, func(index uint64) bool {
		pattern := filepath.Join(k.members[0].paths.Data, fmt.Sprintf("member/snap/*-%016x.snap", index))
		return len(e2e.MustGet[[]string](k.t)(filepath.Glob(pattern))) > 0
	})
}

// verdict is what doctor and rescue print with -o json.
type verdict struct {
	Intact   bool
	Refusal  string
	Recovery struct {
		Command, Method   string
		TornEnd           bool
		Losses, Unchecked []string
	}
}

// followDoctor runs the command that doctor prints, and returns the snapshot.
func followDoctor(t *testing.T, etcd, dir string, flags ...string) (said verdict, file string) {
	t.Helper()
	run := plugin(t, append([]string{"doctor", "--data-dir", dir, "-o", "json"}, flags...)...)
	if err := json.Unmarshal([]byte(run.Stdout), &said); err != nil || said.Refusal != "" {
		t.Fatalf("doctor: got the refusal %q (%v, %s), want a command", said.Refusal, err, run.Stderr)
	}
	file = filepath.Join(t.TempDir(), "rescued.db")
	run = plugin(t, append(strings.Fields(said.Recovery.Command)[2:], "--to", file, "--etcd", etcd, "-o", "json")...)
	t.Log("\n" + run.Stderr)
	if err := json.Unmarshal([]byte(run.Stdout), &said); err != nil || run.Code != 0 {
		t.Fatalf("%s: got exit code %d, want 0", said.Recovery.Command, run.Code)
	}
	return said, file
}

// judge rescues a state, and compares each key and lease with the truth. It returns the outcome, and the share of them that is right.
func (k *recording) judge(t *testing.T, c powerCut) (outcome string, share float64) {
	dir, sound, torn := k.lay(t, c.db, c.wal), c.kind == undamaged || c.kind == interrupted, c.kind == tornWAL || c.kind == tornAndPage
	patience := time.Minute
	if !sound {
		patience = 2 * time.Second // etcd can hang on damage
	}
	if c.restarted && !k.tryStart(t, dir, patience) && c.kind == undamaged {
		t.Fatal("etcd does not start with the recorded files")
	}
	var flags []string
	if c.base {
		flags = []string{"--base", k.snapshot}
	}
	said, file := followDoctor(t, k.path, dir, flags...)
	got, lost := stateIn(t, file), len(said.Recovery.Losses) > 0
	wrong := c.truth.differences(got)
	share = 1 - float64(len(wrong))/float64(len(c.truth))
	t.Logf("%q: %d of %d keys and leases differ", said.Recovery.Method, len(wrong), len(c.truth))
	previousIsWhole := (c.kind == stalePage || c.kind == zeroPage) && !c.restarted && c.commit != k.lastCompaction(c)
	switch {
	case sound && !said.Intact:
		t.Fatal("got a false alarm, want intact")
	case (sound || c.base || previousIsWhole) && (lost || len(wrong) > 0):
		t.Fatalf("got the losses %q and differences in %q, want none", said.Recovery.Losses, wrong)
	case lost && share < 0.5 && c.kind == stalePage:
		t.Fatalf("got %d of %d keys wrong, want most of them back", len(wrong), len(c.truth))
	case lost:
		return lossStated, share
	case len(wrong) == 0:
		return exact, share
	}
	// What remains of a torn write does not show whether it was confirmed, and etcd's start erases it. A write may also be dropped whole.
	if torn && slices.ContainsFunc(k.moments, func(m moment) bool {
		return m.walEnd <= c.walEnd && m.index >= k.lastWhole(c) && maps.Equal(m.truth, got)
	}) {
		if said.Recovery.TornEnd {
			return tornOff, share
		}
		return noTrace, share
	}
	// No entry of the WAL has written these, and the previous commit is damaged or overwritten.
	logged := slices.ContainsFunc(wrong, func(name string) bool { return c.truth[name] != k.purged[name] })
	if noWitness := c.restarted || c.kind == stalePages; logged || !noWitness || len(said.Recovery.Unchecked) == 0 {
		t.Fatalf("nothing is said to be lost, but %d keys differ; %s: got %q, want %q", len(wrong), wrong[0], got[wrong[0]], c.truth[wrong[0]])
	}
	return noTrace, share
}

// lastCompaction is the commit of the last one before a cut. Where that differs from its predecessor in old keys, either may be right.
func (k *recording) lastCompaction(c powerCut) (commit int) {
	for _, m := range k.moments {
		if m.compacted && m.index <= c.index {
			commit = m.commit
		}
	}
	return commit
}

// lastWhole is the last entry before the tear in a WAL.
func (k *recording) lastWhole(c powerCut) (index uint64) {
	for _, m := range k.moments {
		if bytes.HasPrefix(c.wal, k.wal[:m.walEnd]) {
			index = m.index
		}
	}
	return index
}

// TestRescuePowerCut builds, from a recording of real etcd, the states that a disk leaves if it drops writes. No result may differ from the truth
// without saying so.
func TestRescuePowerCut(t *testing.T) {
	tier.In(t, tier.Local, tier.SoakMatrix)
	t.Parallel()
	seed, states, most := seeds.One(t), 1, 3
	if e2e.Soaking() {
		states, most = int(e2e.EnvNumber(t, "STATES", 510)), 12
	}
	outcomes, least := map[string]map[string]int{}, map[string]float64{}
	var single, singleExact int
	for i, set := range slices.Sorted(maps.Keys(snapshotsOften)) {
		t.Run(set, func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, uint64(i)))
			k := record(t, set, r)
			for done, round := 0, i; done*len(snapshotsOften) < states; round++ {
				// The moments take turns: any, that of a commit, and that of a compaction, whose commit also has old keys.
				at := 0
				for k.moments[at].commit < 6 || k.moments[at].compacted != (round%4 == 2) || (round%4 == 1 && k.moments[at-1].commit == k.moments[at].commit) {
					at = r.IntN(len(k.moments))
				}
				for _, c := range k.cutsAt(at, most, r) {
					outcome, share := "", 0.0
					t.Run(strings.Join(strings.Fields(c.group()), "_")+","+c.name, func(t *testing.T) {
						outcome = "FAILED"
						outcome, share = k.judge(t, c)
					})
					if done++; outcome == "" {
						continue // -run has left it out
					}
					if outcomes[c.group()] == nil {
						outcomes[c.group()], least[c.group()] = map[string]int{}, 1
					}
					outcomes[c.group()][outcome]++
					least[c.group()] = min(least[c.group()], share)
					if c.kind == stalePage {
						if single++; outcome == exact {
							singleExact++
						}
					}
				}
			}
		})
	}
	for _, group := range slices.Sorted(maps.Keys(outcomes)) {
		t.Logf("%s at least %5.1f %% of the keys: %v", group, 100*least[group], outcomes[group])
	}
	// A few states say little about a share.
	if e2e.Soaking() && singleExact*100 < single*80 {
		t.Errorf("with one stale page, %d of %d states came back exactly, want 80 %%", singleExact, single)
	}
}
