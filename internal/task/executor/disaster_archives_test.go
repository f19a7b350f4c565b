package executor

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file adds archives to the restore model, so that the model knows when a better source existed.

// retainedData is the retained data of a voter. isCopied means that the voter has continued on a copy, which is lost.
// isUnrecorded means that only the StorageClass has kept the volumes.
type retainedData struct {
	remains
	isCopied, isUnrecorded bool
}

// listArchives returns both volumes of each archived voter. The recorded revision is older than the data.
func (d *disaster) listArchives() (all []model.Archive) {
	for ordinal := range d.voters {
		kept, exists := d.archives[ordinal]
		for _, volume := range []string{"data", "wal"} {
			a := model.Archive{
				Name: fmt.Sprint(volume, "-", ordinal), State: model.ArchiveKept, Cluster: disasterKey, Member: memberNamed(ordinal),
				ClusterID: "ca", Revision: removedAt, NoSuccessor: v1alpha1.ArchiveNotVerified,
			}
			if kept.isCopied {
				a.MemberID, a.Successor, a.NoSuccessor = fmt.Sprint("a", ordinal), "lost", ""
			}
			if exists {
				all = append(all, a)
			}
		}
	}
	return all
}

func (d *disaster) reportArchive(name string, asked restore.Job) restore.Found {
	before := disaster{voters: slices.Repeat([]remains{d.archives[ordinalOf(name)].remains}, len(d.voters)), archives: d.archives}
	return before.report(ordinalOf(name), asked)
}

// archiveDisasters are all disasters of three voters in which a majority has lost its PVCs.
func archiveDisasters() iter.Seq[disaster] {
	type fate struct {
		remains
		archive retainedData
	}
	var fates []fate
	for _, had := range []int64{acknowledged, laggingAt} {
		sound, gone := remains{had, fileSound, fileSound}, remains{had, fileGone, fileGone}
		fates = append(fates, fate{remains: sound}, fate{remains: gone}, fate{gone, retainedData{remains: sound}},
			fate{gone, retainedData{remains: remains{had, fileUnreadable, fileUnreadable}}}, fate{gone, retainedData{remains: remains{snapshotAt, fileSound, fileSound}, isCopied: true}})
	}
	return func(yield func(disaster) bool) {
		n := len(fates)
		for i := range n * n * n * 4 {
			d := disaster{replicas: 3, adopted: i&1 != 0, running: i&2 != 0, archives: map[int]retainedData{}}
			for ordinal, f := range []fate{fates[i/4%n], fates[i/4/n%n], fates[i/4/n/n]} {
				if d.voters = append(d.voters, f.remains); f.archive.had > 0 {
					d.archives[ordinal] = f.archive
				}
			}
			isPossible := d.majority(func(r remains) bool { return r.had == acknowledged })
			if isPossible && !d.majority(remains.sound) && !yield(d) {
				return
			}
		}
	}
}

func TestRestoreModelWithArchives(t *testing.T) {
	t.Parallel()
	api, faults := newDisasterAPI(t), map[string]int{}
	for d := range archiveDisasters() {
		api.show(&d)
		c, without := api.cluster(&d), d
		without.archives = nil
		out, before := api.restore(&d, c, fromAuto, false), api.restore(&without, c, fromAuto, false)
		fault := func(is bool, what string) {
			if !is {
				return
			}
			if faults[what]++; faults[what] <= 2 {
				t.Errorf("%s\n%+v\n%+v", what, d, out)
			}
		}
		e, best, completeWALs := d.evidence(), int64(0), d.count(remains.sound)
		if d.running {
			completeWALs = 0 // The WAL of a running member is not read to its end.
		}
		for _, a := range d.archives {
			if best = max(best, a.gives()); a.sound() && !a.isCopied {
				completeWALs++
			}
		}
		fault(d.dropsNewerCopy(fromAuto, out), "the list drops a copy that no listed copy contains")
		hasUnread := slices.ContainsFunc(slices.Collect(maps.Values(d.archives)), func(a retainedData) bool { return !a.sound() })
		fault(hasUnread && out.refused == "", "an unread archive is left out unasked")
		if best <= e.restorable {
			fault(!hasUnread && out.refused != before.refused, "an archive that is not newer changes the result")
			fault(out.end() == "loss None" && out.revision < acknowledged, "it says that nothing is lost")
			continue
		}
		offers := listOffers(restoreCommand{}, out.message)
		if fault(out.refused == "" || len(offers) == 0, "it does not name a newer archive"); len(offers) == 0 {
			continue
		}
		advised := offers[0]
		fault(advised.allowLoss != (best < e.published || hasUnread), "the command does not have --allow-data-loss exactly for a known loss or unread data")
		out = api.restore(&d, c, advised.from, advised.allowLoss)
		fault(out.refused != "" || out.revision != best, "the advised command does not restore the newest data")
		fault(out.end() == "loss None" && best < acknowledged, "it says that the archive has every write")
		fault(out.end() != "loss None" && completeWALs >= 2 && !hasUnread, "it does not say that nothing is lost")
		fault(out.end() == "loss None" && hasUnread, "it says that nothing is lost beside an unread archive")
	}
}
