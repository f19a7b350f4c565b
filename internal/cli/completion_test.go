package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

func TestCompletionOfShells(t *testing.T) {
	for shell, want := range map[string]string{
		"bash":       "# bash completion V2 for kubectl-etcdmember",
		"zsh":        "#compdef kubectl-etcdmember",
		"fish":       "# fish completion for kubectl-etcdmember",
		"powershell": "# powershell completion for kubectl-etcdmember",
	} {
		f, stdout, stderr := clitest.NewFactory("")
		if code := Main(t.Context(), f, []string{"completion", shell}); code != invocation.ExitOK || stderr.Len() > 0 || !strings.HasPrefix(stdout.String(), want) {
			t.Errorf("completion %s: exit code %d, stderr %q, stdout begins %.60q; want %q", shell, code, stderr, stdout, want)
		}
	}
}

func TestCompletionBadInput(t *testing.T) {
	for _, tc := range []struct {
		args   []string
		stderr string
	}{
		{nil, "error: one argument is required: bash, zsh, fish, powershell or kubectl; see 'kubectl etcdmember completion --help'\n"},
		{[]string{"bash", "zsh"}, "error: one argument is required: bash, zsh, fish, powershell or kubectl; see 'kubectl etcdmember completion --help'\n"},
		{[]string{"tcsh\x1b"}, "error: no completion for \"tcsh\\x1b\"; use bash, zsh, fish, powershell or kubectl\n"},
		{[]string{"bash", "--install=."}, "error: --install works only with 'completion kubectl'; redirect the script of a shell to a file with >\n"},
	} {
		f, stdout, stderr := clitest.NewFactory("")
		code := Main(t.Context(), f, append([]string{"completion"}, tc.args...))
		if code != 2 || stdout.Len() > 0 || stderr.String() != tc.stderr {
			t.Errorf("completion %q: exit code %d, stdout %q, stderr\n%s\nwant\n%s", tc.args, code, stdout, stderr, tc.stderr)
		}
	}
}

func TestCompletionOfKubectl(t *testing.T) {
	dir := t.TempDir()
	install := func(dir string) (code int, stdout, stderr string) {
		f, out, errOut := clitest.NewFactory("")
		code = Main(t.Context(), f, []string{"completion", "kubectl", "--install", dir})
		return code, out.String(), errOut.String()
	}
	file := filepath.Join(dir, "kubectl_complete-etcdmember")
	warning := "warning: " + dir + " is not in your PATH, so kubectl will not find kubectl_complete-etcdmember\n"

	if code, stdout, stderr := install(dir); code != 0 || stdout != file+" installed\n" || stderr != warning {
		t.Errorf("exit code %d, stdout %q, stderr %q", code, stdout, stderr)
	}
	t.Setenv("PATH", dir+string(filepath.ListSeparator)+os.Getenv("PATH"))
	if code, stdout, stderr := install(dir); code != 0 || stdout != file+" unchanged\n" || stderr != "" {
		t.Errorf("exit code %d, stdout %q, stderr %q", code, stdout, stderr)
	}

	// It hands the words on as they are, the empty one included.
	fake := filepath.Join(dir, "kubectl-etcdmember")
	if err := os.WriteFile(fake, []byte("#!/bin/sh\nfor a in \"$@\"; do echo \"<$a>\"; done\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(file, "adopt", "a b", "").CombinedOutput()
	if want := "<__complete>\n<adopt>\n<a b>\n<>\n"; err != nil || string(out) != want {
		t.Errorf("the shim runs %q (%v), want %q", out, err, want)
	}

	f, stdout, _ := clitest.NewFactory("")
	if code := Main(t.Context(), f, []string{"completion", "kubectl"}); code != 0 {
		t.Errorf("exit code %d", code)
	}
	if text, err := os.ReadFile(file); err != nil || string(text) != stdout.String() {
		t.Errorf("what is printed is not what is installed: %q and %q (%v)", stdout, text, err)
	}

	if err := os.WriteFile(file, []byte("someone else's"), 0o755); err != nil {
		t.Fatal(err)
	}
	if code, _, stderr := install(dir); code != invocation.ExitRefused || stderr != "error: can't install "+file+": the existing file is not from this plugin; move it away first\n" {
		t.Errorf("exit code %d, stderr %q", code, stderr)
	}
	missing := filepath.Join(dir, "missing")
	if code, _, stderr := install(missing); code != 2 || !strings.HasPrefix(stderr, "error: can't write to directory "+missing+": ") {
		t.Errorf("exit code %d, stderr %q", code, stderr)
	}
}

// TestCompletionOfArguments: what is offered is what the command can do something with.
func TestCompletionOfArguments(t *testing.T) {
	const member = "apiVersion: druid.gardener.cloud/v1alpha1\nkind: EtcdMember\nmetadata: {name: %s, namespace: ns}\nspec: {clusterRef: {kind: StatefulSet, name: pub}}\n---\n"
	const task = "apiVersion: druid.gardener.cloud/v1alpha1\nkind: EtcdMemberTask\nmetadata: {name: %s, namespace: ns}\nspec: {clusterRef: {kind: StatefulSet, name: %s}}\nstatus: {phase: %s}\n---\n"
	s := listserver.Start(t, clitest.AnEtcd+clitest.EtcdsSet()+clitest.APod+fmt.Sprintf(member, "pub-0")+fmt.Sprintf(member, "pub-10")+fmt.Sprintf(member, "pub-9")+
		fmt.Sprintf(task, "a", "over", "Succeeded")+fmt.Sprintf(task, "b", "main", "Aborted")+fmt.Sprintf(task, "c", "main", "Waiting")+fmt.Sprintf(task, "d", "new", `""`))
	for args, want := range map[string]string{
		"describe":                "main-0 pub-0 pub-9 pub-10 :4",
		"describe pub-9":          "main-0 pub-0 pub-10 :4",
		"describe -n none":        ":4",
		"describe --context=none": ":4",
		"rollout abort":           "main new task/c task/d :4",
		"rollout pause":           "main new task/c task/d :4",
		"rollout resume":          "main new task/c task/d :4",
		"rollout status":          "main new over task/a task/b task/c task/d :4",
		"rollout history":         "main new over :4",
	} {
		var stdout, stderr clitest.Buffer
		plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, append(append([]string{"__complete"}, strings.Fields(args)...), "")...)
		if got := strings.Join(strings.Fields(stdout.String()), " "); got != want {
			t.Errorf("%s: %q, want %q; %s", args, got, want, &stderr)
		}
	}
}
