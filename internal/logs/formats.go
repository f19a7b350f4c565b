package logs

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// parser reads a log line by line.
type parser struct {
	entries []model.LogEntry
	// skipping is true inside a usage text or a stack trace, until the next line in a logger's format.
	skipping bool
	// borrowed has the indexes of the entries whose time comes from the prefix of their line. isSkewed is true if the prefixes contradict the
	// times that the logger wrote.
	borrowed []int
	isSkewed bool
}

var (
	// textFormats have the groups time, level and text.
	textFormats = []func() *regexp.Regexp{
		pattern(`^(\d{4}-\d\d-\d\d [\d:.]+) ([CEWNIDT]) \| (.*)`),                                        // capnslog: etcd up to 3.4
		pattern(`^(?:[\w-]+ +)?(\d\d:\d\d:\d\d\.\d+) +([A-Z]+) *==> ?(.*)`),                              // Bitnami's scripts
		pattern(`^(\d{4}-\d\d-\d\dT\S+)\t([A-Za-z]+)\t(?:[\w.-]+\t)?(?:\S+\.go:\d+\t)?(.*)`),             // zap's console format
		pattern(`^(?:raft)?(\d{4}/\d\d/\d\d [\d:.]+) \[?(DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL)[]:] (.*)`), // raft in etcd 3.4, gRPC
		pattern(`^()([IWEF])\d{4} [\d:.]+ +\d+ \S+\] (.*)`),                                              // klog
		pattern(`^()\[?(DEBUG|INFO|WARN(?:ING)?)[]:] *(?:\d{4}/\d\d/\d\d [\d:.]+ )?(.*)`),                // gRPC, scripts
	}
	logfmtField = pattern(`([\w-]+)=("(?:[^"\\]|\\.)*"?|\S*)`)
	jsonField   = pattern(`"([\w-]+)": ?("(?:[^"\\]|\\.)*"?)`)

	// fatal matches the first line of a Go program's crash or flag error.
	fatal = pattern(`^(?:panic: |fatal error: |SIG[A-Z]+: |flag provided but not defined|flag needs an argument|bad flag syntax|invalid (?:boolean )?value .* for |` +
		`(?:Error: )?unknown (?:shorthand )?flag|(?i:fatal\b))`)
	// usageOrStackTrace matches the start of a usage text or a stack trace. Later lines match too, because a log tail can begin in the middle of
	// either.
	usageOrStackTrace = pattern(`^(?:[Uu]sage(?: of \S+)?:|goroutine \d+ |runtime stack:|\s+--?[a-z][\w-]+(?: '.*| \S+)?$|\s+\S+\.(?:go|s):\d+)`)
	// failure matches words that mark a line without a level as an error.
	failure = pattern(`(?i)\b(?:error|err|fail(?:s|ed|ure)?|cannot|can't|could not|couldn't|unable|denied|refused|invalid|not (?:found|permitted|set)|no such|no space|` +
		`read-only file|unbound variable|bad (?:substitution|address)|sh: line \d+|illegal|unexpected|unknown|timed out|segmentation fault|killed|must|missing|can only be run)\b`)
)

func (p *parser) add(line string) {
	c := unwrap(line)
	line = c.line
	e, logged := entry(strings.TrimSpace(line))
	switch {
	case logged:
		p.skipping = false
	case fatal().MatchString(line):
		e, p.skipping = model.LogEntry{Level: model.LogFatal, Text: strings.TrimSuffix(line, " [recovered]")}, false
	case begun().MatchString(line):
		e, p.skipping = model.LogEntry{Text: line}, false
	case usageOrStackTrace().MatchString(line), p.skipping:
		p.skipping = true
		return
	case c.program == "etcd", journalWarning().MatchString(line) && !strings.Contains(line, `"caller"`):
		e = withFacts(model.LogEntry{Level: journalLevel(line), Text: line}, nil)
	case failure().MatchString(line) && !strings.HasPrefix(line, "+") && !strings.HasPrefix(line, "\t") && !strings.HasPrefix(line, "    "): // a shell's trace, a continuation
		e = model.LogEntry{Level: model.LogError, Text: line}
	default:
		e = model.LogEntry{Text: line}
	}
	if strings.TrimSpace(e.Text) == "" {
		return
	}
	if e.Time.IsZero() {
		e.Time, p.borrowed = c.at, append(p.borrowed, len(p.entries))
	} else if !c.at.IsZero() && e.Time.Year() > 0 && c.at.Sub(e.Time) > maxDelay {
		p.isSkewed = true
	}
	p.entries = append(p.entries, e)
}

// maxDelay is the longest time that a line takes from the logger to the journal or the container runtime.
const maxDelay = time.Minute

// forgetSkewedTimes removes the times of a CI job that has printed an older log. Otherwise the lines with their own time would seem outdated.
func (p *parser) forgetSkewedTimes() {
	for _, i := range p.borrowed {
		if p.isSkewed {
			p.entries[i].Time = time.Time{}
		}
	}
}

// These patterns infer the level of a line. Under systemd, the text logger of etcd 3.4 passes the level to the journal, which does not
// print levels.
var (
	journalFatal = pattern(`^(?:listen tcp |cannot (?:access|create|write to) \w+ directory|open \S+: |error (?:verifying flags|validating peerURLs|setting up initial cluster)|` +
		`member \w+ has already been bootstrapped|couldn't find local name|cannot fetch cluster info|conflicting environment variable|--initial-[\w-]+ (?:has|must)|` +
		`recovering backend from snapshot error|(?:read|open|create) wal error|cannot open database|tocommit\(|cluster cannot be downgraded|failed to save state)`)
	journalWarning = pattern(`rejected connection|health check for peer|failed to (?:reach|dial|send out heartbeat)|sync duration of|took too long|likely overloaded|` +
		`clock difference|cluster ID mismatch|raised by peer|database space exceeded|permanently removed|must be removed|lost the TCP streaming`)
)

func journalLevel(line string) model.LogLevel {
	switch {
	case journalFatal().MatchString(line):
		return model.LogFatal
	case journalWarning().MatchString(line):
		return model.LogWarning
	case failure().MatchString(line):
		return model.LogError
	default:
		return model.LogInfo
	}
}

// waitsForEtcd matches the messages in which k3s and RKE2 say why they cannot use etcd. Both log these messages at info level.
var waitsForEtcd = pattern(`^(?:Failed to test (?:data store|etcd) connection|Waiting for other members to finish joining etcd cluster): `)

// entry reads a line in the format of a logger.
func entry(line string) (model.LogEntry, bool) {
	if strings.HasPrefix(line, "{") || strings.Contains(line, `"msg":"`) || strings.Contains(line, `","error":"`) {
		if fields := jsonFields(line); fields["msg"]+fields["message"]+fields["error"] != "" {
			return structured(fields), true
		}
	}
	if strings.Contains(line, "level=") && strings.Contains(line, "msg=") {
		return structured(LogrusFields(line)), true
	}
	for _, format := range textFormats {
		if m := format().FindStringSubmatch(line); m != nil {
			text, rest, _ := strings.Cut(m[3], "\t{")
			fields := jsonFields("{" + rest)
			fields["ts"], fields["level"], fields["msg"] = m[1], m[2], text
			return structured(fields), true
		}
	}
	return model.LogEntry{}, false
}

// jsonFields returns the fields of a JSON line. String fields are also extracted from a partial line, because the kubelet can truncate a
// termination message anywhere.
func jsonFields(line string) map[string]string {
	var all map[string]any
	if json.Unmarshal([]byte(line), &all) != nil {
		return matchedFields(jsonField(), line)
	}
	fields := map[string]string{}
	for name, v := range all {
		switch v := v.(type) {
		case string:
			fields[name] = v
		case float64:
			fields[name] = strconv.FormatFloat(v, 'f', -1, 64)
		case []any, bool:
			fields[name] = fmt.Sprint(v)
		}
	}
	return fields
}

// LogrusFields returns the fields of a line like: time="…" level=info msg="…" actor=initializer.
func LogrusFields(line string) map[string]string { return matchedFields(logfmtField(), line) }

func matchedFields(field *regexp.Regexp, line string) map[string]string {
	fields := map[string]string{}
	for _, m := range field.FindAllStringSubmatch(line, -1) {
		text, err := strconv.Unquote(m[2])
		if err != nil {
			text = strings.Trim(m[2], `"`)
		}
		fields[m[1]] = text
	}
	return fields
}

// details are the fields that identify the subject of an error. Other fields are omitted, because they can contain etcd keys and values.
var details = []string{
	"path", "data-dir", "dir", "snapshot-file-path", "address", "url", "remote-peer-url", "host", "server-name", "ip-addresses", "dns-names", "remote-peer-id", "took", "clock-drift",
	"current-server-version", "determined-cluster-version", "local-member-cluster-id", "remote-peer-cluster-id", "environment-variable", "signal", "alarm",
}

// structured builds a log entry from zap or logrus fields.
func structured(fields map[string]string) model.LogEntry {
	text := cmp.Or(fields["msg"], fields["message"])
	if why := cmp.Or(fields["error"], fields["err"], fields["reason"], strings.Trim(fields["errors"], "[]")); why != "" && !strings.Contains(text, why) {
		text = strings.TrimPrefix(text+": "+why, ": ")
	}
	var about []string
	for _, name := range details {
		if v := fields[name]; v != "" && v != "[]" && !strings.Contains(text, v) {
			about = append(about, name+"="+v)
		}
	}
	if len(about) > 0 {
		text += " (" + strings.Join(about, ", ") + ")"
	}
	e := model.LogEntry{Text: text, Time: parseTime(cmp.Or(fields["ts"], fields["time"]))}
	switch strings.ToLower(cmp.Or(fields["level"], fields["severity"])) {
	case "fatal", "panic", "dpanic", "c", "f":
		e.Level = model.LogFatal
	case "error", "e":
		e.Level = model.LogError
	case "warn", "warning", "w":
		e.Level = model.LogWarning
	case "i", "info":
		if strings.Contains(text, "rejected connection") || waitsForEtcd().MatchString(text) { // etcd 3.5 and later log rejections as warnings
			e.Level = model.LogWarning
		}
	case "":
		if fields["error"] != "" { // the beginning of the line is cut off
			e.Level = model.LogWarning
		}
	}
	return withFacts(e, fields)
}

// parseTime parses a timestamp with a date, and returns the zero time on failure. The default time zone is UTC, as in nearly all
// containers.
func parseTime(text string) time.Time {
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05Z0700", time.DateTime, "2006/01/02 15:04:05"} {
		if t, err := time.Parse(layout, text); err == nil {
			return t.UTC()
		}
	}
	if seconds, err := strconv.ParseFloat(text, 64); err == nil && seconds > 1e9 && seconds < 1e10 {
		return time.Unix(int64(seconds), 0).UTC()
	}
	return time.Time{}
}
