package source

import (
	"encoding/json"
	"testing"
)

// TestLostRevision: the revision that an agent keeps of lost data is not shown as the member's.
func TestLostRevision(t *testing.T) {
	for fields, lost := range map[string]int64{`"revision": 7`: 7, `"revision": 7, "id": "a1"`: 0} {
		var o memberObject
		if err := json.Unmarshal([]byte(`{"status": {"publishedBy": {"type": "Agent"}, `+fields+`}}`), &o); err != nil {
			t.Fatal(err)
		}
		if m, _ := member(&o); m.LostRevision != lost || m.Revision.Known() != (lost == 0) || m.Alarms.Known() != (lost == 0) {
			t.Errorf("%s: %+v", fields, m)
		}
	}
}
