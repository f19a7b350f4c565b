package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/drain"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ownedBy gives the pods an owner other than a StatefulSet. An empty kind leaves them without an owner.
func ownedBy(kind model.OwnerKind) func(*model.Cluster) {
	return func(c *model.Cluster) {
		c.Key.Kind, c.Unmanaged, c.Set = "", model.OwnPods, model.Fact[model.StatefulSet]{}
		if kind == model.OwnedByEtcdOperator || kind == model.OwnedByCozystack {
			c.Operator.OwnerKind = kind
		}
		for i := range c.Members {
			c.Members[i].PodState.Value.OwnerKind = kind
		}
	}
}

func TestDrainNeedsPodToReturn(t *testing.T) {
	for kind, want := range map[model.OwnerKind]drain.Answer{
		"ReplicaSet.apps":                       drain.Yes,
		"EtcdMember.etcd-operator.cozystack.io": drain.Yes,
		"EtcdMember.example.com":                drain.Unknown,
		"EtcdMember.operator.etcd.io":           drain.No,
		"":                                      drain.No,
	} {
		report := Judge(cluster(3, onNodes, ownedBy(kind)), Options{Now: now})
		if got := JudgeDrain("n0", []Report{report}, false); got.Answer != want {
			t.Errorf("owner %q: got %+v, want %s", kind, got, want)
		}
	}
}

func TestRestartNeedsPodToReturn(t *testing.T) {
	for kind, want := range map[model.OwnerKind]string{
		"EtcdMember.etcd-operator.cozystack.io": "kubectl delete pod main-0",
		"EtcdMember.example.com":                "unless you know that its owner recreates it",
		"EtcdMember.operator.etcd.io":           "explain etcd-operator",
		"":                                      "do not delete any pod",
	} {
		c := byPods(3, ownedBy(kind))
		pods := advisorFor(c, Options{Now: now}).Pods
		deletion := pods.DeletePod(c.Members[0])
		if got := deletion.String(); !strings.Contains(got, want) {
			t.Errorf("owner %q: got %q, want %q", kind, got, want)
		}
		unguarded := advisorFor(byPods(3), Options{Now: now}).Pods.DeletePod(c.Members[0])
		if got := pods.GuardRestart(unguarded).String(); !strings.Contains(got, want) {
			t.Errorf("owner %q, a restart: got %q, want %q", kind, got, want)
		}
	}
}

// Without permission for PVCs and the EtcdCluster, only the member list shows a member whose pod was evicted.
func TestOperatorMemberOnlyInList(t *testing.T) {
	c := asked(3, ownedBy(model.OwnedByEtcdOperator), func(c *model.Cluster) {
		c.Members, c.Wanted, c.Etcd = c.Members[:2], model.Fact[int]{}, model.Fact[model.Etcd]{}
	})
	got := findingsOf(c, finding.MemberWithoutPod)
	if !strings.Contains(got, "explain etcd-operator") || strings.Contains(got, "left over") || strings.Contains(got, "remove-member") {
		t.Errorf("got %q", got)
	}
}

func TestAlarmOfMemberWithoutID(t *testing.T) {
	withoutID := at(2, func(m *model.Member) { silent(true)(m); m.ID = model.Fact[string]{} })
	alarm := live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "a2", Type: "NOSPACE"}} })
	withoutList := lists(func([]model.Listed) []model.Listed { return nil })
	for want, c := range map[string]model.Cluster{
		"Critical etcd-main-2: ":                           asked(3, withoutID, alarm),
		"Critical : alarm NOSPACE is raised for member a2": asked(3, withoutID, alarm, withoutList),
	} {
		if got := findingsOf(c, finding.AlarmOfRemovedMember); got != "" {
			t.Errorf("no member was removed: %s", got)
		}
		if got := findingsOf(c, finding.AlarmRaised); !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSlowDiskOfKilledContainer(t *testing.T) {
	const slow = `{"level":"warn","msg":"leader failed to send out heartbeat on time; took too long"}`
	loggedAgo := func(ago time.Duration) func(*model.Cluster) {
		return at(0, func(m *model.Member) { m.Logs[len(m.Logs)-1].Entries[0].Time = now.Add(-ago) })
	}
	killedByProbe := warned(0, "Container etcd failed liveness probe, will be restarted")
	for name, tc := range map[string]struct {
		cluster  model.Cluster
		isBlamed bool
	}{
		"killed from outside":             {byPods(3, endsWith(0, 137, slow), loggedAgo(70*time.Second)), false},
		"killed by a probe, much later":   {byPods(3, endsWith(0, 137, slow), loggedAgo(6*time.Minute), killedByProbe), false},
		"killed by a probe, while slow":   {byPods(3, endsWith(0, 137, slow), loggedAgo(70*time.Second), killedByProbe), true},
		"running, unready and still slow": {byPods(3, hangs(0, slow)), true},
	} {
		if got := causeOf(tc.cluster).Name; (got == diagnosis.SlowDisk) != tc.isBlamed {
			t.Errorf("%s: the cause is %q", name, got)
		}
	}
}
