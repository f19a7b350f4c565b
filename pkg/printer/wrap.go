package printer

import (
	"io"
	"os"
	"strings"
	"unicode/utf8"

	"golang.org/x/term"
)

// Width returns the number of columns of the terminal w. It returns 0 if w is not a terminal, so that programs receive unwrapped lines.
func Width(w io.Writer) int {
	if f, ok := w.(*os.File); ok {
		if width, _, err := term.GetSize(int(f.Fd())); err == nil {
			return width
		}
	}
	return 0
}

// wrap wraps text to a width and appends a newline. first is the prefix of the first line, and rest is the prefix of the other lines.
// Commands are never wrapped, so that they can be pasted. A width of 0 disables wrapping.
func wrap(first, rest, text string, width int) string {
	if width <= 0 {
		return first + text + "\n"
	}
	var words []string
	from := 0
	for _, at := range findCommandSpans(text, nil) {
		end := len(text)
		if space := strings.IndexByte(text[at.End:], ' '); space >= 0 {
			end = at.End + space // Include the trailing punctuation.
		}
		if at.Start >= from {
			words, from = append(append(words, strings.Fields(text[from:at.Start])...), text[at.Start:end]), end
		}
	}
	words = append(words, strings.Fields(text[from:])...)
	var b strings.Builder
	line, empty := first, true
	for _, word := range words {
		if !empty && columns(line)+1+columns(word) > width {
			b.WriteString(line + "\n")
			line, empty = rest, true
		}
		if !empty {
			line += " "
		}
		line, empty = line+word, false
	}
	return b.String() + line + "\n"
}

func columns(s string) int { return utf8.RuneCountInString(StripStyle(s)) }
