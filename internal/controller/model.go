package controller

import (
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// modelOf builds the model of one cluster from its EtcdMembers and other objects.
func modelOf(now time.Time, key model.Key, members []v1alpha1.EtcdMember, objects ...runtime.Object) (*model.Cluster, error) {
	for i := range members {
		objects = append(objects, &members[i])
	}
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
