package snapshots

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// store is where snapshots are kept.
type store interface {
	// list returns all files.
	list(ctx context.Context) ([]bucket.Object, error)
	// publish stores a checked file as a snapshot, reads the snapshot back, and returns its location.
	publish(ctx context.Context, file, name string, has contents) (string, error)
	// fetch returns a local file that contains a snapshot.
	fetch(ctx context.Context, name string) (string, error)
	// keys counts the keys in a snapshot.
	keys(ctx context.Context, name string) (int64, error)
	// foreign reports whether a snapshot belongs to another cluster with the same name.
	foreign(ctx context.Context, name string) (bool, error)
	// checkOrigin returns an error if foreign cannot be trusted, because the origin of a snapshot that was just published is not returned.
	checkOrigin(ctx context.Context, name string) error
	// addRecords sets the origins and the numbers of keys that were recorded with the snapshots.
	addRecords(ctx context.Context, all []Snapshot) error
	// write makes a small file.
	write(ctx context.Context, name, text string) error
	remove(ctx context.Context, name string) error
	// tidy deletes the remains of a cluster's interrupted attempts that no listing shows.
	tidy(ctx context.Context, cluster string) error
}

func fileName(cluster string, at time.Time, revision int64) string {
	return snapshotreport.Name{Cluster: cluster, Time: at, Revision: revision}.String()
}

// parseFileName describes a snapshot by its file name.
func parseFileName(name string, size int64) Snapshot {
	n, _ := snapshotreport.ParseName(name)
	return Snapshot{Name: name, Size: size, Cluster: n.Cluster, Time: n.Time, Revision: n.Revision}
}

// SavedByJob says whether a file has the name that a Job gives to a snapshot.
func SavedByJob(file string) bool {
	_, ok := snapshotreport.ParseName(filepath.Base(file))
	return ok
}

// Describe returns the location of a snapshot and its time. The time is taken from the name that a Job has given, or else is when the file
// was modified. A zero time is left out.
func Describe(location string, modified time.Time) string {
	const layout = time.DateTime + " UTC"
	switch at := parseFileName(filepath.Base(location), 0).Time; {
	case !at.IsZero():
		return location + ", saved " + at.UTC().Format(layout)
	case !modified.IsZero():
		return location + ", last modified " + modified.UTC().Format(layout)
	}
	return location
}

// among returns a cluster's snapshots, with the newest last. If cluster is empty, among returns all files that look like snapshots.
func among(files []bucket.Object, cluster string) (all []Snapshot) {
	for _, f := range files {
		if s := parseFileName(f.Name, f.Size); snapfile.Likely(f.Name, f.Size) && (cluster == "" || s.Cluster == cluster) {
			all = append(all, s)
		}
	}
	slices.SortFunc(all, func(a, b Snapshot) int {
		return cmp.Or(cmp.Compare(a.Cluster, b.Cluster), a.Time.Compare(b.Time), cmp.Compare(a.Revision, b.Revision), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// parseKeys reads a recorded number of keys. It returns nil for any other text.
func parseKeys(text string) *int64 {
	if keys, err := strconv.ParseInt(text, 10, 64); err == nil && keys >= 0 {
		return &keys
	}
	return nil
}

// A file whose name is a snapshot's name plus keepSuffix records that the snapshot is exempt from retention. The record is needed because a
// cluster that has started empty eventually catches up in revisions and keys, but still lacks its old data.
const (
	keepSuffix = ".keep"
	keepText   = "The cluster may have lost data between %s and %s.\nWhile this file exists, --keep does not delete the former.\n"
)

// deleteOld keeps the newest keep snapshots up to the one just saved, and deletes the older ones. If keep is 0, all are kept. Snapshots
// that are or were better than the newest, and snapshots of another cluster, are kept with a warning.
func deleteOld(ctx context.Context, in store, name string, keep int, now contents) (deleted, warnings []string, err error) {
	own := parseFileName(name, 0)
	if err := in.tidy(ctx, own.Cluster); err != nil {
		warnings = append(warnings, err.Error())
	}
	files, err := in.list(ctx)
	if err != nil {
		return nil, warnings, err
	}
	all, marked := among(files, own.Cluster), map[string]bool{}
	for _, f := range files {
		if snapshot, is := strings.CutSuffix(f.Name, keepSuffix); is {
			marked[snapshot] = true
		}
	}
	// Later snapshots belong to another run, which may not have read its snapshot back yet.
	all = all[:slices.IndexFunc(all, func(s Snapshot) bool { return s.Name == name })+1]
	if keep > 0 {
		err = in.checkOrigin(ctx, name)
	}
	if keep > 0 && err == nil {
		var others int
		if all, others, err = withoutForeign(ctx, in, all); others > 0 {
			warnings = append(warnings, fmt.Sprintf("kept %s of another cluster named %s, or of this cluster before it was created again. "+
				"Give each cluster its own directory, and manually delete the snapshots that you no longer need", plural.Of(others, "snapshot"), own.Cluster))
		}
	}
	if err == nil {
		var kept string
		kept, err = keepLastUndisputed(ctx, in, files, all, name)
		marked[kept] = true
	}
	better := ""
	for i := 0; i < len(all) && err == nil; i++ {
		old, spared := keep > 0 && i < len(all)-keep, marked[all[i].Name] || all[i].Revision > now.revision
		// Compare the previous snapshot immediately, in case it is the last one before a loss. By the time that snapshot is old, the
		// cluster may have many keys again.
		if previous := keep > 0 && i == len(all)-2; !spared && (old || previous) {
			spared, err = hasTwiceTheKeys(ctx, in, all[i].Name, now.keys)
		}
		if err != nil && onlyTransferError(err) == nil { // The file may belong to another user.
			warnings, err = append(warnings, fmt.Sprintf("%s is not deleted automatically, because its keys cannot be counted: %v", all[i].Name, err)), nil
			continue
		}
		if spared && !marked[all[i].Name] && err == nil {
			err = markKept(ctx, in, all[i].Name, name)
		}
		if spared {
			better = all[i].Name
		} else if err = cmp.Or(err, ctx.Err()); old && err == nil {
			if err = in.remove(ctx, all[i].Name); err == nil {
				deleted = append(deleted, all[i].Name)
			}
			for _, suffix := range []string{disputedSuffix, keysSuffix} {
				if beside := all[i].Name + suffix; err == nil && hasFile(files, beside) {
					err = in.remove(ctx, beside)
				}
			}
		}
	}
	if better != "" {
		warnings = append(warnings, "the cluster may have lost data: "+better+" has a higher revision than a later snapshot, or more than twice as many "+
			"keys, or is the last one from before the members' data differed. The earlier snapshot is kept until you delete it")
	}
	if err != nil {
		err = fmt.Errorf("%s is saved, but deleting old snapshots has failed: %w", name, err)
	}
	return deleted, warnings, err
}

// markKept records that a snapshot is better than a later one, unless the snapshot belongs to another cluster.
func markKept(ctx context.Context, in store, better, later string) error {
	if is, err := in.foreign(ctx, better); is || err != nil {
		return err
	}
	return in.write(ctx, better+keepSuffix, fmt.Sprintf(keepText, better, later))
}

func withoutForeign(ctx context.Context, in store, all []Snapshot) (own []Snapshot, others int, err error) {
	for _, s := range all {
		is, err := in.foreign(ctx, s.Name)
		if err != nil {
			return nil, 0, err
		}
		if !is {
			own = append(own, s)
		}
	}
	return own, len(all) - len(own), nil
}

// hasTwiceTheKeys reports whether an intact snapshot has more than twice the given number of keys. Revisions are not enough, because a cluster that
// has started empty eventually reaches the old revision.
func hasTwiceTheKeys(ctx context.Context, in store, name string, than int64) (bool, error) {
	keys, err := in.keys(ctx, name)
	if Damaged(err) || errors.Is(err, fs.ErrNotExist) {
		return false, onlyTransferError(err)
	}
	return keys > 2*than, err
}

// onlyTransferError returns err if it comes from a request to a bucket or from a download, and nil otherwise. Such an error says nothing about a
// snapshot.
func onlyTransferError(err error) error {
	if errors.As(err, new(*bucket.Error)) || errors.Is(err, errNotFetched) {
		return err
	}
	return nil
}
