package suggest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// consentFlags skip a confirmation or accept a loss. The user gave that consent for the typed command, and not for a
// guess, so no suggestion has these flags.
var consentFlags = []string{
	"yes", "force", "force-conflicts", "overwrite", "finish", "fenced", "abort-tasks", "deleted-namespaces",
	"allow-data-loss", "allow-downtime", "allow-downgrade", "salvage", "trust-base",
}

// requiredFlags has the commands that need one of several flags. If all are missing, a suggestion gets the first flag
// with the example as its value.
var requiredFlags = map[string]struct {
	oneOf   []string
	example string
}{
	"roll-volumes":    {volumeFlags, "CLASS"},
	"act roll-volume": {volumeFlags, "CLASS"},
	"upgrade":         {[]string{"image", "plan"}, "IMAGE"},
	"snapshot":        {[]string{"to"}, "snapshot.db"},
	"archive prune":   {[]string{"older-than"}, "7d"},
}

var volumeFlags = []string{
	"storage-class", "size", "volume-attributes-class", "renew", "created-before", "other-provisioner", "to-node", "to-zone", "plan",
}

// fileFlags has the flag for a snapshot file, which etcdctl takes as an argument.
var fileFlags = map[string]string{"snapshot": "to", "restore": "from", "backup verify": "from"}

// requiredArgument matches the first argument in a command's synopsis that is not optional.
var requiredArgument = regexp.MustCompile(`^\S+ (?:\[\S+\] )?\(?([A-Z]+)`)

// Hint returns a hint that ends with the line as a whole command. If the line has a flag that cannot be corrected, the
// hint leads to the help instead, because the command might do more without that flag than the user wanted.
func (l Line) Hint(text string) Hint {
	typed := l.without(consentFlags...)
	l, isValid := typed.correctFlags()
	isGroup := l.Command.HasSubCommands() && l.Command.Use == l.Command.Name()
	if !isValid || isGroup {
		return Hint{text, l.help()}
	}
	l = l.without(consentFlags...).withFileFlag()
	if slices.ContainsFunc(l.Args, l.isNoName) || l.completed().hasWrongArgs() || l.hasWrongValue(typed) {
		return l.example(text)
	}
	l = l.completed()
	return Hint{text, withFlags(advice.Plugin(pathOf(l.Command), l.Args...), l.flags)}
}

func (l Line) help() advice.Command { return advice.Plugin(pathOf(l.Command)).With("--help") }

// withFileFlag moves an argument that is a snapshot file to the flag for that file.
func (l Line) withFileFlag() Line {
	at := slices.IndexFunc(l.Args, func(arg string) bool { return strings.HasSuffix(arg, ".db") })
	if flag := fileFlags[pathOf(l.Command)]; flag != "" && at >= 0 && !l.has(flag) {
		return l.WithFlag(flag, l.Args[at]).WithArgs(slices.Delete(slices.Clone(l.Args), at, at+1)...)
	}
	return l
}

// completed adds what the command cannot run without. A placeholder stands for what only the user knows.
func (l Line) completed() Line {
	path := strings.TrimPrefix(pathOf(l.Command), "plan ")
	if required, ok := requiredFlags[path]; ok && !l.has(required.oneOf...) {
		l = l.WithFlag(required.oneOf[0], required.example)
	}
	isSelected := len(l.Args) > 0 || l.has("endpoints", "plan", "selector", "all", "all-namespaces", "contexts")
	if m := requiredArgument.FindStringSubmatch(l.Command.Use); m != nil && !isSelected {
		l.Args = []string{m[1]}
	}
	return l
}

// login matches the user and the password in each of a list of addresses.
var login = regexp.MustCompile(`(^|,)(\w+://)?[^@]*@`)

// withFlags adds flags to a command. Credentials are left out, because errors end up in logs.
func withFlags(c advice.Command, flags []option) advice.Command {
	for _, o := range flags {
		switch o.name {
		case "token":
			o.value = "TOKEN"
		case "etcd-user":
			o.value, _, _ = strings.Cut(o.value, ":")
		case "server", "endpoints", "proxy-url", "s3-endpoint":
			o.value = login.ReplaceAllString(o.value, "$1$2")
		case "to", "from":
			if strings.Contains(o.value, "://") {
				o.value = login.ReplaceAllString(o.value, "$1$2")
			}
		}
		if o.separator == "" {
			c = c.With(o.spelling)
		} else {
			c = c.With(o.spelling + o.separator + advice.Quote(o.value))
		}
	}
	return c
}
