package dump

import (
	"bufio"
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"regexp"
	"unicode/utf8"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// scanner reads text line by line, and a long line in parts.
type scanner struct {
	from *bufio.Reader
	// line is the unread rest of the current line or part. begins is true at the start of a line. continues is true if the next part
	// belongs to the same line.
	line              []byte
	begins, continues bool
	number            int
	err               error
	// failures are kubectl's messages between the documents.
	failures []string
}

// peek returns the rest of the current line, or else the next line. The result is empty at the end of the text.
func (s *scanner) peek() []byte {
	if len(s.line) == 0 && s.err == nil {
		s.line, s.err = s.from.ReadSlice('\n')
		if s.begins = !s.continues; s.begins {
			s.number++
		}
		if s.continues = errors.Is(s.err, bufio.ErrBufferFull); s.continues {
			s.err = nil
		}
	}
	return s.line
}

func (s *scanner) take(n int) { s.line, s.begins = s.line[n:], false }

// skipLine consumes all remaining parts of the current line.
func (s *scanner) skipLine() {
	for s.take(len(s.line)); s.continues && len(s.peek()) > 0; {
		s.take(len(s.line))
	}
}

// isSeparator reports whether a line separates documents. Separators are YAML document markers, Markdown fences, a shell's prompts, and the text
// that kubectl and Helm print around objects.
func isSeparator(line []byte) bool {
	switch line[0] {
	case '-', '.':
		return (hasPrefix(line, "---") || hasPrefix(line, "...")) && (len(line) == 3 || bytes.IndexByte([]byte(" \t\n"), line[3]) >= 0)
	case ' ', '\t', '#', '{', '"':
		return false
	case '`', '~', '=', 'C', 'N':
		fence := hasPrefix(line, "```") || hasPrefix(line, "~~~")
		isOfTool := hasPrefix(line, logBegins) || hasPrefix(line, "Cluster info dumped to ") || string(line) == helmNotes
		return fence || isOfTool || isPrompt(line)
	default:
		return hasPrefix(line, kubectlFailure) || isPrompt(line)
	}
}

func hasPrefix(line []byte, text string) bool {
	return len(line) >= len(text) && string(line[:len(text)]) == text
}

// helmNotes begins the prose after the objects of 'helm install --dry-run', and helmHeader matches what Helm prints before objects.
const helmNotes = "NOTES:\n"

var helmHeader = regexp.MustCompile(`^(Pulled: \S+\nDigest: |NAME: .*\nLAST DEPLOYED: )`)

// nextDocument consumes separators, comments and logs, and reports whether a document follows.
func (r *reader) nextDocument(f file, s *scanner) bool {
	for r.end == nil {
		line := s.peek()
		switch text := bytes.TrimSpace(line); {
		case len(line) == 0, string(line) == helmNotes:
			return false
		case hasPrefix(line, logBegins):
			r.logSection(f, s)
		case hasPrefix(line, kubectlFailure):
			s.failures = append(s.failures, string(text))
			s.skipLine()
		case len(text) == 0, text[0] == '#', line[0] == '%', s.begins && isPrompt(text): // for example %YAML 1.2
			s.skipLine()
		case !s.begins || !isSeparator(line):
			return true
		case line[0] == '-':
			s.take(len("---")) // the document can begin in the same line
		default:
			s.skipLine()
		}
	}
	return false
}

// document is a reader for one document. A document ends at a separator, or at a second apiVersion at the start of a line, because 'kubectl
// get -o yaml >> FILE' writes no separator.
type document struct {
	*scanner
	typed bool
	// text holds the start of the document, up to limit+1 bytes.
	text  []byte
	limit int
	// hasNUL is true if a NUL byte was read, which ends the document.
	hasNUL bool
}

func (d *document) Read(p []byte) (int, error) {
	n := 0
	for n < len(p) && !d.hasNUL {
		line := d.peek()
		typed := d.begins && hasPrefix(line, "apiVersion:")
		repeated := typed && d.typed
		nextDocument := (d.begins && len(line) > 0 && isSeparator(line)) || repeated
		if len(line) == 0 || nextDocument {
			break
		}
		d.typed = d.typed || typed
		copied := copy(p[n:], line)
		d.take(copied)
		n += copied
	}
	d.hasNUL = d.hasNUL || bytes.IndexByte(p[:n], 0) >= 0
	d.text = append(d.text, p[:min(n, d.limit+1-len(d.text))]...)
	if n == 0 && len(p) > 0 {
		return 0, io.EOF
	}
	return n, nil
}

// whole reads the rest of the document, and returns the full text. The boolean is false if the text exceeds the limit.
func (d *document) whole() ([]byte, bool) {
	_, _ = io.CopyN(io.Discard, d, int64(d.limit+1-len(d.text))) // the only possible error is io.EOF
	return d.text, len(d.text) <= d.limit
}

// parser reads the documents of one file.
type parser struct {
	*reader
	file string
	// isMeant is true if the start of the file resembles Kubernetes objects.
	isMeant bool
	// n is the number of values that were read. undo discards the objects of the current value.
	n    int
	undo func()
	// hasInvalidUTF8 is true if the file has an unknown encoding, so that only ASCII characters can be read.
	hasInvalidUTF8 bool
}

// documents reads a stream of YAML or JSON documents. If an error occurs, the earlier documents are kept.
func (r *reader) documents(f file, s *scanner, isMeant bool) error {
	p := &parser{reader: r, file: f.name, isMeant: isMeant}
	logs := r.logs
	for r.nextDocument(f, s) {
		if err := p.document(s); err != nil {
			return err
		}
	}
	if p.hasInvalidUTF8 {
		r.sink.Problem(f.name, errors.New("the file is not in UTF-8, so non-ASCII characters are lost. Kubernetes names are not affected"), false)
	}
	if len(s.failures) > 0 && p.n == 0 {
		return explain(f.name, []byte(s.failures[0]), 1)
	}
	if len(s.failures) > 0 {
		r.sink.Problem(f.name, fmt.Errorf("kubectl has not saved all objects: %s", s.failures[0]), false)
	}
	if p.n == 0 && r.logs == logs {
		return foreign(f.name, "is empty")
	}
	return nil
}

// from names the value that is being read.
func (p *parser) from() string {
	if p.n == 0 {
		return p.file
	}
	return fmt.Sprintf("%s, document %d", p.file, p.n+1)
}

// checkpoint marks the start of a value, to which undo rolls back.
func (p *parser) checkpoint() {
	undo, objects := p.sink.Checkpoint(), p.objects
	p.undo = func() { undo(); p.objects = objects }
}

// toValidUTF8 replaces invalid UTF-8 in text, and records the loss.
func (p *parser) toValidUTF8(text []byte) []byte {
	if utf8.Valid(text) {
		return text
	}
	p.hasInvalidUTF8 = true
	return bytes.ToValidUTF8(text, []byte(string(utf8.RuneError)))
}

// document reads a document as a stream. Streaming fails for YAML that begins with a brace or whose items refer to each other. Such a
// document is parsed as a whole instead.
func (p *parser) document(s *scanner) error {
	d, line, first := &document{scanner: s, limit: int(p.piece)}, s.number, p.n
	p.checkpoint()
	var err error
	if c := bytes.TrimSpace(s.peek())[0]; c == '{' || c == '[' {
		err = p.jsonValues(d)
	} else {
		err = p.yamlStream(d, line)
	}
	if s.err != nil && !errors.Is(s.err, io.EOF) {
		p.undo() // a partial document can look complete
		return unreadable(p.file, s.err)
	}
	if err == nil && !d.hasNUL {
		return nil
	}
	p.undo()
	text, small := d.whole()
	var bad *fault
	switch {
	case p.end != nil:
		return p.end
	case d.hasNUL:
		return faultOf(p.file, "is neither YAML nor JSON: the file contains NUL bytes. It is not a text file, is UTF-16 without a byte order mark, "+
			"or mixes encodings (>> in Windows PowerShell appends UTF-16). Save each part in a separate file, as UTF-8")
	case errors.Is(err, errPiece):
		return faultOf(p.from(), "has more than %d MiB in one piece, which is the limit for an object: "+
			"save it again with '%s' or '-o yaml'", p.piece>>20, advice.Kubectl("get -o json"))
	case errors.Is(err, io.ErrUnexpectedEOF):
		err = fmt.Errorf("%w: the file is cut off", io.ErrUnexpectedEOF)
	case !errors.As(err, &bad) && small && p.n == first:
		if err = p.yamlWhole(text, line); err == nil {
			return nil
		}
		p.undo()
	}
	// Explain only small documents, because the values in a large dump can match any pattern.
	if known := explain(p.file, text, line); known != nil && small {
		return known
	}
	isFault := errors.As(err, &bad)
	mayBeMangled := p.isMeant && small && !errors.Is(err, io.ErrUnexpectedEOF)
	if mayBeMangled && (!isFault || bad.foreign) {
		if known := explainTicket(p.file, text, line); known != nil {
			known.foreign = isFault // A directory may have other files that only resemble objects.
			return known
		}
	}
	if isFault {
		return bad
	}
	if syntax, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		err = fmt.Errorf("%w, in or before line %d", syntax.Err, s.number)
	}
	return faultOf(p.from(), "is neither YAML nor JSON: %w", err)
}

var errPiece = errors.New("too much text in one piece")
