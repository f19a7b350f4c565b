// Package mover moves one member to new volumes. Either the member's data is copied, or the member rejoins the cluster with empty volumes.
// See Move for the order of the calls.
package mover
