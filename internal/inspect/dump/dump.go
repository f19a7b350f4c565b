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
	// maxInput is for all files together, unpacked.
	maxInput = 8 << 30
	// maxPiece is for text that is parsed as a whole, which takes 25 times its size. An API server stores at most 1.5 MiB for an object.
	maxPiece = 16 << 20
)

// Advice says what to do with input that is too large.
var Advice = "save only the namespaces of etcd with " + advice.Kubectl("get", dumpKinds).In("NAMESPACE").With("-o yaml").Quoted() +
	", or use " + advice.Plugin("report").Quoted()

// Sink is given what is found. An error of one of its methods ends all reading.
type Sink interface {
	// Skips reports whether an object is not needed, by its text in YAML or JSON. Most of the time goes into parsing.
	Skips(text []byte) bool
	// Object is given an object as JSON. from names its place in the files.
	Object(t Type, raw []byte, from string) error
	// Checkpoint returns a function that takes back all objects and problems that are given after it. A part of a list would pass for the whole.
	Checkpoint() (undo func())
	// SkipsLog reports whether a log is not needed, by its path or by its pod.
	SkipsLog(name string) bool
	Log(Log) error
	Report(report.Facts)
	// Problem is given what a user should know about the files. unread says that objects may be missing because of it.
	Problem(subject string, err error, unread bool)
}

// Type is the type of an object.
type Type struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
}

// reader reads all files of one command.
type reader struct {
	// etcdctlError is from a file that has nothing but that.
	etcdctlError string
	// worstLine continues a sentence about a log that is not etcd's.
	worstLine string

	sink Sink
	// left is how many more bytes may be read, and piece is maxPiece.
	left, piece int64
	// objects, logs and reports count what was found. An empty list counts as an object.
	objects, logs, reports int
	// ofEtcd says that a log is etcd's or etcdctl's, so that it can be judged without objects.
	ofEtcd bool
	// tree is about the folder or archive that is being read.
	tree tree
	// end is the error that ends all reading.
	end error
}

// Read reads files, folders and archives, and stdin for "-". A bad file in a folder or archive is a problem. It returns an error if a name does not
// exist or has nothing that can be read, or if a limit is exceeded.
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
			return fmt.Errorf("the files have only an error of etcdctl (%s): its endpoint is down, has no quorum, or needs other certificates; "+
				"add etcd's log, and the output of '%s', which needs no quorum", r.etcdctlError, advice.Etcdctl("endpoint status --endpoints URL,URL,URL 2>&1"))
		}
		return fmt.Errorf("the files have logs, and no objects, and no line is etcd's: save etcd's log with '2>&1'; or save the objects with "+
			"'%s', and name both with -f%s", saveAll(dumpKinds), r.worstLine)
	}
	return nil
}

const standardInput = "standard input"

func (r *reader) argument(name string, stdin io.Reader) error {
	if name == "-" {
		return r.file(file{name: standardInput, named: true}, stdin)
	}
	if strings.Contains(name, "://") {
		return fmt.Errorf("can't read %s: -f takes files and directories, and contacts no server; fetch it first", name)
	}
	info, err := os.Stat(name)
	if err != nil {
		return fmt.Errorf("can't read files: %w", err)
	}
	if info.IsDir() {
		return r.folder(name)
	}
	if !r.fits(info.Size()) {
		return r.end
	}
	return r.open(file{name: name, named: true, size: info.Size()})
}

var errTooMuch = fmt.Errorf("the files have more than %d GiB, unpacked, which is the limit: %s", maxInput>>30, Advice)

// fits ends all reading if a number of bytes can't be read within the limit, so that nobody waits for the refusal.
func (r *reader) fits(size int64) bool {
	if size > r.left {
		r.end = errTooMuch
	}
	return r.end == nil
}

// counted reads within the limit of all input, and remembers a failure, which parsers would take for a fault of the text.
type counted struct {
	// of has the limit. Nil: the bytes are counted elsewhere.
	of      *reader
	from    io.Reader
	failure error
}

func (c *counted) Read(p []byte) (int, error) {
	n, err := c.from.Read(p)
	if c.of != nil {
		if !c.of.fits(int64(n)) {
			n, err = 0, c.of.end
		}
		c.of.left -= int64(n)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		c.failure = err
	}
	return n, err
}

// fault is what is wrong with a file, or with a document in it.
type fault struct {
	subject string
	// predicate continues a sentence that begins with the subject.
	predicate error
	// foreign says that the file is sound, and has something else than objects.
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
	var path *os.PathError
	if errors.As(err, &path) {
		err = path.Err
	}
	return faultOf(name, "can't be read: %w", explainUnpacking(err))
}
