package dump

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// tree summarizes the files in a folder or an archive that were not read. Support bundles contain hundreds of such files.
type tree struct {
	// foreign counts files without objects, and damaged counts unreadable files.
	foreign, damaged tally
	// ignored counts the files at the top of a folder that have no known format. Subfolders and archives have too many such files to name.
	ignored tally
	// reports is the set of folders that contain a report. Only the facts and the logs are read from these folders.
	reports map[string]bool
}

// tally counts faults, and keeps the first one.
type tally struct {
	n     int
	first *fault
}

func (t *tally) add(f *fault) {
	if t.n++; t.n == 1 {
		t.first = f
	}
}

func (t *tree) ignore(f file) {
	if f.depth == 0 && f.packed == 0 && !strings.HasPrefix(filepath.Base(f.name), ".") && !IsReadme(f.name) {
		t.ignored.add(&fault{subject: f.name})
	}
}

// IsReadme reports whether a file describes the other files, so that nobody expects the file to be evaluated.
func IsReadme(name string) bool {
	return strings.HasPrefix(strings.ToUpper(filepath.Base(name)), "README")
}

// folder reads all files below a folder.
func (r *reader) folder(root string) error {
	// root may be a symbolic link. Links to folders below root are not followed, which prevents cycles.
	return filepath.WalkDir(root+string(filepath.Separator), func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			r.tree.damaged.add(unreadable(name, err))
		case d.IsDir() && d.Name() == ".git":
			return fs.SkipDir
		case d.IsDir():
			if _, err := os.Stat(filepath.Join(name, report.FactsFile)); err == nil {
				r.tree.noteReport(filepath.Join(name, report.FactsFile))
			}
		default:
			below, _ := filepath.Rel(root, name) // name is always below root
			r.entry(file{name: name, depth: strings.Count(below, string(filepath.Separator))}, r.openRegular)
		}
		return r.end
	})
}

// openRegular reads a file in a folder. Only regular files are read, because other files may block or never end. Symbolic links to regular
// files, which are common in volumes, are followed.
func (r *reader) openRegular(f file) error {
	info, err := os.Stat(f.name)
	switch {
	case err == nil && info.Mode().IsRegular():
		f.size = info.Size()
		return r.open(f)
	case f.class() != classObjects:
		return nil
	case err != nil:
		return unreadable(f.name, err)
	default:
		return faultOf(f.name, "is not a regular file. To read such a file, pass the path directly to -f")
	}
}

func (r *reader) open(f file) error {
	in, err := os.Open(f.name)
	if err != nil {
		return unreadable(f.name, err)
	}
	defer in.Close()
	return r.file(f, in)
}

func (t *tree) noteReport(name string) {
	if name = filepath.ToSlash(name); path.Base(name) == report.FactsFile {
		if t.reports == nil {
			t.reports = map[string]bool{}
		}
		t.reports[path.Dir(name)] = true
	}
}

// entry reads a file in a folder or archive, if the file name suggests useful content. A bad file is recorded, and does not stop the
// reading of other files.
func (r *reader) entry(f file, read func(file) error) {
	name := filepath.ToSlash(f.name)
	base := path.Base(name)
	switch class := f.class(); {
	case class == classOther, strings.HasPrefix(base, "._"): // macOS stores file attributes under this prefix
		r.tree.ignore(f)
		return
	case r.tree.reports[path.Dir(name)] && base != report.FactsFile && (class == classObjects || reportTexts[base]):
		return
	case class == classLog && r.sink.SkipsLog(name):
		return
	}
	var bad *fault
	switch err := read(f); {
	case !errors.As(err, &bad), r.end != nil:
	case bad.foreign:
		r.tree.foreign.add(&fault{subject: f.name})
	default:
		r.tree.damaged.add(bad)
	}
}

// reportTexts are the human-readable files of a report.
var reportTexts = map[string]bool{"README.txt": true, "status.txt": true, "doctor.txt": true, "timeline.txt": true}

// summarize reports one problem for all files without objects in a folder or archive, and one for all unreadable files. found is true if
// any file had useful content. Otherwise summarize returns an error.
func (r *reader) summarize(name string, found bool) error {
	skipped, damaged := r.tree.foreign, r.tree.damaged
	others := ""
	if damaged.n > 1 {
		others = "; " + plural.Of(damaged.n-1, "other file") + " can't be read either"
	}
	switch {
	case !found && damaged.n > 0:
		return fmt.Errorf("nothing in %s can be read: %w%s", name, damaged.first, others)
	case !found && skipped.n > 0:
		return fmt.Errorf("%s has no Kubernetes objects: save them with '%s'", name, saveAll(dumpKinds))
	case !found:
		return fmt.Errorf("there are no .yaml, .yml or .json files below %s", name)
	}
	if damaged.n > 0 {
		r.sink.Problem(damaged.first.subject, fmt.Errorf("the file %w%s", damaged.first.predicate, others), true)
	}
	if ignored := r.tree.ignored; ignored.n > 0 {
		subject := plural.FirstOf(ignored.n, ignored.first.subject, "file")
		r.sink.Problem(subject, errors.New("skipped: the format is not recognized. To read a log with such a name, pass the file directly to -f"), false)
	}
	if skipped.n == 1 {
		r.sink.Problem(skipped.first.subject, errors.New("skipped: the file has no Kubernetes objects"), false)
	} else if skipped.n > 1 {
		r.sink.Problem(plural.FirstOf(skipped.n, skipped.first.subject, "file"), errors.New("skipped: the files have no Kubernetes objects"), false)
	}
	return nil
}
