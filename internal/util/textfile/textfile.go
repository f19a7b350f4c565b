// Package textfile reads the text files that users name, in whichever encoding their editor or shell has saved them.
package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Limit bounds what is read into memory. The largest such file is the plan of a campaign over thousands of clusters.
const Limit = 32 << 20

// Read returns a small file in UTF-8, without a byte order mark. All other characters stay, since they may be part of a password.
func Read(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return ReadAll(f, name)
}

// ReadAll is like Read, for a stream. The name is used only in errors.
func ReadAll(in io.Reader, name string) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(in, Limit+1))
	if err != nil {
		return nil, err
	}
	if len(raw) > Limit {
		return nil, fmt.Errorf("%s has more than %d MiB: check that it is the right file", name, Limit>>20)
	}
	text, err := io.ReadAll(Decode(bytes.NewReader(raw)))
	if err == nil && bytes.Contains(text, []byte{0}) {
		err = errors.New("the file has NUL bytes, so it is binary, or is UTF-16 without a byte order mark")
	}
	if err != nil {
		return nil, fmt.Errorf("decoding %s: %w. Save the file as UTF-8", name, err)
	}
	return text, nil
}

// Decode converts a stream to UTF-8 by its byte order mark, and removes the mark. Windows PowerShell writes UTF-16 with such a mark.
func Decode(in io.Reader) io.Reader {
	return transform.NewReader(in, unicode.BOMOverride(transform.Nop))
}
