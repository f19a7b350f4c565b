package statement

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// Some refusals ask the user to stop the members first. etcd-druid, another operator or a GitOps tool would undo a plain scale-in, so the
// advice depends on who owns the StatefulSet.

// AdviseManualStop tells the user how to stop all members. Do not give this advice for a StatefulSet that deletes its PVCs when it is scaled in
// (safety.RuleCheckAdvice).
func AdviseManualStop(v *restore.View) string {
	stop := adviseScalingToZero(v)
	if slices.ContainsFunc(v.All(), func(m restore.Member) bool { return v.Live[m.Name].Serves }) {
		stop += ", which begins an outage"
	}
	if retain := AdviseRetainingVolumes(v); retain != "" {
		stop = retain + ", and only then " + stop
	}
	if v.Script.InTemplate {
		stop = v.Script.TurnOff().String() + ". Otherwise, the members erase their data at their next start. Only then " + stop
	}
	return stop
}

// AdviseRetainingVolumes tells the user how to keep the volumes that Kubernetes would otherwise delete when the pods end. It returns an empty
// string if no PVC is being deleted.
func AdviseRetainingVolumes(v *restore.View) string {
	var volumes []string
	for _, m := range v.All() {
		volumes = append(volumes, m.TerminatingVolumes()...)
	}
	if len(volumes) == 0 {
		return ""
	}
	return fmt.Sprintf("retain the volume of each PVC that is being deleted (%s)", advice.RetainVolumes(volumes...))
}

func adviseScalingToZero(v *restore.View) string {
	scale := "scale the StatefulSet to zero with " + advice.Kubectl("scale statefulset").For(v.Cluster).With("--replicas 0").Quoted()
	switch {
	case v.Druid:
		return fmt.Sprintf("hibernate the cluster (%s)", advice.Kubectl("patch etcd").For(v.Cluster).
			With("--type merge -p", `{"metadata":{"annotations":{"gardener.cloud/operation":"reconcile"}},"spec":{"replicas":0}}`))
	case v.Set.Owner.Name != "":
		return "prevent " + v.Set.Owner.Name + " from reconciling the StatefulSet: " + AdvisePausingOwner(v) + ", then " + scale
	}
	return scale
}

// AdvisePausingOwner tells the user how to keep the StatefulSet's owner from starting the members (safety.RuleRespectOwner).
func AdvisePausingOwner(v *restore.View) string {
	return cmp.Or(v.Set.Owner.Pause, "suspend the tool that replaces the StatefulSet")
}
