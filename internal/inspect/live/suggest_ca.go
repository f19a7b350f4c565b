package live

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Clusters are read without ConfigMaps, so settings in envFrom, a configuration file or a script can hide their certificates. What is found there is
// put into annotations, where the controller and Jobs see it too.

// hidden is what a cluster's ConfigMaps add to its credentials. Annotations are NAME=VALUE, or empty.
type hidden struct {
	ca           []byte
	caAnnotation string
	// client is the certificate that the pod mounts, in the form of its annotation.
	client string
	// open says that etcd asks for no certificate.
	open bool
}

// lacksCA says that the cluster names no CA, or a key that does not exist.
func (l *Querier) lacksCA(ctx context.Context, c *model.Cluster) bool {
	if c.Access.CASecret+c.Access.CAConfigMap == "" {
		return true
	}
	_, err := l.readCA(ctx, c.Key.Namespace, c.Access)
	return errors.As(err, &missingError{})
}

// findHidden follows etcd's settings through ConfigMaps. The result is zero unless that leads to a CA.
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
			_ = l.get(ctx, "ConfigMap", c.Key.Namespace, name, "", read[name]) // then it adds nothing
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
