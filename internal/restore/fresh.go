package restore

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Fresh says that the cluster has never had data. Another cluster's data may then become its own, because nothing can be replaced by mistake.
func (v *View) Fresh() bool {
	return !v.Identified && !v.Druid && len(v.Data) > 0 &&
		!slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.State != v1alpha1.RestoreDataLost })
}

// PeersElsewhere are the members of the new cluster if no member's data is restored. Unless the cluster is fresh and its settings can be read, they have no
// peer URLs: the pods then derive some from the membership in the snapshot, and so refuse that of another cluster.
func (v *View) PeersElsewhere() []Peer {
	all := v.peers()
	for i := range all {
		switch {
		case !v.advertised():
		case v.Fresh():
			all[i].PeerURLs = v.Members[i].PeerURLs
		default:
			all[i].Advertised = v.Members[i].PeerURLs
		}
	}
	return all
}
