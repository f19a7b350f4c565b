package printer

import (
	"io"
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

var (
	markdownLink = regexp.MustCompile(`\[([^\]]+)\]\(([^)]+)\)`)
	listItem     = regexp.MustCompile(`^\s*(-|\d+\.) `)
)

// WritePage prints a Markdown page as plain text, wrapped to the width of the terminal. A width of 0 means that there is no terminal, and
// selects a default width. Commands and tables are not wrapped.
func WritePage(w io.Writer, page string, width int) error {
	if width <= 0 || width > lineWidth {
		width = lineWidth
	}
	var b strings.Builder
	var first, text string
	plain := func(s string) string {
		s = markdownLink.ReplaceAllStringFunc(s, func(link string) string {
			parts := markdownLink.FindStringSubmatch(link)
			if target, ok := strings.CutPrefix(parts[2], "../"); ok {
				return parts[1] + " (docs/" + target + ")"
			}
			return parts[1]
		})
		return strings.ReplaceAll(s, "**", "")
	}
	flush := func() {
		if text != "" {
			b.WriteString(screen.Wrap(first, strings.Repeat(" ", len(first)), plain(text), width))
		}
		text = ""
	}
	code := false
	for line := range strings.Lines(page) {
		line = strings.TrimRight(line, "\r\n")
		switch trimmed := strings.TrimSpace(line); {
		case strings.HasPrefix(trimmed, "```"):
			flush()
			code = !code
		case code:
			b.WriteString("    " + line + "\n")
		case strings.HasPrefix(trimmed, "|") && screen.Fitted(w) != nil:
			flush()
			b.WriteString(screen.Wrap("", "  ", plain(line), width))
		case trimmed == "", strings.HasPrefix(trimmed, "|"):
			flush()
			b.WriteString(plain(line) + "\n")
		case strings.HasPrefix(line, "## "):
			flush()
			b.WriteString(strings.ToUpper(line[3:]) + "\n")
		case strings.HasPrefix(line, "#"):
			flush()
			b.WriteString(strings.TrimLeft(line, "# ") + "\n")
		case listItem.MatchString(line):
			flush()
			first = listItem.FindString(line)
			text = line[len(first):]
		case text == "":
			first, text = line[:len(line)-len(strings.TrimLeft(line, " "))], trimmed
		default:
			text += " " + trimmed
		}
	}
	flush()
	return trimLines(screen.Raw(w), strings.NewReader(b.String()))
}
