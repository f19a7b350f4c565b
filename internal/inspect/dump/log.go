package dump

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"maps"
	"regexp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/etcdfiles"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
)

// Log is the end of a container's log.
type Log struct {
	// File is the path of the log's file. Named is true if the user passed the file directly. Near is true if the file is at the top of a
	// folder or archive, where people put logs that they saved themselves.
	File        string
	Named, Near bool
	// Certain is true if the text is known to be a log. Otherwise only the file name can identify the text as a log.
	Certain bool
	// Etcdctl is true if the text is etcdctl output. Pasted is true if the text contains both etcdctl output and a log.
	Etcdctl, Pasted bool
	// Namespace, Pod and Container are known if the file's text has them.
	Namespace, Pod, Container string
	Text                      []byte
	// Cut is true if the log is longer than the part that is analyzed. In that case, Alarms holds the alarm lines from the whole log.
	Cut    bool
	Alarms []string
}

// 'kubectl cluster-info dump' writes each log between two lines with these prefixes.
const logBegins, logEnds = "==== START logs for ", "==== END logs for "

// maxPrefixes limits the number of containers in one file from 'kubectl logs --prefix'.
const maxPrefixes = 200

var (
	sectionOf = regexp.MustCompile(`^` + logBegins + `(?:container (\S+) of pod )?([^\s/]+)/(\S+) ====`)
	prefixOf  = regexp.MustCompile(`^\[pod/([^\s/]+)/([^\s/]+)\] `)
	// fromKubectl matches kubectl's own messages and shell prompts at the start of a saved log.
	fromKubectl = regexp.MustCompile(`^(?:(?:Error from server|Request log error: |Defaulted container |unable to retrieve container logs |` +
		`\S*[$#>] *(?:kubectl|oc|k) ).*\n?)+`)
)

// tail is the end of a text.
type tail struct {
	text []byte
	// alarms are the last lines that raise or disarm an alarm. etcd logs such a line only once, although the alarm persists.
	alarms []string
	lines  int
}

// maxAlarmLines is enough for both alarms of seven members, and longestAlarm for a line of 'journalctl -o json'.
const maxAlarmLines, longestAlarm = 14, 4 << 10

func (t *tail) add(line []byte) {
	t.lines++
	if len(line) < longestAlarm && bytes.Contains(line, []byte("alarm ")) {
		if _, ends := logs.Alarm(string(line)); ends || logs.Raises(string(line)) {
			t.alarms = append(t.alarms[max(0, len(t.alarms)+1-maxAlarmLines):], string(line))
		}
	}
	if t.text = append(t.text, line...); len(t.text) > 2*logs.MaxBytes {
		t.text = t.text[:copy(t.text, t.text[len(t.text)-logs.MaxBytes-1:])] // the extra byte marks the first line as incomplete
	}
}

func (t *tail) into(l Log) Log {
	if l.Text, l.Cut = t.text, t.lines > logs.MaxLines || len(t.text) > logs.MaxBytes; l.Cut {
		l.Alarms = t.alarms
	}
	return l
}

func (r *reader) log(f file, l Log) {
	l.File, l.Named, l.Near = f.name, f.named, f.depth <= 1
	l.Pasted = l.Named && !l.Etcdctl && etcdfiles.IsPasted(l.Text) && hasEtcdctl(l.Text)
	if l.Certain {
		r.logs++
		r.ofEtcd = r.ofEtcd || l.Etcdctl || l.Pasted
		r.ofEtcd = r.ofEtcd || (r.objects == 0 && logs.OriginOf(string(l.Text)).IsEtcd)
		if r.objects == 0 && !r.ofEtcd {
			r.etcdctlError = cmp.Or(r.etcdctlError, logs.EtcdctlError(string(l.Text)))
			if f.named && r.worstLine == "" {
				r.worstLine = logs.WorstLine(logs.Parse(string(l.Text)))
			}
		}
	}
	if l.Text = l.Text[len(fromKubectl.Find(l.Text)):]; len(bytes.TrimSpace(l.Text)) > 0 {
		r.end = cmp.Or(r.end, r.sink.Log(l))
	}
}

// logFile reads a file that has one log, or several from 'kubectl logs --prefix'.
func (r *reader) logFile(f file, text *bufio.Reader, certain bool) error {
	if !f.named && f.class() != classLog && r.sink.SkipsLog(f.name) {
		return nil
	}
	current := &tail{}
	tails := map[string]*tail{"": current}
	for s := (&scanner{from: text}); len(s.peek()) > 0; s.take(len(s.line)) {
		if s.begins && hasPrefix(s.line, "[pod/") {
			prefix := string(prefixOf.Find(s.line))
			if tails[prefix] == nil && len(tails) <= maxPrefixes {
				tails[prefix] = &tail{}
			}
			current = cmp.Or(tails[prefix], &tail{})
		}
		current.add(withoutNUL(s.line))
	}
	for _, prefix := range slices.Sorted(maps.Keys(tails)) {
		l := tails[prefix].into(Log{Certain: certain})
		if m := prefixOf.FindStringSubmatch(prefix); m != nil {
			l.Pod, l.Container = m[1], m[2]
		}
		r.log(f, l)
	}
	return r.end
}

// logSection reads a log in the output of 'kubectl cluster-info dump'.
func (r *reader) logSection(f file, s *scanner) {
	l := Log{Certain: true}
	if m := sectionOf.FindSubmatch(s.line); m != nil {
		l.Container, l.Namespace, l.Pod = string(m[1]), string(m[2]), string(m[3])
	}
	wanted := l.Pod != "" && !r.sink.SkipsLog(l.Pod)
	var text tail
	ended := false
	for s.skipLine(); !ended && len(s.peek()) > 0; s.take(len(s.line)) {
		var line []byte
		line, _, ended = bytes.Cut(s.line, []byte(logEnds)) // a log need not end with a line break
		if wanted {
			text.add(line)
		}
	}
	if !ended {
		r.sink.Problem(f.name, errors.New("the file is cut off within a log, so objects may be missing. Save the dump again"), true)
		text = tail{} // the real end of the log is missing
	}
	r.log(f, text.into(l))
}
