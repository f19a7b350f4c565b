package model

import "time"

// ScheduledSnapshot describes the newest snapshot of a schedule by the pod that has saved it.
type ScheduledSnapshot struct {
	// CronJob is the name of the schedule. Location is the directory of its snapshots, as a value of --from.
	CronJob, Location string
	// File is the name of the snapshot, and Started is when its pod started.
	File     string
	Started  time.Time
	Revision int64
	// Auth is a checksum of the users and the roles. It is empty if the Job has not reported one.
	Auth string
	// Unknown says why the snapshot is unknown, and is otherwise empty.
	Unknown string
}
