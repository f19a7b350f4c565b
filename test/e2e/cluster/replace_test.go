package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// replace runs the command, and wants that member alone to have a new volume, and all members to have equal data.
func (r *rollingCluster) replace(t *testing.T, member string, args ...string) *v1alpha1.EtcdMemberTask {
	t.Helper()
	before := r.claims(t)
	run := r.plugin(t, append([]string{"replace", member, "--yes", "--soak=1s", "--timeout=5m", e2e.Patiently}, args...)...)
	t.Logf("replace %s:\n%s%s", member, run.Stderr, run.Stdout)
	if run.Code != 0 {
		t.Fatalf("exit code %d", run.Code)
	}
	r.serving(t, "all members serve")
	r.wantEqual(t)
	for name, claim := range r.claims(t) {
		if changed := claim.UID != before[name].UID; changed != (name == r.etcd.Claim(r.ordinal(member))) {
			t.Errorf("claim %s is a new one: %t", name, changed)
		}
	}
	task := r.lastTask(t)
	r.wantNothingLeft(t, task)
	r.wantTrueMembers(t)
	return task
}

// replaceUnstarted gives a member of etcd-druid a voter's entry without a name, and follows the advice of doctor.
func (r *rollingCluster) replaceUnstarted(t *testing.T, p *druidPods) {
	member := r.followers(t)[0]
	s, err := r.patientAsker(t, member).Status(t.Context())
	e2e.NoError(t, err)
	leader := r.patientAsker(t, r.etcd.Leader(t))
	_, list, err := leader.MemberList(t.Context(), etcdclient.Linearizable)
	e2e.NoError(t, err)
	entry := list[slices.IndexFunc(list, func(m etcdclient.Member) bool { return m.ID == s.MemberID })]

	sidecar := r.lab.Freeze(t, p.Namespace, member, druid.BackupRestoreContainer) // The sidecar would add the member first.
	e2e.Eventually(t, e2e.Settled, func() error { return leader.RemoveMember(t.Context(), entry.ID) })
	client := p.Client(t)
	e2e.Eventually(t, e2e.Settled, func() error {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		if _, err := client.MemberAdd(ctx, entry.PeerURLs); !errors.Is(err, rpctypes.ErrPeerURLExist) {
			return err
		}
		return nil
	})
	sidecar.Heal(t)

	e2e.Eventually(t, e2e.Settled, func() error {
		run := r.plugin(t, "doctor", "main", "--live", e2e.Patiently)
		if !strings.Contains(run.Stdout, "has no name") || !strings.Contains(run.Stdout, "replace etcd/main "+member) {
			return fmt.Errorf("doctor does not advise replacing %s: %+v", member, run)
		}
		t.Logf("doctor:\n%s", run.Stdout)
		return nil
	})
	r.replace(t, member)
	p.wellSaid(t)
}

// verify has a pod read the kept volume of a member that had that status, and wants the volume to be as it was.
func (r *rollingCluster) verify(t *testing.T, volume string, s *etcdclient.Status) {
	t.Helper()
	volumes := r.lab.Client().CoreV1().PersistentVolumes()
	before := e2e.MustGet[*corev1.PersistentVolume](t)(volumes.Get(t.Context(), volume, metav1.GetOptions{}))
	run := r.plugin(t, "archive", "verify", volume)
	t.Logf("archive verify:\n%s%s", run.Stderr, run.Stdout)
	run.Contains(t, 0, "intact", "Keys:         1\n", s.MemberID.String(), s.ClusterID.String(), "main-0, main-1, main-2")
	after := e2e.MustGet[*corev1.PersistentVolume](t)(volumes.Get(t.Context(), volume, metav1.GetOptions{}))
	if d := cmp.Diff(before, after); d != "" {
		t.Errorf("the volume was changed (-before +after):\n%s", d)
	}
	all := e2e.MustGet[*corev1.PersistentVolumeList](t)(volumes.List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelComponent + "=" + v1alpha1.ComponentArchiveReader}))
	if len(all.Items) > 0 {
		t.Errorf("%d volumes are left", len(all.Items))
	}
}

// TestReplace replaces a corrupt member by one command, and verifies its old volume.
func TestReplace(t *testing.T) {
	tier.In(t, tier.AnyCluster)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})

	t.Run("corrupt", func(t *testing.T) {
		member, client := r.followers(t)[0], r.etcd.Client(t)
		_, err := client.Put(t.Context(), "before", "1")
		e2e.NoError(t, err)
		s, err := r.patientAsker(t, member).Status(t.Context())
		e2e.NoError(t, err)
		alarm := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: uint64(s.MemberID), Alarm: pb.AlarmType_CORRUPT}
		_, err = pb.NewMaintenanceClient(client.ActiveConnection()).Alarm(t.Context(), alarm)
		e2e.NoError(t, err)
		if _, err := client.Put(t.Context(), "meanwhile", "1"); !errors.Is(err, rpctypes.ErrCorrupt) {
			t.Errorf("the cluster accepts a write although a member is corrupt: %v", err)
		}
		old := r.claims(t)[r.etcd.Claim(r.ordinal(member))]
		r.wantRetained(t, r.replace(t, member), old)
		if _, err := client.Put(t.Context(), "after", "1"); err != nil {
			t.Errorf("the cluster still refuses writes: %v", err)
		}
		r.verify(t, old.Spec.VolumeName, s)
	})

	t.Run("refused", func(t *testing.T) {
		leader := r.etcd.Leader(t)
		r.plugin(t, "replace", "main").Contains(t, 2, "replace needs one member of sts/main: name main-0")
		r.plugin(t, "plan", "replace", leader, e2e.Patiently).Contains(t, 0, "ProveStorage", "TransferLeader")
	})
}
