package rescue

import (
	"math"
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

func TestAdviseOffersBothPlans(t *testing.T) {
	m := withLostBranch(t, true)
	advised, alternative, err := m.examine(true).Advise()
	must(t, err)
	if advised.Base.Method != Salvaged || alternative == nil || alternative.Base.Method != ReadablePages {
		t.Fatalf("got %s and the alternative %+v, want a scan and the readable pages", advised.Base.Name(), alternative)
	}
	lost, _ := m.compare(alternative)
	if _, revived := m.compare(advised); alternative.SalvageGain != len(lost)+len(revived) {
		t.Errorf("got a gain of %d keys, want %d lost and %d revived keys", alternative.SalvageGain, len(lost), len(revived))
	}

	advised, alternative, err = withLostBranch(t, false).examine(true).Advise()
	must(t, err)
	if advised.Base.Method != ReadablePages || alternative != nil {
		t.Errorf("without a compaction: got %s and the alternative %+v, want only the readable pages", advised.Base.Name(), alternative)
	}
}

func TestScannedRecords(t *testing.T) {
	record := func(revision int64, key string) *backend.Record {
		return &backend.Record{Main: revision, Key: key}
	}
	keys := func(records []*backend.Record) (all []string) {
		for _, r := range records {
			all = append(all, r.Key)
		}
		return slices.Compact(all)
	}
	const compacted = 20
	first, last := record(2, "first"), record(30, "last")
	commit := &Base{Contents: &backend.Contents{ConsistentIndex: 40, Records: []*backend.Record{first, last}, Holes: []backend.Span{{First: 10, Last: 29}}}}
	runs := scannedRuns{
		{first}, {last},
		{record(5, "outside of the hole")},
		{record(10, "old"), record(12, "old")}, {record(11, "skipped")},
		{record(13, "removed later")}, {record(14, "kept"), record(16, "kept")}, {record(15, "removed later")},
		{record(25, "not compacted")},
	}
	if got, want := keys(runs.safeRecords(commit, compacted)), []string{"not compacted"}; !slices.Equal(got, want) {
		t.Errorf("got the safe keys %q, want %q", got, want)
	}
	if got, want := keys(runs.salvageableRecords(commit, compacted)), []string{"first", "old", "kept", "not compacted", "last"}; !slices.Equal(got, want) {
		t.Errorf("got the salvageable keys %q, want %q", got, want)
	}
	forked := scannedRuns{{record(30, "another history"), record(31, "another history")}}
	if got := keys(forked.safeRecords(commit, compacted)); len(got) > 0 {
		t.Errorf("got the safe keys %q, want none", got)
	}
}

func TestSpansText(t *testing.T) {
	single := func(revisions ...int64) (spans []backend.Span) {
		for _, r := range revisions {
			spans = append(spans, backend.Span{First: r, Last: r})
		}
		return spans
	}
	for want, spans := range map[string][]backend.Span{
		"revision 3":                         single(3),
		"revisions 3, 5 to 7 and from 12 on": append(single(3), backend.Span{First: 5, Last: 7}, backend.Span{First: 12, Last: math.MaxInt64}),
		"6 revisions between 3 and 20":       single(3, 5, 7, 9, 11, 20),
	} {
		if got := spansText(spans); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
