// Package node reads the disk usage and the certificates of an etcd member that runs on this machine. The package changes nothing.
package node

import (
	"net"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Member returns the member that was queried at an address of this machine. The result is nil if there is no such member, or if that member
// cannot be distinguished from tunnels to other members.
func Member(c *model.Cluster) *model.Member {
	var here []*model.Member
	for i := range c.Members {
		if u, err := url.Parse(c.Members[i].Live.Value.Endpoint); err == nil && isLocalHost(u.Hostname()) {
			here = append(here, &c.Members[i])
		}
	}
	if len(here) > 1 {
		here = slices.DeleteFunc(here, func(m *model.Member) bool { return !strings.HasSuffix(m.Live.Value.Endpoint, ":2379") })
	}
	if len(here) != 1 {
		return nil
	}
	return here[0]
}

func isLocalHost(host string) bool {
	if ip, err := netip.ParseAddr(host); err == nil {
		return isLocalAddress(ip)
	}
	name, err := os.Hostname()
	return host == "localhost" || (err == nil && host == name)
}

func isLocalAddress(ip netip.Addr) bool {
	own, _ := net.InterfaceAddrs()
	return ip.IsLoopback() || slices.ContainsFunc(own, func(a net.Addr) bool { return strings.HasPrefix(a.String(), ip.String()+"/") })
}
