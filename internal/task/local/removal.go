package local

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// silencePeriod is how long the leader must have received nothing from a member. That is 30 heartbeats by default, and 6 with k3s.
const silencePeriod = 3 * time.Second

// Removal has the settings and the state of a task that removes a member.
type Removal struct {
	// Snapshot is the file that Save creates.
	Snapshot string
	Save     func(context.Context, *model.Cluster) error

	saved    bool
	notSaved error
	// leader is the leader that was last queried. received is the number of bytes that this leader had received from the member at the
	// first query.
	leader   string
	received float64
}

// remover implements executor.Removal.
type remover struct {
	runner *Runner
	*Removal
}

func (r remover) SaveSnapshot(ctx context.Context, c *model.Cluster) {
	r.notSaved = r.Save(ctx, c)
	r.saved = r.notSaved == nil
}

// Facts gathers the facts for a removal. With each new leader, Facts first waits to see whether the leader receives anything from the
// member. The cluster is observed again after that wait, so that the members' responses are current.
func (r remover) Facts(ctx context.Context, t *v1alpha1.EtcdMemberTask) (removal.Facts, error) {
	for {
		c, v, err := r.runner.observe(ctx, t)
		if err != nil {
			return removal.Facts{}, err
		}
		f := removal.Facts{Cluster: c, View: v, Silent: true, Snapshot: r.Snapshot, Saved: r.saved, NotSaved: r.notSaved}
		if removal.Decide(t, f).Kind != decision.KindAct {
			return f, nil // Even a silent member would not be removed.
		}
		leader, id := c.Member(v.Membership.Leader), string(t.Spec.Members[0].UID)
		if leader == nil {
			f.Unheard = errors.New("the members report no leader that can be queried")
			return f, nil
		}
		received, err := r.receivedBy(ctx, c, leader, id)
		if err != nil { // k3s and RKE2 set --listen-client-http-urls, so the metrics are readable only on the leader's machine.
			f.ByPeerURL = true
			if f.Silent, f.Unheard = isSilentAsPeer(ctx, c, leader.Live.Value.List, id); f.Unheard != nil {
				f.Unheard = fmt.Errorf("%w. In addition, %w", err, f.Unheard)
			}
			return f, nil
		}
		if r.leader == v.Membership.Leader {
			f.Silent = received == r.received
			return f, nil
		}
		r.leader, r.received = v.Membership.Leader, received
		if !sleep.For(ctx, silencePeriod) {
			return removal.Facts{}, ctx.Err()
		}
	}
}

func (r remover) receivedBy(ctx context.Context, c *model.Cluster, leader *model.Member, from string) (bytes float64, err error) {
	id, err := etcd.ParseID(from)
	if err != nil {
		return 0, err
	}
	err = r.runner.call(ctx, c, leader, func(client *etcd.Client) (err error) { bytes, err = client.ReceivedFrom(ctx, id); return err })
	return bytes, err
}

// PlanRemoval returns the plan for a task that removes a member.
func (r *Runner) PlanRemoval(ctx context.Context, t *v1alpha1.EtcdMemberTask) (document.TaskPlan, error) {
	facts, err := remover{r, r.Removal}.Facts(ctx, t)
	if err != nil {
		return document.TaskPlan{}, err
	}
	steps, end := removal.Plan(t, facts)
	p, isRefused := planner.RefuseForOtherTask(facts.Cluster, t, removal.Type, r.Now())
	if !isRefused {
		p = document.NewTaskPlan(t, steps, end, r.Now())
	}
	p.Type = string(removal.Type)
	p.Notes = append(p.Notes, facts.Notes()...)
	return p, nil
}
