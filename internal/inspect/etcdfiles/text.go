package etcdfiles

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var (
	jsonBegins = regexp.MustCompile(`^\s*(?:\[\s*\{\s*"[Ee]ndpoint"|\{\s*"header")`)
	// filler matches what says nothing about members: borders, headers, fences, commands, and the client's own warnings and summaries.
	filler = regexp.MustCompile(`^[^\pL\d]*$|^[|│][ A-Z|│]+$|^\x60{3}|etcdctl|talosctl|^(?:\[.*\]|\S*) ?[$#%](?: |$)|^(?:> )?--\w|^(?:export )?\w+=|` +
		`^cluster is |^failed to check the health of member |^command terminated |^Defaulted container `)
	// namesMember matches an address or an ID.
	namesMember = regexp.MustCompile(`[a-z\]]:\d{4}|\d\.\d+:\d{4}|\b[0-9a-f]{14,20}\b|"[Ee]ndpoint"|^\s*[|│]`)
	header      = regexp.MustCompile(`^[|│] +(?:ENDPOINT|ID) `)
	typed       = regexp.MustCompile(`(?m)^(?:\[.*\]|\S*) ?[$#%] .*(?:etcdctl|talosctl .*etcd)|^[|│] +ENDPOINT |^NODE +(?:ID +HOSTNAME|MEMBER +DB SIZE)`)
)

// IsPasted reports whether a log also contains the output of an etcdctl command that a person ran. Output from a start script is outdated,
// and does not count.
func IsPasted(log []byte) bool { return typed.Match(log) }

// Read parses the output of etcdctl and talosctl, and returns the other lines, which may be a log. Lines that are neither such output nor log
// lines are recorded as a problem.
func (o *Output) Read(file, text string) (others string) {
	var unread []string
	var log strings.Builder
	for rest := text; rest != ""; {
		if jsonBegins.MatchString(rest[:min(len(rest), 100)]) {
			if n := o.readJSON(rest); n > 0 {
				rest = rest[n:]
				continue
			}
		}
		if n := o.readFields(rest); n > 0 {
			rest = rest[n:]
			continue
		}
		var whole string
		whole, rest, _ = strings.Cut(rest, "\n")
		line := strings.TrimSpace(whole)
		unquoted := strings.TrimLeft(line, "> ") // Mails quote with >.
		switch cutOff := header.MatchString(line) && strings.Count(strings.TrimSpace(rest), "\n") == 0 && !strings.Contains(rest, ":"); {
		case cutOff:
			unread = append(unread, line)
		case o.readLine(unquoted), o.readClientError(file, unquoted):
		case filler.MatchString(line), logs.IsLogged(line):
			log.WriteString(whole + "\n")
		default:
			log.WriteString(whole + "\n")
			unread = append(unread, line)
		}
	}
	o.noteUnread(file, unread)
	return log.String()
}

// noteUnread records a problem for lines that could not be parsed. The problem quotes the first line that may be about a member, or else
// the first line. The most severe of the other lines is quoted too.
func (o *Output) noteUnread(file string, lines []string) {
	if len(lines) == 0 {
		return
	}
	example, cure := lines[0], ""
	for _, line := range lines {
		if namesMember.MatchString(line) {
			example, cure, o.isPartial = line, ", so members may be missing (save the whole output, best with '-w json')", true
			break
		}
	}
	worst := logs.WorstLine(logs.Parse(strings.Join(slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return line == example }), "\n")))
	err := fmt.Errorf("%s could not be understood%s: %s%s", plural.Of(len(lines), "line"), cure, logs.Quote(example), worst)
	o.problems = append(o.problems, model.Problem{Subject: file, Err: err})
}
