package health

import "github.com/etcdmember/kubectl-etcdmember/internal/advice"

// ControllerHost is another operator in which the controller runs.
type ControllerHost struct{ Namespace, ServiceAccount string }

func (fs *facts) controllerName() string {
	if h := fs.ControllerHost; h.Namespace != "" {
		return "the controller inside " + h.ServiceAccount + " in namespace " + h.Namespace
	}
	return "etcdmember-controller"
}

func (fs *facts) checkController() advice.Steps {
	pods := advice.Kubectl("get pods -A -l app.kubernetes.io/name=etcdmember-controller")
	if h := fs.ControllerHost; h.Namespace != "" {
		pods = advice.Kubectl("get pods").In(h.Namespace).Flag("--field-selector", "spec.serviceAccountName="+h.ServiceAccount)
	}
	return advice.Do("check "+fs.controllerName(), pods).Then(askLive("or ask etcd with --live"))
}

func (fs *facts) upgradeController() advice.Steps {
	if fs.ControllerHost.Namespace != "" {
		return advice.Do("upgrade that operator, after the CustomResourceDefinitions and roles", advice.Plugin("install --without=controller"))
	}
	return advice.Do("upgrade it", advice.Plugin("install")).Do(", or helm upgrade")
}
