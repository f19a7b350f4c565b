package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// cureCase breaks a cluster. doctor must then say all of says, and print a command that makes the cluster healthy.
type cureCase struct {
	options shapes.Options
	breaks  func(*testing.T, *cureRun)
	says    []string
}

// cureRun is a cluster, and the directory in which commands run.
type cureRun struct {
	*shapes.Cluster
	dir string
}

// TestCure: the error is in the log only, before a long usage text.
func TestCure(t *testing.T) {
	t.Parallel()
	cureCase{
		options: shapes.Options{Kind: shapes.Plain},
		breaks: func(t *testing.T, c *cureRun) {
			c.kubectl(t, "patch", c.Ref, "--type=json", "-p", `[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--enable-v2"}]`)
		},
		says: []string{"etcd does not recognize a flag", "the log says: flag provided but not defined: -enable-v2"},
	}.run(t)
}

func (tc cureCase) run(t *testing.T) {
	c := &cureRun{shapes.Start(t, tc.options), t.TempDir()}
	tc.breaks(t, c)
	command := strings.Replace(c.printedCommand(t, tc.says), " plan restore ", " restore ", 1) // The user accepts the plan.
	// The way back from OnDelete is for later.
	command, _, _ = strings.Cut(command, ". When all members are healthy")
	shell := c.shell(t, command)
	if strings.Contains(command, "kubectl etcdmember") {
		c.StartController(t)
		e2e.BuildCommand(t, c.dir, "kubectl-etcdmember")
		shell.Stdin = e2e.Terminal(t, strings.Repeat(c.Name+"\n", c.Members)) // a task asks for the cluster's name
	}
	out, err := shell.CombinedOutput()
	t.Logf("$ %s\n%s", command, out)
	e2e.NoError(t, err)
	c.WaitReady(t)
	e2e.WaitFor(t, e2e.Settled, "all members are healthy", func(ctx context.Context) error {
		cluster, err := c.doctor(ctx, "--live", e2e.Patiently)
		// Some cases delete all PVCs. The warning about that loss outlasts the cure.
		isOtherFault := func(f diagnosis) bool {
			return f.Severity != "Notice" && !strings.HasPrefix(f.Message, "all members started without data")
		}
		isCured := cluster.Verdict == "Healthy" || (cluster.Verdict == "Degraded" && !slices.ContainsFunc(cluster.Findings, isOtherFault))
		if err == nil && !isCured {
			err = fmt.Errorf("%+v", cluster)
		}
		return err
	})
}

func (c *cureRun) shell(t *testing.T, command string) *exec.Cmd {
	shell := exec.CommandContext(t.Context(), "sh", "-ec", command)
	shell.Dir = c.dir
	shell.Env = append(os.Environ(), "KUBECONFIG="+c.Lab.Kubeconfig(), "PATH="+c.dir+":"+filepath.Dir(c.Lab.KubectlPath())+":"+os.Getenv("PATH"))
	return shell
}

// printedCommand waits for the finding, and returns its advice from the first command on.
func (c *cureRun) printedCommand(t *testing.T, says []string) (command string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "doctor names the cause", func(ctx context.Context) error {
		cluster, err := c.doctor(ctx)
		if err != nil {
			return err
		}
	findings:
		for _, f := range cluster.Findings {
			for _, part := range says {
				if !strings.Contains(f.Message+" "+f.Advice, part) {
					continue findings
				}
			}
			if _, rest, ok := strings.Cut(f.Advice, ": kubectl "); ok {
				t.Logf("%s\nnext: %s", f.Message, f.Advice)
				command = "kubectl " + rest
				return nil
			}
		}
		return fmt.Errorf("%+v", cluster)
	})
	return command
}

type diagnosed struct {
	Verdict  string
	Findings []diagnosis
}

type diagnosis struct{ Severity, Message, Advice string }

func (c *cureRun) doctor(ctx context.Context, flags ...string) (diagnosed, error) {
	var stdout, stderr strings.Builder
	e2e.Invocation{Kubeconfig: c.Lab.Kubeconfig()}.RunTo(ctx, &stdout, &stderr, append([]string{"doctor", c.Ref, "-n", c.Namespace, "-o", "json"}, flags...)...)
	var cluster diagnosed
	if json.Unmarshal([]byte(stdout.String()), &cluster) != nil {
		return diagnosed{}, fmt.Errorf("doctor printed: %s%s", &stdout, &stderr)
	}
	return cluster, nil
}

func (c *cureRun) kubectl(t *testing.T, args ...string) {
	t.Helper()
	c.Lab.Kubectl(t, append([]string{"-n", c.Namespace}, args...)...)
}
