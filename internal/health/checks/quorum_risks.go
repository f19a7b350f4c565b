package checks

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A cluster that serves can be one ordinary event away from an outage. These checks find such risks: too few members, a quorum on
// one node or in one zone, and a node that is failing or cordoned. Two other hidden risks of serving members are reported here too. Some
// versions of etcd lose writes in a crash, and a wrong node clock makes Leases and certificates look expired.

// checkQuorumRisks reports all of these risks. It reports nothing if quorum is lost or the cluster is split.
func (ck *Checker) checkQuorumRisks() {
	// During an outage, future risks would distract from the repair.
	if ck.State.Quorum().State == tally.QuorumIsLost || ck.State.IsSplit() {
		return
	}
	// Endpoints show the version, but neither nodes nor a desired size.
	if ck.Cluster.Unmanaged == model.ByEndpoints {
		ck.checkUnsafeVersion()
		return
	}
	ck.checkPlacement()
	ck.checkUnsafeVersion()
	// If the cluster has joined a source cluster for a migration, that cluster's members vote too, so there are more than two voters.
	if n := ck.Cluster.Wanted.Or(0); n == 2 && ck.State.Len() == 2 && ck.CountSourceMembers() == 0 {
		ck.found.Add(finding.QuorumAtRisk, finding.Notice, "", "a cluster of two members cannot tolerate a failure: quorum is lost when either member stops", advice.Do("add a third member. Do not restart either member until then"))
	}
	ready := ck.State.CountReady()
	for _, m := range ck.State.Members() {
		n := m.Node.Value
		// A member that is down has a finding of its own.
		if !m.IsReady() {
			continue
		}
		if state, next := ck.advisor.Nodes.ExplainNodeTrouble(n); state != "" {
			ck.found.Add(finding.QuorumAtRisk, finding.Warning, m.Name, state+": the member may be stopped at any moment", next)
			ck.found.SetBrief(state)
		}
		// A finding about the member's Lease or heartbeat may already name the clock.
		if n.ClockAhead != 0 && !ck.earlier.HasFinding(func(f finding.Finding) bool {
			return f.Subject == m.Name && (f.IsAboutClock || f.Code == finding.HeartbeatInFuture)
		}) {
			ck.found.Add(finding.HeartbeatInFuture, finding.Notice, m.Name, facts.ClocksDiffer+facts.DescribeClock(n), advice.Do(remedy.SetClock(n)))
		}
		// A drain stops neither static pods nor etcd outside of pods. For ephemeral data, DataWithoutClaim reports the drain.
		evictable := ck.Cluster.Unmanaged != model.StaticPods && ck.Cluster.Unmanaged != model.NotInPods
		if n.Leaving && evictable && ready <= ck.State.Quorum().Needed && !ck.HasEphemeralData() {
			message := "node " + n.Name + " has been cordoned" + ck.DescribeDuration(n.LeavingSince) + ": a drain would stop the cluster, which has no member to spare"
			// Waiting can help a cluster of several voters. A single member never has a spare, so its downtime is only a notice.
			if ck.State.Quorum().Voters > 1 {
				ck.found.Add(finding.QuorumAtRisk, finding.Warning, m.Name, message, advice.Do("do not force any eviction. Stop the drain until all members serve", advice.Kubectl("uncordon", n.Name)))
			} else {
				ck.found.Add(finding.QuorumAtRisk, finding.Notice, m.Name, message, advice.Do("drain the node only when downtime is acceptable. "+
					"Check what else the drain requires", advice.Plugin("doctor --drain", n.Name)))
			}
		}
	}
}

// checkUnsafeVersion reports members of etcd 3.5.0 to 3.5.2, which can skip writes after a crash (etcd-io/etcd#13766).
func (ck *Checker) checkUnsafeVersion() {
	old := ck.SelectMembers(func(m model.Member) bool {
		version := m.PodState.Value.Etcd.Image
		if v, known := m.Version.Get(); known {
			version = "etcd:" + v
		}
		return strings.Contains(version, "3.5.") && phrase.Regexp(`etcd[\w-]*:v?3\.5\.[0-2](?:\D|$)`).MatchString(version)
	})
	if len(old) > 0 {
		verb := " run"
		if len(old) == 1 {
			verb = " runs"
		}
		ck.found.Add(finding.QuorumAtRisk, finding.Notice, "", phrase.JoinNames(old)+verb+" etcd 3.5.0 to 3.5.2: after a crash under load, a member can silently lack writes that the others have",
			ck.advisor.Pods.ChangeTemplate("upgrade to the newest patch release of 3.5"))
	}
}

// checkPlacement reports a node or a zone without which there is no quorum.
func (ck *Checker) checkPlacement() {
	nodes, zones := map[string][]string{}, map[string][]string{}
	voters := 0
	for _, m := range ck.State.Members() {
		if m.Vote == tally.VoteNone {
			continue
		}
		voters++
		if node := m.PodState.Value.Node; node != "" && m.PodState.Value.Phase == "Running" {
			nodes[node], zones[m.Node.Value.Zone] = append(nodes[node], m.Name), append(zones[m.Node.Value.Zone], m.Name)
		}
	}
	// One or two voters tolerate no failure wherever they run, so spreading them would not help.
	fatal := func(members []string) bool { return voters > 2 && voters-len(members) < model.Quorum(voters) }
	spread := func(over string) advice.Steps {
		if ck.Cluster.Key.Kind == model.KindEtcd {
			return ck.advisor.Pods.ChangeTemplate("spread the members over " + over + " with spec.schedulingConstraints of the Etcd resource")
		}
		return ck.advisor.Pods.ChangeTemplate("spread the members over " + over + " with a podAntiAffinity, and move one member at a time (use 'replace' if a " +
			"volume cannot move)")
	}
	for _, node := range phrase.SortedKeys(nodes) {
		if fatal(nodes[node]) {
			ck.found.Add(finding.QuorumAtRisk, finding.Notice, "", fmt.Sprintf("%d of %d members run on node %s, so a failure of that one node would break quorum: %s", len(nodes[node]), voters, node, strings.Join(nodes[node], ", ")), spread("nodes"))
			return
		}
	}
	// With fewer than three zones, no placement survives the loss of every single zone, so there is nothing to advise.
	for _, zone := range phrase.SortedKeys(zones) {
		if zone != "" && ck.Cluster.Zones > 2 && fatal(zones[zone]) {
			ck.found.Add(finding.QuorumAtRisk, finding.Notice, "", fmt.Sprintf("%d of %d members run in zone %s, so a failure of that one zone would break quorum: %s", len(zones[zone]), voters, zone, strings.Join(zones[zone], ", ")), spread("zones"))
		}
	}
}
