package checks

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// An upgrade or a change of peer TLS reaches one member at a time, and can stop halfway while all members serve. These checks report such
// unfinished changes, including an unfinished upgrade of the agents or the controller.

// checkMixedSettings compares the etcd version and the peer TLS setting of the members.
func (ck *Checker) checkMixedSettings() {
	versions, tls := map[string][]string{}, map[bool][]string{}
	for _, m := range ck.State.Members() {
		// The values of such a member may be from before the change.
		if m.Vote == tally.VoteUnknown {
			continue
		}
		if v, ok := m.Version.Get(); ok {
			versions[v] = append(versions[v], m.Name)
		}
		if v, ok := m.PeerTLS.Get(); ok {
			tls[v] = append(tls[v], m.Name)
		}
	}
	if len(versions) > 1 {
		var parts []string
		for _, v := range phrase.SortedKeys(versions) {
			parts = append(parts, fmt.Sprintf("%s: %s", v, strings.Join(versions[v], ", ")))
		}
		next := "finish the upgrade, or go back to the old version while one member still runs it"
		if ck.Cluster.Key.Kind == model.KindEtcd {
			next = "wait a few minutes. A newer druid upgrades etcd automatically, one member at a time"
		}
		ck.found.Add(finding.VersionsMixed, finding.Notice, "", "members run different versions of etcd: "+strings.Join(parts, "; "), advice.Do(next))
	}
	if len(tls) > 1 {
		ck.found.Add(finding.PeerTLSMixed, finding.Warning, "", fmt.Sprintf("peer TLS is on for %s and off for %s", strings.Join(tls[true], ", "), strings.Join(tls[false], ", ")), ck.advisor.Pods.GuardRestart(advice.Do("wait while druid reconciles or pods are replaced. "+
			"If the difference persists, restart the members with the wrong setting, one at a time, while the other members have quorum and none is a learner")))
	}
}

// checkPeerTLS compares the specified, the configured and the running peer TLS setting.
func (ck *Checker) checkPeerTLS() {
	// A change passes from the spec to the member's configuration, and takes effect only when etcd restarts. Either step can be missing.
	wanted, wantedKnown := ck.Cluster.PeerTLSWanted.Get()
	word := map[bool]string{true: "on", false: "off"}
	for _, m := range ck.State.Members() {
		runs, known := m.PeerTLS.Get()
		// If etcd runs as specified, the Lease that shows the configuration is merely outdated.
		asSpecified := wantedKnown && wanted == runs
		if configured, ok := m.PeerTLSConfigured.Get(); ok && known && configured != runs && !asSpecified {
			next := "druid assumes that the configuration is in effect. Restart etcd to apply the configuration"
			if ck.isChangeInProgress() {
				next = "wait: druid is reconciling"
			}
			ck.found.Add(finding.PeerTLSNotAsConfigured, finding.Notice, m.Name, fmt.Sprintf("peer TLS is %s in the member's configuration, but %s in the URLs "+
				"that etcd advertises", word[configured], word[runs]), advice.Do(next))
		}
		if wantedKnown && known && wanted != runs {
			severity, next := finding.Warning, ck.advisor.Pods.GuardRestart(advice.Do("restart the member while the other members have quorum and none is a "+
				"learner. etcd advertises a new setting only after a second restart"))
			if ck.isChangeInProgress() {
				severity, next = finding.Notice, advice.Do("wait: druid is reconciling")
			}
			ck.found.Add(finding.PeerTLSNotAsWanted, severity, m.Name, fmt.Sprintf("peer TLS should be %s, but is %s in the URLs that etcd advertises", word[wanted], word[runs]), next)
		}
	}
}

// checkOwnVersions names the agents and the controller that were built for an older schema than this program.
func (ck *Checker) checkOwnVersions() {
	// Schema 0 means that the version is unknown.
	old := func(schema int) bool { return schema > 0 && schema < v1alpha1.SchemaVersion }
	var agents []string
	controller := old(ck.Cluster.ControllerSchema)
	for _, m := range ck.State.Members() {
		switch {
		case !old(m.PublisherSchema):
		case m.Published.Source == model.SourceAgent:
			agents = append(agents, m.Name)
		case m.Published.Source == model.SourceObserver:
			controller = true
		}
	}
	older := fmt.Sprintf("is from a release before schema version %d", v1alpha1.SchemaVersion)
	if len(agents) > 0 {
		ck.found.Add(finding.AgentOutdated, finding.Notice, "", "the agent of "+strings.Join(agents, ", ")+" "+older,
			advice.Lead("set the new image of the agent in the pod template, under updateStrategy OnDelete, and replace the pods", ck.advisor.Tasks.Roll("roll-pods", "")))
	}
	if controller {
		ck.found.Add(finding.ControllerOutdated, finding.Notice, "", ck.ControllerName()+" "+older+", and lacks newer tasks and safety checks", ck.advisor.Controller.UpgradeController())
	}
}
