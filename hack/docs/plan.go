package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// describePlans describes the subcommands of 'plan' in one section, because each has the arguments and nearly the flags of another command.
func describePlans(plan *cobra.Command) string {
	text := "## Subcommands\n\nEach subcommand has the arguments of the command that it plans, and the flags that describe the task.\n\n" +
		"| subcommand | further flags |\n|---|---|\n"
	further := pflag.NewFlagSet("", pflag.ContinueOnError)
	for _, sub := range plan.Commands() {
		planned, _, _ := plan.Root().Find([]string{sub.Name()}) // Each plan has its command.
		var names []string
		sub.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if f.Hidden || f.Name == "help" || planned.Flag(f.Name) != nil {
				return
			}
			if names = append(names, "`--"+f.Name+"`"); further.Lookup(f.Name) == nil {
				further.AddFlag(f)
			}
		})
		text += fmt.Sprintf("| [`%s`](%s) | %s |\n", sub.Name(), fileName(planned), strings.Join(names, ", "))
	}
	return text + "\n```text\n" + further.FlagUsagesWrapped(100) + "```\n\n"
}
