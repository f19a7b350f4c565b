// Package reading reads and evaluates the clusters that a command names, from the API server, from files or from the members. It also
// completes names in the shell.
package reading

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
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
	// Found are the clusters that were read, before --selector applies.
	Found []sharedflags.FoundCluster
	// Members maps each member's name to the member's cluster. The map is used to detect that the user passed a member instead of a
	// cluster.
	Members map[string]model.Key
	// ListError returns the error that may have hidden a cluster of the given kind. A nil result means that all such clusters were found.
	ListError func(model.Kind) error
	// HasNode reports whether a node exists.
	HasNode func(name string) (exists, known bool)
	// Unrecognized describes the pods on the node of --drain that may run etcd, but belong to no known cluster.
	Unrecognized []string
	// Reported contains the clusters that were read from reports. These clusters are evaluated as of the time of their report.
	Reported map[model.Key]source.Reported
	// Problems lists the read errors that do not belong to a specific cluster.
	Problems []model.Problem
	// Outside is an etcd that appears in the files but does not run in any pod, or nil if there is none.
	Outside *health.Report
	// NoPods is true if the files contain no pods at all.
	NoPods bool
	// SkippedLogs is the number of ready pods whose logs were not read because of the limit.
	SkippedLogs int
	// Warnings describe what could not be read.
	Warnings []string
}

// Observe reads the requested clusters and queries their members if necessary. It prints warnings for what could not be read.
func (o *Reader) Observe(ctx context.Context) ([]model.Cluster, health.Options, error) {
	if o.Live.Hash {
		return o.observeWithHashes(ctx)
	}
	return o.observeOnce(ctx)
}

func (o *Reader) observeOnce(ctx context.Context) ([]model.Cluster, health.Options, error) {
	if o.Live.Direct != nil {
		return o.observeEndpoints(ctx)
	}
	set, judgement, err := o.readObjects(ctx)
	if err != nil {
		o.NoteDenial(err)
		return nil, judgement, err
	}
	rest := set.WithoutObjects()
	o.Found, o.Members, o.ListError, o.HasNode = nil, map[string]model.Key{}, rest.ListError, rest.HasNode
	o.NoPods, o.Reported = set.NoPods(), set.Reported()
	clusters := o.assemble(set)
	if c, found := set.Outside(o.InNamespace); found && len(o.Files) > 0 {
		r := health.Judge(c, judgement)
		o.Outside = &r
	}
	if o.Drain != "" {
		o.Unrecognized = o.findUnrecognized(set, clusters)
	}
	clusters = slices.DeleteFunc(clusters, func(c model.Cluster) bool {
		if o.InNamespace == "" || c.Key.Namespace == o.InNamespace {
			for _, m := range c.Members {
				o.Members[m.Name] = c.Key
			}
		}
		return !o.isClusterRequested(&c)
	})
	for i := range clusters {
		if o.Check == nil {
			break
		}
		if err := o.Check(&clusters[i]); err != nil {
			return nil, judgement, err
		}
	}
	if o.WithLogs && !o.FailingOnly && o.Server != nil && o.Drain == "" {
		o.SkippedLogs = o.Server.ReadReady(ctx, clusters)
	}
	if o.WithLogs && o.Server != nil && o.Drain == "" {
		o.Server.ReadStarts(ctx, clusters, judgement.Now)
	}
	if err := o.QueryMembers(ctx, clusters, &judgement); err != nil {
		return nil, judgement, err
	}
	for i := range clusters {
		o.Found = append(o.Found, sharedflags.NewFound(&clusters[i]))
	}
	o.Warnings, o.Problems = nil, set.Problems
	o.addWarnings(set.Problems)
	switch {
	case len(o.Files) > 0: // A denial in a report concerns another user.
	case o.Live.IsRequested():
		o.NoteDenials(set.Problems, clusters)
	default: // One line says why a query that nobody has requested was denied.
		o.NoteDenials(set.Problems, nil)
	}
	return clusters, judgement, nil
}

// addWarnings adds a warning for each problem. The warnings are printed unless the command defers them.
func (o *Reader) addWarnings(problems []model.Problem) {
	for _, p := range problems {
		text := fmt.Sprintf("%s: %v", p.Subject, p.Err)
		if o.Warnings = append(o.Warnings, text); !o.DeferWarnings {
			o.Warn("%s", text)
		}
	}
}

// Read reads the requested clusters and evaluates their health.
func (o *Reader) Read(ctx context.Context) ([]health.Report, error) {
	skipped := &invocation.SkippedChecks{}
	if o.Server != nil {
		o.Server.Skipped = skipped
	}
	clusters, judgement, err := o.Observe(ctx)
	if err != nil {
		return nil, err
	}
	o.addWarnings(skipped.Problems)
	o.NoteDenials(skipped.Problems, nil)
	judgement.Connection = o.connection()
	if o.WithController {
		o.AddController(ctx, clusters, &judgement)
	}
	var reports []health.Report
	route := o.Route()
	listArchives := sync.OnceValues(func() ([]model.Archive, bool) { return o.listArchivesForAdvice(ctx, clusters) })
	for i := range clusters {
		invocation.AddRoute(&clusters[i], route)
		r := health.Judge(clusters[i], o.healthOptionsFor(clusters[i].Key, judgement))
		mayLackData := r.Verdict != verdict.Healthy || safety.HasNewClaim(&clusters[i], judgement.Now)
		if r.Verdict == verdict.Hibernated {
			// Without any PVC, only archives can show that the cluster has had data.
			hasNoClaim := r.Hibernation != nil && len(r.Hibernation.PodsWithClaim) == 0
			mayLackData = hasNoClaim || slices.ContainsFunc(r.Findings, func(f health.Finding) bool { return f.Code == finding.ClaimMissing })
		}
		// Archives explain any problem to doctor. For the other commands, archives matter only if they can change the verdict.
		showsNoFault := r.Verdict == verdict.Healthy || r.Verdict == verdict.Unknown
		isNeeded := o.WithArchives || (showsNoFault && clusters[i].HasOnlyNewData(judgement.Now))
		if isNeeded && o.Server != nil && mayLackData {
			var isComplete bool
			if clusters[i].Archives, isComplete = listArchives(); !isComplete && r.Verdict == verdict.Unhealthy {
				o.Warn("PersistentVolumes cannot be listed, so the advice may overlook an archive. 'plan restore' also looks for archives")
			}
			r = health.Judge(clusters[i], o.healthOptionsFor(clusters[i].Key, judgement))
		}
		if o.WithNextPod && o.Server != nil && clusters[i].Set.Known() && r.StartsPods {
			clusters[i].NextPod = o.tryNextPod(ctx, &clusters[i], r.StoppedByHand)
			r = health.Judge(clusters[i], o.healthOptionsFor(clusters[i].Key, judgement))
		}
		if o.TryAdvised != nil && o.Server != nil && !o.AllNamespaces && len(clusters) == 1 {
			r = o.tryNextStep(ctx, clusters[i], r, judgement)
		}
		clusters[i].Members = nil // The report contains the members.
		// The verdict above considers all members. The selector only hides some of them.
		if !o.ParsedSelector.Empty() {
			r.Members = slices.DeleteFunc(r.Members, func(m health.MemberReport) bool { return !o.ParsedSelector.Matches(labels.Set(m.Labels)) })
			if len(r.Members) == 0 {
				continue
			}
		}
		reports = append(reports, r)
	}
	return reports, nil
}

// AddController adds the state of the installed controller, if it can be read.
func (o *Reader) AddController(ctx context.Context, clusters []model.Cluster, j *health.Options) {
	if o.Server == nil || len(clusters) == 0 {
		return
	}
	if c := o.Controller(ctx); c != nil {
		j.ControllerDown, j.ControllerCure = c.Down, c.Cure
		if c.Host != "" {
			j.ControllerHost = facts.ControllerHost{Namespace: c.Namespace, ServiceAccount: c.ServiceAccount}
		}
		if c.Conflict != "" {
			o.Warn("%s", c.Conflict)
		}
		for i := range clusters {
			clusters[i].ControllerSchema = c.SchemaVersion
		}
	}
}

// healthOptionsFor returns the options for evaluating a cluster. A cluster from a report is evaluated with the report's original options, unless
// --now is set.
func (o *Reader) healthOptionsFor(key model.Key, j health.Options) health.Options {
	if r, ok := o.Reported[key]; ok && o.At == "" {
		j.Now, j.FreshnessUnknown, j.Offline = r.Now, r.FreshnessUnknown, r.Offline
		j.ControllerDown, j.ControllerCure = r.ControllerDown, r.ControllerCure
	}
	return j
}

func (o *Reader) readObjects(ctx context.Context) (*source.Set, health.Options, error) {
	if len(o.Files) > 0 {
		set, err := source.ReadFilesWith(ctx, o.Files, Interruptible(ctx, o.In), source.FileOptions{
			Names: o.statefulSetNames(), Namespace: o.InNamespace, DefaultNamespace: cmp.Or(o.InNamespace, "default"), Keep: o.Sink,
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
	if o.Live.IsWatched && o.Live.Querier != nil {
		// A watch allows much time for slow port-forwards, but must notice soon that the API server does not respond.
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, invocation.ReadTimeout+2*o.Live.MemberTimeout)
		defer cancel()
	}
	sets := o.statefulSets()
	for _, names := range o.Candidates {
		for _, name := range names {
			sets = append(sets, model.Key{Namespace: o.InNamespace, Kind: model.KindStatefulSet, Name: name})
		}
	}
	set, err := o.Server.Read(ctx, source.ReadOptions{
		Namespace: o.InNamespace, StatefulSets: sets, Pods: o.AllPods || o.Live.IsRequested(), Volumes: o.AllPods,
		Causes: true, Logs: o.WithLogs, Snapshots: true, Now: o.ServerNow, Discover: o.needsDiscovery(), Others: o.Drain != "", Hibernated: o.Hibernated,
		Orphans: o.statefulSets(),
	})
	if kubeapi.Unreachable(err) {
		return nil, health.Options{}, fmt.Errorf("%w%s; if the API server is down because of etcd, query etcd directly: %s",
			err, kubeapi.Hint(err), advice.Plugin("status --endpoints https://HOST:2379"))
	}
	if err != nil {
		return nil, health.Options{}, fmt.Errorf("%w%s", err, kubeapi.Hint(err))
	}
	if o.AllPods && o.WithLogs && o.Drain == "" {
		o.Server.ReadSurroundings(ctx, set, o.InNamespace)
	}
	if o.Drain != "" {
		if err := o.Server.ReadDrain(ctx, set, o.InNamespace, o.Drain); err != nil {
			return nil, health.Options{}, err
		}
	}
	return set, health.Options{Now: o.ServerNow()}, nil
}

// Interruptible returns a reader that fails when the context ends, even if the underlying reader blocks.
func Interruptible(ctx context.Context, in io.Reader) io.Reader {
	r, w := io.Pipe()
	go func() {
		_, err := io.Copy(w, in)
		w.CloseWithError(err)
	}()
	context.AfterFunc(ctx, func() { w.CloseWithError(ctx.Err()) })
	return r
}

// UnreadableMessages returns the messages of the Unreadable findings, for output that does not show findings.
func UnreadableMessages(reports []health.Report) []string {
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

// WarnUnreadable prints the Unreadable findings as warnings.
func (o *Reader) WarnUnreadable(reports []health.Report) {
	for _, text := range UnreadableMessages(reports) {
		o.Warn("%s", text)
	}
}

// NoteUnverified prints a note if the health of a member is derived from its pod and Lease, which show no alarms, roles or replication.
// A Healthy cluster gets the note too, because the note says what that verdict does not prove.
func (o *Reader) NoteUnverified(reports []health.Report) {
	for _, r := range reports {
		for _, m := range r.Members {
			from := map[model.Source]string{model.SourcePod: "pods and Leases", model.SourceMemberLease: "Leases"}[m.Basis]
			if from != "" && m.Health == tally.Healthy {
				fmt.Fprintln(o.ErrOut, "note: Health is derived from "+from+", which lag and do not show alarms.")
				return
			}
		}
	}
}

// NoteFailedQuery says in one line what would help, for the first cluster that is Unknown only because no member could be queried.
func (o *Reader) NoteFailedQuery(reports []health.Report) {
	if i := slices.IndexFunc(reports, IsOnlyUnanswered); i >= 0 {
		f := reports[i].Findings[0]
		o.PrintMessage(o.ErrOut, "note: "+f.Message+". Next, "+f.Advice)
	}
}

func IsOnlyUnanswered(r health.Report) bool {
	return r.IsUnanswered && r.Verdict == verdict.Unknown && r.Reason == finding.MemberNotAsked
}

// PrinterOptions returns the printer options that all commands share.
func (o *Reader) PrinterOptions() printer.StatusOptions {
	width, _ := screen.Size(o.Out)
	return printer.StatusOptions{Namespaces: o.HasSeveralNamespaces(), Color: screen.Color(o.Out), Width: width}
}

// archivesForAdviceTimeout limits how long a list of all volumes may delay a diagnosis.
const archivesForAdviceTimeout = 5 * time.Second

// listArchivesForAdvice returns the archives that the user can see, and whether that list is complete.
func (o *Reader) listArchivesForAdvice(ctx context.Context, clusters []model.Cluster) (_ []model.Archive, isComplete bool) {
	ctx, cancel := context.WithTimeout(ctx, archivesForAdviceTimeout)
	defer cancel()
	all, problems, err := o.Server.Archives(ctx, o.InNamespace, clusters)
	return all, err == nil && source.AreVolumesListed(problems)
}
