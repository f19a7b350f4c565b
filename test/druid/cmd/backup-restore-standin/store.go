package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
)

// The kinds of snapshots, which begin their files' names.
const (
	kindFull  = "Full"
	kindDelta = "Incr"
)

// store is a directory with snapshots: the sidecar's provider Local. Names and contents of the files are the real sidecar's.
type store struct {
	provider, prefix string
	compresses       bool
}

func (s *store) flags(command *cobra.Command) {
	f := command.Flags()
	f.StringVar(&s.provider, "storage-provider", "", "provider of the store; this program knows only Local")
	f.StringVar(&s.prefix, "store-prefix", "", "directory in the store")
	f.BoolVar(&s.compresses, "compress-snapshots", false, "compress snapshots with gzip, and serve the metrics and the list of snapshots")
}

// dir is below the home directory, where the volume is mounted.
func (s *store) dir() (string, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return "", fmt.Errorf("finding the store: %w", err)
	}
	return filepath.Join(home, os.Getenv("STORAGE_CONTAINER"), s.prefix, "v2"), nil
}

// snapshot is a file in the store.
type snapshot struct {
	path, kind      string
	start, last, at int64
}

// list returns the last full snapshot and the later deltas, or nil if there is no full snapshot.
func (s *store) list() ([]snapshot, error) {
	dir, err := s.dir()
	if err != nil {
		return nil, err
	}
	files, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("listing the store: %w", err)
	}
	var all []snapshot
	for _, f := range files {
		one := snapshot{path: filepath.Join(dir, f.Name())}
		if _, err := fmt.Sscanf(f.Name(), "%4s-%d-%d-%d", &one.kind, &one.start, &one.last, &one.at); err == nil {
			all = append(all, one)
		}
	}
	slices.SortFunc(all, func(a, b snapshot) int { return int(a.last - b.last) })
	full := -1
	for i, one := range all {
		if one.kind == kindFull {
			full = i
		}
	}
	if full < 0 {
		return nil, nil
	}
	return all[full:], nil
}

// save writes a snapshot atomically.
func (s *store) save(kind string, start, last int64, write func(*os.File) error) error {
	dir, err := s.dir()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("saving a snapshot: %w", err)
	}
	file, err := os.CreateTemp(dir, "part-*")
	if err != nil {
		return fmt.Errorf("saving a snapshot: %w", err)
	}
	name := fmt.Sprintf("%s-%08d-%08d-%d", kind, start, last, time.Now().Unix())
	if err = errors.Join(write(file), file.Close()); err == nil && s.compresses {
		name += ".gz"
		err = compress(file.Name(), kind, name)
	}
	if err == nil {
		err = os.Rename(file.Name(), filepath.Join(dir, name))
	}
	if err != nil {
		_ = os.Remove(file.Name())
		return fmt.Errorf("saving a snapshot: %w", err)
	}
	return nil
}

// event is a write in a delta snapshot.
type event struct {
	Event *clientv3.Event `json:"etcdEvent"`
	Time  time.Time       `json:"time"`
}

// saveFull saves all data, up to at least a revision.
func (s *sidecar) saveFull(ctx context.Context, revision int64) error {
	return s.store.save(kindFull, 0, revision, func(f *os.File) error {
		_, err := s.local.Snapshot(ctx, f)
		return err
	})
}

// saveDelta saves all writes between the last snapshot and a revision.
func (s *sidecar) saveDelta(ctx context.Context, revision int64) error {
	all, err := s.store.list()
	if err != nil || len(all) == 0 || all[len(all)-1].last >= revision {
		return err
	}
	start := all[len(all)-1].last + 1
	events, err := s.writes(ctx, start, revision)
	if err != nil {
		return err
	}
	text, err := json.Marshal(events)
	if err != nil {
		return fmt.Errorf("saving a delta snapshot: %w", err)
	}
	sum := sha256.Sum256(text)
	return s.store.save(kindDelta, start, revision, func(f *os.File) error {
		_, err := f.Write(append(text, sum[:]...))
		return err
	})
}

// writes returns the events in a range of revisions, including both ends.
func (s *sidecar) writes(ctx context.Context, from, to int64) (events []event, err error) {
	config, err := (transport.TLSInfo{TrustedCAFile: s.tls.CA, CertFile: s.tls.Cert, KeyFile: s.tls.Key}).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the client certificate: %w", err)
	}
	if s.tls.CA == "" {
		config = nil
	}
	c, err := clientv3.New(clientv3.Config{Endpoints: []string{s.endpoint}, TLS: config})
	if err != nil {
		return nil, fmt.Errorf("connecting to etcd: %w", err)
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for answer := range c.Watch(ctx, "\x00", clientv3.WithFromKey(), clientv3.WithRev(from)) {
		if err := answer.Err(); err != nil {
			return nil, fmt.Errorf("reading the writes since revision %d: %w", from, err)
		}
		for _, e := range answer.Events {
			if e.Kv.GetModRevision() > to {
				return events, nil
			}
			events = append(events, event{e, time.Now()})
		}
		if answer.Header.GetRevision() >= to && len(events) > 0 && events[len(events)-1].Event.Kv.GetModRevision() >= to {
			return events, nil
		}
	}
	return nil, fmt.Errorf("reading the writes since revision %d: %w", from, context.Cause(ctx))
}

// behind refuses data that is older than the latest snapshot. The real sidecar checks that only in a cluster of one, and replaces such data by the backup.
func (s *sidecar) behind(ctx context.Context) error {
	all, err := s.store.list()
	if err != nil || len(all) == 0 {
		return err
	}
	found, err := datadir.Sanity(ctx, datadir.Paths{Data: s.dataDir})
	if err != nil {
		return fmt.Errorf("reading the revision of the data: %w", err)
	}
	newest := found.Revision
	if found.LastIndex > found.ConsistentIndex {
		newest += int64(found.LastIndex - found.ConsistentIndex)
	}
	if latest := all[len(all)-1].last; newest < latest {
		return fmt.Errorf("the data has revision %d, and the latest snapshot %d: the real sidecar would restore the backup", newest, latest)
	}
	return nil
}

// readDelta reads a delta snapshot, and verifies its checksum.
func readDelta(path string) (events []event, err error) {
	content, err := readSnapshot(path)
	if err != nil {
		return nil, err
	}
	if len(content) <= sha256.Size {
		return nil, errors.New("delta snapshot is missing hash")
	}
	text, sum := content[:len(content)-sha256.Size], content[len(content)-sha256.Size:]
	if got := sha256.Sum256(text); !bytes.Equal(got[:], sum) {
		return nil, fmt.Errorf("expected sha256 %v, got %v", sum, got)
	}
	return events, json.Unmarshal(text, &events)
}
