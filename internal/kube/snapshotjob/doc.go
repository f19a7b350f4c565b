// Package snapshotjob builds and follows the Jobs and CronJobs that save snapshots to a claim or a bucket, and the Jobs that read a claim.
package snapshotjob
