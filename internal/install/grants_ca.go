package install

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// AccessGrant returns the grant that the controller needs for one of a cluster's Secrets, or nil if none is needed. A permission covers the
// whole Secret, so a Secret that contains a CA's private key is avoided where possible.
func (c *Controller) AccessGrant(ctx context.Context, client dynamic.Interface, cluster *model.Cluster, name string) (*Grant, error) {
	g, err := c.secretGrant(ctx, client, cluster.Key.Namespace, name)
	if g == nil {
		return nil, err
	}
	g.Warning = advice.PreferClientCertificate(cluster, name)
	data, a := secretData(ctx, client, cluster.Key.Namespace, name), cluster.Access
	if !hasCAKey(data) {
		return g, nil
	}
	if onlyForCA := name != a.ClientSecret && name != a.LoginSecret; onlyForCA {
		if better := copyOfCA(ctx, client, cluster, data[cmp.Or(a.CAKey, caFile)]); better != nil {
			better.Lack = g.Lack
			return better, nil
		}
	}
	g.Warning = fmt.Sprintf("Secret %s also has the private key of a CA, so whoever may read it can issue certificates. "+
		"The controller does not need that key: prefer a Secret without it (docs/reference/query-members.md#tls)", name) +
		advice.Prefixed(". ", g.Warning)
	return g, nil
}

const caFile = "ca.crt"

// copyOfCA returns a grant that makes the controller read the same CA certificate from the client's Secret. The result is nil if that
// Secret has no such copy, if the user chose the CA's Secret explicitly, or if the user may not annotate the StatefulSet.
func copyOfCA(ctx context.Context, client dynamic.Interface, cluster *model.Cluster, ca []byte) *Grant {
	key, secret := cluster.Key, cluster.Access.ClientSecret
	copied := bytes.TrimSpace(secretData(ctx, client, key.Namespace, secret)[caFile])
	if key.Kind != model.KindStatefulSet || len(copied) == 0 || !bytes.Equal(copied, bytes.TrimSpace(ca)) {
		return nil
	}
	sets := client.Resource(appsv1.SchemeGroupVersion.WithResource("statefulsets")).Namespace(key.Namespace)
	annotate := func(ctx context.Context, dryRun kubeapi.DryRun) error {
		patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, v1alpha1.AnnotationCASecret, secret)
		options := metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerCLI, DryRun: dryRun.Options()}
		if _, err := sets.Patch(ctx, key.Name, types.MergePatchType, patch, options); err != nil {
			return kubeapi.Explain(err, "annotate %s in namespace %s", key.Argument(), key.Namespace)
		}
		return nil
	}
	set, err := sets.Get(ctx, key.Name, metav1.GetOptions{})
	if err != nil || set.GetAnnotations()[v1alpha1.AnnotationCASecret] != "" || annotate(ctx, kubeapi.DryRunServer) != nil {
		return nil
	}
	return &Grant{
		Offer: fmt.Sprintf("annotate %s so that its CA is read from Secret %s, because Secret %s also has the CA's private key",
			key.Argument(), secret, cluster.Access.CASecret),
		Commands: []string{advice.Kubectl("annotate").For(key).With("", v1alpha1.AnnotationCASecret+"="+secret).String()},
		instead:  annotate,
	}
}

// secretData returns a Secret's data, or nil if the user cannot read the Secret. Such a user cannot grant access either.
func secretData(ctx context.Context, client dynamic.Interface, namespace, name string) map[string][]byte {
	var secret corev1.Secret
	obj, err := client.Resource(secretResource).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil || runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &secret) != nil {
		return nil
	}
	return secret.Data
}

// hasCAKey reports whether a Secret contains the private key of a CA. A key that is encrypted, or stored without the certificate, is
// recognised only by name.
func hasCAKey(data map[string][]byte) bool {
	for _, certificate := range data {
		for _, key := range data {
			if pair, err := tls.X509KeyPair(certificate, key); err == nil && pair.Leaf.IsCA {
				return true
			}
		}
	}
	return len(data["ca.key"])+len(data["ca-key.pem"]) > 0
}
