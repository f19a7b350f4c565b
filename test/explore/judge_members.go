package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/membertruth"
)

// witnessMembers starts to record what happens to the members. The function that it returns compares the EtcdMembers with that record.
func (r *run) witnessMembers() (judge func()) {
	var members []membertruth.Member
	for i, client := range r.members {
		members = append(members, membertruth.Member{Name: podName(i), Claim: claimName(i), Client: client})
	}
	witness := membertruth.Watch(r.ctx, r.lab.Client(), r.ns, members)
	return func() {
		if len(r.Faults) > 0 || r.fragile() {
			return // The members may not serve.
		}
		r.logf("comparing the EtcdMembers with what has happened")
		r.require(Untrue, func(ctx context.Context) error {
			lost, err := lacks(ctx, r.members[0], r.writer.acknowledged())
			if err != nil {
				return err
			}
			return witness.Compare(ctx, len(lost))
		})
	}
}

// hibernateAndWake scales the cluster to zero and back. The controller deletes the EtcdMembers meanwhile, if it manages them.
func (r *run) hibernateAndWake() {
	r.outage = true
	r.hibernate()
	_ = r.poll(30*time.Second, func(ctx context.Context) error {
		var list struct{ Items []any }
		if err := r.getResource(ctx, "etcdmembers", &list); err != nil || len(list.Items) > 0 {
			return errors.Join(errors.New("EtcdMembers exist"), err)
		}
		return nil
	})
	r.wake()
}

// awaitEqualData waits until the controller has noticed that the scenario has repaired a difference in place. An unfinished task notices that itself.
func (r *run) awaitEqualData() {
	err := r.poll(5*time.Minute, func(ctx context.Context) error {
		tasks, err := r.tasks(ctx)
		if err != nil || slices.ContainsFunc(tasks, func(t task) bool { return t.Status.FinishedAt.IsZero() }) {
			return err
		}
		var list struct {
			Items []struct {
				Status struct{ LastComparison struct{ Result string } }
			}
		}
		err = r.getResource(ctx, "etcdmembers", &list)
		for _, m := range list.Items {
			if result := m.Status.LastComparison.Result; result != "" && result != "Equal" {
				return fmt.Errorf("all members have the same data again, and an EtcdMember still has the result %s", result)
			}
		}
		return err
	})
	if err != nil {
		r.fault(Untrue, "%v", err)
	}
}
