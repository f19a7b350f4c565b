package access

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// annotations holds the annotations of an Etcd or a StatefulSet.
type annotations map[string]string

// annotatedSecret parses an annotation of the form NAME or NAME/KEY. name is empty if the annotation is not set.
func (m annotations) annotatedSecret(annotation, defaultKey string) (name, key string) {
	name, key, _ = strings.Cut(strings.TrimSpace(m[annotation]), "/")
	return name, cmp.Or(key, defaultKey)
}

// addAnnotatedPassword adds the password Secret from the workload's annotation, if that annotation is set.
func (m annotations) addAnnotatedPassword(a *model.Access) {
	if name, key := m.annotatedSecret(v1alpha1.AnnotationPasswordSecret, corev1.BasicAuthPasswordKey); name != "" {
		a.LoginSecret, a.LoginKey, a.UserKey = name, key, corev1.BasicAuthUsernameKey
	}
}

// addCertificates adds the CA and the client certificate. Annotations take precedence over the files that were found in the pod.
func (m annotations) addCertificates(a *model.Access, found podspec.Credentials) {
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

// rootPassword finds the Secret from which a container gets root's password, through a file or a variable. The file takes precedence, as in
// Bitnami's image.
func rootPassword(spec *corev1.PodSpec, c *corev1.Container) (secret, key string) {
	if file := variable(c, etcd.EnvRootPasswordFile).Value; file != "" {
		at := withMounts(spec, c).SecretAt(file)
		return at.Secret, at.Key
	}
	from := variable(c, etcd.EnvRootPassword).ValueFrom
	if from == nil || from.SecretKeyRef == nil {
		return "", ""
	}
	return from.SecretKeyRef.Name, from.SecretKeyRef.Key
}

// variable returns the last definition of an environment variable, which is the effective one.
func variable(c *corev1.Container, name string) corev1.EnvVar {
	for _, e := range slices.Backward(c.Env) {
		if e.Name == name {
			return e
		}
	}
	return corev1.EnvVar{}
}

// withMounts returns a container together with the volumes and containers that are needed to trace file paths to Secrets and ConfigMaps.
func withMounts(spec *corev1.PodSpec, c *corev1.Container) podspec.Pod {
	set := &appsv1.StatefulSet{}
	kept := &set.Spec.Template.Spec
	kept.Volumes = spec.Volumes
	for _, other := range slices.Concat(spec.Containers, spec.InitContainers) {
		kept.Containers = append(kept.Containers, *unresolved(&other))
	}
	return podspec.Pod{Set: set, Container: unresolved(c)}
}
