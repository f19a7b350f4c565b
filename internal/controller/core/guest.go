package core

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	metadataclient "k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// The reconcilers share the manager and the cache of another operator, the host. They could harm the host in two ways:
//
//   - An informer that cannot sync blocks everything that waits for the cache: the leader election, the host's controllers, and
//     usually the host's readiness probe. Removing the informer does not end a wait that has begun.
//   - A runnable that returns an error ends the manager.
//
// The manager in this file prevents both.

// guestManager is the host's manager, as the reconcilers see it.
type guestManager struct {
	manager.Manager
	cache  *guestCache
	logger logr.Logger
	// hasFailed is true if a reconciler has stopped, or could not be set up. Only a restart of the host helps.
	hasFailed atomic.Bool
}

// newGuestManager wraps the host. namespaces lists the namespaces of the host's cache, and may be empty.
func newGuestManager(host manager.Manager, namespaces []string) (*guestManager, error) {
	api, err := metadataclient.NewForConfigAndClient(host.GetConfig(), host.GetHTTPClient())
	if err != nil {
		return nil, fmt.Errorf("making a client: %w", err)
	}
	return &guestManager{
		Manager: host, logger: host.GetLogger().WithName("etcdmember"),
		cache: &guestCache{Cache: host.GetCache(), host: host, api: api, namespaces: namespaces},
	}, nil
}

func (m *guestManager) GetCache() cache.Cache { return m.cache }

func (m *guestManager) Add(r manager.Runnable) error {
	return m.Manager.Add(&guestRunnable{Runnable: r, mgr: m})
}

// fail logs an error that has stopped reconcilers, and ends the renewal of the controller's record.
func (m *guestManager) fail(err error, message string) {
	m.hasFailed.Store(true)
	m.logger.Error(err, message)
}

// guestRunnable logs the error of a runnable instead of returning it.
type guestRunnable struct {
	manager.Runnable
	mgr *guestManager
}

func (r *guestRunnable) NeedLeaderElection() bool {
	elected, ok := r.Runnable.(manager.LeaderElectionRunnable)
	return !ok || elected.NeedLeaderElection()
}

func (r *guestRunnable) Start(ctx context.Context) error {
	if err := r.Runnable.Start(ctx); err != nil && ctx.Err() == nil {
		r.mgr.fail(err, "A reconciler has stopped; restart the operator")
	}
	return nil
}

// guestCache adds an informer to the host's cache only if the informer can sync. The reconcilers list only kinds that they also watch, so List
// needs no check.
type guestCache struct {
	cache.Cache
	host manager.Manager
	api  metadataclient.Interface
	// namespaces lists the namespaces of the cache. If the list is empty, the cache is inspected instead.
	namespaces []string
	// synced has the kinds whose informers were checked and have synced. Such an informer stays synced if a permission is withdrawn.
	synced sync.Map
}

func (c *guestCache) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if err := c.ensureSynced(ctx, o); err != nil {
		return err
	}
	return c.Cache.Get(ctx, key, o, opts...)
}

func (c *guestCache) GetInformer(ctx context.Context, o client.Object, opts ...cache.InformerGetOption) (cache.Informer, error) {
	if err := c.ensureSynced(ctx, o); err != nil {
		return nil, err
	}
	return c.Cache.GetInformer(ctx, o, opts...)
}

// WaitForCacheSync does not wait for the host's informers. GetInformer has waited for ours.
func (*guestCache) WaitForCacheSync(context.Context) bool { return true }

// ensureSynced starts the informer of a kind and waits for it, unless the kind is missing or denied.
func (c *guestCache) ensureSynced(ctx context.Context, o client.Object) error {
	kind, err := apiutil.GVKForObject(o, c.host.GetScheme())
	if err != nil {
		return err
	}
	if _, isSynced := c.synced.Load(kind); isSynced {
		return nil
	}
	if err := c.checkAccess(ctx, kind); err != nil {
		return err
	}
	if _, err := c.Cache.GetInformer(ctx, o); err != nil {
		return err
	}
	c.synced.Store(kind, true)
	return nil
}

// checkAccess makes the requests that an informer would make: a list and a watch in each namespace of the cache.
func (c *guestCache) checkAccess(ctx context.Context, kind schema.GroupVersionKind) error {
	mapping, err := c.host.GetRESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return err
	}
	namespaces := c.namespaces
	if len(namespaces) == 0 {
		namespaces = requiredNamespaces(c.Cache, kind)
	}
	for _, namespace := range namespaces {
		objects := c.api.Resource(mapping.Resource).Namespace(namespace)
		list, err := objects.List(ctx, metav1.ListOptions{Limit: 1})
		if err != nil {
			return err
		}
		watch, err := objects.Watch(ctx, metav1.ListOptions{ResourceVersion: list.ResourceVersion})
		if err != nil {
			return err
		}
		watch.Stop()
	}
	return nil
}
