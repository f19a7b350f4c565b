package source

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/etcdfiles"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// FileOptions say what a caller needs of files.
type FileOptions struct {
	// Names are those of StatefulSets that run etcd, even if nothing in them shows it.
	Names []string
	// Namespace is that of a log whose path names only a pod, if several namespaces have a pod of that name.
	Namespace string
	// DefaultNamespace is that of objects that name none, as in manifests.
	DefaultNamespace string
	// Large is called once if the Set takes more than about 100 MiB. It may be nil.
	Large func()
	// Keep is given each object of the Set, as it is in the files. It may be nil.
	Keep ObjectSink
}

// ReadFiles reads objects, reports and logs from files, from folders and archives, and from stdin for "-". What can't be read is a problem of the Set.
// It returns an error if a name does not exist or has nothing that can be read. Of large dumps it leaves out workloads and pods without a sign of etcd.
func ReadFiles(names []string, stdin io.Reader) (*Set, error) {
	return ReadFilesWith(context.Background(), names, stdin, FileOptions{})
}

// ReadFilesAndKeep also gives an ObjectSink each object, as it is in the files.
//
// Deprecated: use ReadFilesWith and FileOptions.Keep.
func ReadFilesAndKeep(names []string, stdin io.Reader, keep ObjectSink) (*Set, error) {
	return ReadFilesWith(context.Background(), names, stdin, FileOptions{Keep: keep})
}

// ReadFilesWith is ReadFiles with options. It stops when the context ends.
func ReadFilesWith(ctx context.Context, names []string, stdin io.Reader, o FileOptions) (*Set, error) {
	f := newFileSink(o)
	f.stopped = ctx.Err
	if err := dump.Read(names, stdin, f); err != nil {
		return nil, err
	}
	return f.finish(), nil
}

// What is kept of files.
const (
	// otherBytes and otherLogs are how much is kept that has no sign of etcd. So nothing is left out of a dump of ordinary size.
	otherBytes, otherLogs = 2 << 20, 200
	// maxKept is the size of all that is kept, as JSON without spaces. Nothing counts as less than minKept, which it takes in memory.
	maxKept, minKept = 512 << 20, 1 << 10
	// largeKept is the size at which a Set is large.
	largeKept = 24 << 20
)

// fileSink fills a Set from files.
type fileSink struct {
	set *Set
	FileOptions
	// stopped returns why reading must end, or nil.
	stopped func() error
	// signs are texts of which a workload or pod that runs etcd has at least one.
	signs [][]byte
	// The budgets that are left.
	otherBytes, otherLogs, kept int
	// newest is the newest event that was left out. It can show when the files were written.
	newest  []eventObject
	logs    []savedLog
	compact bytes.Buffer
	// etcdctl and bareLogs are judged if no object shows a cluster.
	etcdctl  etcdfiles.Output
	bareLogs []etcdfiles.Log
}

func newFileSink(o FileOptions) *fileSink {
	set := &Set{discover: true, keep: o.Keep, namespace: o.DefaultNamespace}
	f := &fileSink{set: set, FileOptions: o, otherBytes: otherBytes, otherLogs: otherLogs, kept: maxKept, stopped: context.Background().Err}
	for _, sign := range slices.Concat(etcdSigns, o.Names) {
		f.signs = append(f.signs, []byte(sign))
	}
	return f
}

// etcdSigns are what etcd.Container looks for.
var etcdSigns = []string{"etcd", "ETCD", "Etcd", "-urls", "_URLS", "_urls", "2379", "2380", "2381"}

func (f *fileSink) hasSign(text []byte) bool {
	return slices.ContainsFunc(f.signs, func(sign []byte) bool { return bytes.Contains(text, sign) })
}

// Skips skips pods and their templates without a sign of etcd.
func (f *fileSink) Skips(text []byte) bool {
	return f.otherBytes <= 0 && (bytes.Contains(text, []byte(`"containers":`)) || bytes.Contains(text, []byte("  containers:\n"))) && !f.hasSign(text)
}

// bundled matches the paths of must-gather and of support bundles, which have many objects twice.
var bundled = regexp.MustCompile(`(^|[/\\])(cluster-resources|cluster-scoped-resources|namespaces[/\\][^/\\]+[/\\](pods|core|apps))[/\\]`)

func (f *fileSink) Object(t dump.Type, raw []byte, from string) error {
	if err := f.stopped(); err != nil {
		return err
	}
	s := f.set
	if t.Kind == report.Kind {
		s.addReport(raw, from)
		return f.count(len(raw))
	}
	if t.Kind == "Service" && f.hasSign(raw) {
		s.addService(raw)
		return f.count(0)
	}
	if !slices.Contains(readKinds, t.Kind) {
		s.addObject(typeMeta(t), raw, from) // it may be mistyped
		return nil
	}
	f.compact.Reset()
	if json.Compact(&f.compact, raw) == nil { // each level of an object is scanned once more
		raw = f.compact.Bytes()
	}
	s.bundle = s.bundle || bundled.MatchString(from)
	if f.isOther(t, raw) {
		if f.otherBytes <= 0 {
			f.leaveOut(t, raw)
			return nil
		}
		f.otherBytes -= len(raw)
	}
	s.addObject(typeMeta(t), raw, from)
	return f.count(len(raw))
}

func (f *fileSink) count(size int) error {
	if f.kept -= max(size, minKept); f.kept < 0 {
		return fmt.Errorf("the files have more than %d MiB that may concern etcd, which is the limit: %s", maxKept>>20, dump.Advice)
	}
	if f.Large != nil && maxKept-f.kept > largeKept {
		f.Large()
		f.Large = nil
	}
	return nil
}

// isOther reports whether an object has nothing to do with etcd. A seed's API servers name etcd in their flags, and are among its largest pods.
func (f *fileSink) isOther(t dump.Type, raw []byte) bool {
	switch t.Kind {
	case "Event":
		return !f.hasSign(raw) && bytes.Contains(raw, []byte(`"type":"Normal"`)) && !bytes.Contains(raw, []byte(" probe"))
	case "StatefulSet", "Deployment", "CronJob":
		return !f.hasSign(raw)
	case "Pod":
		var p struct {
			Metadata objectMeta   `json:"metadata"`
			Spec     lax[podSpec] `json:"spec"`
		}
		return !f.hasSign(raw) || (json.Unmarshal(raw, &p) == nil && !f.concernsEtcd(&podObject{Metadata: p.Metadata, Spec: p.Spec}))
	default:
		return false
	}
}

// concernsEtcd reports whether a pod may run etcd or one of its tools, or uses the claim of a member.
func (f *fileSink) concernsEtcd(p *podObject) bool {
	isOfControlPlane := p.static() || p.isOwnAPIServer()
	return f.isNamed(p.Metadata.Name.Value) || isOfControlPlane ||
		slices.ContainsFunc(p.Spec.Value.Volumes.Value, func(v lax[podVolume]) bool { return f.isNamed(v.Value.Claim.Value.Name.Value) }) ||
		p.runs(func(c etcd.Container) bool {
			return f.isNamed(c.Name+" "+c.Image+" "+strings.Join(c.Command[:min(1, len(c.Command))], "")) || c.MayBeMember()
		})
}

// isNamed reports whether a name has that of etcd, or one that the caller has given.
func (f *fileSink) isNamed(name string) bool {
	return strings.Contains(name, "etcd") || slices.ContainsFunc(f.Names, func(given string) bool { return strings.Contains(name, given) })
}

func (f *fileSink) leaveOut(t dump.Type, raw []byte) {
	var e eventObject
	if t.Kind == "Event" && json.Unmarshal(raw, &e) == nil && (len(f.newest) == 0 || e.event().Last.After(f.newest[0].event().Last)) {
		f.newest = append(f.newest[:0], e)
	}
}

// Checkpoint relies on the lists of a Set only growing while files are read.
func (f *fileSink) Checkpoint() func() {
	set, other, kept := *f.set, f.otherBytes, f.kept
	return func() { *f.set, f.otherBytes, f.kept = set, other, kept }
}

func (f *fileSink) Report(facts report.Facts) { f.set.addFacts(facts) }

// maxProblems is how many problems with single objects are told.
const maxProblems = 100

func (f *fileSink) Problem(subject string, err error, unread bool) {
	if unread {
		f.set.unread(subject, err)
	} else if len(f.set.Problems) < maxProblems {
		f.set.problem(subject, err)
	}
}

func (f *fileSink) finish() *Set {
	f.set.events = append(f.set.events, f.newest...)
	if !f.addBare() {
		f.addLogs()
	}
	return f.set
}

// unread adds the problem of a file that can't be read. Any cluster could be in it.
func (s *Set) unread(path string, err error) {
	s.problem(path, err)
	s.unlist(kindEtcdMember, fmt.Errorf("%s was not read: %w", path, err))
}
