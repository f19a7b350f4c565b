package server

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

var (
	policyResource  = schema.GroupVersionResource{Group: "admissionregistration.k8s.io", Version: "v1", Resource: "validatingadmissionpolicies"}
	bindingResource = schema.GroupVersionResource{Group: "admissionregistration.k8s.io", Version: "v1", Resource: "validatingadmissionpolicybindings"}
	taskResource    = v1alpha1.GroupVersion.WithResource("etcdmembertasks")
)

// kustomized are the objects of a kustomization that has nothing but resources.
func kustomized(t *testing.T, dir string) []*unstructured.Unstructured {
	t.Helper()
	read := func(name string) []byte {
		t.Helper()
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	var kustomization struct{ Resources []string }
	if err := yaml.Unmarshal(read("kustomization.yaml"), &kustomization); err != nil {
		t.Fatal(err)
	}
	var all []*unstructured.Unstructured
	for _, name := range kustomization.Resources {
		d := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(read(name)), 4096)
		for {
			obj := &unstructured.Unstructured{}
			err := d.Decode(&obj.Object)
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			all = append(all, obj)
		}
	}
	if len(all) == 0 {
		t.Fatalf("%s has no objects", dir)
	}
	return all
}

// apply applies an object that belongs to no namespace.
func (s *apiServer) apply(t *testing.T, obj *unstructured.Unstructured) {
	t.Helper()
	r, ok := map[string]schema.GroupVersionResource{
		"ClusterRole": clusterRoles, "ValidatingAdmissionPolicy": policyResource, "ValidatingAdmissionPolicyBinding": bindingResource,
	}[obj.GetKind()]
	if !ok {
		t.Fatalf("%s %s: config/ is to have no such objects: it binds nothing to anybody", obj.GetKind(), obj.GetName())
	}
	if _, err := s.Dynamic.Resource(r).Apply(t.Context(), obj.GetName(), obj, metav1.ApplyOptions{FieldManager: "test", Force: true}); err != nil {
		t.Fatal(err)
	}
}

// rbac applies config/rbac.
func (s *apiServer) rbac(t *testing.T) {
	t.Helper()
	for _, obj := range kustomized(t, "../../../config/rbac") {
		s.apply(t, obj)
	}
}

// as is the API server for a user, whom an administrator impersonates.
func (s *apiServer) as(t *testing.T, user string) dynamic.Interface {
	t.Helper()
	cfg := rest.CopyConfig(s.Config)
	cfg.Impersonate = rest.ImpersonationConfig{UserName: user}
	return dynamic.NewForConfigOrDie(cfg)
}

// policies applies config/admission, and waits until all of it is in force. The custom resources must be there.
func (s *apiServer) policies(t *testing.T) {
	t.Helper()
	a := newAdmission(t, s)
	a.apply(t, "")
	for _, obj := range a.objects {
		s.apply(t, obj)
	}
}

// admission is config/admission on an API server.
type admission struct {
	server  *apiServer
	objects []*unstructured.Unstructured
	// applied counts, to tell one version of a policy from the next.
	applied int
}

// canaries is a namespace with an object of each kind that the policies match.
const canaries = "admission-canaries"

func newAdmission(t *testing.T, s *apiServer) *admission {
	t.Helper()
	a := &admission{server: s, objects: kustomized(t, "../../../config/admission")}
	s.Namespace(t, canaries)
	s.member(t, canaries, "canary")
	s.in(t, canaries, taskResource, newTask("canary", "rollPods"))
	s.in(t, canaries, e2e.Leases, newLease("canary", "canary"))
	s.in(t, canaries, e2e.Leases, newLock("canary"))
	s.volume(t, canaries)
	s.in(t, canaries, podResource, barePod(t, "canary"))
	s.in(t, canaries, e2e.StatefulSets, heldSet("canary"))
	s.in(t, canaries, claimResource, claimOn("canary", ""))
	s.role(t, "canary-volumes", rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"persistentvolumes", "persistentvolumeclaims"}, Verbs: []string{"patch", "retain", "hold"}})
	s.bind(t, canaries, "user:canary", "canary-volumes")
	s.role(t, "canary-budgets", rbacv1.PolicyRule{APIGroups: []string{"policy"}, Resources: []string{"poddisruptionbudgets"}, Verbs: []string{"create", "supply"}})
	s.role(t, "canary-networks", rbacv1.PolicyRule{APIGroups: []string{"networking.k8s.io"}, Resources: []string{"networkpolicies"}, Verbs: []string{"create", "supply"}})
	s.bind(t, canaries, "user:canary", "canary-budgets", "canary-networks")
	s.bind(t, canaries, "user:canary", "etcdmember-controller", "etcdmember-controller-restore")
	return a
}

// apply brings all policies into force, but for one validation: POLICY/INDEX, or "" for none.
func (a *admission) apply(t *testing.T, without string) {
	t.Helper()
	a.applied++
	mark := fmt.Sprintf("canary %d sings", a.applied)
	var names []string
	for _, obj := range a.objects {
		obj := obj.DeepCopy()
		if obj.GetKind() == "ValidatingAdmissionPolicy" {
			names = append(names, obj.GetName())
			validations, _, _ := unstructured.NestedSlice(obj.Object, "spec", "validations")
			var kept []any
			for i, v := range validations {
				if fmt.Sprintf("%s/%d", obj.GetName(), i) != without {
					kept = append(kept, v)
				}
			}
			kept = append([]any{map[string]any{"expression": "!('" + canaries + "' in [request.?namespace.orValue(''), request.?name.orValue('')])", "message": mark}}, kept...)
			set(t, obj, kept, "spec", "validations")
		}
		a.server.apply(t, obj)
	}
	for _, name := range names {
		e2e.Eventually(t, e2e.Settled, func() error {
			if err := a.sing(t, name); err == nil || !strings.Contains(err.Error(), "'"+name+"'") || !strings.Contains(err.Error(), mark) {
				return fmt.Errorf("%s is not in force: %v", name, err)
			}
			return nil
		})
	}
}

// sing makes a request that the policy looks at, and no other.
func (a *admission) sing(t *testing.T, policy string) error {
	members, dry := a.server.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(canaries), metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}}
	ctx := t.Context()
	var err error
	switch policy {
	case "etcdmember-members":
		_, err = members.Patch(ctx, "canary", types.MergePatchType, []byte(`{"spec":{"action":{"id":"a","type":"Verify"}}}`), dry)
	case "etcdmember-status":
		_, err = members.Patch(ctx, "canary", types.MergePatchType, []byte(`{"status":{"id":"a"}}`), dry, "status")
	case "etcdmember-heartbeats":
		_, err = a.server.Dynamic.Resource(e2e.Leases).Namespace(canaries).Patch(ctx, v1alpha1.HeartbeatLeaseName("canary"), types.MergePatchType, []byte(`{"metadata":{"labels":{"a":"b"}}}`), dry)
	case "etcdmember-tasks":
		_, err = a.server.Dynamic.Resource(taskResource).Namespace(canaries).Patch(ctx, "canary", types.MergePatchType, []byte(`{"spec":{"desired":"Paused"}}`), dry)
	case "etcdmember-task-status":
		_, err = a.server.Dynamic.Resource(taskResource).Namespace(canaries).Patch(ctx, "canary", types.MergePatchType, []byte(`{"status":{"reason":"A"}}`), dry, "status")
	case "etcdmember-task-lock":
		_, err = a.server.Dynamic.Resource(e2e.Leases).Namespace(canaries).Patch(ctx, newLock("canary").GetName(), types.MergePatchType, []byte(`{"metadata":{"labels":{"a":"b"}}}`), dry)
	case "etcdmember-claims":
		_, err = a.server.Dynamic.Resource(claimResource).Namespace(canaries).Create(ctx, claimOn("new", ""), metav1.CreateOptions{DryRun: dry.DryRun})
	case "etcdmember-evictions":
		err = evict(canaries, "canary")(ctx, a.server.Dynamic)
	case "etcdmember-rollouts":
		err = tryDeletion(canaries, "canary", probeGrace)(ctx, a.server.Dynamic)
	case "etcdmember-holds":
		_, err = a.server.as(t, "canary").Resource(claimResource).Namespace(canaries).Patch(ctx, "canary", types.MergePatchType, []byte(`{"metadata":{"labels":{"a":"b"}}}`), dry)
	case "etcdmember-task-holds":
		_, err = a.server.Dynamic.Resource(taskResource).Namespace(canaries).Patch(ctx, "canary", types.MergePatchType, []byte(heldClaims(`"a"`)), dry)
	case "etcdmember-volumes":
		err = patchVolume(canaries, `{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`)(ctx, a.server.as(t, "canary"))
	case "etcdmember-budgets":
		_, err = a.server.as(t, "canary").Resource(disruptionBudgets).Namespace(canaries).Create(ctx, newBudget("canary", "EtcdMemberTask", 1), metav1.CreateOptions{DryRun: dry.DryRun})
	case "etcdmember-networks":
		policy := newNetworkPolicy(t, "canary", "{}")
		_, err = a.server.as(t, "canary").Resource(networkPolicies).Namespace(canaries).Create(ctx, policy, metav1.CreateOptions{DryRun: dry.DryRun})
	case "etcdmember-schedules":
		_, err = a.server.Dynamic.Resource(e2e.StatefulSets).Namespace(canaries).Patch(ctx, "canary", types.MergePatchType, []byte(schedule(`"daily"`)), dry)
	case "etcdmember-workloads":
		_, err = a.server.Dynamic.Resource(e2e.StatefulSets).Namespace(canaries).Patch(ctx, "canary", types.MergePatchType, []byte(rollingUpdate), dry)
	default:
		t.Fatalf("no request is known that policy %s looks at", policy)
	}
	return err
}

// schedule sets the annotation to a value in JSON.
func schedule(value string) string {
	return `{"metadata":{"annotations":{"` + v1alpha1.AnnotationDefragSchedule + `":` + value + `}}}`
}

// standingOrder lets the controller replace a lost member.
const standingOrder = `{"metadata":{"annotations":{"` + v1alpha1.AnnotationReplaceAfter + `":"10m"}}}`

// rollingUpdate has the StatefulSet's controller replace pods.
const rollingUpdate = `{"spec":{"updateStrategy":{"type":"RollingUpdate"}}}`

// heldSet is a StatefulSet whose controller replaces no pods.
func heldSet(name string) *unstructured.Unstructured {
	labels := map[string]any{"app": name}
	obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": map[string]any{
		"serviceName": name, "replicas": int64(3), "updateStrategy": map[string]any{"type": "OnDelete"}, "selector": map[string]any{"matchLabels": labels},
		"template": map[string]any{"metadata": map[string]any{"labels": labels}, "spec": map[string]any{"containers": []any{map[string]any{"name": "etcd", "image": "etcd"}}}},
	}}}
	obj.SetName(name)
	return obj
}

// newBudget is a PodDisruptionBudget with an owner of that kind.
func newBudget(name, owner string, maxUnavailable int64) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "spec": map[string]any{"maxUnavailable": maxUnavailable}}}
	obj.SetName(name)
	obj.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: v1alpha1.GroupVersion.String(), Kind: owner, Name: "main", UID: "u"}})
	return obj
}

// newTask is an EtcdMemberTask of a type.
func newTask(name, kind string) *unstructured.Unstructured {
	config := map[string]any{
		"rollPods": map[string]any{}, "rollVolumes": map[string]any{"renew": true}, "archive": map[string]any{"mode": "RetainVolume"},
		"restore":    map[string]any{"source": "Survivor", "archive": map[string]any{"mode": "RetainVolume"}},
		"defragment": map[string]any{}, "moveLeader": map[string]any{}, "snapshot": map[string]any{"type": "Full"},
		"upgrade": map[string]any{"image": "etcd:3.7.3"}, "replace": map[string]any{},
	}[kind]
	obj := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
		"clusterRef": map[string]any{"kind": "StatefulSet", "name": "main"},
		"members":    []any{map[string]any{"name": "main-0", "uid": "u"}},
		"config":     map[string]any{kind: config},
	}}}
	obj.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("EtcdMemberTask"))
	obj.SetName(name)
	return obj
}

// newLease is a member's heartbeat, as adopt makes it.
func newLease(member, pod string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease"}}
	obj.SetName(v1alpha1.HeartbeatLeaseName(member))
	obj.SetLabels(map[string]string{v1alpha1.LabelComponent: v1alpha1.ComponentHeartbeat})
	obj.SetAnnotations(map[string]string{v1alpha1.AnnotationPodName: pod})
	return obj
}

// newLock is the Lease by which one task at a time works on a StatefulSet's cluster. It has no label: its name is what locks.
func newLock(cluster string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease"}}
	obj.SetName(v1alpha1.TaskLockName(v1alpha1.ClusterReference{Kind: "StatefulSet", Name: cluster}))
	return obj
}

// account creates a ServiceAccount.
func (s *apiServer) account(t *testing.T, namespace, name string) {
	t.Helper()
	s.in(t, namespace, schema.GroupVersionResource{Version: "v1", Resource: "serviceaccounts"},
		&unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": map[string]any{"name": name}}})
}

// token creates a pod of a ServiceAccount, and is the API server for a token that is bound to that pod, as a kubelet mounts it.
// Without a pod's name the token is bound to none.
func (s *apiServer) token(t *testing.T, namespace, account, pod string) dynamic.Interface {
	t.Helper()
	request := &authenticationv1.TokenRequest{}
	if pod != "" {
		made := s.in(t, namespace, podResource, &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"name": pod},
			"spec": map[string]any{"serviceAccountName": account, "containers": []any{map[string]any{"name": "agent", "image": "agent"}}},
		}})
		request.Spec.BoundObjectRef = &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: pod, UID: made.GetUID()}
	}
	answer, err := kubernetes.NewForConfigOrDie(s.Config).CoreV1().ServiceAccounts(namespace).CreateToken(t.Context(), account, request, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	cfg := rest.AnonymousClientConfig(s.Config)
	cfg.BearerToken, cfg.QPS = answer.Status.Token, -1
	return dynamic.NewForConfigOrDie(cfg)
}

// bind binds ClusterRoles to a ServiceAccount NAME, or to a user user:NAME, in a namespace; those for all namespaces everywhere.
func (s *apiServer) bind(t *testing.T, namespace, who string, roles ...string) {
	t.Helper()
	clients := kubernetes.NewForConfigOrDie(s.Config).RbacV1()
	subject := rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: who}
	if from, name, ok := strings.Cut(who, "/"); ok {
		subject.Namespace, subject.Name = from, name
	}
	if user, ok := strings.CutPrefix(who, "user:"); ok {
		subject = rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}
	}
	for _, role := range roles {
		meta := metav1.ObjectMeta{Name: strings.NewReplacer(":", "-", "/", "-").Replace(namespace + "-" + who + "-" + role)}
		ref := rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role}
		var err error
		if role == "cluster-admin" || strings.HasSuffix(role, "-volumes") { // Volumes have no namespace.
			_, err = clients.ClusterRoleBindings().Create(t.Context(), &rbacv1.ClusterRoleBinding{ObjectMeta: meta, RoleRef: ref, Subjects: []rbacv1.Subject{subject}}, metav1.CreateOptions{})
		} else {
			_, err = clients.RoleBindings(namespace).Create(t.Context(), &rbacv1.RoleBinding{ObjectMeta: meta, RoleRef: ref, Subjects: []rbacv1.Subject{subject}}, metav1.CreateOptions{})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// role creates a ClusterRole of the test's.
func (s *apiServer) role(t *testing.T, name string, rules ...rbacv1.PolicyRule) {
	t.Helper()
	if _, err := kubernetes.NewForConfigOrDie(s.Config).RbacV1().ClusterRoles().Create(t.Context(),
		&rbacv1.ClusterRole{Name: name, Rules: rules}, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
}

// rule permits verbs on resources of our group.
func rule(resources string, verbs ...string) rbacv1.PolicyRule {
	return rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: strings.Split(resources, ","), Verbs: verbs}
}
