package screen

import (
	"io"
	"math"
	"slices"
	"strings"
)

// Table has cells that are safe to print. Each row has one cell for each column.
type Table struct {
	Header []string
	Rows   [][]string
	// Optional has the headers of the columns that a narrow terminal omits, the least important first. -o wide must show those columns.
	Optional []string
}

// None stands in an empty cell, which would otherwise shift the columns for awk.
const None = "<none>"

const (
	// usualGap is the space between the columns of kubectl's tables. tightGap is used if the table is too wide with usualGap.
	usualGap, tightGap = 3, 2
	// narrowestProse is the least width at which the words of a cell are wrapped within their column.
	narrowestProse = 28
)

// WriteTable prints a table within the width of the terminal. If omitting the optional columns is not enough, the table continues below
// itself in bands, each of which repeats the columns that identify a row.
func (w *Writer) WriteTable(t Table) error {
	width, _ := Size(w)
	l := newLayout(t, w.edited, width)
	if l.span(l.columns) > l.width {
		l.gap = tightGap
	}
	// A message that cannot stand beside the required columns stands below its row.
	required, last := *l, len(l.columns)-1
	if required.omit(t.Optional); last > 0 && !required.fits(required.columns) && l.columns[last].isProse() {
		l.columns, l.below = l.columns[:last], l.columns[last].cells
	}
	hasOmitted := l.omit(t.Optional)
	text := l.String()
	if hasOmitted && !w.hasNamedWide {
		text, w.hasNamedWide = text+"More columns: -o wide\n", true
	}
	_, err := io.WriteString(w.out, text)
	return err
}

// column has the header as its first cell.
type column struct {
	cells []string
	// width is the width of the widest cell. least is the width to which wrapping can narrow the column.
	width, least int
}

func (c column) isProse() bool {
	return slices.ContainsFunc(c.cells[1:], func(cell string) bool { return strings.Contains(cell, " ") })
}

type layout struct {
	columns []column
	// below has the cells of a last column that is printed below each row, or is nil.
	below      []string
	width, gap int
}

func newLayout(t Table, edit func(string) string, width int) *layout {
	l := &layout{width: width, gap: usualGap}
	if width <= 0 { // The terminal has been closed.
		l.width = math.MaxInt
	}
	for i, name := range t.Header {
		c := column{cells: []string{name}, width: Columns(name)}
		for _, row := range t.Rows {
			cell := edit(row[i])
			c.cells, c.width = append(c.cells, cell), max(c.width, Columns(cell))
		}
		c.least = min(c.width, narrowestProse)
		for _, cell := range c.cells {
			if Columns(cell) <= c.least {
				continue
			}
			for _, word := range Words(cell) {
				c.least = max(c.least, Columns(word))
			}
		}
		l.columns = append(l.columns, c)
	}
	return l
}

// span returns the width of columns that stand side by side.
func (l *layout) span(columns []column) int {
	total := -l.gap
	for _, c := range columns {
		total += c.width + l.gap
	}
	return total
}

// fits reports whether columns can stand side by side, if the last column is wrapped.
func (l *layout) fits(columns []column) bool {
	last := columns[len(columns)-1]
	return l.span(columns)-last.width+last.least <= l.width
}

// omit removes optional columns until the table fits, and reports whether a column was removed.
func (l *layout) omit(optional []string) bool {
	before := len(l.columns)
	for _, name := range optional {
		if l.fits(l.columns) {
			break
		}
		l.columns = slices.DeleteFunc(slices.Clone(l.columns), func(c column) bool { return c.cells[0] == name })
	}
	return len(l.columns) < before
}

// qualifiers are the columns that identify a row only together with the next column.
var qualifiers = []string{"CONTEXT", "NAMESPACE"}

// String returns the table in bands, or as records if a column does not even fit beside the identifying columns.
func (l *layout) String() string {
	keys := 1
	for keys < len(l.columns) && slices.Contains(qualifiers, l.columns[keys-1].cells[0]) {
		keys++
	}
	var bands []string
	band := slices.Clone(l.columns[:keys])
	for _, c := range l.columns[keys:] {
		if len(band) > keys && !l.fits(append(band, c)) {
			bands, band = append(bands, l.band(band, nil)), band[:keys]
		}
		if band = append(band, c); !l.fits(band) {
			return l.records()
		}
	}
	return strings.Join(append(bands, l.band(band, l.below)), "\n")
}

func (l *layout) band(columns []column, below []string) string {
	var b strings.Builder
	last := len(columns) - 1
	for row, cell := range columns[last].cells {
		var line string
		for _, c := range columns[:last] {
			line += c.cells[row] + strings.Repeat(" ", c.width+l.gap-Columns(c.cells[row]))
		}
		if used := Columns(line); used+Columns(cell) > l.width {
			b.WriteString(Wrap(line, strings.Repeat(" ", used), cell, l.width))
		} else {
			b.WriteString(strings.TrimRight(line+cell, " ") + "\n")
		}
		if row > 0 && below != nil && below[row] != None {
			b.WriteString(Wrap("  ", "  ", below[row], l.width))
		}
	}
	return b.String()
}

// records returns each row as a paragraph with one labelled line for each cell.
func (l *layout) records() string {
	var all []string
	for row := 1; row < len(l.columns[0].cells); row++ {
		var b strings.Builder
		for _, c := range l.columns {
			b.WriteString(Wrap("", "  ", c.cells[0]+": "+c.cells[row], l.width))
		}
		if l.below != nil {
			b.WriteString(Wrap("", "  ", l.below[0]+": "+l.below[row], l.width))
		}
		all = append(all, b.String())
	}
	return strings.Join(all, "\n")
}
