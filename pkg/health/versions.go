package health

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// versions compares the etcd version and the peer TLS setting of the members.
func (j *druidJudge) versions() {
	versions, tls := map[string][]string{}, map[bool][]string{}
	for _, m := range j.report.Members {
		if m.vote == voteUnknown {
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
		for _, v := range sortedKeys(versions) {
			parts = append(parts, fmt.Sprintf("%s: %s", v, strings.Join(versions[v], ", ")))
		}
		next := "finish the upgrade, or go back to the old version while one member still runs it"
		if j.report.Key.Kind == model.KindEtcd {
			next = "wait some minutes: a newer druid upgrades etcd by itself, one member at a time"
		}
		j.find(VersionsMixed, Notice, "", "members run different versions of etcd: "+strings.Join(parts, "; "), advice.Do(next))
	}
	if len(tls) > 1 {
		j.find(PeerTLSMixed, Warning, "", fmt.Sprintf("peer TLS is on for %s and off for %s", strings.Join(tls[true], ", "), strings.Join(tls[false], ", ")), j.advisor.restart(advice.Do("wait while druid reconciles or pods are replaced; if it persists, restart the members with the wrong setting, one at a time, while the others hold quorum and none is a learner")))
	}
}

// tls compares the specified, the configured and the running peer TLS setting.
func (j *druidJudge) tls() {
	wanted, wantedKnown := j.report.PeerTLSWanted.Get()
	word := map[bool]string{true: "on", false: "off"}
	for _, m := range j.report.Members {
		runs, known := m.PeerTLS.Get()
		// If it runs as specified, only the Lease that has its configuration is old.
		asSpecified := wantedKnown && wanted == runs
		if configured, ok := m.PeerTLSConfigured.Get(); ok && known && configured != runs && !asSpecified {
			next := "druid assumes that the configuration is in effect: restart etcd to apply it"
			if j.changing() {
				next = "wait: druid is reconciling"
			}
			j.find(PeerTLSNotAsConfigured, Notice, m.Name, fmt.Sprintf("peer TLS is %s in its configuration, but the running etcd advertises it %s", word[configured], word[runs]), advice.Do(next))
		}
		if wantedKnown && known && wanted != runs {
			severity, next := Warning, j.advisor.restart(advice.Do("restart it while the others hold quorum and none is a learner: etcd advertises a new setting only after a second restart"))
			if j.changing() {
				severity, next = Notice, advice.Do("wait: druid is reconciling")
			}
			j.find(PeerTLSNotAsWanted, severity, m.Name, fmt.Sprintf("peer TLS should be %s, but the running etcd advertises it %s", word[wanted], word[runs]), next)
		}
	}
}
