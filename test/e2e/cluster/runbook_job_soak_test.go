//go:build soak && unix

package cluster

import (
	"bufio"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestRunbookCancelledJob runs the script of the guide for CI with the roles of that page, on a cluster with TLS. The job is killed in each
// step, and then runs again from the top.
func TestRunbookCancelledJob(t *testing.T) {
	t.Parallel()
	c, bin, dir := &ciCluster{agentPods: newAgentPods(t)}, t.TempDir(), t.TempDir()
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	c.etcd = c.lab.StartEtcd(t, c.namespace, lab.EtcdOptions{TLS: true, Mutate: func(set *appsv1.StatefulSet) {
		set.Annotations = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}
	}})
	e2e.StartController(t, c.lab, e2e.ControllerOptions{Namespace: c.namespace, Watches: c.namespace})
	c.lab.LoadImages(t, "agent")
	job := c.newJob(t, "runner")
	c.adopt(t)
	c.awaitObserved(t)
	_, err := c.etcd.Client(t).Put(t.Context(), "kept", "value")
	e2e.NoError(t, err)
	script := regexp.MustCompile("(?s)```sh\n(set -e.*?)```").FindStringSubmatch(readPage(t, "docs/guide/ci.md"))[1]
	script = strings.NewReplacer("-n etcd", "-n "+c.namespace, "fast", lab.ClassExpandable, "25Gi", "512Mi --soak 2s").Replace(script)
	script = strings.TrimSpace(script) + " --member-timeout=10s\n" // The flag tells the last doctor from the first.
	env := append(os.Environ(), "KUBECONFIG="+job.kubeconfig, "PATH="+bin+":"+filepath.Dir(c.lab.KubectlPath())+":"+os.Getenv("PATH"))

	for _, killAt := range []string{
		`^\+ kubectl etcdmember doctor`,
		`^\+ kubectl etcdmember snapshot`,
		`^\+ kubectl etcdmember roll-volumes`,
		`etcdmembertask.* created`,
		`^\[.*main-\d: (stopping|restarting)`, // The first step follows the task of the previous run.
		`^\+ kubectl etcdmember doctor .*--member-timeout`,
	} {
		if isKilled, err := runJob(t, script, dir, env, regexp.MustCompile(killAt)); !isKilled {
			t.Fatalf("the job has ended before %s: %v", killAt, err)
		}
	}
	_, err = runJob(t, script, dir, env, nil)
	e2e.NoError(t, err)

	var saved struct{ Items []struct{ Location string } }
	e2e.NoError(t, json.Unmarshal(e2e.MustGet[[]byte](t)(os.ReadFile(filepath.Join(dir, "snapshot.json"))), &saved))
	job.run("backup verify --from "+filepath.Join(dir, saved.Items[0].Location)).Contains(t, 0, "Sound")
	if result := string(e2e.MustGet[[]byte](t)(os.ReadFile(filepath.Join(dir, "roll.json")))); !strings.Contains(result, "NothingToDo") {
		t.Errorf("the last run has printed %s", result)
	}
	get := func(resource, path string) string {
		return c.lab.Kubectl(t, "get", resource, "-n", c.namespace, "-o", "jsonpath={.items[*]"+path+"}")
	}
	tasks, classes := get("etcdmembertasks", ".status.phase"), get("pvc", ".spec.storageClassName")
	if tasks != "Succeeded" || strings.Count(classes, lab.ClassExpandable) != 3 || allKeys(t, c.etcd.Client(t))["kept"] != "value" {
		t.Errorf("the tasks are %q, the PVCs have the classes %q, or the key is lost", tasks, classes)
	}
}

// runJob runs a script, and kills all its processes at the first line of standard error that matches. killAt may be nil.
func runJob(t *testing.T, script, dir string, env []string, killAt *regexp.Regexp) (isKilled bool, _ error) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "sh", "-xc", script)
	cmd.Dir, cmd.Env, cmd.SysProcAttr = dir, env, &syscall.SysProcAttr{Setpgid: true}
	stderr, err := cmd.StderrPipe()
	e2e.NoError(t, err)
	e2e.NoError(t, cmd.Start())
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		if t.Log(lines.Text()); !isKilled && killAt != nil && killAt.MatchString(lines.Text()) {
			isKilled = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) == nil
		}
	}
	return isKilled, cmd.Wait()
}
