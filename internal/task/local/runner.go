// Package local runs a task in the plugin. It uses the same decision packages and executor as the controller, but keeps the task's state in
// memory. The process may end at any time, so only tasks that need nothing but etcd's API and never keep a member down can run locally.
package local

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/executor"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Runner plans and runs one task.
type Runner struct {
	// Cluster reads the cluster, and queries its members. Connect returns a client of one of them.
	Cluster func(context.Context) (*model.Cluster, error)
	Connect executor.Connector
	Now     func() time.Time
	// Workloads reads the StatefulSet, and Kubernetes is the client for the lock. Both are nil without an API server.
	Workloads  planner.WorkloadReader
	Kubernetes dynamic.Interface
	// FreeSpace and Quota are values from the user, in bytes, for members whose real values are unknown. 0 means that no value was given.
	FreeSpace, Quota int64
	// Removal is set if the task removes a member.
	Removal *Removal

	// assumed lists the members whose free space is taken from FreeSpace.
	assumed []string
	// unlocked is true if the plan has announced that the lock cannot be taken.
	unlocked bool
}

// Read returns the workload of a cluster, and adds free space and quota to the members. Read implements planner.WorkloadReader.
func (r *Runner) Read(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) (*model.Workload, error) {
	if t.Spec.Config.Defragment != nil {
		r.addSpace(c)
	}
	if c.Unmanaged != "" {
		return &model.Workload{}, nil
	}
	return r.Workloads.Read(ctx, c, t)
}

func (r *Runner) observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, view.View, error) {
	c, err := r.Cluster(ctx)
	if err != nil {
		return nil, view.View{}, err
	}
	if c.Unmanaged == model.ByEndpoints && len(c.Members) == 1 && !c.Members[0].ID.Known() {
		c.Members[0].Name = t.Spec.Members[0].Name // The member is busy, and no other member can report its name.
	}
	w, err := r.Read(ctx, c, t)
	if err != nil {
		return nil, view.View{}, err
	}
	v := builder.NewView(c, w, t, r.Now())
	v.Local = true
	return c, v, nil
}

// Complete tries what a planned task needs, with the user's permissions and network (safety rule 13). It either refuses the plan, or adds
// notes about what is unavailable to the task.
func (r *Runner) Complete(ctx context.Context, c *model.Cluster, p *document.TaskPlan) {
	p.FreeSpace, p.Quota = r.FreeSpace, r.Quota
	// The flag --quota settles an unknown quota, so that refusal gets other advice.
	if isRefused := p.End.Kind == string(decision.KindRefuse); (isRefused || p.Nothing()) && p.End.Reason != v1alpha1.TaskReasonQuotaNotKnown {
		return
	}
	if o := r.failedPrecondition(ctx, c, p.End); o.Reason != "" {
		p.Steps, p.Notes = p.Steps[:0], nil
		p.End = document.PlanEnd{Kind: string(decision.KindRefuse), Rule: safety.RuleTryFirst, Reason: o.Reason, Message: o.Message}
		return
	}
	p.Notes = append(p.Notes, "this command carries out the steps itself. After an interruption, run the command again")
	if p.End.Reason == v1alpha1.TaskReasonMemberUnhealthy {
		way := "the command waits until --not-after, in case the member is only busy. If the member is down, 'doctor' explains how to bring the member back"
		if c.Unmanaged != "" && c.Unmanaged != model.OwnPods {
			way += ", and how to free space in a full database without that member. If the member's machine is permanently gone, use 'remove-member'"
		}
		p.Notes = append(p.Notes, way)
	}
	if c.Unmanaged == model.OwnPods {
		p.Notes = append(p.Notes, "the operator of these pods does not know about this task. Make sure that the operator does not restart or defragment a member meanwhile")
	}
	if len(r.assumed) > 0 {
		p.Notes = append(p.Notes, "the free disk space of "+plural.Enumerate(r.assumed)+" is not measured, but taken from --free-space")
	}
	if err := r.tryLock(ctx, c, p.Task); err != nil {
		r.unlocked = true
		p.Notes = append(p.Notes, fmt.Sprintf("the cluster's lock cannot be taken (%v). Make sure that nothing else works on the members while this command runs", err))
	}
}

// failedPrecondition returns a failed precondition that waiting would not fix. It returns the zero value if there is none.
func (r *Runner) failedPrecondition(ctx context.Context, c *model.Cluster, end document.PlanEnd) view.Obstacle {
	if end.Reason == v1alpha1.TaskReasonQuotaNotKnown {
		return view.Obstacle{Reason: end.Reason, Message: "the database size or quota of a member is unknown, so the alarm NOSPACE cannot be disarmed. " +
			"Use --quota to specify the value of etcd's --quota-backend-bytes, which is 2Gi by default"}
	}
	var serving *model.Member
	for i := range c.Members {
		m := &c.Members[i]
		if answer := m.Live.Value; answer.Serves && answer.Err == "" {
			serving = m
		} else if end.Kind == string(decision.KindWait) && (answer.NotAsked || answer.Refused) {
			return view.Obstacle{Reason: v1alpha1.TaskReasonNoAccess, Message: m.Name + " cannot be queried: " + answer.Err}
		}
	}
	if serving != nil {
		if err := r.call(ctx, c, serving, func(client *etcd.Client) error { return client.CheckRoot(ctx) }); etcd.IsPermissionDenied(err) {
			return view.Obstacle{Reason: v1alpha1.TaskReasonNoAccess, Message: "use --etcd-user to specify an etcd user with the role root: " + err.Error()}
		}
	}
	return view.Obstacle{}
}

func (r *Runner) call(ctx context.Context, c *model.Cluster, m *model.Member, call func(*etcd.Client) error) error {
	client, err := r.Connect(ctx, c, m)
	if err != nil {
		return err
	}
	defer client.Close()
	return call(client.Client)
}

// nameSuffix is the suffix of every local task's name. The API server never generates such a name, because generated suffixes have no
// vowels.
const nameSuffix = "local"

// Run carries out a planned task, and calls progress after each change of the status. It returns the task's last state, and an error if the
// task has not finished.
func (r *Runner) Run(ctx context.Context, t *v1alpha1.EtcdMemberTask, progress func(*v1alpha1.EtcdMemberTask)) (*v1alpha1.EtcdMemberTask, error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	t = t.DeepCopy()
	t.Name, t.UID, t.CreationTimestamp = t.GenerateName+nameSuffix, uuid.NewUUID(), metav1.NewTime(r.Now())
	store := &memoryStore{task: t, progress: progress, clusterLock: r.newLock(t, stop)}
	o := executor.Local{Store: store, Now: r.Now, Connect: r.Connect, Observe: r.observe}
	if r.Removal != nil {
		o.Removal = remover{r, r.Removal}
	}
	err := executor.RunLocal(ctx, t.Namespace, t.Name, o)
	if err != nil {
		_ = store.Unlock(context.WithoutCancel(ctx), t) // If this fails, the lock expires.
	}
	return store.task, err
}
