package disk

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// CreateFile creates a file with the output of the function write. The file must not exist, and is readable only by its owner. The data
// goes to a temporary name first, so that a partial file is never mistaken for a complete file.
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

// Publish gives a complete file its final name, unless another process has created a file of that name in the meantime.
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
