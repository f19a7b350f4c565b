package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// scheduleReconciler updates an Etcd's snapshot CronJob to use the Secrets that the Etcd currently names. Gardener creates Secrets with new
// names in each rotation, and deletes the old Secrets. The reconciler sends one request for each change to an Etcd, and does not watch
// CronJobs.
type scheduleReconciler struct {
	jobs   *snapshotjob.Client
	server *source.Server
}

// SetupWithManager registers the reconciler.
func (r *scheduleReconciler) SetupWithManager(mgr manager.Manager) (err error) {
	api, err := kubeclient.New(mgr.GetConfig())
	if err != nil {
		return err
	}
	r.jobs = snapshotjob.New(api)
	if r.server, err = source.NewServer(mgr.GetConfig()); err != nil {
		return err
	}
	c, err := controller.NewTyped("snapshot-schedules", mgr, controller.TypedOptions[model.Key]{Reconciler: r})
	if err != nil {
		return fmt.Errorf("setting up the reconciler of scheduled snapshots: %w", err)
	}
	return core.WatchEtcds(mgr, c)
}

// Reconcile updates the snapshot CronJob of one Etcd, if that CronJob exists.
func (r *scheduleReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	changed, err := r.jobs.RenewSnapshotSecrets(ctx, key, func() (model.Access, error) {
		set, err := r.server.Read(ctx, source.ReadOptions{Namespace: key.Namespace, Now: time.Now})
		if err != nil {
			return model.Access{}, err
		}
		clusters := set.Clusters()
		if i := slices.IndexFunc(clusters, func(c model.Cluster) bool { return c.Key == key }); i >= 0 {
			return clusters[i].Access, nil
		}
		return model.Access{}, nil
	})
	if changed {
		log.FromContext(ctx).Info("Updated the snapshot CronJob to use the Etcd's new Secrets", "namespace", key.Namespace, "cronJob", snapshotjob.CronJobName(key))
	}
	return reconcile.Result{}, err
}
