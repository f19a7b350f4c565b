package planner

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestBuildForHibernatedCluster(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Kind: model.KindStatefulSet, Namespace: "default", Name: "main"}, Wanted: model.Known(0, model.SourceWorkload, time.Time{})}
	c.Members = []model.Member{{Name: "main-0", Pod: "main-0", UID: "member-uid", Claim: model.Known(model.Claim{UID: "claim-uid"}, model.SourceClaim, time.Time{})}}

	built, err := Build(c, Request{Config: v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true)}}})
	if err != nil {
		t.Fatal(err)
	}
	c.Members[0].UID = ""
	if why := task.Replaced(built, c); len(why) > 0 {
		t.Errorf("the task does not outlive the EtcdMember, which the controller deletes: %s", why)
	}

	c.Members = nil
	_, err = Build(c, Request{Config: v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}, Members: []string{"main-0"}})
	if err == nil || !strings.Contains(err.Error(), "is hibernated") {
		t.Errorf("replace is answered with: %v", err)
	}
}

func TestBuildForMemberWithoutObjects(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Kind: model.KindStatefulSet, Namespace: "default", Name: "main"}, Wanted: model.Known(2, model.SourceWorkload, time.Time{})}
	c.Members = []model.Member{{Name: "main-0", Pod: "main-0"}}
	for name, want := range map[string]string{"main-1": "has neither a pod nor a PVC. Try again", "main-2": "has no member main-2. The cluster has main-0"} {
		_, err := Build(c, Request{Config: v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}, Members: []string{name}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}

// TestRestoredMembersAtZero: a restore never takes the EtcdMembers that the controller has not deleted yet for the whole cluster.
func TestRestoredMembersAtZero(t *testing.T) {
	// Each letter is a member: m has an EtcdMember, c a claim, b both, p also a pod, and - nothing.
	for _, test := range []struct {
		kind          model.Kind
		members, want string
	}{
		{model.KindEtcd, "ccb", "claim claim claim"},
		{model.KindEtcd, "bcc", "claim claim claim"},
		{model.KindEtcd, "cmc", "claim member claim"},
		{model.KindEtcd, "--c", "claim"},
		{model.KindEtcd, "", "has neither"},
		{model.KindStatefulSet, "bbbcc", "member member member"},
		{model.KindStatefulSet, "cbb", "claim claim claim"},
		{model.KindStatefulSet, "pcc", "claim claim claim"},
	} {
		c := &model.Cluster{Key: model.Key{Kind: test.kind, Name: "main"}, Wanted: model.Known(0, model.SourceWorkload, time.Time{})}
		for i, has := range test.members {
			m := model.Member{Name: fmt.Sprint("seed-main-", i), Pod: fmt.Sprint("main-", i)}
			if strings.ContainsRune("mbp", has) {
				m.UID = "member"
			}
			if strings.ContainsRune("cbp", has) {
				m.Claim = model.Known(model.Claim{UID: "claim"}, model.SourceClaim, time.Time{})
			}
			if has == 'p' {
				m.PodState = model.Known(model.Pod{}, model.SourcePod, time.Time{})
			}
			c.Members = append(c.Members, m)
		}
		members, err := RestoredMembers(c)
		var uids []string
		for _, m := range members {
			uids = append(uids, string(m.UID))
		}
		if got := strings.Join(uids, " "); got != test.want && (err == nil || !strings.Contains(err.Error(), test.want)) {
			t.Errorf("%s %s: %s, %v", test.kind, test.members, got, err)
		}
	}
}

func TestRestoredMembersWithoutObjects(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Kind: model.KindStatefulSet, Name: "main"}, Wanted: model.Known(3, model.SourceWorkload, time.Time{})}
	c.Members = []model.Member{{Name: "main-0", Pod: "main-0", UID: "member"}, {Name: "main-2", Pod: "main-2"}}
	members, err := RestoredMembers(c)
	if got, want := fmt.Sprint(members), "[{main-0 member <nil>} {main-1 not-created-yet <nil>} {main-2 not-created-yet <nil>}]"; err != nil || got != want {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
}

// Karmada's etcd is on a hostPath by default. Scaling it up would only lead to another refusal.
func TestRestoredMembersWithoutClaims(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Kind: model.KindStatefulSet, Name: "main"}, Wanted: model.Known(0, model.SourceWorkload, time.Time{})}
	c.Set.Value.NoClaims = true
	if _, err := RestoredMembers(c); err == nil || !strings.Contains(err.Error(), "hostPath") || strings.Contains(err.Error(), "number of replicas") {
		t.Errorf("got %v, want a refusal that names the hostPath", err)
	}
}
