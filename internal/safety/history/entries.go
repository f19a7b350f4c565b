package history

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Raft promises that logs with the same term at an index are equal up to that index. A member that has lost its volume breaks that promise,
// because the member can vote twice in one term. That term then has two leaders, and only the contents of the entries show the fork.
//
// Each request has a unique ID, so one common request shows that two logs have a term from the same leader. A pod does not know where the other
// logs end. It therefore reports the first request of each recent term, and the requests at round indexes for a term whose beginning is gone.

// Entry identifies a request in a log.
type Entry struct {
	Index, Term int64
	Sum         uint32
}

// FormatEntries returns the value of RestoreData.Entries. The entries must include the log's last request.
func FormatEntries(all []Entry) string {
	byIndex := func(a, b Entry) int { return cmp.Compare(a.Index, b.Index) }
	var words []string
	for _, e := range slices.Compact(slices.SortedFunc(slices.Values(all), byIndex)) {
		words = append(words, fmt.Sprintf("%d:%d:%x", e.Index, e.Term, e.Sum))
	}
	return strings.Join(words, " ")
}

// parseEntries appends the entries of a RestoreData to a list. It skips invalid words.
func parseEntries(all []Entry, text string) []Entry {
	for word := range strings.SplitSeq(text, " ") {
		first, rest, _ := strings.Cut(word, ":")
		second, third, _ := strings.Cut(rest, ":")
		index, _ := strconv.ParseInt(first, 10, 64)
		term, _ := strconv.ParseInt(second, 10, 64)
		if sum, err := strconv.ParseUint(third, 16, 32); err == nil && index > 0 && term > 0 {
			all = append(all, Entry{Index: index, Term: term, Sum: uint32(sum)})
		}
	}
	return all
}

// compareEntries returns Other if two logs have different requests at one index and term. It returns Equal if the older log ends with
// requests of a leader that has also written the newer log, and otherwise Unknown.
func compareEntries(a, b *v1alpha1.RestoreData) Relation {
	switch {
	case a.Entries == "" || b.Entries == "":
		return Unknown
	case a.Entries == b.Entries:
		return Equal
	}
	var buffers [2][2 * maxCheckpoints]Entry // Each decision compares many pairs.
	ours, theirs := parseEntries(buffers[0][:0], a.Entries), parseEntries(buffers[1][:0], b.Entries)
	relation := Unknown
	for _, e := range ours {
		switch i := slices.IndexFunc(theirs, func(o Entry) bool { return o.Index == e.Index && o.Term == e.Term }); {
		case i < 0:
		case theirs[i] != e:
			return Other
		case e.Term == min(ours[len(ours)-1].Term, theirs[len(theirs)-1].Term):
			relation = Equal
		}
	}
	return relation
}

// LacksLastRequest reports whether the log of a is proven to have other entries where the log of b ends. It also works for a running member,
// whose terms are not recorded.
func LacksLastRequest(a, b *v1alpha1.RestoreData) bool {
	theirs := parseEntries(nil, b.Entries)
	if len(theirs) == 0 {
		return false
	}
	last := theirs[len(theirs)-1]
	replacesLast := func(e Entry) bool { return e.Term > last.Term && e.Index <= last.Index }
	return compareEntries(a, b) == Other || slices.ContainsFunc(parseEntries(nil, a.Entries), replacesLast)
}

// HaveForked reports whether the contents of two copies show different histories. If the logs agree, different keys mean corruption instead.
func HaveForked(a, b *v1alpha1.RestoreData) bool {
	if relation := compareEntries(a, b); relation != Unknown {
		return relation == Other
	}
	revision, isEqual := compareChecksums(Of(a), Of(b))
	haveLogs, isCorrupt := a.Entries != "" && b.Entries != "", isTrue(a.Alarmed) || isTrue(b.Alarmed)
	return haveLogs && !isCorrupt && revision > 1 && !isEqual
}

// AgreeAtEnd reports whether the WAL entries or the keys of two copies are proven equal at the end of the older copy.
func AgreeAtEnd(a, b *v1alpha1.RestoreData) bool {
	if relation := compareEntries(a, b); relation != Unknown {
		return relation == Equal
	}
	revision, isEqual := compareChecksums(Of(a), Of(b))
	return isEqual && revision >= min(MaxRevision(a), MaxRevision(b))
}
