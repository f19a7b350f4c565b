//go:build linux

package production

import (
	"context"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/connectivity"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

const (
	leaseTTL = 5 * time.Second
	// renewInterval and retryInterval are the intervals of etcd's own client.
	renewInterval = leaseTTL / 3
	retryInterval = 500 * time.Millisecond
	silenceLimit  = time.Second
)

// leaseClient renews a lease. Like etcd's own client, leaseClient moves to another member after an error, but keeps waiting for a silent
// member. Unlike etcd's client, leaseClient returns to the preferred member, so that each member always renews a lease.
type leaseClient struct {
	granter             *clientv3.Client
	members             []*clientv3.Client
	preferred           int
	leavesSilentMembers bool
}

// keepAlive records each renewal as a success, and each expiry as a failure. It replaces an expired lease with a new one.
func (l *leaseClient) keepAlive(ctx context.Context, outcomes *tally) {
	id := clientv3.NoLease
	for ctx.Err() == nil {
		if id == clientv3.NoLease {
			id = l.grant(ctx)
		}
		pause := retryInterval
		if ttl, responded := l.renew(ctx, id); responded && ttl > 0 {
			outcomes.record(true)
			pause = renewInterval
		} else if responded {
			outcomes.record(false)
			id = clientv3.NoLease
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

// grant returns clientv3.NoLease if the request fails.
func (l *leaseClient) grant(ctx context.Context) clientv3.LeaseID {
	ctx, cancel := context.WithTimeout(ctx, e2e.GiveUp)
	defer cancel()
	lease, err := l.granter.Grant(ctx, int64(leaseTTL.Seconds()))
	if err != nil {
		return clientv3.NoLease
	}
	return lease.ID
}

// renew tries each connected member, beginning with the preferred one. A TTL of 0 in a response means that the lease has expired.
func (l *leaseClient) renew(ctx context.Context, id clientv3.LeaseID) (ttl int64, responded bool) {
	if id == clientv3.NoLease {
		return 0, false
	}
	for i := range l.members {
		member := l.members[(l.preferred+i)%len(l.members)]
		if member.ActiveConnection().GetState() != connectivity.Ready {
			continue
		}
		if response, err := l.renewThrough(ctx, member, id); err == nil {
			return response.TTL, true
		}
	}
	return 0, false
}

// renewThrough bypasses the client's own methods, because they wait for a broken connection to come back.
func (l *leaseClient) renewThrough(ctx context.Context, member *clientv3.Client, id clientv3.LeaseID) (*pb.LeaseKeepAliveResponse, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if l.leavesSilentMembers {
		defer time.AfterFunc(silenceLimit, cancel).Stop()
	}
	stream, err := pb.NewLeaseClient(member.ActiveConnection()).LeaseKeepAlive(ctx)
	if err != nil {
		return nil, err
	}
	if err := stream.Send(&pb.LeaseKeepAliveRequest{ID: int64(id)}); err != nil {
		return nil, err
	}
	return stream.Recv()
}
