package screen

import (
	"io"
	"strings"
)

// Writer wraps the lines that are written to it. Each line must arrive in one call of Write.
type Writer struct {
	out io.Writer
	// edit changes each text before the text is wrapped.
	edit func(string) string
	// hasNamedWide is true after a table has said how to see its omitted columns.
	hasNamedWide bool
}

// Fit returns a Writer for the terminal behind w. It returns w if w already is a Writer, or if the width of the output is unknown.
func Fit(w io.Writer) io.Writer {
	if width, _ := Size(w); width <= 0 || Fitted(w) != nil {
		return w
	}
	return &Writer{out: w}
}

// Fitted returns the Writer that w is. It returns nil if w is no Writer, or is a Buffer without a width.
func Fitted(w io.Writer) *Writer {
	switch w := w.(type) {
	case *Writer:
		return w
	case *Buffer:
		if w.page.width > 0 {
			return &w.Writer
		}
	}
	return nil
}

// Raw returns the output behind a Writer, or else w. Documents and control sequences are written to that output.
func Raw(w io.Writer) io.Writer {
	if f := Fitted(w); f != nil {
		return f.out
	}
	return w
}

// WithEdit returns a Writer for the same output that changes each text and each cell before the layout.
func (w *Writer) WithEdit(edit func(string) string) *Writer { return &Writer{out: w.out, edit: edit} }

func (w *Writer) edited(text string) string {
	if w.edit == nil {
		return text
	}
	return w.edit(text)
}

// Write wraps the lines of p. Text that moves the cursor is not wrapped, because its writer has counted the rows.
func (w *Writer) Write(p []byte) (int, error) {
	text := w.edited(string(p))
	if !strings.ContainsAny(Plain(text), "\r\x1b") {
		width, _ := Size(w)
		text = wrapLines(text, width)
	}
	if _, err := io.WriteString(w.out, text); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Buffer is a Writer that collects a page of a fixed width.
type Buffer struct {
	Writer
	page page
}

type page struct {
	strings.Builder
	width int
}

// NewBuffer returns an empty Buffer. A width of 0 is unlimited.
func NewBuffer(width int) *Buffer {
	b := &Buffer{page: page{width: width}}
	b.out = &b.page
	return b
}

// String returns the page.
func (b *Buffer) String() string { return b.page.String() }

// BufferFor returns a Buffer whose page can be written to w.
func BufferFor(w io.Writer) *Buffer {
	width := 0
	if Fitted(w) != nil {
		width, _ = Size(w)
	}
	return NewBuffer(width)
}
