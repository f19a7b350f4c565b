package revise

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/quorum"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The stages write advice for pods, with kubectl and tasks. Tasks cannot stop static pods or services of a machine, and kubectl fails when
// the control plane's etcd is down. This file substitutes steps on the machines. Forcing a new cluster can lose writes, so the cases with a
// safer repair come first.

// adviseOnHosts overrides advice for members on hosts. The right manual procedure depends on all members, and on whether the API server
// still works.
func (rv *reviser) adviseOnHosts() {
	if !rv.IsOnHosts() || len(rv.Cluster.Members) == 0 {
		return
	}
	// If enough pods are ready and only the proof of a quorum is missing, the API server probably works.
	_, enoughReady := rv.count.IsOnlyUnproven()
	noAPIServer := rv.Cluster.Unmanaged == model.StaticPods && rv.state.Quorum.State != tally.QuorumHeld && !enoughReady
	for i := range rv.findings {
		f := &rv.findings[i]
		// m stays zero for a finding about the whole cluster.
		var m model.Member
		if k := slices.IndexFunc(rv.state.Members, func(m tally.Member) bool { return m.Name == f.Subject }); k >= 0 {
			m = *rv.state.Members[k].Member
		}
		next := f.Steps
		outage := (f.Code == finding.QuorumUnknown || f.Code == finding.QuorumLost) && f.Severity == finding.Critical
		silent := f.Code == finding.MemberNotServing && m.Live.Value.Err != "" && !m.PodState.Known()
		switch {
		case outage && rv.describeFirstRepair() != "":
			next = advice.Do("keep all data. Do not force a new cluster. Instead, " + rv.describeFirstRepair() + ", as the findings below say. " +
				"Check the other machines for the same problem, and then run doctor again")
		case outage && rv.isOnlyEndpointSilent():
			next = advice.Do("do not change anything yet. This may be one broken member of a cluster that still serves requests. " +
				"Pass the URLs of all members to --endpoints, including members that are gone")
		case f.Code == finding.ClusterSplit:
			next = rv.advisor.HostRecovery.ReuniteHosts()
		case f.Code == finding.QuorumLost && !rv.count.IsNew && !rv.count.CanComeBack():
			// Forcing is not offered for a cluster that has never formed, or whose members can come back with their data.
			next = rv.advisor.HostRecovery.RegainQuorum()
		case f.Code == finding.QuorumUnknown && f.Severity == finding.Critical && rv.isNothingServing():
			next = advice.Lead("check on each machine whether the member serves requests. ",
				advice.Lead("Continue only if no member does. In that case, ", rv.advisor.HostRecovery.RegainQuorum()).Later())
		case noAPIServer && f.Code == finding.QuorumUnknown && rv.count.IsUnexplained:
			next = rv.askOnHosts()
		case noAPIServer && f.Steps.Has(advice.ReadsLog):
			read := cmp.Or(rv.advisor.Hosts.DescribeHosts().ReadLog(rv.advisor.Hosts.DescribeHost(m)), "crictl logs $(crictl ps -a -q --name '^etcd$' | head -1) 2>&1")
			next = advice.Lead("the API server needs etcd's quorum, so read the log as root on the member's node, for example with 'crictl logs'", advice.Steps{manual.Do("Let doctor evaluate the log:", advice.Program(read).Pipe(advice.Plugin("doctor -f -").OnNode()))})
		case f.Code == finding.MemberNotServing && rv.mayBeLastSurvivor(m):
			// The logs of a minority cannot prove that quorum is lost, so the member's own finding must offer the recovery.
			next = advice.Lead("the member's peers do not respond, so check their machines and the network; ", rv.advisor.HostRecovery.RegainQuorum())
		case silent:
			// The member does not respond, and has no pod that could show why.
			next = advice.Lead(rv.advisor.Hosts.ReadHostLog(m), rv.advisor.Membership.RemoveHost(m)).That(advice.OnMachine)
		case f.Code == finding.NodeLost && rv.Cluster.Unmanaged == model.NotInPods:
			next = next.Then(rv.advisor.Membership.RemoveHost(m))
		case f.Code == finding.MemberWithoutPod, f.Code == finding.MemberUnstarted:
			next = advice.Lead("start the member. Do not restart any other member until this member runs", rv.advisor.Membership.RemoveHost(m))
		}
		f.Steps = next
	}
}

// adviseOnUnseenPods overrides the steps for machines if the members run in pods. The paths in their logs do not exist on a node, and the
// repair depends on the workload.
func (rv *reviser) adviseOnUnseenPods() {
	namespace, found := rv.FindUnseenPods()
	if !found {
		return
	}
	doctor := advice.Plugin("doctor").In(namespace)
	if namespace == "" {
		doctor = doctor.With("-A")
	}
	for i, f := range rv.findings {
		if f.Steps.Has(advice.DiscardsData | advice.StartsCluster | advice.OnMachine) {
			rv.findings[i].Steps = advice.Do("the members run in pods. Do not delete anything. Get the commands for the repair from their Kubernetes cluster", doctor)
		}
	}
}

// askOnHosts says how to learn about the quorum without an API server.
func (rv *reviser) askOnHosts() advice.Steps {
	// The state of every voter is known, so a query would add nothing.
	if rv.state.Quorum.Unknown == 0 {
		return advice.Do("keep all data, and resolve what keeps the members from serving, as the findings below say")
	}
	where, command := rv.advisor.Connection.BuildMemberCommand("doctor", "--live")
	return advice.Lead(quorum.FindUnknown, advice.Steps{manual.Do("Query the members"+where+":", command)})
}

// isOnlyEndpointSilent reports whether only one URL was queried, without success. Do not force a new cluster on that evidence.
func (rv *reviser) isOnlyEndpointSilent() bool {
	members := rv.Cluster.Members
	return len(members) == 1 && !members[0].PodState.Known() && rv.MemberList() == nil && rv.isNothingServing()
}

// isNothingServing reports whether members were reached and none serves. It returns false if a member has denied access, because that member may
// still serve.
func (rv *reviser) isNothingServing() bool {
	members := rv.Cluster.Members
	reached := slices.ContainsFunc(members, func(m model.Member) bool { return m.Live.Value.Reached })
	return reached && !rv.IsAnyServing && !slices.ContainsFunc(members, func(m model.Member) bool { return m.Live.Value.Refused || m.Live.Value.Denied })
}

// describeFirstRepair names the repair of a fault that keeps members down, and that would also keep a new cluster down. It returns an empty
// string if no such fault is known.
func (rv *reviser) describeFirstRepair() string {
	logsExpiry := func(m model.Member) bool {
		d := rv.diagnoser.Diagnose(m)
		return d.Name == diagnosis.CertificateExpired && !rv.HasMember(rv.diagnoser.IsDataGone) // The certificate can be a client's.
	}
	full := func(m model.Member) bool {
		v := m.Volume.Value
		// A disk with less than 1% free explains the outage only if the member on that disk is down.
		return v.AvailableKnown && v.Available < v.Capacity/100 && !rv.CanRespond(m)
	}
	switch {
	case rv.HasMember(rv.HasInvalidCertificate), rv.HasMember(logsExpiry):
		return "first renew the certificates"
	case rv.HasMember(full):
		return "first free space on the disk"
	}
	return ""
}

// mayBeLastSurvivor reports whether there are only the logs of a minority, and this member is still trying to reach peers at the end of its
// log.
func (rv *reviser) mayBeLastSurvivor(m model.Member) bool {
	if !rv.HasOnlyLogs() || rv.state.Quorum.State != tally.QuorumIsUnknown || !facts.IsSeekingLeader(m) || rv.Cluster.PartlyRead {
		return false
	}
	others := rv.SelectOthers(m, func(o model.Member) bool { return len(o.Logs) > 0 })
	minority := len(others) == 0 || len(others)+1 < model.Quorum(rv.Size())
	// If another member's log does not end without a leader, a quorum may exist, and this member may only be cut off.
	someLed := slices.ContainsFunc(others, func(o model.Member) bool { return !facts.IsSeekingLeader(o) })
	return minority && !someLed && rv.diagnoser.Diagnose(m).IsAboutPeers() && len(diagnosis.ListMissedPeers(m)) > 0
}
