package health_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These properties of TestAdviceProperties say what doctor must do with the text that it is given.

const strangeError = "the warp coil is cracked"

func writeFile(t *testing.T, dir, name, text string) string {
	t.Helper()
	file := filepath.Join(dir, name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// readPaste returns the text of an input that is one file without objects. Otherwise it returns an empty string.
func readPaste(in input) string {
	text, err := os.ReadFile(in.name)
	if err != nil || in.Unmanaged != model.ByEndpoints {
		return ""
	}
	return string(text)
}

// answer returns the findings and the warnings for the files.
func answer(files ...string) string {
	set, err := source.ReadFiles(files, nil)
	if err != nil {
		return err.Error()
	}
	var text strings.Builder
	for _, in := range evaluateFiles(files...) {
		for _, f := range in.report.Findings {
			fmt.Fprintln(&text, f.Code, f.Subject, f.Message)
		}
	}
	for _, p := range set.Problems {
		fmt.Fprintln(&text, p.Subject, p.Err)
	}
	return text.String()
}

// droppedLogError adds an unknown error to each log that is quoted for a failing member.
func droppedLogError(in input) (applies bool, how string) {
	for i, m := range in.Members {
		quotes := func(f health.Finding) bool {
			isFailure := f.Code == finding.PodNotRunning || f.Code == finding.MemberNotServing
			return f.Subject == m.Name && isFailure && strings.Contains(f.Message, "; the log ")
		}
		if !slices.ContainsFunc(in.report.Findings, quotes) {
			continue
		}
		c := shifted(in.Cluster, 0)
		for k := range m.Logs {
			log := &c.Members[i].Logs[k]
			log.Entries = slices.Insert(log.Entries, max(0, len(log.Entries)-1), model.LogEntry{Level: model.LogError, Text: strangeError})
		}
		r := offlineInput("", c).report
		isQuoted := func(f health.Finding) bool { return f.Subject == m.Name && strings.Contains(f.Message, strangeError) }
		if applies = true; !slices.ContainsFunc(r.Findings, isQuoted) {
			return true, fmt.Sprintf("an error is dropped: %s, %+v", m.Name, r.Findings)
		}
	}
	return applies, ""
}

// droppedPasteError puts an unknown error into each place where etcdctl and talosctl print errors.
func droppedPasteError(t *testing.T, in input) (applies bool, how string) {
	text := readPaste(in)
	if text == "" || !anyMember(in, func(m model.Member) bool { return m.Live.Known() }) {
		return false, ""
	}
	for _, place := range [][2]string{
		{`\z`, "\nError: " + strangeError},
		{`("msg":"retrying of unary invoker failed".*"error":")`, "${1}" + strangeError + ": "},
		{`(is unhealthy: failed to commit proposal: |status of endpoint \S+ \()`, "${1}" + strangeError + ": "},
		{`"errors":\[`, `${0}"` + strangeError + `",`},
		{`"Errors" : \[`, "${0}" + strangeError},
		{`alarm:NOSPACE`, "${0} " + strangeError},
		{`(?m)%\) .*(true|false).*$`, "${0} " + strangeError},
	} {
		changed := regexp.MustCompile(place[0]).ReplaceAllString(text, place[1])
		if changed == text {
			continue
		}
		if got := answer(writeFile(t, t.TempDir(), "paste.txt", changed)); !strings.Contains(got, strangeError) {
			return true, fmt.Sprintf("the error at %s is dropped: %s", place[0], got)
		}
	}
	return true, ""
}

func hiddenByNUL(t *testing.T, in input) (bool, string) {
	text, dir := readPaste(in), t.TempDir()
	if text == "" {
		return false, ""
	}
	want := answer(writeFile(t, dir, filepath.Base(in.name), text))
	for _, at := range []int{0, 1, min(len(text)/2, 100), len(text)} {
		if got := answer(writeFile(t, dir, filepath.Base(in.name), text[:at]+"\x00"+text[at:])); got != want {
			return true, fmt.Sprintf("the answer changes: with a NUL byte at %d\n%s\nwithout\n%s", at, got, want)
		}
	}
	return true, ""
}

// changedByPrefix copies the input as a ticket, a mail or a CI job would show it.
func changedByPrefix(t *testing.T, in input) (bool, string) {
	text, dir := readPaste(in), t.TempDir()
	if text == "" {
		return false, ""
	}
	want := answer(writeFile(t, dir, filepath.Base(in.name), text))
	prefixes := []string{"    ", "\t", "> ", "[2027-01-03T10:00:01.196Z] ", "\x1b[0m", "[10:00:01] ", "check\tRun doctor\t2027-01-03T10:00:01.1960469Z "}
	prefix := prefixes[len(text)%len(prefixes)] // One prefix for each input keeps the test quick.
	prefixed := regexp.MustCompile(`(?m)^`).ReplaceAllString(strings.TrimSuffix(text, "\n"), prefix) + "\n"
	if got := answer(writeFile(t, dir, filepath.Base(in.name), prefixed)); got != want {
		return true, fmt.Sprintf("the answer changes: with the prefix %q\n%s\nwithout\n%s", prefix, got, want)
	}
	return true, ""
}

var (
	advisedPath = regexp.MustCompile(`(?:^|[\s=(])(/[\w./-]*)`)
	// derived matches a path that advice derives from the data directory, which is the first group.
	derived     = regexp.MustCompile(`^(/.*?)(\.(new|old|copy)\b.*|/member\b.*|/?\.?)$`)
	advisedHost = regexp.MustCompile(`\b(?:node|member) ([a-z][\w.-]*[-.]\w+)`)
)

// inventedName looks for paths, nodes and members that are neither in a pasted text nor in the defaults of its distribution.
func inventedName(in input) (bool, string) {
	text := readPaste(in)
	for _, f := range in.report.Findings {
		names := advisedHost.FindAllStringSubmatch(f.Advice, -1)
		for _, path := range advisedPath.FindAllStringSubmatch(f.Advice, -1) {
			if path[1] = derived.ReplaceAllString(path[1], "$1"); path[1] == "/" {
				return true, fmt.Sprintf("%s names the root directory: %s", f.Code, f.Advice)
			}
			if distribution.Of(&in.Cluster) == nil {
				names = append(names, path)
			}
		}
		for _, name := range names {
			if text != "" && !strings.Contains(in.name+text, name[1]) {
				return true, fmt.Sprintf("%s invents a name: %s in %s", f.Code, name[1], f.Advice)
			}
		}
	}
	return text != "", ""
}

var restoresBackup = regexp.MustCompile(`k0s restore|cluster-restore.sh|--cluster-reset-restore-path|--recover-from|etcdutl snapshot restore SNAPSHOT`)

// discardBeforeRescue looks for a restore of a backup that does not first try to save the member's own data.
func discardBeforeRescue(in input) (applies bool, how string) {
	for _, f := range in.report.Findings {
		if at := restoresBackup.FindStringIndex(f.Advice); at != nil && f.Code != finding.ClusterSplit {
			if applies = true; !strings.Contains(f.Advice[:at[0]], "etcdmember rescue") {
				return true, fmt.Sprintf("%s does not offer rescue first: %s", f.Code, f.Advice)
			}
		}
	}
	return applies, ""
}

// silentlySkipped adds a folder with one file that doctor cannot use.
func silentlySkipped(t *testing.T, in input) (bool, string) {
	if !strings.Contains(in.name, "/cases/") || strings.Contains(in.name, "bundle") {
		return false, ""
	}
	const line = "E1227 09:58:20.000000 1 shop.go:7] " + strangeError + "\n"
	for name, text := range map[string]string{"shop-7.log": line, "shop.err": line, "pods.txt": "NAME   READY\nshop-7   0/1\n"} {
		dir := t.TempDir()
		writeFile(t, dir, "empty.yaml", "apiVersion: v1\nkind: List\nitems: []\n")
		writeFile(t, dir, name, text)
		if got := answer(in.name, dir); !strings.Contains(got, name) {
			return true, fmt.Sprintf("%s is not named: %s", name, got)
		}
	}
	return true, ""
}

// misattributedLog adds logs that a failing member cannot have written, or that any member may have written.
func misattributedLog(t *testing.T, in input) (applies bool, how string) {
	const warning = `{"level":"warn","caller":"rafthttp/probing_status.go:70","msg":"` + strangeError + `"%s}` + "\n"
	for _, m := range in.Members {
		id, address := m.ID.Or("a70cf5ef44c4a1a4"), m.Pod+".peers:2380"
		isSilent := m.Live.Value.Err != "" && !m.Live.Value.NotAsked && len(m.Live.Value.List) > 1
		if !isSilent && (in.Unmanaged != "" || !m.PodState.Known() || m.PodState.Value.Etcd.Ready) {
			continue
		}
		ofSurvivor := fmt.Sprintf(warning, fmt.Sprintf(`,"remote-peer-id":%q,"error":"dial tcp %s: connect: connection refused"`, id, address))
		files := [][2]string{{"etcd.log", ofSurvivor}, {m.Name + ".log", ofSurvivor}}
		if isSilent {
			ofClient := `{"level":"error","logger":"etcd-client","msg":"retrying of unary invoker failed","error":"etcdserver: ` + strangeError + `"}`
			files = append(files, [2]string{"etcd.log", fmt.Sprintf(warning, "")}, [2]string{"apiserver.log", ofClient})
		}
		for _, file := range files {
			applies = true
			for _, more := range evaluateFiles(in.name, writeFile(t, t.TempDir(), file[0], file[1])) {
				if same := more.Member(m.Name); same != nil && strings.Contains(fmt.Sprint(same.Logs), strangeError) {
					return true, fmt.Sprintf("a log has the wrong writer: %s is taken for the log of %s\n%s", file[0], m.Name, file[1])
				}
			}
		}
	}
	return applies, ""
}

// blamesEtcdForTool replaces the logs of crashed pods with errors that etcd never writes.
func blamesEtcdForTool(in input) (applies bool, how string) {
	for _, line := range []string{"Error: unknown flag: --data-dir", "Error: " + strangeError, "/setup.sh: line 7: fork: too many open files"} {
		c := shifted(in.Cluster, 0)
		for i := range c.Members {
			if m := &c.Members[i]; in.Unmanaged != model.ByEndpoints && len(m.Logs) > 0 && m.PodState.Value.Etcd.State != "Running" {
				m.PodState.Value.Etcd.Last.Message = ""
				m.Logs, applies = []model.Log{{Container: m.PodState.Value.Etcd.Name, Entries: logs.Parse(line)}}, true
			}
		}
		r := offlineInput("", c).report
		text := fmt.Sprint(r.Message, r.Line(200), r.Findings)
		if found := blames.FindString(text); strings.Contains(text, line) && found != "" {
			return true, fmt.Sprintf("etcd is blamed: %q for %s", found, line)
		}
	}
	return applies, ""
}

var blames = regexp.MustCompile(`etcd (does not recognize|has run out|crashes: Error)|rename option --data-dir`)

// differsOnTalos prints the responses in the output of etcdctl as talosctl does, and compares the members and the quorum.
func differsOnTalos(t *testing.T, in input) (bool, string) {
	if readPaste(in) == "" || !anyMember(in, func(m model.Member) bool { return m.DBSize.Known() && m.Live.Value.List != nil }) {
		return false, ""
	}
	pad := func(id string) string { return fmt.Sprintf("%016s", id) }
	text := "NODE   ID   HOSTNAME   PEER URLS   CLIENT URLS   LEARNER\n"
	for _, l := range in.Members[0].Live.Value.List {
		text += fmt.Sprintln("10.0.0.1  ", pad(l.ID), l.Name, strings.Join(l.PeerURLs, ","), strings.Join(l.ClientURLs, ","), l.Learner)
	}
	text += "NODE   MEMBER   DB SIZE   IN USE   LEADER   RAFT INDEX   RAFT TERM   RAFT APPLIED INDEX   LEARNER   ERRORS\n"
	leader := ""
	for _, m := range in.Members {
		leader = cmp.Or(leader, m.Live.Value.Leader)
	}
	for _, m := range in.Members {
		live, errors := m.Live.Value, ""
		for _, a := range live.Alarms {
			var id uint64
			_, _ = fmt.Sscanf(a.MemberID, "%x", &id)
			errors += fmt.Sprintf("memberID:%d alarm:%s , ", id, a.Type)
		}
		if m.DBSize.Known() {
			text += fmt.Sprintln(m.Name, pad(m.ID.Value), "20 kB   16 kB (80.00%)", pad(leader), m.RaftIndex.Value, m.RaftTerm.Value, m.RaftAppliedIndex.Value, live.Learner, errors)
		} else if !live.NotAsked {
			text += "\t* " + m.Name + ": rpc error: code = Unknown desc = " + live.Err + "\n"
		}
	}
	summarize := func(all []input) (summary string) {
		for _, in := range all {
			summary += fmt.Sprint(in.report.Verdict, in.report.Quorum, in.report.Leader, len(in.Problems))
			for _, m := range in.report.Members {
				summary += fmt.Sprint(" ", m.Name, m.ID.Value, m.Health, m.Alarms.Value)
			}
		}
		return summary
	}
	if got, want := summarize(evaluateFiles(writeFile(t, t.TempDir(), "talos.txt", text))), summarize([]input{in}); got != want {
		return true, fmt.Sprintf("the answers differ: %q, want %q, for\n%s", got, want, text)
	}
	return true, ""
}
