package controller

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// LeaderElectionID is the name of the Lease that the active controller replica holds.
const LeaderElectionID = core.InstalledName

// Leader election uses the same timing as the built-in Kubernetes controllers.
const (
	leaseDuration = 15 * time.Second
	renewDeadline = 10 * time.Second
	retryPeriod   = 2 * time.Second
)

// ManagerOptions are the options of the command's manager.
type ManagerOptions struct {
	// LeaderElection ensures that only one replica is active. LeaderElectionNamespace is the namespace of the Lease, and defaults to the
	// pod's namespace.
	LeaderElection          bool
	LeaderElectionNamespace string
	// MetricsAddress and ProbeAddress are the addresses for serving metrics and probes. The value "0" disables the server.
	MetricsAddress, ProbeAddress string
	// Namespaces lists the namespaces to watch. If the list is empty, all namespaces are watched.
	Namespaces []string
}

// NewManager returns a manager whose caches hold only what the reconcilers need. It has probes, but no reconcilers yet.
func NewManager(cfg *rest.Config, o ManagerOptions) (manager.Manager, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, v1alpha1.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, fmt.Errorf("making the controller's scheme: %w", err)
		}
	}
	mgr, err := manager.New(cfg, manager.Options{
		Scheme:                        scheme,
		LeaderElection:                o.LeaderElection,
		LeaderElectionID:              LeaderElectionID,
		LeaderElectionNamespace:       o.LeaderElectionNamespace,
		LeaderElectionReleaseOnCancel: true, // This is safe because the process exits when the manager stops.
		LeaseDuration:                 new(leaseDuration),
		RenewDeadline:                 new(renewDeadline),
		RetryPeriod:                   new(retryPeriod),
		Metrics:                       metricsserver.Options{BindAddress: o.MetricsAddress},
		HealthProbeBindAddress:        o.ProbeAddress,
		Cache:                         CacheOptions(o.Namespaces),
		NewCache:                      newCache,
		Client:                        ClientOptions(),
		Controller:                    config.Controller{RecoverPanic: new(true), SkipNameValidation: new(true)},
	})
	if core.IsNoKind(err) {
		return nil, fmt.Errorf("the API server does not know EtcdMembers and EtcdMemberTasks; install them first, for example with '%s': %w",
			advice.Plugin("crd install"), err)
	}
	if err != nil {
		return nil, fmt.Errorf("making the manager: %w", err)
	}
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return nil, err
	}
	return mgr, mgr.AddReadyzCheck("caches", func(r *http.Request) error { return checkCacheSynced(r.Context(), mgr.GetCache()) })
}

// newCache makes the manager's cache. With the informers of CacheOptions, Setup need not wait for a namespace that is forbidden.
func newCache(cfg *rest.Config, o cache.Options) (cache.Cache, error) {
	c, err := cache.New(cfg, o)
	if err != nil || o.NewInformer == nil {
		return c, err
	}
	return core.TolerantCache{Cache: c}, nil
}

// checkCacheSynced returns an error until the cache has synced. If a permission or a kind is missing, the cache never syncs, and no reconciler runs.
func checkCacheSynced(ctx context.Context, c cache.Cache) error {
	ctx, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
	defer cancel()
	if !c.WaitForCacheSync(ctx) {
		return errors.New("the caches have not synced yet. If this persists, check the controller's log for a kind that cannot be listed")
	}
	return nil
}
