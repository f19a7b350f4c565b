package snapshots

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
)

// A checksum shows that a snapshot has its member's data, but not that the member has the right data. If a comparison has put that data in doubt, a
// file beside the snapshot records the doubt. The file's name is the snapshot's name plus disputedSuffix.
const (
	disputedSuffix = ".disputed"
	disputedText   = "The members had different data when %s was saved.\nWhile this file exists, 'backup verify' fails for that snapshot.\n"
	// DisputeWarning is for the user who saves such a snapshot.
	DisputeWarning = "the members have different data, so the snapshot may have wrong data. See finding HashesDiffer"
)

// markDisputed records that a snapshot may have wrong data. Call it before the snapshot gets its name.
func markDisputed(ctx context.Context, in store, name string) error {
	if err := in.write(ctx, name+disputedSuffix, fmt.Sprintf(disputedText, name)); err != nil {
		return fmt.Errorf("marking the snapshot as disputed: %w", err)
	}
	return nil
}

// MarkFile records whether the snapshot that is about to be saved at a path may have wrong data.
func MarkFile(ctx context.Context, path string, isDisputed bool) error {
	dir, name := directory(filepath.Dir(path)), filepath.Base(path)
	if isDisputed {
		return markDisputed(ctx, dir, name)
	}
	if err := dir.remove(ctx, name+disputedSuffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("deleting the mark of an earlier snapshot: %w", err)
	}
	return nil
}

func hasFile(files []bucket.Object, name string) bool {
	return slices.ContainsFunc(files, func(f bucket.Object) bool { return f.Name == name })
}

// lastUndisputed returns the name of the newest snapshot that is not marked. It returns an empty string if there is none.
func lastUndisputed(files []bucket.Object, all []Snapshot) string {
	for _, s := range slices.Backward(all) {
		if !hasFile(files, s.Name+disputedSuffix) {
			return s.Name
		}
	}
	return ""
}

// keepLastUndisputed exempts one snapshot from retention while the newest snapshot is marked. The marked snapshots displace only each other.
func keepLastUndisputed(ctx context.Context, in store, files []bucket.Object, all []Snapshot, newest string) (kept string, err error) {
	if !hasFile(files, newest+disputedSuffix) {
		return "", nil
	}
	if all, _, err = withoutForeign(ctx, in, all); err != nil {
		return "", err
	}
	if kept = lastUndisputed(files, all); kept != "" && !hasFile(files, kept+keepSuffix) {
		err = markKept(ctx, in, kept, newest)
	}
	return kept, err
}
