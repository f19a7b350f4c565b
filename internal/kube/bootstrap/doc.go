// Package bootstrap ensures that a new cluster is started only once. Members without data wait for a bootstrap permit.
//
// Before any permit is given, a ConfigMap called the bootstrap record is created. The record's UID is the permit. The record outlives the
// workload, the members and their data. The plugin and the controller both bootstrap clusters this way, and each can continue what the
// other has begun.
package bootstrap
