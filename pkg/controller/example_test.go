package controller_test

import (
	"log"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/etcdmember/kubectl-etcdmember/pkg/controller"
)

// Run all reconcilers.
func Example() {
	mgr, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{})
	if err != nil {
		log.Fatal(err)
	}
	if err := controller.Setup(mgr, controller.Options{AgentImage: "registry.example/agent:v1"}); err != nil {
		log.Fatal(err)
	}
	log.Fatal(mgr.Start(ctrl.SetupSignalHandler()))
}

// Run single reconcilers in a manager that has no others.
func Example_oneByOne() {
	config := ctrl.GetConfigOrDie()
	mgr, err := ctrl.NewManager(config, ctrl.Options{Cache: controller.CacheOptions(nil), Client: controller.ClientOptions()})
	if err != nil {
		log.Fatal(err)
	}
	querier, err := controller.NewMemberQuerier(config, nil)
	if err != nil {
		log.Fatal(err)
	}
	for _, r := range []interface{ SetupWithManager(ctrl.Manager) error }{
		&controller.MembersReconciler{Asker: querier}, &controller.ObserverReconciler{Asker: querier}, &controller.BootstrapReconciler{},
		&controller.PublisherReconciler{}, &controller.ConditionsReconciler{}, &controller.ActionReconciler{}, &controller.TaskReconciler{},
	} {
		if err := r.SetupWithManager(mgr); err != nil {
			log.Fatal(err)
		}
	}
	log.Fatal(mgr.Start(ctrl.SetupSignalHandler()))
}
