package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members on hosts, such as the members of a control plane, are repaired by hand. This file chooses the procedure, and package manual has
// the steps.

// DescribeHost converts a member to the input of package manual.
func (adv *Advisor) DescribeHost(m model.Member) manual.Member {
	p, l := m.PodState.Value, m.Live.Value
	h := manual.Member{Host: p.Host, Node: cmp.Or(p.Node, m.Node.Value.Name), ID: m.ID.Value, Address: m.Address}
	h.Name = cmp.Or(h.Name, m.ListedAs)
	h.Serves = l.Serves || (adv.CanRespond(m) && (p.Etcd.Ready || !m.PodState.Known()))
	if adv.Cluster.Unmanaged == model.StaticPods {
		h.Pod = m.Pod
	}
	// A member that does not serve can have an outdated member list.
	list := l.List
	if !l.Serves {
		list = adv.MemberList()
	}
	i := slices.IndexFunc(list, func(e model.Listed) bool { return e.ID == h.ID || strings.Join(e.PeerURLs, ",") == h.PeerURLs })
	if i >= 0 {
		h.Name, h.ID = cmp.Or(h.Name, list[i].Name), list[i].ID
		if !slices.Contains(list[i].PeerURLs, "http://localhost:2380") { // That URL is the default of a restore, and not the member's own.
			h.PeerURLs = strings.Join(list[i].PeerURLs, ",")
		}
	}
	// Without known peer URLs, the member may be in the list without having been recognized.
	h.Removed = i < 0 && list != nil && h.PeerURLs != ""
	if adv.Cluster.Unmanaged == model.ByEndpoints {
		h.ClientURLs = cmp.Or(l.Endpoint, h.ClientURLs)
		if i >= 0 && (h.ClientURLs == "" || l.Endpoint == distribution.LocalEndpoint) { // The user may take the steps on another machine.
			h.ClientURLs = strings.Join(list[i].ClientURLs, ",")
		}
	}
	return h
}

// DescribeHosts converts the cluster to the input of package manual, including members that only the member list shows.
func (adv *Advisor) DescribeHosts() manual.Cluster {
	c := manual.Cluster{Distribution: adv.Distribution(), Namespace: adv.Cluster.Key.Namespace, Endpoints: adv.joinEndpoints(), Route: adv.Route}
	if via := adv.Connection; via.Endpoints != "" {
		c.Flags, c.EtcdctlFlags = via.Flags, manual.TLSFlags(via.CA, via.Cert, via.Key)
		if via.User != "" {
			c.EtcdctlFlags += " --user " + advice.Quote(via.User)
		}
	}
	for _, m := range adv.Cluster.Members {
		h := adv.DescribeHost(m)
		c.Members = append(c.Members, h)
		// The plugin finds a distribution's certificates at their usual paths. Only other paths need flags.
		if found := c.Distribution != nil && h.CA == c.Distribution.CA; !found && c.Flags == "" {
			c.Flags = manual.TLSFlags(h.CA, h.Cert, h.Key)
		}
	}
	usesTLS := slices.ContainsFunc(c.Members, func(m manual.Member) bool { return strings.HasPrefix(m.ClientURLs, "https:") })
	// If the paths are unknown, the commands get placeholders for the user to fill in.
	if usesTLS && adv.Connection.Endpoints == "" && c.Distribution == nil {
		c.Flags = cmp.Or(c.Flags, manual.TLSFlags("CA_FILE", "CERT_FILE", "KEY_FILE"))
		c.EtcdctlFlags = c.Flags
	}
	for _, e := range adv.MemberList() {
		if !slices.ContainsFunc(c.Members, func(m manual.Member) bool { return m.ID == e.ID }) {
			c.Members = append(c.Members, manual.Member{ID: e.ID, Host: model.Host{Name: e.Name, PeerURLs: strings.Join(e.PeerURLs, ",")}})
		}
	}
	return c
}

const inOrder = "Follow these steps in order, and stop if a command fails"

// rejoinHost returns the procedure that gives a member the data of the serving members.
func (adv *Advisor) rejoinHost(m model.Member) advice.Steps {
	c, h := adv.DescribeHosts(), adv.DescribeHost(m)
	for i, o := range adv.Cluster.Members {
		// Without a member list, only the log shows that a member was removed already, and must not be removed again.
		if adv.MemberList() == nil && adv.diagnoser.Diagnose(o).Name == diagnosis.MemberRemoved {
			c.Members[i].Removed = true
		}
		if o.Name == m.Name {
			h = c.Members[i]
		}
	}
	return advice.Lead("let this member rejoin with the data of the other members. Do not restart any other member. "+inOrder, c.Rejoin(h))
}

// RemoveHost continues a sentence with how to remove a member whose machine does not come back. It returns nil without a quorum, which the
// removal needs.
func (adv *Advisor) RemoveHost(m model.Member) advice.Steps {
	serving := adv.SelectOthers(m, func(o model.Member) bool { return adv.DescribeHost(o).Serves })
	// Responses are better evidence than readiness. If one member proves the quorum, members that could not be queried are assumed to serve.
	if adv.MemberList() != nil {
		serving = adv.SelectOthers(m, func(o model.Member) bool { return adv.IsAnyServing && (o.Live.Value.Serves || o.Live.Value.NotAsked) })
	}
	if len(serving) < model.Quorum(adv.CountVoters()) {
		return nil
	}
	return advice.Lead(". Only if the machine is permanently lost, remove its member before you add another member", adv.DescribeHosts().Remove(adv.DescribeHost(m)))
}

// restoreHost returns the procedure for the only known member, whose data is unusable.
func (adv *Advisor) restoreHost(m model.Member) advice.Steps {
	const others = "find out whether other members serve ('etcdctl endpoint health', on their machines)"
	c := adv.DescribeHosts()
	steps := c.Restore(adv.DescribeHost(m))
	first := "no other member has the data. Do not delete anything. Restore a snapshot. "
	switch {
	case len(m.PodState.Value.PeerNames()) > 1 || adv.diagnoser.Diagnose(m).Name != diagnosis.DataDamaged:
		// The flags name peers, or the error is about membership. A cluster may then run elsewhere, and a restore would create a second one.
		return advice.Lead("keep the member's data, and "+others+". If no other member serves, see 'explain QuorumLost'. Only if the other members serve, ", adv.rejoinHost(m))
	case (adv.Offline || m.PodState.Source == model.SourceLog) && !m.PodState.Value.Alone:
		first = "do not delete anything. The first member's flags never name members that joined later, so restore a snapshot only if you know that there " +
			"are no other members. "
		steps = slices.Insert(steps, 0, c.AskOthers(". If any other member exists and is not permanently lost, STOP after this step, because the next steps "+
			"would create a second cluster"))
	}
	return advice.Lead(first+inOrder, steps)
}

// askOthers returns the advice to query the other members before anything is restored. It returns nil unless etcd files say nothing about
// some member.
func (adv *Advisor) askOthers() advice.Steps {
	unseen := func(m model.Member) bool { return !m.PodState.Known() && (!m.Live.Known() || m.Live.Value.NotAsked) }
	if !adv.IsFromEtcdFiles() || !adv.HasMember(unseen) {
		return nil
	}
	return advice.Lead("keep the member's data. Do not restore anything, because the cluster has other members, which may still serve requests", advice.Steps{adv.DescribeHosts().AskOthers(", which gives the next steps")})
}

// RegainQuorum returns the advice for members on hosts that have lost quorum.
func (adv *Advisor) RegainQuorum() advice.Steps {
	members, repairs := adv.Cluster.Members, adv.DescribeHosts()
	sound := slices.DeleteFunc(slices.Clone(members), adv.diagnoser.IsDataGone)
	switch {
	case len(members) == 1 && len(sound) == 0:
		return adv.restoreHost(members[0])
	case len(sound) == 0:
		return advice.Lead("no member has intact data. Do not delete anything. Restore a snapshot. "+inOrder, repairs.Restore(adv.DescribeHost(members[0])))
	case len(members) == 1 && !adv.mayLackPeers(members[0]):
		// A single member with intact data waits for no other member, so forcing a new cluster would not help.
		return advice.Do("keep the member's data, and follow the findings below to make the member serve again")
	}
	next := "bring the other members back with their own data, which loses nothing. Only if too many members are permanently lost, force a new cluster from "
	if len(sound) < model.Quorum(len(members)) {
		next = "too few members have data to restore quorum, so force a new cluster from "
	}
	// Prefer the members that still run, unless only one member has data. Name a member only if there is no choice or all raft indexes are
	// known, because a member that lags would lose writes.
	left := slices.DeleteFunc(slices.Clone(sound), func(m model.Member) bool { return !adv.CanRespond(m) && len(sound) > 1 })
	from, name := manual.Member{}, "the remaining member (if several remain, choose the member whose log shows the highest raft term and index)"
	ranked := len(left) == 1 || !slices.ContainsFunc(left, func(m model.Member) bool { return !m.RaftIndex.Known() })
	if len(left) > 0 && ranked {
		newest := slices.MaxFunc(left, func(a, b model.Member) int { return cmp.Compare(a.RaftIndex.Value, b.RaftIndex.Value) })
		from, name = adv.DescribeHost(newest), newest.Name
	}
	next += name + ". Writes that have not reached that member are lost. etcd also drops the last writes that the member has not recorded as committed. " +
		"The rescue command finds those writes in a copy of the data that you make beforehand. " + inOrder
	if adv.Distribution() == nil {
		next += ". With k3s or RKE2, use 'server --cluster-reset' in place of etcd's flag"
	}
	return advice.Lead(next, repairs.Force(from))
}

// mayLackPeers reports whether the only member that is known may wait for others.
func (adv *Advisor) mayLackPeers(m model.Member) bool {
	if list := adv.MemberList(); list != nil {
		return len(list) > 1
	}
	return !m.PodState.Known() || adv.diagnoser.IsMissingPeers(m) || adv.diagnoser.Diagnose(m).Name == diagnosis.PeersUnreachable
}

// ReuniteHosts returns the procedure for machines that serve as several clusters.
func (adv *Advisor) ReuniteHosts() advice.Steps {
	c := adv.DescribeHosts()
	c.Chosen = true
	steps := append(c.SaveEach(), c.Restore(manual.Member{})...)
	return advice.Lead("do not delete anything until you know which cluster has the real data. "+
		"Save the data of every cluster, choose one cluster, and join the other members to that cluster. "+inOrder, steps)
}

// ReadHostLog says how to read etcd's log on the member's machine.
func (adv *Advisor) ReadHostLog(m model.Member) string {
	if command := adv.DescribeHosts().ReadLog(adv.DescribeHost(m)); command != "" {
		return "read etcd's log on the member's node, or pipe the log to 'doctor -f -' (" + command + ")"
	}
	return "read etcd's log on the member's node with 'crictl logs' or 'journalctl -u etcd', or pipe the log to 'doctor -f -'"
}

// locateHostSettings says where etcd's flags, probes and resources are set on a machine.
func (adv *Advisor) locateHostSettings() string {
	switch adv.Distribution() {
	case distribution.K3s:
		return "/etc/rancher/k3s/config.yaml (etcd-arg)"
	case distribution.RKE2:
		return "/etc/rancher/rke2/config.yaml (etcd-arg, control-plane-*), from which RKE2 writes the manifest"
	case distribution.K0s:
		return "k0s.yaml (spec.storage.etcd.extraArgs)"
	case distribution.Talos:
		return "the machine configuration (cluster.etcd)"
	case distribution.OpenShift:
		return "etcd/cluster, if OpenShift's operator offers the setting (the operator reverts edits of the manifest)"
	case distribution.Kubeadm:
		return "/etc/kubernetes/manifests/etcd.yaml"
	}
	return "etcd's manifest or service"
}

// DescribeHostRenewal says how a distribution reissues etcd's certificates. It returns an empty string for kubeadm and for unknown
// distributions.
func (adv *Advisor) DescribeHostRenewal() string {
	switch d := adv.Distribution(); d {
	case distribution.K3s, distribution.RKE2:
		return "stop the server, run '" + strings.ToLower(d.Name) + " certificate rotate --service etcd', and start the server again"
	case distribution.K0s:
		return "k0s issues the certificates on a restart"
	case distribution.Talos:
		return "Talos issues the certificates on a reboot"
	case distribution.OpenShift:
		return "OpenShift issues them when you delete the node's Secrets etcd-peer-* and etcd-serving-* in openshift-etcd"
	}
	return ""
}

// PromoteLearner returns the advice for a member that does not vote yet. etcd never promotes a learner automatically.
func (adv *Advisor) PromoteLearner(m model.Member) advice.Steps {
	d := adv.Distribution()
	// Operators, tasks, the agent and distributions promote their own learners. kubeadm does so only while 'kubeadm join' runs.
	managed := (d != nil && d != distribution.Kubeadm) || adv.Cluster.Set.Value.Owner != "" || len(adv.Cluster.MemberTasks) > 0
	if managed || adv.CanRejoinAutomatically(m) || m.Published.Source == model.SourceAgent || adv.Cluster.Unmanaged == model.NotInPods {
		return advice.Do("wait until the learner has caught up and is promoted. Do not restart any other member until then")
	}
	const text = "do not restart any other member. Unless a join is still running, the learner will not be promoted automatically"
	if adv.IsOnHosts() {
		return advice.Lead(text, adv.DescribeHosts().Promote(adv.DescribeHost(m)))
	}
	return advice.Do(text+". Promote the learner through a voter, which refuses until the learner has caught up", advice.Etcdctl("member promote", m.ID.Or("ID")))
}
