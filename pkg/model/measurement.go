package model

import "time"

// Measurement is the short-lived pod that measures the free space on a member's volume.
type Measurement struct {
	// Impossible says why no such pod can mount the volume. Empty: no reason is known.
	Impossible string
	State      MeasurementState
	Created    time.Time
	// Free is the result in bytes, if it is done.
	Free int64
	// DatabaseInUse says, if it is done, that a running etcd has locked a database on the volume.
	DatabaseInUse bool
	// FilesMissing says that the database or the WAL is certainly not where the next pod will look.
	FilesMissing bool
	// Message is what it waits for, or why it has failed. If it is done, it is why DatabaseInUse is false for lack of knowledge.
	Message string
}

// MeasurementState is how far a Measurement is.
type MeasurementState string

// The states of a Measurement. With MeasurementNone there is no pod, and with MeasurementLeaving it is being deleted.
const (
	MeasurementNone    MeasurementState = ""
	MeasurementRunning MeasurementState = "Running"
	MeasurementDone    MeasurementState = "Done"
	MeasurementFailed  MeasurementState = "Failed"
	MeasurementLeaving MeasurementState = "Leaving"
)

// FilesMissingSuffix ends the result of a measuring pod that has found Measurement.FilesMissing.
const FilesMissingSuffix = "; files are missing"
