package logs

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// unwrappedLine is a log line as the program wrote it, with the metadata that the journal, a container runtime or a supervisor added. An empty
// field means that the value is unknown.
type unwrappedLine struct {
	line             string
	machine, program string
	// writer distinguishes the members whose lines are mixed in one text.
	writer string
	at     time.Time
}

var (
	// journal matches the line prefix of journalctl and syslog. The groups are the time, the machine and the program.
	journal = pattern(`^(\pL{3,4}\.? +\d+ [\d:.]{8,}|\d+月 +\d+ [\d:.]{8,}|\d{4}-\d\d-\d\dT\S+|\w{3} \d{4}-\d\d-\d\d [\d:]+ \S+|\[ *\d+\.\d+\]) ([\w.-]+) ` +
		`(?:([\w.@-]+)\[\d+\]|(etcd|k3s|rke2|k0s|systemd|kernel)): `)
	// talos matches the line prefix of talosctl, which is the address or the name of a node.
	talos = pattern(`^(\d+(?:\.\d+){3}|[0-9a-f]*:[0-9a-f]*:[0-9a-f:]*): (.*)|^([\w.-]+): (\{"level":.*)`)
	// compose is the prefix of 'docker compose logs'.
	compose = pattern(`^([\w.-]*etcd[\w.-]*) +\| (.*)`)
	// envelope matches the line prefix of 'kubectl logs --prefix --timestamps' and of container runtime log files.
	envelope = pattern(`^(?:\[pod/\S+\] )?(?:(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)) (?:std(?:out|err) [FP] )?)?`)
	colour   = pattern(`\x1b\[[0-9;]*[a-zA-Z]`)
	// supervised matches the suffix that k0s adds when forwarding a line from a supervised program.
	supervised = pattern(` component=([\w-]+)(?: stream=std(?:out|err))?$`)
)

// unrelatedPrograms are other programs that write to the same journal. Their errors, such as an expired certificate, must not be attributed to
// etcd.
var unrelatedPrograms = []string{
	"systemd", "kernel", "sshd", "kubelet", "containerd", "dockerd", "kube-apiserver", "kube-scheduler", "kube-controller-manager", "konnectivity",
}

// unwrap removes all prefixes and wrappers from a line. Lines from bystanders and from the journal itself become empty.
func unwrap(line string) unwrappedLine {
	c := outermost(colour().ReplaceAllString(strings.TrimRight(strings.TrimPrefix(line, "\ufeff"), " \r\n"), ""))
	around := envelope().FindStringSubmatch(c.line)
	c.line, c.at = c.line[len(around[0]):], cmp.Or(parseTime(around[1]), c.at)
	author := c.program
	if strings.HasPrefix(c.line, "time=") {
		if component := group(supervised, c.line); component != "" {
			author = component
		}
		if author == "etcd" && strings.Contains(c.line, " level=info ") { // k0s logs its own errors about etcd at other levels
			c.line, c.program = LogrusFields(c.line)["msg"], "k0s"
		}
	}
	if slices.Contains(unrelatedPrograms, author) {
		c.line = ""
	}
	return c
}

func outermost(line string) unwrappedLine {
	if strings.HasPrefix(line, `{"log":`) || strings.Contains(line, `"__CURSOR"`) { // Docker's files, journalctl -o json
		fields := jsonFields(line)
		c := unwrappedLine{line: strings.TrimRight(fields["log"]+fields["MESSAGE"], "\r\n"), machine: fields["_HOSTNAME"], program: fields["SYSLOG_IDENTIFIER"]}
		if micro, err := strconv.ParseInt(fields["__REALTIME_TIMESTAMP"], 10, 64); err == nil {
			c.at = time.UnixMicro(micro).UTC()
		}
		return c
	}
	if m := journal().FindStringSubmatch(line); m != nil {
		return unwrappedLine{line: line[len(m[0]):], at: parseTime(m[1]), machine: m[2], program: m[3] + m[4]}
	}
	if strings.HasPrefix(line, "-- ") && strings.HasSuffix(line, " --") {
		return unwrappedLine{}
	}
	if m := talos().FindStringSubmatch(line); m != nil {
		return unwrappedLine{line: m[2] + m[4], writer: m[1] + m[3]}
	}
	if m := compose().FindStringSubmatch(line); m != nil {
		return unwrappedLine{line: m[2], writer: m[1]}
	}
	return unwrappedLine{line: line}
}

// Split separates the logs of several machines or containers in one text. A line without a prefix belongs to the same log as the previous
// line.
func Split(text string) []string {
	var writers []string
	parts, at := [][]byte{nil}, 0
	for line := range strings.Lines(text) {
		if c := unwrap(line); c.machine+c.writer != "" {
			if at = slices.Index(writers, c.machine+c.writer); at < 0 {
				at, writers = len(writers), append(writers, c.machine+c.writer)
			}
			if at == len(parts) {
				parts = append(parts, nil)
			}
		}
		parts[at] = append(parts[at], line...)
	}
	var all []string
	for _, part := range parts {
		all = append(all, string(part))
	}
	return all
}

// IsLogged reports whether a line has the format of a logger, or a wrapper such as the journal's prefix.
func IsLogged(line string) bool {
	_, logged := entry(line)
	return logged || unwrap(line).line != line
}

// IsWrapped reports whether a line of a text has a prefix that the parser knows.
func IsWrapped(text string) bool {
	for line := range strings.Lines(text) {
		if c := unwrap(line); c.machine+c.writer != "" || envelope().FindString(line) != "" {
			return true
		}
	}
	return false
}

// IsCarried reports whether a text has lines of journalctl or 'docker compose logs', or begins like the output of talosctl.
func IsCarried(text string) bool {
	for i, line := range strings.Split(text, "\n") {
		early := i < 3 && (talos().MatchString(line) || strings.Contains(line, `"__CURSOR"`))
		if early || journal().MatchString(line) || compose().MatchString(line) {
			return true
		}
	}
	return false
}
