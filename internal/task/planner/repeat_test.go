package planner

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestRepeats repeats a roll of the old volumes of main-0 and main-1. The task has replaced the first volume, and has pinned its method.
func TestRepeats(t *testing.T) {
	day := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		change func(*model.Cluster, *Request, *v1alpha1.RollVolumes)
		want   bool
	}{
		"the same command":           {func(*model.Cluster, *Request, *v1alpha1.RollVolumes) {}, true},
		"the StatefulSet is deleted": {func(c *model.Cluster, _ *Request, _ *v1alpha1.RollVolumes) { c.Wanted = model.Fact[int]{} }, true},
		"the PVC is being swapped": {func(c *model.Cluster, _ *Request, _ *v1alpha1.RollVolumes) {
			c.Members[0].Claim = model.Fact[model.Claim]{}
		}, true},
		"without the filter": {func(_ *model.Cluster, r *Request, _ *v1alpha1.RollVolumes) { r.Filter.CreatedBefore = nil }, false},
		"an unknown member": {func(_ *model.Cluster, r *Request, _ *v1alpha1.RollVolumes) {
			r.Members = []string{"main-0", "main-1", "x"}
		}, false},
		"a task that rejoins": {func(_ *model.Cluster, _ *Request, stored *v1alpha1.RollVolumes) {
			stored.Method = v1alpha1.RollByRejoin
		}, false},
		"a task with a size": {func(_ *model.Cluster, _ *Request, stored *v1alpha1.RollVolumes) {
			stored.Size = safety.Quantity(1 << 30)
		}, false},
		"the size of the Etcd": {func(c *model.Cluster, _ *Request, stored *v1alpha1.RollVolumes) {
			c.Etcd, stored.Size = model.Known(model.Etcd{StorageCapacity: 1 << 30}, model.SourceWorkload, day), safety.Quantity(1<<30)
		}, true},
	} {
		cluster := &model.Cluster{Key: model.Key{Kind: model.KindStatefulSet, Name: "main"}, Wanted: model.Known(3, model.SourceWorkload, day)}
		for i, created := range []time.Time{day.Add(time.Hour), day.Add(-time.Hour), day.Add(time.Hour)} {
			pod := "main-" + "012"[i:i+1]
			cluster.Members = append(cluster.Members, model.Member{Name: pod, Pod: pod, Claim: model.Known(model.Claim{Created: created}, model.SourceClaim, day)})
		}
		r := Request{Config: v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true)}}}
		r.Filter.CreatedBefore = &day
		roll := &v1alpha1.RollVolumes{Renew: new(true), Method: v1alpha1.RollByCopy}
		stored := task.New(cluster.Key, []v1alpha1.TaskMember{{Name: "main-0"}, {Name: "main-1"}}, v1alpha1.TaskConfig{RollVolumes: roll}, task.Options{})
		stored.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-0", Phase: v1alpha1.TaskMemberInProgress}}
		c.change(cluster, &r, roll)
		if got := (Planner{}).Repeats(t.Context(), cluster, r, stored); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
