package executor

import (
	"context"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// compactTimeout is the base timeout for one member's compaction, which removes old versions of keys from the whole database. The actual
// timeout grows with the database.
const compactTimeout = 5 * time.Minute

// onVoters calls every voter in turn. The preconditions of the steps that use onVoters ensure that the cluster has no learner.
func (h *etcdActuator) onVoters(ctx context.Context, c *model.Cluster, what string, call func(*etcd.Client) error) error {
	for i := range c.Members {
		m := &c.Members[i]
		if m.NoPod || m.Live.Value.Learner {
			continue
		}
		client, err := h.connect(ctx, c, m)
		if err == nil {
			err = call(client.Client)
			client.Close()
		}
		if err != nil {
			return fmt.Errorf("%s %s: %w", what, m.Name, err)
		}
	}
	return nil
}

func (h *etcdActuator) compact(ctx context.Context, c *model.Cluster, revision int64) error {
	timeout := estimate.Timeout(compactTimeout, estimate.LargestDatabase(c, nil))
	return h.onVoters(ctx, c, "compacting", func(client *etcd.Client) error { return client.Compact(ctx, revision, timeout) })
}

// disarm disarms the NOSPACE alarm through every voter. The first call disarms the whole cluster, so the later calls normally have nothing
// to do.
func (h *etcdActuator) disarm(ctx context.Context, c *model.Cluster) error {
	return h.onVoters(ctx, c, "disarming NOSPACE through", func(client *etcd.Client) error {
		_, err := client.DisarmNoSpace(ctx)
		return err
	})
}

func (h *etcdActuator) disarmCorrupt(ctx context.Context, c *model.Cluster, id string) error {
	member, err := etcd.ParseID(id)
	if err != nil {
		return fmt.Errorf("disarming CORRUPT of a former member: %w", err)
	}
	return h.onVoters(ctx, c, "disarming CORRUPT through", func(client *etcd.Client) error { return client.DisarmCorrupt(ctx, member) })
}

func (h *etcdActuator) probeWrites(ctx context.Context, c *model.Cluster, key string) error {
	return h.onVoters(ctx, c, "writing a test key through", func(client *etcd.Client) error { return client.ProbeWrite(ctx, key) })
}
