package main

import (
	"context"
	"fmt"
	"os"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// pullSecret is the Secret for private images. The user creates it, because the only login that this command knows can also push.
const pullSecret = "etcdmember-registry"

// findPullSecret reports whether the Secret for private images exists. If the nodes need the Secret and it is missing, the error has the
// commands that create it.
func (c *cluster) findPullSecret(ctx context.Context, namespace string, r *registry) (bool, error) {
	secret, err := c.api.Core.Secrets(namespace).Get(ctx, pullSecret, metav1.GetOptions{})
	create := advice.Kubectl("create secret docker-registry", pullSecret).In(namespace).
		With("", "--context="+c.context, "--docker-server="+r.host(), "--docker-username=USER", "--docker-password=TOKEN").String()
	if err == nil {
		if secret.Labels[manifests.LabelPartOf] == manifests.PartOf {
			fmt.Fprintf(os.Stderr, "warning: an earlier 'make deploy' has stored your push password in Secret %s/%s. "+
				"Revoke that password, and replace the Secret with a login that can only pull:\n  %s --dry-run=client -o yaml | %s\n",
				namespace, pullSecret, create, advice.Kubectl("replace -f -").With("", "--context="+c.context))
		}
		return true, nil
	}
	if !apierrors.IsNotFound(err) {
		return false, kubeapi.Explain(err, "read Secret %s in namespace %s", pullSecret, namespace)
	}
	if is, err := r.isOfCloud(); is || err != nil {
		return false, err
	}
	if _, err := c.api.Core.Namespaces().Get(ctx, namespace, metav1.GetOptions{}); apierrors.IsNotFound(err) {
		create = advice.Kubectl("create namespace", namespace).With("", "--context="+c.context).String() + "\n  " + create
	}
	return false, fmt.Errorf("the images are private, and namespace %s has no Secret %s, so nothing was installed. "+
		"If the nodes can pull without a Secret, add PULL_SECRET=no. "+
		"Otherwise, create the Secret with a login that can only pull, and run 'make deploy' again:\n  %s", namespace, pullSecret, create)
}

// adoptPullSecret makes a binding that every controller has the owner of the Secret, unless the Secret has an owner. The copies get the
// same owner, so that 'uninstall' leaves no password behind.
func (c *cluster) adoptPullSecret(ctx context.Context, namespace string) error {
	secret, err := c.api.Core.Secrets(namespace).Get(ctx, pullSecret, metav1.GetOptions{})
	if err != nil {
		return kubeapi.Explain(err, "read Secret %s in namespace %s", pullSecret, namespace)
	}
	if len(secret.OwnerReferences) > 0 {
		return nil
	}
	binding, err := c.rbac.ClusterRoleBindings().Get(ctx, manifests.VolumesRole, metav1.GetOptions{})
	if err != nil {
		return kubeapi.Explain(err, "read ClusterRoleBinding %s", manifests.VolumesRole)
	}
	secret.OwnerReferences = []metav1.OwnerReference{
		{APIVersion: "rbac.authorization.k8s.io/v1", Kind: "ClusterRoleBinding", Name: binding.Name, UID: binding.UID},
	}
	if _, err := c.api.Core.Secrets(namespace).Update(ctx, secret, metav1.UpdateOptions{}); err != nil {
		return kubeapi.Explain(err, "set the owner of Secret %s in namespace %s", pullSecret, namespace)
	}
	return nil
}
