package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
)

// The controller can run in its own Deployment, or inside another operator. The commands that find or upgrade the controller differ, so
// findings get that advice from here.

// Controller advises on etcdmember-controller.
type Controller struct {
	*facts.Facts
}

// CheckController returns the advice to check whether the controller runs, in its own Deployment or inside another operator.
func (ctl *Controller) CheckController() advice.Steps {
	check, pods := "check "+ctl.ControllerName(), advice.Kubectl("get pods -A -l app.kubernetes.io/name=etcdmember-controller")
	if h := ctl.ControllerHost; h.Namespace != "" {
		// The operator runs even while the controller inside waits for its roles.
		check += ". The operator's log names any missing role. To find the pod"
		pods = advice.Kubectl("get pods").In(h.Namespace).Flag("--field-selector", "spec.serviceAccountName="+h.ServiceAccount)
	}
	return advice.Do(check, pods).Then(AskLive("or query etcd with --live"))
}

// UpgradeController returns the advice to upgrade the controller, or the operator in which the controller runs.
func (ctl *Controller) UpgradeController() advice.Steps {
	if ctl.ControllerHost.Namespace != "" {
		return advice.Do("upgrade the operator that runs the controller, but first upgrade the CustomResourceDefinitions and roles", advice.Plugin("install --without=controller"))
	}
	return advice.Do("upgrade the controller", advice.Plugin("install")).Do(", or helm upgrade")
}
