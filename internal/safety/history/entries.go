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
// logs end. It therefore reports the first and the last request of each recent term, and the requests at round indexes for a term whose beginning is gone.

// Entry identifies a request in a log.
type Entry struct {
	Index, Term int64
	Sum         uint32
}

// FormatEntries returns the value of RestoreData.Entries. The entries must include the log's last request.
func FormatEntries(all []Entry) string {
	var words []string
	for _, e := range slices.Compact(slices.SortedFunc(slices.Values(all), byIndex)) {
		words = append(words, fmt.Sprintf("%d:%d:%x", e.Index, e.Term, e.Sum))
	}
	return strings.Join(words, " ")
}

// listRequests returns the requests that a pod has reported of a log, in order. It skips invalid words.
func listRequests(d *v1alpha1.RestoreData) []Entry {
	text := d.Entries
	if d.Ends != nil && text != "" {
		text += " " + d.Ends.Entries
	}
	all := make([]Entry, 0, strings.Count(text, " ")+1)
	for word := range strings.SplitSeq(text, " ") {
		first, rest, _ := strings.Cut(word, ":")
		second, third, _ := strings.Cut(rest, ":")
		index, _ := strconv.ParseInt(first, 10, 64)
		term, _ := strconv.ParseInt(second, 10, 64)
		if sum, err := strconv.ParseUint(third, 16, 32); err == nil && index > 0 && term > 0 {
			all = append(all, Entry{Index: index, Term: term, Sum: uint32(sum)})
		}
	}
	slices.SortFunc(all, byIndex)
	return all
}

func byIndex(a, b Entry) int { return cmp.Compare(a.Index, b.Index) }

// CompareContents reports whether two copies show different histories, and whether they are proven equal at the end of the older copy. The
// requests decide if the logs have any at one index and term, because different keys then mean corruption. Otherwise, the keys decide.
func CompareContents(a, b *v1alpha1.RestoreData) (haveForked, agree bool) {
	ours, theirs := listRequests(a), listRequests(b)
	for _, e := range ours {
		switch i := slices.IndexFunc(theirs, func(o Entry) bool { return o.Index == e.Index && o.Term == e.Term }); {
		case i < 0:
		case theirs[i] != e:
			return true, false
		case e.Term == min(ours[len(ours)-1].Term, theirs[len(theirs)-1].Term): // One leader has written the end of the older log, and the newer log.
			agree = true
		}
	}
	if agree {
		return false, true
	}
	revision, isEqual := compareChecksums(a, b)
	isCorrupt := isTrue(a.Alarmed) || isTrue(b.Alarmed)
	return !isCorrupt && revision > 1 && !isEqual, isEqual && revision >= min(MaxRevision(a), MaxRevision(b))
}
