package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// wantMismatch waits until the only mismatch of a member's volume has been restarted on so often.
func (k *supervisedPods) wantMismatch(t *testing.T, name, volume string, restarts int32, fixed bool) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, fmt.Sprintf("%s has been started %d more times on a wrong volume, fixed: %t", name, restarts, fixed), func(ctx context.Context) error {
		m, err := k.get(ctx, name)
		if err != nil {
			return err
		}
		all := m.Status.VolumeMismatches
		if len(all) != 1 || all[0].VolumeID != volume || all[0].IdentifiedAt == nil || all[0].NumRestarts == nil || *all[0].NumRestarts != restarts || (all[0].FixedAt != nil) != fixed {
			return fmt.Errorf("mismatches are %+v", all)
		}
		return nil
	})
}

// TestSupervisorVolume: a member gets a volume that is not its own, or one that it can't write to.
func TestSupervisorVolume(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	k := startSupervisedPods(t, lab.EtcdOptions{Size: "1Gi"})
	victim, other := k.followers(t)[0], k.followers(t)[1]
	was, err := k.get(t.Context(), victim)
	if err != nil {
		t.Fatal(err)
	}
	volume := "volume:" + was.Status.Volume.Volume
	dir := k.dataDir(t, victim)
	annotate := func(t *testing.T, value string) {
		t.Helper()
		k.Patch(t, victim, `{"metadata":{"annotations":{"`+v1alpha1.AnnotationAcceptVolume+`":`+value+`}}}`)
	}
	same := func(t *testing.T) {
		t.Helper()
		for _, m := range k.serving(t, "all members serve") {
			if m.Name == victim && m.Status.ID != was.Status.ID {
				t.Errorf("its ID was %s and is %s", was.Status.ID, m.Status.ID)
			}
		}
		k.wantEqual(t)
	}

	e2e.Step(t, "another member's", func(t *testing.T) {
		begun := time.Now()
		down := k.crash(t, victim)
		k.lab.Exec(t, "mv", dir, dir+".own")
		k.lab.Exec(t, "cp", "-aT", k.dataDir(t, other), dir)
		kept := dir + ".state.json"
		k.lab.Exec(t, "cp", filepath.Join(dir, ".etcdmember", "state.json"), kept)
		down.Heal(t)
		k.WantWaiting(t, victim, v1alpha1.ReasonVolumeMismatch, "member "+other+", not "+victim)
		k.wantMismatch(t, victim, volume, 0, false)
		k.runsNoEtcd(t, victim)
		for restarts := range int32(2) {
			k.kill(t, victim)
			k.wantMismatch(t, victim, volume, restarts+1, false)
			k.runsNoEtcd(t, victim)
		}
		k.wantSequence(t, victim, begun, "New:VolumeMismatch")
		k.lab.Exec(t, "cmp", filepath.Join(dir, ".etcdmember", "state.json"), kept)

		// The user who accepts it has not looked whose data it is.
		annotate(t, `"`+volume+`"`)
		k.WantWaiting(t, victim, v1alpha1.ReasonVolumeMismatch, "the data belongs to member ")
		k.runsNoEtcd(t, victim)
		annotate(t, "null")
		k.wantMismatch(t, victim, volume, 2, true)

		down = k.crash(t, victim)
		k.lab.Exec(t, "rm", "-r", dir)
		k.lab.Exec(t, "mv", "-T", dir+".own", dir)
		down.Heal(t)
		same(t)
		k.wantSequence(t, victim, begun, "New:VolumeMismatch", wayUnclean, "New:VolumeMismatch", wayUnclean, wayFollowsAgain)
	})

	e2e.Step(t, "one that was restored from a snapshot", func(t *testing.T) {
		record := filepath.Join(dir, ".etcdmember", "state.json")
		begun := time.Now()
		down := k.crash(t, victim)
		k.lab.Exec(t, "sed", "-i", "s/"+volume+"/volume:of-the-snapshot/", record)
		down.Heal(t)
		k.WantWaiting(t, victim, v1alpha1.ReasonVolumeMismatch, "volume of-the-snapshot, not "+strings.TrimPrefix(volume, "volume:"))
		k.runsNoEtcd(t, victim)
		annotate(t, `"volume:of-the-snapshot"`)
		k.waitDecided(t, victim)
		k.WantWaiting(t, victim, v1alpha1.ReasonVolumeMismatch, "")
		k.runsNoEtcd(t, victim)
		annotate(t, `"`+volume+`"`)
		same(t)
		k.wantMismatch(t, victim, volume, 3, true)
		k.lab.Exec(t, "grep", "-q", volume, record)
		k.wantSequence(t, victim, begun, "New:VolumeMismatch", wayUnclean, wayFollowsAgain)
		annotate(t, "null")
	})

	e2e.Step(t, "one that can't be written to", func(t *testing.T) {
		down := k.crash(t, victim)
		readOnly := k.lab.MakeReadOnly(t, k.namespace(), "data-"+victim)
		down.Heal(t)
		k.wantCondition(t, victim, v1alpha1.ConditionDataVolumeReadOnly, metav1.ConditionTrue, "read-only")
		e2e.WaitFor(t, e2e.Settled, "it says what it waits for", func(ctx context.Context) error {
			m, err := k.get(ctx, victim)
			if err == nil && (e2e.ReadyCondition(m) != "False/NotStarted" || e2e.ReadyMessage(m) != "the data volume's file system is read-only, so etcd cannot be started") {
				err = fmt.Errorf("it is %s: %s", e2e.ReadyCondition(m), e2e.ReadyMessage(m))
			}
			return err
		})
		k.waitDecided(t, victim)
		k.runsNoEtcd(t, victim)
		readOnly.Heal(t)
		k.wantCondition(t, victim, v1alpha1.ConditionDataVolumeReadOnly, metav1.ConditionFalse, "")
		same(t)
	})
}
