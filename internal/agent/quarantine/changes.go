package quarantine

import (
	"errors"
	"os"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

// changes are the write operations on a file system. Tests have an implementation that crashes.
type changes interface {
	mkdir(path string) error
	create(path string, content []byte) error
	rename(from, to string) error
	remove(path string) error
	sync(dir string) error
}

type osChanges struct{}

func (osChanges) mkdir(path string) error      { return os.Mkdir(path, 0o700) }
func (osChanges) rename(from, to string) error { return os.Rename(from, to) }
func (osChanges) remove(path string) error     { return os.Remove(path) }

func (osChanges) create(path string, content []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	return errors.Join(err, f.Sync(), f.Close())
}

func (osChanges) sync(dir string) error { return disk.Sync(dir) }
