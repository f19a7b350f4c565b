package rescue

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"go.etcd.io/bbolt"
	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// Saved is a snapshot whose pages were checked.
type Saved struct {
	*datadir.Survey
	Keys, Size int64
}

// WhereIsEtcd is advice for a node without the etcd program. k3s embeds etcd, and other distributions have etcd only in an image.
const WhereIsEtcd = "The archives at https://github.com/etcd-io/etcd/releases have etcd and etcdutl, which need no installation"

// oldestVersion does not record every applied entry, so nothing would show that a replay has finished. Therefore the next version applies
// the WAL, as in an upgrade.
const oldestVersion, oldestApplier = "3.4", "3.5"

// Applier returns the minor version of etcd that must apply the entries, or an empty string if the version is unknown.
func (p *Plan) Applier() string {
	if p.Version == oldestVersion {
		return oldestApplier
	}
	return p.Version
}

// CheckEtcd fails unless the program can apply the plan's entries. Another minor version may evaluate a request differently, or write data
// that the cluster's version cannot read.
func (p *Plan) CheckEtcd(ctx context.Context, program string) error {
	if !p.Replays() {
		return nil
	}
	wanted := strings.TrimSpace("etcd " + p.Applier())
	out, err := exec.CommandContext(ctx, program, "--version").Output()
	if err != nil {
		return fmt.Errorf("%s is needed to apply the WAL, but cannot be run: %w. Specify the program with --etcd. %s", wanted, err, WhereIsEtcd)
	}
	line, _, _ := strings.Cut(string(out), "\n")
	version, isEtcd := strings.CutPrefix(strings.TrimSpace(line), "etcd Version: ")
	switch {
	case !isEtcd:
		return fmt.Errorf("%s is not etcd. Specify %s with --etcd", program, wanted)
	case p.Version != "" && safety.Minor(version) != p.Applier():
		return failure.Refusef("%s is etcd %s, but the data was written by etcd %s. Specify %s with --etcd. %s", program, version, p.Version, wanted, WhereIsEtcd)
	}
	return nil
}

// Replay returns the replay that carries out the plan.
func (p *Plan) Replay(etcd, work string) *Replay {
	r := &Replay{After: p.Base.ConsistentIndex, Log: p.data.Log, Last: p.Last, Etcd: etcd, Version: p.Version, Work: work}
	if p.Base.Kind != Nothing {
		r.Database = p.Base.file.Name()
	}
	if p.Base.Method != "" {
		r.recovered = p.Base
	}
	return r
}

// CheckTarget fails unless the file is new, and is in an existing directory outside of the examined data.
func (d *Data) CheckTarget(file string) error {
	if _, err := os.Lstat(file); !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(fmt.Errorf("%s exists: name another file", file), err)
	}
	dir, err := filepath.EvalSymlinks(filepath.Dir(file))
	if err == nil {
		dir, err = filepath.Abs(dir)
	}
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir) // the working directory may be a link, too
	}
	if err != nil {
		return fmt.Errorf("can't write %s: %w", file, err)
	}
	for _, data := range []string{d.named, d.WAL} {
		source, _ := os.Stat(data)
		for at, below := dir, ""; at != below; at, below = filepath.Dir(at), at {
			if info, err := os.Stat(at); err == nil && os.SameFile(info, source) {
				return failure.Refusef("%s is in %s, which this command only reads. Specify a file elsewhere, preferably on another disk", file, data)
			}
		}
	}
	return nil
}

// Save writes the result as a snapshot. The work is done beside the file, so that the database is copied only once.
func (p *Plan) Save(ctx context.Context, etcd, file string) (*Saved, error) {
	if err := errors.Join(p.data.CheckTarget(file), p.CheckEtcd(ctx, etcd)); err != nil {
		return nil, err
	}
	work, err := os.MkdirTemp(filepath.Dir(file), filepath.Base(file)+".*.part")
	if err != nil {
		return nil, fmt.Errorf("can't write %s: %w", file, err)
	}
	defer os.RemoveAll(work)
	database, err := p.Replay(etcd, work).Run(ctx)
	if err != nil {
		return nil, err
	}
	saved, err := seal(ctx, database)
	if err == nil {
		err = disk.Publish(database, file)
	}
	if err != nil {
		return nil, fmt.Errorf("saving %s: %w", file, err)
	}
	return saved, nil
}

// seal checks a database, and turns it into a snapshot by appending the checksum of the pages.
func seal(ctx context.Context, database string) (*Saved, error) {
	s, sum := &Saved{}, sha256.New()
	if err := backend.View(database, func(tx *bbolt.Tx) error { s.Size = tx.Size(); return nil }); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(database, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if err := f.Truncate(s.Size); err != nil {
		return nil, err
	}
	steps, running := errgroup.WithContext(ctx)
	steps.Go(f.Sync)
	steps.Go(func() error {
		const block = 64 << 20
		for at, buffer := int64(0), make([]byte, 1<<20); at < s.Size && running.Err() == nil; at += block {
			if _, err := io.CopyBuffer(sum, io.NewSectionReader(f, at, block), buffer); err != nil {
				return err
			}
		}
		return running.Err()
	})
	steps.Go(func() (err error) {
		if s.Survey, err = datadir.CheckFile(running, database); err == nil {
			s.Keys, err = datadir.CountKeys(running, database)
		}
		return err
	})
	if err := steps.Wait(); err != nil {
		return nil, err
	}
	_, err = f.WriteAt(sum.Sum(nil), s.Size)
	s.Size += sha256.Size
	return s, errors.Join(err, f.Sync(), f.Close())
}
