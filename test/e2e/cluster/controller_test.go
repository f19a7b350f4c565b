package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// deployController applies config/controller to a namespace, for that namespace alone: other tests run beside it. It may read
// the Secret main-client-tls.
func deployController(t testing.TB, l *lab.Lab, namespace string) {
	t.Helper()
	l.LoadImages(t, "controller")
	ctx, client, create := t.Context(), l.Client(), metav1.CreateOptions{}
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	account := rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Name: "etcdmember-controller", Namespace: namespace}
	for _, file := range []string{"rbac.yaml", "deployment.yaml"} {
		for _, obj := range e2e.YAMLObjects(t, "../../../config/controller/"+file) {
			switch obj.GetKind() {
			case "ServiceAccount":
				must(client.CoreV1().ServiceAccounts(namespace).Create(ctx, &corev1.ServiceAccount{Name: obj.GetName()}, create))
			case "ClusterRoleBinding":
				if strings.HasSuffix(obj.GetName(), "-volumes") {
					continue
				}
				b := &rbacv1.ClusterRoleBinding{}
				e2e.Convert(t, obj, b)
				must(client.RbacV1().RoleBindings(namespace).Create(ctx, &rbacv1.RoleBinding{
					Name: b.Name, RoleRef: b.RoleRef, Subjects: []rbacv1.Subject{account},
				}, create))
			case "Role":
				r := &rbacv1.Role{}
				e2e.Convert(t, obj, r)
				must(client.RbacV1().Roles(namespace).Create(ctx, r, create))
			case "RoleBinding":
				b := &rbacv1.RoleBinding{}
				e2e.Convert(t, obj, b)
				b.Subjects = []rbacv1.Subject{account}
				must(client.RbacV1().RoleBindings(namespace).Create(ctx, b, create))
			case "Deployment":
				d := &appsv1.Deployment{}
				e2e.Convert(t, obj, d)
				c := &d.Spec.Template.Spec.Containers[0]
				c.Args = append(c.Args, "--namespaces="+namespace, "--v=1")
				must(client.AppsV1().Deployments(namespace).Create(ctx, d, create))
			}
		}
	}
	must(client.RbacV1().Roles(namespace).Create(ctx, &rbacv1.Role{Name: "etcdmember-controller-secrets", Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{"main-client-tls"}, Verbs: []string{"get"}},
	}}, create))
	must(client.RbacV1().RoleBindings(namespace).Create(ctx, &rbacv1.RoleBinding{
		Name:    "etcdmember-controller-secrets",
		RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "etcdmember-controller-secrets"}, Subjects: []rbacv1.Subject{account},
	}, create))
}

// TestControllerLab: config/controller on real nodes, with a StatefulSet of etcd that asks for it and of which nobody adopts
// anything.
func TestControllerLab(t *testing.T) {
	t.Parallel()
	k := startSupervisedPods(t, lab.EtcdOptions{
		Mutate: func(s *appsv1.StatefulSet) {
			s.Labels[v1alpha1.LabelCluster] = v1alpha1.LabelClusterTrue
			s.Annotations = map[string]string{v1alpha1.AnnotationBootstrap: "true", v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}
			// A frozen agent is to stay so.
			for i := range s.Spec.Template.Spec.Containers {
				s.Spec.Template.Spec.Containers[i].LivenessProbe = nil
			}
		},
		Adopt: func(t testing.TB, e *lab.Etcd) { deployController(t, lab.Get(t), e.Namespace) },
	})
	ns := k.namespace()
	wait := func(t *testing.T, condition string) {
		t.Helper()
		k.lab.Kubectl(t, "wait", "-n", ns, "--for=condition="+condition, "-l", "app.kubernetes.io/part-of=main", "--timeout=90s", "edm")
	}
	wantMembership := func(t *testing.T, replicas int) {
		t.Helper()
		asker := k.asker(t, "main-0")
		e2e.WaitFor(t, e2e.Settled, fmt.Sprintf("the membership has %d members", replicas), func(ctx context.Context) error {
			_, list, err := asker.MemberList(ctx, etcdclient.Linearizable)
			if err != nil {
				return err
			}
			var names []string
			for _, m := range list {
				names = append(names, m.Name)
			}
			slices.Sort(names)
			if !slices.Equal(names, k.etcd.Pods()) {
				return fmt.Errorf("it has %v", names)
			}
			objects, err := k.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(ns).List(ctx, metav1.ListOptions{})
			if err != nil {
				return err
			}
			if len(objects.Items) != replicas {
				return fmt.Errorf("there are %d EtcdMembers", len(objects.Items))
			}
			return nil
		})
	}

	wait(t, v1alpha1.ConditionClusterReady)
	wait(t, v1alpha1.ConditionClusterAllMembersReady)
	wantMembership(t, 3)
	members := k.serving(t, "all members serve")
	e2e.WaitFor(t, e2e.Settled, "the cluster's ID is recorded", func(ctx context.Context) error {
		made, err := k.Client.Resource(e2e.ConfigMaps).Namespace(ns).Get(ctx, e2e.RecordName, metav1.GetOptions{})
		if err != nil {
			return err
		}
		if id, _, _ := unstructured.NestedString(made.Object, "data", v1alpha1.BootstrapKeyClusterID); id != string(members[0].Status.ClusterID) {
			return fmt.Errorf("the record has %q", id)
		}
		return nil
	})

	w := k.write(t, "main-0")
	e2e.Step(t, "scaled out", func(t *testing.T) {
		k.etcd.Scale(t, 5)
		k.serving(t, "all members serve")
		wait(t, v1alpha1.ConditionClusterAllMembersReady)
		wantMembership(t, 5)
	})
	e2e.Step(t, "scaled in", func(t *testing.T) {
		k.etcd.Scale(t, 3)
		wantMembership(t, 3)
		wait(t, v1alpha1.ConditionClusterAllMembersReady)
		out := k.lab.Kubectl(t, "get", "events", "-n", ns, "--field-selector=reason=MemberRemoved", "-o", "name")
		if n := len(strings.Fields(out)); n != 2 {
			t.Errorf("%d Events say that a member was removed:\n%s", n, out)
		}
	})
	k.finish(t, w)

	e2e.Step(t, "an agent is frozen", func(t *testing.T) {
		frozen := k.lab.Freeze(t, ns, "main-2", lab.EtcdContainer, "etcdmember-agent")
		e2e.WaitFor(t, 3*time.Minute, "its publisher is lost", func(ctx context.Context) error {
			m, err := k.get(ctx, "main-2")
			if err != nil {
				return err
			}
			if ready := e2e.ReadyCondition(m); ready != "Unknown/PublisherLost" {
				return fmt.Errorf("ready is %s", ready)
			}
			if !meta.IsStatusConditionTrue(m.Status.Conditions, v1alpha1.ConditionClusterReady) {
				return fmt.Errorf("its cluster is %+v", m.Status.Conditions)
			}
			return nil
		})
		if out, err := k.lab.TryKubectl(t.Context(), "wait", "-n", ns, "--for=condition="+v1alpha1.ConditionClusterAllMembersReady, "-l", "app.kubernetes.io/part-of=main", "--timeout=1s", "edm"); err == nil {
			t.Errorf("all members are ready, and one has no publisher:\n%s", out)
		}
		frozen.Heal(t)
		k.serving(t, "it takes Ready back")
		wait(t, v1alpha1.ConditionClusterAllMembersReady)
	})
}
