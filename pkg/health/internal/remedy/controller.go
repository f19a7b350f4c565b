package remedy

import "github.com/etcdmember/kubectl-etcdmember/internal/advice"

// The controller can run in its own Deployment, or inside another operator. The commands that find or upgrade the controller differ, so
// findings get that advice from here.

// CheckController returns the advice to check whether the controller runs, in its own Deployment or inside another operator.
func (adv *Advisor) CheckController() advice.Steps {
	pods := advice.Kubectl("get pods -A -l app.kubernetes.io/name=etcdmember-controller")
	if h := adv.ControllerHost; h.Namespace != "" {
		pods = advice.Kubectl("get pods").In(h.Namespace).Flag("--field-selector", "spec.serviceAccountName="+h.ServiceAccount)
	}
	return advice.Do("check "+adv.ControllerName(), pods).Then(AskLive("or query etcd with --live"))
}

// UpgradeController returns the advice to upgrade the controller, or the operator in which the controller runs.
func (adv *Advisor) UpgradeController() advice.Steps {
	if adv.ControllerHost.Namespace != "" {
		return advice.Do("upgrade the operator that runs the controller, but first upgrade the CustomResourceDefinitions and roles", advice.Plugin("install --without=controller"))
	}
	return advice.Do("upgrade the controller", advice.Plugin("install")).Do(", or helm upgrade")
}
