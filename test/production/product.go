//go:build linux

package production

import (
	"context"
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// product is the plugin, the controller and the agent of one checkout.
type product struct {
	plugin, controllerImage, agentImage string
}

// installProduct installs the CRDs, roles and policies of a checkout, and gives its images to the nodes.
func installProduct(t testing.TB, l *lab.Lab, checkout string) product {
	t.Helper()
	bin := filepath.Join(checkout, "bin")
	if checkout == "" {
		// The directory outlives the test, so that Go links the programs again only after a change.
		checkout, bin = e2e.RepoPath("."), e2e.RepoPath("bin/production")
		build := exec.Command("go", "build", "-C", checkout, "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", bin+"/", "./cmd/...")
		build.Env = append(os.Environ(), "CGO_ENABLED=0")
		if out, err := build.CombinedOutput(); err != nil {
			t.Fatalf("building the programs: %v\n%s", err, out)
		}
	}
	image := func(program string) string {
		return l.ProgramImage(t, filepath.Join(bin, program), fmt.Sprintf("x%08x", crc32.ChecksumIEEE([]byte(bin))))
	}
	p := product{filepath.Join(bin, "kubectl-etcdmember"), image("etcdmember-controller"), image("etcdmember-agent")}
	RunCommand(t.Context(), t, p.plugin, "crd", "install", "--allow-downgrade", "--force-conflicts", "--kubeconfig="+l.Kubeconfig()).MustSucceed(t)
	for _, dir := range []string{"rbac", "admission"} {
		l.Kubectl(t, "apply", "--server-side", "--force-conflicts", "-k", filepath.Join(checkout, "config", dir))
	}
	e2e.NoError(t, l.AwaitPolicies())
	return p
}

// UseCheckout replaces the product with that of another checkout. See Options.Checkout. No task may be running.
func (c *Cluster) UseCheckout(t testing.TB, checkout string) {
	t.Helper()
	if checkout == c.options.Checkout {
		return
	}
	c.product, c.options.Checkout = installProduct(t, c.Lab, checkout), checkout
	const controller, container = "deployment/etcdmember-controller", "/spec/template/spec/containers/0"
	// The last --agent-image counts.
	c.Lab.Kubectl(t, "patch", "-n", c.Namespace, controller, "--type=json", "-p", fmt.Sprintf(`[
		{"op": "replace", "path": "/spec/strategy", "value": {"type": "Recreate"}},
		{"op": "replace", "path": "%[1]s/image", "value": %[2]q}, {"op": "add", "path": "%[1]s/args/-", "value": "--agent-image=%[3]s"}]`,
		container, c.product.controllerImage, c.product.agentImage))
	c.Lab.Kubectl(t, "rollout", "status", "-n", c.Namespace, controller, "--timeout="+e2e.Settled.String())
}

// Result is the outcome of a command.
type Result struct {
	Stdout, Stderr string
	// ExitCode is -1 if the command was killed.
	ExitCode int
	Duration time.Duration
}

// MustSucceed ends the test unless the exit code is 0.
func (r Result) MustSucceed(t testing.TB) {
	t.Helper()
	if r.ExitCode != 0 {
		t.Fatalf("the command ended with exit code %d, want 0", r.ExitCode)
	}
}

// Plugin returns the path of the plugin.
func (c *Cluster) Plugin() string { return c.product.plugin }

// Command returns the command line that runs the plugin in the cluster's namespace.
func (c *Cluster) Command(args ...string) []string {
	return slices.Concat([]string{c.Plugin()}, args, []string{"--kubeconfig=" + c.Lab.Kubeconfig(), "-n", c.Namespace})
}

// Run runs the plugin in the cluster's namespace, without a terminal.
func (c *Cluster) Run(t testing.TB, args ...string) Result {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), c.Patience())
	defer cancel()
	return RunCommand(ctx, t, c.Command(args...)...)
}

// RunCommand runs a command, and logs each line of its output with the elapsed time. The command is interrupted when ctx ends.
func RunCommand(ctx context.Context, t testing.TB, command ...string) Result {
	t.Helper()
	fmt.Fprintln(t.Output(), "$", filepath.Base(command[0]), strings.Join(command[1:], " "))
	begun := time.Now()
	var printing sync.Mutex
	logLine := func(line string) {
		printing.Lock()
		defer printing.Unlock()
		fmt.Fprintf(t.Output(), "%7.1fs | %s\n", time.Since(begun).Seconds(), line)
	}
	stdout, stderr := &lineLogger{logLine: logLine}, &lineLogger{logLine: logLine}
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = stdout, stderr, apiserver.DieWithParent()
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, 30*time.Second
	if err := cmd.Run(); cmd.ProcessState == nil {
		t.Fatalf("starting %s: %v", command[0], err)
	}
	return Result{Stdout: stdout.finish(), Stderr: stderr.finish(), ExitCode: cmd.ProcessState.ExitCode(), Duration: time.Since(begun)}
}

// lineLogger keeps all that is written, and logs each line as soon as the line is complete.
type lineLogger struct {
	logLine func(string)
	text    strings.Builder
	logged  int
}

func (w *lineLogger) Write(p []byte) (int, error) {
	w.text.Write(p)
	for {
		line, _, isComplete := strings.Cut(w.text.String()[w.logged:], "\n")
		if !isComplete {
			return len(p), nil
		}
		w.logLine(line)
		w.logged += len(line) + 1
	}
}

func (w *lineLogger) finish() string {
	if rest := w.text.String()[w.logged:]; rest != "" {
		w.logLine(rest)
	}
	return w.text.String()
}
