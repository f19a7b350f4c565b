package cli

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
)

// Help is as wide as the terminal, up to maxHelpWidth. Files and pipes use defaultHelpWidth.
const (
	defaultHelpWidth = 100
	maxHelpWidth     = 120
)

// helpGroup is a heading with an ordered list of commands or flags.
type helpGroup struct {
	title string
	names []string
}

// commandGroups are the sections of the root command's help. Each group lists the most important commands first.
var commandGroups = []helpGroup{
	{"Get started", []string{"install", "uninstall", "crd"}},
	{"Inspect", []string{"status", "doctor", "clusters", "describe", "timeline", "explain", "report"}},
	{"Change", []string{"roll-volumes", "roll-pods", "upgrade", "defrag", "move-leader", "remove-member", "act", "plan", "rollout", "campaign", "adopt"}},
	{"Recover", []string{"archive", "restore", "replace", "snapshot", "backup", "rescue"}},
}

// commonFlags lists the most frequently needed flags of the commands that have many flags. 'plan COMMAND' uses the same list as COMMAND.
var commonFlags = map[string][]string{
	"status":        {"all-namespaces", "live", "watch", "output"},
	"clusters":      {"all-namespaces", "contexts", "live"},
	"doctor":        {"all-namespaces", "live", "endpoints", "filename"},
	"roll-volumes":  {"storage-class", "size", "yes", "timeout"},
	"roll-pods":     {"soak", "yes", "timeout"},
	"upgrade":       {"image", "finish", "yes", "timeout"},
	"defrag":        {"compact", "disarm", "endpoints", "yes"},
	"move-leader":   {"to", "endpoints", "yes"},
	"remove-member": {"endpoints", "snapshot", "yes"},
	"replace":       {"fenced", "yes", "timeout"},
	"restore":       {"from", "into"},
	"snapshot":      {"to", "schedule", "keep"},
	"install":       {"image", "agent-image", "diff"},
}

// flagGroups groups the flags that several commands share. A command's own flags are listed before these groups.
var flagGroups = []helpGroup{
	{"Selection flags", []string{"all-namespaces", "selector", "filename", "now", "chunk-size"}},
	{"Execution flags", []string{"plan", "dry-run", "yes", "wait", "timeout", "not-after", "progress-deadline", "field-manager", "force-conflicts"}},
	{"Flags for the connection to etcd", []string{
		"live", "hash", "endpoints", "in-cluster", "cacert", "cert", "key", "etcd-user", "etcd-password-file", "member-timeout",
	}},
	{"Output flags", []string{"output", "no-headers", "template", "allow-missing-template-keys", "show-managed-fields"}},
}

// setHelp replaces cobra's help for a command and all subcommands, because cobra neither wraps text nor groups flags.
func setHelp(root *cobra.Command) {
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		_, err := io.WriteString(cmd.OutOrStderr(), newHelpPage(cmd.OutOrStderr()).usage(cmd))
		return err
	})
	root.SetHelpFunc(func(cmd *cobra.Command, _ []string) {
		page := newHelpPage(cmd.OutOrStdout())
		page.prose(cmp.Or(cmd.Long, cmd.Short))
		fmt.Fprint(cmd.OutOrStdout(), page.usage(cmd))
	})
}

func newOptionsCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "options",
		Short: "List the flags that all commands accept",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			page := newHelpPage(cmd.OutOrStdout())
			page.flags("All commands accept these flags of kubectl", visibleFlags(cmd.Root().PersistentFlags()))
			_, err := fmt.Fprint(cmd.OutOrStdout(), page.String())
			return err
		},
	}
}

// helpPage builds the help text of a command.
type helpPage struct {
	strings.Builder
	width int
}

func newHelpPage(w io.Writer) *helpPage {
	width, _ := screen.Size(w)
	return &helpPage{width: min(cmp.Or(width, defaultHelpWidth), maxHelpWidth)}
}

// wrap writes a prefix followed by wrapped text. Continuation lines begin with indent, which must be at least as wide as the prefix.
func (p *helpPage) wrap(prefix, indent, text string) {
	text = printer.Break(strings.Join(strings.Fields(text), " "), max(p.width-len(indent), 1))
	p.WriteString(prefix + strings.ReplaceAll(text, "\n", "\n"+indent) + "\n")
}

// wrapHanging writes a prefix followed by wrapped text with a hanging indent.
func (p *helpPage) wrapHanging(prefix, text string) {
	p.wrap(prefix, strings.Repeat(" ", len(prefix)), text)
}

// section begins a part of the page.
func (p *helpPage) section(title string) {
	if p.Len() > 0 {
		p.WriteString("\n")
	}
	if title != "" {
		p.wrapHanging("", title+":")
	}
}

// definition matches a line of an indented list, which consists of a term, at least two spaces, and a description.
var definition = regexp.MustCompile(`^( +\S+  +)(.*)$`)

// prose rewraps paragraphs to the width of the page. Each item of an indented list starts on a new line.
func (p *helpPage) prose(text string) {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		p.section("")
		var words string
		flush := func() {
			if words != "" {
				p.wrapHanging("", words)
			}
			words = ""
		}
		for line := range strings.SplitSeq(paragraph, "\n") {
			if m := definition.FindStringSubmatch(line); m != nil {
				flush()
				p.wrapHanging(m[1], m[2])
			} else {
				words += " " + line
			}
		}
		flush()
	}
}

// usage adds the synopsis, the examples, the subcommands and the flags of a command, and returns the page.
func (p *helpPage) usage(cmd *cobra.Command) string {
	p.section("Usage")
	if cmd.HasAvailableSubCommands() {
		p.WriteString("  " + cmd.CommandPath() + " COMMAND\n")
	}
	if !cmd.HasAvailableSubCommands() || cmd.Use != cmd.Name() { // archive has both subcommands and arguments.
		p.wrap("  ", "      ", cmd.UseLine())
	}
	p.examples(cmd.Example)
	p.commands(cmd)
	rest, groups := visibleFlags(cmd.LocalNonPersistentFlags()), make([][]*pflag.Flag, len(flagGroups))
	flagName := func(f *pflag.Flag) string { return f.Name }
	p.flags("Common flags", takeNamed(&rest, commonFlags[helpKey(cmd)], flagName))
	for i, group := range flagGroups {
		groups[i] = takeNamed(&rest, group.names, flagName)
	}
	p.flags("Flags", rest)
	for i, group := range flagGroups {
		p.flags(group.title, groups[i])
	}
	p.section("Documentation")
	p.WriteString("  " + manualURL(cmd) + "\n")
	p.section("")
	if cmd.HasAvailableSubCommands() {
		p.wrapHanging("", "Use '"+cmd.CommandPath()+" COMMAND --help' for more information about a command.")
	}
	p.wrapHanging("", "Use '"+cmd.Root().CommandPath()+" options' for the flags that all commands accept, such as -n and --context.")
	return p.String()
}

// examples wraps only the comments, so that the commands can be copied.
func (p *helpPage) examples(text string) {
	if text == "" {
		return
	}
	p.section("Examples")
	for line := range strings.SplitSeq(text, "\n") {
		if comment, is := strings.CutPrefix(line, "  # "); is {
			p.wrap("  # ", "  # ", comment)
		} else {
			p.WriteString(line + "\n")
		}
	}
}

func (p *helpPage) commands(cmd *cobra.Command) {
	rest := slices.DeleteFunc(slices.Clone(cmd.Commands()), func(sub *cobra.Command) bool { return !sub.IsAvailableCommand() })
	if cmd.HasParent() {
		p.commandList("Commands", rest)
		return
	}
	for _, group := range commandGroups {
		p.commandList(group.title, takeNamed(&rest, group.names, (*cobra.Command).Name))
	}
	p.commandList("Other commands", rest)
}

func (p *helpPage) commandList(title string, commands []*cobra.Command) {
	if len(commands) > 0 {
		p.section(title)
	}
	for _, sub := range commands {
		p.wrapHanging(fmt.Sprintf("  %-*s  ", sub.NamePadding(), sub.Name()), sub.Short)
	}
}

// takeNamed removes the items with these names from a list, and returns them in the order of the names.
func takeNamed[T any](list *[]T, names []string, nameOf func(T) string) []T {
	var taken []T
	for _, name := range names {
		if at := slices.IndexFunc(*list, func(item T) bool { return nameOf(item) == name }); at >= 0 {
			taken = append(taken, (*list)[at])
			*list = slices.Delete(*list, at, at+1)
		}
	}
	return taken
}

func visibleFlags(set *pflag.FlagSet) []*pflag.Flag {
	var flags []*pflag.Flag
	set.VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && f.Name != "help" {
			flags = append(flags, f)
		}
	})
	return flags
}

// flags writes each description below the name of the flag, as kubectl does. This leaves enough space for the description on a narrow
// terminal.
func (p *helpPage) flags(title string, flags []*pflag.Flag) {
	if len(flags) > 0 {
		p.section(title)
	}
	for _, f := range flags {
		name := "--" + f.Name
		if f.Shorthand != "" {
			name = "-" + f.Shorthand + ", " + name
		}
		value, usage := pflag.UnquoteUsage(f)
		switch {
		case f.Value.Type() == "bool":
		case f.NoOptDefVal != "": // An optional value must follow "=", not a space.
			name += "=" + value
		default:
			name += " " + value
		}
		if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue) {
			usage += " (default " + f.DefValue + ")"
		}
		p.WriteString("  " + name + "\n")
		p.wrapHanging("      ", usage)
	}
}
