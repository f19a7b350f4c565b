// Package etcd is a client for single etcd members. A Client talks to exactly one member, and returns typed errors, which functions such as
// IsNoLeader and IsPermissionDenied classify. The plugin, the controller and the agent use this package for all calls to etcd.
// FindContainer finds etcd in a pod.
//
// The package uses the generated stubs of etcd's v3 API instead of etcd's client library. That library opens a new TLS connection for every
// Status and HashKV call, retries calls up to a hundred times, and spreads calls over endpoints. A Client keeps one connection, tries once,
// and never exceeds a call's timeout. Only a call that is denied for lack of a valid token is repeated, after a login (see Session).
//
// Queries must be harmless, and must work without a quorum. Alarms are therefore read from Status.Errors, because etcd's Alarm call always
// writes to the raft log. A serializable member list is the member's own list, whereas a linearizable list hangs without a quorum. A
// learner responds only to Status and to serializable reads. IsNotSupportedForLearner recognizes a learner's refusal.
package etcd
