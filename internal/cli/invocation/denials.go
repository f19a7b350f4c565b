package invocation

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A denied request is reported where it matters, as an error, a warning or a finding. The commands that grant the permissions follow once,
// when the command ends.

// maxGrantsShown limits the advice for a fleet, where the same permission can be missing in hundreds of namespaces.
const maxGrantsShown = 10

// clusterScoped are the resources without a namespace that commands list.
var clusterScoped = []string{"nodes", "namespaces", "persistentvolumes", "storageclasses", "volumeattachments", "volumesnapshotcontents"}

// MissingPermissions collects advice for the permissions that a command has reported as missing. It can be used concurrently.
type MissingPermissions struct {
	mu     sync.Mutex
	advice []string
	// lacksAllNamespaces is true if a list of all namespaces was denied, which a role in one namespace would permit there.
	lacksAllNamespaces bool
	// HasOtherContexts is true if the command's own error may come from another context, which the advice would not name.
	HasOtherContexts atomic.Bool
}

func (m *MissingPermissions) useOtherContext() {
	if m != nil {
		m.HasOtherContexts.Store(true)
	}
}

// Forget drops the advice so far.
func (m *MissingPermissions) Forget() {
	if m != nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.advice, m.lacksAllNamespaces = nil, false
	}
}

// NotePermission records a missing permission.
func (f *Factory) NotePermission(p advice.Permission) {
	commands := p.Grant()
	if f.Missing == nil || commands == nil {
		return
	}
	text := fmt.Sprintf("To let %s %s, have an administrator run:", p.User, p)
	for _, c := range commands {
		text += "\n  " + c.String()
	}
	text = f.Route().Message(text)
	f.Missing.mu.Lock()
	defer f.Missing.mu.Unlock()
	if p.Verb == "list" && p.Namespace == "" && !slices.Contains(clusterScoped, p.Resource) {
		f.Missing.lacksAllNamespaces = true
	}
	if !slices.Contains(f.Missing.advice, text) {
		f.Missing.advice = append(f.Missing.advice, text)
	}
}

// NoteDenial records the permission whose absence has caused an error. It ignores other errors, and errors that already name a role.
func (f *Factory) NoteDenial(err error) {
	if apierrors.IsForbidden(err) && !errors.As(err, new(*adminError)) {
		f.NoteDenialIn(err.Error())
	}
}

// NoteDenialIn is like NoteDenial, for an error of which only the text is left.
func (f *Factory) NoteDenialIn(message string) {
	if p, found := advice.FindDenied(message); found {
		f.NotePermission(p)
	}
}

// NoteDenials records the permissions that were missing when clusters were read.
func (f *Factory) NoteDenials(problems []model.Problem, clusters []model.Cluster) {
	for _, p := range problems {
		f.NoteDenial(p.Err)
	}
	for i := range clusters {
		for _, m := range clusters[i].Members {
			if l := m.Live.Value; l.Forbidden {
				f.NoteDenialIn(cmp.Or(l.Err, l.ListErr))
			}
		}
	}
}

// Print prints the advice, in an order that does not depend on the order of the responses. hasAllNamespaces is true if the user has passed -A.
func (m *MissingPermissions) Print(w io.Writer, hasAllNamespaces bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	slices.Sort(m.advice)
	shown := m.advice[:min(len(m.advice), maxGrantsShown)]
	if len(shown) > 0 {
		fmt.Fprintln(w, screen.SanitizeMultiline(strings.Join(shown, "\n")))
	}
	if more := len(m.advice) - len(shown); more > 0 {
		fmt.Fprintf(w, "The advice for %s is not shown.\n", plural.Of(more, "more permission"))
	}
	if hasAllNamespaces && m.lacksAllNamespaces {
		fmt.Fprintln(w, "If you have access to only some namespaces, replace -A with -n NAMESPACE.")
	}
}

// SkippedChecks collects the checks that could not run without a permission. It implements source.SkipSink.
type SkippedChecks struct {
	mu       sync.Mutex
	Problems []model.Problem
}

// Skip records the first problem for each subject.
func (s *SkippedChecks) Skip(p model.Problem) {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, isKnown := slices.BinarySearchFunc(s.Problems, p, func(a, b model.Problem) int { return cmp.Compare(a.Subject, b.Subject) })
	if !isKnown {
		s.Problems = slices.Insert(s.Problems, at, p)
	}
}
