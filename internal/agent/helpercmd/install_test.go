package helpercmd

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
)

// What is installed is the program, and can be run; what is there already is left alone if it is the same, else replaced
// at once.
func TestInstall(t *testing.T) {
	program := bytes.Repeat([]byte("program"), 20000)
	for name, test := range map[string]struct {
		before   []byte
		mode     os.FileMode
		unneeded bool
	}{
		"nothing is there":         {},
		"the same":                 {before: program, mode: 0o755, unneeded: true},
		"it may not be run":        {before: program, mode: 0o644},
		"it is cut short":          {before: program[:len(program)-1], mode: 0o755},
		"it is longer":             {before: append(program[:len(program):len(program)], 0), mode: 0o755},
		"another of the same size": {before: append(program[:len(program)-1:len(program)-1], 'x'), mode: 0o755},
		"empty":                    {before: []byte{}, mode: 0o755},
	} {
		t.Run(name, func(t *testing.T) {
			from, dir := filepath.Join(t.TempDir(), "program"), t.TempDir()
			path := filepath.Join(dir, binaryName)
			if err := os.WriteFile(from, program, 0o500); err != nil {
				t.Fatal(err)
			}
			var before os.FileInfo
			if test.before != nil {
				if err := os.WriteFile(path, test.before, test.mode); err != nil {
					t.Fatal(err)
				}
				if err := os.Chmod(path, test.mode); err != nil { // whatever the umask
					t.Fatal(err)
				}
				var err error
				if before, err = os.Stat(path); err != nil {
					t.Fatal(err)
				}
			}
			copied, err := install(from, path)
			if err != nil || copied == test.unneeded {
				t.Errorf("copied %v, %v", copied, err)
			}
			info, err := os.Stat(path)
			if err != nil {
				t.Fatal(err)
			}
			if info.Mode().Perm() != 0o755 {
				t.Errorf("its mode is %s", info.Mode())
			}
			// A file that is written in place would be seen half, and can't be while it runs.
			if before != nil && os.SameFile(before, info) != test.unneeded {
				t.Errorf("the same file as before: %v", !test.unneeded)
			}
			got, err := os.ReadFile(path)
			if err != nil || !bytes.Equal(got, program) {
				t.Errorf("%d bytes are there, want %d (%v)", len(got), len(program), err)
			}
			if files, err := os.ReadDir(dir); err != nil || len(files) != 1 {
				t.Errorf("the directory holds %v (%v)", files, err)
			}
		})
	}
}

// A failure says what to do, and leaves no files behind.
func TestInstallFails(t *testing.T) {
	dir := t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "taken", binaryName), 0o755); err != nil {
		t.Fatal(err)
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		filepath.Join(dir, "missing", binaryName): "must be a volume that this user can write to",
		filepath.Join(dir, "taken", binaryName):   "this path is a directory. Remove the directory",
	} {
		if copied, err := install(self, path); copied || err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), path) {
			t.Errorf("%s: copied %v, %v; want %q", path, copied, err, want)
		}
	}
	if _, err := install(filepath.Join(dir, "nothing"), filepath.Join(dir, binaryName)); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a program that is not there: %v", err)
	}
	if files, err := os.ReadDir(dir); err != nil || len(files) != 1 {
		t.Errorf("the directory holds %v (%v)", files, err)
	}
}

// A file that can't be read to its end is not taken for the same.
func TestSameBytesFails(t *testing.T) {
	failing := io.MultiReader(strings.NewReader("same"), iotest.ErrReader(errors.New("the disk is broken")))
	if same, err := sameBytes(strings.NewReader("same"), failing); same || err == nil || !strings.Contains(err.Error(), "broken") {
		t.Errorf("same %v, %v", same, err)
	}
}

// The command installs the program that it is.
func TestInstallCommand(t *testing.T) {
	dir := t.TempDir()
	for _, want := range []string{"installed " + filepath.Join(dir, binaryName), "is up to date"} {
		command := newRoot()
		var out bytes.Buffer
		command.SetOut(&out)
		command.SetArgs([]string{"install", dir})
		if err := command.Execute(); err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("%q, %v; want %q", out.String(), err, want)
		}
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	want, err := os.ReadFile(self)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(filepath.Join(dir, binaryName)); err != nil || !bytes.Equal(got, want) {
		t.Errorf("what is installed is not the program (%v)", err)
	}
}
