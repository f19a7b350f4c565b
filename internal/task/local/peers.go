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

// silentAsPeer reports whether nothing answers at the peer URLs of a member, through which it would vote. That counts only if this machine is in
// the members' network: all that serve answer at theirs.
func silentAsPeer(ctx context.Context, c *model.Cluster, list []model.Listed, id string) (silent bool, err error) {
	serves := map[string]bool{}
	for i := range c.Members {
		serves[c.Members[i].ID.Value] = c.Members[i].Live.Value.Serves
	}
	for _, entry := range list {
		if entry.ID != id && !serves[entry.ID] {
			continue
		}
		switch answers, err := anyAnswers(ctx, entry.PeerURLs); {
		case err != nil:
			return false, err
		case entry.ID == id:
			silent = !answers
		case !answers:
			return false, fmt.Errorf("the peer URL of %s is out of reach: run this on a member's machine", entry.Name)
		}
	}
	return silent, ctx.Err()
}

func anyAnswers(ctx context.Context, urls []string) (bool, error) {
	for _, raw := range urls {
		u, err := url.Parse(raw)
		if err != nil {
			return false, err
		}
		switch err := knock(ctx, u.Host); {
		case err == nil:
			return true, nil
		case !meansSilence(err):
			return false, fmt.Errorf("trying peer URL %s: %w", raw, err)
		}
	}
	return false, nil
}

// meansSilence tells what a dead member causes from a failure on our side, such as a name that can't be resolved.
func meansSilence(err error) bool {
	if _, unresolved := errors.AsType[*net.DNSError](err); unresolved {
		return false
	}
	return os.IsTimeout(err) || errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.EHOSTUNREACH)
}

// knock fails unless a process reacts to a request. With TLS it hangs up, which needs no peer certificate. For a frozen one only the kernel accepts.
func knock(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, silence)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close()
	end, _ := ctx.Deadline()
	_ = conn.SetDeadline(end)
	_, _ = io.WriteString(conn, "GET /version HTTP/1.0\r\n\r\n") // a failure shows in the read
	if _, err := conn.Read(make([]byte, 1)); os.IsTimeout(err) {
		return err
	}
	return nil
}
