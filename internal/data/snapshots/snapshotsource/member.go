package snapshotsource

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ChooseMember returns the member to take a snapshot from. That is the named member, or the best member if name is empty. The argument see
// is the command that errors recommend for details.
func ChooseMember(c *model.Cluster, name, see string) (*model.Member, error) {
	var all []*model.Member
	var names []string
	for i := range c.Members {
		names = append(names, c.Members[i].Name)
		if m := &c.Members[i]; m.Live.Known() && m.Live.Value.Err == "" && (name == "" || m.Name == name) {
			all = append(all, m)
		}
	}
	if err := DeniedBy(c); len(all) == 0 && err != nil {
		return nil, fmt.Errorf("can't save a snapshot: %w", err)
	}
	// Without the workload, the settings for connecting are a guess.
	if i := slices.IndexFunc(c.Members, func(m model.Member) bool { return m.Live.Value.NotAsked }); len(all) == 0 && i >= 0 && !c.Wanted.Known() {
		return nil, fmt.Errorf("can't query %s: %s. See '%s'", c.Members[i].Name, c.Members[i].Live.Value.Err, see)
	}
	if name != "" && len(names) > 0 && !slices.Contains(names, name) {
		return nil, fmt.Errorf("%s has no member %s. The cluster has %s", c.Key.Argument(), name, plural.Enumerate(names))
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("no member of %s%s responds. See '%s'", c.Key.Argument(), map[bool]string{true: " with the name " + name}[name != ""], see)
	}
	if slices.ContainsFunc(all, func(m *model.Member) bool { return m.ClusterID.Value != all[0].ClusterID.Value }) {
		return nil, fmt.Errorf("the members belong to different clusters, so it is unclear whose data to save. Specify one member or endpoint. See '%s'", see)
	}
	if ahead, behind := c.Diverged(); ahead != nil && name == "" {
		return nil, fmt.Errorf("%s and %s serve different data, so it is unclear whose data to save. Specify one member with --member. See '%s'", ahead.Name, behind.Name, see)
	}
	all = slices.DeleteFunc(all, func(m *model.Member) bool { return name == "" && hasCorruptAlarm(c, m) })
	if len(all) == 0 {
		return nil, fmt.Errorf("alarm CORRUPT is raised for all members that respond, or the alarm names no member. "+
			"To save a member's data anyway, specify that member with --member. See '%s'",
			see)
	}
	all = slices.DeleteFunc(all, func(m *model.Member) bool { return name == "" && resultOf(c, m) == model.ComparisonDiffers })
	if len(all) == 0 {
		return nil, fmt.Errorf("the members that respond have other data than the majority. "+
			"To save a member's data anyway, specify that member with --member. See '%s'", see)
	}
	rank := func(m *model.Member) int {
		switch live := m.Live.Value; {
		case live.Learner:
			return 3
		case !live.Serves:
			return 2
		case live.Leader == m.ID.Value:
			return 1 // Avoid more load on the leader.
		default:
			return 0
		}
	}
	return slices.MinFunc(all, func(a, b *model.Member) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(b.Revision.Value, a.Revision.Value))
	}), nil
}

// resultOf returns the result of a member's last comparison. It returns an empty string if the member's data was never compared.
func resultOf(c *model.Cluster, m *model.Member) model.ComparisonResult {
	if last := c.LastComparison(m); last != nil {
		return last.Result
	}
	return ""
}

// IsDisputed reports whether a member's data may be wrong by the last comparison. A dispute covers all members, because a member that has joined since
// has a copy of disputed data.
func IsDisputed(c *model.Cluster, m *model.Member) bool {
	return resultOf(c, m) == model.ComparisonDiffers ||
		slices.ContainsFunc(c.Members, func(other model.Member) bool { return resultOf(c, &other) == model.ComparisonDisputed })
}

// hasCorruptAlarm reports whether any member has raised a CORRUPT alarm for m, or without a member ID. An alarm has no ID if etcd could not
// determine which member is corrupt.
func hasCorruptAlarm(c *model.Cluster, m *model.Member) bool {
	return slices.ContainsFunc(c.Members, func(other model.Member) bool {
		return slices.ContainsFunc(other.Live.Value.Alarms, func(a model.Alarm) bool {
			return a.Type == etcd.AlarmCorrupt && (a.MemberID == m.ID.Value || a.MemberID == "")
		})
	})
}

// ClientURLs returns the client URLs that the voters advertise, except for loopback addresses.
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

// DeniedBy returns the reason why a member or the API server has denied a status request. It returns nil if no request was denied.
func DeniedBy(c *model.Cluster) error {
	for i := range c.Members {
		if l := c.Members[i].Live.Value; l.Denied {
			return fmt.Errorf("%s denies access: %s", c.Members[i].Name, l.Err)
		} else if l.Forbidden {
			return fmt.Errorf("you lack permission to query %s: %s", c.Members[i].Name, l.Err)
		}
	}
	return nil
}

// PodsCanLogIn returns an error if our pods could not log in to the cluster. The pods get only the password that the workload names, never
// the user's password.
func PodsCanLogIn(c *model.Cluster) error {
	for i := range c.Members {
		if c.Members[i].Live.Value.NeedsLogin && c.Access.LoginSecret == "" {
			return fmt.Errorf("etcd requires a password, which a pod can get only from a Secret. To name the Secret, run: %s",
				advice.Kubectl("annotate").For(c.Key).With(v1alpha1.AnnotationPasswordSecret+"=SECRET/KEY"))
		}
	}
	return nil
}
