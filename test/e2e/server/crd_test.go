package server

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/etcdmember/kubectl-etcdmember/config/crd"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// builtin is a CustomResourceDefinition as it is in the repository.
func builtin(t *testing.T, name string) *unstructured.Unstructured {
	t.Helper()
	plural, group, _ := strings.Cut(name, ".")
	data, err := crd.Files.ReadFile(group + "_" + plural + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(data, &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

// foreign is a CustomResourceDefinition of that name as another project would ship it.
func foreign(t *testing.T, name string) *unstructured.Unstructured {
	t.Helper()
	obj := builtin(t, name)
	obj.SetLabels(map[string]string{"app.kubernetes.io/managed-by": "Helm"})
	obj.SetAnnotations(map[string]string{"meta.helm.sh/release-name": "etcd-druid\x1b[31m"})
	return obj
}

// clean removes all of our CustomResourceDefinitions and whatever they have of objects.
func (s *apiServer) clean(t *testing.T) {
	t.Helper()
	for _, name := range []string{e2e.MembersCRD, e2e.TasksCRD} {
		if err := s.Dynamic.Resource(e2e.CRDs).Delete(t.Context(), name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			t.Fatal(err)
		}
		s.gone(t, name)
	}
}

func (s *apiServer) gone(t *testing.T, name string) {
	t.Helper()
	err := wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		_, err := s.Dynamic.Resource(e2e.CRDs).Get(ctx, name, metav1.GetOptions{})
		return apierrors.IsNotFound(err), nil
	})
	if err != nil {
		t.Fatalf("%s is not gone: %v", name, err)
	}
}

// installed returns a CustomResourceDefinition as the API server has it, nil if it has none.
func (s *apiServer) installed(t *testing.T, name string) *unstructured.Unstructured {
	t.Helper()
	obj, err := s.Dynamic.Resource(e2e.CRDs).Get(t.Context(), name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		t.Fatal(err)
	}
	return obj
}

// patch changes a CustomResourceDefinition as a field manager.
func (s *apiServer) patch(t *testing.T, name, manager, patch string) {
	t.Helper()
	if _, err := s.Dynamic.Resource(e2e.CRDs).Patch(t.Context(), name, types.JSONPatchType, []byte(patch), metav1.PatchOptions{FieldManager: manager}); err != nil {
		t.Fatal(err)
	}
}

// member creates an EtcdMember.
func (s *apiServer) member(t *testing.T, namespace, name string, change ...func(*unstructured.Unstructured)) {
	t.Helper()
	obj := newMember(namespace, name)
	for _, f := range change {
		f(obj)
	}
	if _, err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(namespace).Create(t.Context(), obj, metav1.CreateOptions{FieldManager: "test"}); err != nil {
		t.Fatal(err)
	}
}

// newMember is an EtcdMember of StatefulSet main.
func newMember(namespace, name string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{
		"spec": map[string]any{"clusterRef": map[string]any{"kind": "StatefulSet", "name": "main"}, "podName": name},
	}}
	obj.SetGroupVersionKind(v1alpha1.EtcdMemberKind)
	obj.SetNamespace(namespace)
	obj.SetName(name)
	return obj
}

func TestCRD(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	install := func(t *testing.T) {
		t.Helper()
		if r := s.plugin(t, "crd", "install"); r.Code != 0 {
			t.Fatalf("can't install: %s", r.Stderr)
		}
	}

	t.Run("nothing is installed", func(t *testing.T) {
		r := s.plugin(t, "crd", "diff")
		if r.Code != 1 || r.Stderr != "" || !strings.HasPrefix(r.Stdout, lines("--- /dev/null", "+++ built-in/"+e2e.MembersCRD)) || !strings.Contains(r.Stdout, lines("--- /dev/null", "+++ built-in/"+e2e.TasksCRD)) {
			t.Errorf("crd diff: %+.400v", r)
		}
		s.plugin(t, "crd", "uninstall").Want(t, 0, "", lines(e2e.MembersLine+" is not installed", e2e.TasksLine+" is not installed"))
		s.plugin(t, "crd", "install", "--dry-run=client").Want(t, 0, lines(e2e.MembersLine+" created (dry run)", e2e.TasksLine+" created (dry run)"), "")
		s.plugin(t, "crd", "install", "--dry-run=server").Want(t, 0, lines(e2e.MembersLine+" created (server dry run)", e2e.TasksLine+" created (server dry run)"), "")
		s.plugin(t, "crd", "install", "--dry-run=server", "-o", "name").Want(t, 0, lines(e2e.MembersLine, e2e.TasksLine), "")
		if s.installed(t, e2e.MembersCRD) != nil {
			t.Error("a dry run installs")
		}
	})

	t.Run("install is idempotent, and then there is no difference", func(t *testing.T) {
		defer s.clean(t)
		s.plugin(t, "crd", "install", "etcdmembers").Want(t, 0, lines(e2e.MembersLine+" created"), "")
		// It is served by then: no waiting here.
		s.member(t, "default", "main-0")
		s.plugin(t, "crd", "install").Want(t, 0, lines(e2e.MembersLine+" unchanged", e2e.TasksLine+" created"), "")
		before := s.installed(t, e2e.MembersCRD).GetResourceVersion()
		s.plugin(t, "crd", "install").Want(t, 0, lines(e2e.MembersLine+" unchanged", e2e.TasksLine+" unchanged"), "")
		if after := s.installed(t, e2e.MembersCRD).GetResourceVersion(); after != before {
			t.Errorf("resourceVersion %s became %s by an installation that changes nothing", before, after)
		}
		s.plugin(t, "crd", "diff").Want(t, 0, "", "")
	})

	t.Run("the output is what the API server holds", func(t *testing.T) {
		defer s.clean(t)
		r := s.plugin(t, "crd", "install", "-o", "json")
		var list unstructured.UnstructuredList
		if err := json.Unmarshal([]byte(r.Stdout), &list); err != nil || r.Code != 0 || len(list.Items) != 2 || list.Items[0].GetUID() != s.installed(t, e2e.MembersCRD).GetUID() {
			t.Errorf("crd install -o json: %v, %+.400v", err, r)
		}
	})

	t.Run("what crd print prints can be applied by others, and is ours", func(t *testing.T) {
		defer s.clean(t)
		r := s.plugin(t, "crd", "print")
		docs := yaml.NewYAMLOrJSONDecoder(strings.NewReader(r.Stdout), 4096)
		n := 0
		for ; ; n++ {
			obj := &unstructured.Unstructured{}
			if err := docs.Decode(&obj.Object); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			s.Create(t, e2e.CRDs, obj, "kubectl-client-side-apply")
		}
		if n != 2 {
			t.Errorf("%d documents, want 2", n)
		}
		s.plugin(t, "crd", "diff").Want(t, 0, "", "")
		s.plugin(t, "crd", "install").Want(t, 0, lines(e2e.MembersLine+" unchanged", e2e.TasksLine+" unchanged"), "")
	})

	t.Run("labels of others stay", func(t *testing.T) {
		defer s.clean(t)
		install(t)
		s.patch(t, e2e.MembersCRD, "kubectl-label", `[{"op":"add","path":"/metadata/labels/team","value":"etcd"}]`)
		s.plugin(t, "crd", "diff").Want(t, 0, "", "")
		s.plugin(t, "crd", "install", "etcdmembers").Want(t, 0, lines(e2e.MembersLine+" unchanged"), "")
		if got := s.installed(t, e2e.MembersCRD).GetLabels()["team"]; got != "etcd" {
			t.Errorf("label team=%q, want etcd", got)
		}
	})

	t.Run("an older version of ours is upgraded", func(t *testing.T) {
		defer s.clean(t)
		older := builtin(t, e2e.MembersCRD)
		versions, _, _ := unstructured.NestedSlice(older.Object, "spec", "versions")
		delete(versions[0].(map[string]any), "additionalPrinterColumns")
		if err := unstructured.SetNestedSlice(older.Object, versions, "spec", "versions"); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Dynamic.Resource(e2e.CRDs).Apply(t.Context(), e2e.MembersCRD, older, metav1.ApplyOptions{FieldManager: v1alpha1.FieldManagerCLI}); err != nil {
			t.Fatal(err)
		}
		if r := s.plugin(t, "crd", "diff", "etcdmembers"); r.Code != 1 || r.Stderr != "" || !strings.Contains(r.Stdout, "\n+      name: Cluster\n") {
			t.Errorf("crd diff: %+v", r)
		}
		s.plugin(t, "crd", "install", "--dry-run=client", "etcdmembers").Want(t, 0, lines(e2e.MembersLine+" configured (dry run)"), "")
		s.plugin(t, "crd", "install", "--dry-run=server", "etcdmembers").Want(t, 0, lines(e2e.MembersLine+" configured (server dry run)"), "")
		s.plugin(t, "crd", "install", "etcdmembers").Want(t, 0, lines(e2e.MembersLine+" configured"), "")
		s.plugin(t, "crd", "diff", "etcdmembers").Want(t, 0, "", "")
	})

	t.Run("ours that someone else has changed", func(t *testing.T) {
		defer s.clean(t)
		install(t)
		s.patch(t, e2e.MembersCRD, "kubectl-edit", `[{"op":"replace","path":"/spec/versions/0/additionalPrinterColumns/0/name","value":"Changed"}]`)
		s.plugin(t, "crd", "install").Want(t, 3, "", lines("error: "+e2e.MembersLine+" was installed by this plugin and then changed by others: "+
			"its versions were written by kubectl-edit, and it has label app.kubernetes.io/part-of=kubectl-etcdmember. Nothing was changed. See 'kubectl etcdmember crd diff', and overwrite the CRD with --force-conflicts only if the other owners agree"))
		s.plugin(t, "crd", "diff").Want(t, 1, lines(
			"--- cluster/"+e2e.MembersCRD, "+++ built-in/"+e2e.MembersCRD, "@@ -22,7 +22,7 @@",
			"   versions:", "   - additionalPrinterColumns:", "     - jsonPath: .spec.clusterRef.name", "-      name: Changed", "+      name: Cluster", "       type: string", "     - jsonPath: .status.state", "       name: State"),
			lines("warning: "+e2e.MembersLine+" was not installed by this plugin, or was changed by others: its versions were written by kubectl-edit, and it has label app.kubernetes.io/part-of=kubectl-etcdmember"))
		s.plugin(t, "crd", "uninstall", "--yes").Want(t, 3, "", lines("error: "+e2e.MembersLine+" belongs to another project or was changed by others, and nothing was deleted: "+
			"its versions were written by kubectl-edit, and it has label app.kubernetes.io/part-of=kubectl-etcdmember. Ask the owner to remove the CRD"))
		s.plugin(t, "crd", "install", "--force-conflicts").Want(t, 0, lines(e2e.MembersLine+" configured", e2e.TasksLine+" unchanged"), "")
		s.plugin(t, "crd", "diff").Want(t, 0, "", "")
	})

	t.Run("a newer version of ours", func(t *testing.T) {
		defer s.clean(t)
		install(t)
		newer := builtin(t, e2e.MembersCRD)
		newer.SetAnnotations(map[string]string{"etcdmember.github.io/schema-version": "99"})
		if _, err := s.Dynamic.Resource(e2e.CRDs).Apply(t.Context(), e2e.MembersCRD, newer, metav1.ApplyOptions{FieldManager: v1alpha1.FieldManagerCLI, Force: true}); err != nil {
			t.Fatal(err)
		}
		s.plugin(t, "crd", "install").Want(t, 3, "", lines("error: "+e2e.MembersLine+" has schema version 99, but the plugin has version "+schemaVersion(t)+". Nothing was changed. "+
			"Upgrade the plugin, or check 'kubectl etcdmember crd diff' and use --allow-downgrade"))
		s.plugin(t, "crd", "install", "--allow-downgrade").Want(t, 0, lines(e2e.MembersLine+" configured", e2e.TasksLine+" unchanged"), "")
	})

	t.Run("someone else's", func(t *testing.T) {
		defer s.clean(t)
		s.Create(t, e2e.CRDs, foreign(t, e2e.TasksCRD), "helm")
		before := s.installed(t, e2e.TasksCRD)
		const origin = "its versions were written by helm, and it has label app.kubernetes.io/managed-by=Helm and annotation meta.helm.sh/release-name=etcd-druid^[[31m"
		for _, args := range [][]string{{"crd", "install"}, {"crd", "install", "--force-conflicts", "--allow-downgrade"}, {"crd", "install", "--dry-run=client"}} {
			s.plugin(t, args...).Want(t, 3, "", lines("error: "+e2e.TasksLine+" belongs to another project, and nothing was changed: "+origin+". "+
				"The plugin still reads the fields that it knows. To compare the schemas, run 'kubectl etcdmember crd diff'. To install this plugin's version, ask the owner to remove the installed CRD first"))
		}
		s.plugin(t, "crd", "uninstall", "--yes").Want(t, 3, "", lines("error: "+e2e.TasksLine+" belongs to another project or was changed by others, and nothing was deleted: "+origin+". Ask the owner to remove the CRD"))
		r := s.plugin(t, "crd", "diff", "etcdmembertasks")
		if r.Code != 1 || r.Stderr != lines("warning: "+e2e.TasksLine+" was not installed by this plugin, or was changed by others: "+origin) || !strings.Contains(r.Stdout, "+    etcdmember.github.io/schema-version: \""+schemaVersion(t)+"\"\n") {
			t.Errorf("crd diff: %+v", r)
		}
		if s.installed(t, e2e.MembersCRD) != nil {
			t.Error("the other one was installed, although not all could be")
		}
		if after := s.installed(t, e2e.TasksCRD); after.GetUID() != before.GetUID() || after.GetGeneration() != before.GetGeneration() {
			t.Error("a foreign CustomResourceDefinition was changed")
		}
		// The other one alone can be had.
		s.plugin(t, "crd", "install", "etcdmembers").Want(t, 0, lines(e2e.MembersLine+" created"), "")
	})

	t.Run("someone else has one of its names", func(t *testing.T) {
		other := builtin(t, e2e.MembersCRD)
		for field, value := range map[string]string{"plural": "others", "singular": "other", "kind": "Other", "listKind": "OtherList"} {
			if err := unstructured.SetNestedField(other.Object, value, "spec", "names", field); err != nil {
				t.Fatal(err)
			}
		}
		other.SetName("others.druid.gardener.cloud")
		s.Create(t, e2e.CRDs, other, "other")
		defer func() {
			s.clean(t) // first: ours would be established in the moment in which the other goes
			if err := s.Dynamic.Resource(e2e.CRDs).Delete(t.Context(), other.GetName(), metav1.DeleteOptions{}); err != nil {
				t.Error(err)
			}
			s.gone(t, other.GetName())
		}()
		if err := wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			_, err := s.Dynamic.Resource(schema.GroupVersionResource{Group: "druid.gardener.cloud", Version: "v1alpha1", Resource: "others"}).List(ctx, metav1.ListOptions{})
			return err == nil, nil
		}); err != nil {
			t.Fatal(err)
		}
		s.plugin(t, "crd", "install", "etcdmembers").Want(t, 2, lines(e2e.MembersLine+" created"),
			lines("error: "+e2e.MembersLine+" is installed but can't be served, because another CustomResourceDefinition has one of its names: \"edm\" is already in use"))
		s.plugin(t, "crd", "uninstall", "etcdmembers", "--yes").Want(t, 2, "",
			lines("error: can't check whether "+e2e.MembersLine+" has objects: the API server does not serve them; see 'kubectl describe crd "+e2e.MembersCRD+"'"))
	})

	t.Run("uninstall refuses while there are objects", func(t *testing.T) {
		defer s.clean(t)
		install(t)
		s.Namespace(t, "b")
		s.Namespace(t, "a")
		s.member(t, "b", "main-0")
		s.member(t, "a", "main-0")
		s.member(t, "a", "main-1")
		s.plugin(t, "crd", "uninstall", "--yes").Want(t, 3, "", lines("error: "+e2e.MembersLine+" still has 3 objects in namespaces a (2) and b (1), which would be deleted too, so nothing was changed. "+
			"List the objects with 'kubectl get "+e2e.MembersCRD+" -A', and delete them first"))
		if s.installed(t, e2e.TasksCRD) == nil {
			t.Error("the other one was deleted, although not all could be")
		}
	})

	t.Run("uninstall refuses an object that comes while it asks", func(t *testing.T) {
		defer s.clean(t)
		install(t)
		user, program := e2e.OpenTerminal(t)
		r := e2e.Invocation{Kubeconfig: s.Kubeconfig, In: program, OnStderr: func(text string) {
			if strings.Contains(text, "type test: ") {
				s.member(t, "default", "late-0")
				if _, err := user.WriteString(contextName + "\n"); err != nil {
					t.Error(err)
				}
			}
		}}.Run(t, "crd", "uninstall")
		if r.Code != 3 || !strings.Contains(r.Stderr, "still has 1 object in namespace default (1)") {
			t.Errorf("crd uninstall: %+v", r)
		}
	})

	t.Run("uninstall asks", func(t *testing.T) {
		defer s.clean(t)
		install(t)
		host := s.Config.Host
		will := []string{
			e2e.MembersLine + " will be deleted from the cluster of context test (" + host + ")",
			e2e.TasksLine + " will be deleted from the cluster of context test (" + host + ")",
		}
		const ask = "To delete 2 CustomResourceDefinitions, type test: "
		s.plugin(t, "crd", "uninstall").Want(t, 2, "", lines(append(will, "error: can't ask for confirmation to delete 2 CustomResourceDefinitions: standard input is not a terminal; confirm with --yes")...))
		s.pluginOn(t, e2e.Terminal(t, "n\n"), "crd", "uninstall").Want(t, 3, "", lines(append(will, ask+"error: not confirmed: nothing was changed")...))
		s.plugin(t, "crd", "uninstall", "--dry-run=client").Want(t, 0, lines(e2e.MembersLine+" deleted (dry run)", e2e.TasksLine+" deleted (dry run)"), "")
		s.plugin(t, "crd", "uninstall", "--dry-run=server").Want(t, 0, lines(e2e.MembersLine+" deleted (server dry run)", e2e.TasksLine+" deleted (server dry run)"), "")
		s.pluginOn(t, e2e.Terminal(t, "test\n"), "crd", "uninstall").Want(t, 0, lines(e2e.MembersLine+" deleted", e2e.TasksLine+" deleted"), strings.Join(will, "\n")+"\n"+ask)
		if s.installed(t, e2e.MembersCRD) != nil || s.installed(t, e2e.TasksCRD) != nil {
			t.Error("not all are gone")
		}
	})

	t.Run("one that can't go, and time runs out", func(t *testing.T) {
		defer s.clean(t)
		install(t)
		s.member(t, "default", "held-0", func(o *unstructured.Unstructured) { o.SetFinalizers([]string{v1alpha1.FinalizerTask}) })
		if err := s.Dynamic.Resource(e2e.CRDs).Delete(t.Context(), e2e.MembersCRD, metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		s.plugin(t, "crd", "install", "etcdmembers").Want(t, 2, "", lines("error: cannot install "+e2e.MembersLine+" while it is being deleted. Wait until 'kubectl get crd "+e2e.MembersCRD+"' no longer finds the CRD"))
		r := s.plugin(t, "crd", "uninstall", "etcdmembers", "--yes", "--timeout=300ms")
		if r.Code != 124 || !strings.Contains(r.Stderr, e2e.MembersLine+" is still being deleted after 300ms: ") {
			t.Errorf("crd uninstall: %+v", r)
		}
		patch := []byte(`[{"op":"remove","path":"/metadata/finalizers"}]`)
		if _, err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace("default").Patch(t.Context(), "held-0", types.JSONPatchType, patch, metav1.PatchOptions{}); err != nil {
			t.Fatal(err)
		}
		s.gone(t, e2e.MembersCRD)
		s.plugin(t, "crd", "install", "etcdmembers", "--timeout=1ns").Want(t, 124, lines(e2e.MembersLine+" created"),
			lines("error: "+e2e.MembersLine+" is installed but not served after 1ns: the API server has reported no reason; wait with 'kubectl wait --for=condition=Established crd/"+e2e.MembersCRD+"'"))
	})

	t.Run("just enough rights, and not enough", func(t *testing.T) {
		defer s.clean(t)
		allow := func(user string, verbs ...any) {
			role := e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, rules: [{apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions]}]}`)
			role.SetName(user)
			role.Object["rules"].([]any)[0].(map[string]any)["verbs"] = verbs
			s.Create(t, clusterRoles, role, "test")
			binding := e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: `+user+`},
				subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: `+user+`}]}`)
			binding.SetName(user)
			s.Create(t, roleBindings, binding, "test")
		}
		allow("reader", "get")
		allow("installer", "get", "create", "patch")
		allow("uninstaller", "get", "delete")
		if r := s.plugin(t, "crd", "diff", "--as=reader"); r.Code != 1 || r.Stderr != "" {
			t.Errorf("crd diff by a reader: %+.300v", r)
		}
		const hint = "; request the permission from an administrator, or use another user with --context or --as"
		s.plugin(t, "crd", "install", "--as=reader").Want(t, 2, "", lines("error: can't apply "+e2e.MembersLine+": customresourcedefinitions.apiextensions.k8s.io \""+e2e.MembersCRD+"\" is forbidden: "+
			"User \"reader\" cannot patch resource \"customresourcedefinitions\" in API group \"apiextensions.k8s.io\" at the cluster scope"+hint))
		s.plugin(t, "crd", "install", "--as=installer").Want(t, 0, lines(e2e.MembersLine+" created", e2e.TasksLine+" created"), "")
		s.plugin(t, "crd", "uninstall", "--yes", "--as=uninstaller").WithoutGrants().Want(t, 2, "", lines("error: can't list "+e2e.MembersCRD+" in all namespaces: "+e2e.MembersCRD+" is forbidden: "+
			"User \"uninstaller\" cannot list resource \"etcdmembers\" in API group \"druid.gardener.cloud\" at the cluster scope"+hint))
		if s.installed(t, e2e.MembersCRD) == nil {
			t.Error("it was deleted, although nobody knows whether it has objects")
		}
	})

	t.Run("forbidden", func(t *testing.T) {
		for _, args := range [][]string{{"crd", "diff"}, {"crd", "install"}, {"crd", "uninstall", "--yes"}} {
			s.plugin(t, append(args, "--as=nobody")...).Want(t, 2, "", lines("error: can't read "+e2e.MembersLine+": customresourcedefinitions.apiextensions.k8s.io \""+e2e.MembersCRD+"\" is forbidden: "+
				"User \"nobody\" cannot get resource \"customresourcedefinitions\" in API group \"apiextensions.k8s.io\" at the cluster scope; "+
				"request the permission from an administrator, or use another user with --context or --as"))
		}
	})

	t.Run("install", func(t *testing.T) { testInstall(t, s) })
}

func TestCRDBadInput(t *testing.T) {
	dir := t.TempDir()
	nowhere := filepath.Join(dir, "nowhere")
	port := apiserver.FreePort(t)
	if err := os.WriteFile(nowhere, []byte("{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: \"https://"+port+"\"}}]}"), 0o600); err != nil {
		t.Fatal(err)
	}
	refused := "error: can't read " + e2e.MembersLine + ": Get \"https://" + port + "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + e2e.MembersCRD + "\": dial tcp " + port +
		": connect: connection refused; check that the cluster is running and that --context is right"
	for _, tc := range []struct {
		args   []string
		stderr string
	}{
		{[]string{"crd", "install"}, refused},
		{[]string{"crd", "uninstall", "--yes"}, refused},
		{[]string{"crd", "diff"}, refused},
		{[]string{"crd", "install", "--context=none"}, "error: can't read the connection to a cluster from the kubeconfig: context \"none\" does not exist; set --kubeconfig or --context, or read files with -f"},
		{[]string{"crd", "install", "--dry-run"}, "error: flag needs an argument: --dry-run"},
		{[]string{"crd", "install", "--dry-run=maybe"}, "error: invalid argument \"maybe\" for \"--dry-run\" flag: must be \"none\", \"client\" or \"server\""},
		{[]string{"crd", "install", "--timeout=-1s"}, "error: --timeout must not be negative: -1s"},
		{[]string{"crd", "uninstall", "--timeout=-1s"}, "error: --timeout must not be negative: -1s"},
		{[]string{"crd", "install", "--timeout=soon"}, "error: invalid argument \"soon\" for \"--timeout\" flag: must be a duration like \"30s\" or \"5m\""},
		{[]string{"crd", "install", "--field-manager="}, "error: --field-manager is empty"},
		{[]string{"crd", "install", "--nonsense"}, "error: unknown flag: --nonsense"},
		{[]string{"crd", "install", "-o", "nonsense"}, "error: unable to match a printer suitable for the output format \"nonsense\", allowed formats are: go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,yaml"},
		{[]string{"crd", "uninstall", "-o", "json"}, "error: unknown output format \"json\"; use name"},
		{[]string{"crd", "print", "-o", "json\x1b[2J"}, "error: unknown output format \"json\\x1b[2J\"; use yaml or json"},
		{[]string{"crd", "install", "etcds\x1b[2J"}, "error: no built-in CustomResourceDefinition \"etcds\\x1b[2J\"; use etcdmembers and etcdmembertasks"},
		{[]string{"crd", "nonsense"}, "error: unknown command \"nonsense\" for \"kubectl etcdmember crd\""},
	} {
		t.Run(strings.Join(tc.args, " "), func(t *testing.T) {
			e2e.Invocation{Kubeconfig: nowhere}.Run(t, tc.args...).FirstError().Want(t, 2, "", lines(tc.stderr))
		})
	}
	t.Run("no kubeconfig", func(t *testing.T) {
		t.Setenv("KUBECONFIG", "")
		r := e2e.Invocation{Kubeconfig: filepath.Join(dir, "missing")}.Run(t, "crd", "diff")
		if r.Code != 2 || !strings.HasPrefix(r.Stderr, "error: can't ") {
			t.Errorf("%+v", r)
		}
	})
	t.Run("print needs no cluster", func(t *testing.T) {
		r := e2e.Invocation{Kubeconfig: filepath.Join(dir, "missing")}.Run(t, "crd", "print", e2e.MembersCRD, "-o", "json")
		obj := &unstructured.Unstructured{}
		if err := obj.UnmarshalJSON([]byte(r.Stdout)); err != nil || r.Code != 0 || obj.GetName() != e2e.MembersCRD {
			t.Errorf("%v, %+.200v", err, r)
		}
	})
}

// schemaVersion is that of the built-in CustomResourceDefinitions.
func schemaVersion(t *testing.T) string {
	t.Helper()
	crds, err := install.BuiltinCRDs(nil)
	e2e.NoError(t, err)
	return crds[0].GetAnnotations()["etcdmember.github.io/schema-version"]
}
