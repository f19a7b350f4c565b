package server

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestPastedCommands: two contexts have the same cluster with the same troubles. What is printed for one changes that one, and not the current one.
func TestPastedCommands(t *testing.T) {
	t.Parallel()
	const ns, ours = "shop", "kubectl etcdmember --context 'my staging' -n shop "
	production, staging := startAPIServer(t), startAPIServer(t)
	shell := shellWith(t, "production", map[string]*apiServer{"production": production, "my staging": staging})
	for _, s := range []*apiServer{production, staging} {
		s.plugin(t, "crd", "install").Contains(t, 0)
		rollable(t, s, ns)
		// The words are those that earlier releases have stored, too.
		e2e.NoError(t, s.report(t.Context(), ns, s.ask(t, ns), `{phase: Failed, reason: NotVerified, finishedAt: "2026-12-01T12:01:30Z", message: "main-0 is still held. `+
			`To release the pod, run: kubectl patch pod main-0 -n shop -p '{\"metadata\":{\"$deleteFromPrimitiveList/finalizers\":[\"`+v1alpha1.FinalizerHold+`\"]}}'"}`))
		s.ask(t, ns)
		for i := range 3 {
			s.runPod(t, ns, "main", i)
		}
		s.merge(t, ns, podResource, "main-0", `{"metadata":{"finalizers":["`+v1alpha1.FinalizerHold+`"]}}`)
	}
	versions := func(s *apiServer) string {
		r := s.kubectl(t, "", "get", "sts,pods,pvc,pdb,edm,etcdmembertasks", "-n", ns, "-o", "jsonpath={.items[*].metadata.resourceVersion}")
		r.Contains(t, 0)
		return r.Stdout
	}
	var failed, paused string
	for _, task := range staging.tasks(t, ns) {
		if task.Status.Phase.Finished() {
			failed = task.Name
		} else {
			paused = task.Name
			e2e.NoError(t, staging.report(t.Context(), ns, task.Name, `{phase: Paused, reason: Paused}`))
		}
	}
	untouched := versions(production)
	for _, c := range []struct{ command, printed, more string }{
		{"doctor main", `(kubectl .*rollout resume .*)`, " --wait=false"},
		{"move-leader main --yes --timeout=1m", `'(kubectl .*rollout resume [^']*)'`, " --wait=false"},
		{"rollout status task/" + failed, `To release the pod, run: (.*)`, ""},
	} {
		staging.merge(t, ns, taskResource, paused, `{"spec":{"desired":"Paused"}}`)
		said, _ := shell(ours + c.command)
		printed := regexp.MustCompile(c.printed).FindStringSubmatch(said)
		if printed == nil || strings.Count(said, "kubectl ") != strings.Count(said, " --context ")+strings.Count(said, "etcdmember explain") {
			t.Errorf("%s: got\n%s\nwant %s, and the context in each command", c.command, said, c.printed)
			continue
		}
		before := versions(staging)
		t.Log(printed[1])
		if out, err := shell(printed[1] + c.more); err != nil || versions(staging) == before {
			t.Errorf("%s: got %v and\n%s\nwant it to change staging", printed[1], err, out)
		}
		if got := versions(production); got != untouched {
			t.Fatalf("%s: production has versions %s, want %s", printed[1], got, untouched)
		}
	}
}

// shellWith returns a shell that has kubectl, the plugin, and a context for each server.
func shellWith(t *testing.T, current string, servers map[string]*apiServer) func(command string) (string, error) {
	t.Helper()
	dir, all := t.TempDir(), clientcmdapi.NewConfig()
	for name, s := range servers {
		one, err := clientcmd.LoadFromFile(s.Kubeconfig)
		e2e.NoError(t, err)
		context := one.Contexts[one.CurrentContext]
		all.Clusters[name], all.AuthInfos[name] = one.Clusters[context.Cluster], one.AuthInfos[context.AuthInfo]
		all.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	}
	all.CurrentContext = current
	e2e.NoError(t, clientcmd.WriteToFile(*all, filepath.Join(dir, "config")))
	e2e.NoError(t, os.Symlink(apiserver.Binary(t, "k8s", "kubectl"), filepath.Join(dir, "kubectl")))
	e2e.BuildCommand(t, dir, "kubectl-etcdmember")
	return func(command string) (string, error) {
		sh := exec.CommandContext(t.Context(), "sh", "-c", command)
		sh.Env = []string{"PATH=" + dir, "HOME=" + dir, "KUBECONFIG=" + filepath.Join(dir, "config")}
		out, err := sh.CombinedOutput()
		return string(out), err
	}
}
