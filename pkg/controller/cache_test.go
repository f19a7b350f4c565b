package controller

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// TestCacheKeepsPasswordSecret: the observer finds the password's Secret in what the cache keeps of a StatefulSet.
func TestCacheKeepsPasswordSecret(t *testing.T) {
	ref := &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: "s"}, Key: "k"}
	for _, variable := range []corev1.EnvVar{
		{Name: etcd.EnvRootPassword, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: ref}}, {Name: etcd.EnvRootPasswordFile, Value: "/secrets/k"},
	} {
		set := keptStatefulSet(1)
		set.Spec.Template.Spec = corev1.PodSpec{
			Containers: []corev1.Container{{Name: "etcd", Env: []corev1.EnvVar{variable}, VolumeMounts: []corev1.VolumeMount{{Name: "v", MountPath: "/secrets"}}}},
			Volumes:    []corev1.Volume{{Name: "v", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "s"}}}},
		}
		if _, err := stripStatefulSet(set); err != nil {
			t.Fatal(err)
		}
		member := &v1alpha1.EtcdMember{ObjectMeta: metav1.ObjectMeta{Namespace: set.Namespace, Name: "main-0"}}
		member.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: set.Name}
		c, err := modelOf(time.Now(), readSet(t, set).Key, set, member)
		if err != nil || c.Access.LoginSecret != "s" || c.Access.LoginKey != "k" {
			t.Errorf("by %s: %+v, %v", variable.Name, c, err)
		}
	}
}

// TestCacheKeepsCertificates: the same holds for certificates, also for one that only another container names.
func TestCacheKeepsCertificates(t *testing.T) {
	set, mounts := keptStatefulSet(1), []corev1.VolumeMount{{Name: "v", MountPath: "/pki"}}
	probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"check", "--cert=/pki/c", "--key=/pki/k"}}}}
	set.Spec.Template.Spec = corev1.PodSpec{
		Containers: []corev1.Container{
			{Name: "etcd", Command: []string{"etcd", "--advertise-client-urls=https://main:2379", "--trusted-ca-file=/pki/ca"}, VolumeMounts: mounts},
			{Name: "health", ReadinessProbe: probe, VolumeMounts: mounts},
		},
		Volumes: []corev1.Volume{{Name: "v", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "s"}}}},
	}
	if _, err := stripStatefulSet(set); err != nil {
		t.Fatal(err)
	}
	member := &v1alpha1.EtcdMember{ObjectMeta: metav1.ObjectMeta{Namespace: set.Namespace, Name: "main-0"}}
	member.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: set.Name}
	c, err := modelOf(time.Now(), readSet(t, set).Key, set, member)
	if err != nil || c.Access.CAKey != "ca" || c.Access.ClientSecret != "s" || c.Access.ClientCertKey != "c" {
		t.Errorf("%+v, %v", c, err)
	}
}
