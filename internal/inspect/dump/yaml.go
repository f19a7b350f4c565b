package dump

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

var (
	itemsLine = regexp.MustCompile(`^items:[ \t]*(#.*)?\n`)
	topKey    = regexp.MustCompile(`(?m)^[A-Za-z]+:`)
)

// toJSON converts YAML to JSON. line is the line of the file at which text begins, and is used in errors.
func toJSON(text []byte, line int) ([]byte, error) {
	convert := yaml.YAMLToJSON // charts repeat labels, and kubectl takes the last
	keys := topKey.FindAll(text, -1)
	slices.SortFunc(keys, bytes.Compare)
	if len(keys) != len(slices.CompactFunc(keys, bytes.Equal)) {
		convert = yaml.YAMLToJSONStrict // without a separator, a second document would overwrite the first
	}
	if hidden := []byte(" ***HIDDEN***"); bytes.Contains(text, hidden) {
		text = bytes.ReplaceAll(text, hidden, []byte(" HIDDEN")) // support bundles leave this unquoted, which YAML reads as an alias
	}
	raw, err := convert(text)
	if err != nil {
		// Convert again with padding, so that the error has the line number within the file.
		_, err = convert(slices.Concat(bytes.Repeat([]byte("\n"), line-1), text))
		return nil, errors.New(strings.Join(strings.Fields(fmt.Sprint(err)), " ")) // some errors span several lines
	}
	return raw, nil
}

// yamlWhole parses a document at once.
func (p *parser) yamlWhole(text []byte, line int) error {
	if helmHeader.Match(text) {
		return nil
	}
	raw, err := toJSON(p.toValidUTF8(text), line)
	if err != nil || string(raw) == "null" {
		return err
	}
	if err := p.converted(raw, true, p.from(), 0); err != nil {
		return err
	}
	p.n++
	return nil
}

// yamlList splits a list into items by indentation, because YAML parsers can read only whole documents.
type yamlList struct {
	*list
	// head holds the lines outside the items. text holds the lines of the current item, which begins at itemLine.
	head, text []byte
	itemLine   int
	// within is true if the next line may belong to an item. indent is the indentation of the items' dashes, or -1 before the first item.
	within bool
	indent int
}

// yamlStream reads a document that begins at line first. The items of a list are read one at a time.
func (p *parser) yamlStream(d io.Reader, first int) error {
	y := &yamlList{list: p.list(p.from(), 0), within: true, indent: -1} // a document can be an array
	y.yaml = true
	lines := bufio.NewReader(d)
	var line []byte
	for number := first; ; {
		part, err := lines.ReadSlice('\n')
		if line = append(line, part...); int64(len(line)+len(y.head)+len(y.text)) > p.piece {
			return errPiece
		}
		if errors.Is(err, bufio.ErrBufferFull) {
			continue
		}
		if len(line) == 0 {
			break
		}
		if err := y.line(line, number); err != nil {
			return err
		}
		line, number = line[:0], number+1
	}
	if y.n == 0 && len(y.text) == 0 {
		if !bytes.Contains(y.head, []byte("items:")) && y.skips(y.head) {
			p.n++
			return nil
		}
		return p.yamlWhole(y.head, first)
	}
	if err := y.finish(first); err != nil {
		return err
	}
	p.n++
	return nil
}

func (y *yamlList) line(line []byte, number int) error {
	if y.within {
		text := bytes.TrimLeft(line, " ")
		indent := len(line) - len(text)
		dash := hasPrefix(text, "- ") || hasPrefix(text, "-\n")
		switch {
		case dash && (indent == y.indent || y.indent < 0):
			err := y.endItem()
			y.text, y.itemLine, y.indent = append(y.text, line...), number, indent
			return err
		case y.indent >= 0 && indent > y.indent, len(bytes.TrimSpace(text)) == 0, text[0] == '#':
			if y.indent >= 0 {
				y.text = append(y.text, line...)
			}
			return nil
		case y.indent >= 0 && (indent > 0 || dash || len(y.head) == 0):
			return fmt.Errorf("line %d is not indented as the items before it", number)
		}
		y.within = false
	}
	if line[0] == 'i' && y.indent < 0 && itemsLine.Match(line) {
		head, err := toJSON(y.toValidUTF8(y.head), 1)
		if err != nil {
			return err
		}
		y.begin(head)
		y.within = true
	}
	y.head = append(y.head, line...)
	return nil
}

func (y *yamlList) endItem() error {
	text := y.text
	if y.text = y.text[:0]; len(text) == 0 || y.skips(text) {
		return nil
	}
	raw, err := toJSON(y.toValidUTF8(text), y.itemLine)
	if err != nil {
		return err
	}
	return y.item(raw[1 : len(raw)-1]) // raw is an array with one element
}

func (y *yamlList) finish(first int) error {
	if err := y.endItem(); err != nil {
		return err
	}
	if len(y.head) == 0 {
		return y.endArray()
	}
	head, err := toJSON(y.toValidUTF8(y.head), first)
	if err != nil {
		return err
	}
	return y.end(head)
}
