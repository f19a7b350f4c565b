package etcd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// ReceivedFrom reads from the member's metrics how many bytes of raft messages it has got from a peer since it started. On the leader
// that grows with each heartbeat that the peer answers. Metrics have a connection of their own, so they must name Config.MemberID themselves.
func (c *Client) ReceivedFrom(ctx context.Context, peer ID) (bytes float64, err error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	err = c.get(ctx, c.metricsURL, func(body io.Reader) error {
		raw, err := io.ReadAll(body)
		if err != nil {
			return err
		}
		text, id := string(raw), c.addressee.member
		if id != 0 && !strings.Contains(text, `etcd_server_id{server_id="`+id.String()+`"}`) {
			return fmt.Errorf("they are not those of member %s", id)
		}
		bytes, err = parseReceived(strings.NewReader(text), peer)
		return err
	})
	if err != nil {
		return 0, fmt.Errorf("reading metrics at %s: %w", c.metricsURL, err)
	}
	return bytes, nil
}

// parseReceived returns 0 for a peer without a line, which has never sent anything, but only if the metrics are etcd's.
func parseReceived(text io.Reader, peer ID) (float64, error) {
	wanted, ofEtcd := `etcd_network_peer_received_bytes_total{From="`+peer.String()+`"}`, false
	lines := bufio.NewScanner(text)
	for lines.Scan() {
		name, value, _ := strings.Cut(lines.Text(), " ")
		if name == wanted {
			return strconv.ParseFloat(value, 64)
		}
		ofEtcd = ofEtcd || name == "etcd_server_has_leader"
	}
	if lines.Err() == nil && !ofEtcd {
		return 0, errors.New("they are not those of etcd")
	}
	return 0, lines.Err()
}
