package model

import "time"

// SnapshotSchedule is a CronJob that saves a cluster's snapshots on a claim or in a bucket.
type SnapshotSchedule struct {
	// CronJob and Claim are names.
	CronJob, Claim string
	// Bucket is the s3:// URL that takes the place of the claim.
	Bucket string
	// Cron is the schedule, and Interval the time between two snapshots. 0: unknown.
	Cron     string
	Interval time.Duration
	// Suspended says that it saves none at present.
	Suspended bool
	Created   time.Time
	// Last is when the last snapshot was complete. Zero: there was none.
	Last time.Time
	// Due is when the one after it should have begun. Zero: unknown.
	Due time.Time
}
