// Package local runs a task in the plugin, with the controller's deciders and executor, and its state in memory. That is only for tasks that need
// nothing but etcd's API and hold no member down, so that the process may end at any time.
package local

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/executor"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Runner plans and runs one task.
type Runner struct {
	// Cluster reads the cluster, and queries its members. Connect returns a client of one of them.
	Cluster func(context.Context) (*model.Cluster, error)
	Connect executor.Connector
	Now     func() time.Time
	// Workloads reads the StatefulSet, and Kubernetes has the lock. Both are nil without an API server.
	Workloads  planner.WorkloadReader
	Kubernetes dynamic.Interface
	// FreeSpace and Quota are the user's word for members of which they are unknown, in bytes. 0: none.
	FreeSpace, Quota int64
	// Removal is set if the task removes a member.
	Removal *Removal

	// assumed are the members for which FreeSpace counts.
	assumed []string
	// unlocked: the plan has said that the lock can't be taken.
	unlocked bool
}

// Read returns the workload of a cluster, and adds free space and quota to its members. It is a planner.WorkloadReader.
func (r *Runner) Read(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) (*model.Workload, error) {
	if t.Spec.Config.Defragment != nil {
		r.addSpace(c)
	}
	if c.Unmanaged != "" {
		return &model.Workload{}, nil
	}
	return r.Workloads.Read(ctx, c, t)
}

func (r *Runner) observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, roll.View, error) {
	c, err := r.Cluster(ctx)
	if err != nil {
		return nil, roll.View{}, err
	}
	if c.Unmanaged == model.ByEndpoints && len(c.Members) == 1 && !c.Members[0].ID.Known() {
		c.Members[0].Name = t.Spec.Members[0].Name // no other member tells its name while it is busy
	}
	w, err := r.Read(ctx, c, t)
	if err != nil {
		return nil, roll.View{}, err
	}
	v := roll.NewView(c, w, t, r.Now())
	v.Local = true
	return c, v, nil
}

// Complete tries what a planned task needs with the user's own rights and network (rule 13), and notes what it must do without.
func (r *Runner) Complete(ctx context.Context, c *model.Cluster, p *document.TaskPlan) {
	p.FreeSpace, p.Quota = r.FreeSpace, r.Quota
	if p.End.Kind == string(roll.Refuse) || p.Nothing() {
		return
	}
	if o := r.obstacle(ctx, c, p.End); o.Reason != "" {
		p.Steps, p.Notes = p.Steps[:0], nil
		p.End = document.PlanEnd{Kind: string(roll.Refuse), Rule: 13, Reason: o.Reason, Message: o.Message}
		return
	}
	p.Notes = append(p.Notes, "this command carries out the steps itself; if it is interrupted, run it again")
	if p.End.Reason == v1alpha1.TaskReasonMemberUnhealthy {
		way := "the command waits until --not-after, in case the member is only busy. Otherwise bring it back: 'doctor' says how"
		if c.Unmanaged != "" {
			way += ", and how to free a full database without it. If its machine is gone for good, use 'remove-member'"
		}
		p.Notes = append(p.Notes, way)
	}
	if len(r.assumed) > 0 {
		p.Notes = append(p.Notes, "the free disk space of "+plural.Enumerate(r.assumed)+" is not measured, but taken from --free-space")
	}
	if err := r.tryLock(ctx, c, p.Task); err != nil {
		r.unlocked = true
		p.Notes = append(p.Notes, fmt.Sprintf("the cluster's lock can't be taken, so make sure that nothing else works on its members meanwhile: %v", err))
	}
}

// obstacle returns what no waiting would remove.
func (r *Runner) obstacle(ctx context.Context, c *model.Cluster, end document.PlanEnd) roll.Obstacle {
	if end.Reason == v1alpha1.TaskReasonQuotaNotKnown {
		return roll.Obstacle{Reason: end.Reason, Message: end.Message + ": give etcd's --quota-backend-bytes, 2Gi by default, with --quota"}
	}
	var serving *model.Member
	for i := range c.Members {
		m := &c.Members[i]
		if answer := m.Live.Value; answer.Serves && answer.Err == "" {
			serving = m
		} else if end.Kind == string(roll.Wait) && (answer.NotAsked || answer.Refused) {
			return roll.Obstacle{Reason: v1alpha1.TaskReasonNoAccess, Message: m.Name + " can't be asked: " + answer.Err}
		}
	}
	if serving != nil {
		if err := r.call(ctx, c, serving, func(client *etcd.Client) error { return client.CheckRoot(ctx) }); etcd.IsPermissionDenied(err) {
			return roll.Obstacle{Reason: v1alpha1.TaskReasonNoAccess, Message: "name a user of etcd with the role root by --etcd-user: " + err.Error()}
		}
	}
	return roll.Obstacle{}
}

func (r *Runner) call(ctx context.Context, c *model.Cluster, m *model.Member, call func(*etcd.Client) error) error {
	client, err := r.Connect(ctx, c, m)
	if err != nil {
		return err
	}
	defer client.Close()
	return call(client.Client)
}

// nameSuffix ends the name of each local task. The API server generates no such name: its suffixes have no vowels.
const nameSuffix = "local"

// Run carries out a planned task, and shows each change of it to progress. It returns the task as it is at the end, with an error if it has not finished.
func (r *Runner) Run(ctx context.Context, t *v1alpha1.EtcdMemberTask, progress func(*v1alpha1.EtcdMemberTask)) (*v1alpha1.EtcdMemberTask, error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	t = t.DeepCopy()
	t.Name, t.UID, t.CreationTimestamp = t.GenerateName+nameSuffix, uuid.NewUUID(), metav1.NewTime(r.Now())
	store := &memory{task: t, progress: progress, clusterLock: r.newLock(t, stop)}
	o := executor.Local{Store: store, Now: r.Now, Connect: r.Connect, Observe: r.observe}
	if r.Removal != nil {
		o.Removal = remover{r, r.Removal}
	}
	err := executor.RunLocal(ctx, t.Namespace, t.Name, o)
	if err != nil {
		_ = store.Unlock(context.WithoutCancel(ctx), t) // otherwise it expires
	}
	return store.task, err
}
