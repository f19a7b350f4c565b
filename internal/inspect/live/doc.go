// Package live queries etcd members, and records their responses in the types of pkg/model.
//
// A Querier reaches members in Kubernetes through a port-forward or by their DNS names (route.go), using the credentials that their
// workload specifies (credentials.go). Endpoints reaches members at given URLs. A failed query is not returned as an error. Instead, the
// member's facts record the reason, and whether the failure proves anything about the member (failure.go).
package live
