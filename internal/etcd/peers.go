package etcd

import (
	"context"
	"errors"
	"fmt"
)

// ActivePeers returns the hexadecimal IDs of the peers to which the member is connected, according to its metrics. It returns nil if the metrics
// list no peer. A member that can only accept connections reports all peers as inactive.
func (c *Client) ActivePeers(ctx context.Context) (ids []string, err error) {
	page, err := c.fetchMetrics(ctx)
	if err != nil {
		return nil, err
	}
	return page.activePeers(), nil
}

func (p metricsPage) activePeers() (ids []string) {
	for _, s := range p[activePeersMetric] {
		id := s.Labels["Remote"]
		if _, err := ParseID(id); err != nil {
			continue
		}
		if ids == nil {
			ids = []string{}
		}
		if isAmount(s.Value) {
			ids = append(ids, id)
		}
	}
	return ids
}

// ReceivedFrom returns how many bytes of raft messages the member has received from a peer since the member started. On the leader, the number
// grows with each heartbeat that the peer acknowledges. Metrics use a separate connection, so ReceivedFrom checks that the metrics name Config.MemberID.
func (c *Client) ReceivedFrom(ctx context.Context, peer ID) (bytes float64, err error) {
	page, err := c.fetchMetrics(ctx)
	if err != nil {
		return 0, err
	}
	id := c.addressee.member
	_, isNamed := page.find(serverIDMetric, labels{"server_id": id.String()})
	if id != 0 && !isNamed {
		return 0, c.wrapMetricsError(fmt.Errorf("the metrics do not belong to member %s", id))
	}
	if bytes, err = page.receivedFrom(peer); err != nil {
		return 0, c.wrapMetricsError(err)
	}
	return bytes, nil
}

// receivedFrom returns the bytes received from a peer. A peer without a sample has never sent anything, provided that the page comes from etcd.
func (p metricsPage) receivedFrom(peer ID) (float64, error) {
	bytes, isFound := p.find(receivedMetric, labels{"From": peer.String()})
	if _, isEtcd := p.find(hasLeaderMetric, nil); !isFound && !isEtcd {
		return 0, errors.New("the metrics do not come from etcd")
	}
	return bytes, nil
}
