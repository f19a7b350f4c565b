package snapshots

import (
	"cmp"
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
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Snapshot is an item of docs/schema/snapshotlist.v1.schema.json.
type Snapshot struct {
	Name string `json:"name,omitempty"`
	// Location is the value of --from that selects this snapshot. The plugin sets this field.
	Location string `json:"location,omitempty"`
	// Cluster, Time and Revision come from the file's name, if a Job has named the file. A verification reads the revision from the data.
	Cluster  string    `json:"cluster,omitempty"`
	Time     time.Time `json:"time,omitzero"`
	Revision int64     `json:"revision,omitempty"`
	Size     int64     `json:"sizeBytes,omitempty"`
	// Origin distinguishes clusters that have the same name (see Job.Origin). Only a bucket records the origin.
	Origin string `json:"origin,omitempty"`
	// State, Keys and Message are set by a verification. An intact snapshot has a message if a restore would not choose that snapshot
	// automatically.
	State   v1alpha1.RestoreDataState `json:"state,omitempty"`
	Keys    *int64                    `json:"keys,omitempty"`
	Message string                    `json:"message,omitempty"`
	// Alarms are the alarms that a verification has found in the snapshot, such as NOSPACE.
	Alarms []string `json:"alarms,omitempty"`
	// IntervalSeconds is the time between the newest snapshots, if these are evenly spaced. Only the verification of a directory sets it.
	IntervalSeconds int64 `json:"intervalSeconds,omitempty"`
}

// Selection is one file, or a cluster's snapshots in a directory or a bucket.
type Selection struct {
	in            store
	cluster, file string
	// origin is the origin to select if the cluster's snapshots have several. It may be empty.
	origin string
}

// Preferring returns a selection that ignores the snapshots of other origins, if there is a snapshot of this origin.
func (s Selection) Preferring(origin string) Selection {
	s.origin = origin
	return s
}

// InBucket selects a file, or the cluster's snapshots if file is empty. scratch is a directory for downloads.
func InBucket(b *bucket.Bucket, cluster, file, scratch string) Selection {
	return Selection{in: newInBucket(b, scratch, ""), cluster: cluster, file: file}
}

// AtPath selects the file at path, or the cluster's snapshots if path is a directory. If a path DIRECTORY/NAME does not exist, AtPath
// selects the snapshots of the cluster NAME in that directory.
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

// Find returns the file that a restore chooses from the selection of AtPath.
func Find(ctx context.Context, path, cluster string) (string, error) {
	s, err := AtPath(path, cluster)
	if err != nil {
		return "", err
	}
	return s.Fetch(ctx, func(Snapshot) {})
}

// Read returns the snapshots, with the newest of each cluster last. If verify is true, Read returns only the newest snapshot, with its
// state.
func (s Selection) Read(ctx context.Context, verify bool) ([]Snapshot, error) {
	if verify {
		last, err := s.verify(ctx)
		return []Snapshot{last}, err
	}
	files, err := s.in.list(ctx)
	if err != nil {
		return nil, err
	}
	var all []Snapshot
	if s.file == "" {
		all = among(files, s.cluster)
	} else if i := slices.IndexFunc(files, func(f bucket.Object) bool { return f.Name == s.file }); i >= 0 {
		all = []Snapshot{parseFileName(s.file, files[i].Size)}
	}
	_ = s.in.addOrigins(ctx, all) // Origins are optional, so permission to list is enough.
	return all, ctx.Err()
}

var errNone = errors.New("there is no snapshot")

// newest returns the selected file, or the cluster's newest snapshot and the earlier ones. If an earlier snapshot may be better,
// last.Message gives the reason.
func (s Selection) newest(ctx context.Context) (last Snapshot, earlier []Snapshot, err error) {
	own := []Snapshot{parseFileName(s.file, 0)}
	var files []bucket.Object
	if s.file == "" {
		if files, err = s.in.list(ctx); err != nil {
			return last, nil, err
		}
		all := among(files, "")
		if own = slices.DeleteFunc(slices.Clone(all), func(o Snapshot) bool { return o.Cluster != s.cluster || o.Cluster == "" }); len(own) == 0 {
			return last, nil, s.notFoundError(all)
		}
	}
	if err := s.in.addOrigins(ctx, own); err != nil {
		return last, nil, err
	}
	if s.origin != "" && slices.ContainsFunc(own, func(o Snapshot) bool { return o.Origin == s.origin }) {
		own = slices.DeleteFunc(own, func(o Snapshot) bool { return o.Origin != s.origin && o.Origin != "" })
	}
	if each := newestOfEachOrigin(own); len(each) > 1 {
		return last, nil, fmt.Errorf("%d clusters named %s have saved snapshots in that directory, or one cluster was created again. "+
			"The newest snapshots of these clusters are %s. Specify the snapshot to use, as in --from …/FILE, and give each cluster its own directory", len(each), s.cluster, plural.Enumerate(each))
	}
	last = own[len(own)-1]
	last.IntervalSeconds = int64(intervalOf(own).Seconds())
	if last.Message, err = whyEarlierIsBetter(ctx, s.in, own); last.Message != "" {
		last.Message += ". Specify the file to restore, as in --from …/FILE. If the keys were deleted on purpose, delete or move the earlier snapshots"
	}
	last.Message = cmp.Or(last.Message, describeDispute(files, own))
	return last, own[:len(own)-1], err
}

// newestOfEachOrigin describes the newest snapshot of each origin. An origin consists only of a namespace's name if the UID could not be
// read. Such an origin counts as the same as an origin with that name and a UID.
func newestOfEachOrigin(all []Snapshot) (each []string) {
	seen := map[string]bool{"": true}
	for _, s := range all {
		if namespace, _, hasUID := strings.Cut(s.Origin, "/"); hasUID {
			seen[namespace] = true
		}
	}
	for _, s := range slices.Backward(all) {
		if !seen[s.Origin] {
			seen[s.Origin], each = true, append(each, fmt.Sprintf("%s (origin %q)", s.Name, s.Origin))
		}
	}
	return each
}

// notFoundError returns the error for a missing snapshot, and names some snapshots that exist instead.
func (s Selection) notFoundError(others []Snapshot) error {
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
	return fmt.Errorf("%w %s in that directory, but there are others such as %s. Specify one of them in --from", errNone, wanted, strings.Join(names, ", "))
}

// Fetch returns a local file with the snapshot to restore, which may be zipped. Fetch refuses to choose if an earlier snapshot may be
// better. The function chosen is called before a download.
func (s Selection) Fetch(ctx context.Context, chosen func(Snapshot)) (string, error) {
	last, earlier, err := s.newest(ctx)
	if err != nil {
		return "", err
	}
	if last.Message != "" {
		return "", errors.New(last.Message)
	}
	chosen(last)
	file, err := s.in.fetch(ctx, last.Name)
	if err != nil || len(earlier) == 0 {
		return file, err
	}
	// The restore also checks the snapshot and reports all other errors, but cannot suggest an earlier snapshot.
	if damage := damageIn(verifyFile(ctx, file, &last)); damage != "" {
		return "", fmt.Errorf("the newest snapshot, %s, is damaged: %s%s", last.Name, damage, s.suggestEarlier(ctx, earlier))
	}
	return file, nil
}

// verify reads the newest snapshot, and checks the checksum and every page, as a restore would. An error means that the snapshot's state is
// unknown.
func (s Selection) verify(ctx context.Context) (Snapshot, error) {
	last, earlier, err := s.newest(ctx)
	if err == nil && s.file != "" {
		// A restore accepts a marked file that the user has named. Verifying one file needs no permission to list.
		files, _ := s.in.list(ctx)
		last.Message = describeDispute(files, []Snapshot{last})
	}
	if err == nil {
		err = s.check(ctx, &last)
	}
	switch damage := damageIn(err); {
	case err == nil:
		last.State = v1alpha1.RestoreDataSound
	case errors.Is(err, errNone), errors.Is(err, fs.ErrNotExist):
		last.State, last.Message = v1alpha1.RestoreDataLost, err.Error()
	case damage != "":
		last.State, last.Message = v1alpha1.RestoreDataCorrupt, damage+s.suggestEarlier(ctx, earlier)
	default:
		return last, err
	}
	return last, nil
}

// damageIn describes the damage that an error proves. It returns an empty string if the error proves no damage.
func damageIn(err error) string {
	if corrupt := (*datadir.CorruptError)(nil); errors.As(err, &corrupt) {
		return corrupt.Detail
	}
	if errors.Is(err, errChecksum) {
		return err.Error()
	}
	return ""
}

// suggestEarlier returns the end of the message about a damaged snapshot. The text names the newest earlier snapshot that is intact.
func (s Selection) suggestEarlier(ctx context.Context, earlier []Snapshot) string {
	const mostDownloads = 5
	if len(earlier) == 0 {
		return ""
	}
	earlier = earlier[max(0, len(earlier)-mostDownloads):]
	for _, one := range slices.Backward(earlier) {
		if s.check(ctx, &one) == nil {
			return fmt.Sprintf(". An earlier snapshot with revision %d is intact. To use that snapshot, specify --from …/%s", one.Revision, one.Name)
		}
	}
	return fmt.Sprintf(". The %s before the damaged one could not be verified either. 'backup list' shows all snapshots", plural.Of(len(earlier), "snapshot"))
}

func (s Selection) check(ctx context.Context, found *Snapshot) error {
	file, err := s.in.fetch(ctx, found.Name)
	if err != nil {
		return err
	}
	if found.Cluster != "" { // A Job saved the file, so any other format means damage.
		return verifyFile(ctx, file, found)
	}
	unpacked, err := snapfile.Unpack(ctx, file, "")
	if err != nil {
		return fmt.Errorf("can't verify %s: %w", found.Name, err)
	}
	if unpacked != file {
		defer os.Remove(unpacked)
	}
	return verifyFile(ctx, unpacked, found)
}

func verifyFile(ctx context.Context, file string, found *Snapshot) error {
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	found.Size = info.Size()
	if err := checkSum(file); errors.Is(err, errChecksum) && found.Cluster == "" && !snapfile.HasChecksum(found.Size) {
		return fmt.Errorf("%w, or is a copy of member/snap/db. Such a copy has no checksum, and 'restore' accepts the copy if its pages are intact", err)
	} else if err != nil {
		return err
	}
	has, err := check(ctx, file)
	if err == nil {
		found.Revision, found.Keys, found.Alarms = has.revision, &has.keys, has.alarms
	}
	return err
}
