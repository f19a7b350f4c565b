// Package backend reads etcd's buckets from a bbolt file that may be damaged, and writes the readable data to a new file.
package backend

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/mod/semver"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// Buckets and keys of the database (etcd's server/storage/schema/bucket.go).
const (
	BucketKey     = "key"
	BucketMeta    = "meta"
	BucketLease   = "lease"
	bucketAlarm   = "alarm"
	BucketMembers = "members"
	BucketRemoved = "members_removed"
	bucketAuth    = "auth"
	bucketUsers   = "authUsers"
	bucketRoles   = "authRoles"

	MetaIndex          = "consistent_index"
	MetaTerm           = "term"
	metaStorageVersion = "storageVersion"
	MetaScheduled      = "scheduledCompactRev"
	MetaFinished       = "finishedCompactRev"
)

// NotCompacted is etcd's compact revision until it first compacts.
const NotCompacted = -1

// Facts summarizes the buckets of a database. The fields that datadir.Survey also has are explained there.
type Facts struct {
	DBSize, DBSizeInUse             int64
	ConsistentIndex, ConsistentTerm uint64
	// Revision and CompactRevision are the values that etcd reports after its next start (mvcc.store.restore). Swept is the revision up to
	// which a compaction has finished deleting.
	Revision, CompactRevision, Swept int64
	StorageVersion                   string
	Members                          []etcd.Member
	Removed                          []etcd.ID
	Alarms                           []etcd.Alarm

	isAuthEnabled bool
	// usersAndRoles is the sum of a checksum for each user and each role.
	usersAndRoles uint64
}

// Auth returns a checksum of the users, the roles and the switch for authentication.
func (d *Facts) Auth() string {
	return fmt.Sprintf("%x", Sum(fmt.Append(nil, d.isAuthEnabled))+d.usersAndRoles)
}

// Skim reads the metadata, the alarms, the membership, the users and the last key of the "key" bucket. The duration does not depend on the database's
// size.
func Skim(b *boltfile.File) (*Facts, error) {
	d := newFacts(b)
	w := b.Walker()
	err := w.Buckets(func(name, value []byte) error {
		if string(name) == BucketKey {
			last, err := w.LastKey(name, value)
			if err != nil || last == nil {
				return err
			}
			r, ok := ParseRevision(last)
			if !ok {
				return b.Corrupt("its last key %x is not a revision", last)
			}
			d.Revision = max(d.Revision, r.Main)
			return nil
		}
		if !d.isSkimmed(name) {
			return nil
		}
		return w.Bucket(name, value, func(key, value []byte) error { return d.element(b, string(name), key, value) })
	})
	return d, err
}

// Check reads every page and every key.
func Check(b *boltfile.File) (*Facts, error) {
	d := newFacts(b)
	w := b.Walker()
	var keys keyChecker
	err := w.Buckets(func(bucket, value []byte) error {
		name := string(bucket)
		return w.Bucket(bucket, value, func(key, value []byte) error {
			if name == BucketKey {
				_, err := keys.element(b, key, value)
				return err
			}
			return d.element(b, name, key, value)
		})
	})
	if err != nil {
		return nil, err
	}
	if err := w.Freelist(); err != nil {
		return nil, err
	}
	d.Revision, d.DBSizeInUse = max(d.Revision, keys.last.Main), w.InUse()
	return d, nil
}

func newFacts(b *boltfile.File) *Facts {
	return &Facts{DBSize: b.Size(), Revision: 1, CompactRevision: NotCompacted, Swept: NotCompacted}
}

// isSkimmed says whether Skim reads a bucket.
func (d *Facts) isSkimmed(name []byte) bool {
	return slices.Contains([]string{BucketMeta, bucketAlarm, BucketMembers, BucketRemoved, bucketAuth, bucketUsers, bucketRoles}, string(name))
}

// element reads an element of any bucket except the "key" bucket.
func (d *Facts) element(b *boltfile.File, bucket string, key, value []byte) error {
	switch bucket {
	case BucketMeta:
		return d.metaElement(b, string(key), value)
	case BucketLease:
		if len(key) != 8 {
			return b.Corrupt("%.40x is not the ID of a lease", key)
		}
	case bucketAlarm:
		var a etcdserverpb.AlarmMember
		if err := proto.Unmarshal(key, &a); err != nil {
			return b.Corrupt("an alarm is unreadable: %v", err)
		}
		d.Alarms = append(d.Alarms, etcd.Alarm{Member: etcd.ID(a.GetMemberID()), Type: a.GetAlarm().String()})
	case bucketAuth:
		if string(key) == "authEnabled" {
			d.isAuthEnabled = slices.Equal(value, []byte{1})
		}
	case bucketUsers, bucketRoles:
		d.usersAndRoles += Sum(fmt.Appendln(nil, bucket, string(key), Sum(value)))
	case BucketMembers:
		m, err := parseMember(key, value)
		if err != nil {
			return b.Corrupt("a member record is unreadable: %v", err)
		}
		d.Members = append(d.Members, m)
	case BucketRemoved:
		id, err := etcd.ParseID(string(key))
		if err != nil {
			return b.Corrupt("the ID of a removed member is unreadable: %v", err)
		}
		d.Removed = append(d.Removed, id)
	}
	return nil
}

func (d *Facts) metaElement(b *boltfile.File, key string, value []byte) error {
	switch key {
	case MetaIndex, MetaTerm:
		if len(value) != 8 {
			return b.Corrupt("its %s has %d bytes", key, len(value))
		}
		if n := binary.BigEndian.Uint64(value); key == MetaTerm {
			d.ConsistentTerm = n
		} else {
			d.ConsistentIndex = n
		}
	case MetaScheduled, MetaFinished:
		r, ok := ParseRevision(value)
		if !ok {
			return b.Corrupt("its %s is not a revision: %x", key, value)
		}
		d.Revision, d.CompactRevision = max(d.Revision, r.Main), max(d.CompactRevision, r.Main)
		if key == MetaFinished {
			d.Swept = r.Main
		}
	case metaStorageVersion:
		d.StorageVersion = string(value)
	}
	return nil
}

// parseMember reads the JSON of etcd's membership.Member.
func parseMember(key, value []byte) (etcd.Member, error) {
	id, err := etcd.ParseID(string(key))
	if err != nil {
		return etcd.Member{}, err
	}
	var m struct {
		PeerURLs   []string `json:"peerURLs"`
		IsLearner  bool     `json:"isLearner"`
		Name       string   `json:"name"`
		ClientURLs []string `json:"clientURLs"`
	}
	if err := json.Unmarshal(value, &m); err != nil {
		return etcd.Member{}, fmt.Errorf("%s: %w", id, err)
	}
	return etcd.Member{ID: id, Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.IsLearner}, nil
}

// Revision is a key of the "key" bucket (etcd's server/storage/mvcc/revision.go). The encoding has Main and Sub in big-endian order, with
// an underscore between them. A trailing 't' marks a deletion.
type Revision struct {
	Main, Sub int64
	Tombstone bool
}

// RevisionSize is the length of an encoded Revision. A deletion is one byte longer.
const RevisionSize = 8 + 1 + 8

// ParseRevision is the inverse of Bytes.
func ParseRevision(b []byte) (r Revision, ok bool) {
	if (len(b) != RevisionSize && (len(b) != RevisionSize+1 || b[RevisionSize] != 't')) || b[8] != '_' {
		return r, false
	}
	r = Revision{Main: int64(binary.BigEndian.Uint64(b)), Sub: int64(binary.BigEndian.Uint64(b[9:])), Tombstone: len(b) > RevisionSize}
	return r, r.Main >= 0 && r.Sub >= 0
}

// Bytes encodes the revision as a key of the "key" bucket.
func (r Revision) Bytes() []byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, RevisionSize+1), uint64(r.Main))
	if b = binary.BigEndian.AppendUint64(append(b, '_'), uint64(r.Sub)); r.Tombstone {
		return append(b, 't')
	}
	return b
}

// Compare orders revisions.
func (r Revision) Compare(o Revision) int {
	return cmp.Or(cmp.Compare(r.Main, o.Main), cmp.Compare(r.Sub, o.Sub))
}

// keyChecker checks the elements of the "key" bucket.
type keyChecker struct {
	any  bool
	last Revision
}

func (c *keyChecker) element(b *boltfile.File, key, value []byte) (keyValue, error) {
	r, kv, err := parseElement(b, key, value)
	if err == nil && c.any && r.Compare(c.last) <= 0 {
		err = b.Corrupt("revision %d.%d follows %d.%d", r.Main, r.Sub, c.last.Main, c.last.Sub)
	}
	if err == nil {
		c.any, c.last = true, r
	}
	return kv, err
}

// Before37 says whether etcd's version is older than 3.7 and so starts from files *.snap. The storage version exists since 3.6.
func (d *Facts) Before37() bool {
	minor := semver.MajorMinor("v" + d.StorageVersion)
	return d.StorageVersion == "" || (minor != "" && semver.Compare(minor, "v3.7") < 0)
}

// Fresh says that the database has not applied anything yet.
func (d *Facts) Fresh() bool {
	return d.ConsistentIndex == 0 && d.Revision == 1 && len(d.Members) == 0 && len(d.Removed) == 0
}
