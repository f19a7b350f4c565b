// Package e2e tests plugin, controller and agent on a real API server with real etcd: on API servers that the tests start themselves,
// or on the lab (see test/lab). Tests with build tag soak run only in "make soak".
package e2e
