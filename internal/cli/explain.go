package cli

import (
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/docs/findings"
	"github.com/etcdmember/kubectl-etcdmember/docs/reference"
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

func newExplainCommand(f *invocation.Factory) *cobra.Command {
	return &cobra.Command{
		Use:   "explain [FINDING|REASON]",
		Short: "Explain a finding, or the reason that a task reports",
		Long: `Show the documentation of a finding that 'doctor' reports. The page explains what the finding means, how the problem is detected,
which steps to take, and when the finding can be wrong.

If you pass the reason of a refused or waiting task, the command shows what to do about that reason. Without an argument, the
command lists all findings. No connection to a cluster is needed.`,
		Example: `  # Show what to do when quorum is lost
  kubectl etcdmember explain QuorumLost

  # Show why a task is waiting
  kubectl etcdmember explain ClaimInUse

  # Show the manual steps for a cluster of etcd-operator
  kubectl etcdmember explain etcd-operator

  # List all findings
  kubectl etcdmember explain`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 { // The words of a name, such as "quorum lost", are a likely mistake.
				return unknownFindingError(strings.Join(args, " "), explainableNames())
			}
			return nil
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
			return slices.DeleteFunc(explainableNames(), func(code string) bool { return len(args) > 0 || !strings.HasPrefix(code, typed) }), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			index, err := fs.ReadFile(findings.Pages, "README.md")
			if err != nil {
				return err
			}
			page := listOfFindings(string(index))
			if len(args) > 0 {
				if page, err = explain(args[0], string(index)); err != nil {
					return err
				}
			}
			width, _ := screen.Size(f.Out)
			return printer.WritePage(f.Out, page, width)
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

// listOfFindings converts the tables of the index page to a list.
func listOfFindings(index string) string {
	var b strings.Builder
	for _, row := range regexp.MustCompile(`(?m)^\| \[(\w+)\]\S+ \|[^|]*\| (.+) \|$`).FindAllStringSubmatch(index, -1) {
		fmt.Fprintf(&b, "- %s: %s\n", row[1], row[2])
	}
	return b.String()
}

// withReferencePaths adds the folder to the links between reference pages. WritePage prints the path of a link only if
// the link leaves the folder.
func withReferencePaths(page string) string {
	return regexp.MustCompile(`\]\(([\w-]+\.md)`).ReplaceAllString(page, "](../reference/$1")
}

// taskReasons maps each reason of a task to the documentation of that reason.
func taskReasons() map[string]string {
	page := withReferencePaths(reference.TaskReasons)
	all := map[string]string{}
	add := func(names, text string) {
		for _, name := range regexp.MustCompile(`\b[A-Z]\w+`).FindAllString(names, -1) {
			all[name] = text
		}
	}
	for _, row := range regexp.MustCompile(`(?m)^\| ([A-Z][\w, ]+) \| (.+) \|$`).FindAllStringSubmatch(page, -1) {
		add(row[1], "What to do: "+row[2])
	}
	// The reasons without advice are listed in sentences after the table.
	for _, sentence := range regexp.MustCompile(`(?m)^These [^:]+: (.+)$`).FindAllStringSubmatch(page, -1) {
		add(sentence[1], sentence[0])
	}
	return all
}

// explainableNames returns the names of all findings and reasons.
func explainableNames() []string {
	names := slices.AppendSeq(findingCodes(), maps.Keys(taskReasons()))
	slices.Sort(names)
	return slices.Compact(names)
}

// explain returns the page of a finding or a reason. If a name is both a finding and a reason, the page has both texts.
func explain(name, index string) (page string, err error) {
	names, wanted := explainableNames(), strings.ToLower(strings.Trim(name, ":()"))
	if wanted == advice.OperatorTopic {
		return withReferencePaths(reference.EtcdOperator), nil
	}
	i := slices.IndexFunc(names, func(n string) bool { return strings.ToLower(n) == wanted })
	if i < 0 {
		return "", unknownFindingError(name, names)
	}
	if name = names[i]; slices.Contains(findingCodes(), name) {
		page, err = pageOfFinding(name, index)
	}
	if text, is := taskReasons()[name]; is {
		page = strings.TrimLeft(page+"\n# "+name+", as the reason of a task\n\n"+text+"\n", "\n")
	}
	return page, err
}

var ruleNumber = regexp.MustCompile(`(?i)^(?:safety)?[ -]?(?:rule)?[ -]?\d+$`)

// unknownFindingError is for a name that has no page. Refusals cite a safety rule by its number, so users try that number.
func unknownFindingError(name string, known []string) error {
	err := failure.Unknownf(failure.Finding, name, known, "there is no finding or reason %q", name)
	if !ruleNumber.MatchString(name) {
		return err
	}
	return suggest.With(err, func(suggest.Line) []suggest.Hint {
		return []suggest.Hint{{Text: "The safety rules are explained by number on this page:\n  " + pageURL(safetyRulesPage)}}
	})
}

// pageOfFinding returns a finding's page, followed by the sections of the index that the page links to.
func pageOfFinding(code, index string) (string, error) {
	raw, err := fs.ReadFile(findings.Pages, code+".md")
	if err != nil {
		return "", err
	}
	page := string(raw)
	// Iterate backward, because later sections link to earlier sections.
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
