package v1alpha1

import (
	"encoding/json"
	"testing"
)

// TestStoredArchiveRecords: what format 4 has written on volumes is read without a loss. No schema guards an annotation.
func TestStoredArchiveRecords(t *testing.T) {
	const earlier = `{"cluster":{"kind":"StatefulSet","name":"main"},"member":"main-0","clusterID":"c1","memberID":"a0","revision":7,"task":"roll","time":"2026-12-01T00:00:00Z"`
	for _, stored := range []string{
		earlier + `}`,
		earlier + `,"successor":"pvc-2","successorUID":"u2","restoredClusterID":"c2","restoredRevision":1007}`,
		earlier + `,"noSuccessor":"LeftOut"}`,
	} {
		var record ArchiveRecord
		if err := json.Unmarshal([]byte(stored), &record); err != nil {
			t.Fatal(err)
		}
		if got, err := json.Marshal(record); err != nil || string(got) != stored {
			t.Errorf("got %s (%v), want %s", got, err, stored)
		}
	}
}
