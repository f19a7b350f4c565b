package printer

import (
	"io"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// Width returns the number of columns of the terminal w. It returns 0 if w is not a terminal, so that programs receive unwrapped lines.
func Width(w io.Writer) int {
	width, _ := screen.Size(w)
	return width
}
