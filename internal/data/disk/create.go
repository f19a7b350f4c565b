package disk

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// CreateFile creates a file, which must not exist, with what write writes. It uses a temporary name first, so that a partial file is never
// taken for a whole one. Only its owner may read it.
func CreateFile(name string, write func(io.Writer) error) error {
	file, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+".*.part")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	if err := errors.Join(write(file), file.Sync(), file.Close()); err != nil {
		return err
	}
	return Publish(file.Name(), name)
}

// Publish gives a whole file its name, unless another process has created a file of that name meanwhile.
func Publish(part, to string) error {
	err := os.Link(part, to)
	if err == nil || errors.Is(err, fs.ErrExist) {
		return err
	}
	// Some file systems have no hard links.
	if _, err := os.Lstat(to); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s exists: name another file", to)
	}
	return os.Rename(part, to)
}
