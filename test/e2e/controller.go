package e2e

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
)

var root = sync.OnceValue(func() string {
	mod, err := exec.Command("go", "env", "GOMOD").Output()
	if err != nil {
		panic(fmt.Errorf("finding the repository with 'go env GOMOD': %w", err))
	}
	return filepath.Dir(strings.TrimSpace(string(mod)))
})

// RepoPath is where a file of the repository is, whichever package's tests run.
func RepoPath(name string) string { return filepath.Join(root(), name) }

// installing is done once, for all tests of a run.
var installing struct {
	sync.Once
	err error
}

// Install installs what all tests on a cluster share: the custom resources, the roles, the admission policies and the agent's image.
func Install(t *testing.T, l *lab.Lab) {
	t.Helper()
	installing.Do(func() { installing.err = install(l) })
	NoError(t, installing.err)
	l.LoadImages(t, "agent")
}

func install(l *lab.Lab) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	var stderr bytes.Buffer
	if code := (Invocation{Kubeconfig: l.Kubeconfig()}).RunTo(ctx, io.Discard, &stderr, "crd", "install"); code != 0 {
		return fmt.Errorf("crd install: exit code %d: %s", code, &stderr)
	}
	for _, dir := range []string{"rbac", "admission"} {
		if _, err := l.TryKubectl(ctx, "apply", "--server-side", "--force-conflicts", "-k", RepoPath("config/"+dir)); err != nil {
			return err
		}
	}
	return l.AwaitPolicies()
}

const controllerName = "etcdmember-controller"

// ControllerLabel selects the controller's pod.
const ControllerLabel = "app.kubernetes.io/name=" + controllerName

// ControllerOptions configure a test's controller.
type ControllerOptions struct {
	// Namespace is the namespace of the controller's pod.
	Namespace string
	// Watches is the only namespace that the controller manages, because other tests run in parallel.
	Watches string
	// Secrets names the Secrets that the controller may read in the watched namespace.
	Secrets []string
	// AgentImage overrides the image of the helper pods.
	AgentImage string
	// Image replaces the image of this checkout's controller.
	Image string
}

// StartController runs this checkout's controller with the permissions from config/controller, and returns the pod name. When the test
// ends, the volumes that tasks have retained are deleted.
func StartController(t testing.TB, l *lab.Lab, o ControllerOptions) (pod string) {
	t.Helper()
	t.Cleanup(func() { cleanUpTasks(t, l, o) })
	if o.Image == "" {
		l.LoadImages(t, "controller")
	}
	client, ctx, create := l.Client(), t.Context(), metav1.CreateOptions{}
	must := func(_ any, err error) {
		t.Helper()
		NoError(t, err)
	}
	name := metav1.ObjectMeta{Name: controllerName}
	subjects := []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: controllerName, Namespace: o.Namespace}}
	must(client.CoreV1().ServiceAccounts(o.Namespace).Create(ctx, &corev1.ServiceAccount{ObjectMeta: name}, create))
	for _, obj := range YAMLObjects(t, RepoPath("config/controller/rbac.yaml")) {
		if obj.GetKind() != "ClusterRoleBinding" {
			continue
		}
		binding := &rbacv1.ClusterRoleBinding{}
		Convert(t, obj, binding)
		binding.ObjectMeta, binding.Subjects = metav1.ObjectMeta{Name: o.Namespace + "-" + binding.Name}, subjects
		must(client.RbacV1().ClusterRoleBindings().Create(ctx, binding, create))
		t.Cleanup(func() {
			if err := client.RbacV1().ClusterRoleBindings().Delete(context.Background(), binding.Name, metav1.DeleteOptions{}); err != nil {
				t.Error(err)
			}
		})
	}
	if len(o.Secrets) > 0 { // a rule without names would grant all
		must(client.RbacV1().Roles(o.Watches).Create(ctx, &rbacv1.Role{ObjectMeta: name, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: o.Secrets, Verbs: []string{"get"}},
		}}, create))
		must(client.RbacV1().RoleBindings(o.Watches).Create(ctx, &rbacv1.RoleBinding{
			ObjectMeta: name, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: controllerName}, Subjects: subjects,
		}, create))
	}
	for _, obj := range YAMLObjects(t, RepoPath("config/controller/deployment.yaml")) {
		d := &appsv1.Deployment{}
		Convert(t, obj, d)
		c := &d.Spec.Template.Spec.Containers[0]
		c.Args = append(slices.DeleteFunc(c.Args, func(a string) bool { return a == "--leader-elect" }), "--namespaces="+o.Watches)
		c.Image = cmp.Or(o.Image, c.Image)
		if o.AgentImage != "" {
			c.Args = append(c.Args, "--agent-image="+o.AgentImage)
		}
		c.Env = append(c.Env, lowcpu.PodEnv()...)
		must(client.AppsV1().Deployments(o.Namespace).Create(ctx, d, create))
	}
	t.Cleanup(func() {
		if t.Failed() {
			out, _ := l.TryKubectl(context.Background(), "logs", "-n", o.Namespace, "-l", ControllerLabel, "--tail=60")
			t.Logf("the controller said:\n%s", out)
		}
	})
	WaitFor(t, Settled, "the controller is ready", func(ctx context.Context) error {
		pods, err := client.CoreV1().Pods(o.Namespace).List(ctx, metav1.ListOptions{LabelSelector: ControllerLabel})
		if err != nil {
			return err
		}
		for i := range pods.Items {
			if lab.Ready(&pods.Items[i]) {
				pod = pods.Items[i].Name
				return nil
			}
		}
		return ErrNotYet
	})
	return pod
}

// cleanUpTasks deletes the volumes that would outlive the test's namespace. After a failure, it also removes finalizers that would block
// the deletion of the namespace.
func cleanUpTasks(t testing.TB, l *lab.Lab, o ControllerOptions) {
	if t.Failed() && os.Getenv(lab.EnvKeep) == "1" {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if t.Failed() {
		// Nothing else would remove the finalizers of an unfinished task.
		client := l.Client()
		_ = client.AppsV1().Deployments(o.Namespace).Delete(ctx, controllerName, metav1.DeleteOptions{})
		for ctx.Err() == nil {
			pods, err := client.CoreV1().Pods(o.Namespace).List(ctx, metav1.ListOptions{LabelSelector: ControllerLabel})
			if err == nil && len(pods.Items) == 0 {
				break
			}
			time.Sleep(200 * time.Millisecond)
		}
		for _, kind := range []string{"etcdmembertasks", "etcdmembers", "pods"} {
			names, err := l.TryKubectl(ctx, "get", kind, "-n", o.Watches, "-o", "jsonpath={.items[?(@.metadata.finalizers)].metadata.name}")
			for name := range strings.FieldsSeq(names) {
				_, err = l.TryKubectl(ctx, "patch", kind, name, "-n", o.Watches, "--type=merge", "-p", `{"metadata":{"finalizers":null}}`)
			}
			if err != nil {
				t.Error(err)
			}
		}
	}
	DiscardVolumes(ctx, t, l, o.Watches)
}

// DiscardVolumes deletes all retained volumes of a namespace, immediately or when their PVCs are deleted.
func DiscardVolumes(ctx context.Context, t testing.TB, l *lab.Lab, namespace string) {
	t.Helper()
	volumes := l.Client().CoreV1().PersistentVolumes()
	all, err := volumes.List(ctx, metav1.ListOptions{})
	if err != nil {
		t.Error(err)
		return
	}
	for _, v := range all.Items {
		if v.Spec.ClaimRef == nil || v.Spec.ClaimRef.Namespace != namespace || v.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain {
			continue
		}
		patch := []byte(`{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`)
		if _, err := volumes.Patch(ctx, v.Name, types.StrategicMergePatchType, patch, metav1.PatchOptions{}); err != nil && !apierrors.IsNotFound(err) {
			t.Error(err)
		}
	}
}
