// Package etcdfiles derives the facts of a cluster from etcd's logs and from etcdctl output, which are available without an API server. The
// package does no I/O.
package etcdfiles
