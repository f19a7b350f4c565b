package cli

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/docs/findings"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
)

func newExplainCommand(f *Factory) *cobra.Command {
	return &cobra.Command{
		Use:     "explain [FINDING]",
		GroupID: groupRead,
		Short:   "Show what a finding means and what to do about it",
		Long: `Show the page of a finding of 'doctor': what it means, how it is detected, what to do step by step, and when it can be wrong. Without a
finding, list all. It needs no connection to a cluster.`,
		Example: `  # What to do when the quorum is lost
  kubectl etcdmember explain QuorumLost

  # All findings
  kubectl etcdmember explain`,
		Args: cobra.MaximumNArgs(1),
		ValidArgsFunction: func(_ *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
			return slices.DeleteFunc(findingCodes(), func(code string) bool { return len(args) > 0 || !strings.HasPrefix(code, typed) }), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			index, err := fs.ReadFile(findings.Pages, "README.md")
			if err != nil {
				return err
			}
			page := listOfFindings(string(index))
			if len(args) > 0 {
				if page, err = pageOfFinding(args[0], string(index)); err != nil {
					return err
				}
			}
			return printer.WritePage(f.Out, page, printer.Width(f.Out))
		},
	}
}

func findingCodes() []string {
	files, _ := fs.Glob(findings.Pages, "*.md") // the pattern is valid
	var codes []string
	for _, file := range files {
		if code := strings.TrimSuffix(file, ".md"); code != "README" {
			codes = append(codes, code)
		}
	}
	return codes
}

// listOfFindings makes a list of the index's tables.
func listOfFindings(index string) string {
	var b strings.Builder
	for _, row := range regexp.MustCompile(`(?m)^\| \[(\w+)\]\S+ \|[^|]*\| (.+) \|$`).FindAllStringSubmatch(index, -1) {
		fmt.Fprintf(&b, "- %s: %s\n", row[1], row[2])
	}
	return b.String()
}

// pageOfFinding returns a finding's page, and after it the sections of the index that it refers to.
func pageOfFinding(name, index string) (string, error) {
	codes, wanted := findingCodes(), strings.ToLower(strings.TrimSuffix(name, ":"))
	i := slices.IndexFunc(codes, func(code string) bool { return strings.ToLower(code) == wanted })
	if i < 0 {
		suggestion := ""
		if like := slices.DeleteFunc(codes, func(code string) bool { return wanted == "" || !strings.Contains(strings.ToLower(code), wanted) }); len(like) > 0 {
			suggestion = "did you mean " + strings.Join(like, " or ") + "? "
		}
		return "", fmt.Errorf("there is no finding %q; %s'kubectl etcdmember explain' lists all", name, suggestion)
	}
	raw, err := fs.ReadFile(findings.Pages, codes[i]+".md")
	if err != nil {
		return "", err
	}
	page := string(raw)
	// Later sections refer to earlier ones.
	shared := ""
	for _, section := range slices.Backward(strings.Split(index, "\n## ")[1:]) {
		title, _, _ := strings.Cut(section, "\n")
		anchor := "#" + strings.NewReplacer(" ", "-", "'", "").Replace(strings.ToLower(title)) + ")"
		if strings.Contains(page+shared, anchor) {
			shared = "\n## " + strings.TrimRight(section, "\n") + "\n" + shared
		}
	}
	return page + shared, nil
}
