package printer

import (
	"io"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// StripStyle removes colours from text that was sanitised before it was coloured.
func StripStyle(s string) string { return screen.Plain(s) }

// Color reports whether output to w is coloured: only on a terminal, and not if NO_COLOR is set. Colours never carry information that
// the text does not have.
func Color(w io.Writer) bool { return screen.Color(w) }

// paint colours a verdict, a member's health, or the role of the leader.
func paint(word string) string {
	switch word {
	case "Healthy":
		return screen.Green.Paint(word)
	case "Degraded", "Unknown", "Syncing":
		return screen.Yellow.Paint(word)
	case "Unhealthy", "Missing":
		return screen.Red.Paint(word)
	case leaderMark:
		return screen.Bold.Paint(word)
	default:
		return word
	}
}
