package source

import (
	"encoding/json"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// FromObjects builds a Set from objects that were read at the given time, for example from a cache. The supported types are EtcdMember,
// EtcdMemberTask, Lease, StatefulSet, Pod and PersistentVolumeClaim. Pass etcd-druid's Etcds and EtcdOpsTasks as unstructured objects. The
// Set does not assume that the objects are complete. An error is returned if an object has another type or cannot be encoded as JSON.
func FromObjects(at time.Time, objects ...runtime.Object) (*Set, error) {
	s := &Set{at: at}
	for _, o := range objects {
		raw, err := json.Marshal(o)
		if err != nil {
			return nil, fmt.Errorf("encoding %T: %w", o, err)
		}
		switch o := o.(type) {
		case *v1alpha1.EtcdMember:
			add(s, &s.members, raw, kindEtcdMember)
		case *v1alpha1.EtcdMemberTask:
			add(s, &s.memberTasks, raw, v1alpha1.EtcdMemberTaskKind.Kind)
		case *coordinationv1.Lease:
			add(s, &s.leases, raw, "Lease")
		case *appsv1.StatefulSet:
			add(s, &s.statefulSets, raw, "StatefulSet")
		case *corev1.Pod:
			add(s, &s.pods, raw, "Pod")
		case *corev1.PersistentVolumeClaim:
			add(s, &s.claims, raw, "PersistentVolumeClaim")
		case *unstructured.Unstructured:
			s.addObject(typeMeta{APIVersion: o.GetAPIVersion(), Kind: o.GetKind()}, raw, o.GetKind()+" "+o.GetNamespace()+"/"+o.GetName())
		default:
			return nil, fmt.Errorf("objects of type %T have no facts about etcd members", o)
		}
	}
	return s, nil
}
