package images

import (
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"strings"
)

// libraries returns the host files that a dynamically linked binary needs, keyed by path in the image. The lab builds static binaries,
// which need no files. Debian's etcd needs the C library. The host's library fits, because the binary comes from the host's Debian release.
func libraries(binary string) (map[string]string, error) {
	f, err := elf.Open(binary)
	if err != nil {
		if format := new(elf.FormatError); errors.As(err, &format) || errors.Is(err, io.EOF) {
			return nil, nil // not a program
		}
		return nil, fmt.Errorf("looking for the libraries of %s: %w", binary, err)
	}
	defer f.Close()
	loader, err := loaderOf(f)
	if err != nil || loader == "" {
		return nil, err
	}
	// The loader's path is a symbolic link into the library directory of the architecture.
	resolved, err := filepath.EvalSymlinks(loader)
	if err != nil {
		return nil, fmt.Errorf("finding the loader of %s: %w", binary, err)
	}
	found := map[string]string{loader: resolved}
	return found, addNeeded(f, filepath.Dir(resolved), found)
}

func loaderOf(f *elf.File) (string, error) {
	for _, p := range f.Progs {
		if p.Type != elf.PT_INTERP {
			continue
		}
		text := make([]byte, p.Filesz)
		if _, err := p.ReadAt(text, 0); err != nil {
			return "", fmt.Errorf("reading which loader a binary asks for: %w", err)
		}
		return strings.TrimRight(string(text), "\x00"), nil
	}
	return "", nil
}

// addNeeded adds the libraries that f needs, directly or indirectly.
func addNeeded(f *elf.File, dir string, found map[string]string) error {
	// Patching the search path, as conda does, can invalidate a binary's string table. Do not read the table if the binary needs no
	// libraries.
	if needed, err := f.DynValue(elf.DT_NEEDED); err == nil && len(needed) == 0 {
		return nil
	}
	names, err := f.ImportedLibraries()
	if err != nil {
		return fmt.Errorf("reading which libraries a binary asks for: %w", err)
	}
	for _, name := range names {
		path := filepath.Join(dir, name)
		in := "/lib/" + name
		if found[in] != "" {
			continue
		}
		library, err := elf.Open(path)
		if err != nil {
			return fmt.Errorf("opening a library: %w", err)
		}
		found[in] = path
		err = addNeeded(library, dir, found)
		library.Close()
		if err != nil {
			return err
		}
	}
	return nil
}

// withLibraries is the spec with the libraries of its binaries added.
func withLibraries(s Spec) (Spec, error) {
	all := maps.Clone(s.Files)
	for _, binary := range s.Files {
		more, err := libraries(binary)
		if err != nil {
			return s, fmt.Errorf("making image %s: %w", s.Ref, err)
		}
		maps.Copy(all, more)
	}
	s.Files = all
	return s, nil
}
