//go:build soak

package explore

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// fromRoot resolves a path as make's user means it.
func fromRoot(path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join("../..", path)
}

func setting[T any](t *testing.T, name string, otherwise T, parse func(string) (T, error)) T {
	t.Helper()
	if os.Getenv(name) == "" {
		return otherwise
	}
	value, err := parse(os.Getenv(name))
	if err != nil {
		t.Fatalf("reading %s: %v", name, err)
	}
	return value
}

func programs() string { return fromRoot(cmp.Or(os.Getenv("PROGRAMS"), "bin")) }

// install installs the three programs of a folder for the whole lab. The controller is removed when the test ends.
func install(t *testing.T, dir string, flags ...string) Product {
	t.Helper()
	l := lab.Get(t)
	p := Product{Patience: setting(t, "PATIENCE", 90*time.Second, time.ParseDuration)}
	p.Plugin = func(ctx context.Context, stdout, stderr io.Writer, args ...string) int {
		cmd := exec.CommandContext(ctx, filepath.Join(dir, "kubectl-etcdmember"), args...)
		cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), "KUBECONFIG="+l.Kubeconfig()), stdout, stderr
		if err := cmd.Run(); cmd.ProcessState == nil {
			fmt.Fprintln(stderr, err)
		}
		return cmd.ProcessState.ExitCode()
	}
	run := func(args ...string) {
		var out strings.Builder
		if code := p.Plugin(context.Background(), &out, &out, args...); code != 0 {
			t.Fatalf("%v: exit code %d\n%s", args, code, &out)
		}
	}
	image := func(name string) string {
		return l.ProgramImage(t, filepath.Join(dir, name), fmt.Sprintf("x%08x", crc32.ChecksumIEEE([]byte(dir))))
	}
	controller, agent := image("etcdmember-controller"), image("etcdmember-agent")
	p.AgentImage, p.ControllerNamespace = agent, func(string) string { return "etcdmember-system" }
	t.Cleanup(func() { run("uninstall", "--abort-tasks", "--yes") })
	run(append([]string{"install", "--image=" + controller, "--agent-image=" + agent, "--read-secrets", "--force-conflicts", "--allow-downgrade"}, flags...)...)
	if err := l.AwaitPolicies(); err != nil {
		t.Fatal(err)
	}
	return p
}

// TestScenarios runs the files that match the patterns in FILES, or all written ones.
func TestScenarios(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	scenarios := map[string]Scenario{}
	for pattern := range strings.FieldsSeq(cmp.Or(os.Getenv("FILES"), "test/explore/scenarios/*.yaml")) {
		files, _ := filepath.Glob(fromRoot(pattern))
		if len(files) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		for _, file := range files {
			name := strings.TrimSuffix(filepath.Base(file), ".yaml")
			text, err := os.ReadFile(file)
			if err == nil {
				scenarios[name], err = parse(text)
			}
			if err != nil {
				t.Fatalf("%s: %v", file, err)
			}
		}
	}
	s := newSession(t)
	for _, name := range names(scenarios) {
		s.start(name, scenarios[name])
	}
	s.finish()
}

// TestExplore runs COUNT scenarios of SEED, or begins new ones for DURATION.
func TestExplore(t *testing.T) {
	seed := seeds.One(t)
	duration, count := setting(t, "DURATION", 0, time.ParseDuration), 10
	if duration > 0 {
		count = math.MaxInt
	}
	count = setting(t, "COUNT", count, strconv.Atoi)
	s, next, begun := newSession(t), draws(seed), time.Now()
	inTime := func() bool {
		return duration == 0 || time.Since(begun)+time.Duration(len(s.postponed))*usualTime < duration
	}
	for i := 1; i <= count && inTime() && s.wanted.Err() == nil; i++ {
		s.start(fmt.Sprintf("seed-%d-%d", seed, i), next())
	}
	s.finish()
}
