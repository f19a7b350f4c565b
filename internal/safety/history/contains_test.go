package history

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func day(n int) *metav1.Time { return &metav1.Time{Time: time.Unix(1e9, 0).AddDate(0, 0, n)} }

// voter returns a stopped member whose WAL has lost its beginning. Each entry is a write. The cluster began on day 0.
func voter(id v1alpha1.EtcdID, entries string, writtenOn int) Copy {
	d := &v1alpha1.RestoreData{
		State: v1alpha1.RestoreDataSound, ClusterID: "c1", MemberID: id, Voters: []v1alpha1.RestoreVoter{{ID: "a"}, {ID: "b"}},
		KnownIDs: []v1alpha1.EtcdID{"a", "b"}, Entries: entries, DataSince: day(0), WrittenAt: day(writtenOn), Auth: "users",
	}
	requests := listRequests(d)
	for i, e := range requests {
		if i == 0 || requests[i-1].Term != e.Term {
			d.Terms = append(d.Terms, v1alpha1.RestoreTerm{Term: e.Term, First: e.Index})
		}
		d.Terms[len(d.Terms)-1].Last, d.Term, d.Index, d.Revision, d.LastCommitted = e.Index, e.Term, e.Index, e.Index, e.Index
	}
	d.LogStart, d.CompactRevision, d.Checkpoints = requests[0].Index, requests[0].Index, fmt.Sprintf("%d:%[1]x", d.Revision)
	return Copy{RestoreData: d, ID: string(id)}
}

func backup(kind Kind, revision int64, on int) Copy {
	d := &v1alpha1.RestoreData{State: v1alpha1.RestoreDataUnknown, Revision: revision, WrittenAt: day(on)}
	return Copy{RestoreData: d, Kind: kind, ID: "backup", SavedAt: day(on).Time}
}

func with(c Copy, change func(*Copy)) Copy {
	c.RestoreData = c.DeepCopy()
	change(&c)
	return c
}

func TestContains(t *testing.T) {
	source := voter("a", "100:2:a 128:2:b 149:2:12 150:3:c 200:3:d", 9)
	lagging, farBehind := voter("b", "64:2:e 128:2:b 140:2:f", 8), voter("b", "32:2:10 50:2:11", 2)
	// The source was started with --force-new-cluster at entry 138, which appended two removals to term 2.
	forced := with(voter("a", "100:2:a 128:2:b 138:2:16 142:3:c 200:3:d", 9), func(c *Copy) { c.Terms[0].Last = 140 })
	scheduled := with(backup(Scheduled, 200, 12), func(c *Copy) { c.Auth = "users" })
	deposed := with(voter("b", "128:2:b 149:2:12 160:2:13", 8), func(c *Copy) {
		c.Terms[0].Last, c.LastCommitted, c.Revision, c.Unapplied = 149, 149, 149, 11
	})
	equal := with(snapshot(0, 100, 200), func(c *Copy) { c.KnownIDs = []v1alpha1.EtcdID{"a", "b"} })
	readBackup := with(backup(Backup, 200, 5), func(c *Copy) { c.State, c.Checkpoints = v1alpha1.RestoreDataSound, "128:80 200:c8" })
	unchanged := func(*Copy) {}
	for name, c := range map[string]struct {
		source, other Copy
		change        func(*Copy)
		want          bool
	}{
		"a destroyed volume":                       {source, Copy{RestoreData: &v1alpha1.RestoreData{State: v1alpha1.RestoreDataCorrupt}}, unchanged, true},
		"an unread volume":                         {source, Copy{RestoreData: &v1alpha1.RestoreData{State: v1alpha1.RestoreDataUnknown}}, unchanged, false},
		"a lagging log":                            {source, lagging, unchanged, true},
		"a lagging log of another cluster":         {source, lagging, func(c *Copy) { c.ClusterID = "c2" }, false},
		"a log without a common request":           {source, lagging, func(c *Copy) { c.Entries = "64:2:e 140:2:f" }, false},
		"a log without its terms":                  {source, lagging, func(c *Copy) { c.Terms = nil }, false},
		"a database that is ahead":                 {source, lagging, func(c *Copy) { c.Revision, c.Index, c.Recovery = 300, 300, v1alpha1.RecoveryPartial }, false},
		"a longer log":                             {lagging, voter("a", "128:2:b 145:2:14", 8), func(c *Copy) { c.Revision = 140; c.Checkpoints = "" }, false},
		"a deposed leader":                         {source, deposed, unchanged, true},
		"a deposed leader, without a commit":       {source, deposed, func(c *Copy) { c.LastCommitted = 0 }, false},
		"a deposed leader, as an archive":          {source, deposed, func(c *Copy) { c.Kind = Archive }, false},
		"a leader without a successor":             {voter("a", "128:2:b 149:2:12", 8), deposed, unchanged, false},
		"commits that were overwritten":            {source, voter("b", "128:2:b 160:2:13", 8), unchanged, false},
		"requests that a forced start has dropped": {forced, lagging, unchanged, false},
		"an inconsistent source":                   {with(source, func(c *Copy) { c.Inconsistent = new(true) }), lagging, unchanged, false},

		"equal keys":                       {equal, source, unchanged, true},
		"equal keys, and other users":      {equal, source, func(c *Copy) { c.Auth = "other" }, false},
		"equal keys, and no member IDs":    {equal, source, func(c *Copy) { c.KnownIDs = nil }, false},
		"equal keys, and a later request":  {equal, source, func(c *Copy) { c.Entries += " 201:3:15"; c.Index, c.Unapplied = 201, 1 }, false},
		"equal keys, and a later election": {equal, source, func(c *Copy) { c.Index, c.Unapplied = 201, 1 }, true},
		"only a common ancestor":           {equal, lagging, func(c *Copy) { c.Checkpoints = "128:80 140:8c" }, false},

		"far behind":                           {source, farBehind, unchanged, true},
		"far behind, as an archive":            {source, farBehind, func(c *Copy) { c.Kind = Archive }, false},
		"far behind a snapshot":                {equal, farBehind, unchanged, false},
		"far behind, but not compacted":        {with(source, func(c *Copy) { c.CompactRevision = 0 }), farBehind, unchanged, false},
		"far behind, and no member":            {source, farBehind, func(c *Copy) { c.MemberID = "x" }, false},
		"far behind, and alone":                {source, farBehind, func(c *Copy) { c.Voters = c.Voters[1:] }, false},
		"written before the source began":      {source, farBehind, func(c *Copy) { c.DataSince, c.WrittenAt = day(-3), day(-1) }, false},
		"begun after the source's last use":    {source, farBehind, func(c *Copy) { c.DataSince, c.WrittenAt = day(10), day(11) }, false},
		"started empty beside the source":      {source, farBehind, func(c *Copy) { c.LogStart, c.Origin, c.BeganAt = 1, "again", day(2) }, false},
		"far behind, after a late first start": {source, farBehind, func(c *Copy) { c.LogStart, c.Origin, c.BeganAt = 1, "first", day(1) }, true},

		"an older backup":                            {source, backup(Backup, 150, 5), unchanged, true},
		"a newer backup":                             {source, backup(Backup, 201, 9), unchanged, false},
		"a backup of an earlier cluster":             {source, backup(Backup, 150, -1), unchanged, false},
		"a backup from before a restore":             {with(source, func(c *Copy) { c.Revision += Bump }), backup(Backup, 150, -1), unchanged, true},
		"a backup of a successor":                    {source, backup(Backup, 150, 12), unchanged, false},
		"a backup of a restored cluster's successor": {with(source, func(c *Copy) { c.Revision += Bump }), backup(Backup, 150, 12), unchanged, false},
		"a backup beside a snapshot":                 {equal, backup(Backup, 150, 5), unchanged, false},
		"an older scheduled snapshot":                {source, backup(Scheduled, 150, 5), unchanged, true},
		"a scheduled snapshot of a successor":        {source, backup(Scheduled, 150, 12), unchanged, false},
		"an equal scheduled snapshot":                {source, scheduled, unchanged, true},
		"an equal revision with other users":         {source, scheduled, func(c *Copy) { c.Auth = "other" }, false},
		"an equal revision without a checksum":       {source, scheduled, func(c *Copy) { c.Auth = "" }, false},
		"an equal backup":                            {source, backup(Backup, 200, 12), unchanged, true},
		"a voter behind the backup":                  {readBackup, lagging, unchanged, true},
		"a voter with other keys":                    {readBackup, lagging, func(c *Copy) { c.Checkpoints = "128:ff 140:8c" }, false},
		"a voter since the full snapshot":            {with(readBackup, func(c *Copy) { c.WrittenAt = day(9) }), lagging, func(c *Copy) { c.DataSince = day(6) }, false},
	} {
		if got := Contains(c.source, with(c.other, c.change)); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}

// A restore on day 3 has left out an archive of revision 300, and has begun at Bump+300.
func TestSavedAfterRestore(t *testing.T) {
	archive := func(revision int64, givenUp *metav1.Time) Copy {
		c := with(voter("b", "100:2:a 300:2:b", 2), func(c *Copy) { c.Revision = revision })
		restores := []v1alpha1.EarlierRestore{{Revision: Bump + 300, StartedAt: *day(3)}}
		c.Kind, c.Record = Archive, &v1alpha1.RestoreArchive{GivenUpAt: givenUp, ContinuedBy: &v1alpha1.RestoreDescendants{Restores: restores}}
		return c
	}
	file := func(revision int64) Copy {
		return Copy{RestoreData: &v1alpha1.RestoreData{State: v1alpha1.RestoreDataSound, Revision: revision}, Kind: Snapshot}
	}
	givenUp, continued := archive(300, day(3)), archive(300, nil)
	for name, c := range map[string]struct {
		source, archive Copy
		want            bool
	}{
		"a later backup":                       {backup(Backup, Bump+400, 4), givenUp, true},
		"a later backup of continued data":     {backup(Backup, Bump+400, 4), continued, true},
		"a backup from before the restore":     {backup(Backup, Bump+400, 2), givenUp, false},
		"a later backup of an empty start":     {backup(Backup, 400, 4), givenUp, false},
		"a backup after an unrecorded restore": {backup(Backup, 2*Bump+400, 4), givenUp, false},
		"a backup without a time":              {with(backup(Backup, Bump+400, 4), func(c *Copy) { c.SavedAt = time.Time{} }), givenUp, false},
		"a later file":                         {file(Bump + 400), givenUp, true},
		"a file beside continued data":         {file(Bump + 400), continued, false},
		"an earlier file":                      {file(200), givenUp, false},
		"a file of the archive's own cluster":  {file(Bump + 400), archive(Bump+500, day(3)), false},
	} {
		if got := Contains(c.source, c.archive); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}

// The samples of two logs do not meet, so only a question about the exact end leads to a proof or to a contradiction.
func TestEnds(t *testing.T) {
	source, other := voter("a", "100:2:a 150:3:c 200:3:d", 9), voter("b", "64:2:e 140:2:f", 8)
	if ends := ListEnds(source, []Copy{other}); Contains(source, other) || fmt.Sprint(ends.Indexes, ends.Revisions) != "[140] [140]" {
		t.Fatalf("got the question %+v", ends)
	}
	for answer, want := range map[string]bool{"140:2:f": true, "140:2:e": false, "": false} {
		if source.Ends = (&v1alpha1.RestoreEnds{Entries: answer}); Contains(source, other) != want {
			t.Errorf("with the answer %q, the proof is not %t", answer, want)
		}
	}
}

// A snapshot has no proof for a backup, except through a member whose data the snapshot contains.
func TestChainOfProofs(t *testing.T) {
	member, equal := voter("a", "100:2:a 200:2:d", 9), snapshot(0, 100, 200)
	if left := ListUncontained(equal, []Copy{backup(Backup, 150, 5), member}); len(left) != 0 {
		t.Errorf("got %d uncontained copies, want none", len(left))
	}
	member.Index, member.Unapplied = 210, 10
	if left := ListUncontained(equal, []Copy{backup(Backup, 205, 5), member}); len(left) != 1 || left[0].Kind != Backup {
		t.Errorf("got %+v, want the backup that is ahead of the snapshot", left)
	}
}
