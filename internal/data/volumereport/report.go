// Package volumereport defines how the controller asks the agent to measure a volume, and how the agent reports the result.
//
// The controller and the agent may have different versions. The controller therefore passes its requests in environment variables, which an older
// agent ignores, whereas an unknown flag would make the agent fail. The agent reports JSON only on request. The controller accepts both formats.
package volumereport

import (
	"encoding/json"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// EnvFindDatabase names the directory on the volume in which the agent looks for etcd's database.
	EnvFindDatabase = "ETCDMEMBER_FIND_DATABASE"
	// EnvFindWAL names the directory on the volume that must contain the WAL.
	EnvFindWAL = "ETCDMEMBER_FIND_WAL"
	// EnvFormat selects the format of the report. Any value other than FormatJSON selects the text format that older controllers read.
	EnvFormat  = "ETCDMEMBER_REPORT_FORMAT"
	FormatJSON = "json"
)

// These values of Report.Database say whether a running etcd has locked a database on the volume.
const (
	InUse  = "in-use"
	Unused = "unused"
)

// Report is the result of measuring a volume.
type Report struct {
	// Free is the free space in bytes.
	Free int64 `json:"free"`
	// Database is InUse, Unused, or an explanation of why neither is proven. It is empty if the agent has not looked for a database.
	Database string `json:"database,omitempty"`
	// FilesMissing is true if the database or the WAL is certainly not in the requested directory.
	FilesMissing bool `json:"filesMissing,omitempty"`
}

// Encode returns the report in the given format.
func (r Report) Encode(format string) []byte {
	if format == FormatJSON {
		text, _ := json.Marshal(r) // These field types cannot fail.
		return text
	}
	text := strconv.FormatInt(r.Free, 10)
	if r.Database != "" {
		text += " " + r.Database
	}
	if r.FilesMissing {
		text += model.FilesMissingSuffix
	}
	return []byte(text)
}

// Decode parses a report in either format.
func Decode(text string) (r Report, isValid bool) {
	if !strings.HasPrefix(text, "{") {
		return decodeText(text)
	}
	r.Free = -1 // A report without this field is invalid.
	err := json.Unmarshal([]byte(text), &r)
	return r, err == nil && r.Free >= 0
}

// decodeText parses the report of an agent that does not know EnvFormat. Do not add anything to this format.
func decodeText(text string) (r Report, isValid bool) {
	text, filesMissing := strings.CutSuffix(text, model.FilesMissingSuffix)
	number, database, _ := strings.Cut(text, " ")
	free, err := strconv.ParseInt(number, 10, 64)
	return Report{Free: free, Database: database, FilesMissing: filesMissing}, err == nil && free >= 0
}
