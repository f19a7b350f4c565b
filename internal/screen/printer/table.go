package printer

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/liggitt/tabwriter"
	"github.com/olekukonko/tablewriter"
	"github.com/olekukonko/tablewriter/renderer"
	"github.com/olekukonko/tablewriter/tw"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// Table is a header and rows of cells. It is printed like kubectl's tables: three spaces between columns, no borders, and no trailing
// spaces. Cells are sanitised here and nowhere else.
type Table struct {
	Header []string
	Rows   [][]string
	// Style changes the appearance of a sanitised cell, for example the colour. Style must not change the width. If Style is nil, cells are
	// printed unchanged.
	Style func(row, column int, cell string) string
	// NoHeader leaves the header out.
	NoHeader bool
	// optional has the columns that a narrow terminal may omit, the least important first.
	optional []string
	// many is true if the table is part of an output with more than manyRows rows.
	many bool
}

// manyRows is the number of rows up to which tablewriter is used. It aligns wide characters correctly, but needs 1.3 s for 10,000 rows
// that tabwriter prints in 0.07 s.
const manyRows = 300

// mayOmit lets a narrow terminal omit columns, unless the user has asked for all columns.
func (t *Table) mayOmit(wide bool, leastImportantFirst ...string) {
	if !wide {
		t.optional = leastImportantFirst
	}
}

// Write prints the table.
func (t *Table) Write(w io.Writer) error { return t.write(w, t.NoHeader) }

func (t *Table) write(w io.Writer, noHeader bool) error {
	terminal := screen.Fitted(w)
	if noHeader { // Columns without headers are identified by their positions.
		terminal = nil
	}
	rows := make([][]string, len(t.Rows))
	for i, row := range t.Rows {
		rows[i] = make([]string, len(t.Header))
		for c := range t.Header {
			if c < len(row) {
				rows[i][c] = screen.Sanitize(row[c])
			}
			rows[i][c] = cmp.Or(rows[i][c], screen.None)
			if rows[i][c] == unknown && terminal != nil {
				rows[i][c] = "?"
			}
			if t.Style != nil {
				rows[i][c] = t.Style(i, c, rows[i][c])
			}
		}
	}
	if terminal != nil {
		return terminal.WriteTable(screen.Table{Header: t.Header, Rows: rows, Optional: t.optional})
	}
	w = screen.Raw(w)
	if t.many || len(rows) > manyRows {
		if noHeader {
			return writeMany(w, rows)
		}
		return writeMany(w, append([][]string{t.Header}, rows...))
	}
	var out bytes.Buffer
	table := tablewriter.NewTable(&out,
		tablewriter.WithRenderer(renderer.NewBlueprint(tw.Rendition{
			Borders: tw.BorderNone,
			Settings: tw.Settings{
				Lines:      tw.LinesNone,
				Separators: tw.SeparatorsNone,
			},
		})),
		tablewriter.WithConfig(tablewriter.Config{
			Header: cells, Row: cells, Behavior: tw.Behavior{TrimSpace: tw.Off},
		}),
	)
	if !noHeader {
		table.Header(t.Header)
	}
	if err := table.Bulk(rows); err != nil {
		return fmt.Errorf("can't format the table: %w", err)
	}
	if err := table.Render(); err != nil {
		return fmt.Errorf("can't print the table: %w", err)
	}
	return trimLines(w, &out)
}

var cells = tw.CellConfig{
	Formatting: tw.CellFormatting{AutoFormat: tw.Off, AutoWrap: tw.WrapNone},
	Alignment:  tw.CellAlignment{Global: tw.AlignLeft},
	Padding:    tw.CellPadding{Global: tw.Padding{Right: "   ", Overwrite: true}},
}

// writeMany prints with tabwriter. It removes colours, which tabwriter would count as width.
func writeMany(w io.Writer, rows [][]string) error {
	var out bytes.Buffer
	tab := tabwriter.NewWriter(&out, 6, 4, 3, ' ', tabwriter.RememberWidths)
	for _, row := range rows {
		if _, err := fmt.Fprintln(tab, screen.Plain(strings.Join(row, "\t"))); err != nil {
			return err
		}
	}
	if err := tab.Flush(); err != nil {
		return fmt.Errorf("can't print the table: %w", err)
	}
	return trimLines(w, &out)
}

// trimLines copies lines, and removes trailing spaces and redundant trailing style resets.
func trimLines(w io.Writer, r io.Reader) error {
	var out bytes.Buffer // A terminal's writer needs whole lines.
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		line := strings.TrimRight(lines.Text(), " ")
		// After a styled cell tablewriter pads with spaces and another reset.
		for strings.HasSuffix(line, " "+screen.Reset) {
			line = strings.TrimRight(strings.TrimSuffix(line, screen.Reset), " ")
		}
		fmt.Fprintln(&out, line)
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("can't print the table: %w", err)
	}
	_, err := out.WriteTo(w)
	return err
}
