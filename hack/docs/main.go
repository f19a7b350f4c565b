// Command docs generates the reference of the plugin's and the agent's commands in a directory.
package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: docs DIRECTORY")
		os.Exit(2)
	}
	if err := write(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "docs:", err)
		os.Exit(1)
	}
}

func write(dir string) error {
	// The help contains kubectl's default cache directory, which is below HOME. The output must be the same on all machines.
	if err := os.Setenv("HOME", "$HOME"); err != nil {
		return err
	}
	root := cli.NewRootCommand(&invocation.Factory{
		In: strings.NewReader(""), Out: io.Discard, ErrOut: io.Discard,
		Config: genericclioptions.NewConfigFlags(true),
	})
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	if err := writeAgentPage(dir); err != nil {
		return err
	}
	shared := findSharedFlags(root)
	if err := shared.writePage(dir); err != nil {
		return err
	}
	return writePage(root, shared, dir)
}

// writeAgentPage writes the help of the agent's two modes. The agent's other commands run only in the pods of tasks.
func writeAgentPage(dir string) error {
	root := agent.NewCommand()
	var page strings.Builder
	root.SetOut(&page)
	fmt.Fprintf(&page, "# %s\n\n%s.\n", root.Name(), root.Short)
	for _, mode := range []string{"run", "sidecar"} {
		cmd, _, err := root.Find([]string{mode})
		if err != nil {
			return err
		}
		fmt.Fprintf(&page, "\n## %s\n\n```text\n", mode)
		if err := cmd.Help(); err != nil {
			return err
		}
		page.WriteString("```\n")
	}
	return os.WriteFile(filepath.Join(dir, fileName(root)), []byte(page.String()), 0o644)
}

func fileName(cmd *cobra.Command) string {
	return strings.ReplaceAll(cmd.CommandPath(), " ", "_") + ".md"
}

// writePage writes the help of a command and of all subcommands, as the plugin prints it, but without the shared flags.
func writePage(cmd *cobra.Command, shared sharedFlags, dir string) error {
	sharedNames := shared.hideIn(cmd)
	var help strings.Builder
	cmd.SetOut(&help)
	show := cmd.Help
	if cmd.Name() == "options" {
		show = func() error { return cmd.RunE(cmd, nil) }
	}
	if err := show(); err != nil {
		return err
	}
	text := help.String()
	if cmd.HasParent() { // The root's page and the shared page already refer to the flags of kubectl.
		text, _, _ = strings.Cut(text, "\nUse 'kubectl etcdmember options'")
	}
	page, subcommands := fmt.Sprintf("# %s\n\n%s.\n\n```text\n%s\n```\n\n%s", cmd.CommandPath(), cmd.Short, strings.TrimSpace(text), sharedNames), cmd.Commands()
	if cmd.Name() == "plan" {
		page, subcommands = page+describePlans(cmd), nil
	}
	page += "## See also\n\n"
	link := func(to *cobra.Command) {
		page += fmt.Sprintf("- [%s](%s): %s\n", to.CommandPath(), fileName(to), to.Short)
	}
	if cmd.HasParent() {
		link(cmd.Parent())
	}
	for _, sub := range subcommands {
		if !sub.IsAvailableCommand() {
			continue
		}
		link(sub)
		if err := writePage(sub, shared, dir); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(dir, fileName(cmd)), []byte(page), 0o644)
}
