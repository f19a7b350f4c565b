// Package snapshots saves snapshots of a cluster in a directory or a bucket, deletes old snapshots, and finds and checks the newest one.
// The code runs in the plugin, in the pods of "kubectl etcdmember snapshot", and in the pods that restore from a PVC.
package snapshots
