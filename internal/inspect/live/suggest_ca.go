package live

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Clusters are read without ConfigMaps, so certificates that are set in envFrom, a configuration file or a script are not discovered. This
// file finds those certificates and suggests annotations, which the controller and Jobs can read too.

// hidden holds the credentials that were found through a cluster's ConfigMaps. caAnnotation has the form NAME=VALUE, or is empty.
type hidden struct {
	ca           []byte
	caAnnotation string
	// client is the certificate that the pod mounts, in the form NAME/CERT,KEY.
	client string
	// open is true if etcd does not require a client certificate.
	open bool
}

// lacksCA reports whether the cluster names no CA, or names a key that does not exist.
func (l *Querier) lacksCA(ctx context.Context, c *model.Cluster) bool {
	if c.Access.CASecret+c.Access.CAConfigMap == "" {
		return true
	}
	_, err := l.readCA(ctx, c.Key.Namespace, c.Access)
	return errors.As(err, &missingError{})
}

// findHidden resolves etcd's settings through ConfigMaps. The result is the zero value if no CA is found.
func (l *Querier) findHidden(ctx context.Context, c *model.Cluster) hidden {
	set := &appsv1.StatefulSet{}
	raw, err := l.client.Get().AbsPath("/apis/apps/v1").Namespace(c.Key.Namespace).Resource("statefulsets").Name(c.Key.Name).DoRaw(ctx)
	if err != nil || json.Unmarshal(raw, set) != nil {
		return hidden{}
	}
	container := etcd.ContainerIn(&set.Spec.Template.Spec)
	if container == nil {
		return hidden{}
	}
	read := map[string]*corev1.ConfigMap{}
	pod := podspec.Pod{Set: set, Container: container, ConfigMap: func(name string) map[string]string {
		if read[name] == nil {
			read[name] = &corev1.ConfigMap{}
			_ = l.get(ctx, "ConfigMap", c.Key.Namespace, name, "", read[name]) // an unreadable ConfigMap counts as empty
		}
		return read[name].Data
	}}
	flags := podspec.Read(pod).Flags
	found := podspec.FindCredentials(pod, flags)
	if found.CA.Key == "" || !strings.HasPrefix(flags.Get("advertise-client-urls"), "https://") {
		return hidden{}
	}
	h := hidden{caAnnotation: v1alpha1.AnnotationCASecret, open: flags.Get("trusted-ca-file") == ""}
	if h.ca, err = l.readCA(ctx, c.Key.Namespace, model.Access{CASecret: found.CA.Secret, CAConfigMap: found.CA.ConfigMap, CAKey: found.CA.Key}); err != nil {
		return hidden{}
	}
	if found.CA.ConfigMap != "" {
		h.caAnnotation = v1alpha1.AnnotationCAConfigMap
	}
	h.caAnnotation += "=" + cmp.Or(found.CA.ConfigMap, found.CA.Secret) + "/" + found.CA.Key
	if found.Cert.Secret != "" {
		h.client = found.Cert.Secret + "/" + found.Cert.Key + "," + found.Key.Key
	}
	return h
}
