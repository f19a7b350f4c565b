// Package screen fits text and tables to a terminal. Output that does not go to a terminal is never changed, because scripts read it.
package screen

import (
	"io"
	"os"
	"regexp"

	"github.com/mattn/go-runewidth"
	"golang.org/x/term"
	"k8s.io/cli-runtime/pkg/printers"
)

// IsTerminal reports whether the output of w goes to a terminal.
func IsTerminal(w io.Writer) bool { return printers.IsTerminal(Raw(w)) }

// Size returns the current columns and rows of the terminal or Buffer behind w. A value that is unknown is 0.
func Size(w io.Writer) (width, height int) {
	switch raw := Raw(w).(type) {
	case *page:
		return raw.width, 0
	case *os.File:
		if width, height, err := term.GetSize(int(raw.Fd())); err == nil {
			return width, height
		}
	}
	return 0, 0
}

// Color reports whether the output of w may be coloured: only on a terminal, and not if NO_COLOR is set.
func Color(w io.Writer) bool {
	return os.Getenv("TERM") != "dumb" && printers.AllowsColorOutput(Raw(w))
}

// Style is a colour or a weight of text. The empty Style leaves the text unchanged.
type Style string

// These styles use the terminal's own palette, so that they suit its background.
const (
	Green  Style = "\x1b[32m"
	Yellow Style = "\x1b[33m"
	Red    Style = "\x1b[31m"
	Bold   Style = "\x1b[1m"
	Faint  Style = "\x1b[2m"

	// Reset ends a style.
	Reset = "\x1b[0m"
)

// If returns the style if colours are allowed, and the empty Style otherwise.
func (s Style) If(color bool) Style {
	if !color {
		return ""
	}
	return s
}

// Paint returns the text in this style.
func (s Style) Paint(text string) string {
	if s == "" || text == "" {
		return text
	}
	return string(s) + text + Reset
}

var styleSequence = regexp.MustCompile("\x1b\\[[0-9;]*m")

// Plain removes the styles from a text.
func Plain(text string) string { return styleSequence.ReplaceAllString(text, "") }

// Columns returns the number of columns that a line takes on a terminal.
func Columns(line string) int {
	for i := range len(line) {
		if line[i] < ' ' || line[i] > '~' {
			return runewidth.StringWidth(Plain(line))
		}
	}
	return len(line)
}
