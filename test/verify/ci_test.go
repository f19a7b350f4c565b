package verify

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rhysd/actionlint"
	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

// TestWorkflows: GitHub would accept the repository's workflows, and the one in docs/reference/pipelines.md. Others' actions are pinned to a version.
func TestWorkflows(t *testing.T) {
	workflows := map[string]string{}
	for _, path := range files(t, ".yaml") {
		if strings.Contains(path, "/.github/workflows/") {
			workflows[path] = read(t, path)
		}
	}
	for _, block := range blocks(t, "docs/reference/pipelines.md", "yaml") {
		if strings.Contains(block, "runs-on:") {
			workflows["docs/reference/pipelines.md"] = block
		}
	}
	if len(workflows) < 3 {
		t.Fatalf("only %d workflows were found", len(workflows))
	}
	for path, text := range workflows {
		linter, err := actionlint.NewLinter(&bytes.Buffer{}, &actionlint.LinterOptions{})
		if err != nil {
			t.Fatal(err)
		}
		problems, err := linter.Lint(path, []byte(text), nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range problems {
			t.Error(p)
		}
		for _, action := range regexp.MustCompile(`uses: ([^.]\S+)`).FindAllStringSubmatch(text, -1) {
			if !regexp.MustCompile(`@v\d+\.\d+\.\d+$`).MatchString(action[1]) {
				t.Errorf("%s: %s has no exact version", path, action[1])
			}
		}
	}
}

// TestCIJobs runs the jobs in the README, the docs and the samples with a kubectl that only records its arguments. The plugin must accept them, and
// a script ends with the exit code of the first command that fails outside a condition.
func TestCIJobs(t *testing.T) {
	scripts := blocks(t, "docs/reference/pipelines.md", "sh")
	scripts = append(scripts, blocks(t, "docs/guide/ci.md", "sh")[1:]...) // The first block is the administrator's setup.
	tekton := []string{read(t, root+"/config/samples/ci/tekton.yaml")}
	for _, block := range slices.Concat(blocks(t, "docs/reference/pipelines.md", "yaml"), blocks(t, "README.md", "yaml"), tekton) {
		scripts = append(scripts, jobScripts(t, block)...)
	}
	commands := 0
	for _, script := range scripts {
		if !strings.Contains(script, "kubectl etcdmember") {
			continue
		}
		ran, code := runScript(t, script, 0)
		if code != 0 {
			t.Errorf("exit code %d of\n%s", code, script)
		}
		for _, args := range ran {
			commands++
			accepts(t, args)
		}
		if failed, code := runScript(t, script, 3); code != 3 || len(failed) != 1+strings.Count(script, "if kubectl") {
			t.Errorf("after the first command failed with 3, the script ran %d in all and ended with %d:\n%s", len(failed), code, script)
		}
	}
	if commands < 9 {
		t.Fatalf("only %d commands were found: the test would prove nothing", commands)
	}
}

// blocks are the code blocks of a language in a page of docs.
func blocks(t *testing.T, page, language string) []string {
	t.Helper()
	var all []string
	for _, found := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(read(t, root+"/"+page), -1) {
		all = append(all, found[1])
	}
	return all
}

// jobScripts are the scripts of a job of GitHub, GitLab or Tekton, each as the CI system runs it.
func jobScripts(t *testing.T, job string) []string {
	t.Helper()
	type step struct{ Run, Script string }
	type part struct {
		Steps  []step
		Script []string
	}
	var github struct{ Jobs map[string]part }
	var tekton struct {
		Kind string
		Spec part
	}
	gitlab := map[string]part{}
	var parts []part
	switch {
	case yaml.Unmarshal([]byte(job), &github) == nil && len(github.Jobs) > 0:
		for _, p := range github.Jobs {
			parts = append(parts, p)
		}
	case yaml.Unmarshal([]byte(job), &tekton) == nil && tekton.Kind == "Task":
		parts = []part{tekton.Spec}
	default:
		if err := yaml.Unmarshal([]byte(job), &gitlab); err != nil {
			t.Fatalf("not a job of GitHub, GitLab or Tekton: %v\n%s", err, job)
		}
	}
	var scripts []string
	for _, p := range parts {
		for _, s := range p.Steps {
			scripts = append(scripts, s.Run+s.Script)
		}
	}
	for _, p := range gitlab {
		scripts = append(scripts, "set -e\n"+strings.Join(p.Script, "\n"))
	}
	return scripts
}

// runScript runs a script whose kubectl ends with the given code. It returns the arguments of each kubectl, and the script's code.
func runScript(t *testing.T, script string, kubectlCode int) (ran [][]string, code int) {
	t.Helper()
	dir := t.TempDir()
	log := filepath.Join(dir, "log")
	kubectl := "#!/bin/sh\nprintf '%s\\n' \"$@\" '' >>\"$LOG\"\nexit \"$CODE\"\n"
	if err := os.WriteFile(filepath.Join(dir, "kubectl"), []byte(kubectl), 0o755); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("bash", "-c", script)
	cmd.Dir = dir // A script may write files.
	cmd.Env = []string{"PATH=" + dir + ":/usr/bin:/bin", "LOG=" + log, "CODE=" + string(rune('0'+kubectlCode)), "CLUSTER=sts/main"}
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatalf("can't run a script: %v: %s", err, out)
	}
	for args := range strings.SplitSeq(strings.TrimSuffix(read(t, log), "\n\n"), "\n\n") {
		ran = append(ran, strings.Split(args, "\n"))
	}
	return ran, cmd.ProcessState.ExitCode()
}

func newPlugin() *cobra.Command {
	return cli.NewRootCommand(&invocation.Factory{IOStreams: genericiooptions.NewTestIOStreamsDiscard(), Config: genericclioptions.NewConfigFlags(true)})
}

// accepts checks that the plugin has the command and its flags. It does not run it.
func accepts(t *testing.T, args []string) {
	t.Helper()
	if args[0] != "etcdmember" {
		t.Errorf("this runs another plugin: kubectl %s", strings.Join(args, " "))
		return
	}
	cmd, rest, err := newPlugin().Find(args[1:])
	if err == nil {
		err = cmd.ParseFlags(rest)
	}
	if err == nil {
		err = cmd.ValidateArgs(cmd.Flags().Args())
	}
	if err != nil || !cmd.Runnable() || slices.Contains(rest, "") {
		t.Errorf("the plugin does not accept 'kubectl %s': %v", strings.Join(args, " "), err)
	}
}
