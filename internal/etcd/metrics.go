package etcd

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"slices"
	"strconv"
	"time"
)

const (
	// quotaMetric is the gauge with the quota in bytes, in etcd since 3.2.
	quotaMetric = "etcd_server_quota_backend_bytes"
	// fsyncMetric and commitMetric are histograms in seconds.
	fsyncMetric  = "etcd_disk_wal_fsync_duration_seconds"
	commitMetric = "etcd_disk_backend_commit_duration_seconds"
	// snapshotsMetric counts the snapshots of the raft log that the process has saved, in etcd since 3.0.
	snapshotsMetric = "etcd_debugging_snap_save_total_duration_seconds_count"
	// defragMetric is a histogram in seconds of the defragmentations that have succeeded, and defragRunningMetric is 1 during one.
	defragMetric        = "etcd_disk_backend_defrag_duration_seconds"
	defragRunningMetric = "etcd_disk_defrag_inflight"
	startMetric         = "process_start_time_seconds"
	// The following metrics describe the member and its connections to peers.
	serverIDMetric    = "etcd_server_id"
	hasLeaderMetric   = "etcd_server_has_leader"
	activePeersMetric = "etcd_network_active_peers"
	receivedMetric    = "etcd_network_peer_received_bytes_total"
	// maxMetrics limits how many bytes of a member's metrics are read. A typical page has about 100 KiB.
	maxMetrics = 8 << 20
)

// ErrNoQuota means that the metrics contain no quota.
var ErrNoQuota = errors.New("no quota in metric " + quotaMetric)

// Metrics are facts that a member reports only as metrics.
type Metrics struct {
	// Quota is the size in bytes at which the member raises NOSPACE. It is 0 if the quota is unknown or disabled.
	Quota int64
	// Fsync is the time to make log entries durable. Commit is the time to commit a database transaction.
	Fsync, Commit Latency
	// Snapshots is the number of raft snapshots that the member has written to disk since its start.
	Snapshots int64
	// Started is when the process started, according to the node's clock. It is zero if the time is unknown.
	Started time.Time
	// Defragmentations counts the successful defragmentations since the start. DefragmentationTime is their total duration.
	Defragmentations    int64
	DefragmentationTime time.Duration
	// Defragmenting is true while a defragmentation is in progress.
	Defragmenting bool
}

// Latency summarizes the durations of an operation since the member started.
type Latency struct {
	// P99 is the 99th percentile, estimated from a histogram in the same way as by Prometheus.
	P99 time.Duration
	// Count is the number of operations. If Count is 0, P99 is unknown.
	Count int64
}

// Metrics reads the member's metrics. An error says nothing about the member's health, because the metrics can have another URL or need
// other credentials.
func (c *Client) Metrics(ctx context.Context) (Metrics, error) {
	page, err := c.fetchMetrics(ctx)
	if err != nil {
		return Metrics{}, err
	}
	return page.summarize(), nil
}

// MetricsQuota reads the size in bytes at which the member raises NOSPACE from the member's metrics. Use MetricsQuota for members before
// 3.6, whose Status has no quota. An error means that the quota is unknown, for example because the metrics have another URL.
func (c *Client) MetricsQuota(ctx context.Context) (int64, error) {
	m, err := c.Metrics(ctx)
	if err == nil && m.Quota == 0 {
		err = ErrNoQuota
	}
	return m.Quota, err
}

// fetchMetrics requests and parses the member's metrics.
func (c *Client) fetchMetrics(ctx context.Context) (page metricsPage, err error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	if err := c.get(ctx, c.metricsURL, func(body io.Reader) (err error) { page, err = parseMetrics(body); return err }); err != nil {
		return nil, c.wrapMetricsError(err)
	}
	return page, nil
}

func (c *Client) wrapMetricsError(err error) error {
	return fmt.Errorf("reading metrics at %s: %w", c.metricsURL, err)
}

// get requests a URL of the member, and passes the body to read. The status must be OK, or one of the other given codes.
func (c *Client) get(ctx context.Context, url string, read func(io.Reader) error, others ...int) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	// There is one request every few minutes. A kept connection would be idle, and use old certificates after a rotation.
	transport := &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, address string) (net.Conn, error) { return c.dialer(ctx, address) },
		DialTLSContext:    c.dialTLS,
	}
	response, err := (&http.Client{Transport: transport}).Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK && !slices.Contains(others, response.StatusCode) {
		return fmt.Errorf("status %s", response.Status)
	}
	return read(io.LimitReader(response.Body, maxMetrics))
}

func (c *Client) dialTLS(ctx context.Context, _, address string) (net.Conn, error) {
	config, err := c.tls.TLSConfig()
	if err != nil {
		return nil, err
	}
	if config.ServerName == "" {
		config.ServerName, _, _ = net.SplitHostPort(address)
	}
	raw, err := c.dialer(ctx, address)
	if err != nil {
		return nil, err
	}
	conn := tls.Client(raw, config)
	if err := conn.HandshakeContext(ctx); err != nil {
		_ = raw.Close()
		return nil, err
	}
	return conn, nil
}

// summarize extracts Metrics from a page. A value that is missing or out of range stays zero.
func (p metricsPage) summarize() Metrics {
	m := Metrics{
		Quota:               p.integer(quotaMetric),
		Fsync:               p.histogram(fsyncMetric).latency(),
		Commit:              p.histogram(commitMetric).latency(),
		Snapshots:           int64(p.amount(snapshotsMetric)),
		Defragmentations:    int64(p.amount(defragMetric + "_count")),
		DefragmentationTime: time.Duration(p.amount(defragMetric+"_sum") * float64(time.Second)),
		Defragmenting:       p.amount(defragRunningMetric) > 0,
	}
	if seconds := p.amount(startMetric); seconds > 0 {
		m.Started = time.Unix(int64(seconds), 0)
	}
	return m
}

// histogram has buckets by their upper bounds, in ascending order. Each count includes those of the buckets before.
type histogram []struct{ bound, count float64 }

// histogram returns the buckets of a metric in the order of the page.
func (p metricsPage) histogram(name string) (h histogram) {
	for _, s := range p[name+"_bucket"] {
		if bound, err := strconv.ParseFloat(s.Labels["le"], 64); err == nil && len(s.Labels) == 1 {
			h = append(h, struct{ bound, count float64 }{bound, s.Value})
		}
	}
	return h
}

// latency estimates the 99th percentile. It assumes that the values in a bucket are evenly distributed.
func (h histogram) latency() Latency {
	if len(h) == 0 || !math.IsInf(h[len(h)-1].bound, 1) {
		return Latency{}
	}
	total := h[len(h)-1].count
	rank, lower, before := 0.99*total, 0.0, 0.0
	for _, b := range h {
		if !(b.bound > lower && b.count >= before && b.count <= total && total < 1<<53) { // The negation also rejects NaN.
			return Latency{}
		}
		if b.count >= rank && total > 0 {
			if !math.IsInf(b.bound, 1) {
				lower += (b.bound - lower) * (rank - before) / (b.count - before)
			}
			return Latency{P99: time.Duration(min(lower, time.Hour.Seconds()) * float64(time.Second)), Count: int64(total)}
		}
		lower, before = b.bound, b.count
	}
	return Latency{}
}
