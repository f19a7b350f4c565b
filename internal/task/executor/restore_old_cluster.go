package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task that fills a new cluster looks at the old cluster too, because the new cluster may be about to take the old cluster's place.

// listWithOldCluster returns the archives of the namespace, and records whether the data of the old cluster counts. Once that data counts, it
// counts for the rest of the task. With an error, the list may be incomplete.
func (e *restoreEngine) listWithOldCluster(ctx context.Context) ([]model.Archive, error) {
	name, namespace, status := e.view.Request.OldCluster, e.c.Key.Namespace, e.restoreStatus()
	if name == "" {
		return e.restorer.listArchives(ctx, *e.c)
	}
	old, unread := e.restorer.oldCluster(ctx, namespace, name)
	if unread != nil {
		old = &model.Cluster{Key: model.Key{Namespace: namespace, Name: name}}
	}
	claims, templates, err := e.restorer.FindOldClaims(ctx, namespace, name)
	old.ClaimTemplates = slices.Concat(old.ClaimTemplates, templates)
	all, unlisted := e.restorer.listArchives(ctx, *e.c, *old)
	reason := safety.ExplainNoCopy(old, all, e.now())
	switch err = errors.Join(err, unlisted); {
	case unread != nil:
		reason = truncate(fmt.Sprintf("could not be read (%v)", unread), 1024)
	case reason == "" && err != nil:
		reason = "may have started empty beside older data"
	}
	if reason != "" {
		status.OldCluster = &v1alpha1.RestoreOldCluster{Reason: reason, Claims: claims[:min(len(claims), maxArchives)]}
	}
	return all, err
}

func (h *clusterActuator) oldCluster(ctx context.Context, namespace, name string) (*model.Cluster, error) {
	key := model.Key{Namespace: namespace, Kind: model.KindStatefulSet, Name: name}
	set, err := h.server.Read(ctx, source.ReadOptions{Namespace: namespace, StatefulSets: []model.Key{key}, Pods: true, Now: time.Now})
	if err != nil {
		return nil, err
	}
	clusters := set.Clusters(key)
	i := slices.IndexFunc(clusters, func(c model.Cluster) bool { return c.Key.Name == name })
	if i < 0 {
		return &model.Cluster{Key: key}, nil
	}
	return &clusters[i], h.query(ctx, &clusters[i])
}
