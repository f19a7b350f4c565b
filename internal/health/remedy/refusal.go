package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ResolveRefusal returns the way out of a refused plan. Each refusal names its own fix, so only a few get a command.
func (ts *Tasks) ResolveRefusal(r facts.Refusal) advice.Steps {
	refused := "'" + r.Task.Verb + "' would be refused now: " + ts.Route.Message(r.Message) + ". "
	switch r.Reason {
	case v1alpha1.TaskReasonStorageClassMissing:
		return advice.Do(refused+"Run doctor again when the class exists. To list the classes", advice.Kubectl("get storageclass"))
	case v1alpha1.TaskReasonDenied: // Only the limits of the namespace refuse a plan with this reason.
		return advice.Do(refused+"Then run doctor again. To see the limits", ts.commands.Kubectl("describe resourcequota,limitrange"))
	}
	return advice.Do(refused + "Then run doctor again")
}
