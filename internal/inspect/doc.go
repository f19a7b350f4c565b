// Package inspect groups the packages that read a cluster, in addition to internal/inspect/source. Package live queries the members, dump finds objects
// and logs in files, logs parses etcd's log lines, and report collects, redacts and archives the results.
//
// These packages never change a cluster. They may import the model, the API types, internal/etcd and internal/kube. Only report/collect imports
// internal/inspect/source and the printers.
package inspect
