package campaign

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TaskOf returns the stored form of a request. finish confirms the end of each upgrade in advance.
func TaskOf(r planner.Request, finish bool) document.CampaignTask {
	return document.CampaignTask{
		Config: r.Config, Filter: r.Filter, AllowDowntime: r.AllowDowntime, CompareFirst: r.CompareFirst, ProgressDeadline: r.ProgressDeadline,
		Finish: finish,
	}
}

// Request returns the task to plan for a cluster. method comes from the cluster's entry in the plan, and may be empty.
func Request(t document.CampaignTask, method v1alpha1.RollMethod) planner.Request {
	r := planner.Request{Config: *t.Config.DeepCopy(), Filter: t.Filter, AllowDowntime: t.AllowDowntime, CompareFirst: t.CompareFirst, ProgressDeadline: t.ProgressDeadline}
	if volumes := r.Config.RollVolumes; volumes != nil {
		volumes.Method = cmp.Or(method, volumes.Method)
	}
	if t.Finish {
		r.Adjust = func(_ *model.Cluster, t *v1alpha1.EtcdMemberTask) { t.Spec.Finish = new(true) }
	}
	return r
}
