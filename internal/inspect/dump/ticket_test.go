package dump

import (
	"fmt"
	"strings"
	"testing"
)

func TestDumpsFromTickets(t *testing.T) {
	const yaml = "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: a\n    annotations:\n      note: one long line\nkind: List\n" +
		"metadata:\n  resourceVersion: \"\"\n"
	const json = "{\n    \"apiVersion\": \"v1\",\n    \"kind\": \"Pod\",\n    \"metadata\": {\n        \"name\": \"a\"\n    }\n}\n"
	for name, tc := range map[string]struct{ text, want string }{
		"a greeting before YAML": {"Hi team,\n\nhere is the dump\n" + yaml, "line 1 is other text"},
		"a greeting before JSON": {"Hi team,\n\n" + json, "line 1 is other text"},
		"a signature after YAML": {yaml + "\nThanks,\nBob\n", "line 13 is other text"},
		"a signature after JSON": {json + "\nThanks,\nBob", "line 9 is other text"},
		"Jira's markers":         {"{code}\n" + yaml + "{code}\n", "line 1 is other text"},
		"the same for JSON":      {"{code:json}\n" + json + "{code}\n", "line 1 is other text"},
		"a wrapped line":         {strings.Replace(yaml, "long line", "\nlong line", 1), "line 9 is not indented"},
		"curly quotes":           {strings.NewReplacer(` "`, " “", `"`, "”").Replace(json), "line 2 has curly quotes"},
		"HTML entities in JSON":  {strings.ReplaceAll(json, `"`, "&quot;"), "line 2 has HTML entities"},
		"HTML entities in YAML":  {strings.NewReplacer(`"`, "&quot;", "one long line", "&#39;a: b&#39;").Replace(yaml), "line 8 has HTML entities"},
		"an ordinary mistake":    {strings.Replace(yaml, "name: a", "name: a: b", 1), "mapping values are not allowed"},
		"a file that is cut off": {json[:40], "cut off"},
	} {
		if _, err := readText(tc.text); !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%s: got %v, want %q", name, err, tc.want)
		}
	}
}
