package checks

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// checkNextPod reports that a member would not start again, by the rule that tasks apply before a stop. Running pods hide such a fault.
func (ck *Checker) checkNextPod() {
	stop := safety.Stop{Member: "a member", Next: safety.Start{Pod: ck.Cluster.NextPod, Alone: ck.Size() == 1}}
	if next := ck.Cluster.NextPod; next != nil {
		stop.NoNode, stop.Data.Ephemeral = next.NoNode, next.MovedData
	}
	objection := stop.Check()
	if objection == nil {
		return
	}
	fix := cmp.Or(objection.Fix, "First let the pod be scheduled, for example by uncordoning its node or by correcting the pod template")
	if stop.Data.Ephemeral != "" {
		fix = "Give the pod template the earlier data directory and mounts again"
	}
	ck.found.Add(finding.NextPodFails, finding.Warning, "", objection.Problem, advice.Do("do not restart any pod. "+fix).That(advice.ChangesTemplate))
	ck.found.SetBrief("a new pod could not start")
}
