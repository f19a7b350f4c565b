package report

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/flate"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"strings"
)

// Limits of an archive that is read. One that was not written by us can decompress to any size.
const (
	maxUnpacked = 1 << 30
	maxFacts    = 256 << 20
	maxFiles    = 100_000
)

// errNotReport says what to do with another archive.
var errNotReport = errors.New("it is an archive, but not one of 'kubectl etcdmember report': unpack it, and name its folder")

// errDamaged says what to do with a damaged report.
var errDamaged = errors.New("it is damaged: copy it again")

// IsArchive reports whether a file is compressed by gzip or is a tar archive, which no file with objects is.
func IsArchive(r *bufio.Reader) bool {
	begin, _ := r.Peek(262) // a shorter file has less
	return bytes.HasPrefix(begin, []byte{0x1f, 0x8b}) || len(begin) == 262 && string(begin[257:]) == "ustar"
}

// compressions are the first bytes of other archives, in which people send folders.
var compressions = map[string]string{"zip": "PK\x03\x04", "xz": "\xfd7zXZ\x00", "bzip2": "BZh", "zstd": "\x28\xb5\x2f\xfd", "7z": "7z\xbc\xaf\x27\x1c"}

// Compression returns how a file is compressed that can't be read, or nothing.
func Compression(r *bufio.Reader) string {
	begin, _ := r.Peek(6) // a shorter file has less
	for name, magic := range compressions {
		if bytes.HasPrefix(begin, []byte(magic)) {
			return name
		}
	}
	return ""
}

// IsReport reports whether an archive is a report, by its first file.
func IsReport(r io.Reader) bool {
	files, err := open(bufio.NewReader(r))
	if err != nil {
		return false
	}
	first, err := files.Next()
	return err == nil && path.Base(first.Name) == FactsFile
}

// ReadArchive reads the facts of a report, or of all reports in the folders of another archive. It writes nothing to a disk. whole is the error
// of an archive that is cut off after the facts.
func ReadArchive(r *bufio.Reader) (all []Facts, whole error, err error) {
	files, err := open(r)
	if err != nil {
		return nil, nil, err
	}
	for n := 0; ; n++ {
		file, err := files.Next()
		switch {
		case errors.Is(err, io.EOF) && len(all) == 0:
			return nil, nil, errNotReport
		case errors.Is(err, io.EOF):
			return all, files.rest(), nil
		case errors.Is(err, tar.ErrHeader) && len(all) > 0:
			return all, errDamaged, nil
		case err != nil && len(all) > 0:
			return all, explain(err), nil
		case err != nil:
			return nil, nil, explain(err)
		case n >= maxFiles:
			return nil, nil, fmt.Errorf("it has more than %d files, and a report has fewer", maxFiles)
		}
		if err := strange(file); err != nil {
			return nil, nil, err
		}
		if path.Base(file.Name) != FactsFile {
			continue
		}
		if file.Size > maxFacts {
			return nil, nil, fmt.Errorf("%s in it has %d bytes, and the limit is %d", file.Name, file.Size, maxFacts)
		}
		facts, err := ParseFacts(files)
		if err != nil {
			return nil, nil, fmt.Errorf("%s in it can't be read: %w", file.Name, err)
		}
		all = append(all, facts)
	}
}

// unpacked is an archive that is being read.
type unpacked struct {
	*tar.Reader
	from io.Reader
}

// rest reads to the end, where gzip has its checksum.
func (u unpacked) rest() error {
	if _, err := io.Copy(io.Discard, u.from); err != nil {
		return explain(err)
	}
	return nil
}

// open begins to read an archive.
func open(r *bufio.Reader) (unpacked, error) {
	from := &limited{Reader: r, left: maxUnpacked, exceeded: fmt.Errorf("it has more than %d bytes when it is decompressed, and a report has fewer", int64(maxUnpacked))}
	if begin, _ := r.Peek(2); bytes.Equal(begin, []byte{0x1f, 0x8b}) {
		decompressed, err := gzip.NewReader(r)
		if err != nil {
			return unpacked{}, explain(err)
		}
		from.Reader = decompressed
	}
	return unpacked{tar.NewReader(from), from}, nil
}

// strange returns an error for a file that no report has, and that is dangerous to unpack.
func strange(file *tar.Header) error {
	switch file.Typeflag {
	case tar.TypeReg, tar.TypeDir, tar.TypeXGlobalHeader:
	case tar.TypeSymlink, tar.TypeLink:
		return fmt.Errorf("it has the link %.80q to %.80q, and a report has no links: do not unpack it", file.Name, file.Linkname)
	default:
		return fmt.Errorf("%.80q in it is neither a file nor a folder: do not unpack it", file.Name)
	}
	if !filepath.IsLocal(file.Name) || strings.Contains(file.Name, `\`) {
		return fmt.Errorf("it has the file %.80q, which would be written outside of its folder: do not unpack it", file.Name)
	}
	return nil
}

func explain(err error) error {
	var corrupt flate.CorruptInputError
	switch {
	case errors.As(err, &corrupt):
		return errDamaged
	case errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, io.EOF):
		return errors.New("it is cut off: copy it again")
	case errors.Is(err, gzip.ErrChecksum):
		return errors.New("it is damaged, its checksum is wrong: copy it again")
	case errors.Is(err, tar.ErrHeader):
		return errNotReport
	default:
		return err
	}
}

// limited fails after a number of bytes, where io.LimitedReader ends as if there were no more.
type limited struct {
	io.Reader
	left     int64
	exceeded error
	// failure is the error of the Reader, other than its end.
	failure error
}

func (l *limited) Read(p []byte) (int, error) {
	if l.left <= 0 {
		return 0, l.exceeded
	}
	n, err := l.Reader.Read(p[:min(int64(len(p)), l.left)])
	l.left -= int64(n)
	if err != nil && !errors.Is(err, io.EOF) {
		l.failure = err
	}
	return n, err
}
