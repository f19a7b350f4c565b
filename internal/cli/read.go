package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// readResults are the results of the most recent read, other than the clusters themselves.
type readResults struct {
	// found are the clusters that were read, before --selector applies.
	found []foundCluster
	// members maps each member's name to the member's cluster. The map is used to detect that the user passed a member instead of a
	// cluster.
	members map[string]model.Key
	// listError returns the error that may have hidden a cluster of the given kind. A nil result means that all such clusters were found.
	listError func(model.Kind) error
	// hasNode reports whether a node exists.
	hasNode func(name string) (exists, known bool)
	// unrecognized describes the pods on the node of --drain that may run etcd, but belong to no known cluster.
	unrecognized []string
	// reported contains the clusters that were read from reports. These clusters are evaluated as of the time of their report.
	reported map[model.Key]source.Reported
	// problems lists the read errors that do not belong to a specific cluster.
	problems []model.Problem
	// outside is an etcd that appears in the files but does not run in any pod, or nil if there is none.
	outside *health.Report
	// noPods is true if the files contain no pods at all.
	noPods bool
	// skippedLogs is the number of ready pods whose logs were not read because of the limit.
	skippedLogs int
	// warnings describe what could not be read.
	warnings []string
}

// observe reads the requested clusters and queries their members if necessary. It prints warnings for what could not be read.
func (o *readOptions) observe(ctx context.Context) ([]model.Cluster, health.Options, error) {
	if o.live.Hash {
		return o.observeWithHashes(ctx)
	}
	return o.observeOnce(ctx)
}

func (o *readOptions) observeOnce(ctx context.Context) ([]model.Cluster, health.Options, error) {
	if o.live.direct != nil {
		return o.observeEndpoints(ctx)
	}
	set, judgement, err := o.readObjects(ctx)
	if err != nil {
		o.noteDenial(err)
		return nil, judgement, err
	}
	rest := set.WithoutObjects()
	o.found, o.members, o.listError, o.hasNode = nil, map[string]model.Key{}, rest.ListError, rest.HasNode
	o.noPods, o.reported = set.NoPods(), set.Reported()
	clusters := o.assemble(set)
	if c, found := set.Outside(o.namespace); found && len(o.Files) > 0 {
		r := health.Judge(c, judgement)
		o.outside = &r
	}
	if o.drain != "" {
		o.unrecognized = o.findUnrecognized(set, clusters)
	}
	clusters = slices.DeleteFunc(clusters, func(c model.Cluster) bool {
		if o.namespace == "" || c.Key.Namespace == o.namespace {
			for _, m := range c.Members {
				o.members[m.Name] = c.Key
			}
		}
		return !o.isClusterRequested(&c)
	})
	for i := range clusters {
		if o.check == nil {
			break
		}
		if err := o.check(&clusters[i]); err != nil {
			return nil, judgement, err
		}
	}
	if o.withLogs && !o.failingOnly && o.server != nil && o.drain == "" {
		o.skippedLogs = o.server.ReadReady(ctx, clusters)
	}
	if o.withLogs && o.server != nil && o.drain == "" {
		o.server.ReadStarts(ctx, clusters, judgement.Now)
	}
	if err := o.queryMembers(ctx, clusters, &judgement); err != nil {
		return nil, judgement, err
	}
	for i := range clusters {
		o.found = append(o.found, newFound(&clusters[i]))
	}
	o.warnings, o.problems = nil, set.Problems
	o.addWarnings(set.Problems)
	switch {
	case len(o.Files) > 0: // A denial in a report concerns another user.
	case o.live.isRequested():
		o.noteDenials(set.Problems, clusters)
	default: // One line says why a query that nobody has requested was denied.
		o.noteDenials(set.Problems, nil)
	}
	return clusters, judgement, nil
}

// addWarnings adds a warning for each problem. The warnings are printed unless the command defers them.
func (o *readOptions) addWarnings(problems []model.Problem) {
	for _, p := range problems {
		text := fmt.Sprintf("%s: %v", p.Subject, p.Err)
		if o.warnings = append(o.warnings, text); !o.deferWarnings {
			o.warn("%s", text)
		}
	}
}

// read reads the requested clusters and evaluates their health.
func (o *readOptions) read(ctx context.Context) ([]health.Report, error) {
	skipped := &skippedChecks{}
	if o.server != nil {
		o.server.Skipped = skipped
	}
	clusters, judgement, err := o.observe(ctx)
	if err != nil {
		return nil, err
	}
	o.addWarnings(skipped.problems)
	o.noteDenials(skipped.problems, nil)
	judgement.Connection = o.connection()
	if o.withController {
		o.addController(ctx, clusters, &judgement)
	}
	var reports []health.Report
	route := o.route()
	listArchives := sync.OnceValues(func() ([]model.Archive, bool) { return o.listArchivesForAdvice(ctx, clusters) })
	for i := range clusters {
		addRoute(&clusters[i], route)
		r := health.Judge(clusters[i], o.healthOptionsFor(clusters[i].Key, judgement))
		mayLackData := r.Verdict != verdict.Healthy || safety.HasNewClaim(&clusters[i], judgement.Now)
		if r.Verdict == verdict.Hibernated {
			// Without any PVC, only archives can show that the cluster has had data.
			hasNoClaim := r.Hibernation != nil && len(r.Hibernation.PodsWithClaim) == 0
			mayLackData = hasNoClaim || slices.ContainsFunc(r.Findings, func(f health.Finding) bool { return f.Code == finding.ClaimMissing })
		}
		// Archives explain any problem to doctor. For the other commands, archives matter only if they can change the verdict.
		showsNoFault := r.Verdict == verdict.Healthy || r.Verdict == verdict.Unknown
		isNeeded := o.withArchives || (showsNoFault && clusters[i].HasOnlyNewData(judgement.Now))
		if isNeeded && o.server != nil && mayLackData {
			var isComplete bool
			if clusters[i].Archives, isComplete = listArchives(); !isComplete && r.Verdict == verdict.Unhealthy {
				o.warn("PersistentVolumes cannot be listed, so the advice may overlook an archive. 'plan restore' also looks for archives")
			}
			r = health.Judge(clusters[i], o.healthOptionsFor(clusters[i].Key, judgement))
		}
		if o.withNextPod && o.server != nil && clusters[i].Set.Known() && advisesManualStop(r) {
			clusters[i].NextPod = o.tryNextPod(ctx, &clusters[i])
			r = health.Judge(clusters[i], o.healthOptionsFor(clusters[i].Key, judgement))
		}
		clusters[i].Members = nil // The report contains the members.
		// The verdict above considers all members. The selector only hides some of them.
		if !o.selector.Empty() {
			r.Members = slices.DeleteFunc(r.Members, func(m health.MemberReport) bool { return !o.selector.Matches(labels.Set(m.Labels)) })
			if len(r.Members) == 0 {
				continue
			}
		}
		reports = append(reports, r)
	}
	return reports, nil
}

// addController adds the state of the installed controller, if it can be read.
func (o *readOptions) addController(ctx context.Context, clusters []model.Cluster, j *health.Options) {
	if o.server == nil || len(clusters) == 0 {
		return
	}
	if c := o.controller(ctx); c != nil {
		j.ControllerDown, j.ControllerCure = c.Down, c.Cure
		if c.Host != "" {
			j.ControllerHost = facts.ControllerHost{Namespace: c.Namespace, ServiceAccount: c.ServiceAccount}
		}
		if c.Conflict != "" {
			o.warn("%s", c.Conflict)
		}
		for i := range clusters {
			clusters[i].ControllerSchema = c.SchemaVersion
		}
	}
}

// healthOptionsFor returns the options for evaluating a cluster. A cluster from a report is evaluated with the report's original options, unless
// --now is set.
func (o *readOptions) healthOptionsFor(key model.Key, j health.Options) health.Options {
	if r, ok := o.reported[key]; ok && o.At == "" {
		j.Now, j.FreshnessUnknown, j.Offline = r.Now, r.FreshnessUnknown, r.Offline
		j.ControllerDown, j.ControllerCure = r.ControllerDown, r.ControllerCure
	}
	return j
}

func (o *readOptions) readObjects(ctx context.Context) (*source.Set, health.Options, error) {
	if len(o.Files) > 0 {
		set, err := source.ReadFilesWith(ctx, o.Files, interruptible(ctx, o.In), source.FileOptions{
			Names: o.statefulSetNames(), Namespace: o.namespace, DefaultNamespace: cmp.Or(o.namespace, "default"), Keep: o.sink,
			Large: func() { debug.SetGCPercent(20) }, // By default, Go lets the heap grow to twice the size of the live data.
		})
		if err != nil {
			return nil, health.Options{}, err
		}
		j := health.Options{Now: o.now, Offline: true}
		if o.At == "" {
			known := false
			j.Now, known = set.Now()
			j.FreshnessUnknown = !known
		}
		return set, j, nil
	}
	if o.live.isWatched && o.live.querier != nil {
		// A watch allows much time for slow port-forwards, but must notice soon that the API server does not respond.
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, readTimeout+2*o.live.MemberTimeout)
		defer cancel()
	}
	sets := o.statefulSets()
	for _, names := range o.candidates {
		for _, name := range names {
			sets = append(sets, model.Key{Namespace: o.namespace, Kind: model.KindStatefulSet, Name: name})
		}
	}
	set, err := o.server.Read(ctx, source.ReadOptions{
		Namespace: o.namespace, StatefulSets: sets, Pods: o.allPods || o.live.isRequested(), Volumes: o.allPods,
		Causes: true, Logs: o.withLogs, Snapshots: true, Now: o.serverNow, Discover: o.needsDiscovery(), Others: o.drain != "", Hibernated: o.hibernated,
		Orphans: o.statefulSets(),
	})
	if kubeapi.Unreachable(err) {
		return nil, health.Options{}, fmt.Errorf("%w%s; if the API server is down because of etcd, query etcd directly: %s",
			err, kubeapi.Hint(err), advice.Plugin("status --endpoints https://HOST:2379"))
	}
	if err != nil {
		return nil, health.Options{}, fmt.Errorf("%w%s", err, kubeapi.Hint(err))
	}
	if o.allPods && o.withLogs && o.drain == "" {
		o.server.ReadSurroundings(ctx, set, o.namespace)
	}
	if o.drain != "" {
		if err := o.server.ReadDrain(ctx, set, o.namespace, o.drain); err != nil {
			return nil, health.Options{}, err
		}
	}
	return set, health.Options{Now: o.serverNow()}, nil
}

// warn prints a warning. If an argument is the error of a denied request, the command ends with advice for that permission.
func (f *Factory) warn(format string, a ...any) {
	f.printMessage(f.ErrOut, "warning: "+fmt.Sprintf(format, a...))
	for _, arg := range a {
		if err, is := arg.(error); is {
			f.noteDenial(err)
		}
	}
}

// interruptible returns a reader that fails when the context ends, even if the underlying reader blocks.
func interruptible(ctx context.Context, in io.Reader) io.Reader {
	r, w := io.Pipe()
	go func() {
		_, err := io.Copy(w, in)
		w.CloseWithError(err)
	}()
	context.AfterFunc(ctx, func() { w.CloseWithError(ctx.Err()) })
	return r
}

// unreadableMessages returns the messages of the Unreadable findings, for output that does not show findings.
func unreadableMessages(reports []health.Report) []string {
	var texts []string
	for _, r := range reports {
		for _, f := range r.Findings {
			if f.Code == finding.Unreadable {
				texts = append(texts, f.Message)
			}
		}
	}
	return texts
}

// warnUnreadable prints the Unreadable findings as warnings.
func (o *readOptions) warnUnreadable(reports []health.Report) {
	for _, text := range unreadableMessages(reports) {
		o.warn("%s", text)
	}
}

// noteUnverified prints a note if the health of a member is derived from its pod and Lease, which show no alarms, roles or replication.
// A Healthy cluster gets the note too, because the note says what that verdict does not prove.
func (o *readOptions) noteUnverified(reports []health.Report) {
	for _, r := range reports {
		for _, m := range r.Members {
			from := map[model.Source]string{model.SourcePod: "pods and Leases", model.SourceMemberLease: "Leases"}[m.Basis]
			if from != "" && m.Health == state.Healthy {
				fmt.Fprintln(o.ErrOut, "note: Health is derived from "+from+", which lag and do not show alarms.")
				return
			}
		}
	}
}

// noteFailedQuery says in one line what would help, for the first cluster that is Unknown only because no member could be queried.
func (o *readOptions) noteFailedQuery(reports []health.Report) {
	if i := slices.IndexFunc(reports, isOnlyUnanswered); i >= 0 {
		f := reports[i].Findings[0]
		o.printMessage(o.ErrOut, "note: "+f.Message+". Next, "+f.Advice)
	}
}

func isOnlyUnanswered(r health.Report) bool {
	return r.IsUnanswered && r.Verdict == verdict.Unknown && r.Reason == finding.MemberNotAsked
}

// printerOptions returns the printer options that all commands share.
func (o *readOptions) printerOptions() printer.StatusOptions {
	width, _ := screen.Size(o.Out)
	return printer.StatusOptions{Namespaces: o.hasSeveralNamespaces(), Color: screen.Color(o.Out), Width: width}
}
