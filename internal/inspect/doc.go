// Package inspect groups the packages that read a cluster, in addition to pkg/source. Package live queries the members, dump finds objects
// and logs in files, logs parses etcd's log lines, and report collects, redacts and archives the results.
//
// These packages never change a cluster. They may import the model, the API types, pkg/etcd and internal/kube. Only report/collect imports
// pkg/source and the printers.
package inspect
