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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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
	// Keys is the number of keys that was recorded with the snapshot, or that a verification has counted. It is nil if the number is unknown.
	Keys *int64 `json:"keys,omitempty"`
	// State and Message are set by a verification. The message explains the state, or else the doubt.
	State   v1alpha1.RestoreDataState `json:"state,omitempty"`
	Message string                    `json:"message,omitempty"`
	// Alarms are the alarms that a verification has found in the snapshot, such as NOSPACE.
	Alarms []string `json:"alarms,omitempty"`
	// SHA256 is the checksum of the whole file, which a verification sets.
	SHA256 string `json:"sha256,omitempty"`

	// The following fields describe a choice, as the fields of v1alpha1.RestoreSnapshot do.

	IsNewest        bool                   `json:"newest,omitempty"`
	IntervalSeconds int64                  `json:"intervalSeconds,omitempty"`
	Doubt           v1alpha1.SnapshotDoubt `json:"doubt,omitempty"`
	DoubtSince      time.Time              `json:"doubtSince,omitzero"`
	Candidates      []string               `json:"candidates,omitempty"`

	// Verdict and Fault are the result of 'backup verify'. The plugin sets these fields.
	Verdict v1alpha1.BackupVerdict `json:"verdict,omitempty"`
	Fault   string                 `json:"fault,omitempty"`
}

// Record returns the choice in the form of a task's status.
func (s Snapshot) Record() *v1alpha1.RestoreSnapshot {
	r := &v1alpha1.RestoreSnapshot{
		Location: s.Location, State: s.State, Message: s.Message, SHA256: s.SHA256, Origin: s.Origin,
		IntervalSeconds: s.IntervalSeconds, Doubt: s.Doubt, Candidates: s.Candidates,
	}
	if s.IsNewest {
		r.Newest = new(true)
	}
	if !s.Time.IsZero() {
		r.TakenAt = &metav1.Time{Time: s.Time}
	}
	if !s.DoubtSince.IsZero() {
		r.DoubtSince = &metav1.Time{Time: s.DoubtSince}
	}
	return r
}

// Selection is one file, or a cluster's snapshots in a directory or a bucket. No other code chooses a snapshot.
type Selection struct {
	in            store
	cluster, file string
	// origin is the origin to select if the cluster's snapshots have several. It may be empty.
	origin string
	// before, unless it is zero, excludes the snapshots of that time and later.
	before time.Time
}

// Before returns a selection of the snapshots whose names have an earlier time. The zero time changes nothing.
func (s Selection) Before(t time.Time) Selection {
	s.before = t
	return s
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

// PathOf returns the path of a snapshot from the selection of AtPath. It returns an empty string if the snapshot has no name.
func (s Selection) PathOf(chosen Snapshot) string {
	if dir, is := s.in.(directory); is && chosen.Name != "" {
		return dir.path(chosen.Name)
	}
	return ""
}

// List returns the snapshots, with the newest of each cluster last.
func (s Selection) List(ctx context.Context) ([]Snapshot, error) {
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
	_ = s.in.addRecords(ctx, all) // The records are optional, so permission to list is enough.
	return all, ctx.Err()
}

var errNone = errors.New("there is no snapshot")

// ErrBeforeFile is the error for a time together with a named file.
var ErrBeforeFile = errors.New("--before chooses among the snapshots in a directory, but --from names one file. Remove the file's name, or --before")

// choose returns the selected file, or the cluster's newest snapshot and the earlier ones. last says if another snapshot may be better.
func (s Selection) choose(ctx context.Context) (last Snapshot, earlier []Snapshot, err error) {
	if s.file != "" {
		named := []Snapshot{parseFileName(s.file, 0)}
		if !s.before.IsZero() {
			return last, nil, ErrBeforeFile
		}
		err = s.in.addRecords(ctx, named)
		return named[0], nil, err
	}
	files, err := s.in.list(ctx)
	if err != nil {
		return last, nil, err
	}
	own, err := s.findOwn(ctx, files)
	if err != nil {
		return last, nil, err
	}
	last, earlier = own[len(own)-1], own[:len(own)-1]
	if last.IsNewest = s.before.IsZero(); last.IsNewest {
		last.IntervalSeconds = int64(intervalOf(own).Seconds())
	}
	if last.addOtherOrigins(own); last.Doubt != "" {
		return last, nil, nil // The earlier snapshots may belong to another cluster.
	}
	err = last.addFall(ctx, s.in, files, own)
	last.addDispute(files, own)
	return last, earlier, err
}

// findOwn returns the snapshots among which the selection chooses, with the newest last. There is at least one.
func (s Selection) findOwn(ctx context.Context, files []bucket.Object) ([]Snapshot, error) {
	all := among(files, "")
	own := slices.DeleteFunc(slices.Clone(all), func(o Snapshot) bool { return o.Cluster != s.cluster || o.Cluster == "" })
	if len(own) == 0 {
		return nil, s.notFoundError(all)
	}
	if !s.before.IsZero() {
		oldest := own[0].Name
		if own = slices.DeleteFunc(own, func(o Snapshot) bool { return !o.Time.Before(s.before) }); len(own) == 0 {
			return nil, fmt.Errorf("%w from before %s in that directory. The oldest snapshot is %s", errNone, s.before.UTC().Format(time.RFC3339), oldest)
		}
	}
	if err := s.in.addRecords(ctx, own); err != nil {
		return nil, err
	}
	if s.origin != "" && slices.ContainsFunc(own, func(o Snapshot) bool { return o.Origin == s.origin }) {
		own = slices.DeleteFunc(own, func(o Snapshot) bool { return o.Origin != s.origin && o.Origin != "" })
	}
	return own, nil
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

// ErrUnfit says that a restore does not take the chosen snapshot, because the snapshot is damaged or in doubt.
var ErrUnfit = errors.New("the snapshot is damaged, or another snapshot may be better")

// Fetch returns the snapshot to restore, and a local file with its data, which may be zipped. With ErrUnfit, the snapshot has the reason
// and the candidates. The function accept is called before a download, and its error ends the call.
func (s Selection) Fetch(ctx context.Context, accept func(Snapshot) error) (chosen Snapshot, file string, err error) {
	chosen, earlier, err := s.choose(ctx)
	if err == nil && chosen.Doubt != "" {
		err = ErrUnfit
	}
	if err == nil {
		err = accept(chosen)
	}
	if err == nil {
		file, err = s.in.fetch(ctx, chosen.Name)
	}
	if err != nil || len(earlier) == 0 {
		return chosen, file, err
	}
	// The restore also checks the snapshot and reports all other errors, but cannot suggest an earlier snapshot.
	if damage := damageIn(verifyFile(ctx, file, &chosen)); damage != "" {
		s.addDamage(ctx, &chosen, damage, earlier)
		return chosen, "", ErrUnfit
	}
	return chosen, file, nil
}

// Verify chooses a snapshot as Fetch does, and checks the checksum and every page. If the snapshot is intact, the local file has its data. An
// error means that the snapshot's state is unknown.
func (s Selection) Verify(ctx context.Context) (chosen Snapshot, file string, err error) {
	chosen, earlier, err := s.choose(ctx)
	if err == nil && s.file != "" {
		// A restore accepts a marked file that the user has named. Verifying one file needs no permission to list.
		files, _ := s.in.list(ctx)
		chosen.addDispute(files, nil)
	}
	if err == nil {
		file, err = s.in.fetch(ctx, chosen.Name)
	}
	if err == nil {
		chosen.SHA256, err = Digest(file)
	}
	if err == nil {
		err = verifyAnyFormat(ctx, file, &chosen)
	}
	switch damage := damageIn(err); {
	case err == nil:
		chosen.State = v1alpha1.RestoreDataSound
		return chosen, file, nil
	case errors.Is(err, errNone), errors.Is(err, fs.ErrNotExist):
		chosen.State, chosen.Message = v1alpha1.RestoreDataLost, err.Error()
		chosen.IsNewest = s.file == "" && s.before.IsZero()
	case damage != "":
		s.addDamage(ctx, &chosen, damage, earlier)
	default:
		return chosen, "", err
	}
	return chosen, "", nil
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

// addDamage records that a snapshot is damaged. The newest earlier snapshot that is intact becomes the only candidate.
func (s Selection) addDamage(ctx context.Context, damaged *Snapshot, damage string, earlier []Snapshot) {
	const mostDownloads = 5
	damaged.State, damaged.Message, damaged.Keys, damaged.Candidates = v1alpha1.RestoreDataCorrupt, damage, nil, nil
	if len(earlier) == 0 {
		return
	}
	earlier = earlier[max(0, len(earlier)-mostDownloads):]
	for _, one := range slices.Backward(earlier) {
		if file, err := s.in.fetch(ctx, one.Name); err == nil && verifyFile(ctx, file, &one) == nil {
			damaged.Message += fmt.Sprintf(". An earlier snapshot with revision %d is intact", one.Revision)
			damaged.Candidates = []string{one.Name}
			return
		}
	}
	damaged.Message += fmt.Sprintf(". The %s before the damaged one could not be verified either. 'backup list' shows all snapshots",
		plural.Of(len(earlier), "snapshot"))
}

// verifyAnyFormat is like verifyFile, but first unpacks the snapshot of another program.
func verifyAnyFormat(ctx context.Context, file string, found *Snapshot) error {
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
