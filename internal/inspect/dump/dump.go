package dump

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
)

// Limits of what is read. An archive can decompress to any size.
const (
	// maxInput limits the total size of all files after unpacking.
	maxInput = 8 << 30
	// maxPiece limits text that is parsed as a whole, which takes 25 times as much memory. An API server stores at most 1.5 MiB for an
	// object.
	maxPiece = 16 << 20
)

// Advice says what to do with input that is too large.
var Advice = "save only the namespaces of etcd with " + advice.Kubectl("get", dumpKinds).In("NAMESPACE").With("-o yaml").Quoted() +
	", or use " + advice.Plugin("report").Quoted()

// Sink receives everything that is found. If a method returns an error, all reading stops.
type Sink interface {
	// Skips reports whether an object can be skipped, based on the raw YAML or JSON. Skipping avoids parsing, which takes most of the time.
	Skips(text []byte) bool
	// Object receives an object as JSON. from describes the object's position in the files.
	Object(t Type, raw []byte, from string) error
	// Checkpoint returns a function that discards all objects and problems received after the checkpoint. Otherwise a partial list would be
	// mistaken for a complete one.
	Checkpoint() (undo func())
	// SkipsLog reports whether a log can be skipped. name is a file path or a pod name.
	SkipsLog(name string) bool
	Log(Log) error
	Report(report.Facts)
	// Problem receives a warning about the files. unread is true if objects may be missing as a result.
	Problem(subject string, err error, unread bool)
}

// Type is the type of an object.
type Type struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
}

// reader reads all files of one command.
type reader struct {
	// etcdctlError is the error from a file that contains only an etcdctl error.
	etcdctlError string
	// worstLine is a message suffix that quotes the most severe line of a log that etcd did not write.
	worstLine string

	sink Sink
	// left is how many more bytes may be read, and piece is maxPiece.
	left, piece int64
	// objects, logs and reports count what was found. An empty list counts as an object.
	objects, logs, reports int
	// ofEtcd is true if some input comes from etcd or etcdctl, and can therefore be evaluated without objects.
	ofEtcd bool
	// tree is the state of the folder or archive that is being read.
	tree tree
	// end is the error that ends all reading.
	end error
}

// Read reads files, folders and archives. The name "-" means stdin. A bad file inside a folder or archive is reported to Sink.Problem. Read
// returns an error if a name does not exist or contains nothing readable, or if a limit is exceeded.
func Read(names []string, stdin io.Reader, sink Sink) error {
	return (&reader{sink: sink, left: maxInput, piece: maxPiece}).read(names, stdin)
}

func (r *reader) read(names []string, stdin io.Reader) error {
	for _, name := range names {
		r.tree = tree{}
		before := r.objects + r.logs
		err := r.argument(name, stdin)
		if name == "-" {
			name = standardInput
		}
		if r.end != nil {
			return fmt.Errorf("can't read %s: %w", name, r.end)
		}
		if err == nil {
			err = r.summarize(name, r.objects+r.logs > before)
		}
		if err != nil {
			return err
		}
	}
	if r.objects == 0 && r.logs > 0 && !r.ofEtcd {
		if r.etcdctlError != "" {
			return fmt.Errorf("the files contain only an error from etcdctl (%s). The endpoint is down, has no quorum, or needs other certificates. "+
				"Add etcd's log and the output of '%s', which needs no quorum", r.etcdctlError, advice.Etcdctl("endpoint status --endpoints URL,URL,URL 2>&1"))
		}
		return fmt.Errorf("the files contain only logs, and no line was written by etcd. Save etcd's log with '2>&1', or save the objects with '%s' and pass both with -f%s", saveAll(dumpKinds), r.worstLine)
	}
	return nil
}

const standardInput = "standard input"

func (r *reader) argument(name string, stdin io.Reader) error {
	if name == "-" {
		return r.file(file{name: standardInput, named: true}, stdin)
	}
	if strings.Contains(name, "://") {
		return fmt.Errorf("cannot read %s: -f takes files and directories, and contacts no server. Download the file first", name)
	}
	info, err := os.Stat(name)
	if err != nil {
		return fmt.Errorf("can't read files: %w", err)
	}
	if info.IsDir() {
		return r.folder(name)
	}
	if !r.checkSizeLimit(info.Size()) {
		return r.end
	}
	return r.open(file{name: name, named: true, size: info.Size()})
}

var errTooMuch = fmt.Errorf("the files have more than %d GiB, unpacked, which is the limit: %s", maxInput>>30, Advice)

// checkSizeLimit reports whether size more bytes are within the limit. If not, all reading stops immediately, so that the user does not wait for a
// certain failure.
func (r *reader) checkSizeLimit(size int64) bool {
	if size > r.left {
		r.end = errTooMuch
	}
	return r.end == nil
}

// counted is a reader that enforces the limit on all input. Read errors are recorded, because parsers would report them as syntax errors.
type counted struct {
	// of holds the limit, or is nil if the bytes are counted elsewhere.
	of      *reader
	from    io.Reader
	failure error
}

func (c *counted) Read(p []byte) (int, error) {
	n, err := c.from.Read(p)
	if c.of != nil {
		if !c.of.checkSizeLimit(int64(n)) {
			n, err = 0, c.of.end
		}
		c.of.left -= int64(n)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		c.failure = err
	}
	return n, err
}

// fault describes what is wrong with a file or a document.
type fault struct {
	subject string
	// predicate continues a sentence that begins with the subject.
	predicate error
	// foreign is true if the file is intact but contains something other than Kubernetes objects.
	foreign bool
}

func (f *fault) Error() string { return f.subject + " " + f.predicate.Error() }
func (f *fault) Unwrap() error { return f.predicate }

func faultOf(subject, format string, a ...any) *fault {
	return &fault{subject: subject, predicate: fmt.Errorf(format, a...)}
}

func foreign(subject, format string, a ...any) *fault {
	f := faultOf(subject, format, a...)
	f.foreign = true
	return f
}

func unreadable(name string, err error) *fault {
	if path, ok := errors.AsType[*os.PathError](err); ok {
		err = path.Err
	}
	return faultOf(name, "can't be read: %w", explainUnpacking(err))
}
