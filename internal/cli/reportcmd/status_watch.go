package reportcmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// watchInterval is how often status -w reads. Agents publish significant changes at once.
const watchInterval = 2 * time.Second

// watch prints the status until the command is interrupted. A terminal is redrawn. For any other output, the changed clusters are appended.
func (o *statusOptions) watch(ctx context.Context) error {
	w := watcher{statusOptions: o, last: map[model.Key]string{}}
	o.DeferWarnings = true
	w.redraw = o.printer == nil && !o.output.Is("name") && invocation.CanRedraw(o.Out)
	tick := time.Tick(watchInterval)
	for {
		if err := w.refresh(ctx); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick:
		}
	}
}

// watcher is the state of status -w.
type watcher struct {
	*statusOptions
	redraw bool
	// last maps each cluster to the fingerprint of the most recently printed state.
	last map[model.Key]string
	// shown contains the most recent reports. begun is true after the first successful read.
	shown []health.Report
	begun bool
	// failure is the error of the last attempt.
	failure string
	// warned are the warnings of the last reports.
	warned []string
}

// refresh reads once, and prints the result.
func (w *watcher) refresh(ctx context.Context) error {
	// If the API server stops responding, the screen must not keep showing an old state as current.
	bounded, cancel := context.WithTimeout(ctx, invocation.ReadTimeout+w.Live.MaxQueryDuration())
	reports, err := w.Read(bounded)
	cancel()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err == nil && !w.begun {
		err = w.CheckClustersFound()
	}
	switch {
	case err != nil && !w.begun:
		return err
	case err != nil:
		return w.reportFailure(err)
	}
	if w.redraw {
		for _, r := range w.shown {
			if err := w.checkDeleted(r.Key); err != nil {
				return w.reportFailure(err)
			}
		}
	}
	w.shown, w.failure = reports, ""
	w.takeWarnings(reports)
	defer func() { w.begun = true }()
	if w.redraw {
		return w.drawPage("")
	}
	return w.printChanged(reports)
}

// takeWarnings collects the warnings about objects that could not be read. A terminal shows the warnings below the table. For other
// outputs, each new warning is printed once.
func (w *watcher) takeWarnings(reports []health.Report) {
	before := w.warned
	w.warned = slices.Clone(w.Warnings)
	if w.printer == nil {
		w.warned = append(w.warned, reading.UnreadableMessages(reports)...)
	}
	if w.redraw {
		return
	}
	for _, text := range w.warned {
		if !slices.Contains(before, text) {
			w.Warn("%s", text)
		}
	}
}

// checkDeleted returns an error if a cluster was not found, but may exist, because some objects could not be read.
func (w *watcher) checkDeleted(key model.Key) error {
	if slices.ContainsFunc(w.Found, func(c sharedflags.FoundCluster) bool { return c.Key == key }) {
		return nil
	}
	if err := w.ListError(key.Kind); err != nil {
		return fmt.Errorf("can't check whether %s in namespace %s still exists: %w%s", key.Argument(), key.Namespace, err, kubeapi.Hint(err))
	}
	return nil
}

// reportFailure warns that the previous output may be outdated. A terminal shows the warning in the page. For other outputs, each new error is
// printed once.
func (w *watcher) reportFailure(err error) error {
	message := fmt.Sprintf("%v; retrying", err)
	if w.redraw {
		return w.drawPage(message)
	}
	if w.failure != err.Error() {
		w.failure = err.Error()
		w.Warn("%s", message)
	}
	return nil
}

// drawPage redraws the terminal. If the last read failed, the first line says how old the state is.
func (w *watcher) drawPage(failure string) error {
	text := screen.BufferFor(w.Out)
	if failure != "" && len(w.shown) > 0 {
		fmt.Fprintf(text, "NOT CURRENT, as of %s: %s\n", w.shown[0].At.Format(time.TimeOnly), screen.Sanitize(w.Route().Message(failure)))
	} else if failure != "" {
		fmt.Fprintf(text, "NOT CURRENT: %s\n", screen.Sanitize(w.Route().Message(failure)))
	} else if len(w.shown) == 0 {
		fmt.Fprintln(text, w.NoResourcesMessage())
	}
	if err := printer.WriteStatus(text, w.shown, w.tableOptions()); err != nil {
		return err
	}
	if len(w.warned) > 0 && text.String() != "" {
		fmt.Fprintln(text)
	}
	for _, warning := range w.warned {
		fmt.Fprintf(text, "warning: %s\n", screen.Sanitize(w.Route().Message(warning)))
	}
	return redrawScreen(w.Out, text.String())
}

// redrawScreen clears each line to its end, and the rest of the screen last, which avoids flicker.
func redrawScreen(w io.Writer, page string) error {
	_, err := fmt.Fprintf(w, "\x1b[H%s\x1b[J", strings.ReplaceAll(page, "\n", "\x1b[K\n"))
	return err
}

// printChanged prints the clusters whose fingerprint has changed. It also reports clusters that no longer exist, so that the last
// output about them is not that they are healthy.
func (w *watcher) printChanged(reports []health.Report) error {
	var changed []health.Report
	there := map[model.Key]bool{}
	for _, r := range reports {
		there[r.Key] = true
		if print := fingerprint(r); w.last[r.Key] != print {
			w.last[r.Key] = print
			changed = append(changed, r)
		}
	}
	for key := range w.last {
		if there[key] {
			continue
		}
		if err := w.checkDeleted(key); err != nil {
			if w.last[key] != unsureFingerprint { // Warn only once.
				w.last[key] = unsureFingerprint
				w.Warn("%v; retrying", err)
			}
		} else {
			delete(w.last, key)
			w.Warn("%s in namespace %s no longer exists", key.Argument(), key.Namespace)
		}
	}
	if len(changed) == 0 && w.begun {
		return nil
	}
	return w.print(w.Out, changed)
}

// unsureFingerprint marks a cluster that may no longer exist. The value differs from every real fingerprint, so a cluster that reappears is
// printed again.
const unsureFingerprint = "?"

// fingerprint returns what must change for a cluster to be printed again. Ages and revisions change all the time and are left out.
func fingerprint(r health.Report) string {
	var b strings.Builder
	fmt.Fprintln(&b, r.Verdict, r.Reason, r.Leader, r.Quorum)
	for _, m := range r.Members {
		fmt.Fprintln(&b, m.Name, m.Health, m.Reason, m.Role, m.State.Or(""), m.ID.Or(""), m.PeerTLS.Or(false), m.Alarms.Or(nil), m.Volume.Value.ClaimUID)
	}
	for _, t := range r.MemberTasks {
		fmt.Fprintln(&b, t.Name, t.Phase, t.Step, t.Reason, t.Done, t.Stalled != "")
	}
	for _, f := range r.Findings {
		fmt.Fprintln(&b, f.Code, f.Severity, f.Subject)
	}
	return b.String()
}
