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
	// ChunkSize is the number of objects in one response. 0: all.
	ChunkSize int64
	// Keep is given each object as it was read. It may be nil.
	Keep ObjectSink
	// cached allows answers from the server's cache, which can be some seconds old. Others can make it read all objects of a kind from its etcd.
	cached bool
}

// NewServer makes a Server. It sends nothing yet.
func NewServer(cfg *rest.Config) (*Server, error) {
	client, err := kubeapi.NewRawClient(cfg)
	if err != nil {
		return nil, err
	}
	return &Server{client: client, ChunkSize: 500}, nil
}

// MissingCRDError says that the server has neither the EtcdMember resource nor druid's Etcd.
type MissingCRDError struct{ Err error }

func (e *MissingCRDError) Error() string {
	return fmt.Sprintf("the server has no resource %s.%s and no etcds of etcd-druid: name a StatefulSet of etcd (sts/NAME, with --live), or install the resource with '%s', then '%s'",
		v1alpha1.EtcdMemberResource.Resource, v1alpha1.GroupName, advice.Plugin("crd install"), advice.Plugin("adopt CLUSTER"))
}

func (e *MissingCRDError) Unwrap() error { return e.Err }

// ReadOptions say what is read.
type ReadOptions struct {
	// Namespace to read. Empty: all.
	Namespace string
	// StatefulSets that the caller names as etcd clusters, even without an EtcdMember or Etcd.
	StatefulSets []model.Key
	// Discover requests all other clusters whose pods run etcd, too: StatefulSets, static pods, and pods of operators.
	Discover bool
	// Others requests the pods of discovered StatefulSets, too, if some are named.
	Others bool
	// Pods requests the pods and claims of all clusters. Without it they are read only for clusters whose members do
	// not all publish, where they add facts.
	Pods bool
	// Volumes requests the PersistentVolumes of the claims.
	Volumes bool
	// Hibernated requests a member for each claim of a cluster that is scaled to zero. It may have no EtcdMembers. It needs Pods.
	Hibernated bool
	// Causes requests what explains pods that are missing or not ready: their nodes, volumes and warnings.
	Causes bool
	// Logs also requests the ends of the logs of containers that fail or have restarted, and the warnings about their nodes. It needs Causes.
	Logs bool
	// Snapshots requests the CronJobs that save snapshots.
	Snapshots bool
	// Now returns the time that decides whether members publish. It is called after the API server has answered,
	// since its answer can be where the time is from.
	Now func() time.Time
}

// Read reads EtcdMembers, druid's Etcds, and what belongs to them. It fails if the server can't be reached, if the
// context ends, and if there are no clusters but a list that could have some can't be read. Everything else that
// can't be read is a problem of the Set.
func (c *Server) Read(ctx context.Context, o ReadOptions) (*Set, error) {
	s := &Set{podsRead: map[model.Key]bool{}, claimsRead: map[model.Key]bool{}}
	where := in(o.Namespace)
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
		// Pods take a second round trip, in which tasks are read only if there can be any.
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
	if o.Discover {
		pods = c.discover(ctx, o.Namespace)
	}
	membersErr := collect(s, members, &s.members)
	if lost(membersErr) {
		return nil, fmt.Errorf("can't list EtcdMembers%s: %w", where, membersErr)
	}
	etcdsErr := collect(s, etcds, &s.etcds)
	if lost(etcdsErr) {
		return nil, fmt.Errorf("can't list Etcds%s: %w", where, etcdsErr)
	}
	s.at = o.Now()
	// Without druid there are no Etcds, and without our resource no EtcdMembers. Both are normal.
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
		if s.statefulSets, err = sets.wait(); lost(err) {
			return nil, fmt.Errorf("can't list StatefulSets%s: %w", where, err)
		}
		if err := pods.add(s, &o); err != nil {
			return nil, err
		}
	}
	if len(s.members) == 0 && len(s.etcds) == 0 && len(o.StatefulSets) == 0 && len(s.pods) == 0 {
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
	if s.leases, err = leases.wait(); lost(err) {
		return nil, fmt.Errorf("can't list Leases%s: %w", where, err)
	} else if err != nil {
		s.leasesRead = false
		s.problem("Leases"+where, fmt.Errorf("can't be listed, so the heartbeats of members are unknown: %w", err))
	}
	if s.statefulSets, err = sets.wait(); lost(err) {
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
		ours = memberTasks() // tasks name EtcdMembers: without these, no task is unfinished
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
		// Without the right to read them, they are unknown, as without any.
		if err := collect(s, snapshots, &s.cronJobs); lost(err) {
			return nil, fmt.Errorf("can't list CronJobs%s: %w", where, err)
		}
	}
	pods.addProblems(s, where)
	return s, nil
}

// collectTasks adds EtcdMemberTasks and EtcdOpsTasks. Either list may be nil.
func (s *Set) collectTasks(ours, druids *listing, where string) error {
	if ours != nil {
		if err := collect(s, ours, &s.memberTasks); lost(err) {
			return fmt.Errorf("can't list EtcdMemberTasks%s: %w", where, err)
		} else if err != nil && !apierrors.IsNotFound(err) {
			s.problem("EtcdMemberTasks"+where, fmt.Errorf("can't be listed, so unfinished tasks are unknown: %w", err))
		}
	}
	if druids != nil {
		// Older versions of druid have no EtcdOpsTasks.
		if err := collect(s, druids, &s.tasks); lost(err) {
			return fmt.Errorf("can't list EtcdOpsTasks%s: %w", where, err)
		} else if err != nil && !apierrors.IsNotFound(err) {
			s.problem("EtcdOpsTasks"+where, fmt.Errorf("can't be listed, so druid's operations are unknown: %w", err))
		}
	}
	return nil
}

// lostError is the error of a request without an answer.
type lostError struct{ error }

func (e *lostError) Unwrap() error { return e.error }

// lost reports whether a list failed because the server did not answer, or because the context ended. Then nothing is
// known, unlike after an answer such as Forbidden.
func lost(err error) bool {
	var e *lostError
	return errors.As(err, &e) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

// quiet drops errors: the client also logs those that it returns, even of cancelled requests.
type quiet struct{ klog.LogSink }

// Init is not passed on: the sink is initialized, and other goroutines use it.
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

func in(namespace string) string {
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

// pages reads a list page by page. take processes a page and returns where the next one begins; "" is the end.
// client-go's pager would need decoded objects, and can't continue a list whose revision has expired.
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
			err = result.Error() // has the server's message, which Raw does not
			var status apierrors.APIStatus
			// The list took longer than the server keeps its revision. The server offers to continue at the current
			// one.
			if apierrors.IsResourceExpired(err) && errors.As(err, &status) && status.Status().Continue != "" {
				next = status.Status().Continue
				continue
			}
			if !errors.As(err, &status) {
				return &lostError{err}
			}
			// RBAC forbids a resource before the server finds that it has none.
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

// Lacks reports whether the server is known not to have a resource of our and etcd-druid's API group. Every user may ask that.
func (c *Server) Lacks(ctx context.Context, resource string) bool {
	read := func(path string, into any) bool {
		raw, err := c.client.Get().AbsPath(path).DoRaw(ctx)
		return err == nil && json.Unmarshal(raw, into) == nil
	}
	var resources metav1.APIResourceList
	if read("/"+apiDruid, &resources) && resources.GroupVersion != "" {
		return !slices.ContainsFunc(resources.APIResources, func(r metav1.APIResource) bool { return r.Name == resource })
	}
	// A 404 may be a gateway's, so only the list of groups proves that ours is missing.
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
