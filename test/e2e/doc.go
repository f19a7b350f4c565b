// Package e2e has what the end-to-end tests share: running the plugin, waiting, reading objects, and a writer.
// The tests are in the packages below it, by what they need:
//
//	process  etcd as processes of this machine
//	server   an API server that the test starts itself, without nodes
//	cluster  a whole Kubernetes, which for most is the lab (see test/lab)
//
// All tests that use the lab's cluster-wide objects are in one package, so that they can share them.
// Package tier says which make target runs a test.
package e2e
