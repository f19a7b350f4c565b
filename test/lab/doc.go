// Package lab gives tests a real Kubernetes cluster with real etcd on this machine, and injects faults into both.
//
// A mock only reflects the author's assumptions. The critical cases depend on how Kubernetes and etcd really behave. Examples are quorum
// arithmetic with a stale cache, a PVC that is bound during deletion, a port-forward that hangs, and a full disk.
//
//	func TestSomething(t *testing.T) {
//		l := lab.Get(t)
//		e := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{TLS: true})
//		l.Freeze(t, e.Namespace, e.Pod(0), lab.EtcdContainer)
//		…
//	}
//
// The make targets start the lab, which stays up until `make lab-down`. A plain `go test` skips the tests that call Get. Tests that make or
// -run selects fail without the lab. When a test ends, faults are healed and namespaces are deleted.
//
// If ETCDMEMBER_TEST_CONTEXT names a context, and ETCDMEMBER_LAB is not 1, tests use that cluster instead. Fault injection works below
// Kubernetes and needs the lab. On another cluster, a test that injects faults fails with an explanation.
//
// README.md lists the systems on which the lab has run.
package lab
