package history

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Each copy of data is hashed once, by a pod that does not know the other copies. Two copies can be compared only at a revision that both pods
// have chosen. The pods therefore choose round numbers. If two ranges of revisions overlap, the roundest number of the overlap is a checkpoint
// of both ranges, unless a range is so long that maxCheckpoints drops that number.

// maxCheckpoints keeps a pod's report small.
const maxCheckpoints = 16

// CheckpointRevisions returns the revisions at which to hash a copy, in ascending order. compacted is the copy's compact revision.
func CheckpointRevisions(compacted, last int64) []int64 {
	first := max(compacted, 2) // Revision 1 is the same in every history.
	if last < first {
		return nil
	}
	var all []int64
	for step := int64(1); step <= last && step > 0; step *= 2 {
		all = append(all, (first+step-1)/step*step, last/step*step)
	}
	all = slices.DeleteFunc(all, func(revision int64) bool { return revision < first || revision >= last })
	slices.SortFunc(all, func(a, b int64) int {
		return cmp.Or(cmp.Compare(bits.TrailingZeros64(uint64(b)), bits.TrailingZeros64(uint64(a))), cmp.Compare(b, a))
	})
	all = slices.Compact(all)
	return append(slices.Sorted(slices.Values(all[:min(len(all), maxCheckpoints-1)])), last)
}

// FormatCheckpoints returns the value of RestoreData.Checkpoints.
func FormatCheckpoints(revisions []int64, hashAt func(revision int64) uint32) string {
	var words []string
	for _, revision := range slices.Compact(slices.Sorted(slices.Values(revisions))) {
		words = append(words, fmt.Sprintf("%d:%x", revision, hashAt(revision)))
	}
	return strings.Join(words, " ")
}

// CountWritesSinceCompaction returns a lower bound for the writes that some data has taken since its last compaction. A restore compacts all
// revisions, so the result never includes the jump of a restore.
func CountWritesSinceCompaction(d *v1alpha1.RestoreData) int64 {
	if all := listCheckpoints(d); len(all) > 0 {
		return d.Revision - all[0].Revision
	}
	return 0
}

// listCheckpoints returns the checkpoints that a pod has reported, in order. It skips invalid words.
func listCheckpoints(d *v1alpha1.RestoreData) (all []v1alpha1.RestoreHash) {
	text := d.Checkpoints
	if d.Ends != nil && text != "" {
		text += " " + d.Ends.Checkpoints
	}
	for word := range strings.FieldsSeq(text) {
		number, hash, _ := strings.Cut(word, ":")
		if revision, err := strconv.ParseInt(number, 10, 64); err == nil && hash != "" {
			all = append(all, v1alpha1.RestoreHash{Revision: revision, Hash: hash})
		}
	}
	slices.SortFunc(all, func(a, b v1alpha1.RestoreHash) int { return cmp.Compare(a.Revision, b.Revision) })
	return all
}

// compareChecksums compares the keys at the last revision for which both copies have a hash or a checkpoint. The revision is 0 if there is none.
func compareChecksums(a, b *v1alpha1.RestoreData) (revision int64, isEqual bool) {
	revision, isEqual = CompareHashes(a, b)
	if checked, agree := compareLast(listCheckpoints(a), listCheckpoints(b)); checked > revision {
		return checked, agree
	}
	return revision, isEqual
}
