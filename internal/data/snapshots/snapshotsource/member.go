package snapshotsource

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ChooseMember returns the member to take a snapshot from: the one of that name, or else the best. see is the command that says why there is none.
func ChooseMember(c *model.Cluster, name, see string) (*model.Member, error) {
	var all []*model.Member
	for i := range c.Members {
		if m := &c.Members[i]; m.Live.Known() && m.Live.Value.Err == "" && (name == "" || m.Name == name) {
			all = append(all, m)
		}
	}
	if err := DeniedBy(c); len(all) == 0 && err != nil {
		return nil, fmt.Errorf("can't save a snapshot: %w", err)
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("no member of %s answers%s: see '%s'", c.Key.Argument(), map[bool]string{true: " by the name " + name}[name != ""], see)
	}
	if slices.ContainsFunc(all, func(m *model.Member) bool { return m.ClusterID.Value != all[0].ClusterID.Value }) {
		return nil, fmt.Errorf("the members belong to different clusters, so it is unclear whose data to save: name one member or endpoint; see '%s'", see)
	}
	if ahead, behind := c.Diverged(); ahead != nil && name == "" {
		return nil, fmt.Errorf("%s and %s serve different data, so it is unclear whose to save: name one with --member; see '%s'", ahead.Name, behind.Name, see)
	}
	all = slices.DeleteFunc(all, func(m *model.Member) bool { return name == "" && corrupt(c, m) })
	if len(all) == 0 {
		return nil, fmt.Errorf("alarm CORRUPT is raised for all members that answer, or names no member: to save the data of one nevertheless, name it with --member; see '%s'",
			see)
	}
	rank := func(m *model.Member) int {
		switch live := m.Live.Value; {
		case live.Learner:
			return 3
		case !live.Serves:
			return 2
		case live.Leader == m.ID.Value:
			return 1 // it has enough to do
		default:
			return 0
		}
	}
	return slices.MinFunc(all, func(a, b *model.Member) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(b.Revision.Value, a.Revision.Value))
	}), nil
}

// corrupt reports whether any member has raised alarm CORRUPT for m, or without an ID: then etcd could not tell which member is corrupt.
func corrupt(c *model.Cluster, m *model.Member) bool {
	return slices.ContainsFunc(c.Members, func(other model.Member) bool {
		return slices.ContainsFunc(other.Live.Value.Alarms, func(a model.Alarm) bool {
			return a.Type == etcd.AlarmCorrupt && (a.MemberID == m.ID.Value || a.MemberID == "")
		})
	})
}

// ClientURLs are those that the voters advertise, without those that only their own pods reach.
func ClientURLs(c *model.Cluster) []string {
	var urls []string
	for i := range c.Members {
		for _, listed := range c.Members[i].Live.Value.List {
			for _, raw := range listed.ClientURLs {
				u, err := url.Parse(raw)
				if err != nil || listed.Learner || isLoopback(u.Hostname()) {
					continue
				}
				urls = append(urls, raw)
			}
		}
	}
	slices.Sort(urls)
	return slices.Compact(urls)
}

func isLoopback(host string) bool {
	return host == "localhost" || strings.HasPrefix(host, "127.") || host == "::1"
}

// DeniedBy is why a member of the cluster has denied its status. Nil: none has.
func DeniedBy(c *model.Cluster) error {
	for i := range c.Members {
		if l := c.Members[i].Live.Value; l.Denied {
			return fmt.Errorf("%s denies access: %s", c.Members[i].Name, l.Err)
		}
	}
	return nil
}

// PodsCanLogIn returns why our pods could not log in to the cluster: they get only the password that the workload names, never the user's.
func PodsCanLogIn(c *model.Cluster) error {
	for i := range c.Members {
		if c.Members[i].Live.Value.NeedsLogin && c.Access.LoginSecret == "" {
			return fmt.Errorf("etcd asks for a password, which a pod can get only from a Secret: %s",
				advice.Kubectl("annotate").For(c.Key).With(v1alpha1.AnnotationPasswordSecret+"=SECRET/KEY"))
		}
	}
	return nil
}
