package agent

import (
	"cmp"
	"context"
	"maps"
	"time"
)

// listEvery is how often the EtcdMembers of the cluster are listed while they are needed.
const listEvery = 10 * time.Second

// peers tracks the other members of the cluster and their addresses.
type peers struct {
	*localMember
	// pods maps the names of the cluster's other EtcdMembers to their pod names. It is nil until the first list succeeds.
	pods     map[string]string
	listedAt time.Time
}

// refresh lists the EtcdMembers of the cluster, at most every listEvery.
func (p *peers) refresh(ctx context.Context) {
	if err := p.list(ctx); err != nil {
		p.log.V(1).Info("The other EtcdMembers are not known", "why", err.Error())
	}
}

func (p *peers) list(ctx context.Context) error {
	object, _ := p.core.seen()
	if object == nil || time.Since(p.listedAt) < listEvery {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	members, err := p.api.ListMembers(ctx)
	if err != nil {
		return err
	}
	p.listedAt = time.Now()
	pods, freeSpace := map[string]string{}, map[string]int64{}
	for _, m := range members {
		if m.Spec.ClusterRef == object.Spec.ClusterRef && m.Spec.PodName != p.pod {
			pods[m.Name] = m.Spec.PodName
			if v := m.Status.Volume; v != nil && v.Available != nil {
				freeSpace[string(m.Status.ID)] = v.Available.Value()
			}
		}
	}
	p.pods = pods
	p.finder.freeSpace.Store(&freeSpace)
	return nil
}

// find queries the other members for the member list. check is the validation result for this member's data, and may be nil.
func (p *peers) find(ctx context.Context, check *check) *cluster {
	p.refresh(ctx)
	return p.finder.find(ctx, p.addresses(check))
}

// isOnlyMember reports whether this member is known to be the only member.
func (p *peers) isOnlyMember(check *check) bool { return p.pods != nil && len(p.addresses(check)) == 0 }

// addresses returns the client URLs of all known other members, by name. The sources are the data itself, the last member list,
// --member-urls and the API, and a later source overrides an earlier one. etcd's --initial-cluster is used only for members that have no
// URLs otherwise.
func (p *peers) addresses(check *check) map[string][]string {
	all := map[string][]string{}
	if check != nil && check.survey != nil {
		for _, m := range check.survey.Members {
			if m.Name != "" && m.Name != p.command.Name && m.ID != check.survey.MemberID {
				all[m.Name] = m.ClientURLs
			}
		}
	}
	maps.Copy(all, p.record.get().Members)
	maps.Copy(all, p.command.MemberURLs)
	for name, urls := range p.command.InitialCluster {
		if u, err := p.command.ClientURLOf(urls[0]); err == nil && name != p.command.Name && all[name] == nil {
			all[name] = []string{u}
		}
	}
	for member, pod := range p.pods {
		name := pod
		if p.command.Name != p.pod {
			name = member
		}
		if urls := p.command.ClientURLs(p.pod, pod); urls != nil {
			all[name] = urls
		} else if _, ok := all[name]; !ok {
			all[name] = nil
		}
	}
	delete(all, p.command.Name)
	return all
}

// peerURLs returns another member's peer URLs, or nil if they cannot be derived.
func (p *peers) peerURLs(member string) []string {
	return p.command.PeerURLs(p.pod, cmp.Or(p.pods[member], member))
}
