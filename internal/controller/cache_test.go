package controller

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestCacheKeepsPasswordSecret: the observer finds the password's Secret in what the cache keeps of a StatefulSet.
func TestCacheKeepsPasswordSecret(t *testing.T) {
	ref := &corev1.SecretKeySelector{Name: "s", Key: "k"}
	for _, variable := range []corev1.EnvVar{
		{Name: etcd.EnvRootPassword, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: ref}}, {Name: etcd.EnvRootPasswordFile, Value: "/secrets/k"},
	} {
		set := keptStatefulSet(1)
		set.Spec.Template.Spec = corev1.PodSpec{
			Containers: []corev1.Container{{Name: "etcd", Env: []corev1.EnvVar{variable}, VolumeMounts: []corev1.VolumeMount{{Name: "v", MountPath: "/secrets"}}}},
			Volumes:    []corev1.Volume{{Name: "v", Secret: &corev1.SecretVolumeSource{SecretName: "s"}}},
		}
		if _, err := stripStatefulSet(set); err != nil {
			t.Fatal(err)
		}
		if a := access.OfStatefulSet(set); a.LoginSecret != "s" || a.LoginKey != "k" {
			t.Errorf("by %s: %+v", variable.Name, a)
		}
	}
}

// TestCacheKeepsCertificates: the same holds for certificates, also for one that only another container names.
func TestCacheKeepsCertificates(t *testing.T) {
	set, mounts := keptStatefulSet(1), []corev1.VolumeMount{{Name: "v", MountPath: "/pki"}}
	probe := &corev1.Probe{Exec: &corev1.ExecAction{Command: []string{"check", "--cert=/pki/c", "--key=/pki/k"}}}
	set.Spec.Template.Spec = corev1.PodSpec{
		Containers: []corev1.Container{
			{Name: "etcd", Command: []string{"etcd", "--advertise-client-urls=https://main:2379", "--trusted-ca-file=/pki/ca"}, VolumeMounts: mounts},
			{Name: "health", ReadinessProbe: probe, VolumeMounts: mounts},
		},
		Volumes: []corev1.Volume{{Name: "v", Secret: &corev1.SecretVolumeSource{SecretName: "s"}}},
	}
	if _, err := stripStatefulSet(set); err != nil {
		t.Fatal(err)
	}
	if a := access.OfStatefulSet(set); a.CAKey != "ca" || a.ClientSecret != "s" || a.ClientCertKey != "c" {
		t.Errorf("%+v", a)
	}
}

// TestStripMember: the names of field managers stay, but not which fields they own.
func TestStripMember(t *testing.T) {
	m := &v1alpha1.EtcdMember{}
	m.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "large", "a": "b"}
	m.ManagedFields = []metav1.ManagedFieldsEntry{
		{Manager: "x", Operation: metav1.ManagedFieldsOperationApply, Subresource: "status", FieldsV1: metav1.NewFieldsV1(`{}`)},
		{Manager: "y", Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1(`{}`)},
	}
	if _, err := stripMember(m); err != nil {
		t.Fatal(err)
	}
	if len(m.Annotations) != 1 || len(m.ManagedFields) != 2 || m.ManagedFields[0].FieldsV1 != nil {
		t.Errorf("%+v", m.ObjectMeta)
	}
	if !core.Manages(m, "x", "status") || core.Manages(m, "x", "") || core.Manages(m, "y", "") || core.Manages(m, "z", "status") {
		t.Error("who manages what is not told apart")
	}
}
