// Package datasource lists the copies of a cluster's data, and chooses the source of a restore.
//
// The source is one member's data, or is external: a snapshot file, a snapshot on a PVC, an archived volume, or etcd-druid's backup. Unless the user
// names a source, the best data of the history with the highest revision is chosen. Corrupt data is chosen only if no member has readable data. The
// backup is chosen instead if the backup was read and is newer.
package datasource
