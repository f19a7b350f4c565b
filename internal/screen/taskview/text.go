// Package taskview lays out the plans, the progress and the results of tasks and actions for terminals and pipes.
// The package does no I/O, and sanitises all text that comes from a cluster.
package taskview

import (
	"cmp"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// Options describe the output, and the moment that a view shows.
type Options struct {
	// Width is the number of columns. A width of 0 is unlimited.
	Width int
	Color bool
	// IsDetailed adds the task's name, a table of the members and all measurements to a result.
	IsDetailed bool
	// Now is the current time by the API server's clock.
	Now time.Time
	// Route is added to each command.
	Route advice.Route
}

// page collects the lines of a view.
type page struct {
	strings.Builder
	Options
}

// paint sanitises a text, and gives the text a style if the output has colours.
func (o Options) paint(style screen.Style, text string) string {
	return style.If(o.Color).Paint(screen.Sanitize(text))
}

// line adds wrapped text. first is the prefix of the first line, and rest is the prefix of the other lines.
func (p *page) line(first, rest, text string) {
	text = screen.Sanitize(p.Route.Message(text))
	if words := screen.Words(text); p.Width > 0 && len(words) > 0 && screen.Columns(first+words[0]) > p.Width {
		// A long name or command gets more room below its label.
		if label := strings.TrimRight(first, " "); screen.Columns(first) > screen.Columns(rest) {
			p.WriteString(label + "\n")
			first = rest
		}
	}
	p.WriteString(screen.Wrap(first, rest, text, p.Width))
}

// Message lays out a message whose sentences may end with commands.
func Message(text string, o Options) string {
	p := &page{Options: o}
	p.paragraph("", "  ", text)
	return p.String()
}

// paragraph is like line, but a command that ends a sentence gets a line of its own, from which the user can copy the command.
// In a pipe, the text stays on one line.
func (p *page) paragraph(first, rest, text string) {
	if p.IsDetailed && p.Width == 0 && text != "" {
		p.line(first, rest, text)
		return
	}
	var pending []string
	flush := func() {
		if len(pending) > 0 {
			p.line(first, rest, strings.Join(pending, " "))
			first, pending = rest, nil
		}
	}
	for _, sentence := range sentences(text) {
		if strings.HasPrefix(sentence, "(") { // A numbered step begins a line.
			flush()
		}
		lead, command := cutCommand(sentence)
		if command == "" {
			pending = append(pending, endSentence(sentence))
			continue
		}
		pending = append(pending, lead+":")
		flush()
		p.command(rest, command)
	}
	flush()
}

// command adds a line for each command of a chain.
func (p *page) command(indent, chain string) {
	for command := range strings.SplitSeq(advice.BreakChain(screen.Sanitize(p.Route.Message(chain)), ""), "\n") {
		p.WriteString(cmp.Or(indent, "  ") + p.paint(screen.Bold, command) + "\n")
	}
}

// sentences splits a message at its full stops, which are removed. A full stop within a command does not count.
func sentences(message string) (all []string) {
	var words []string
	for _, word := range screen.Words(message) {
		word, isLast := strings.CutSuffix(word, ".")
		if words = append(words, word); isLast {
			all, words = append(all, strings.Join(words, " ")), nil
		}
	}
	if len(words) > 0 {
		all = append(all, strings.Join(words, " "))
	}
	return all
}

// cutCommand splits a sentence that ends with a command. command is empty for any other sentence.
func cutCommand(sentence string) (lead, command string) {
	words := screen.Words(sentence)
	if len(words) < 2 {
		return sentence, ""
	}
	command = words[len(words)-1]
	if inner, isQuoted := strings.CutPrefix(command, "'"); isQuoted {
		if command, isQuoted = strings.CutSuffix(inner, "'"); !isQuoted {
			return sentence, ""
		}
	}
	if found := advice.Find(command); len(found) == 0 || found[0].Start > 0 {
		return sentence, ""
	}
	return strings.TrimSuffix(strings.Join(words[:len(words)-1], " "), ":"), command
}

func endSentence(sentence string) string {
	if strings.HasSuffix(sentence, ":") {
		return sentence
	}
	return sentence + "."
}

// capitalize turns a stored message into the start of a sentence, unless the first word can be the name of a member or of a program.
func capitalize(text string) string {
	word, _, _ := strings.Cut(text, " ")
	if word == "" || strings.HasPrefix(word, "etcd") || strings.ContainsFunc(word, func(r rune) bool { return r < 'a' || r > 'z' }) {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

// state is how a line marks the state of a member. The colour only repeats the mark.
type state struct {
	mark  string
	style screen.Style
}

var (
	stateDone    = state{"ok", screen.Green}
	stateActive  = state{">", screen.Bold}
	stateHeld    = state{"||", screen.Yellow}
	stateTrouble = state{"!", screen.Yellow}
	stateFailed  = state{"x", screen.Red}
	stateIdle    = state{}
)

// row is the line of one member. A row without a name is about the whole cluster.
type row struct {
	state
	name, text string
}

// rows adds lines whose texts are aligned.
func (p *page) rows(rows []row) {
	const indent, leastForText = 6, 30
	width := 0
	for _, r := range rows {
		width = max(width, screen.Columns(screen.Sanitize(r.name)))
	}
	for _, r := range rows {
		first := "  " + p.paint(r.style, r.mark) + spaces(indent-2-len(r.mark))
		if name := screen.Sanitize(r.name); name != "" {
			first += name + spaces(width-screen.Columns(name)+2)
		}
		rest := screen.Columns(first)
		if p.Width > 0 && p.Width-rest < leastForText {
			rest = min(rest, indent+2)
		}
		p.line(first, spaces(rest), r.text)
	}
}

func spaces(n int) string { return strings.Repeat(" ", n) }
