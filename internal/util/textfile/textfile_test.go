package textfile

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// TestEncodings: any text is read back as it was written, also with line endings and non-breaking spaces.
func TestEncodings(t *testing.T) {
	r, letters := seeds.Rand(t), []rune("aZ0 \r\n\u00a0ä€🔑")
	for range 100 {
		want := "p"
		for range r.IntN(12) {
			want += string(letters[r.IntN(len(letters))])
		}
		for _, e := range []encoding.Encoding{
			unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
		} {
			saved, err := e.NewEncoder().Bytes([]byte(want))
			if err != nil {
				t.Fatal(err)
			}
			if got, err := ReadAll(bytes.NewReader(saved), "file"); err != nil || string(got) != want {
				t.Fatalf("%v: got %q, %v; want %q", e, got, err, want)
			}
		}
	}
}

func TestUTF16WithoutMark(t *testing.T) {
	if _, err := ReadAll(strings.NewReader("p\x00w\x00"), "file"); err == nil || !strings.Contains(err.Error(), "UTF-16 without a byte order mark") {
		t.Errorf("got %v, want an error that names the encoding", err)
	}
}

func TestHugeFile(t *testing.T) {
	name := filepath.Join(t.TempDir(), "huge")
	if err := os.WriteFile(name, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(name, 4*Limit); err != nil {
		t.Fatal(err)
	}
	if _, err := Read(name); err == nil || !strings.Contains(err.Error(), name+" has more than 32 MiB") {
		t.Errorf("got %v, want an error that names the file and the limit", err)
	}
}
