package reading

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
)

// Fleet reads the clusters of several contexts in parallel. The selector applies to the labels of Etcds and StatefulSets.
type Fleet struct {
	selector labels.Selector
	Contexts []*fleetContext
}

// fleetContext reads the clusters of one context.
type fleetContext struct {
	name string
	Reader
	// invalid is the reason why the kubeconfig's entry cannot be used, or nil if the entry is valid.
	invalid error
}

// NewFleet completes the options for each context.
func NewFleet(o Reader, contexts *invocation.ContextsFlag, args []string) (*Fleet, error) {
	selector, err := labels.Parse(o.Selector)
	if err != nil {
		return nil, fmt.Errorf("invalid --selector %q: %w", o.Selector, err)
	}
	names, err := contexts.Names(o.Factory)
	if err != nil {
		return nil, err
	}
	f, factories := &Fleet{selector: selector}, o.ForContexts(names)
	for _, name := range names {
		c := &fleetContext{name: name, Reader: o}
		c.Factory, c.Selector, c.clusterSelector, c.DeferWarnings = factories[name], "", selector, true
		if name != "" {
			_, c.invalid = c.RESTConfig()
		}
		if c.invalid == nil {
			if err := c.Complete(args); err != nil {
				return nil, err
			}
		}
		f.Contexts = append(f.Contexts, c)
	}
	return f, nil
}

// Read returns a row for each cluster, and a row for each context that does not respond. Without --contexts, a failed read returns an error
// instead.
func (f *Fleet) Read(ctx context.Context) (rows []printer.ClusterRow, warnings []string, err error) {
	reports, errs := make([][]health.Report, len(f.Contexts)), make([]error, len(f.Contexts))
	var wg sync.WaitGroup
	for i, c := range f.Contexts {
		if errs[i] = c.invalid; c.invalid == nil {
			wg.Go(func() { reports[i], errs[i] = c.Read(ctx) })
		}
	}
	wg.Wait()
	for i, c := range f.Contexts {
		switch err := errs[i]; {
		case err != nil && (c.name == "" || ctx.Err() != nil):
			return nil, nil, err
		case errors.As(err, new(*source.MissingCRDError)): // The context has no clusters.
		case err != nil:
			rows = append(rows, printer.ClusterRow{Context: c.name, Err: err})
			continue
		}
		selected := slices.DeleteFunc(reports[i], func(r health.Report) bool { return !f.selector.Matches(labels.Set(r.Labels)) })
		for _, text := range slices.Concat(c.Warnings, UnreadableMessages(selected)) {
			if c.name != "" {
				text = "context " + c.name + ": " + text
			}
			warnings = append(warnings, c.Route().Message(text))
		}
		for j := range selected {
			rows = append(rows, printer.ClusterRow{Context: c.name, Report: &selected[j]})
		}
	}
	return rows, warnings, nil
}

// CheckClustersFound returns an error if a named cluster was not found in any context.
func (f *Fleet) CheckClustersFound() error {
	var all *Reader
	for _, c := range f.Contexts {
		if c.ListError == nil {
			return nil // This context was not read, and may contain the clusters.
		}
		if all == nil {
			all = new(c.Reader)
		}
		all.Found = slices.Concat(all.Found, c.Found)
	}
	return all.CheckClustersFound()
}

// HasSeveralNamespaces reports whether the rows must show their namespaces. This is always true with --contexts, because each context has its
// own default namespace.
func (f *Fleet) HasSeveralNamespaces() bool {
	return f.Contexts[0].name != "" || f.Contexts[0].HasSeveralNamespaces()
}

// maxWarnings keeps the warnings about many clusters from hiding the table.
const maxWarnings = 10

func (o *Reader) WarnAll(warnings []string) {
	for _, text := range warnings[:min(len(warnings), maxWarnings)] {
		o.Warn("%s", text)
	}
	if more := len(warnings) - maxWarnings; more > 0 {
		o.Warn("%d more not shown. To see all warnings for a cluster, run '%s'", more, advice.Plugin("doctor"))
	}
}
