package rescue

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Method says how a base was recovered from a database that cannot be used directly.
type Method string

// These are the recovery methods. The last three can lose data.
const (
	WithoutFreelist Method = "WithoutFreelist"
	PreviousCommit  Method = "PreviousCommit"
	NewestRoot      Method = "NewestRoot"
	Rewound         Method = "Rewound"
	ReadablePages   Method = "ReadablePages"
	Salvaged        Method = "Salvaged"
)

var methodNames = map[Method]string{
	WithoutFreelist: "the pages in use of ", PreviousCommit: "the previous commit of ", NewestRoot: "the last commit found in ",
	Rewound: "the revisions before the damage in ", ReadablePages: "the readable part of ", Salvaged: "a scan of all pages of ",
}

// Base is a database to which the log may be applied.
type Base struct {
	Kind Kind
	Path string
	// Method is empty if the file is used unchanged.
	Method Method
	State  State
	// Why is the reason why the state is not Sound.
	Why string
	// Contents is the readable part of the database.
	*backend.Contents

	// file is the open file at Path, or the file that was unpacked from Path. pages is nil if no meta page is valid.
	file   *os.File
	size   int64
	pages  *boltfile.File
	reader *backend.Reader

	fit   fit
	audit *audit
	// losses lists the losses that the recovery method causes.
	losses []string
	// replaced says that a better base was made from this one.
	replaced bool
	// affectedKeys are the keys that may be missing or old according to the WAL.
	affectedKeys []string
	// isReceived is true for a database from the leader. indexInName is the entry in the name of its file, or 0 if the name has none.
	isReceived  bool
	indexInName uint64
}

// Name describes the base as a noun phrase for messages.
func (b *Base) Name() string {
	if b.Kind == Nothing {
		return "an empty database"
	}
	return methodNames[b.Method] + "the " + strings.ToLower(string(b.Kind)) + " " + b.Path
}

// Differs describes how a base with intact pages contradicts itself, the WAL or the snapshot. It returns an empty string if there is no
// contradiction.
func (b *Base) Differs() string { return b.fit.differs }

// HasWrongContents reports whether the pages of a member's database are well-formed, but writes are missing or altered.
func (b *Base) HasWrongContents() bool {
	return b.Kind == Database && b.fit.differs != "" && !b.fit.other
}

// Keys counts the keys that exist at the revision of the base.
func (b *Base) Keys() int { return len(newKeyspace(b.Contents).current()) }

// isFlawless says that nothing is known to be wrong with the base.
func (b *Base) isFlawless() bool {
	return b.State == Sound && b.fit.differs == "" && len(b.losses) == 0
}

// version returns the minor version that the members had agreed on, or an empty string if they had not agreed yet.
func (b *Base) version() string {
	return safety.ClusterMinor(string(b.Buckets[bucketCluster][keyVersion]))
}

func (b *Base) corrupt(detail string) error {
	return &datadir.CorruptError{Part: datadir.PartDatabase, Path: b.Path, Detail: detail}
}

func (b *Base) close() {
	if b.file == nil {
		return
	}
	if _ = b.file.Close(); b.file.Name() != b.Path {
		_ = os.Remove(b.file.Name())
	}
}

// check reads the file, and sets the state.
func (b *Base) check(ctx context.Context) error {
	b.Contents, b.reader = &backend.Contents{}, &backend.Reader{}
	err := b.read(ctx)
	corrupt := (*datadir.CorruptError)(nil)
	switch {
	case ctx.Err() != nil, errors.Is(err, fs.ErrPermission):
		return cmp.Or(ctx.Err(), err)
	case err == nil:
		b.State = Sound
	case b.Kind == Snapshot && !exists(b.Path):
		return fmt.Errorf("the snapshot %s does not exist", b.Path)
	case !exists(b.Path):
		b.State, b.Why = Missing, "there is no such file"
	case errors.As(err, &corrupt):
		b.State, b.Why = Corrupt, corrupt.Detail
	default:
		b.State, b.Why = Unknown, err.Error()
	}
	return nil
}

func (b *Base) read(ctx context.Context) (err error) {
	path := b.Path
	if b.Kind == Snapshot {
		if path, err = snapfile.Unpack(ctx, path, ""); err != nil {
			return err
		}
	}
	if b.file, err = os.Open(path); err != nil {
		return err
	}
	if b.size, err = b.file.Seek(0, io.SeekEnd); err != nil {
		return err
	}
	if b.pages, err = boltfile.Open(ctx, b.file, b.size, b.corrupt); err != nil {
		return err
	}
	var sum errgroup.Group
	sum.Go(func() error {
		if b.Kind == Snapshot && b.hasChecksum() && etcd.VerifySnapshot(io.NewSectionReader(b.file, 0, b.size)) != nil {
			return b.corrupt(fmt.Sprintf("its last %d bytes are not the checksum of the rest", sha256.Size))
		}
		return nil
	})
	b.Contents = b.reader.Read(b.pages)
	return cmp.Or(b.Damage, b.Freelist, sum.Wait())
}

// hasChecksum reports whether checksums cover all data that a result takes from this base and the WAL.
func (b *Base) hasChecksum() bool {
	return b.Kind == Nothing || (b.Kind == Snapshot && snapfile.HasChecksum(b.size))
}

// derive returns another base from the same file.
func (b *Base) derive(m Method, c *backend.Contents) *Base {
	derived := &Base{Kind: b.Kind, Path: b.Path, Method: m, State: Sound, Contents: c, file: b.file}
	if c.Damage != nil || c.ConsistentIndex == 0 {
		derived.State = Corrupt
	}
	return derived
}

// checkHistory checks that a base with intact pages is consistent with itself, the WAL and the snapshot.
func (d *Data) checkHistory(ctx context.Context, b *Base) (err error) {
	if b.State != Sound || b.audit != nil {
		return nil
	}
	if b.audit, err = d.audit(ctx, newKeyspace(b.Contents)); err != nil {
		return err
	}
	b.fit = d.compare(b, d.snapshot)
	b.fit.differs = cmp.Or(b.fit.differs, b.audit.flaw())
	if s := d.snapshot; s != nil && s.fit.proven && b.fit.differs == "" {
		if what := d.disagreement(s.Contents, b); what != "" {
			b.fit.differs = "its " + what + " differs from the snapshot"
		}
	}
	if b.HasWrongContents() {
		b.affectedKeys = b.audit.affectedKeys()
	}
	return nil
}

// disagreement names a difference between a base and another database of the same history. It returns an empty string if there is none.
func (d *Data) disagreement(other *backend.Contents, b *Base) string {
	earlier, later := other, b.Contents
	if cmp.Or(cmp.Compare(earlier.ConsistentIndex, later.ConsistentIndex), cmp.Compare(earlier.Revision, later.Revision)) > 0 {
		earlier, later = later, earlier
	}
	logged := earlier == other && b.audit.first <= earlier.ConsistentIndex+1
	what := ""
	// Without a compaction in between, the later database has only added records. This shortcut avoids a second index of all keys.
	if !slices.EqualFunc(earlier.Records, later.UpTo(earlier.Revision), (*backend.Record).Equal) {
		keys := map[*backend.Contents]*keyspace{b.Contents: b.audit.keys, other: newKeyspace(other)}
		what = disagreement(keys[earlier], keys[later], func(key string) bool { return logged && b.audit.isNeverDeleted(key) })
	}
	if what == "" && logged {
		return d.requests.leaseDisagreement(earlier, later)
	}
	return what
}
