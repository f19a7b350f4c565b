package helperpod

import (
	"encoding/json"
	"testing"
)

// TestFormat pins the format, because other versions of the controller and the agent depend on it.
func TestFormat(t *testing.T) {
	for text, report := range map[string]VolumeReport{
		`{"free":0}`:                     {},
		`{"free":1,"database":"in-use"}`: {Free: 1, Database: DatabaseInUse},
		`{"free":1,"database":"unused","filesMissing":true}`: {Free: 1, Database: DatabaseUnused, FilesMissing: true},
	} {
		if got, _ := json.Marshal(report); string(got) != text {
			t.Errorf("%+v is encoded as %s, want %s", report, got, text)
		}
		if got, isValid := DecodeVolumeReport(text); !isValid || got != report {
			t.Errorf("%s is decoded as %+v (valid: %t), want %+v", text, got, isValid, report)
		}
	}
}

func TestInvalidReports(t *testing.T) {
	for _, text := range []string{"", "Completed", "-1", "{}", `{"free":-1}`, `{"free":1`} {
		if got, isValid := DecodeVolumeReport(text); isValid {
			t.Errorf("%q is accepted as %+v", text, got)
		}
	}
}
