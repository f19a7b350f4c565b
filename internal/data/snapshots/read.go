package snapshots

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/datadir"
)

// Snapshot is an item of docs/schema/snapshotlist.v1.schema.json.
type Snapshot struct {
	Name string `json:"name,omitempty"`
	// Location is the argument of --from for it. The plugin sets it.
	Location string `json:"location,omitempty"`
	// Cluster, Time and Revision are those in its name, if a Job has given it. A verification reads the revision from the data.
	Cluster  string    `json:"cluster,omitempty"`
	Time     time.Time `json:"time,omitzero"`
	Revision int64     `json:"revision,omitempty"`
	Size     int64     `json:"sizeBytes,omitempty"`
	// State, Keys and Message are set by a verification. A sound snapshot has a message if a restore would not take it by itself.
	State   v1alpha1.RestoreDataState `json:"state,omitempty"`
	Keys    *int64                    `json:"keys,omitempty"`
	Message string                    `json:"message,omitempty"`
}

// Selection is one file, or a cluster's snapshots in a directory or a bucket.
type Selection struct {
	in            store
	cluster, file string
}

// InBucket selects a file, or without one the cluster's snapshots. scratch is a directory for a download.
func InBucket(b *bucket.Bucket, cluster, file, scratch string) Selection {
	return Selection{newInBucket(b, scratch, ""), cluster, file}
}

// AtPath selects the file at path, or the cluster's snapshots if that is a directory. DIRECTORY/NAME are those of the cluster of that name.
func AtPath(path, cluster string) (Selection, error) {
	dir, name := filepath.Split(path)
	dir = filepath.Clean(dir)
	switch info, err := os.Stat(path); {
	case errors.Is(err, fs.ErrNotExist):
		return Selection{in: directory(dir), cluster: name}, nil
	case err != nil:
		return Selection{}, fmt.Errorf("looking for a snapshot: %w", err)
	case info.IsDir():
		return Selection{in: directory(path), cluster: cluster}, nil
	}
	return Selection{in: directory(dir), file: name}, nil
}

// Find returns the file that a restore takes of what AtPath selects.
func Find(ctx context.Context, path, cluster string) (string, error) {
	s, err := AtPath(path, cluster)
	if err != nil {
		return "", err
	}
	return s.Fetch(ctx, func(string) {})
}

// Read returns the snapshots, the newest of each cluster last. With verify it returns only the newest, with its state.
func (s Selection) Read(ctx context.Context, verify bool) ([]Snapshot, error) {
	if verify {
		last, err := s.verify(ctx)
		return []Snapshot{last}, err
	}
	if s.file == "" {
		return list(ctx, s.in, s.cluster)
	}
	all, err := list(ctx, s.in, "")
	return slices.DeleteFunc(all, func(o Snapshot) bool { return o.Name != s.file }), err
}

var errNone = errors.New("there is no snapshot")

// newest returns the selected file, or the cluster's last one. Its message says why an earlier one may be better.
func (s Selection) newest(ctx context.Context) (Snapshot, error) {
	if s.file != "" {
		return named(s.file, 0), nil
	}
	all, err := list(ctx, s.in, "")
	if err != nil {
		return Snapshot{}, err
	}
	own := slices.DeleteFunc(slices.Clone(all), func(o Snapshot) bool { return o.Cluster != s.cluster || o.Cluster == "" })
	if len(own) == 0 {
		return Snapshot{}, s.none(all)
	}
	last := own[len(own)-1]
	if last.Message, err = doubt(ctx, s.in, own); last.Message != "" {
		last.Message += ": name the file to restore, as in --from …/FILE"
	}
	return last, err
}

// none says what there is instead.
func (s Selection) none(others []Snapshot) error {
	const shown = 3
	var names []string
	for _, o := range others[max(0, len(others)-shown):] {
		names = append(names, o.Name)
	}
	wanted := s.cluster
	if filepath.Ext(wanted) != ".db" {
		wanted += "-*.db"
	}
	if len(names) == 0 {
		return fmt.Errorf("%w %s in that directory: check the path in --from", errNone, wanted)
	}
	return fmt.Errorf("%w %s in that directory, but others such as %s: name one in --from", errNone, wanted, strings.Join(names, ", "))
}

// Fetch returns a file of this machine with the snapshot to restore. It refuses to choose if an earlier one may be better. chosen is told the name
// before a download.
func (s Selection) Fetch(ctx context.Context, chosen func(name string)) (string, error) {
	last, err := s.newest(ctx)
	if err != nil {
		return "", err
	}
	if last.Message != "" {
		return "", errors.New(last.Message)
	}
	chosen(last.Name)
	return s.in.fetch(ctx, last.Name)
}

// verify reads the newest snapshot, and checks what a restore would: its checksum and every page. An error means that its state is unknown.
func (s Selection) verify(ctx context.Context) (Snapshot, error) {
	last, err := s.newest(ctx)
	if err == nil {
		err = s.check(ctx, &last)
	}
	corrupt := (*datadir.CorruptError)(nil)
	switch {
	case err == nil:
		last.State = v1alpha1.RestoreDataSound
	case errors.Is(err, errNone), errors.Is(err, fs.ErrNotExist):
		last.State, last.Message = v1alpha1.RestoreDataLost, err.Error()
	case errors.As(err, &corrupt):
		last.State, last.Message = v1alpha1.RestoreDataCorrupt, corrupt.Detail
	case errors.Is(err, errChecksum):
		last.State, last.Message = v1alpha1.RestoreDataCorrupt, err.Error()
	default:
		return last, err
	}
	return last, nil
}

func (s Selection) check(ctx context.Context, found *Snapshot) error {
	file, err := s.in.fetch(ctx, found.Name)
	if err != nil {
		return err
	}
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	found.Size = info.Size()
	if err := checkSum(file); errors.Is(err, errChecksum) && found.Cluster == "" && !rescue.HasChecksum(found.Size) {
		return fmt.Errorf("%w, or is a copy of member/snap/db, which has none, and which 'restore' accepts if its pages are sound", err)
	} else if err != nil {
		return err
	}
	has, err := check(ctx, file)
	if err == nil {
		found.Revision, found.Keys = has.revision, &has.keys
	}
	return err
}
