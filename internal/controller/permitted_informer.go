package controller

import (
	"context"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"
)

// This file provides informers that keep working while their namespace is forbidden. A controller that is limited to namespaces has no
// permissions in a namespace that is missing or was recreated. An ordinary informer would then never sync, and the controller would work nowhere.

// retryInterval is the time between two requests for a forbidden list.
const retryInterval = 5 * time.Second

// newPermittedInformer is like cache.NewSharedIndexInformer, but the informer is empty while listing is forbidden. When the permission is granted, the
// objects appear as they would in a cache that was stale.
func newPermittedInformer(objects cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers) cache.SharedIndexInformer {
	s := &permittedSource{objects: cache.ToListerWatcherWithContext(objects)}
	return cache.NewSharedIndexInformer(&cache.ListWatch{ListWithContextFunc: s.list, WatchFuncWithContext: s.watch}, example, resync, indexers)
}

type permittedSource struct {
	objects cache.ListerWatcherWithContext
	// isForbidden is true if the latest list was forbidden.
	isForbidden atomic.Bool
}

func (s *permittedSource) list(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
	list, err := s.objects.ListWithContext(ctx, options)
	s.isForbidden.Store(apierrors.IsForbidden(err))
	if !apierrors.IsForbidden(err) {
		return list, err
	}
	klog.FromContext(ctx).Info("Ignoring these objects until they can be listed. If their namespace exists, repeat the installation", "why", err.Error())
	return &metav1.List{}, nil
}

func (s *permittedSource) watch(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	if !s.isForbidden.Swap(false) {
		return s.objects.WatchWithContext(ctx, options)
	}
	// The wait fails only if the informer stops, which the informer notices anyway.
	_ = wait.PollUntilContextCancel(ctx, retryInterval, false, func(ctx context.Context) (bool, error) {
		_, err := s.objects.ListWithContext(ctx, metav1.ListOptions{Limit: 1})
		return err == nil, nil
	})
	return nil, apierrors.NewResourceExpired("the objects must be listed again")
}
