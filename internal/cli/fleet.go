package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
)

// fleet reads the clusters of several contexts in parallel. The selector applies to the labels of Etcds and StatefulSets.
type fleet struct {
	selector labels.Selector
	contexts []*fleetContext
}

// fleetContext reads the clusters of one context.
type fleetContext struct {
	name string
	readOptions
	// invalid is the reason why the kubeconfig's entry cannot be used, or nil if the entry is valid.
	invalid error
}

// newFleet completes the options for each context.
func newFleet(o readOptions, contexts *contextsFlag, args []string) (*fleet, error) {
	selector, err := labels.Parse(o.Selector)
	if err != nil {
		return nil, fmt.Errorf("invalid --selector %q: %w", o.Selector, err)
	}
	names, err := contexts.names(o.Factory)
	if err != nil {
		return nil, err
	}
	f, factories := &fleet{selector: selector}, o.forContexts(names)
	for _, name := range names {
		c := &fleetContext{name: name, readOptions: o}
		c.Factory, c.Selector, c.clusterSelector, c.deferWarnings = factories[name], "", selector, true
		if name != "" {
			_, c.invalid = c.RESTConfig()
		}
		if c.invalid == nil {
			if err := c.complete(args); err != nil {
				return nil, err
			}
		}
		f.contexts = append(f.contexts, c)
	}
	return f, nil
}

// read returns a row for each cluster, and a row for each context that does not respond. Without --contexts, a failed read returns an error
// instead.
func (f *fleet) read(ctx context.Context) (rows []printer.ClusterRow, warnings []string, err error) {
	reports, errs := make([][]health.Report, len(f.contexts)), make([]error, len(f.contexts))
	var wg sync.WaitGroup
	for i, c := range f.contexts {
		if errs[i] = c.invalid; c.invalid == nil {
			wg.Go(func() { reports[i], errs[i] = c.read(ctx) })
		}
	}
	wg.Wait()
	for i, c := range f.contexts {
		switch err := errs[i]; {
		case err != nil && (c.name == "" || ctx.Err() != nil):
			return nil, nil, err
		case errors.As(err, new(*source.MissingCRDError)): // The context has no clusters.
		case err != nil:
			rows = append(rows, printer.ClusterRow{Context: c.name, Err: err})
			continue
		}
		selected := slices.DeleteFunc(reports[i], func(r health.Report) bool { return !f.selector.Matches(labels.Set(r.Labels)) })
		for _, text := range slices.Concat(c.warnings, unreadableMessages(selected)) {
			if c.name != "" {
				text = "context " + c.name + ": " + text
			}
			warnings = append(warnings, c.route().Message(text))
		}
		for j := range selected {
			rows = append(rows, printer.ClusterRow{Context: c.name, Report: &selected[j]})
		}
	}
	return rows, warnings, nil
}

// checkClustersFound returns an error if a named cluster was not found in any context.
func (f *fleet) checkClustersFound() error {
	var all *readOptions
	for _, c := range f.contexts {
		if c.listError == nil {
			return nil // This context was not read, and may contain the clusters.
		}
		if all == nil {
			all = new(c.readOptions)
		}
		all.found = slices.Concat(all.found, c.found)
	}
	return all.checkClustersFound()
}

// hasSeveralNamespaces reports whether the rows must show their namespaces. This is always true with --contexts, because each context has its
// own default namespace.
func (f *fleet) hasSeveralNamespaces() bool {
	return f.contexts[0].name != "" || f.contexts[0].hasSeveralNamespaces()
}
