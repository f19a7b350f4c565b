package observe

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The sidecar's list of snapshots has no sizes. But if the sidecar compresses a snapshot, it logs the uncompressed size, and then the name. This
// file takes the sizes from that log, and keeps the sizes that were published before.

var (
	sizeLine  = regexp.MustCompile(`msg="Total written bytes: (\d{1,15})" actor=compressor`)
	savedLine = regexp.MustCompile(`msg="Successfully saved (?:full|delta) snapshot at: ([^"]+)"`)
	// compressedName matches the suffixes of gzip, LZW and zlib.
	compressedName = regexp.MustCompile(`\.(gz|Z|zlib)(\.final)?$`)
)

// SizeSearch adds sizes to a list of snapshots.
type SizeSearch struct {
	list *SnapshotList
	// wanted are the snapshots to look for in the log. It is empty if no snapshot is new.
	wanted []*v1alpha1.Snapshot
	// counted is the total size of the deltas that precede uncounted.
	counted   int64
	uncounted []*v1alpha1.Snapshot
}

// NewSizeSearch copies the sizes from published, which may be nil, to the list. hasSearched is true if the log was already searched for the
// published snapshots, so that a size which is still missing cannot be found.
func NewSizeSearch(list *SnapshotList, published *v1alpha1.Snapshots, hasSearched bool) *SizeSearch {
	published = cmp.Or(published, &v1alpha1.Snapshots{})
	s := &SizeSearch{list: list, uncounted: list.deltas}
	isSameFull := isSameSnapshot(list.LastFull, published.LastFull)
	if isSameFull && list.LastFull != nil {
		list.LastFull.Size = published.LastFull.Size
	}
	if i := slices.IndexFunc(list.deltas, func(d *v1alpha1.Snapshot) bool { return isSameSnapshot(d, published.LastDelta) }); i >= 0 {
		list.deltas[i].Size = published.LastDelta.Size
		if isSameFull && published.AccumulatedDeltaSize != nil {
			s.counted, s.uncounted = published.AccumulatedDeltaSize.Value(), list.deltas[i+1:]
		}
	}
	isCountLost := isSameFull && published.LastDelta != nil && published.AccumulatedDeltaSize == nil
	switch {
	case isSameFull && isSameSnapshot(list.LastDelta, published.LastDelta):
	case hasSearched && isCountLost:
		s.wanted = []*v1alpha1.Snapshot{list.LastDelta}
	case hasSearched && isSameFull:
		s.wanted = s.uncounted
	default:
		s.wanted = append([]*v1alpha1.Snapshot{list.LastFull}, s.uncounted...)
	}
	return s
}

func isSameSnapshot(a, b *v1alpha1.Snapshot) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name
}

// Missing returns when the oldest and the newest snapshot were taken whose sizes the log may have. Both are zero if there is no such snapshot.
func (s *SizeSearch) Missing() (oldest, newest time.Time) {
	for _, w := range s.wanted {
		if w == nil || w.Size != nil || w.Timestamp == nil || !compressedName.MatchString(w.Name) {
			continue
		}
		if oldest.IsZero() || w.Timestamp.Time.Before(oldest) {
			oldest = w.Timestamp.Time
		}
		if w.Timestamp.After(newest) {
			newest = w.Timestamp.Time
		}
	}
	return oldest, newest
}

// ReadLog takes the sizes from a continuous part of the sidecar's log.
func (s *SizeSearch) ReadLog(text string) {
	sizes := map[string]*resource.Quantity{}
	var last *resource.Quantity
	for line := range strings.Lines(text) {
		if match := sizeLine.FindStringSubmatch(line); match != nil {
			n, _ := strconv.ParseInt(match[1], 10, 64) // The pattern admits only valid numbers.
			last = resource.NewQuantity(n, resource.BinarySI)
		} else if match := savedLine.FindStringSubmatch(line); match != nil {
			sizes[path.Base(match[1])], last = last, nil
		}
	}
	for _, w := range s.wanted {
		if w != nil && compressedName.MatchString(w.Name) {
			w.Size = cmp.Or(w.Size, sizes[w.Name])
		}
	}
}

// Result returns the snapshots with the known sizes. The accumulated size is absent if the size of any delta is unknown.
func (s *SizeSearch) Result() *v1alpha1.Snapshots {
	result, total := s.list.Snapshots, s.counted
	for _, delta := range s.uncounted {
		if delta.Size == nil {
			return &result
		}
		total += delta.Size.Value()
	}
	// Where no size is available, a total of zero would suggest that the deltas are counted.
	if s.HasNewestSize() {
		result.AccumulatedDeltaSize = resource.NewQuantity(total, resource.BinarySI)
	}
	return &result
}

// HasNewestSize reports whether the size of the newest snapshot is known.
func (s *SizeSearch) HasNewestSize() bool {
	newest := cmp.Or(s.list.LastDelta, s.list.LastFull)
	return newest != nil && newest.Size != nil
}
