package source

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Server reads from a Kubernetes API server.
type Server struct {
	client rest.Interface
	// ChunkSize is the maximum number of objects in one response. The value 0 disables chunking.
	ChunkSize int64
	// Keep receives each unmodified object. Keep may be nil.
	Keep ObjectSink
	// Skipped receives the optional reads that the user lacks permission for. Skipped may be nil.
	Skipped SkipSink
	// cached allows responses from the API server's cache, which can be a few seconds old. An uncached request can make the API server read
	// all objects of a kind from storage.
	cached bool
}

// SkipSink receives a problem for each check that cannot run without a permission. Skip may be called concurrently.
type SkipSink interface {
	Skip(model.Problem)
}

// skipIfDenied reports that a check is skipped, if err is the denial of the read that the check needs.
func (c *Server) skipIfDenied(err error, objects, namespace, check string) {
	if c.Skipped != nil && apierrors.IsForbidden(err) {
		c.Skipped.Skip(model.Problem{Subject: objects + namespaceSuffix(namespace), Err: fmt.Errorf("can't be read, so the check for %s is skipped: %w", check, err)})
	}
}

// NewServer returns a Server without sending any request.
func NewServer(cfg *rest.Config) (*Server, error) {
	client, err := kubeapi.NewRawClient(cfg)
	if err != nil {
		return nil, err
	}
	return &Server{client: client, ChunkSize: 500}, nil
}

// MissingCRDError means that the API server has neither the EtcdMember resource nor etcd-druid's Etcd resource.
type MissingCRDError struct{ Err error }

func (e *MissingCRDError) Error() string {
	return fmt.Sprintf("the server has no resource %s.%s and no etcds of etcd-druid. Name a StatefulSet that runs etcd (sts/NAME), or "+
		"install the resource with '%s', then '%s'",
		v1alpha1.EtcdMemberResource.Resource, v1alpha1.GroupName, advice.Plugin("crd install"), advice.Plugin("adopt CLUSTER"))
}

func (e *MissingCRDError) Unwrap() error { return e.Err }

// ReadOptions select what is read.
type ReadOptions struct {
	// Namespace is the namespace to read, or empty for all namespaces.
	Namespace string
	// StatefulSets lists StatefulSets to treat as etcd clusters, even without an EtcdMember or an Etcd.
	StatefulSets []model.Key
	// Orphans lists StatefulSets whose pods are searched by name if no cluster or member has that name. Such pods remain after a
	// StatefulSet is deleted with --cascade=orphan. Each key must also be in StatefulSets.
	Orphans []model.Key
	// Discover requests all other clusters whose pods run etcd, too: StatefulSets, static pods, and pods of operators.
	Discover bool
	// Others requests the pods of discovered StatefulSets even if StatefulSets is not empty.
	Others bool
	// Pods requests the pods and PVCs of all clusters. Otherwise these objects are read only where they add facts, such as for clusters in
	// which some member does not publish a status.
	Pods bool
	// Volumes requests the PersistentVolumes of the PVCs.
	Volumes bool
	// Hibernated derives the members of a cluster that is scaled to zero from the PVCs, because such a cluster may have no EtcdMembers.
	// This option requires Pods.
	Hibernated bool
	// Causes requests the nodes, volumes and warnings that explain missing or unready pods.
	Causes bool
	// Logs requests the last log lines of failing or restarted containers, and the warnings about their nodes. This option requires Causes.
	Logs bool
	// Snapshots requests the CronJobs that save snapshots, and the results of their Jobs.
	Snapshots bool
	// Now returns the current time, which determines whether members are still publishing. Now is called after the API server has
	// responded, because the time can come from that response.
	Now func() time.Time
}

// Read reads EtcdMembers, etcd-druid's Etcds, and related objects. Read fails if the server is unreachable or the context ends. Read also
// fails if no cluster was found, and a list that could contain clusters was unreadable. All other failures are reported in Set.Problems.
func (c *Server) Read(ctx context.Context, o ReadOptions) (*Set, error) {
	s := &Set{podsRead: map[model.Key]bool{}, claimsRead: map[model.Key]bool{}}
	where := namespaceSuffix(o.Namespace)
	// All lists are read at the same time. If there are no members, the others are cancelled.
	ctx, cancel := context.WithCancel(klog.NewContext(ctx, klog.New(quiet{klog.FromContext(ctx).GetSink()})))
	defer cancel()
	members := c.list(ctx, apiDruid, o.Namespace, "etcdmembers", "")
	etcds := c.list(ctx, apiDruid, o.Namespace, "etcds", "")
	tasks := sync.OnceValue(func() *listing { return c.list(ctx, apiDruid, o.Namespace, "etcdopstasks", "") })
	memberTasks := sync.OnceValue(func() *listing {
		return c.list(ctx, apiDruid, o.Namespace, v1alpha1.EtcdMemberTaskResource.Resource, "")
	})
	if !o.Pods {
		// List tasks now. With o.Pods, a second round trip is needed anyway, and tasks are listed then only if any can exist.
		tasks()
		memberTasks()
	}
	leases := c.listLeases(ctx, o.Namespace, fmt.Sprintf("%s in (%s,%s,%s)", v1alpha1.LabelComponent, v1alpha1.ComponentHeartbeat, componentMemberLease, componentSnapshotLease))
	sets := c.listStatefulSets(ctx, o.Namespace)
	var snapshots *listing
	if o.Snapshots {
		snapshots = c.listCronJobs(ctx, o.Namespace)
	}
	s.hibernated = o.Hibernated
	var pods *discovery
	var etcdClusters *listing
	if o.Discover {
		etcdClusters = c.list(ctx, apiOperator, o.Namespace, resourceEtcdClusters, "")
		pods = c.discover(ctx, o.Namespace, standalonePodSelectors)
	}
	membersErr := collect(s, members, &s.members)
	if isNoResponse(membersErr) {
		return nil, fmt.Errorf("can't list EtcdMembers%s: %w", where, membersErr)
	}
	etcdsErr := collect(s, etcds, &s.etcds)
	if isNoResponse(etcdsErr) {
		return nil, fmt.Errorf("can't list Etcds%s: %w", where, etcdsErr)
	}
	s.at = o.Now()
	// NotFound is normal, because either CustomResourceDefinition may not be installed.
	if membersErr != nil && !apierrors.IsNotFound(membersErr) {
		s.unlist(kindEtcdMember, fmt.Errorf("can't list EtcdMembers%s: %w", where, membersErr))
		s.problem("EtcdMembers"+where, fmt.Errorf("can't be listed, so the published status of members is unknown: %w", membersErr))
	}
	workloads := true
	if etcdsErr != nil && !apierrors.IsNotFound(etcdsErr) {
		workloads = false
		s.unlist(string(model.KindEtcd), fmt.Errorf("can't list Etcds%s: %w", where, etcdsErr))
		s.problem("Etcds"+where, fmt.Errorf("can't be listed, so druid's status and the desired number of members are unknown: %w", etcdsErr))
	}
	if o.Discover {
		var err error
		if s.statefulSets, err = sets.wait(); isNoResponse(err) {
			return nil, fmt.Errorf("can't list StatefulSets%s: %w", where, err)
		}
		s.setsRead = err == nil
		if err := pods.add(s, &o); err != nil {
			return nil, err
		}
		if err := c.collectEtcdClusters(ctx, s, etcdClusters, o.Namespace); err != nil {
			return nil, err
		}
		if err := c.discoverAdopted(ctx, s, o.Namespace); err != nil {
			return nil, err
		}
	}
	if len(s.members)+len(s.etcds)+len(o.StatefulSets)+len(s.pods)+len(s.etcdClusters) == 0 {
		switch {
		case len(s.unlisted) > 0: // it is unknown whether there are clusters
			return nil, s.unlisted[0].err
		case membersErr != nil && etcdsErr != nil:
			return nil, &MissingCRDError{Err: membersErr}
		}
		pods.addProblems(s, where)
		return s, nil
	}
	s.leasesRead, s.workloadsRead = true, workloads
	var err error
	if s.leases, err = leases.wait(); isNoResponse(err) {
		return nil, fmt.Errorf("can't list Leases%s: %w", where, err)
	} else if err != nil {
		s.leasesRead = false
		s.problem("Leases"+where, fmt.Errorf("can't be listed, so the heartbeats of members are unknown: %w", err))
	}
	if s.statefulSets, err = sets.wait(); isNoResponse(err) {
		return nil, fmt.Errorf("can't list StatefulSets%s: %w", where, err)
	} else if err != nil {
		s.workloadsRead = false
		s.unlist(string(model.KindStatefulSet), fmt.Errorf("can't list StatefulSets%s: %w", where, err))
		s.problem("StatefulSets"+where, fmt.Errorf("can't be listed, so the desired number of members is unknown: %w", err))
	}
	if len(s.members) == 0 && len(s.etcds) == 0 && len(s.statefulSets) == 0 && len(s.unlisted) > 0 {
		return nil, s.unlisted[0].err
	}
	s.completeDeclarations(ctx)
	var ours, druids *listing
	if len(s.members) > 0 {
		ours = memberTasks() // Tasks refer to EtcdMembers, so only this case can have unfinished tasks.
	}
	if len(s.etcds) > 0 {
		druids = tasks()
	}
	if err := c.readPods(ctx, s, o); err != nil {
		return nil, err
	}
	if err := s.collectTasks(ours, druids, where); err != nil {
		return nil, err
	}
	if snapshots != nil {
		err := collect(s, snapshots, &s.cronJobs)
		if isNoResponse(err) {
			return nil, fmt.Errorf("can't list CronJobs%s: %w", where, err)
		}
		c.skipIfDenied(err, "CronJobs", o.Namespace, "late snapshots")
		if err := c.readSnapshotPods(ctx, s, o); err != nil {
			return nil, err
		}
		if o.Logs {
			c.readFailedJobs(ctx, s)
		}
	}
	pods.addProblems(s, where)
	return s, nil
}

// collectTasks adds EtcdMemberTasks and EtcdOpsTasks. Either list may be nil.
func (s *Set) collectTasks(ours, druids *listing, where string) error {
	if ours != nil {
		if err := collect(s, ours, &s.memberTasks); isNoResponse(err) {
			return fmt.Errorf("can't list EtcdMemberTasks%s: %w", where, err)
		} else if err != nil && !apierrors.IsNotFound(err) {
			s.problem("EtcdMemberTasks"+where, fmt.Errorf("can't be listed, so unfinished tasks are unknown: %w", err))
		}
	}
	if druids != nil {
		// Older versions of druid have no EtcdOpsTasks.
		if err := collect(s, druids, &s.tasks); isNoResponse(err) {
			return fmt.Errorf("can't list EtcdOpsTasks%s: %w", where, err)
		} else if err != nil && !apierrors.IsNotFound(err) {
			s.problem("EtcdOpsTasks"+where, fmt.Errorf("can't be listed, so druid's operations are unknown: %w", err))
		}
	}
	return nil
}

// noResponseError is the error of a request that got no response.
type noResponseError struct{ error }

func (e *noResponseError) Unwrap() error { return e.error }

// isNoResponse reports whether a request failed because the server did not respond or the context ended. Unlike a response such as Forbidden, such
// a failure provides no information.
func isNoResponse(err error) bool {
	return errors.As(err, new(*noResponseError)) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

// quiet is a log sink that drops errors. client-go logs errors in addition to returning them, even for cancelled requests.
type quiet struct{ klog.LogSink }

// Init does nothing, because the wrapped sink is already initialized and is in use by other goroutines.
func (quiet) Init(klog.RuntimeInfo) {}

func (quiet) Error(error, string, ...any) {}

func (q quiet) WithValues(values ...any) klog.LogSink { return quiet{q.LogSink.WithValues(values...)} }

func (q quiet) WithName(name string) klog.LogSink { return quiet{q.LogSink.WithName(name)} }

const (
	apiCore         = "api/v1"
	apiDruid        = "apis/druid.gardener.cloud/v1alpha1"
	apiCoordination = "apis/coordination.k8s.io/v1"
	apiApps         = "apis/apps/v1"
)

func namespaceSuffix(namespace string) string {
	if namespace == "" {
		return " in all namespaces"
	}
	return " in namespace " + namespace
}

// listing is a list that is being read.
type listing struct {
	name  string
	items chan json.RawMessage
	err   error
}

// list begins to read a list. Chunks are decoded while the next one is being read.
func (c *Server) list(ctx context.Context, prefix, namespace, resource, selector string) *listing {
	l := &listing{name: resource, items: make(chan json.RawMessage, 64)}
	go func() {
		defer close(l.items)
		l.err = c.chunks(ctx, prefix, namespace, resource, selector, l.items)
	}()
	return l
}

func (c *Server) chunks(ctx context.Context, prefix, namespace, resource, selector string, items chan<- json.RawMessage) error {
	return c.pages(ctx, prefix, namespace, resource, selector, "application/json", func(raw []byte) (string, error) {
		c.keep(raw)
		var page struct {
			Metadata struct {
				Continue string `json:"continue"`
			} `json:"metadata"`
			Items []json.RawMessage `json:"items"`
		}
		if err := json.Unmarshal(raw, &page); err != nil {
			return "", fmt.Errorf("the server's list of %s is not JSON: %w", resource, err)
		}
		for _, item := range page.Items {
			select {
			case items <- item:
			case <-ctx.Done():
				return "", ctx.Err()
			}
		}
		return page.Metadata.Continue, nil
	})
}

// pages reads a list page by page. take processes a page and returns the continue token, which is empty after the last page. client-go's
// pager is not used, because the pager needs decoded objects, and cannot continue a list whose revision has expired.
func (c *Server) pages(ctx context.Context, prefix, namespace, resource, selector, accept string, take func(raw []byte) (next string, err error)) error {
	next := ""
	for {
		request := c.client.Get().AbsPath("/"+prefix).NamespaceIfScoped(namespace, namespace != "").Resource(resource).SetHeader("Accept", accept)
		for name, value := range map[string]string{"labelSelector": selector, "limit": strconv.FormatInt(c.ChunkSize, 10), "continue": next} {
			if value != "" && value != "0" {
				request.Param(name, value)
			}
		}
		if c.cached {
			request.Param("resourceVersion", "0")
		}
		result := request.Do(ctx)
		raw, err := result.Raw()
		if err != nil {
			err = result.Error() // Unlike the error from Raw, this error has the server's message.
			var status apierrors.APIStatus
			// The list's revision has expired. The server offers a token that continues at the current revision.
			if apierrors.IsResourceExpired(err) && errors.As(err, &status) && status.Status().Continue != "" {
				next = status.Status().Continue
				continue
			}
			if !errors.As(err, &status) {
				return &noResponseError{err}
			}
			// The server checks RBAC first, and so returns Forbidden even for a resource that is not installed.
			if prefix == apiDruid && apierrors.IsForbidden(err) && c.Lacks(ctx, resource) {
				return apierrors.NewNotFound(v1alpha1.GroupVersion.WithResource(resource).GroupResource(), "")
			}
			return err
		}
		if next, err = take(raw); err != nil || next == "" {
			return err
		}
	}
}

// Lacks reports whether a resource of the group druid.gardener.cloud is known not to be installed. The check uses API discovery, which
// every user can access.
func (c *Server) Lacks(ctx context.Context, resource string) bool {
	read := func(path string, into any) bool {
		raw, err := c.client.Get().AbsPath(path).DoRaw(ctx)
		return err == nil && json.Unmarshal(raw, into) == nil
	}
	var resources metav1.APIResourceList
	if read("/"+apiDruid, &resources) && resources.GroupVersion != "" {
		return !slices.ContainsFunc(resources.APIResources, func(r metav1.APIResource) bool { return r.Name == resource })
	}
	// A 404 could come from a gateway, so only the list of groups proves that the group is missing.
	var groups metav1.APIGroupList
	return read("/apis", &groups) && len(groups.Groups) > 0 &&
		!slices.ContainsFunc(groups.Groups, func(g metav1.APIGroup) bool { return g.Name == v1alpha1.GroupName })
}

// collect decodes a list completely.
func collect[T any](s *Set, l *listing, to *[]T) error {
	for raw := range l.items {
		add(s, to, raw, l.name)
	}
	return l.err
}
