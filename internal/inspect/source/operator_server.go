package source

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file reads etcd-operator's EtcdClusters from the API server. Most users have no such operator, and many roles
// lack the permission, so a failed list is reported only where it can matter.

const (
	apiOperator          = "apis/" + groupOperator + "/v1alpha1"
	resourceEtcdClusters = "etcdclusters"
)

// collectEtcdClusters adds the EtcdClusters. It must follow the discovery of pods and StatefulSets.
func (c *Server) collectEtcdClusters(ctx context.Context, s *Set, l *listing, namespace string) error {
	err := collect(s, l, &s.etcdClusters)
	if err == nil || apierrors.IsNotFound(err) {
		return nil
	}
	where := namespaceSuffix(namespace)
	failed := fmt.Errorf("can't list EtcdClusters%s: %w", where, err)
	isOfOperator := func(p podObject) bool { return p.Metadata.controller().kind() == model.OwnedByEtcdOperator }
	switch {
	case isNoResponse(err):
		return failed
	case slices.ContainsFunc(s.pods, isOfOperator):
		s.problem("EtcdClusters"+where, fmt.Errorf("can't be listed, so the desired number of members is unknown: %w", err))
	case !s.showsCluster() && c.servesEtcdClusters(ctx):
		s.unlist(kindEtcdCluster, failed) // A cluster that has lost all pods would otherwise look like no cluster.
	}
	return nil
}

// servesEtcdClusters reports whether the resource is known to be installed. The API server denies a list without
// regard to that.
func (c *Server) servesEtcdClusters(ctx context.Context) bool {
	var served metav1.APIResourceList
	raw, err := c.client.Get().AbsPath("/" + apiOperator).DoRaw(ctx)
	return err == nil && json.Unmarshal(raw, &served) == nil &&
		slices.ContainsFunc(served.APIResources, func(r metav1.APIResource) bool { return r.Name == resourceEtcdClusters })
}
