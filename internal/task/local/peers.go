package local

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"syscall"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// isSilentAsPeer reports whether a member is unresponsive at its peer URLs, through which the member would vote. The result is meaningful
// only if this machine is in the members' network. So the function fails unless all serving members respond at their peer URLs.
func isSilentAsPeer(ctx context.Context, c *model.Cluster, list []model.Listed, id string) (silent bool, err error) {
	serves := map[string]bool{}
	for i := range c.Members {
		serves[c.Members[i].ID.Value] = c.Members[i].Live.Value.Serves
	}
	for _, entry := range list {
		if entry.ID != id && !serves[entry.ID] {
			continue
		}
		switch answers, err := isAnyResponding(ctx, entry.PeerURLs); {
		case err != nil:
			return false, err
		case entry.ID == id:
			silent = !answers
		case !answers:
			return false, fmt.Errorf("the peer URL of %s is unreachable from this machine. Run this command on a member's machine", entry.Name)
		}
	}
	return silent, ctx.Err()
}

func isAnyResponding(ctx context.Context, urls []string) (bool, error) {
	for _, raw := range urls {
		u, err := url.Parse(raw)
		if err != nil {
			return false, err
		}
		switch err := probePeer(ctx, u.Host); {
		case err == nil:
			return true, nil
		case !isSilenceError(err):
			return false, fmt.Errorf("trying peer URL %s: %w", raw, err)
		}
	}
	return false, nil
}

// isSilenceError reports whether an error indicates a dead member, as opposed to a local failure such as a DNS error.
func isSilenceError(err error) bool {
	if _, unresolved := errors.AsType[*net.DNSError](err); unresolved {
		return false
	}
	return os.IsTimeout(err) || errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.EHOSTUNREACH)
}

// probePeer returns an error unless a process at the address reacts to a request. A TLS server reacts by closing the connection, so no peer
// certificate is needed. Connecting is not enough, because the kernel also accepts connections for a frozen process.
func probePeer(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, silencePeriod)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close()
	end, _ := ctx.Deadline()
	_ = conn.SetDeadline(end)
	_, _ = io.WriteString(conn, "GET /version HTTP/1.0\r\n\r\n") // The read detects any failure.
	if _, err := conn.Read(make([]byte, 1)); os.IsTimeout(err) {
		return err
	}
	return nil
}
