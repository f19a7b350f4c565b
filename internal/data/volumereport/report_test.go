package volumereport

import "testing"

// TestFormats pins both formats, because other versions of the controller and the agent depend on them.
func TestFormats(t *testing.T) {
	for _, c := range []struct {
		report     Report
		text, json string
	}{
		{Report{}, "0", `{"free":0}`},
		{Report{Free: 1, Database: InUse}, "1 in-use", `{"free":1,"database":"in-use"}`},
		{Report{Free: 1, Database: "no access"}, "1 no access", `{"free":1,"database":"no access"}`},
		{Report{Free: 1, Database: Unused, FilesMissing: true}, "1 unused; files are missing", `{"free":1,"database":"unused","filesMissing":true}`},
	} {
		for format, want := range map[string]string{"": c.text, FormatJSON: c.json} {
			if got := string(c.report.Encode(format)); got != want {
				t.Errorf("%+v is encoded as %s, want %s", c.report, got, want)
			}
			if got, isValid := Decode(want); !isValid || got != c.report {
				t.Errorf("%s is decoded as %+v (valid: %t), want %+v", want, got, isValid, c.report)
			}
		}
	}
}

func TestInvalidReports(t *testing.T) {
	for _, text := range []string{"", "Completed", "-1", "{}", `{"free":-1}`, `{"free":1`} {
		if got, isValid := Decode(text); isValid {
			t.Errorf("%q is accepted as %+v", text, got)
		}
	}
}
