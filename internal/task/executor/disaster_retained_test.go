package executor

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// This file adds a reinstallation to the restore model. The cluster was never adopted, and only its StorageClass has kept the old volumes.

// fileReinstalled is the state of a member that has started an empty cluster under the old IDs. remains.had is then that cluster's revision.
const fileReinstalled fileState = "reinstalled"

func (d *disaster) reportReinstalled(ordinal int) restore.Found {
	revision := d.voters[ordinal].had
	f := restore.Found{
		Sound: true, ClusterID: "ca", MemberID: fmt.Sprint("a", ordinal), Term: 2, Index: uint64(revision + notWrites), Revision: revision,
		Layout: restore.Layout{Data: "data/etcd", WAL: "wal/etcd"}, Written: time.Unix(2*acknowledged, 0),
	}
	f.Voters, f.IDs = listed("a", len(d.voters))
	addLog(&f, "again", f.Index)
	addKeys(&f, 0, revision, nil, func(revision int64) any { return fmt.Sprint("again", revision) })
	f.Began = f.Written
	return f
}

// findArchives returns the archives that the controller finds. The product's reader has to recognize the volumes that no task has recorded.
func (d *disaster) findArchives(a *disasterAPI) []model.Archive {
	a.volumes = nil
	all := slices.DeleteFunc(d.listArchives(), func(kept model.Archive) bool {
		if !d.archives[ordinalOf(kept.Name)].isUnrecorded {
			return false
		}
		template, _, _ := strings.Cut(kept.Name, "-")
		pv := kubetest.RetainedVolume(kept.Name, model.ClaimName(template, kept.Member), "deleted")
		pv.Status.Phase = corev1.VolumeReleased
		a.volumes = append(a.volumes, *pv)
		return true
	})
	if len(a.volumes) == 0 {
		return all
	}
	return append(all, a.readArchives()...)
}

// readArchives returns the archives that the product's reader finds among the volumes.
func (a *disasterAPI) readArchives() []model.Archive {
	found, _, err := a.server.Archives(a.t.Context(), "ns", []model.Cluster{*a.readCluster()})
	if err != nil {
		a.t.Fatal(err)
	}
	return found
}

// reinstallations are stopped clusters of three voters. The new cluster has no write, or two writes.
func reinstallations() iter.Seq[disaster] {
	kept := func(had int64, state fileState) retainedData {
		return retainedData{remains: remains{had, state, state}, isUnrecorded: true}
	}
	ofEarlierRoll := retainedData{remains: remains{snapshotAt, fileSound, fileSound}, isCopied: true}
	fates := []retainedData{kept(acknowledged, fileSound), kept(laggingAt, fileSound), kept(acknowledged, fileUnreadable), ofEarlierRoll}
	return func(yield func(disaster) bool) {
		for _, revision := range []int64{1, 3} {
			for _, first := range fates {
				for _, second := range fates {
					voters := slices.Repeat([]remains{{revision, fileReinstalled, fileReinstalled}}, 3)
					if !yield(disaster{voters: voters, archives: map[int]retainedData{0: first, 2: second}}) {
						return
					}
				}
			}
		}
	}
}

func TestRestoreModelAfterReinstallation(t *testing.T) {
	t.Parallel()
	api, faults := newDisasterAPI(t), map[string]int{}
	for d := range reinstallations() {
		api.show(&d)
		c, newWrites := api.cluster(&d), d.voters[0].had-1
		best, sources := int64(0), []string{fromAuto, memberNamed(1), fromFile, fromClaim, fromBackup}
		for ordinal, a := range d.archives {
			if best = max(best, a.gives()); a.sound() {
				sources = append(sources, fmt.Sprint("archive=data-", ordinal))
			}
		}
		for _, from := range sources {
			d.hasStore = from == fromBackup
			out := api.restore(&d, c, from, false)
			fault := func(is bool, what string) {
				if !is {
					return
				}
				if faults[what]++; faults[what] <= 2 {
					t.Errorf("%s\n%+v, from %s\n%+v", what, d, from, out)
				}
			}
			if newWrites > 0 {
				if strings.HasPrefix(from, "archive=") {
					fault(out.refused != v1alpha1.TaskReasonNewerData, "the new cluster's writes are left out unasked")
					out = api.restore(&d, c, from, true)
					fault(out.refused != "" || out.statements[0].LostWrites < newWrites, "it does not state the new cluster's writes as the least loss")
					fault(out.refused == "" && out.statements[0].LostWrites > max(newWrites, best-out.revision), "it states more than is lost")
				} else {
					fault(out.refused == "", "the earlier cluster's writes are left out unasked")
					fault(!strings.Contains(out.message, "--from archive="), "it does not name an archive that may be newer")
				}
				continue
			}
			if out.refused != "" {
				offers := listOffers(restoreCommand{from: from}, out.message)
				if fault(len(offers) == 0, "it refuses without a command"); len(offers) == 0 {
					continue
				}
				advised := offers[0]
				fault(best > 0 && strings.HasPrefix(advised.from, "main-"), "it advises a member that has no write")
				out = api.restore(&d, c, advised.from, advised.allowLoss)
				if fault(out.refused != "", "the advised command is refused"); out.refused != "" {
					continue
				}
			}
			fault(out.revision < best, "newer data is left out unasked")
			fault(out.statements[0].Loss == v1alpha1.LossNone && out.revision < acknowledged, "it says that nothing is lost")
			for ordinal, a := range d.archives {
				fault(!a.sound() && !strings.Contains(out.asked, fmt.Sprintf("archive data-%d of main-%[1]d (not read", ordinal)), "it does not name an unread archive")
			}
		}
	}
}

// TestTooManyArchives checks that a restore reads the latest volumes, even from before another restore, and names those that it cannot read.
func TestTooManyArchives(t *testing.T) {
	var all []model.Archive
	for i := range maxSurveyedArchives + 2 {
		all = append(all, model.Archive{Name: fmt.Sprint("retained-", i), State: model.ArchiveKept, Cluster: disasterKey, Time: time.Unix(int64(100*i), 0)})
	}
	all[len(all)-1].NoSuccessor = v1alpha1.ArchiveLeftOut
	for from, want := range map[string]string{fromAuto: "[retained-1 retained-0]", fromFile: "[retained-1 retained-0]", "archive=retained-0": "[retained-2 retained-1]"} {
		e := &restoreEngine{pass: &pass{t: &v1alpha1.EtcdMemberTask{}, c: &model.Cluster{Key: disasterKey}}}
		e.view.Request, e.view.Members = *requestOf(from, false), []restore.Member{{Name: "main-0"}}
		if skipped := e.selectArchives(all, nil); fmt.Sprint(skipped) != want || len(e.restoreStatus().Archives) != maxSurveyedArchives {
			t.Errorf("from %s: %d archives are read, and %v are skipped, want %s", from, len(e.restoreStatus().Archives), skipped, want)
		}
	}
}
