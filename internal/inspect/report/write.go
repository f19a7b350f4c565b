package report

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"time"
)

// File is a file of a report.
type File struct {
	Name    string
	Content []byte
}

// WriteArchive writes the files into a folder of a compressed archive. FactsFile must come first, so that a truncated report still contains
// the facts.
func WriteArchive(w io.Writer, folder string, at time.Time, files []File) error {
	if len(files) == 0 || files[0].Name != FactsFile {
		return errors.New("the facts must be the first file of a report")
	}
	packed := gzip.NewWriter(w)
	archive := tar.NewWriter(packed)
	for _, f := range files {
		h := &tar.Header{Typeflag: tar.TypeReg, Name: folder + "/" + f.Name, Mode: 0o600, Size: int64(len(f.Content)), ModTime: at.UTC().Truncate(time.Second)}
		if err := archive.WriteHeader(h); err != nil {
			return fmt.Errorf("can't write %s: %w", f.Name, err)
		}
		if _, err := archive.Write(f.Content); err != nil {
			return fmt.Errorf("can't write %s: %w", f.Name, err)
		}
	}
	return errors.Join(archive.Close(), packed.Close())
}
