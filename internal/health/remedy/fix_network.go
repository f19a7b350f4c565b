package remedy

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the fixes for DNS names, ports and addresses. The member that logs such an error is often not at fault, so the fixes consider
// whether a peer needs the repair.

// networkFixes has the fixes for members that cannot reach each other.
type networkFixes struct {
	*facts.Facts
	diagnoser    *diagnosis.Diagnoser
	commands     *Commands
	originalData *OriginalData
	failingPods  *FailingPods
}

// fixConnectivity returns a fix for a member that cannot reach its peers. If the peers do not run, the member needs no repair.
func (nf *networkFixes) fixConnectivity(otherwise string) fix {
	return func(d diagnosis.Diagnosis) advice.Steps {
		// Reconnecting a member can destroy writes that only this member has, so that warning replaces the repair of the network.
		if keep := nf.originalData.keepLaterWrites(d.Member); keep != nil {
			return keep
		}
		if leave := nf.waitForOthers(d); leave != nil {
			return leave
		}
		return nf.originalData.saveNewest().Do(otherwise + ". Keep all volumes").That(advice.IsGeneric)
	}
}

// publishNames is the fix for members' names that do not resolve. By default, a Service publishes only ready pods, but etcd needs the names
// to become ready.
func (nf *networkFixes) publishNames(d diagnosis.Diagnosis) advice.Steps {
	const dns = "check the cluster's DNS and domain, and "
	if other := nf.findOtherNamespace(d); other != "" {
		return advice.Do("keep all volumes. The peer URLs name namespace " + other + ", but the pods run in " + nf.Cluster.Key.Namespace + ". Correct the URLs in the template. " +
			"Data from that namespace also stores the old URLs, and then needs a new member list, as 'explain QuorumLost' describes").That(advice.ChangesTemplate)
	}
	if pod := nf.findBarePodName(d); pod != "" {
		return advice.Do("keep all volumes. The peer URLs name only the pod, as in " + pod + ", but DNS knows a pod only as " + pod + "." + nf.Cluster.Access.Service +
			". Correct the URLs in the template. A member that has started once also stores the old URLs, as 'explain QuorumLost' describes").That(advice.ChangesTemplate)
	}
	if phrase.Regexp(`lookup \S+.*i/o timeout`).MatchString(d.Quote.Text) { // The name may well exist.
		return nf.fixConnectivity("the DNS server does not respond. Let the pods reach DNS and each other: check the network policies first, and then the cluster's DNS")(d)
	}
	// Detail is set only if Bitnami's start script has complained about the Service. That can also happen if unready pods are published.
	if nf.Cluster.Access.PublishesUnready && d.Detail == "" {
		return nf.fixConnectivity(dns + "that the peer URLs name Service " + nf.Cluster.Access.Service + ", which publishes unready pods already. " +
			"Also check that the Service's selector matches the pods")(d)
	}
	// The patch is offered only for a plain StatefulSet, because etcd-druid manages its own Service.
	// If too many peers are down, their absence can explain the missing names, and fixConnectivity advises waiting for those peers instead.
	if service := nf.Cluster.Access.Service; service != "" && nf.Cluster.Key.Kind == model.KindStatefulSet && nf.waitForOthers(d) == nil {
		change, fields := dns+"let the headless Service publish pods that are not ready", ""
		if d.Detail != "" { // Bitnami's script counts the addresses.
			// A dual-stack Service has two addresses for each pod, so the count would not match the number of members.
			change, fields = "let the headless Service have one address for each pod, ready or not", `,"ipFamilyPolicy":"SingleStack"`
		}
		return advice.Do("keep all volumes; "+change, nf.commands.Kubectl("patch service", service).With("-p", `{"spec":{"publishNotReadyAddresses":true`+fields+`}}`))
	}
	return nf.fixConnectivity(dns + "that the headless Service exists with publishNotReadyAddresses: true")(d)
}

// findOtherNamespace returns the namespace in which a member looks up its own Service, unless that is the cluster's namespace.
func (nf *networkFixes) findOtherNamespace(d diagnosis.Diagnosis) string {
	name := phrase.Regexp(`lookup [\w-]+\.([\w-]+)\.([\w-]+)\.svc\b`).FindStringSubmatch(d.Quote.Text)
	if name == nil || name[1] != nf.Cluster.Access.Service || name[2] == nf.Cluster.Key.Namespace || nf.CanServe() {
		return ""
	}
	return name[2]
}

// findBarePodName returns the pod whose name a member looks up without the name of the Service, or an empty string.
func (nf *networkFixes) findBarePodName(d diagnosis.Diagnosis) string {
	name := phrase.Regexp(`lookup ([\w-]+)[ :]`).FindStringSubmatch(d.Quote.Text)
	if name == nil || nf.Cluster.Access.Service == "" || !nf.HasMember(func(m model.Member) bool { return m.Pod == name[1] }) {
		return ""
	}
	return name[1]
}

// waitForOthers returns the advice to leave a member alone that only lacks a quorum. It returns nil if stopped, hung or empty peers
// do not explain the failure. The caller then advises its own fix.
func (nf *networkFixes) waitForOthers(d diagnosis.Diagnosis) advice.Steps {
	down := nf.SelectOthers(d.Member, func(o model.Member) bool {
		// Members that fail for the same cause do not count as down. Otherwise each would be told to wait for the others, and none would be
		// fixed.
		isDown := nf.diagnoser.IsStopped(o) || (nf.diagnoser.MayHang(o) && !nf.diagnoser.Diagnose(o).IsAboutPeers())
		return nf.HasEmptyClaim(o) || nf.diagnoser.HasNoData(o) || (isDown && nf.diagnoser.Diagnose(o).Name != d.Name)
	})
	// The count includes this member, because the question is whether fixing this member and those with the same fault would give a quorum. A
	// serving peer proves a quorum, whatever the count says.
	if len(down) == 0 || nf.Size()-len(down) >= model.Quorum(nf.Size()) || nf.IsQuorumProvenWithout(d.Member) {
		return nil
	}
	const leave = "do not change this member or its data. The member is only waiting for a quorum"
	// A member that cannot return with its data has its own advice.
	down = slices.DeleteFunc(down, func(o model.Member) bool { return nf.HasEmptyClaim(o) || nf.diagnoser.CannotReturn(o) })
	if len(down) == 0 || nf.diagnoser.IsQuorumDataLost() {
		return advice.Do(leave).That(advice.Waits)
	}
	return waitFor(leave+", so bring back "+phrase.JoinNames(down), down)
}

// freePort is the fix for a port that is in use. It does not offer another port, because peers and clients know the current port.
func (*networkFixes) freePort(d diagnosis.Diagnosis) advice.Steps {
	return advice.Do("on " + phrase.NameNode(d.Member) + ", stop the process that listens on " + d.Detail + ", which is often an older etcd (see ss -ltnp). " +
		"Do not change the data or the ports")
}

func (nf *networkFixes) fixListenAddress(d diagnosis.Diagnosis) advice.Steps {
	if nf.IsOnHosts() {
		return advice.Do("on " + phrase.NameNode(d.Member) + ", check which of etcd's listen URLs resolves to " + d.Detail + ", and correct a wrong URL or DNS record. " +
			"Only if the node had that address before, and no other machine has the address now, give the address back to the node. " +
			"Alternatively, put the new address into etcd's manifest, certificates and peer URL ('etcdctl member update'). Keep the data")
	}
	return nf.failingPods.editPods(d, "listen on 0.0.0.0 or the pod's own IP, and not on "+d.Detail)
}

// fixListedAddress is the fix for a server of k3s or RKE2 that is not in the member list. A reset drops all other members, so it is offered
// only for a single member.
func (nf *networkFixes) fixListedAddress(d diagnosis.Diagnosis) advice.Steps {
	// The diagnosis AddressChanged is made by the same pattern, so the quoted line matches.
	said := phrase.Regexp(diagnosis.NotListedPattern).FindStringSubmatch(d.Quote.Text)
	list, name, url := strings.Fields(said[1]), said[2], said[3]
	i := slices.IndexFunc(list, func(entry string) bool { return strings.HasPrefix(entry, name+"=") })
	if i < 0 {
		return advice.Do("keep the member's data, and compare the server's name and address with the member list. If they have changed, change them back. " +
			"If the member was removed, join the server to the cluster again")
	}
	back := advice.Do("the server's address has changed from " + strings.TrimPrefix(list[i], name+"=") + " to " + url + ". Keep the data, and change the address back")
	if len(list) > 1 {
		return back.Do("Alternatively, while the other servers have quorum, remove this server's node and join the server again. Do not reset the cluster").
			That(advice.Prohibits)
	}
	program := "k3s"
	if nf.Distribution() == distribution.RKE2 {
		program = "rke2"
	}
	return back.Do("Alternatively, because this is the only member, stop the service, run the following command, and start the service again. "+
		"We have not tested this command",
		advice.Program(program+" server --cluster-reset")).That(advice.StartsCluster)
}
