package screen

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// Wrap wraps a paragraph between words, and appends a newline. first is the prefix of the first line, and rest is the prefix of the
// other lines. A command is never wrapped, so that the user can paste the command. A chain of commands that is too wide is broken after
// each &&. A width of 0 is unlimited.
func Wrap(first, rest, text string, width int) string {
	if width <= 0 {
		return first + text + "\n"
	}
	var b strings.Builder
	b.WriteString(first)
	used, isEmpty := Columns(first), true
	for _, word := range Words(text) {
		length := Columns(word)
		switch {
		case isEmpty:
		case used+1+length > width:
			b.WriteString("\n" + rest)
			used = Columns(rest)
		default:
			b.WriteByte(' ')
			used++
		}
		if used+length > width {
			word = advice.BreakChain(word, rest)
		}
		b.WriteString(word)
		used, isEmpty = used+length, false
	}
	return b.String() + "\n"
}

// otherStart matches the beginning of a command that advice.Find does not know.
const otherStart = `(?:[A-Z_]+=\S+ )*(?:etcdctl|etcdutl|helm|argocd|crictl|kubeadm|talosctl|k3s|rke2|systemctl|journalctl|sudo|openssl|` +
	`grep|sed|mv|cp|rm|df|du|chown|chmod|\[) `

// otherCommand matches such a command if it fills its line, follows a colon, or is quoted.
var otherCommand = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?:^|: )(` + otherStart + `(?:'[^']*'|/\. |[^;.,]|[;.,]\S)*)|'(` + otherStart + `[^']*)'`)
})

// Words splits a text at the spaces where a line may end. A command with its quotes and punctuation is one word.
func Words(text string) (words []string) {
	commands := advice.Find(text)
	for _, at := range otherCommand().FindAllStringSubmatchIndex(text, -1) {
		commands = append(commands, advice.Span{Start: max(at[2], at[4]), End: max(at[3], at[5])})
	}
	isInCommand := func(i int) bool {
		return slices.ContainsFunc(commands, func(c advice.Span) bool {
			joinsCommands := strings.HasPrefix(text[c.End:], " &&") && i >= c.End && i < c.End+len(" && ")
			return (i >= c.Start && i < c.End) || joinsCommands
		})
	}
	from := 0
	for i := 0; i <= len(text); i++ {
		if i == len(text) || (strings.IndexByte(" \t\n", text[i]) >= 0 && !isInCommand(i)) {
			if i > from {
				words = append(words, text[from:i])
			}
			from = i + 1
		}
	}
	return words
}

// lineStart matches what the continuation of a line is aligned behind: the indentation, and a list marker or a padded label.
var lineStart = regexp.MustCompile(`^ *(?:(?:\d+\.|[-*]) |[A-Z][\w -]{0,22}:  +|[A-Z][a-z]{6,10}: )?`)

// commandLine matches a line that has only a command, which may continue with a pipe or a comment.
var commandLine = regexp.MustCompile(`^ +(?:kubectl |flux |` + otherStart + `)`)

// wrapLines wraps the lines that are wider than width, with a hanging indent.
func wrapLines(text string, width int) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		content := strings.TrimRight(line, " \n") // A prompt ends with a space.
		if width <= 0 || Columns(content) <= width || commandLine.MatchString(Plain(content)) {
			b.WriteString(line)
			continue
		}
		first := lineStart.FindString(content)
		rest := strings.Repeat(" ", max(len(first), 2))
		b.WriteString(strings.TrimSuffix(Wrap(first, rest, content[len(first):], width), "\n") + line[len(content):])
	}
	return b.String()
}
