// Package snapshots saves snapshots of a cluster in a directory or a bucket, deletes old ones, and finds and checks the newest. It runs in the plugin, in the
// pods of "kubectl etcdmember snapshot", and in those that restore from a claim.
package snapshots
