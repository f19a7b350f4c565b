package server

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// installImages are flags for a build of which no image is published.
var installImages = []string{"--image=registry.example/controller:v1", "--agent-image=registry.example/agent:v1"}

var deploymentResource = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}

// installer runs 'install' with images.
func (s *apiServer) installer(t *testing.T, args ...string) e2e.Result {
	t.Helper()
	return s.plugin(t, slices.Concat([]string{"install"}, installImages, args)...)
}

// testInstall installs over what the release before has installed, and removes it.
func testInstall(t *testing.T, s *apiServer) {
	s.clean(t)
	s.StandIn(t)
	t.Run("the chart and install.yaml give the same objects", func(t *testing.T) { testSameObjects(t, s) })
	before := s.earlierRelease(t)

	t.Run("a development build has no image", func(t *testing.T) {
		s.plugin(t, "install").Want(t, 2, "", lines("error: this plugin is a development build (dev), for which no image is published. In your clone of the repository, run "+
			"'make deploy REGISTRY=registry.example/team' (kind, k3d and minikube need no REGISTRY). Alternatively, set --image and --agent-image, or use --without=controller"))
		s.plugin(t, "install", "--image=registry.example/controller:v1", "--dry-run=client").Contains(t, 0, "warning: without --agent-image")
	})
	t.Run("a dry run changes nothing", func(t *testing.T) {
		if r := s.installer(t, "--diff"); r.Code != 1 || r.Stderr != "" || !strings.Contains(r.Stdout, "+        image: registry.example/controller:v1\n") {
			t.Errorf("install --diff: %+.800v", r)
		}
		r := s.installer(t, "--dry-run=server")
		if r.Code != 0 || !strings.Contains(r.Stdout, "deployment.apps/etcdmember-controller configured (server dry run)\n") || !strings.Contains(r.Stdout, "poddisruptionbudget.policy/etcdmember-controller created (server dry run)\n") {
			t.Errorf("install --dry-run=server: %+v", r)
		}
		if got := s.image(t); got != "etcdmember.local/controller:dev" {
			t.Errorf("the controller has image %s", got)
		}
	})
	t.Run("an upgrade keeps what is stored, and takes over all fields", func(t *testing.T) {
		r := s.installer(t)
		if r.Code != 0 || r.Stderr != "The controller runs in namespace etcdmember-system with image registry.example/controller:v1.\n" {
			t.Fatalf("install: %+v", r)
		}
		before.wantKept(t, s)
		for _, obj := range s.everyPart(t) {
			for _, e := range obj.GetManagedFields() {
				if strings.HasPrefix(e.Manager, "kubectl") {
					t.Errorf("%s %s still has fields of %s", obj.GetKind(), obj.GetName(), e.Manager)
				}
			}
		}
		if r := s.installer(t); r.Code != 0 || strings.Contains(r.Stdout, " configured") || strings.Contains(r.Stdout, " created") {
			t.Errorf("a second installation changes something: %+v", r)
		}
		s.installer(t, "--diff").Want(t, 0, "", "")
	})
	t.Run("fields of the former manager are taken over", func(t *testing.T) {
		s.wantTakeOver(t, "", clusterRoles, "etcdmember-viewer", v1alpha1.LabelPartOf, func(flags ...string) e2e.Result { return s.installer(t, flags...) })
	})
	t.Run("objects of earlier versions go, copies stay", func(t *testing.T) {
		role := e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: etcdmember-gone, labels: {app.kubernetes.io/part-of: kubectl-etcdmember}}}`)
		_, err := s.Dynamic.Resource(clusterRoles).Apply(t.Context(), role.GetName(), role, metav1.ApplyOptions{FieldManager: formerFieldManager})
		e2e.NoError(t, err)
		role.SetName("my-operators")
		s.Create(t, clusterRoles, role, "kubectl")
		if r := s.installer(t, "--without=roles"); r.Code != 0 || strings.Contains(r.Stdout, "deleted") {
			t.Errorf("a part that is left out was changed: %+v", r)
		}
		if r := s.installer(t); r.Code != 0 || strings.Count(r.Stdout, "deleted") != 1 || !strings.Contains(r.Stdout, "clusterrole.rbac.authorization.k8s.io/etcdmember-gone deleted\n") {
			t.Errorf("install: %+v", r)
		}
		s.get(t, "", clusterRoles, "my-operators")
	})
	t.Run("scaled replicas stay", func(t *testing.T) {
		s.scale(t, "etcdmember-system", deploymentResource, "etcdmember-controller", "2")
		if r := s.installer(t, "--wait=false"); r.Code != 0 {
			t.Errorf("install: %+v", r)
		}
		if n, _, _ := unstructured.NestedInt64(s.get(t, "etcdmember-system", deploymentResource, "etcdmember-controller").Object, "spec", "replicas"); n != 2 {
			t.Errorf("%d replicas, want 2", n)
		}
	})
	t.Run("what others have changed", func(t *testing.T) { testInstallRefuses(t, s) })
	t.Run("rights", func(t *testing.T) { testInstallRights(t, s) })
	t.Run("standard verbs", func(t *testing.T) { testInstallWithStandardVerbs(t, s) })
	t.Run("Kubernetes 1.29", func(t *testing.T) { testInstallOldKubernetes(t, s) })
	t.Run("uninstall", func(t *testing.T) { testUninstall(t, s) })
}

// everyPart are the installed objects.
func (s *apiServer) everyPart(t *testing.T) []*unstructured.Unstructured {
	t.Helper()
	var all []*unstructured.Unstructured
	for _, part := range manifests.Parts() {
		for _, obj := range e2e.MustGet[[]*unstructured.Unstructured](t)(manifests.Objects(part, manifests.Options{Namespace: manifests.DefaultNamespace})) {
			kind := e2e.MustGet[manifests.Kind](t)(manifests.KindOf(obj))
			all = append(all, s.get(t, obj.GetNamespace(), kind.Resource(), obj.GetName()))
		}
	}
	return all
}

// image is that of the installed controller.
func (s *apiServer) image(t *testing.T) string {
	t.Helper()
	containers, _, _ := unstructured.NestedSlice(s.get(t, "etcdmember-system", deploymentResource, "etcdmember-controller").Object, "spec", "template", "spec", "containers")
	return containers[0].(map[string]any)["image"].(string)
}

func testInstallRefuses(t *testing.T, s *apiServer) {
	const agent = "clusterrole.rbac.authorization.k8s.io/etcdmember-agent"
	for _, c := range []struct {
		name, patch, undo string
		force             bool // whether --force-conflicts helps
		args              []string
		want              string
	}{
		{
			name: "edited", patch: `{"rules":[]}`, force: true,
			want: agent + " was not changed, because others manage some of its fields: ",
		},
		{
			name: "no label", patch: `{"metadata":{"labels":{"app.kubernetes.io/part-of":"druid"}}}`, undo: `{"metadata":{"labels":{"app.kubernetes.io/part-of":"kubectl-etcdmember"}}}`,
			want: agent + " belongs to another project, and nothing was changed: it has no label app.kubernetes.io/part-of=kubectl-etcdmember",
		},
		{
			name: "of Helm", patch: `{"metadata":{"annotations":{"meta.helm.sh/release-name":"edm","meta.helm.sh/release-namespace":"ops"}}}`, undo: `{"metadata":{"annotations":null}}`,
			want: agent + " belongs to Helm release edm in namespace ops, and nothing was changed; use helm to upgrade or uninstall it",
		},
		{
			name: "in another namespace", args: []string{"-n", "elsewhere"},
			want: "the controller is installed in namespace etcdmember-system, and nothing was changed. Upgrade that controller with '-n etcdmember-system'",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.patch != "" {
				s.merge(t, "", clusterRoles, "etcdmember-agent", c.patch)
			}
			before := s.get(t, "", clusterRoles, "etcdmember-agent").GetResourceVersion()
			for _, args := range [][]string{c.args, append([]string{"--dry-run=server"}, c.args...), append([]string{"--diff"}, c.args...)} {
				if r := s.installer(t, args...); r.Code != 3 || r.Stdout != "" || !strings.HasPrefix(r.Stderr, "error: "+c.want) {
					t.Errorf("install %q: %+v, want %s", args, r, c.want)
				}
			}
			if after := s.get(t, "", clusterRoles, "etcdmember-agent").GetResourceVersion(); after != before {
				t.Error("it was changed")
			}
			if c.force {
				if r := s.installer(t, "--force-conflicts"); r.Code != 0 || !strings.Contains(r.Stdout, agent+" configured\n") {
					t.Errorf("install --force-conflicts: %+v", r)
				}
			}
			if c.undo != "" {
				s.merge(t, "", clusterRoles, "etcdmember-agent", c.undo)
			}
		})
	}
	// What the test's merges own would be a conflict.
	if r := s.installer(t, "--force-conflicts"); r.Code != 0 {
		t.Errorf("install --force-conflicts: %+v", r)
	}
}

func testInstallRights(t *testing.T, s *apiServer) {
	role := e2e.YAMLObjects(t, "../../../config/samples/installer.yaml")[0]
	s.Create(t, clusterRoles, role, "test")
	var most rbacv1.ClusterRole
	e2e.Convert(t, role, &most)
	most.ObjectMeta = metav1.ObjectMeta{Name: "half-installer"}
	for i := range most.Rules {
		most.Rules[i].Verbs = slices.DeleteFunc(most.Rules[i].Verbs, func(v string) bool { return v == "escalate" })
	}
	s.role(t, most.Name, most.Rules...)
	s.role(t, "crd-installer", rbacv1.PolicyRule{APIGroups: []string{"apiextensions.k8s.io", "rbac.authorization.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}},
		rbacv1.PolicyRule{APIGroups: []string{"apiextensions.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"patch"}})
	for user, name := range map[string]string{"installer-user": role.GetName(), "half-user": most.Name, "crd-user": "crd-installer"} {
		binding := e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: `+name+`},
			subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: `+user+`}]}`)
		binding.SetName(user)
		s.Create(t, roleBindings, binding, "test")
	}
	s.plugin(t, "install", "--as=crd-user", "--without=controller,policies").Want(t, 2, "", lines("error: can't apply clusterrole.rbac.authorization.k8s.io/etcdmember-agent: "+
		"clusterroles.rbac.authorization.k8s.io \"etcdmember-agent\" is forbidden: User \"crd-user\" cannot patch resource \"clusterroles\" in API group \"rbac.authorization.k8s.io\" at the cluster scope"+
		"; request the permission from an administrator, or use another user with --context or --as"))
	// To change a role's rules takes the rights that it grants.
	s.merge(t, "", clusterRoles, "etcdmember-agent", `{"rules":[]}`)
	s.installer(t, "--as=half-user", "--force-conflicts").Want(t, 2, "", lines("error: cannot apply clusterrole.rbac.authorization.k8s.io/etcdmember-agent: the object grants permissions that you do not have, "+
		"which requires the verb escalate on clusterroles.rbac.authorization.k8s.io. Ask a cluster-admin to run the installation or to grant you this verb"))
	if r := s.installer(t, "--as=installer-user", "--force-conflicts"); r.Code != 0 || strings.Contains(r.Stderr, "standard verbs") {
		t.Errorf("install with the documented rights: %+v", r)
	}
}

// testInstallWithStandardVerbs installs as an administrator whose authorizer knows no custom verbs, like IAM on GKE.
func testInstallWithStandardVerbs(t *testing.T, s *apiServer) {
	const user = "owner@example.com"
	verbs := []string{"get", "list", "watch", "create", "update", "patch", "delete", "bind", "escalate"}
	s.role(t, "standard-verbs", rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: verbs})
	s.kubectl(t, t.TempDir(), "create", "clusterrolebinding", "standard-verbs", "--clusterrole=standard-verbs", "--user="+user).Contains(t, 0)
	install := func(want string, warns bool) (r e2e.Result) {
		e2e.Eventually(t, e2e.Settled, func() error { // The authorizer learns about bindings through a watch.
			if r = s.installer(t, "--as="+user, "--wait=false"); r.Code != 0 || strings.Contains(r.Stderr, "has only the standard verbs") != warns {
				return fmt.Errorf("want %s: %+v", want, r)
			}
			return nil
		})
		return r
	}
	commands := regexp.MustCompile(`(?m)^  kubectl (.*)$`).FindAllStringSubmatch(install("a warning", true).Stderr, -1)
	for _, command := range commands {
		s.kubectl(t, t.TempDir(), append(strings.Fields(command[1]), "--as="+user)...).Contains(t, 0, "created")
	}
	install("no warning after the printed commands", false)
}

// testInstallOldKubernetes: an API server that does not know policies.
func testInstallOldKubernetes(t *testing.T, s *apiServer) {
	to := e2e.MustGet[*url.URL](t)(url.Parse(s.Config.Host))
	proxy := &httputil.ReverseProxy{
		Rewrite:   func(r *httputil.ProxyRequest) { r.SetURL(to) },
		Transport: e2e.MustGet[http.RoundTripper](t)(rest.TransportFor(s.Config)),
	}
	old := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "/validatingadmissionpolic") {
			http.NotFound(w, r)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	defer old.Close()
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	e2e.NoError(t, os.WriteFile(kubeconfig, []byte("{apiVersion: v1, kind: Config, current-context: old, contexts: [{name: old, context: {cluster: old}}], clusters: [{name: old, cluster: {server: \""+old.URL+"\"}}]}"), 0o600))
	r := e2e.Invocation{Kubeconfig: kubeconfig}.Run(t, append([]string{"install"}, installImages...)...)
	if r.Code != 0 || strings.Contains(r.Stdout, "polic") && !strings.Contains(r.Stdout, "poddisruptionbudget.policy") || !strings.HasPrefix(r.Stderr, "warning: this API server has no ValidatingAdmissionPolicies, which need Kubernetes 1.30, so the policies are left out. ") {
		t.Errorf("install: %+v", r)
	}
}
