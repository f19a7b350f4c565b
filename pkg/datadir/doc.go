// Package datadir reads and validates the data directory of a stopped etcd member, of etcd 3.5, 3.6 and 3.7. It never changes anything there.
//
// Look says what a directory contains. Sanity and Full check whether etcd can start with the data, and errors that etcd would only find later.
// Hash computes what etcd's HashKV returns, to compare members. The agent calls them before it starts etcd, for the action Verify, and in a restore.
//
// A CorruptError is proof: no crash of a healthy etcd, and no power failure on a disk that keeps what it has synced, leaves data that is called
// corrupt here. What such a crash leaves and etcd repairs is accepted: a torn record at the log's end, one invalid meta page, a received snapshot
// that does not replace the database yet, files named *.tmp, an interrupted first start. Everything else that prevents an answer, such as a missing
// permission, an I/O error, a running etcd or the end of the context, is an error of another type and says nothing about the data.
//
// Limits: the database has no checksums of its values, so a value whose bytes have changed is only found by comparing Hash with another member's.
// A log that lost its end after the last entry that the database has applied is only found by comparing LastIndex with what other members know.
package datadir
