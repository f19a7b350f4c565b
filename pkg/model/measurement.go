package model

import "time"

// Measurement is the short-lived pod that measures the free space on a member's volume.
type Measurement struct {
	// Impossible explains why a measuring pod cannot mount the volume, and is empty if no reason is known.
	Impossible string
	State      MeasurementState
	Created    time.Time
	// Free is the free space in bytes, once the measurement is done.
	Free int64
	// DatabaseInUse is true if the measurement is done, and a running etcd has locked a database on the volume.
	DatabaseInUse bool
	// FilesMissing is true if the database or the WAL is certainly not where the replacement pod will look.
	FilesMissing bool
	// Message explains what the pod is waiting for, or why the pod failed. Once the measurement is done, a message explains why
	// DatabaseInUse could not be determined.
	Message string
}

// MeasurementState is the progress of a Measurement.
type MeasurementState string

// The states of a Measurement. MeasurementNone means that there is no pod. MeasurementLeaving means that the pod is being deleted.
const (
	MeasurementNone    MeasurementState = ""
	MeasurementRunning MeasurementState = "Running"
	MeasurementDone    MeasurementState = "Done"
	MeasurementFailed  MeasurementState = "Failed"
	MeasurementLeaving MeasurementState = "Leaving"
)
