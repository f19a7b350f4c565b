package following

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// These hints say what an interrupt does, while a command shows progress on a terminal.
const (
	HintWatching = "Ctrl-C only stops watching, and does not stop the task."
	HintActions  = "Ctrl-C only stops watching, and does not withdraw the action."
	hintCancels  = "Ctrl-C cancels the task, which has not changed the members' data."
	HintLocal    = "Ctrl-C stops the task, because this command runs the task itself."
)

// livePage is the block at the end of a terminal that is redrawn. The zero value has drawn nothing.
type livePage struct {
	// text is what the terminal shows, and rows is the number of rows that the text takes.
	text string
	rows int
}

// draw replaces the block.
func (p *livePage) draw(w io.Writer, text string) {
	width, height := screen.Size(w)
	if text = fitToHeight(text, width, height); text == p.text {
		return
	}
	erase := ""
	if p.rows > 0 {
		// The carriage return also removes the ^C that a terminal echoes.
		erase = fmt.Sprintf("\r\x1b[%dA\x1b[J", p.rows)
	}
	p.text, p.rows = text, countRows(text, width)
	_ = invocation.WriteView(w, erase+text)
}

// countRows includes the rows into which the terminal breaks a long command. A width of 0 is unknown.
func countRows(text string, width int) (rows int) {
	for line := range strings.Lines(text) {
		if rows++; width > 0 {
			rows += max(screen.Columns(strings.TrimSuffix(line, "\n"))-1, 0) / width
		}
	}
	return rows
}

// fitToHeight shortens a block to the height of the terminal, because rows that have scrolled away cannot be redrawn. The first line is
// kept for the progress, and the last lines for the current activity. A height of 0 is unknown.
func fitToHeight(text string, width, height int) string {
	lines := slices.Collect(strings.Lines(text))
	for height > 0 && len(lines) > 1 && countRows(strings.Join(lines, ""), width) >= height { // The cursor is below the block.
		lines = slices.Delete(lines, 1, 2)
	}
	return strings.Join(lines, "")
}
