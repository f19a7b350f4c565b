package helperpod

import "encoding/json"

// This file defines how the controller asks the agent to measure a volume, and how the agent reports the result.

const (
	// EnvFindDatabase names the directory on the volume in which the agent looks for etcd's database.
	EnvFindDatabase = "ETCDMEMBER_FIND_DATABASE"
	// EnvFindWAL names the directory on the volume that must contain the WAL.
	EnvFindWAL = "ETCDMEMBER_FIND_WAL"
)

// These values of Report.Database say whether a running etcd has locked a database on the volume.
const (
	DatabaseInUse  = "in-use"
	DatabaseUnused = "unused"
)

// VolumeReport is the result of measuring a volume.
type VolumeReport struct {
	// Free is the free space in bytes.
	Free int64 `json:"free"`
	// Database is DatabaseInUse, Unused, or an explanation of why neither is proven. It is empty if the agent has not looked for a database.
	Database string `json:"database,omitempty"`
	// FilesMissing is true if the database or the WAL is certainly not in the requested directory.
	FilesMissing bool `json:"filesMissing,omitempty"`
}

// DecodeVolumeReport parses a report.
func DecodeVolumeReport(text string) (r VolumeReport, isValid bool) {
	r.Free = -1 // A report without this field is invalid.
	err := json.Unmarshal([]byte(text), &r)
	return r, err == nil && r.Free >= 0
}
