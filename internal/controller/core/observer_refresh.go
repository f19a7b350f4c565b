package core

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// refreshTimeout is how long the end of a task may wait for a new sample.
const refreshTimeout = 10 * time.Second

// RefreshBy returns a function with which a task requests a new sample of a cluster. The function does nothing if r is nil.
func RefreshBy(r *ObserverReconciler) func(context.Context, model.Key) { return r.refresh }

// refresh publishes a new sample of a cluster at once, so that its members' status does not contradict a task that is about to end.
func (r *ObserverReconciler) refresh(ctx context.Context, key model.Key) {
	if r == nil {
		return
	}
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, refreshTimeout, true, func(ctx context.Context) (bool, error) {
		if _, busy := r.sampling.LoadOrStore(key, true); busy {
			return false, nil
		}
		defer r.sampling.Delete(key)
		_, err := r.sample(ctx, key, true)
		if errors.Is(err, errChanged) {
			return false, nil
		}
		return true, err
	})
	if err != nil {
		log.FromContext(ctx).Info("The members' status stays as it is until the next sample", "cluster", key.Argument(), "error", err.Error())
	}
}
