// Package logs parses the tail of a container's log, or a termination message, into messages with a level. The package supports the log
// formats of the programs that run in etcd's pods, and does no I/O. Package health interprets the messages.
package logs
