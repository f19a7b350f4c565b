package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
)

// These hints say what an interrupt does, while a command shows progress on a terminal.
const (
	hintWatching = "Ctrl-C only stops watching, and does not stop the task."
	hintActions  = "Ctrl-C only stops watching, and does not withdraw the action."
	hintCancels  = "Ctrl-C cancels the task, which has not changed the members' data."
	hintLocal    = "Ctrl-C stops the task, because this command runs the task itself."
)

// viewOptions returns the options for a view that is written to w.
func (f *Factory) viewOptions(w io.Writer) taskview.Options {
	width, _ := screen.Size(w)
	return taskview.Options{Width: width, Color: screen.Color(w), Now: f.serverNow(), Route: f.route()}
}

// writeView prints a view, which is already wrapped.
func writeView(w io.Writer, view string) error {
	_, err := io.WriteString(screen.Raw(w), view)
	return err
}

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
	_ = writeView(w, erase+text)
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
