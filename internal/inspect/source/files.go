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

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/etcdfiles"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
)

// FileOptions configure how files are read.
type FileOptions struct {
	// Names lists StatefulSets to treat as etcd clusters, even if nothing in their specs shows etcd.
	Names []string
	// Namespace is the namespace to assume for a log whose path names only a pod, if several namespaces have a pod with that name.
	Namespace string
	// DefaultNamespace is used for objects without a namespace, such as manifests.
	DefaultNamespace string
	// Large is called once if the Set takes more than about 100 MiB. It may be nil.
	Large func()
	// Keep receives each object of the Set, exactly as found in the files. Keep may be nil.
	Keep ObjectSink
}

// ReadFiles reads objects, reports and logs from files, folders and archives. The name "-" means stdin. Unreadable input is reported in
// Set.Problems. An error is returned if a name does not exist or contains nothing readable. In large dumps, workloads and pods that show no
// sign of etcd are skipped.
func ReadFiles(names []string, stdin io.Reader) (*Set, error) {
	return ReadFilesWith(context.Background(), names, stdin, FileOptions{})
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

// Limits on how much of the files is kept in memory.
const (
	// otherBytes and otherLogs limit the objects and logs that are kept although they show no sign of etcd. A dump of ordinary size is kept
	// completely.
	otherBytes, otherLogs = 2 << 20, 200
	// maxKept limits the total size of what is kept, measured as compact JSON. Each item counts as at least minKept, to account for memory
	// overhead.
	maxKept, minKept = 512 << 20, 1 << 10
	// largeKept is the size at which FileOptions.Large is called.
	largeKept = 24 << 20
)

// fileSink fills a Set from files.
type fileSink struct {
	set *Set
	FileOptions
	// stopped returns an error if reading must stop.
	stopped func() error
	// signs lists substrings that suggest etcd. Every workload or pod that runs etcd contains at least one.
	signs [][]byte
	// These fields track how much of each limit remains.
	otherBytes, otherLogs, kept int
	// newest is the newest event that was left out. It can show when the files were written.
	newest  []eventObject
	logs    []savedLog
	compact bytes.Buffer
	// etcdctl and bareLogs are evaluated only if no Kubernetes object shows a cluster.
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

// etcdSigns are the substrings by which etcd.Container recognizes etcd.
var etcdSigns = []string{"etcd", "ETCD", "Etcd", "-urls", "_URLS", "_urls", "2379", "2380", "2381"}

func (f *fileSink) hasSign(text []byte) bool {
	return slices.ContainsFunc(f.signs, func(sign []byte) bool { return bytes.Contains(text, sign) })
}

// Skips reports whether to skip an object. Once otherBytes is used up, pods and pod templates with no sign of etcd are skipped.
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
	if t.Kind == "Service" {
		s.addService(raw)
		s.keepObject(typeMeta(t), raw)
		return f.count(0)
	}
	if !slices.Contains(readKinds, t.Kind) {
		s.addObject(typeMeta(t), raw, from) // This reports a misspelled kind.
		return nil
	}
	f.compact.Reset()
	if json.Compact(&f.compact, raw) == nil { // Compacting saves time, because each nesting level is scanned again.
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

// isOther reports whether an object is unrelated to etcd. Pods need a closer check, because the API servers in a Gardener seed mention etcd
// in their flags, and are among the largest pod objects.
func (f *fileSink) isOther(t dump.Type, raw []byte) bool {
	switch t.Kind {
	case "Event":
		return !f.hasSign(raw) && bytes.Contains(raw, []byte(`"type":"Normal"`)) && !bytes.Contains(raw, []byte(" probe"))
	case "StatefulSet", "Deployment", "CronJob":
		return !f.hasSign(raw)
	case "Pod":
		var p struct {
			Metadata objectMeta              `json:"metadata"`
			Spec     lenient[corev1.PodSpec] `json:"spec"`
		}
		return !f.hasSign(raw) || (json.Unmarshal(raw, &p) == nil && !f.concernsEtcd(&podObject{Metadata: p.Metadata, Spec: p.Spec}))
	default:
		return false
	}
}

// concernsEtcd reports whether a pod may run etcd or an etcd tool, or uses a member's PVC.
func (f *fileSink) concernsEtcd(p *podObject) bool {
	isOfControlPlane := p.isStatic() || p.isOwnAPIServer()
	return f.isNamed(p.Metadata.Name.Value) || isOfControlPlane ||
		slices.ContainsFunc(p.Spec.Value.Volumes, func(v corev1.Volume) bool { return f.isNamed(claimOf(v)) }) ||
		p.hasContainer(func(c etcd.Container) bool {
			return f.isNamed(c.Name+" "+c.Image+" "+strings.Join(c.Command[:min(1, len(c.Command))], "")) || c.MayBeMember()
		})
}

// isNamed reports whether a name contains "etcd" or one of FileOptions.Names.
func (f *fileSink) isNamed(name string) bool {
	return strings.Contains(name, "etcd") || slices.ContainsFunc(f.Names, func(given string) bool { return strings.Contains(name, given) })
}

func (f *fileSink) leaveOut(t dump.Type, raw []byte) {
	var e eventObject
	if t.Kind == "Event" && json.Unmarshal(raw, &e) == nil && (len(f.newest) == 0 || e.event().Last.After(f.newest[0].event().Last)) {
		f.newest = append(f.newest[:0], e)
	}
}

// Checkpoint returns a function that rolls the Set back to the current state. A shallow copy is enough, because the lists only grow while
// files are read.
func (f *fileSink) Checkpoint() func() {
	set, other, kept := *f.set, f.otherBytes, f.kept
	return func() { *f.set, f.otherBytes, f.kept = set, other, kept }
}

func (f *fileSink) Report(facts report.Facts) { f.set.addFacts(facts) }

// maxProblems is the maximum number of reported problems with individual objects.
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

// unread records that a file could not be read. Such a file could contain any cluster.
func (s *Set) unread(path string, err error) {
	s.problem(path, err)
	s.unlist(kindEtcdMember, fmt.Errorf("%s was not read: %w", path, err))
}
