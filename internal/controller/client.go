package controller

import (
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ClientOptions returns options for a client that reads EtcdMembers and EtcdMemberTasks from the cache, and all other kinds from the API
// server. The cache holds only some objects and fields of the other kinds. Code that reads these kinds from the cache must take care not to
// mistake omitted data for absent data.
func ClientOptions() client.Options {
	return client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{
		&appsv1.StatefulSet{}, &appsv1.ControllerRevision{}, &coordinationv1.Lease{},
		&corev1.ConfigMap{}, &corev1.Secret{}, &corev1.Pod{}, &corev1.PersistentVolumeClaim{}, &corev1.PersistentVolume{},
		&corev1.Node{}, &corev1.Service{}, &corev1.Namespace{}, &corev1.Event{},
		&policyv1.PodDisruptionBudget{}, &storagev1.StorageClass{},
	}}}
}
