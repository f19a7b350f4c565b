package health

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ownVersions names the agents and the controller that were built for an older schema than this program.
func (j *taskJudge) ownVersions() {
	old := func(schema int) bool { return schema > 0 && schema < v1alpha1.SchemaVersion }
	var agents []string
	controller := old(j.report.ControllerSchema)
	for _, m := range j.report.Members {
		switch {
		case !old(m.PublisherSchema):
		case m.Published.Source == model.SourceAgent:
			agents = append(agents, m.Name)
		case m.Published.Source == model.SourceObserver:
			controller = true
		}
	}
	older := fmt.Sprintf("is of a release before schema version %d", v1alpha1.SchemaVersion)
	if len(agents) > 0 {
		j.find(AgentOutdated, Notice, "", "the agent of "+strings.Join(agents, ", ")+" "+older,
			advice.Lead("set the new image of the agent in the pod template, under updateStrategy OnDelete, and replace the pods", j.roll("roll-pods", "")))
	}
	if controller {
		j.find(ControllerOutdated, Notice, "", j.controllerName()+" "+older+": it lacks newer tasks and safety checks", j.upgradeController())
	}
}
