package dump

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/etcdfiles"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
)

// file is a file on a disk or in an archive, or standard input.
type file struct {
	name string
	// size is in bytes, or 0 if unknown.
	size int64
	// named is true if the user passed this file directly. Otherwise, depth is the number of folders between the file and the user's
	// argument.
	named bool
	depth int
	// packed is the number of archives and compression layers around the file.
	packed int
}

// class is the kind of content that a file name suggests.
type class int

const (
	classOther class = iota
	classObjects
	classLog
	classText // objects, a log or anything else
	classArchive
)

var (
	compressedName = regexp.MustCompile(`\.(gz|bz2)$`)
	logName        = regexp.MustCompile(`\.logs?([.-]([-.0-9]+|prev|previous|old))?$`)
)

func (f file) class() class {
	name := compressedName.ReplaceAllString(strings.ToLower(filepath.Base(f.name)), "")
	if logName.MatchString(name) {
		return classLog
	}
	switch path.Ext(name) {
	case ".yaml", ".yml", ".json":
		return classObjects
	case "", ".txt", ".out", ".dump", ".prev", ".previous":
		return classText
	case ".tar", ".tgz", ".tbz2", ".zip":
		return classArchive
	default:
		return classOther
	}
}

var (
	// objectsBegin matches the beginning of what kubectl and Helm print.
	objectsBegin = regexp.MustCompile(`^(\s|---|#.*\n|Pulled: .*\nDigest: .*\n|` + prompt + `\n|` + kubectlFailure + `.*\n)*` +
		`(\{\s*"(apiVersion|kind|items|metadata)"\s*:|(apiVersion|kind|items):|` + logBegins + `|NAME: .*\nLAST DEPLOYED: )`)
	// typeField matches text that is apparently meant to contain objects, at any position.
	typeField = regexp.MustCompile(`(?m)(^[-\s]*|[{,]\s*)(["“]|&quot;)?(apiVersion|items|kind)(["”]|&quot;)?\s*:`)
	// logLine matches the start of a line from a logger, a stack trace, a container runtime or 'kubectl logs --prefix'.
	logLine = regexp.MustCompile(`(?m)^(\{"(level|ts|time|log)":|\[pod/|(time|level)=|[IWEF]\d{4} \d\d:|\t\S+\.go:\d+ \+0x|` +
		`(\x1b\[[0-9;]*m|\w+ | )*(\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d)`)
	// factsBegin matches the start of a report's facts, in case the file was renamed.
	factsBegin = regexp.MustCompile(`^\{\s*"apiVersion":\s*"` + regexp.QuoteMeta(report.APIVersion) + `",\s*"at":`)
)

// headSize is the number of bytes that are used to detect a file's format.
const headSize = 4 << 10

// file detects the format from the content, and reads the file. The file name matters only if the content is ambiguous.
func (r *reader) file(f file, in io.Reader) error {
	source, ok := in.(*counted)
	if !ok {
		source = &counted{of: r, from: in}
	}
	raw := bufio.NewReaderSize(source, headSize)
	magic, _ := raw.Peek(headSize) // a short file returns fewer bytes
	if source.failure != nil {
		return unreadable(f.name, source.failure)
	}
	if packed, err := r.unpack(f, magic, raw, in); packed {
		return err
	}
	text := withoutPrefix(bufio.NewReaderSize(Plain(textfile.Decode(raw)), 64<<10))
	head, _ := text.Peek(headSize)
	err := r.text(f, bytes.Clone(head), text)
	if source.failure != nil {
		return unreadable(f.name, source.failure)
	}
	return err
}

func (r *reader) text(f file, head []byte, text *bufio.Reader) error {
	// A terminal or a power cut leaves NUL bytes in a text.
	class, binary := f.class(), bytes.IndexByte(head, 0) >= 0 && !isText(withoutNUL(head))
	if !binary {
		head = withoutNUL(head)
	}
	meant := typeField.Match(head)
	first, _, _ := bytes.Cut(head, []byte("\n"))
	mayBeObjects := binary || meant || len(head) == 0
	switch {
	case filepath.Base(f.name) == report.FactsFile, factsBegin.Match(head):
		return r.facts(f, text)
	case objectsBegin.Match(head):
	case !binary && !meant && isEtcdctl(text):
		return r.etcdctl(f, text)
	case !binary && !meant && logs.IsCarried(string(head)), !binary && logs.IsCarried(string(first)),
		f.name == standardInput && !meant && logs.OriginOf(string(head)).IsEtcd:
		return r.logFile(f, text, true)
	case class == classLog, !binary && logLine.Match(head) && (!meant || logLine.FindIndex(head)[0] == 0):
		return r.logFile(f, text, true)
	case class == classObjects, f.name == standardInput, f.named && (mayBeObjects || explain(f.name, head, 1) != nil):
	case binary, explain(f.name, head, 1) != nil:
		r.tree.ignore(f)
		return nil
	default:
		return r.logFile(f, text, f.named)
	}
	if !r.checkSizeLimit(f.size - int64(2*(headSize+text.Size()))) { // the buffered bytes are already counted
		return r.end
	}
	err := r.documents(f, &scanner{from: text}, meant)
	var bad *fault
	otherText := !meant && !binary
	if errors.As(err, &bad) && otherText && explain(f.name, head, 1) == nil && !bytes.Contains(head, []byte(`"metadata"`)) {
		bad.foreign = true
	}
	return err
}

func withoutNUL(text []byte) []byte {
	if bytes.IndexByte(text, 0) < 0 {
		return text
	}
	return bytes.ReplaceAll(text, []byte{0}, nil)
}

// isText reports whether data is not empty, and has no control characters except those of a terminal's output.
func isText(data []byte) bool {
	return len(data) > 0 && !bytes.ContainsFunc(data, func(r rune) bool { return r < ' ' && !strings.ContainsRune("\a\b\t\n\x1b", r) })
}

// facts reads the facts of a report.
func (r *reader) facts(f file, text io.Reader) error {
	facts, err := report.ParseFacts(text)
	if err != nil {
		return unreadable(f.name, err)
	}
	r.objects++
	r.reports++
	r.tree.noteReport(f.name)
	r.sink.Report(facts)
	return nil
}

// isEtcdctl reports whether a text is the output of etcdctl, perhaps among prompts and warnings. A start script's log can have such output, too.
func isEtcdctl(text *bufio.Reader) bool {
	all, _ := text.Peek(text.Size()) // a short file returns fewer bytes
	return len(all) < text.Size() && isOnlyEtcdctl(withoutNUL(all))
}

func isOnlyEtcdctl(all []byte) bool {
	for line := range bytes.Lines(all) {
		if logLine.Match(line) && !bytes.Contains(line, []byte("client")) && !bytes.Contains(line, []byte("ETCDCTL_")) {
			return false
		}
	}
	return !logs.IsCarried(string(all)) && hasEtcdctl(all)
}

func hasEtcdctl(text []byte) bool {
	var o etcdfiles.Output
	o.Read("", string(text))
	return !o.Empty()
}

func (r *reader) etcdctl(f file, text io.Reader) error {
	all, err := io.ReadAll(text)
	if err != nil {
		return unreadable(f.name, err)
	}
	r.log(f, Log{Certain: true, Etcdctl: true, Text: withoutNUL(all)})
	return r.end
}
