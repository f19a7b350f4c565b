// Package model holds the facts about etcd clusters and their members. Each fact has a source and a time.
//
// The package does no I/O and imports no other package of this project, so all checks and decisions can be tested with plain values. A fact
// that was not observed is unknown. There are no defaults that could be mistaken for an observation.
package model
