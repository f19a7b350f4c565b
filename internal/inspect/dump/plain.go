package dump

import (
	"bytes"
	"io"
)

// Plain repairs pasted text for the search for documents and for the parser of YAML. Such text has CR, non-breaking spaces from web pages,
// and the byte order marks of files that were joined.
func Plain(in io.Reader) io.Reader { return &plain{from: in} }

var replacements = [][2][]byte{{[]byte("\r\n"), []byte("\n")}, {[]byte("\r"), []byte("\n")}, {[]byte("\ufeff"), nil}, {[]byte("\u00a0"), []byte(" ")}}

// plain makes the replacements in a stream.
type plain struct {
	from   io.Reader
	buffer [32 << 10]byte
	// ready contains converted text. held contains the last bytes that were read, if they may begin a sequence that must be replaced.
	ready, held []byte
	err         error
}

func (p *plain) Read(to []byte) (int, error) {
	for len(p.ready) == 0 {
		if p.err != nil {
			return 0, p.err
		}
		p.fill()
	}
	n := copy(to, p.ready)
	p.ready = p.ready[n:]
	return n, nil
}

func (p *plain) fill() {
	held := copy(p.buffer[:], p.held)
	n, err := p.from.Read(p.buffer[held:])
	p.ready, p.held, p.err = p.buffer[:held+n], nil, err
	for _, begun := range []string{"\r", "\xef", "\xef\xbb", "\xc2"} {
		if rest, ok := bytes.CutSuffix(p.ready, []byte(begun)); ok && err == nil {
			p.ready, p.held = rest, []byte(begun)
			break
		}
	}
	for _, r := range replacements {
		if bytes.Contains(p.ready, r[0]) {
			p.ready = bytes.ReplaceAll(p.ready, r[0], r[1])
		}
	}
}
