package model

import "time"

// SnapshotSchedule is a CronJob that saves a cluster's snapshots on a PVC or in a bucket.
type SnapshotSchedule struct {
	// CronJob is the name of the CronJob. Claim is the name of the PVC.
	CronJob, Claim string
	// Bucket is the s3:// URL, if a bucket is used instead of a PVC.
	Bucket string
	// Cron is the schedule. Interval is the time between two snapshots, or 0 if unknown.
	Cron     string
	Interval time.Duration
	// Suspended is true if the CronJob is suspended.
	Suspended bool
	Created   time.Time
	// Last is when the last snapshot was completed, or zero if there has been none.
	Last time.Time
	// Due is when the snapshot after Last should start, or zero if unknown.
	Due time.Time
}

// FailedJob is a Job that has not saved its snapshot.
type FailedJob struct {
	// Pod is the name of the Job's pod. It is empty if only a log file is known.
	Pod string
	// Logs are the logs of the containers that have failed. A script can print passwords, so quote only known causes.
	Logs []Log
}
