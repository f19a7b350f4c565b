package server

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

const (
	controllerUser = "system:serviceaccount:" + controllerSystem + ":etcdmember-controller"
	nightlyDefrag  = v1alpha1.AnnotationDefragSchedule + `={"schedule":"0 3 * * *"}`
	// installedKinds are the kinds of which a limited installation has other objects than a cluster-wide installation.
	installedKinds = "clusterroles,clusterrolebindings,rolebindings,validatingadmissionpolicies,validatingadmissionpolicybindings"
)

// limitedServer is an API server on which the installation is limited and widened.
type limitedServer struct{ *apiServer }

// TestLimitedInstallation limits a cluster-wide installation, deletes and recreates a namespace, widens the installation, and removes it.
func TestLimitedInstallation(t *testing.T) {
	t.Parallel()
	s := limitedServer{startAPIServer(t)}
	s.StandIn(t)
	apiserver.StartProgram(t, apiserver.Binary(t, "k8s", "kube-controller-manager"), "kube-controller-manager", "--kubeconfig="+s.Kubeconfig,
		"--controllers=namespace-controller,persistentvolumeclaim-protection-controller", "--leader-elect=false", "--secure-port=0", "--use-service-account-credentials=true")
	s.installer(t).Contains(t, 0)
	// A binding that the plugin has not applied must be deleted too.
	s.run(t, "patch clusterrolebinding etcdmember-controller --type=merge -p", `{"metadata":{"managedFields":[{}]}}`).Contains(t, 0)
	for _, namespace := range []string{"a", "b", "other"} {
		rollable(t, s.apiServer, namespace)
	}
	clusterWide := s.objects(t)

	e2e.Step(t, "an unfinished task keeps its namespace", func(t *testing.T) {
		name := s.ask(t, "other")
		s.installer(t, "--namespaces=a").Contains(t, 3, "nothing was changed, because the controller is still needed for task/"+name+" in namespace other", "--namespaces=a,other")
		s.installer(t, "--namespaces=a,other", "--without=policies").Contains(t, 3, "Do not skip the policies")
		s.wantObjects(t, clusterWide)
		s.run(t, "delete etcdmembertask -n other", name).Contains(t, 0)
	})
	e2e.Step(t, "an upgrade keeps the limit", func(t *testing.T) {
		uid := s.run(t, "get clusterrolebinding etcdmember-controller -o jsonpath={.metadata.uid}").Stdout
		metadata := `{"metadata":{"labels":{"app.kubernetes.io/part-of":"kubectl-etcdmember"},"ownerReferences":[` +
			`{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRoleBinding","name":"etcdmember-controller","uid":"` + uid + `"}]}}`
		for _, namespace := range []string{"a", "other"} {
			s.run(t, "create secret generic pull -n", namespace).Contains(t, 0)
			s.run(t, "patch secret pull --type=merge -n", namespace, "-p", metadata).Contains(t, 0)
			s.run(t, "create role etcdmember-controller-tls --verb=get --resource=secrets --resource-name=tls -n", namespace).Contains(t, 0)
			s.run(t, "create rolebinding etcdmember-controller-tls --role=etcdmember-controller-tls --serviceaccount="+controllerSystem+":etcdmember-controller -n", namespace).Contains(t, 0)
			s.merge(t, namespace, v1alpha1.EtcdMemberResource, "main-0", `{"status":{"conditions":[
				{"type":"ClusterReady","status":"True","reason":"Quorate","message":"","lastTransitionTime":"2026-12-01T00:00:00Z"}]}}`, "status")
		}
		s.run(t, "label namespace b pod-security.kubernetes.io/enforce=baseline").Contains(t, 0)
		r := s.installer(t, "--namespaces=b,a,later")
		r.Contains(t, 0, "warning: namespace later does not exist", "limited to these namespaces: a, b, later.", "namespace a has no label that enforces a Pod Security")
		if strings.Contains(r.Stderr, "namespace b has no label") {
			t.Errorf("a warning about a namespace that enforces a level: %s", r.Stderr)
		}
		// Only the namespace that has left the limit loses its grant and its conditions.
		s.run(t, "get roles,rolebindings -A --field-selector=metadata.name=etcdmember-controller-tls -o jsonpath={..metadata.namespace}").Want(t, 0, "a a", "")
		s.run(t, "get etcdmembers -A --field-selector=metadata.name=main-0 -o", `jsonpath={..conditions[?(@.type=="ClusterReady")].status}`).Want(t, 0, "True Unknown", "")
		s.run(t, "get secret pull -n other").Contains(t, 0)
		s.run(t, "get secret pull -n a -o jsonpath={.metadata.ownerReferences[*].name}").Want(t, 0, "etcdmember-controller-volumes", "")
		s.installer(t, "--diff").Contains(t, 0)
		s.installer(t, "--controller-args=--namespaces=c").Contains(t, 2, "--controller-args must not set --namespaces")
		s.run(t, "annotate clusterrole", installscope.Binding, installscope.Annotation+"-").Contains(t, 0)
		s.installer(t).Contains(t, 3, "is missing or cannot be read")
		s.installer(t, "--namespaces=a,b,later").Contains(t, 0)
	})
	e2e.Step(t, "the controller writes only in the listed namespaces", s.testPermissions)
	e2e.Step(t, "tasks are refused elsewhere", s.testRefusals)
	e2e.Step(t, "namespaces come and go", s.testLifetimes)
	e2e.Step(t, "an unchecked schedule keeps its namespace out", s.testSchedules)
	e2e.Step(t, "the limit is removed during a task", func(t *testing.T) {
		s.installer(t, "--namespaces=a").Contains(t, 3, "in namespace b")
		s.installer(t, "--namespaces=*").Contains(t, 0)
		s.wantObjects(t, clusterWide)
	})
	e2e.Step(t, "uninstall leaves nothing", func(t *testing.T) {
		s.installer(t, "--namespaces=a,b,later", "--read-secrets").Contains(t, 0)
		s.runController(t)
		s.plugin(t, "uninstall", "--abort-tasks", "--yes").Contains(t, 0, installscope.Binding+" in namespace later")
	})
	s.plugin(t, "uninstall", "--all", "--yes").Contains(t, 0)
	s.wantObjects(t, "")
}

// run runs kubectl. The command is split at spaces, and the values are not.
func (s limitedServer) run(t *testing.T, command string, values ...string) e2e.Result {
	t.Helper()
	return s.kubectl(t, t.TempDir(), append(strings.Fields(command), values...)...)
}

func (s limitedServer) objects(t *testing.T) string {
	t.Helper()
	return s.run(t, "get -A -l app.kubernetes.io/part-of=kubectl-etcdmember", installedKinds, "-o",
		`jsonpath={range .items[*]}{.kind} {.metadata.namespace} {.metadata.name} {.spec.matchResources}{"\n"}{end}`).Stdout
}

func (s limitedServer) wantObjects(t *testing.T, want string) {
	t.Helper()
	if got := s.objects(t); got != want {
		t.Errorf("the installation has these objects:\n%s\nwant:\n%s", got, want)
	}
}

// await repeats a command until it has the exit code and the text, because the API server learns about bindings and policies through watches.
func await(t *testing.T, code int, text string, command func() e2e.Result) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		if r := command(); r.Code != code || !strings.Contains(r.Stdout+r.Stderr, text) {
			return fmt.Errorf("want exit code %d and %q: %+v", code, text, r)
		}
		return nil
	})
}

// runController runs the controller's program with the installed permissions and list of namespaces, until the test ends.
func (s limitedServer) runController(t *testing.T) {
	t.Helper()
	command, ended := s.controllerCommand(t, "--metrics-bind-address=0", "--health-probe-bind-address=0"), make(chan error, 1)
	go func() { ended <- command.ExecuteContext(t.Context()) }()
	t.Cleanup(func() { e2e.NoError(t, <-ended) })
}

func (s limitedServer) controllerCommand(t *testing.T, args ...string) *cobra.Command {
	t.Helper()
	access, kubeconfig := e2e.MustGet[*clientcmdapi.Config](t)(clientcmd.LoadFromFile(s.Kubeconfig)), filepath.Join(t.TempDir(), "kubeconfig")
	for _, user := range access.AuthInfos {
		user.Impersonate = controllerUser
	}
	e2e.NoError(t, clientcmd.WriteToFile(*access, kubeconfig))
	namespaces := s.run(t, "get deployment etcdmember-controller -o jsonpath={.spec.template.spec.containers[0].args[-1]} -n", controllerSystem).Stdout
	command := controller.NewCommand()
	command.SetArgs(append(args, "--kubeconfig="+kubeconfig, namespaces))
	return command
}

// startTask creates a task that stays unfinished, and waits until the task and the RoleBinding have their finalizers.
func (s limitedServer) startTask(t *testing.T, namespace string) {
	t.Helper()
	name := s.ask(t, namespace)
	e2e.WaitFor(t, e2e.Settled, "the task and the RoleBinding have finalizers", func(context.Context) error {
		binding := s.get(t, namespace, rbacv1.SchemeGroupVersion.WithResource("rolebindings"), installscope.Binding)
		if len(s.get(t, namespace, taskResource, name).GetFinalizers()) == 0 || !slices.Contains(binding.GetFinalizers(), installscope.Finalizer) {
			return e2e.ErrNotYet
		}
		return nil
	})
}

func (s limitedServer) testPermissions(t *testing.T) {
	for _, namespace := range []string{"a", "other"} {
		s.volumeIn(t, "of-"+namespace, namespace, "Delete", "Released", nil)
	}
	s.volume(t, "unclaimed")
	const retain, rebind = `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`, `{"spec":{"claimRef":{"name":"another"}}}`
	for command, denial := range map[string]string{
		"run p --image=i -n a":             "",
		"run p --image=i -n other":         `cannot create resource "pods"`,
		"create secret generic s -n a":     "",
		"create secret generic s -n other": `cannot create resource "secrets"`,
		"get configmaps -n other":          `cannot list resource "configmaps"`,
		"patch pv of-a -p " + retain:       "",
		"patch pv of-a -p " + rebind:       "",
		"patch pv of-other -p " + retain:   "only volumes whose spec.claimRef is in the namespaces a,b,later",
		"patch pv of-other -p " + rebind:   "only volumes whose spec.claimRef",
		"patch pv unclaimed -p " + `{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`: "only volumes whose spec.claimRef",
		"patch rolebinding -n a " + installscope.Binding + ` -p {"subjects":[]}`:         "permits changing only the finalizer",
	} {
		if !strings.HasPrefix(command, "get") {
			command += " --dry-run=server"
		}
		await(t, min(len(denial), 1), denial, func() e2e.Result { return s.run(t, command, "--as="+controllerUser) })
	}
}

func (s limitedServer) testRefusals(t *testing.T) {
	const advice = "'kubectl etcdmember install -n etcdmember-system --namespaces=a,b,later,other'"
	s.bind(t, "other", "user:tenant", "etcdmember-operator-restricted", "etcdmember-live", "etcdmember-actor")
	await(t, 3, advice, func() e2e.Result { return s.plugin(t, "roll-pods", "main", "-n", "other", "--as=tenant") })
	for _, command := range [][]string{{"restore", "main"}, {"defrag", "main", "--schedule=0 3 * * *"}, {"act", "archive", "main-0"}, {"act", "verify", "main-0"}} {
		s.plugin(t, append(command, "-n", "other")...).Contains(t, 3, advice)
	}
	_, err := s.Dynamic.Resource(taskResource).Namespace("other").Create(t.Context(), newTask("applied", "rollPods"), metav1.CreateOptions{})
	e2e.WantError(t, err, advice)
	s.plugin(t, "roll-pods", "main", "-n", "other", "--dry-run=client").Contains(t, 0)
	const denied = "the admission policy refuses the request"
	t.Run("three ways", e2e.Situation{
		Members: []string{"main-0"}, Settings: map[string]string{"size": "2Gi"}, Code: 3, Says: []string{advice},
		NoTask:  map[e2e.Way]string{e2e.ByCommand: denied, e2e.ByAction: denied, e2e.ByManifest: denied},
		Arrange: func(t *testing.T, _ e2e.Way) e2e.Site { return s.site(t, "other", v1alpha1.ClusterKindStatefulSet) },
	}.Try)
	// An agent needs no controller.
	s.merge(t, "other", v1alpha1.EtcdMemberResource, "main-1", `{"status":{"publishedBy":{"type":"Agent"}}}`, "status")
	s.plugin(t, "act", "verify", "main-1", "-n", "other", "--dry-run=server").Contains(t, 0)
}

func (s limitedServer) testLifetimes(t *testing.T) {
	s.runController(t) // The namespace later is missing.
	e2e.NoError(t, s.controllerCommand(t, "--check-uninstall").ExecuteContext(t.Context()))
	s.startTask(t, "a")
	s.startTask(t, "b")

	s.run(t, "delete namespace a --wait=false").Contains(t, 0)
	s.installer(t).Contains(t, 0, "warning: namespace a is being deleted")
	e2e.WaitFor(t, e2e.Settled, "namespace a is gone", func(ctx context.Context) error {
		if _, err := s.Dynamic.Resource(e2e.Namespaces).Get(ctx, "a", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			return e2e.ErrNotYet
		}
		return nil
	})

	for _, namespace := range []string{"a", "later"} {
		rollable(t, s.apiServer, namespace)
		s.plugin(t, "roll-pods", "main", "-n", namespace).Contains(t, 3, "the controller has no permissions in namespace "+namespace, "'kubectl etcdmember install -n etcdmember-system'")
	}
	s.installer(t).Contains(t, 0)
	for _, namespace := range []string{"a", "later"} {
		await(t, 0, "", func() e2e.Result { return s.plugin(t, "roll-pods", "main", "-n", namespace, "--dry-run=server") })
		s.startTask(t, namespace)
		s.plugin(t, "rollout", "abort", "main", "-n", namespace).Contains(t, 0)
		await(t, 0, "[]", func() e2e.Result {
			return s.run(t, "get rolebinding -o jsonpath=[{.metadata.finalizers[*]}] -n", namespace, installscope.Binding)
		})
	}
}

func (s limitedServer) testSchedules(t *testing.T) {
	s.role(t, "set-editor", rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"statefulsets"}, Verbs: []string{"get", "patch"}})
	schedule := func(namespace string, flags ...string) func() e2e.Result {
		return func() e2e.Result {
			return s.run(t, "annotate sts main --as=editor -n "+namespace, append(flags, nightlyDefrag)...)
		}
	}
	s.bind(t, "a", "user:editor", "set-editor")
	s.bind(t, "other", "user:editor", "set-editor")
	await(t, 1, "requires the verb defragment", schedule("a"))
	await(t, 0, "annotated", schedule("other"))
	s.run(t, "annotate sts main -n a", nightlyDefrag).Contains(t, 0) // This schedule was checked, and is no obstacle.

	s.installer(t, "--namespaces=*").Contains(t, 3, "whose authors were not checked")
	// An interrupted command may have widened the policy after the schedule was stored.
	s.run(t, "patch validatingadmissionpolicybinding etcdmember-schedules --type=json --field-manager="+v1alpha1.FieldManagerCLI+" -p",
		`[{"op":"add","path":"/spec/matchResources/namespaceSelector/matchExpressions/0/values/-","value":"other"}]`).Contains(t, 0)
	refusal := s.installer(t, "--namespaces=a,b,later,other", "--force-conflicts")
	commands := regexp.MustCompile(`(?m)^  kubectl (.*)$`).FindAllStringSubmatch(refusal.Stderr, -1)
	if refusal.Code != 3 || len(commands) != 1 {
		t.Fatalf("want a refusal with one command: %+v", refusal)
	}
	s.run(t, commands[0][1]).Contains(t, 0)
	s.installer(t, "--namespaces=a,b,other", "--force-conflicts").Contains(t, 0, installscope.Binding+" created", installscope.Binding+" deleted")
	await(t, 1, "requires the verb defragment", schedule("other", "--dry-run=server"))
	await(t, 0, "", func() e2e.Result { return s.plugin(t, "roll-pods", "main", "-n", "other", "--dry-run=server") })
}
