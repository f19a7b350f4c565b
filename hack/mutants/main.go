// Command mutants proves that tests cover the safety rules. It breaks the code of one rule at a time by a small change, a mutant, and
// expects a test to fail. 'make mutants' runs it, and the files in the directory table list the changes.
//
// The source files stay as they are: go's -overlay replaces the changed file for one test run.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"time"

	"github.com/spf13/cobra"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := newCommand().ExecuteContext(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func newCommand() *cobra.Command {
	var path, only string
	var partial bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use:           "mutants",
		Short:         "Break each safety rule, and expect a test to fail",
		Args:          cobra.NoArgs,
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE: func(cmd *cobra.Command, _ []string) error {
			wanted, err := regexp.Compile(only)
			if err != nil {
				return fmt.Errorf("--only: %w", err)
			}
			table, err := readTable(path)
			if err != nil {
				return err
			}
			if err := table.check(!partial); err != nil {
				return fmt.Errorf("%s: %w", path, err)
			}
			dir, err := os.MkdirTemp("", "mutants-")
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			return run(cmd.Context(), cmd.OutOrStdout(), table.matching(wanted), &tester{dir: dir, timeout: timeout})
		},
	}
	cmd.Flags().StringVar(&path, "table", "hack/mutants/table/*.yaml", "the files that list the mutants, as a path or a pattern")
	cmd.Flags().StringVar(&only, "only", "", "run only the mutants whose description matches this regular expression")
	cmd.Flags().BoolVar(&partial, "partial", false, fmt.Sprintf("accept rules that have fewer than %d mutants", mutantsPerRule))
	cmd.Flags().DurationVar(&timeout, "timeout", 10*time.Minute, "how long the tests of one mutant may take; a time-out does not count as a kill")
	return cmd
}

// run tests the unchanged code, then each mutant, and prints each result. It returns an error if a mutant was not killed.
func run(ctx context.Context, out io.Writer, mutants []mutant, t *tester) error {
	if len(mutants) == 0 {
		return errors.New("there are no such mutants")
	}
	sound := map[tests]bool{}
	for _, m := range mutants {
		for _, ts := range m.Tests {
			if sound[ts] {
				continue
			}
			sound[ts] = true
			if err := t.wantSound(ctx, ts); err != nil {
				return fmt.Errorf("without any mutant: %w", err)
			}
		}
	}
	survivors := 0
	fmt.Fprintf(out, "%-4s  %-70s  %s\n", "RULE", "MUTANT", "RESULT")
	for _, m := range mutants {
		verdict, err := t.kill(ctx, m)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			survivors++
			verdict = "NOT KILLED: " + err.Error()
		}
		fmt.Fprintf(out, "%-4d  %-70s  %s\n", m.Rule, m.Description, verdict)
	}
	if survivors > 0 {
		return fmt.Errorf("%d of %d mutants were not killed by a test", survivors, len(mutants))
	}
	fmt.Fprintf(out, "all %d mutants were killed\n", len(mutants))
	return nil
}
