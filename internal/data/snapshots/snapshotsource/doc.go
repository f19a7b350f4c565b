// Package snapshotsource chooses the members that a snapshot is taken from.
package snapshotsource
