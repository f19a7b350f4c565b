//go:build soak

package cluster

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestDeploy is a new user's way: 'make deploy' with a registry that needs a password, and then 'roll-volumes' on a cluster with TLS. It runs alone,
// because the controller that it installs would take the tasks of other tests.
func TestDeploy(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	l, docker := lab.Get(t), t.TempDir()
	registry := l.StartRegistry(t, "user", "secret")
	c := shapes.Start(t, shapes.Options{Kind: shapes.Hosted})
	deploy := func(password string) (string, error) {
		config := fmt.Sprintf(`{"auths":{%q:{"auth":%q}}}`, registry, base64.StdEncoding.EncodeToString([]byte("user:"+password)))
		e2e.NoError(t, os.WriteFile(filepath.Join(docker, "config.json"), []byte(config), 0o600))
		// Other tests may have applied roles and policies of another version.
		// The version makes images of their own: once a kubelet has pulled one with a password, it gives it to no pod without.
		cmd := exec.CommandContext(t.Context(), "make", "deploy", "REGISTRY="+registry+"/team", "INSTALL_FLAGS=--force-conflicts", "VERSION=v0.1.0-private-dev")
		cmd.Dir, cmd.Env = repository, append(os.Environ(), "KUBECONFIG="+l.Kubeconfig(), "DOCKER_CONFIG="+docker)
		cmd.Stdin = e2e.Terminal(t, "y\n")
		out, err := cmd.CombinedOutput()
		t.Logf("%s\n%s", cmd, out)
		return string(out), err
	}
	if out, err := deploy("wrong"); err == nil || !strings.Contains(out, "docker login "+registry) || strings.Contains(out, "building") {
		t.Fatalf("a wrong password is not found before the build: %v", err)
	}
	plugin := e2e.Invocation{Kubeconfig: l.Kubeconfig()}
	t.Cleanup(func() {
		var said strings.Builder
		if plugin.RunTo(context.Background(), &said, &said, "uninstall", "--abort-tasks", "--yes") != 0 {
			t.Error(said.String())
		}
		e2e.DiscardVolumes(context.Background(), t, l, c.Namespace)
	})
	out, err := deploy("secret")
	if stored := l.Kubectl(t, "get", "secrets", "-A", "--field-selector=metadata.name=etcdmember-registry", "-o", "name"); err == nil || stored != "" {
		t.Fatalf("got the error %v and the Secrets %q, want a request for a Secret", err, stored)
	}
	for line := range strings.Lines(strings.NewReplacer("=USER", "=user", "=TOKEN", "=secret").Replace(out)) {
		if command, is := strings.CutPrefix(line, "  kubectl "); is {
			l.Kubectl(t, strings.Fields(command)...)
		}
	}
	_, err = deploy("secret")
	e2e.NoError(t, err)

	writes := c.Record(t)
	plugin.In = e2e.Terminal(t, "y\n"+c.Name+"\n")
	r := plugin.Run(t, "roll-volumes", c.Name, "-n", c.Namespace, "--storage-class", lab.ClassExpandable, "--soak=1s", "--timeout=10m", e2e.Patiently)
	t.Logf("%s%s", r.Stderr, r.Stdout)
	r.Contains(t, 0, "Grant that? [y/N]", "granted: copy the registry's password", "granted: let ServiceAccount", "Succeeded")
	writes.Check(t)

	// A campaign grants at each cluster's turn.
	l.Kubectl(t, "delete", "rolebindings", "--all", "-n", c.Namespace)
	plugin.In = strings.NewReader(plugin.Run(t, "plan", "roll-volumes", "--all", "--renew", "--soak=1s", "-n", c.Namespace, "-o", "yaml", e2e.Patiently).Stdout)
	plugin.Run(t, "campaign", "run", "-", "--yes", "--grant", "--timeout=5m", e2e.Patiently).Contains(t, 0, "granted: let ServiceAccount", "1 Done")

	// A Job needs the registry's password, too.
	credentialsRun{c}.createSnapshotClaim(t)
	l.Kubectl(t, "delete", "secret", "etcdmember-registry", "-n", c.Namespace)
	l.Kubectl(t, "patch", "serviceaccount", "default", "-n", c.Namespace, "-p", `{"imagePullSecrets":[{"name":"for-etcd"}]}`)
	schedule := []string{"snapshot", c.Name, "-n", c.Namespace, "--to=pvc/" + snapshotClaim, "--schedule=@yearly", e2e.Patiently}
	plugin.In = nil
	plugin.Run(t, schedule...).Contains(t, 0, "no current copy of Secret", "add --grant")
	plugin.Run(t, append(schedule, "--grant")...).Contains(t, 0, "granted: copy the registry's password")
	if names := l.Kubectl(t, "get", "cronjobs", "-n", c.Namespace, "-o", "jsonpath={..imagePullSecrets[*].name}"); names != "for-etcd etcdmember-registry" {
		t.Errorf("the CronJob's pull secrets are %q", names)
	}

	// The nodes had neither image.
	pulls := l.Kubectl(t, "get", "events", "-A", "--field-selector=reason=Pulled", "-o", "jsonpath={.items[*].message}")
	for _, program := range []string{"agent", "controller"} {
		if want := fmt.Sprintf(`Successfully pulled image "%s/team/etcdmember-%s@sha256:`, registry, program); !strings.Contains(pulls, want) {
			t.Errorf("no event says: %s", want)
		}
	}
	plugin.Run(t, "uninstall", "--yes").Contains(t, 0)
	e2e.WaitFor(t, e2e.Settled, "the registry's password is deleted everywhere", func(ctx context.Context) error {
		left, err := l.TryKubectl(ctx, "get", "secrets", "-A", "--field-selector=metadata.name=etcdmember-registry", "-o", "name")
		if err == nil && left != "" {
			err = e2e.ErrNotYet
		}
		return err
	})
}
