package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// completionShells are the shells that cobra writes completion scripts for.
var completionShells = []string{"bash", "zsh", "fish", "powershell"}

// completionShim is the name of the program that kubectl runs to complete 'kubectl etcdmember'.
const completionShim = "kubectl_complete-etcdmember"

// shimMark is part of every shim. An installation overwrites only files that contain this mark.
const shimMark = "completes 'kubectl etcdmember'"

type completionOptions struct {
	factory *invocation.Factory
	install string

	shell string
}

func newCompletionCommand(f *invocation.Factory) *cobra.Command {
	o := &completionOptions{factory: f}
	cmd := &cobra.Command{
		Use:   "completion bash|zsh|fish|powershell|kubectl",
		Short: "Print a shell completion script",
		Long: `Print a shell completion script for kubectl-etcdmember.

To complete 'kubectl etcdmember', kubectl runs the program ` + completionShim + ` from your PATH. 'completion kubectl' prints that
program, and --install writes the program to a directory. kubectl's own completion must also be enabled. See 'kubectl completion
--help'.`,
		Example: `  # Enable completion for 'kubectl etcdmember'
  kubectl etcdmember completion kubectl --install ~/.local/bin

  # Enable completion for 'kubectl-etcdmember' in the current bash session, and in all new sessions
  source <(kubectl etcdmember completion bash)
  kubectl etcdmember completion bash > ~/.local/share/bash-completion/completions/kubectl-etcdmember

  # Enable completion in zsh, fish and PowerShell
  kubectl etcdmember completion zsh > "${fpath[1]}/_kubectl-etcdmember"
  kubectl etcdmember completion fish > ~/.config/fish/completions/kubectl-etcdmember.fish
  kubectl etcdmember completion powershell | Out-String | Invoke-Expression`,
		ValidArgs: append(slices.Clone(completionShells), "kubectl"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Root())
		},
	}
	cmd.Flags().StringVar(&o.install, "install", "", "With 'completion kubectl', install "+completionShim+" in this directory, which should be in your PATH.")
	if err := cmd.MarkFlagDirname("install"); err != nil {
		panic(err)
	}
	return cmd
}

func (o *completionOptions) complete(args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("one argument is required: bash, zsh, fish, powershell or kubectl; see '%s'", advice.Plugin("completion --help"))
	}
	o.shell = args[0]
	switch {
	case o.shell == "kubectl":
		return nil
	case o.install != "":
		return errors.New("--install works only with 'completion kubectl'; redirect the script of a shell to a file with >")
	case !slices.Contains(completionShells, o.shell):
		return fmt.Errorf("no completion for %q; use bash, zsh, fish, powershell or kubectl", o.shell)
	}
	return nil
}

func (o *completionOptions) run(root *cobra.Command) error {
	switch o.shell {
	case "bash":
		return root.GenBashCompletionV2(screen.Raw(o.factory.Out), true)
	case "zsh":
		return root.GenZshCompletion(screen.Raw(o.factory.Out))
	case "fish":
		return root.GenFishCompletion(screen.Raw(o.factory.Out), true)
	case "powershell":
		return root.GenPowerShellCompletionWithDesc(screen.Raw(o.factory.Out))
	}
	name, text := completionShimFor(runtime.GOOS)
	if o.install == "" {
		_, err := fmt.Fprint(screen.Raw(o.factory.Out), text)
		return err
	}
	return o.installShim(name, text)
}

// completionShimFor returns the name and the text of the program that kubectl runs. The shim looks up the plugin in PATH each time, and
// therefore keeps working after an upgrade. A link to the current executable would break.
func completionShimFor(goos string) (name, text string) {
	if goos == "windows" {
		return completionShim + ".bat", "@rem " + shimMark + "\r\n@kubectl-etcdmember __complete %*\r\n"
	}
	return completionShim, "#!/bin/sh\n# " + shimMark + ": kubectl runs it with the words typed so far.\nexec kubectl-etcdmember __complete \"$@\"\n"
}

// installShim writes the shim to a directory. An existing file is overwritten only if that file is an older shim.
func (o *completionOptions) installShim(name, text string) error {
	file := filepath.Join(o.install, name)
	old, err := os.ReadFile(file)
	switch {
	case err == nil && string(old) == text:
		fmt.Fprintf(o.factory.Out, "%s unchanged\n", file)
		return o.warnPath()
	case err == nil && !strings.Contains(string(old), shimMark):
		return failure.Refusef("can't install %s: the existing file is not from this plugin; move it away first", file)
	case err != nil && !errors.Is(err, os.ErrNotExist):
		return fmt.Errorf("can't read %s: %w", file, err)
	}
	// Renaming a new file over the old one does not disturb a shell that reads the old one.
	tmp, err := os.CreateTemp(o.install, name+".*")
	if err != nil {
		return fmt.Errorf("can't write to directory %s: %w; create it first, or use another one", o.install, err)
	}
	_, err = tmp.WriteString(text)
	err = errors.Join(err, tmp.Chmod(0o755), tmp.Close())
	if err == nil {
		err = os.Rename(tmp.Name(), file)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("can't write %s: %w", file, err), os.Remove(tmp.Name()))
	}
	fmt.Fprintf(o.factory.Out, "%s installed\n", file)
	return o.warnPath()
}

// warnPath prints a warning if the directory is not in PATH, where kubectl looks for the shim.
func (o *completionOptions) warnPath() error {
	dir, err := filepath.Abs(o.install)
	if err != nil {
		return fmt.Errorf("can't resolve directory %s: %w", o.install, err)
	}
	for _, p := range filepath.SplitList(os.Getenv("PATH")) {
		if abs, err := filepath.Abs(p); err == nil && abs == dir {
			return nil
		}
	}
	fmt.Fprintf(o.factory.ErrOut, "warning: %s is not in your PATH, so kubectl will not find %s\n", o.install, completionShim)
	return nil
}
