package restore

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

func (m *Member) podName() string { return cmp.Or(m.PodName, m.Name) }

// LayoutOf is where a member will look for its data on its new volumes.
func (v *View) LayoutOf(member string) (Layout, error) {
	var all []safety.MemberLayout
	pod := member
	for _, m := range v.All() {
		known := safety.MemberLayout{Pod: m.podName(), Declared: m.Declared}
		if d := DataOf(v.Data, m.Name); d != nil && (d.DataPath != "" || d.WALPath == "") { // a WAL alone does not show the data directory
			known.Found, known.LogMissing = model.DataLayout{Data: d.DataPath, WAL: d.WALPath}, !usable(d) && d.WALPath == ""
		}
		if known.LogMissing && len(m.Claims) > 1 {
			known.Found = model.DataLayout{} // the log may belong on the other claim
		}
		if all = append(all, known); m.Name == member {
			pod = known.Pod
		}
	}
	l, err := safety.LayoutOf(pod, all)
	return Layout{Data: l.Data, WAL: l.WAL}, err
}

// unlocated refuses unless the directories of all members are known. A member that finds no data would found an empty cluster.
func (v *View) unlocated() *roll.Decision {
	for _, m := range v.Members {
		if _, err := v.LayoutOf(m.Name); err != nil {
			return refuse(11, v1alpha1.TaskReasonDataDirNotKnown, "the directories of %s are unknown: %v: %s", m.Name, err, safety.DeclareLayout)
		}
	}
	return nil
}

// peers are the members of the new cluster, without peer URLs.
func (v *View) peers() (all []Peer) {
	for _, m := range v.Members {
		p := Peer{Name: m.Name}
		if m.podName() != m.Name {
			p.Pod = m.podName()
		}
		all = append(all, p)
	}
	return all
}

// advertised says that the settings of all members have peer URLs, and that no two share one. These are what the pods listen for now, while a stored
// membership can be from before a change of port or scheme.
func (v *View) advertised() bool {
	var all []string
	for _, m := range v.Members {
		if len(m.PeerURLs) == 0 || slices.ContainsFunc(m.PeerURLs, func(u string) bool { return slices.Contains(all, u) }) {
			return false
		}
		all = append(all, m.PeerURLs...)
	}
	return true
}

// Peers are the members of the new cluster: the present ones, with the peer URLs of their settings, or else of the source's membership. ok is false if
// a member's follow from neither.
func (v *View) Peers(source *v1alpha1.RestoreData) (all []Peer, ok bool) {
	var voters []Peer
	for _, voter := range source.Voters {
		voters = append(voters, Peer{Name: voter.Name, PeerURLs: voter.PeerURLs})
	}
	all = v.peers()
	for i := range all {
		if all[i].PeerURLs = v.Members[i].PeerURLs; !v.advertised() {
			all[i].PeerURLs = URLsOf(all[i].Name, all, voters)
		}
		if len(all[i].PeerURLs) == 0 {
			return nil, false
		}
	}
	return all, true
}
