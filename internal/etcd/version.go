package etcd

import (
	"context"
	"encoding/json"
	"fmt"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/version"
	"golang.org/x/sync/errgroup"
)

// ClusterVersion returns the version on which the members have agreed, as MAJOR.MINOR.PATCH. Status lacks that version, so ClusterVersion
// sends an HTTP request to the client URL. That fails for members that serve HTTP elsewhere (--listen-client-http-urls).
func (c *Client) ClusterVersion(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	var versions version.Versions
	err := c.get(ctx, c.endpoint+"/version", func(body io.Reader) error { return json.NewDecoder(body).Decode(&versions) })
	if err != nil {
		return "", fmt.Errorf("reading the cluster version from %s/version: %w", c.endpoint, err)
	}
	return versions.Cluster, nil
}

// maxConcurrentProposals is how many entries of the log are proposed at the same time.
const maxConcurrentProposals = 64

// GrowLog adds entries that change nothing to the raft log, so that members write a snapshot with their member list to disk. The entries
// are requests for the list of alarms, which etcd serves through the log.
func (c *Client) GrowLog(ctx context.Context, entries int) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(maxConcurrentProposals)
	for range entries {
		if ctx.Err() != nil {
			break
		}
		group.Go(func() error {
			_, err := call(ctx, c, "its alarms", c.maintenance.Alarm, &pb.AlarmRequest{Action: pb.AlarmRequest_GET})
			return err
		})
	}
	return group.Wait()
}
