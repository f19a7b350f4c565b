package agent

import (
	"context"
	"errors"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// lookupTimeout bounds how long DNS can delay a member's start.
const lookupTimeout = 5 * time.Second

// canAdvertise reports whether the member's entry may be updated to the peer URLs from etcd's flags. If all entries got unreachable URLs,
// no quorum would be left to correct them.
func (l *localMember) canAdvertise(ctx context.Context, entry etcd.Member) bool {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	err := checkPeerURLs(entry.PeerURLs, l.command.AdvertisePeers, l.command.ListenPeers, func(host string) error {
		_, err := net.DefaultResolver.LookupHost(ctx, host)
		return err
	})
	if err != nil {
		l.log.Info("Keeping this member's peer URLs for now", "new", l.command.AdvertisePeers, "why", err.Error())
	}
	return err == nil
}

// checkPeerURLs returns an error if peers could not reach the advertised URLs. If etcd does not listen on the port of the currently listed
// URLs either, the port is assumed to be forwarded.
func checkPeerURLs(listed, advertised []string, listen string, lookUp func(host string) error) (err error) {
	open := func(raw string) bool {
		return strings.Contains(listen+",", ":"+raw[strings.LastIndexByte(raw, ':')+1:]+",")
	}
	if slices.ContainsFunc(listed, open) && !slices.ContainsFunc(advertised, open) {
		return errors.New("--listen-peer-urls does not include the port of the new URLs")
	}
	for _, raw := range advertised {
		host := hostOf(raw)
		// A pod's name may not resolve until the pod is ready.
		if slices.ContainsFunc(listed, func(old string) bool { return hostOf(old) == host }) {
			return nil
		}
		if err = lookUp(host); err == nil {
			break
		}
	}
	return err
}

func hostOf(raw string) string {
	if u, err := url.Parse(raw); err == nil {
		return u.Hostname()
	}
	return raw
}
