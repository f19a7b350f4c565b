// Package snapshotjob builds and follows the Jobs and CronJobs that save snapshots to a PVC or a bucket, and the Jobs that read snapshots
// on a PVC.
package snapshotjob
