package checks

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// checkStartScript reports a start script that erases the data of a member which starts without a healthy majority. The user has chosen that
// script, so the finding is only a notice while a restarted member would find its majority.
func (ck *Checker) checkStartScript() {
	script := safety.FindErasingScript(&ck.Cluster)
	if !script.InTemplate && !script.InPods {
		return
	}
	severity, when := finding.Notice, "do not scale to zero, and do not restart several members at once. Before you stop the cluster, "
	if ck.LacksHealthyMajority() {
		severity, when = finding.Warning, "do not start or restart any member yet. First "
	}
	message, next := safety.PodsStillErase, advice.Do("do not restart any container")
	switch {
	case script.InTemplate:
		message, next = "the start script erases the data of a member that starts without a healthy majority", advice.Lead(when, script.TurnOff())
	case severity == finding.Notice:
		next = advice.Lead("replace the pods", ck.advisor.Tasks.Roll("roll-pods", ""))
	}
	message += ": " + safety.ErasingVariable + " is set"
	if severity == finding.Warning && script.InPods {
		message += ", and a failing probe can restart a container at any time"
		next = next.Then(ck.adviseSavingData())
	}
	ck.found.Add(finding.StartErasesData, severity, "", message, next)
}

// adviseSavingData returns the step that saves a snapshot of a running member. It returns nil if no member can send a snapshot.
func (ck *Checker) adviseSavingData() advice.Steps {
	if ck.Cluster.Access.LoginSecret != "" && !ck.CanServe() {
		return nil // etcd checks a password only with a quorum.
	}
	for _, m := range ck.Cluster.Members {
		if facts.HasResponded(m) || (!m.Live.Known() && m.PodState.Value.Etcd.State == "Running") {
			return advice.Do("Save the data now, because the existing pods keep the script", ck.advisor.Connection.SaveSnapshot(m))
		}
	}
	return nil
}
