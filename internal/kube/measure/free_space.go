package measure

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The volumes are already attached to the members' nodes, so a pod only has to pull a small image.
const freeSpaceTimeout, freeSpaceInterval = 30 * time.Second, 500 * time.Millisecond

// FreeSpace measures the volumes of members at the same time, and deletes the pods again. It returns the free bytes by member name. A member
// whose volume cannot be measured in time has no entry. An error means that a pod may be left.
func (c *Client) FreeSpace(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) (map[string]int64, error) {
	before, err := c.Read(ctx, cluster, t, nil)
	members = slices.DeleteFunc(slices.Clone(members), func(member string) bool {
		return err != nil || before[member].Impossible != "" || c.MeasureVolume(ctx, cluster, t, member) != nil
	})
	free := map[string]int64{}
	// After an error or the timeout, the remaining members stay unknown.
	_ = wait.PollUntilContextTimeout(ctx, freeSpaceInterval, freeSpaceTimeout, true, func(ctx context.Context) (bool, error) {
		pods, err := c.listPods(ctx, t)
		if err != nil {
			return false, err
		}
		now, err := c.Read(ctx, cluster, t, pods)
		for _, member := range members {
			if m := now[member]; m.State == model.MeasurementDone && m.Free >= 0 {
				free[member] = m.Free
			}
		}
		return !slices.ContainsFunc(members, func(member string) bool { return now[member].State == model.MeasurementRunning }), err
	})
	// The pods would block the deletion of the members' PVCs, so they are also deleted if the task is paused or aborted.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), freeSpaceTimeout)
	defer cancel()
	return free, c.EndMeasurement(ctx, t, "")
}
