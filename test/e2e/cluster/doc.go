// Package cluster tests plugin, controller and agent with etcd in pods. Most tests need the lab. The tests of group tier.AnyCluster do not.
package cluster
