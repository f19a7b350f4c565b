package executor

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// versionTimeout is how long to wait until the members agree on a new cluster version. etcd checks the versions every 4 seconds.
	versionTimeout = 20 * time.Second
	versionPause   = 500 * time.Millisecond
)

// maxAddedEntries limits the entries that growLog adds. The value exceeds the default of --snapshot-count before etcd 3.6, which older
// configuration files still contain.
const maxAddedEntries = 110_000

// growLog adds Raft log entries in batches of n, until each member has written a Raft snapshot.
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
	return etcd.ForceRaftSnapshots(ctx, members, n, max(2*n, maxAddedEntries))
}

func (h *etcdActuator) proveVersion(ctx context.Context, c *model.Cluster, version string) error {
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()
	for {
		err := h.onVoters(ctx, c, "reading the version of", func(client *etcd.Client) error { return checkClusterVersion(ctx, client, version) })
		if err == nil {
			return nil
		}
		if !sleep.For(ctx, versionPause) {
			return err
		}
	}
}

// checkClusterVersion returns an error unless a member's cluster version has the same minor version as version. A member raises its storage version to
// the cluster version, so checking the storage version proves both. Before etcd 3.6 there is no storage version, and the cluster version is
// read directly.
func checkClusterVersion(ctx context.Context, client *etcd.Client, version string) error {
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
		return fmt.Errorf("the member reports cluster version %s, and not %s yet", cmp.Or(is, "unknown"), want)
	}
	return nil
}
