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
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
)

// Help is as wide as the terminal, up to maxHelpWidth. Files and pipes use defaultHelpWidth.
const (
	defaultHelpWidth = 80
	maxHelpWidth     = 120
)

// helpGroup is a heading with an ordered list of commands or flags.
type helpGroup struct {
	title string
	names []string
}

// commonJobs open the root command's help.
var commonJobs = [][2]string{
	{"Check the health", "status -A, and then doctor CLUSTER"},
	{"Move the volumes", "roll-volumes CLUSTER --storage-class CLASS"},
	{"Replace a member", "replace MEMBER"},
	{"Regain lost quorum", "restore CLUSTER"},
	{"Take a backup", "snapshot CLUSTER --to FILE"},
	{"Follow or stop a task", "rollout status|pause|resume|abort CLUSTER"},
}

// commandGroups are the sections of the root command's help. Each group lists the most important commands first.
var commandGroups = []helpGroup{
	{"Inspect", []string{"status", "doctor", "clusters", "describe", "timeline", "explain", "report"}},
	{"Change", []string{"roll-volumes", "roll-pods", "upgrade", "defrag", "move-leader", "plan", "rollout"}},
	{"Back up and recover", []string{"snapshot", "backup", "archive", "replace", "restore", "remove-member", "rescue"}},
	{"Install", []string{"install", "uninstall"}},
	{"Advanced", []string{"act", "adopt", "campaign", "crd"}},
}

// commonFlags lists the most frequently needed flags of the commands that have many flags. 'plan COMMAND' uses the same list as COMMAND.
var commonFlags = map[string][]string{
	"status":        {"all-namespaces", "live", "watch", "output"},
	"clusters":      {"all-namespaces", "contexts", "live"},
	"doctor":        {"all-namespaces", "live", "endpoints", "filename"},
	"roll-volumes":  {"storage-class", "size", "yes", "timeout"},
	"roll-pods":     {"soak", "yes", "timeout"},
	"upgrade":       {"image", "finish", "yes", "timeout"},
	"defrag":        {"compact", "endpoints", "yes"},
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
		_, err := io.WriteString(cmd.OutOrStderr(), helpFor(cmd, cmd.OutOrStderr()))
		return err
	})
	root.SetHelpFunc(func(cmd *cobra.Command, _ []string) { fmt.Fprint(cmd.OutOrStdout(), helpFor(cmd, cmd.OutOrStdout())) })
}

func helpFor(cmd *cobra.Command, w io.Writer) string {
	_, height := screen.Size(w)
	return fitHelp(cmd, helpWidth(w), height)
}

// fitHelp returns the brief help if the whole help would push the examples off the screen. A height of 0 is unlimited.
func fitHelp(cmd *cobra.Command, width, height int) string {
	whole := (&helpPage{width: width}).render(cmd)
	if height == 0 || strings.Count(whole, "\n") < height || !cmd.HasParent() {
		return whole
	}
	return (&helpPage{width: width, isBrief: true}).render(cmd)
}

func newOptionsCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "options",
		Short:   "List the flags that all commands accept",
		Example: "  kubectl etcdmember options",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			page := &helpPage{width: helpWidth(cmd.OutOrStdout())}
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
	// isBrief omits the explanations, and shows only the names of the flags that are not common.
	isBrief bool
}

func helpWidth(w io.Writer) int {
	width, _ := screen.Size(w)
	return min(cmp.Or(width, defaultHelpWidth), maxHelpWidth)
}

// wrap writes a prefix followed by wrapped text. Continuation lines begin with indent.
func (p *helpPage) wrap(prefix, indent, text string) {
	p.WriteString(screen.Wrap(prefix, indent, strings.Join(strings.Fields(text), " "), p.width))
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

// render returns the help of a command. Only the first paragraph of the description precedes the examples.
func (p *helpPage) render(cmd *cobra.Command) string {
	summary, explanation, _ := strings.Cut(cmp.Or(cmd.Long, cmd.Short+"."), "\n\n")
	p.prose(summary)
	if !cmd.HasParent() {
		p.section("Common jobs")
		for _, job := range commonJobs {
			p.wrapHanging(fmt.Sprintf("  %-23s", job[0]), job[1])
		}
	}
	p.examples(cmd.Example)
	p.usage(cmd)
	p.commands(cmd)
	p.allFlags(cmd)
	if p.isBrief {
		p.section("For all flags, the details and the exit codes")
		p.WriteString("  " + cmd.CommandPath() + " --help | more\n")
		return p.String()
	}
	if explanation != "" {
		p.prose(explanation)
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

func (p *helpPage) usage(cmd *cobra.Command) {
	p.section("Usage")
	if cmd.HasAvailableSubCommands() {
		p.WriteString("  " + cmd.CommandPath() + " COMMAND\n")
	}
	if !cmd.HasAvailableSubCommands() || cmd.Use != cmd.Name() { // archive has both subcommands and arguments.
		// Unlike a command, a synopsis is not copied, and may be wrapped.
		p.WriteString("  " + strings.ReplaceAll(printer.Break(cmd.UseLine(), p.width-6), "\n", "\n      ") + "\n")
	}
}

// allFlags writes the common flags, the command's own flags, and then the flags that several commands share.
func (p *helpPage) allFlags(cmd *cobra.Command) {
	own, shared := visibleFlags(cmd.LocalNonPersistentFlags()), make([][]*pflag.Flag, len(flagGroups))
	flagName := func(f *pflag.Flag) string { return f.Name }
	common := takeNamed(&own, commonFlags[helpKey(cmd)], flagName)
	for i, group := range flagGroups {
		shared[i] = takeNamed(&own, group.names, flagName)
	}
	p.flags("Common flags", common)
	if len(common) == 0 || !p.isBrief {
		p.flags("Flags", own)
		own = nil
	}
	if p.isBrief {
		p.flagNames("Other flags", append(own, slices.Concat(shared...)...))
		return
	}
	for i, group := range flagGroups {
		p.flags(group.title, shared[i])
	}
}

func (p *helpPage) flagNames(title string, flags []*pflag.Flag) {
	var names []string
	for _, f := range flags {
		names = append(names, "--"+f.Name)
	}
	if len(names) > 0 {
		p.section(title)
		p.wrapHanging("  ", strings.Join(names, ", "))
	}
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
