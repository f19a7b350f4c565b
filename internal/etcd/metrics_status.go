package etcd

import (
	"context"
	"errors"
)

// MetricsStatus is what a member's metrics show of its status. Unlike the status request, the metrics require no login.
type MetricsStatus struct {
	Metrics
	MemberID                      ID
	HasLeader, IsLeader, Learner  bool
	Version                       string
	DBSize, DBSizeInUse, Revision int64
	RaftIndex, RaftAppliedIndex   int64
	// Members are the IDs in the member list, including learners. The field is nil before etcd 3.6.
	Members []ID
	// ActivePeers is the result of Client.ActivePeers.
	ActivePeers []string
}

// MetricsStatus reads the member's status from its metrics.
func (c *Client) MetricsStatus(ctx context.Context) (MetricsStatus, error) {
	page, err := c.fetchMetrics(ctx)
	if err != nil {
		return MetricsStatus{}, err
	}
	s := page.status()
	if s.MemberID == 0 {
		return MetricsStatus{}, c.wrapMetricsError(errors.New("the metrics name no member of etcd"))
	}
	return s, nil
}

func (p metricsPage) status() MetricsStatus {
	s := MetricsStatus{
		Metrics:          p.summarize(),
		HasLeader:        p.amount(hasLeaderMetric) > 0,
		IsLeader:         p.amount("etcd_server_is_leader") > 0,
		Learner:          p.amount("etcd_server_is_learner") > 0,
		DBSize:           p.integer("etcd_mvcc_db_total_size_in_bytes"),
		DBSizeInUse:      p.integer("etcd_mvcc_db_total_size_in_use_in_bytes"),
		Revision:         p.integer("etcd_debugging_mvcc_current_revision"),
		RaftIndex:        p.integer("etcd_server_proposals_committed_total"),
		RaftAppliedIndex: p.integer("etcd_server_proposals_applied_total"),
		ActivePeers:      p.activePeers(),
	}
	for _, sample := range p[serverIDMetric] {
		s.MemberID, _ = ParseID(sample.Labels["server_id"])
	}
	for _, sample := range p["etcd_server_version"] {
		s.Version = sample.Labels["server_version"]
	}
	// A removed member keeps its sample, with the value 0.
	for _, sample := range p["etcd_network_known_peers"] {
		id, err := ParseID(sample.Labels["Remote"])
		if err == nil && sample.Value > 0 && sample.Labels["Local"] == s.MemberID.String() {
			s.Members = append(s.Members, id)
		}
	}
	return s
}
