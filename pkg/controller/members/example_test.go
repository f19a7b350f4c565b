package members_test

import (
	"log"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/etcdmember/kubectl-etcdmember/pkg/controller/members"
)

// Maintain only EtcdMembers.
func Example() {
	mgr, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{})
	if err != nil {
		log.Fatal(err)
	}
	if err := members.Setup(mgr, members.Options{}); err != nil {
		log.Fatal(err)
	}
	log.Fatal(mgr.Start(ctrl.SetupSignalHandler()))
}
