// Package volumerecord reads and writes the file in which the agent records whose data a volume has.
package volumerecord

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Dir is inside the data directory, so that the record is always on the data's volume. etcd logs one line about the directory and
// otherwise ignores it.
const Dir = ".etcdmember"

// Record is the state that the agent stores on the member's volume. It names the volume's owner, and has everything that must survive a
// restart without the API server. The agent writes the record before acting.
type Record struct {
	// Marker identifies the volume's owner. It is nil on a new volume.
	Marker *Marker `json:"marker,omitempty"`
	// Clean is the data's fingerprint after etcd's last clean exit. It is nil while etcd is running and after an unclean exit.
	Clean *Fingerprint `json:"clean,omitempty"`
	// Bootstrap describes the new cluster that is being started on this volume. It is cleared once etcd has served.
	Bootstrap *Bootstrap `json:"founding,omitempty"`
	// Joining is the ID with which the member was added as a learner. It is cleared once etcd has served with that ID.
	Joining v1alpha1.EtcdID `json:"joining,omitempty"`
	// Members has the other members' client URLs by name, from the last member list.
	Members map[string][]string `json:"members,omitempty"`
	// Accepted is the value of the annotation by which a person last accepted this volume. Each value counts once.
	Accepted string `json:"accepted,omitempty"`
	// Spent is the annotation's value after etcd has served with the accepted data. An older state that is restored later must be accepted
	// again.
	Spent string `json:"spent,omitempty"`
	// Held is the ID of the action that holds the member. It is empty if the member is not held.
	Held string `json:"held,omitempty"`
	// HeldFor is the UID of the EtcdMember that requested the hold. Only that EtcdMember can release the member, unless another hold takes
	// over.
	HeldFor v1alpha1.UID `json:"heldFor,omitempty"`
	// Action is the progress of the last action.
	Action *v1alpha1.MemberActionStatus `json:"action,omitempty"`
	// Transitions are the most recent transitions, including unpublished ones.
	Transitions []v1alpha1.Transition `json:"transitions,omitempty"`
}

// Marker says whose volume this is (etcd-druid's DEP-04, "Monitoring Volume Mismatches"). Empty fields were not known.
type Marker struct {
	Namespace string          `json:"namespace,omitempty"`
	Cluster   string          `json:"cluster,omitempty"`
	Member    string          `json:"member,omitempty"`
	ClusterID v1alpha1.EtcdID `json:"clusterID,omitempty"`
	VolumeID  string          `json:"volumeID,omitempty"`
	// FormerClusterID is the cluster that the data was restored from. The EtcdMember shows this ID until the restored member has published.
	FormerClusterID v1alpha1.EtcdID `json:"formerClusterID,omitempty"`
}

// Bootstrap has the permit and the initial members of a new cluster.
type Bootstrap struct {
	Permit         v1alpha1.UID `json:"permit"`
	InitialCluster []string     `json:"initialCluster"`
}

// Differs lists the fields that are set in both markers and differ. It returns an empty string if there are none.
func (m *Marker) Differs(now Marker) string {
	if m == nil {
		return ""
	}
	var differences []string
	for _, field := range []struct{ what, was, is string }{
		{"namespace", m.Namespace, now.Namespace},
		{"cluster", m.Cluster, now.Cluster},
		{"member", m.Member, now.Member},
		{"cluster ID", string(m.ClusterID), string(now.ClusterID)},
		{"volume", m.VolumeID, now.VolumeID},
	} {
		if field.what == "cluster ID" && field.is == string(m.FormerClusterID) {
			continue
		}
		if field.was != "" && field.is != "" && field.was != field.is {
			differences = append(differences, fmt.Sprintf("%s %s, not %s", field.what, strings.TrimPrefix(field.was, "volume:"), strings.TrimPrefix(field.is, "volume:")))
		}
	}
	return strings.Join(differences, ", ")
}

// fill sets the marker's empty fields and replaces the cluster ID, which only a running etcd provides. It reports whether anything has
// changed.
func (m *Marker) fill(now Marker) bool {
	before := *m
	for _, field := range []struct {
		to   *string
		from string
	}{{&m.Namespace, now.Namespace}, {&m.Cluster, now.Cluster}, {&m.Member, now.Member}, {&m.VolumeID, now.VolumeID}} {
		*field.to = cmp.Or(*field.to, field.from)
	}
	m.ClusterID = cmp.Or(now.ClusterID, m.ClusterID)
	return *m != before
}

// Stamp fills a copy of the marker, and says whether anything has changed.
func (r *Record) Stamp(now Marker) bool {
	m := ptr.Deref(r.Marker, Marker{})
	changed := m.fill(now)
	r.Marker = &m
	return changed
}

// Fingerprint has the size and modification time of each of etcd's files, to detect changes.
type Fingerprint struct {
	Files map[string]FileMark `json:"files"`
}

type FileMark struct {
	Size     int64     `json:"size"`
	Modified time.Time `json:"modified"`
}

// FingerprintOf covers the database, the snapshots and the log.
func FingerprintOf(dataDir, walDir string) (*Fingerprint, error) {
	f := &Fingerprint{Files: map[string]FileMark{}}
	roots := []string{filepath.Join(dataDir, "member")}
	if walDir != "" {
		roots = append(roots, walDir)
	}
	for _, root := range roots {
		// Follow links, as etcd does.
		root, err := filepath.EvalSymlinks(root)
		if errors.Is(err, fs.ErrNotExist) {
			continue // One of two volumes may have been lost, and then has no files.
		}
		if err != nil {
			return nil, fmt.Errorf("reading the names of etcd's files: %w", err)
		}
		err = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			if entry.IsDir() {
				if entry.Name() == Dir {
					return fs.SkipDir
				}
				return nil
			}
			info, err := entry.Info()
			if err != nil {
				return err
			}
			f.Files[path] = FileMark{Size: info.Size(), Modified: info.ModTime().UTC()}
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("reading the names of etcd's files: %w", err)
		}
	}
	return f, nil
}

// Differs returns the name of a changed file, or an empty string if no file has changed.
func (f *Fingerprint) Differs(now *Fingerprint) string {
	var changed []string
	for path, was := range f.Files {
		if is, ok := now.Files[path]; !ok || is.Size != was.Size || !is.Modified.Equal(was.Modified) {
			changed = append(changed, path)
		}
	}
	for path := range now.Files {
		if _, ok := f.Files[path]; !ok {
			changed = append(changed, path)
		}
	}
	if len(changed) == 0 {
		return ""
	}
	return slices.Min(changed)
}

// File reads and writes the record of one data directory.
type File struct{ Dir string }

func NewFile(dataDir string) *File {
	return &File{Dir: filepath.Join(dataDir, Dir)}
}

func (f *File) path() string { return filepath.Join(f.Dir, "state.json") }

// ErrBroken means that the record cannot be parsed. A user must then decide who owns the volume.
var ErrBroken = errors.New("the agent's record can't be parsed")

// Read returns an empty record if there is none.
func (f *File) Read() (*Record, error) {
	data, err := os.ReadFile(f.path())
	if errors.Is(err, fs.ErrNotExist) {
		return &Record{}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the agent's record: %w", err)
	}
	var r *Record
	err = json.Unmarshal(data, &r)
	if err == nil && r == nil {
		err = errors.New("the content is null")
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w. If you know that the volume belongs to this member, move the file away", ErrBroken, f.path(), err)
	}
	return r, nil
}

// Writable returns an error if the record can't be written now.
func (f *File) Writable() error {
	if err := f.writeNext([]byte("{}\n")); err != nil {
		return fmt.Errorf("writing the agent's record: %w", err)
	}
	return nil
}

// writeNext writes and syncs the temporary file, which can then replace the record.
func (f *File) writeNext(data []byte) error {
	if err := os.MkdirAll(f.Dir, 0o700); err != nil {
		return err
	}
	file, err := os.OpenFile(f.path()+".tmp", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	return errors.Join(err, file.Sync(), file.Close())
}

// Write replaces the record atomically, so that a crash leaves either the old or the new record. An unchanged record is not written.
func (f *File) Write(r *Record) error {
	data, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return fmt.Errorf("writing the agent's record: %w", err)
	}
	data = append(data, '\n')
	if was, err := os.ReadFile(f.path()); err == nil && string(was) == string(data) {
		return nil
	}
	err = f.writeNext(data)
	if err == nil {
		err = os.Rename(f.path()+".tmp", f.path())
	}
	if err == nil {
		err = disk.Sync(f.Dir)
	}
	if err != nil {
		return fmt.Errorf("writing the agent's record: %w", err)
	}
	return nil
}

// IDOf converts an ID to the API's format.
func IDOf(id etcd.ID) v1alpha1.EtcdID { return v1alpha1.EtcdID(id.String()) }
