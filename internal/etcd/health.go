package etcd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// The /health endpoint requires no login. etcd also serves it on the ports of --listen-metrics-urls, which usually have no TLS.

// HealthAlarm reads one alarm of the cluster from the member's /health endpoint. It returns an empty string if the response names no
// alarm, which is always the case before etcd 3.5.
func (c *Client) HealthAlarm(ctx context.Context) (string, error) {
	alarm, _, err := c.readHealth(ctx, "serializable=true")
	return alarm, err
}

// Health lets the member make a linearizable read, through the /health endpoint. It returns one alarm of the cluster, or an empty
// string. The error is nil if the read succeeds. Before etcd 3.5, the response names no alarm, so an alarm results in an error.
func (c *Client) Health(ctx context.Context) (alarm string, err error) {
	alarm, failure, err := c.readHealth(ctx, "serializable=false")
	if alarm != "" { // The member has not tried the read.
		_, failure, err = c.readHealth(ctx, "exclude="+AlarmNoSpace+"&exclude="+AlarmCorrupt)
	}
	if failure != "" {
		err = errors.New("/health reports " + failure)
	}
	return alarm, err
}

// readHealth requests /health. failure is the reason why the member is not healthy, and is empty if the member is healthy.
func (c *Client) readHealth(ctx context.Context, query string) (alarm, failure string, err error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	var response struct{ Health, Reason string }
	url := strings.TrimSuffix(c.endpoint, "/") + "/health?" + query
	decode := func(body io.Reader) error { return json.NewDecoder(body).Decode(&response) }
	if err := c.get(ctx, url, decode, http.StatusServiceUnavailable); err != nil {
		return "", "", fmt.Errorf("reading %s: %w", url, err)
	}
	switch response.Health {
	case "true":
		return "", "", nil
	case "false":
		if name, isRaised := strings.CutPrefix(response.Reason, "ALARM "); isRaised {
			alarm = name
		}
		return alarm, cmp.Or(response.Reason, "a failure without a reason"), nil
	default:
		return "", "", fmt.Errorf("reading %s: the response does not come from etcd", url)
	}
}
