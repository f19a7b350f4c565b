package dump

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
)

// jsonStream reads JSON piece by piece.
type jsonStream struct {
	*json.Decoder
	from io.Reader
	// left is how much more may be read for the current piece.
	left, piece int64
	// yaml is true if the input was converted from YAML, in which truncation is not a syntax error.
	yaml bool
}

func (p *parser) jsonStream(in io.Reader) *jsonStream {
	j := &jsonStream{from: in, left: p.piece, piece: p.piece}
	j.Decoder = json.NewDecoder(j)
	j.UseNumber()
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

// next decodes the next value into raw, and reuses that buffer.
func (j *jsonStream) next(raw *json.RawMessage) error {
	j.left = j.piece
	return j.Decode(raw)
}

// jsonValues reads values until the text ends.
func (p *parser) jsonValues(in io.Reader) error {
	for j := p.jsonStream(in); ; p.checkpoint() {
		first, err := j.Token()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil && first != nil {
			if err = p.jsonValue(j, first, p.from(), 0); err == nil {
				p.n++
			}
		}
		if errors.Is(err, io.EOF) {
			return io.ErrUnexpectedEOF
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
	first, err := j.Token()
	if err != nil {
		return err
	}
	return p.jsonValue(j, first, from, depth)
}

// jsonValue reads an object, a list or an array of objects, whose first token has already been read. depth is the number of enclosing
// lists.
func (p *parser) jsonValue(j *jsonStream, first json.Token, from string, depth int) error {
	l := p.list(from, depth)
	l.yaml = j.yaml
	switch first {
	case json.Delim('['):
		if err := l.jsonItems(j); err != nil {
			return err
		}
		return l.endArray()
	case json.Delim('{'):
	default:
		text, _ := json.Marshal(first) // a JSON token can always be encoded
		return foreign(from, "is not a Kubernetes object: found %.40s", text)
	}
	// head has all fields but the items.
	head := []byte("{")
	var raw json.RawMessage
	for j.More() {
		name, err := j.Token()
		if err != nil {
			return err
		}
		if name == "items" {
			if err := l.jsonField(j, head); err != nil {
				return err
			}
			continue
		}
		if err := j.next(&raw); err != nil {
			return err
		}
		key, _ := json.Marshal(name) // a string can always be encoded
		if head = append(append(append(append(head, key...), ':'), raw...), ','); int64(len(head)) > p.piece {
			return errPiece
		}
	}
	if _, err := j.Token(); err != nil {
		return err
	}
	return l.end(p.toValidUTF8(closed(head)))
}

// closed returns an object of the fields that were read so far.
func closed(head []byte) []byte {
	return append(bytes.Clone(bytes.TrimSuffix(head, []byte(","))), '}')
}

// jsonField reads the value of the field "items". head holds the preceding fields.
func (l *list) jsonField(j *jsonStream, head []byte) error {
	switch first, err := j.Token(); {
	case err != nil, first == nil:
		return err
	case first != json.Delim('['):
		return foreign(l.from, "is not a Kubernetes object: its items are not a list")
	}
	l.begin(closed(head))
	return l.jsonItems(j)
}

func (l *list) jsonItems(j *jsonStream) error {
	var raw json.RawMessage
	for j.More() {
		if err := j.next(&raw); err != nil {
			return err
		}
		if l.skips(raw) {
			continue
		}
		if err := l.item(l.toValidUTF8(raw)); err != nil {
			return err
		}
	}
	_, err := j.Token()
	return err
}
