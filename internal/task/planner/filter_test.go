package planner

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestOutdated(t *testing.T) {
	now := time.Now()
	classes := model.Known(map[string]model.StorageClass{"fast": {Provisioner: "csi"}}, model.SourceWorkload, now)
	fresh := model.Claim{Name: "data", StorageClass: "fast", Provisioner: "csi", ReclaimPolicy: "Delete", Created: now}
	both := document.MemberFilter{CreatedBefore: &now, OtherProvisioner: true}
	for _, c := range []struct {
		change func(*model.Claim)
		filter document.MemberFilter
		want   string
	}{
		{func(*model.Claim) {}, both, "false <nil>"},
		{func(c *model.Claim) { c.Created = now.Add(-time.Second) }, both, "true <nil>"},
		{func(c *model.Claim) { c.Provisioner = "in-tree" }, both, "true <nil>"},
		{func(c *model.Claim) { c.Provisioner = "in-tree" }, document.MemberFilter{CreatedBefore: &now}, "false <nil>"},
		{func(c *model.Claim) { c.Provisioner = "" }, both, "false <nil>"},
		{func(c *model.Claim) { c.ReclaimPolicy = "" }, both, "false PVC data has no volume, or the permission to get PersistentVolumes is missing"},
	} {
		// The second claim of a member counts as the first does.
		m := &model.Member{Claim: model.Known(fresh, model.SourceClaim, now), OtherClaims: []model.Claim{fresh}}
		c.change(&m.OtherClaims[0])
		if is, err := hasOutdatedVolume(m, c.filter, classes); fmt.Sprint(is, " ", err) != c.want {
			t.Errorf("%+v: %t %v, want %s", m.OtherClaims[0], is, err, c.want)
		}
	}
}

func TestDefragPolicy(t *testing.T) {
	const mebi = 1 << 20
	now := time.Now()
	c := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}, Wanted: model.Known(3, model.SourceWorkload, now)}
	for i, sizes := range [][2]int64{{200, 100}, {200, 150}, {90, 10}} {
		name := fmt.Sprint("main-", i)
		c.Members = append(c.Members, model.Member{
			Name: name, Pod: name, UID: name,
			DBSize: model.Known(sizes[0]*mebi, model.SourceObserver, now), DBSizeInUse: model.Known(sizes[1]*mebi, model.SourceObserver, now),
		})
	}
	p, err := ParseDefragPolicy(`{"schedule":"0 3 * * *","minimumFreePercent":45,"minimumSize":"100Mi"}`)
	if task, taskErr := p.Task(c); err != nil || taskErr != nil || len(task.Spec.Members) != 1 || task.Spec.Members[0].Name != "main-0" {
		t.Fatalf("%+v: %v, %v", task, err, taskErr)
	}
	c.Etcd.Value.DefragSchedule = "0 0 * * *"
	if _, err := p.Task(c); err == nil || !strings.Contains(err.Error(), "--beside-sidecar") {
		t.Errorf("beside the sidecar: %v", err)
	}
	p.BesideSidecar = true
	if task, err := p.Task(c); task == nil {
		t.Errorf("beside the sidecar on request: %v", err)
	}
	p.MinimumSize = new(resource.MustParse("1Gi"))
	if task, err := p.Task(c); task != nil || err != nil {
		t.Errorf("all are below the thresholds: %+v, %v", task, err)
	}
	for _, raise := range []func(*model.Member){
		func(m *model.Member) { m.Alarms = model.Known([]string{"NOSPACE"}, model.SourceObserver, now) },
		func(m *model.Member) { m.OtherAlarms = []model.Alarm{{Type: "NOSPACE", MemberID: "dead"}} },
	} {
		before := c.Members[1]
		raise(&c.Members[1])
		if task, err := p.Task(c); task == nil || len(task.Spec.Members) != 3 {
			t.Errorf("a full cluster below the thresholds gets %+v, %v, want a task for all members", task, err)
		}
		c.Members[1] = before
	}
	for _, text := range []string{"0 3 * * *", `{}`, `{"schedule":"TZ=UTC"}`, `{"schedule":"@every 1s"}`, `{"schedule":"0 0 30 2 *"}`, `{"schedule":"@daily","size":1}`} {
		if _, err := ParseDefragPolicy(text); err == nil {
			t.Errorf("%s is accepted", text)
		}
	}
}
