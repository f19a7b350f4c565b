package dump

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/bzip2"
	"compress/flate"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

const (
	// maxPacked limits the nesting of archives and compression layers, because an archive can contain itself.
	maxPacked = 6
	// maxZip limits the size of a zip archive that is not a file on disk. Such an archive must be read into memory, because the index is at
	// the end.
	maxZip = 128 << 20
)

// otherCompressions holds the magic bytes of unsupported archive formats.
var otherCompressions = map[string]string{"xz": "\xfd7zXZ\x00", "zstd": "\x28\xb5\x2f\xfd", "7z": "7z\xbc\xaf\x27\x1c", "rar": "Rar!\x1a\x07"}

var bzip2Magic = regexp.MustCompile(`^BZh[1-9]1AY&SY`)

// unpack reads a compressed file or an archive, and returns false for any other file. magic holds the first bytes, in provides the whole
// file, and origin is the reader underneath in.
func (r *reader) unpack(f file, magic []byte, in, origin io.Reader) (packed bool, err error) {
	var read func() error
	switch {
	case bytes.HasPrefix(magic, []byte{0x1f, 0x8b}):
		read = func() error {
			text, err := gzip.NewReader(in)
			if err != nil {
				return unreadable(f.name, err)
			}
			f.size = 0
			return r.file(f, text)
		}
	case bzip2Magic.Match(magic):
		read = func() error {
			f.size = 0
			return r.file(f, bzip2.NewReader(in))
		}
	case len(magic) >= 262 && string(magic[257:262]) == "ustar" && bytes.IndexByte(magic[:257], 0) >= 0:
		read = func() error { return r.archive(f, func(a *archive) error { return a.tar(in) }) }
	case bytes.HasPrefix(magic, []byte("PK\x03\x04")), bytes.HasPrefix(magic, []byte("PK\x05\x06")):
		read = func() error { return r.archive(f, func(a *archive) error { return a.zip(in, origin) }) }
	default:
		for by, begin := range otherCompressions {
			if bytes.HasPrefix(magic, []byte(begin)) {
				return true, faultOf(f.name, "is compressed by %s. Unpack the archive, and pass the folder instead", by)
			}
		}
		return false, nil
	}
	if f.packed++; f.packed > maxPacked {
		return true, faultOf(f.name, "is packed more than %d times. Unpack the archive, and pass the folder instead", maxPacked)
	}
	return true, read()
}

// archive is an archive that is being read.
type archive struct {
	*reader
	of file
	// unsafeEntry describes the first entry that would be unsafe to unpack, or is nil.
	unsafeEntry *fault
}

// archive reads an archive. If the archive is damaged, the complete files before the damage are still used.
func (r *reader) archive(f file, read func(*archive) error) error {
	a := &archive{reader: r, of: f}
	objects, reports := r.objects, r.reports
	err := read(a)
	switch {
	case a.unsafeEntry != nil && (r.reports > reports || r.objects == objects): // a report with such a file has been tampered with
		return a.unsafeEntry
	case a.unsafeEntry != nil:
		r.sink.Problem(f.name, fmt.Errorf("the archive %w", a.unsafeEntry.predicate), false)
	}
	switch {
	case err == nil:
	case r.objects == objects:
		return unreadable(f.name, err)
	default:
		r.sink.Problem(f.name, fmt.Errorf("some of its files %w", unreadable(f.name, err).predicate), r.reports == reports)
	}
	return nil
}

// inner returns the description of a file in the archive, and records an unsafe path.
func (a *archive) inner(name string, size int64) file {
	name = path.Clean(strings.ReplaceAll(name, `\`, "/")) // Windows PowerShell writes backslashes
	if !filepath.IsLocal(name) && a.unsafeEntry == nil {
		a.unsafeEntry = faultOf(a.of.name, "has the file %.80q, which would be written outside of the target folder. Do not unpack the archive", name)
	}
	// Most archives have one folder at the top.
	return file{name: a.of.name + "/" + name, size: size, depth: a.of.depth + max(0, strings.Count(name, "/")-1), packed: a.of.packed}
}

func (a *archive) tar(in io.Reader) error {
	for files := tar.NewReader(in); a.end == nil; {
		h, err := files.Next()
		if errors.Is(err, io.EOF) {
			_, err := io.Copy(io.Discard, in) // the gzip checksum is at the end
			return err
		}
		if err != nil && !errors.Is(err, tar.ErrInsecurePath) {
			return err
		}
		f := a.inner(h.Name, h.Size)
		if h.Typeflag == tar.TypeSymlink && a.unsafeEntry == nil && (path.IsAbs(h.Linkname) || !filepath.IsLocal(path.Join(path.Dir(h.Name), h.Linkname))) {
			a.unsafeEntry = faultOf(a.of.name, "has the link %.80q to %.80q, which is outside of the target folder. Do not unpack the archive", h.Name, h.Linkname)
		}
		if h.Typeflag != tar.TypeReg || !a.checkSizeLimit(h.Size) {
			continue // a link's target is read as a separate entry
		}
		content := &counted{from: files} // these bytes are already counted for the archive
		a.entry(f, func(f file) error {
			if err := a.file(f, content); content.failure == nil {
				return err
			}
			return nil // reported below for the whole archive
		})
		if content.failure != nil {
			return content.failure
		}
	}
	return nil
}

func (a *archive) zip(in, origin io.Reader) error {
	var whole io.ReaderAt
	size := a.of.size
	if onDisk, ok := origin.(*os.File); ok && size > 0 {
		whole = onDisk
	} else {
		all, err := io.ReadAll(io.LimitReader(in, maxZip+1))
		if err != nil {
			return err
		}
		if len(all) > maxZip {
			return fmt.Errorf("a zip archive of more than %d MiB must be a file of its own. Save the archive to disk, and pass that file", maxZip>>20)
		}
		whole, size = bytes.NewReader(all), int64(len(all))
	}
	files, err := zip.NewReader(whole, size)
	if errors.Is(err, zip.ErrFormat) {
		return io.ErrUnexpectedEOF // the file starts like a zip archive but has no index
	}
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return err
	}
	for _, z := range files.File {
		a.tree.noteReport(a.inner(z.Name, 0).name)
	}
	for _, z := range files.File {
		if !z.Mode().IsRegular() || a.end != nil {
			continue
		}
		a.entry(a.inner(z.Name, z.FileInfo().Size()), func(f file) error {
			content, err := z.Open()
			if err != nil {
				return unreadable(f.name, err)
			}
			defer content.Close()
			return a.file(f, content)
		})
	}
	return nil
}

// explainUnpacking says what to do about an error from reading an archive.
func explainUnpacking(err error) error {
	var corrupt flate.CorruptInputError
	var structural bzip2.StructuralError
	switch {
	case errors.As(err, &corrupt), errors.As(err, &structural), errors.Is(err, tar.ErrHeader), errors.Is(err, gzip.ErrHeader), errors.Is(err, zip.ErrFormat):
		return errors.New("the archive is damaged. Copy it again")
	case errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, io.EOF):
		return errors.New("the archive is cut off. Copy it again")
	case errors.Is(err, gzip.ErrChecksum), errors.Is(err, zip.ErrChecksum):
		return errors.New("the archive is damaged (the checksum is wrong). Copy it again")
	default:
		return err
	}
}
