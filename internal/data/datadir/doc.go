// Package datadir reads and validates the data directory of a stopped member of etcd 3.5, 3.6 or 3.7. The package never changes the
// directory.
//
// Look reports what a directory contains. Sanity and Full check whether etcd can start with the data, and find errors that etcd would
// notice only later. Hash computes the result of etcd's HashKV, to compare members. The agent calls these functions before starting etcd,
// for the Verify action, and in a restore.
//
// A CorruptError proves damage. Neither a crash of a healthy etcd nor a power failure causes this error, provided that the disk keeps
// synced data. The package accepts everything that such a crash leaves and that etcd repairs: a torn record at the end of the WAL, one
// invalid meta page, a received snapshot that has not replaced the database yet, files named *.tmp, and an interrupted first start.
//
// Errors of other types say nothing about the data. Their causes include a missing permission, an I/O error, a running etcd, and the end of
// the context.
//
// There are two limits. The database has no checksums of its values, so a changed value is found only by comparing Hash between members. If
// a WAL has lost its end after the database's last applied entry, the loss is found only by comparing LastIndex with what other members
// know.
package datadir
