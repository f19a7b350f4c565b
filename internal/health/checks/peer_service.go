package checks

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// checkPeerService reports that the Service in the peer URLs is missing, or selects no member. The members keep their quorum over open
// connections, so ready pods hide this fault until a pod restarts.
func (ck *Checker) checkPeerService() {
	const effect = ": the peer URLs need that Service, so a member that restarts cannot find its peers"
	if name := ck.Cluster.UnmatchedPeerService; name != "" {
		ck.found.Add(finding.PeerServiceMissing, finding.Warning, "", "the selector of Service "+name+" matches none of the members' pods"+effect,
			advice.Do("do not restart any pod. Correct the selector so that it matches the labels of the members' pods, "+
				"and make the same change in your chart or manifests", ck.advisor.Commands.Kubectl("edit service", name)))
		ck.found.SetBrief("Service " + name + " selects no member")
	}
	name := ck.Cluster.MissingPeerService
	if name == "" {
		return
	}
	state := " does not exist"
	if ck.Offline {
		state = " is not among the Services in the files"
	}
	ck.found.Add(finding.PeerServiceMissing, finding.Warning, "", "Service "+name+state+effect,
		advice.Do("do not restart any pod. Create Service "+name+" again, with clusterIP: None, publishNotReadyAddresses: true and a selector for the members' pods"))
	ck.found.SetBrief("Service " + name + " is missing")
}
