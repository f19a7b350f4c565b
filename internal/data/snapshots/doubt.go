package snapshots

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The newest snapshot is not always the right one. The functions in this file record a doubt in that snapshot, together with the files among
// which a user must choose. all has the cluster's snapshots, and ends with the newest.

// addFall records a doubt if an earlier snapshot has a higher revision, or more than twice the keys.
func (s *Snapshot) addFall(ctx context.Context, in store, files []bucket.Object, all []Snapshot) error {
	i, err := findBetter(ctx, in, all)
	if i < 0 || err != nil {
		return err
	}
	better := all[i]
	s.Doubt, s.DoubtSince, s.Candidates = v1alpha1.DoubtFewerKeys, all[i+1].Time, []string{better.Name, s.Name}
	s.Message = fmt.Sprintf("the newest snapshot, %s, has less than half the keys of %s, so keys were deleted in between, "+
		"or the cluster has started empty", s.Name, better.Name)
	if better.Revision > s.Revision {
		s.Doubt = v1alpha1.DoubtLowerRevision
		s.Message = fmt.Sprintf("the newest snapshot, %s, has a lower revision than %s, so the cluster has lost data in between "+
			"or was created again", s.Name, better.Name)
	}
	// Retention deletes the first snapshots after the fall, but has marked the better snapshot at that time.
	for _, f := range files {
		if f.Name == better.Name+keepSuffix && !f.Modified.IsZero() && f.Modified.Before(s.DoubtSince) {
			s.DoubtSince = f.Modified.UTC()
		}
	}
	return nil
}

// findBetter returns the index of the last snapshot that may be better than the newest, or -1 if there is none.
func findBetter(ctx context.Context, in store, all []Snapshot) (int, error) {
	last, earlier := all[len(all)-1], all[:len(all)-1]
	if len(earlier) == 0 {
		return -1, nil
	}
	keys, uncounted := in.keys(ctx, last.Name)
	if err := onlyTransferError(uncounted); err != nil {
		return -1, err
	}
	search := func(from int, mayCount func(i int) bool) (int, error) {
		for i := len(earlier) - 1; i >= from; i-- {
			// Revisions fall only if a cluster loses data or is created again.
			if earlier[i].Revision > last.Revision {
				return i, nil
			}
			if uncounted != nil || !mayCount(i) { // Damage is reported when the snapshot is read.
				continue
			}
			is, err := hasTwiceTheKeys(ctx, in, earlier[i].Name, keys)
			if err != nil {
				is, err = keys == 0, onlyTransferError(err) // The file may belong to another user.
			}
			if is || err != nil {
				return i, err
			}
		}
		return -1, nil
	}
	// Counting the keys of a snapshot takes as long as restoring it. So, of the snapshots without a record, only the largest and the oldest
	// are compared at first. The snapshots that deleteOld has spared are the oldest.
	largest := len(earlier)
	for i, s := range slices.Backward(earlier) {
		if s.Size > all[largest].Size {
			largest = i
		}
	}
	isSampled := func(i int) bool { return earlier[i].Keys != nil || i == 0 || i == largest }
	found, err := search(0, isSampled)
	if found < 0 || err != nil {
		return found, err
	}
	later, err := search(found+1, func(i int) bool { return !isSampled(i) })
	return max(found, later), err
}

// addDispute records a doubt if the snapshot is marked as disputed. A dispute replaces another doubt, because a dispute never expires.
func (s *Snapshot) addDispute(files []bucket.Object, all []Snapshot) {
	if !hasFile(files, s.Name+disputedSuffix) {
		return
	}
	text := "the members had different data when " + s.Name + " was saved, so that snapshot may have wrong data"
	if earlier := lastUndisputed(files, all); earlier != "" {
		text += ". The last snapshot from before the difference was found is " + earlier
		if !slices.Contains(s.Candidates, earlier) {
			s.Candidates = slices.Insert(s.Candidates, 0, earlier)
		}
	}
	if len(all) > 0 { // Otherwise the user has named this file already.
		s.Candidates = slices.Compact(append(s.Candidates, s.Name))
	}
	text += ". If the data has proved to be right, delete " + s.Name + disputedSuffix
	if s.Message != "" {
		text += ". Also, " + s.Message
	}
	s.Doubt, s.DoubtSince, s.Message = v1alpha1.DoubtDisputed, time.Time{}, text
}

// addOtherOrigins records a doubt if the snapshots have several origins. An origin consists only of a namespace's name if the UID could not be
// read. Such an origin counts as the same as an origin with that name and a UID.
func (s *Snapshot) addOtherOrigins(all []Snapshot) {
	seen := map[string]bool{"": true}
	for _, one := range all {
		if namespace, _, hasUID := strings.Cut(one.Origin, "/"); hasUID {
			seen[namespace] = true
		}
	}
	var each, names []string
	for _, one := range slices.Backward(all) {
		if !seen[one.Origin] {
			seen[one.Origin], each, names = true, append(each, fmt.Sprintf("%s (origin %q)", one.Name, one.Origin)), append(names, one.Name)
		}
	}
	if len(each) > 1 {
		s.Doubt, s.Candidates = v1alpha1.DoubtSeveralOrigins, names[:min(len(names), v1alpha1.MaxSnapshotCandidates)]
		s.Message = fmt.Sprintf("%d clusters named %s have saved snapshots in that directory, or one cluster was created again. "+
			"The newest snapshots of these clusters are %s. Give each cluster its own directory", len(each), s.Cluster, plural.Enumerate(each))
	}
}
