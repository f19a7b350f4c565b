package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const (
	sharedPage = "shared-flags.md"
	// minCommands is how many commands must describe a flag in the same words before the flag moves to the shared page.
	minCommands = 4
)

// meaning is everything that the help says about a flag.
type meaning struct{ name, shorthand, kind, usage, value string }

func meaningOf(f *pflag.Flag) meaning {
	return meaning{f.Name, f.Shorthand, f.Value.Type(), f.Usage, f.DefValue}
}

// sharedFlags are the flags that the reference describes once. Each name has only one meaning, so that a name suffices on a command's page.
type sharedFlags struct{ *pflag.FlagSet }

// findSharedFlags returns the most frequent meaning of each flag that enough commands have.
func findSharedFlags(root *cobra.Command) sharedFlags {
	counts, best := map[meaning]int{}, map[string]*pflag.Flag{}
	var count func(cmd *cobra.Command)
	count = func(cmd *cobra.Command) {
		for _, sub := range cmd.Commands() {
			if !sub.IsAvailableCommand() || cmd.Name() == "plan" {
				continue
			}
			sub.LocalFlags().VisitAll(func(f *pflag.Flag) {
				if counts[meaningOf(f)]++; best[f.Name] == nil || counts[meaningOf(f)] > counts[meaningOf(best[f.Name])] {
					best[f.Name] = f
				}
			})
			count(sub)
		}
	}
	count(root)
	shared := sharedFlags{pflag.NewFlagSet("", pflag.ContinueOnError)}
	for _, f := range best {
		if !f.Hidden && counts[meaningOf(f)] >= minCommands {
			shared.AddFlag(new(*f))
		}
	}
	return shared
}

// hideIn removes the shared flags from the help of a command. It returns the sentence that names those flags, or an empty string.
func (s sharedFlags) hideIn(cmd *cobra.Command) string {
	var names []string
	cmd.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
		if shared := s.Lookup(f.Name); shared != nil && !f.Hidden && meaningOf(shared) == meaningOf(f) {
			f.Hidden, names = true, append(names, "`--"+f.Name+"`")
		}
	})
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("[Shared flags](%s): %s\n\n", sharedPage, strings.Join(names, ", "))
}

func (s sharedFlags) writePage(dir string) error {
	page := "# Shared flags\n\nThese flags mean the same in several commands. The page of [each command](kubectl_etcdmember.md) names the shared flags that the command\n" +
		"accepts, and `--help` shows all flags of a command. All commands also accept [the flags of kubectl](kubectl_etcdmember_options.md).\n\n" +
		"```text\n" + s.FlagUsagesWrapped(120) + "```\n"
	return os.WriteFile(filepath.Join(dir, sharedPage), []byte(page), 0o644)
}
