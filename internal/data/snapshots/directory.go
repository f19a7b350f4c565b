package snapshots

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

// partial is the suffix of files that are being written.
const partial = ".part"

// unfinished matches the whole name of such a file, because one cluster's name can be a prefix of another cluster's name.
var unfinished = regexp.MustCompile(`^(.+)-\d+\.part$`)

// directory is a store on a volume.
type directory string

func (d directory) path(name string) string { return filepath.Join(string(d), name) }

func (d directory) list(context.Context) ([]bucket.Object, error) {
	files, err := os.ReadDir(string(d))
	if err != nil {
		return nil, fmt.Errorf("listing the snapshots in %s: %w", d, err)
	}
	var all []bucket.Object
	for _, f := range files {
		if !f.Type().IsRegular() {
			continue
		}
		o := bucket.Object{Name: f.Name()}
		if info, err := f.Info(); err == nil {
			o.Size, o.Modified = info.Size(), info.ModTime()
		}
		all = append(all, o)
	}
	return all, nil
}

func (d directory) publish(ctx context.Context, file, name string, has contents) (string, error) {
	f, err := os.OpenFile(file, os.O_RDWR, 0)
	if err == nil {
		err = errors.Join(f.Sync(), f.Close())
	}
	if err != nil {
		return "", fmt.Errorf("saving a snapshot: %w", err)
	}
	if err := checkSum(file); errors.Is(err, errChecksum) {
		return "", errors.New("reading the snapshot back: the volume has returned other data than was written")
	} else if err != nil {
		return "", fmt.Errorf("reading the snapshot back: %w", err)
	}
	if err := errors.Join(os.Rename(file, d.path(name)), disk.Sync(string(d))); err != nil {
		return "", fmt.Errorf("saving a snapshot: %w", err)
	}
	_ = d.write(ctx, name+keysSuffix, fmt.Sprintln(has.keys)) // Without this file, the keys are counted when they are needed.
	return d.path(name), nil
}

// A file whose name is a snapshot's name plus keysSuffix has the number of keys in that snapshot.
const keysSuffix = ".keys"

// recordedKeys returns nil if the file with the number of keys is missing, unreadable or incomplete.
func (d directory) recordedKeys(name string) *int64 {
	text, _ := os.ReadFile(d.path(name + keysSuffix))
	number, isComplete := strings.CutSuffix(string(text), "\n")
	if !isComplete {
		return nil
	}
	return parseKeys(number)
}

func (d directory) fetch(_ context.Context, name string) (string, error) { return d.path(name), nil }

func (d directory) keys(ctx context.Context, name string) (int64, error) {
	if keys := d.recordedKeys(name); keys != nil {
		return *keys, nil
	}
	has, err := check(ctx, d.path(name))
	return has.keys, err
}

// foreign always returns false, because a PVC belongs to one namespace.
func (directory) foreign(context.Context, string) (bool, error) { return false, nil }

func (directory) checkOrigin(context.Context, string) error { return nil }

func (d directory) addRecords(_ context.Context, all []Snapshot) error {
	for i := range all {
		all[i].Keys = d.recordedKeys(all[i].Name)
	}
	return nil
}

func (d directory) write(_ context.Context, name, text string) error {
	return errors.Join(os.WriteFile(d.path(name), []byte(text), 0o600), disk.Sync(string(d)))
}

func (d directory) remove(_ context.Context, name string) error { return os.Remove(d.path(name)) }

func (directory) tidy(context.Context, string) error { return nil }

// deletePartial deletes what interrupted attempts have left, which could fill the volume.
func deletePartial(dir, cluster string) error {
	files, err := filepath.Glob(filepath.Join(dir, "*"+partial))
	if err != nil {
		return err
	}
	for _, file := range files {
		if m := unfinished.FindStringSubmatch(filepath.Base(file)); m == nil || m[1] != cluster {
			continue
		}
		if err := os.Remove(file); err != nil {
			return fmt.Errorf("deleting an incomplete snapshot: %w", err)
		}
	}
	return nil
}
