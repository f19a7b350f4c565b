package safety

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// With disaster recovery, Bitnami's start script replaces a member's data with the last periodic snapshot, unless a majority of the members is
// healthy. No task and no advice may start a member in that situation (RuleMemberComesBack).

// ErasingVariable turns the disaster recovery on.
const ErasingVariable = "ETCD_DISASTER_RECOVERY"

// ErasingScript describes such a script in a cluster. The zero value means that the cluster has none.
type ErasingScript struct {
	// InTemplate is true if a new pod would have the script. InPods is true if an existing pod has the script.
	InTemplate, InPods bool
	// Set and Container identify the StatefulSet and etcd's container.
	Set       model.Key
	Container string
	// RollsPods is true if a change of the pod template would restart members.
	RollsPods bool
}

// FindErasingScript describes the script as far as the pods and their template show it. A caller that has also read the ConfigMaps may set InTemplate.
func FindErasingScript(c *model.Cluster) ErasingScript {
	set := c.Set.Value
	return ErasingScript{
		InTemplate: set.Template.ErasesData,
		InPods:     slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.PodState.Value.Etcd.ErasesData }),
		Set:        c.Key, Container: set.Template.Name, RollsPods: set.Replicas > 0 && set.UpdateStrategy != "OnDelete",
	}
}

// TurnOff returns the step that turns the script off for new pods. The step avoids the chart's value, because 'helm upgrade' also restarts members,
// and stops the periodic snapshots.
func (s ErasingScript) TurnOff() advice.Steps {
	var onDelete advice.Command
	if s.RollsPods {
		onDelete = advice.SetOnDelete(s.Set)
	}
	off := advice.EditTemplate(s.Set, "set env").Flag("-c", s.Container).With(ErasingVariable + "=no")
	return advice.Do("turn off the start script's disaster recovery, which restarts no member", onDelete, off)
}

// PodsStillErase warns that turning the script off does not change the existing pods.
const PodsStillErase = "the existing pods still erase their data if a container restarts without a healthy majority"

// Check returns nil unless the script would erase the data of members that start without a healthy majority. The text start names that start, and
// the text then says how the user continues.
func (s ErasingScript) Check(start, then string) *Objection {
	if !s.InTemplate {
		return nil
	}
	if s.InPods {
		then += ". Even then, " + PodsStillErase
	}
	return newObjection(RuleMemberComesBack, v1alpha1.TaskReasonStartErasesData,
		"the start script erases the data of a member that starts without a healthy majority (%s), and %s. First %s. %s. "+
			"When the cluster is healthy again, undo that change before you run 'helm upgrade'. For details, run %s",
		ErasingVariable, start, s.TurnOff(), then, advice.Plugin("explain StartErasesData").Quoted())
}
