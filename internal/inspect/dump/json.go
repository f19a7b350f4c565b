package dump

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"io"
)

// jsonStream reads JSON piece by piece.
type jsonStream struct {
	*jsontext.Decoder
	from io.Reader
	// left is how much more may be read for the current piece.
	left, piece int64
	// yaml is true if the input was converted from YAML, in which truncation is not a syntax error.
	yaml bool
}

func (p *parser) jsonStream(in io.Reader) *jsonStream {
	j := &jsonStream{from: in, left: p.piece, piece: p.piece}
	j.Decoder = jsontext.NewDecoder(j, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	return j
}

func (j *jsonStream) Read(p []byte) (int, error) {
	if j.left <= 0 {
		return 0, errPiece
	}
	n, err := j.from.Read(p[:min(int64(len(p)), j.left)])
	j.left -= int64(n)
	return n, err
}

// next returns the next value, which is valid until the next read.
func (j *jsonStream) next() ([]byte, error) {
	j.left = j.piece
	return j.ReadValue()
}

// jsonValues reads values until the text ends.
func (p *parser) jsonValues(in io.Reader) error {
	for j := p.jsonStream(in); ; p.checkpoint() {
		first, err := j.ReadToken()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil && first.Kind() != 'n' {
			if err = p.jsonValue(j, first, p.from(), 0); err == nil {
				p.n++
			}
		}
		if err != nil {
			return err
		}
	}
}

// converted reads a value that is in memory.
func (p *parser) converted(raw []byte, yaml bool, from string, depth int) error {
	j := p.jsonStream(bytes.NewReader(raw))
	j.yaml = yaml
	first, err := j.ReadToken()
	if err != nil {
		return err
	}
	return p.jsonValue(j, first, from, depth)
}

// jsonValue reads an object, a list or an array of objects, whose first token has already been read. depth is the number of enclosing
// lists.
func (p *parser) jsonValue(j *jsonStream, first jsontext.Token, from string, depth int) error {
	l := p.list(from, depth)
	l.yaml = j.yaml
	switch first.Kind() {
	case '[':
		if err := l.jsonItems(j); err != nil {
			return err
		}
		return l.endArray()
	case '{':
	case '"':
		return foreign(from, "is not a Kubernetes object: found %.40s", quoted(first.String()))
	default:
		return foreign(from, "is not a Kubernetes object: found %.40s", first)
	}
	// head has all fields but the items.
	head := []byte("{")
	for j.PeekKind() != '}' {
		token, err := j.ReadToken()
		if err != nil {
			return err
		}
		name := token.String()
		if name == "items" {
			if err := l.jsonField(j, head); err != nil {
				return err
			}
			continue
		}
		raw, err := j.next()
		if err != nil {
			return err
		}
		if head = append(append(append(append(head, quoted(name)...), ':'), raw...), ','); int64(len(head)) > p.piece {
			return errPiece
		}
	}
	if _, err := j.ReadToken(); err != nil {
		return err
	}
	return l.end(p.toValidUTF8(closed(head)))
}

// quoted returns text as a JSON string.
func quoted(text string) []byte {
	encoded, _ := json.Marshal(text) // a string can always be encoded
	return encoded
}

// closed returns an object of the fields that were read so far.
func closed(head []byte) []byte {
	return append(bytes.Clone(bytes.TrimSuffix(head, []byte(","))), '}')
}

// jsonField reads the value of the field "items". head holds the preceding fields.
func (l *list) jsonField(j *jsonStream, head []byte) error {
	switch first, err := j.ReadToken(); {
	case err != nil, first.Kind() == 'n':
		return err
	case first.Kind() != '[':
		return foreign(l.from, "is not a Kubernetes object: its items are not a list")
	}
	l.begin(closed(head))
	return l.jsonItems(j)
}

func (l *list) jsonItems(j *jsonStream) error {
	for j.PeekKind() != ']' {
		raw, err := j.next()
		if err != nil {
			return err
		}
		if l.skips(raw) {
			continue
		}
		if err := l.item(l.toValidUTF8(raw)); err != nil {
			return err
		}
	}
	_, err := j.ReadToken()
	return err
}
