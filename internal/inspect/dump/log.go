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
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
)

// Log is the end of a container's log.
type Log struct {
	// File is the path of its file. Named says that a user has named that, and Near that it is at the top of a folder or archive, where people put theirs.
	File        string
	Named, Near bool
	// Certain says that it is a log. Otherwise it is any text, unless it has the name of one.
	Certain bool
	// Etcdctl says that it is the output of etcdctl, and Pasted that it has such output beside a log.
	Etcdctl, Pasted bool
	// Namespace, Pod and Container are known if the file's text has them.
	Namespace, Pod, Container string
	Text                      []byte
	// Cut says that the log is longer than what is looked at. Alarms then has the lines about alarms from all of it.
	Cut    bool
	Alarms []string
}

// 'kubectl cluster-info dump' writes each log between two lines that begin with these.
const logBegins, logEnds = "==== START logs for ", "==== END logs for "

// maxPrefixes is the number of containers in one file of 'kubectl logs --prefix'.
const maxPrefixes = 200

var (
	sectionOf = regexp.MustCompile(`^` + logBegins + `(?:container (\S+) of pod )?([^\s/]+)/(\S+) ====`)
	prefixOf  = regexp.MustCompile(`^\[pod/([^\s/]+)/([^\s/]+)\] `)
	// fromKubectl matches what a saved log has instead of the container's lines, or before them.
	fromKubectl = regexp.MustCompile(`^(?:(?:Error from server|Request log error: |Defaulted container |unable to retrieve container logs |` +
		`\S*[$#>] *(?:kubectl|oc|k) ).*\n?)+`)
)

// tail is the end of a text.
type tail struct {
	text []byte
	// alarms are the last lines that raise or disarm an alarm. etcd logs these once, and the alarm lasts.
	alarms []string
	lines  int
}

// mostAlarms is enough for both alarms of seven members, and longestAlarm for a line of 'journalctl -o json'.
const mostAlarms, longestAlarm = 14, 4 << 10

func (t *tail) add(line []byte) {
	t.lines++
	if len(line) < longestAlarm && bytes.Contains(line, []byte("alarm ")) {
		if _, ends := logs.Alarm(string(line)); ends || logs.Raises(string(line)) {
			t.alarms = append(t.alarms[max(0, len(t.alarms)+1-mostAlarms):], string(line))
		}
	}
	if t.text = append(t.text, line...); len(t.text) > 2*logs.MaxBytes {
		t.text = t.text[:copy(t.text, t.text[len(t.text)-logs.MaxBytes-1:])] // one more shows that the first line is not whole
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
		if s.begins && begins(s.line, "[pod/") {
			prefix := string(prefixOf.Find(s.line))
			if tails[prefix] == nil && len(tails) <= maxPrefixes {
				tails[prefix] = &tail{}
			}
			current = cmp.Or(tails[prefix], &tail{})
		}
		current.add(s.line)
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
		r.sink.Problem(f.name, errors.New("it is cut off within a log, so objects may be missing; save it again"), true)
		text = tail{} // its last lines are not those of the container
	}
	r.log(f, text.into(l))
}
