package cli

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

// missingPermissions collects advice for the permissions that a command has reported as missing. It can be used concurrently.
type missingPermissions struct {
	mu     sync.Mutex
	advice []string
	// lacksAllNamespaces is true if a list of all namespaces was denied, which a role in one namespace would permit there.
	lacksAllNamespaces bool
	// hasOtherContexts is true if the command's own error may come from another context, which the advice would not name.
	hasOtherContexts atomic.Bool
}

func (m *missingPermissions) useOtherContext() {
	if m != nil {
		m.hasOtherContexts.Store(true)
	}
}

// forget drops the advice so far.
func (m *missingPermissions) forget() {
	if m != nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.advice, m.lacksAllNamespaces = nil, false
	}
}

// notePermission records a missing permission.
func (f *Factory) notePermission(p advice.Permission) {
	commands := p.Grant()
	if f.missing == nil || commands == nil {
		return
	}
	text := fmt.Sprintf("To let %s %s, have an administrator run:", p.User, p)
	for _, c := range commands {
		text += "\n  " + c.String()
	}
	text = f.route().Message(text)
	f.missing.mu.Lock()
	defer f.missing.mu.Unlock()
	if p.Verb == "list" && p.Namespace == "" && !slices.Contains(clusterScoped, p.Resource) {
		f.missing.lacksAllNamespaces = true
	}
	if !slices.Contains(f.missing.advice, text) {
		f.missing.advice = append(f.missing.advice, text)
	}
}

// noteDenial records the permission whose absence has caused an error. It ignores other errors, and errors that already name a role.
func (f *Factory) noteDenial(err error) {
	if apierrors.IsForbidden(err) && !errors.As(err, new(*adminError)) {
		f.noteDenialIn(err.Error())
	}
}

// noteDenialIn is like noteDenial, for an error of which only the text is left.
func (f *Factory) noteDenialIn(message string) {
	if p, found := advice.FindDenied(message); found {
		f.notePermission(p)
	}
}

// noteDenials records the permissions that were missing when clusters were read.
func (f *Factory) noteDenials(problems []model.Problem, clusters []model.Cluster) {
	for _, p := range problems {
		f.noteDenial(p.Err)
	}
	for i := range clusters {
		for _, m := range clusters[i].Members {
			if l := m.Live.Value; l.Forbidden {
				f.noteDenialIn(cmp.Or(l.Err, l.ListErr))
			}
		}
	}
}

// print prints the advice, in an order that does not depend on the order of the responses. hasAllNamespaces is true if the user has passed -A.
func (m *missingPermissions) print(w io.Writer, hasAllNamespaces bool) {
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

// skippedChecks collects the checks that could not run without a permission. It implements source.SkipSink.
type skippedChecks struct {
	mu       sync.Mutex
	problems []model.Problem
}

// Skip records the first problem for each subject.
func (s *skippedChecks) Skip(p model.Problem) {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, isKnown := slices.BinarySearchFunc(s.problems, p, func(a, b model.Problem) int { return cmp.Compare(a.Subject, b.Subject) })
	if !isKnown {
		s.problems = slices.Insert(s.problems, at, p)
	}
}
