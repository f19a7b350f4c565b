package controller

import (
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// modelOf builds the model of one cluster from Kubernetes objects.
func modelOf(now time.Time, key model.Key, objects ...runtime.Object) (*model.Cluster, error) {
	set, err := source.FromObjects(now, objects...)
	if err != nil {
		return nil, err
	}
	for _, c := range set.Clusters() {
		if c.Key == key {
			return &c, nil
		}
	}
	return &model.Cluster{Key: key}, nil
}
