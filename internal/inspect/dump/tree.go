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
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
)

// tree is what was not read of a folder or an archive. Bundles have hundreds of such files.
type tree struct {
	// foreign have no objects, and damaged can't be read.
	foreign, damaged tally
	// reports are the folders of reports. Beside their facts only their logs are read.
	reports map[string]bool
}

// tally counts faults, and has the first.
type tally struct {
	n     int
	first *fault
}

func (t *tally) add(f *fault) {
	if t.n++; t.n == 1 {
		t.first = f
	}
}

// folder reads all files below a folder.
func (r *reader) folder(root string) error {
	// The name can be a link. Links to folders below it are not followed, so that none leads in a circle.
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
			below, _ := filepath.Rel(root, name) // it is below root
			r.entry(file{name: name, depth: strings.Count(below, string(filepath.Separator))}, r.openRegular)
		}
		return r.end
	})
}

// openRegular reads a file in a folder. One that is not regular may never end, or block until something writes to it. Links can lead to files, for
// example in a volume.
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
		return faultOf(f.name, "is not a regular file; name it as an argument of -f to read it")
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

// entry reads a file of a folder or archive, if its name says that it can have something. If it is bad, the others are still read.
func (r *reader) entry(f file, read func(file) error) {
	name := filepath.ToSlash(f.name)
	base := path.Base(name)
	switch class := f.class(); {
	case class == classOther, strings.HasPrefix(base, "._"): // macOS packs the attributes of each file in one of that name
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

// reportTexts are the files that a report has for people.
var reportTexts = map[string]bool{"README.txt": true, "status.txt": true, "doctor.txt": true, "timeline.txt": true}

// summarize says in a line each which files of a folder or archive have no objects, and which can't be read. found says whether another one has something.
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
		return fmt.Errorf("%s has no objects of Kubernetes: save them with '%s'", name, saveAll(dumpKinds))
	case !found:
		return fmt.Errorf("there are no .yaml, .yml or .json files below %s", name)
	}
	if damaged.n > 0 {
		r.sink.Problem(damaged.first.subject, fmt.Errorf("it %w%s", damaged.first.predicate, others), true)
	}
	if skipped.n == 1 {
		r.sink.Problem(skipped.first.subject, errors.New("skipped: it has no objects of Kubernetes"), false)
	} else if skipped.n > 1 {
		r.sink.Problem(skipped.first.subject+" and "+plural.Of(skipped.n-1, "other file"), errors.New("skipped: they have no objects of Kubernetes"), false)
	}
	return nil
}
