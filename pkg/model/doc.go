// Package model holds the facts about etcd clusters and their members, each with its source and its time.
//
// It does no I/O and imports no other package of this project, so that everything that judges or decides can be
// tested on values alone. A fact that was not observed is unknown: there are no defaults that could be mistaken for an observation.
package model
