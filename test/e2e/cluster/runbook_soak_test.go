//go:build soak

package cluster

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRunbookDeadNode follows the page for a dead node. It is not run beside others, which have pods there.
func TestRunbookDeadNode(t *testing.T) {
	bin := t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	followRunbook(t, startRolling(t, lab.EtcdOptions{}), bin, "dead-node")
}

// TestRunbookTutorial follows the tutorial. It runs alone, because the controller that it installs would take the tasks of other tests.
func TestRunbookTutorial(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	l, bin := lab.Get(t), t.TempDir()
	l.LoadImages(t, "sample-etcd")
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	t.Cleanup(func() {
		if l.IsOwn() {
			return // the script deletes volumes, and so refuses every cluster but the lab
		}
		cleanUp := exec.Command(repository + "/hack/tutorial-cleanup.sh")
		cleanUp.Env = append(os.Environ(), "KUBECONFIG="+l.Kubeconfig(), "PATH="+bin+":"+filepath.Dir(l.KubectlPath())+":"+os.Getenv("PATH"))
		if out, err := cleanUp.CombinedOutput(); err != nil {
			t.Errorf("cleaning up after the tutorial: %v\n%s", err, out)
		}
	})
	// Other tests may have applied roles and policies of another version.
	deploy := exec.CommandContext(t.Context(), "bash", "-c", `eval "$(go run ./test/lab/cmd/lab env)" && make deploy YES=1 INSTALL_FLAGS=--force-conflicts`)
	if l.IsOwn() {
		deploy = exec.CommandContext(t.Context(), "make", "deploy", "YES=1")
		deploy.Env = append(os.Environ(), "KUBECONFIG="+l.Kubeconfig())
	}
	deploy.Dir = repository
	out, err := deploy.CombinedOutput()
	agent := regexp.MustCompile(`delivered (\S+/agent:\S+)`).FindSubmatch(out)
	if err != nil || agent == nil {
		t.Fatalf("make deploy: %v\n%s", err, out)
	}
	b := newRunbook(t, repository+"/docs/guide/tutorial", "etcd", l.Kubeconfig(), "main")
	b.names["$AGENT"] = string(agent[1])
	if l.IsOwn() {
		const defaultClass = `jsonpath={.items[?(@.metadata.annotations.storageclass\.kubernetes\.io/is-default-class=="true")].metadata.name}`
		b.names["class stays lab-standard"] = "class stays " + strings.TrimSpace(l.Kubectl(t, "get", "storageclass", "-o", defaultClass))
	}
	b.run(bin)
}

// TestRunbookPeerTLS follows the page for a cluster without it.
func TestRunbookPeerTLS(t *testing.T) {
	t.Parallel()
	bin := t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	followRunbook(t, startRolling(t, lab.EtcdOptions{Mutate: func(set *appsv1.StatefulSet) {
		changePeerScheme(set, "https", "http")
		pod := &set.Spec.Template.Spec
		etcd := &pod.Containers[0]
		etcd.Command = slices.DeleteFunc(etcd.Command, func(argument string) bool { return strings.HasPrefix(argument, "--peer-") })
		etcd.VolumeMounts = slices.DeleteFunc(etcd.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == "peer-tls" })
		pod.Volumes = slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == "peer-tls" })
	}}), bin, "peer-tls")
}

// TestRunbookUndo follows the page about deleted keys, which no snapshot has.
func TestRunbookUndo(t *testing.T) {
	t.Parallel()
	bin := t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	e2e.NoError(t, os.Symlink(apiserver.Binary(t, "etcd36", "etcd"), filepath.Join(bin, "etcd")))
	a := newAgentPods(t)
	r := &rollingCluster{supervisedPods: &supervisedPods{
		Client: a.dynamic, Namespace: a.namespace, agentPods: a, etcd: a.lab.StartEtcd(t, a.namespace, lab.EtcdOptions{Version: lab.Etcd36, Replicas: 1}),
	}}
	r.startController(t)
	r.lab.LoadImages(t, "agent", "scripted-etcd") // the second has busybox
	r.newSet(t, "undo", 1)
	b := newRunbook(t, runbooks+"undo-deletion", r.namespace(), r.lab.Kubeconfig(), "undo")
	b.rollingCluster, b.names["docker.io/library/busybox"] = r, "etcdmember.local/scripted/etcd:"+lab.Etcd36+"-debian-12-r0"
	b.useDocumentedRoles(r.lab)
	b.own = map[string]func(*testscript.TestScript, bool, []string){"read-index": func(*testscript.TestScript, bool, []string) {
		b.names["--before 16"] = "--before " + regexp.MustCompile(`(?m)^(\d+) .* Prefix `).FindStringSubmatch(b.shown)[1]
	}}
	b.run(bin)
}

// TestRunbookCI runs the documented CI jobs after a change of the pod template, those with --in-cluster inside of the cluster's network.
func TestRunbookCI(t *testing.T) {
	t.Parallel()
	jobs := readPage(t, "docs/reference/pipelines.md") + readPage(t, "config/samples/ci/tekton.yaml")
	r := startRolling(t, lab.EtcdOptions{Mutate: func(set *appsv1.StatefulSet) { set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType }})
	dns, err := r.lab.Client().CoreV1().Services(metav1.NamespaceSystem).Get(t.Context(), "kube-dns", metav1.GetOptions{})
	e2e.NoError(t, err)
	// The lab has a /tmp of its own.
	dir, err := os.MkdirTemp(filepath.Dir(r.lab.Kubeconfig()), "ci-")
	e2e.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	e2e.BuildCommand(t, dir, "kubectl-etcdmember")
	resolv := filepath.Join(dir, "resolv.conf")
	e2e.NoError(t, os.WriteFile(resolv, fmt.Appendf(nil, "search svc.cluster.local cluster.local\nnameserver %s\noptions ndots:5\n", dns.Spec.ClusterIP), 0o644))

	r.lab.Kubectl(t, "set", "env", "statefulset/main", "-n", r.namespace(), "-c", lab.EtcdContainer, "ETCD_SNAPSHOT_COUNT=20000")
	ran, job := map[string]bool{}, newAccount(t, r.lab, r.namespace(), "runner")
	job.grantAsInGuide()
	commands := regexp.MustCompile(`kubectl etcdmember ((?:doctor|roll-pods) .*)`).FindAllStringSubmatch(jobs, -1)
	slices.SortFunc(commands, slices.Compare) // doctor comes first, as in the jobs.
	for _, found := range commands {
		command := strings.NewReplacer(`"$CLUSTER"`, "sts/main", " -n etcd", "").Replace(found[1])
		if ran[command] || strings.Contains(command, "`") {
			continue
		}
		ran[command] = true
		args := strings.Fields(command)
		if strings.Contains(command, "--in-cluster") {
			inside := []string{"unshare", "--mount", "sh", "-c", `mount --bind "$1" /etc/resolv.conf && shift && exec "$@"`, "sh", resolv, filepath.Join(dir, "kubectl-etcdmember"), "-n", r.namespace()}
			args = append(args, "--as=system:serviceaccount:"+r.namespace()+":"+job.name)
			t.Logf("%s:\n%s", command, r.lab.Exec(t, append(inside, args...)...))
			continue
		}
		if run := job.run(command); run.Code != 0 {
			t.Fatalf("exit code %d", run.Code)
		}
	}
	if len(ran) != 4 {
		t.Errorf("%d commands were run: %v", len(ran), ran)
	}
}
