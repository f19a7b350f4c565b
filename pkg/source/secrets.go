package source

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A workload only names the Secrets for connections to its members. Their content never enters the model, which reports and documents print.

// annotatedSecret reads an annotation of the form NAME or NAME/KEY. name is empty if there is none.
func (m *objectMeta) annotatedSecret(annotation, defaultKey string) (name, key string) {
	name, key, _ = strings.Cut(strings.TrimSpace(m.Annotations.Value[annotation]), "/")
	return name, cmp.Or(key, defaultKey)
}

// addAnnotatedPassword adds the password that the workload's annotation names, if it does.
func (m *objectMeta) addAnnotatedPassword(a *model.Access) {
	if name, key := m.annotatedSecret(v1alpha1.AnnotationPasswordSecret, corev1.BasicAuthPasswordKey); name != "" {
		a.LoginSecret, a.LoginKey, a.UserKey = name, key, corev1.BasicAuthUsernameKey
	}
}

// addCertificates adds the CA and the client's certificate: those that annotations name, or else those that were found in the pod.
func (m *objectMeta) addCertificates(a *model.Access, found podspec.Credentials) {
	a.CASecret, a.CAConfigMap, a.CAKey = found.CA.Secret, found.CA.ConfigMap, found.CA.Key
	a.ClientSecret, a.ClientCertKey, a.ClientKeyKey, a.ClientFound = found.Cert.Secret, found.Cert.Key, found.Key.Key, found.Cert.Secret != ""
	if name, keys := m.annotatedSecret(v1alpha1.AnnotationClientTLSSecret, ""); name != "" {
		a.ClientSecret, a.ClientFound = name, false
		a.ClientCertKey, a.ClientKeyKey, _ = strings.Cut(keys, ",")
		if keys == "" || a.CAKey == "" { // a name alone stands for all three files
			a.CASecret, a.CAConfigMap, a.CAKey = name, "", "ca.crt"
		}
	}
	if name, key := m.annotatedSecret(v1alpha1.AnnotationCAConfigMap, "ca.crt"); name != "" {
		a.CASecret, a.CAConfigMap, a.CAKey = "", name, key
	}
	if name, key := m.annotatedSecret(v1alpha1.AnnotationCASecret, "ca.crt"); name != "" {
		a.CASecret, a.CAConfigMap, a.CAKey = name, "", key
	}
}

// rootPassword finds the Secret from which a container gets the password of root: by a file, which takes precedence in Bitnami's image, or by a variable.
func (s podSpec) rootPassword(c container) (secret, key string) {
	if file := c.variable(etcd.EnvRootPasswordFile).Value.Value; file != "" {
		at := s.withMounts(c).SecretAt(file)
		return at.Secret, at.Key
	}
	ref := c.variable(etcd.EnvRootPassword).From.Value.SecretKeyRef
	if ref == nil {
		return "", ""
	}
	return ref.Name, ref.Key
}

// variable is the last definition of a variable, which is the one that counts.
func (c container) variable(name string) envVar {
	for _, e := range slices.Backward(c.Env.Value) {
		if e.Value.Name.Value == name {
			return e.Value
		}
	}
	return envVar{}
}

// withMounts returns one of the pod's containers, with what it takes to follow its files to Secrets and ConfigMaps.
func (s podSpec) withMounts(c container) podspec.Pod {
	set := &appsv1.StatefulSet{}
	spec := &set.Spec.Template.Spec
	for _, other := range slices.Concat(s.Containers.Value, s.InitContainers.Value) {
		spec.Containers = append(spec.Containers, *other.Value.typed())
	}
	for _, v := range s.Volumes.Value {
		from := corev1.VolumeSource{Secret: v.Value.Secret.Value, ConfigMap: v.Value.ConfigMap.Value, Projected: v.Value.Projected.Value}
		spec.Volumes = append(spec.Volumes, corev1.Volume{Name: v.Value.Name.Value, VolumeSource: from})
	}
	return podspec.Pod{Set: set, Container: c.typed()}
}
