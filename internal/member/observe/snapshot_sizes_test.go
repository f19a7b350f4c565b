package observe

import (
	"os"
	"testing"
)

// TestSizesInRealLog reads the lines of a real etcd-backup-restore.
func TestSizesInRealLog(t *testing.T) {
	text, err := os.ReadFile("../../cli/testdata/cases/dead-node-with-controller/etcd-main-2_backup-restore.log")
	if err != nil {
		t.Fatal(err)
	}
	list, err := ParseSnapshots([]byte(`{"deltaSnapshots": [{"snapName": "Incr-1000001403-1000001462-1798527165.gz"}]}`))
	if err != nil {
		t.Fatal(err)
	}
	search := NewSizeSearch(list, nil, false)
	search.ReadLog(string(text))
	if size := search.Result().LastDelta.Size; size == nil || size.Value() != 12386 {
		t.Errorf("got size %v, want 12386", size)
	}
}
