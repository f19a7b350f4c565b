package dump

import (
	"bytes"
	"regexp"
)

// A dump that has passed through a ticket or a mail often has a greeting, wrapped lines or other quotes. This file explains such a dump
// after the parsers have failed. It repairs nothing, because a guess could change a value.

var (
	// unindented matches the lines that kubectl's YAML or JSON can have without indentation.
	unindented = regexp.MustCompile(`^(?:["']?[\w./-]+["']?:(?:\s|$)|-(?:\s|$)|[#\]}]|[{\[]\s*(?:$|["{\[\]}]|[\w.]+: ))`)
	// partOfDump matches the lines that are unlikely in the text around a dump.
	partOfDump = regexp.MustCompile(`^(?:(?:apiVersion|kind|items|metadata|spec|status):|[{}\[\]]\s*$|\{\s*"|\s+(?:- )?"?[\w./-]+"?:(?:\s|$)|- \w+: )`)
	// cutWord matches the rest of a file that ends within a key.
	cutWord = regexp.MustCompile(`^[a-z]\w*$`)
	// changedQuotes describes quotes that something has replaced, at the start of a key or a value.
	changedQuotes = []struct {
		text *regexp.Regexp
		has  string
	}{
		{regexp.MustCompile(`^[\s{\[]*(?:[“”„]|\S+:\s+[“”„][“”]?\s*$)`), "curly quotes"},
		{regexp.MustCompile(`^[\s{\[]*(?:\S+:\s+)?&(?:quot|apos|gt|lt|nbsp|#x?\w+);`), "HTML entities such as &quot;"},
	}
)

// explainTicket names the first line that kubectl cannot have written, and the probable cause. It returns nil if there is no such line.
func explainTicket(from string, text []byte, firstLine int) *fault {
	const resend = "Ask for the original file as an attachment, or save the objects again"
	lines := bytes.Split(text, []byte("\n"))
	first, last := len(lines), -1
	for i, line := range lines {
		if partOfDump.Match(line) {
			first, last = min(first, i), i
		}
	}
	for i, line := range lines {
		for _, q := range changedQuotes {
			if q.text.Match(line) {
				return faultOf(from, "is neither YAML nor JSON: line %d has %s, as after a ticket or an editor has quoted the text. %s", firstLine+i, q.has, resend)
			}
		}
		isIndented := len(line) == 0 || line[0] == ' ' || line[0] == '\t'
		switch {
		case isIndented, unindented.Match(line), i == len(lines)-1 && cutWord.Match(line):
		case i < first || i > last:
			return faultOf(from, "is neither YAML nor JSON: line %d is other text, such as a greeting, a signature or a ticket's markup. "+
				"Delete the text around the objects", firstLine+i)
		default:
			return faultOf(from, "is neither YAML nor JSON: line %d is not indented, as after a ticket or a mail has wrapped a long line. %s", firstLine+i, resend)
		}
	}
	return nil
}
