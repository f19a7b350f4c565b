package executor

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// versionTimeout is how long to wait until the members agree on a new version: etcd checks every 4 seconds.
	versionTimeout = 20 * time.Second
	versionPause   = 500 * time.Millisecond
)

// mostEntries is above the default of --snapshot-count before 3.6, which configuration files of that time have.
const mostEntries = 110_000

// growLog adds n entries at a time, until each member has written a snapshot.
func (h *etcdActuator) growLog(ctx context.Context, c *model.Cluster, n int) error {
	members := map[string]*etcd.Client{}
	for i := range c.Members {
		if m := &c.Members[i]; c.IsDesired(m.Pod) {
			client, err := h.connect(ctx, c, m)
			if err != nil {
				return err
			}
			defer client.Close()
			members[m.Name] = client.Client
		}
	}
	return etcd.ForceRaftSnapshots(ctx, members, n, max(2*n, mostEntries))
}

func (h *etcdActuator) proveVersion(ctx context.Context, c *model.Cluster, version string) error {
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()
	for {
		err := h.onVoters(ctx, c, "reading the version of", func(client *etcd.Client) error { return agreesOn(ctx, client, version) })
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(versionPause):
		}
	}
}

// agreesOn fails unless the cluster version that a member knows has the minor version. A member raises its storage version to the cluster
// version, so the former proves both. Before 3.6 there is none.
func agreesOn(ctx context.Context, client *etcd.Client, version string) error {
	s, err := client.Status(ctx)
	if err != nil {
		return err
	}
	is := s.StorageVersion
	if is == "" {
		if is, err = client.ClusterVersion(ctx); err != nil {
			return err
		}
	}
	if want := safety.Minor(version); safety.Minor(is) != want {
		return fmt.Errorf("its cluster version is %s, and not %s yet", cmp.Or(is, "unknown"), want)
	}
	return nil
}
