package dump

import (
	"bufio"
	"bytes"
	"regexp"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
)

// People copy text from tickets, chats and CI jobs, which put the same prefix before every line. This file removes that prefix, and colours, before
// the kind of the text is detected.

var (
	// stamp matches the time or the label that a CI system, a container runtime, 'docker compose' or 'kubectl logs --prefix' adds, or the journal
	// for a shell script. The log of a GitHub job has the job and the step before the time.
	stamp = regexp.MustCompile(`^(?:(?:[^\t]+\t[^\t]+\t)?\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)(?: std(?:out|err) F)?|` +
		`\[[\w ./:+,-]*[\d/][\w ./:+,-]*\]|[\w.-]+ +\||(?:\w{3} +\d+ [\d:]{8}|\S+T\S+) \S+ (?:ba)?sh\[\d+\]:)(?: |$)`)
	colour = regexp.MustCompile(`\x1b\[[0-9;]*m`)
)

// prefix is what each line of a text has in common.
type prefix struct {
	isColoured, isStamped bool
	// indent consists of white space and the marks of a quotation.
	indent []byte
}

// withoutPrefix returns a reader that removes the prefix which the first lines have in common. Two layers suffice for a CI job's log in a ticket.
func withoutPrefix(text *bufio.Reader) *bufio.Reader { return withoutLayer(withoutLayer(text)) }

func withoutLayer(text *bufio.Reader) *bufio.Reader {
	head, _ := text.Peek(text.Size()) // a short file returns fewer bytes
	if len(head) == text.Size() {
		head = head[:bytes.LastIndexByte(head, '\n')+1]
	}
	p := findPrefix(withoutNUL(head))
	if !p.isColoured && !p.isStamped && len(p.indent) == 0 {
		return text
	}
	return bufio.NewReaderSize(&unprefixed{prefix: p, lines: scanner{from: text}}, text.Size())
}

func findPrefix(head []byte) prefix {
	p := prefix{isColoured: colour.Match(head), isStamped: len(head) > 0}
	for line := range bytes.Lines(prefix{isColoured: p.isColoured}.removeFromAll(head)) {
		p.isStamped = p.isStamped && (stamp.Match(bytes.TrimSuffix(line, []byte("\n"))) || len(bytes.TrimSpace(line)) == 0 || isPrompt(line))
	}
	isFirst := true
	for line := range bytes.Lines(p.removeFromAll(head)) {
		rest := bytes.TrimLeft(line, " \t>")
		if len(bytes.TrimSpace(rest)) == 0 {
			continue
		}
		if isFirst {
			p.indent, isFirst = line[:len(line)-len(rest)], false
		}
		for !bytes.HasPrefix(line, p.indent) {
			p.indent = p.indent[:len(p.indent)-1]
		}
	}
	// The parser of logs reads the time and the writer from some stamps, such as the stamps of 'kubectl logs'.
	if p.isStamped && len(p.indent) == 0 && !hasOwnFormat(head, p.removeFromAll(head)) {
		p.isStamped = false
	}
	return p
}

// hasOwnFormat reports whether a text can be read without its stamps. rest is the text without the stamps.
func hasOwnFormat(text, rest []byte) bool {
	return !logs.IsWrapped(string(text)) || objectsBegin.Match(rest) || logs.IsCarried(string(rest)) || isOnlyEtcdctl(rest)
}

func (p prefix) removeFromAll(text []byte) (rest []byte) {
	for line := range bytes.Lines(text) {
		rest = append(rest, p.remove(line, true)...)
	}
	return rest
}

// remove returns a part of a line without the prefix. begins is true for the first part.
func (p prefix) remove(part []byte, begins bool) []byte {
	if part = withoutNUL(part); p.isColoured {
		part = colour.ReplaceAll(part, nil)
	}
	if !begins {
		return part
	}
	if p.isStamped {
		part = part[len(stamp.Find(bytes.TrimSuffix(part, []byte("\n")))):]
	}
	if rest, ok := bytes.CutPrefix(part, p.indent); ok {
		return rest
	}
	return bytes.TrimPrefix(part, bytes.TrimRight(p.indent, " \t")) // An empty line of a quotation lacks the last space.
}

// unprefixed removes a prefix from a stream.
type unprefixed struct {
	prefix prefix
	lines  scanner
	ready  []byte
}

func (u *unprefixed) Read(to []byte) (int, error) {
	for len(u.ready) == 0 {
		part := u.lines.peek()
		if len(part) == 0 {
			return 0, u.lines.err
		}
		u.ready = u.prefix.remove(part, u.lines.begins)
		u.lines.take(len(part))
	}
	n := copy(to, u.ready)
	u.ready = u.ready[n:]
	return n, nil
}
